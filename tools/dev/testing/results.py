"""What a shard reports: its passed, failed and skipped tests, and what they cost."""

from dataclasses import dataclass, field
from typing import NamedTuple


@dataclass(frozen=True)
class Skip:
    test: str  # "SOURCE FILE: CASE"
    missing: str  # several needs are separated by "; "


class Cost(NamedTuple):
    test: str
    tier: str
    cpu_seconds: float  # includes the children that the test waited for
    wall_seconds: float


@dataclass
class Result:
    passed: int = 0
    failed: int = 0
    failures: list[str] = field(default_factory=list)  # one line can stand for several failed tests
    skips: list[Skip] = field(default_factory=list)
    output: str = ""
    cpu_seconds: float = 0.0
    costs: list[Cost] = field(default_factory=list)
    cases_left_out: int = 0  # because they are in another tier
    scripts_left_out: int = 0

    def fail(self, message: str, count: int = 1) -> None:
        self.failed += count
        self.failures.append(message)

    def set_tier_of_unmarked(self, tier: str) -> None:
        self.costs = [cost._replace(tier=tier) if cost.tier == "quick" else cost for cost in self.costs]

    def has_run(self) -> bool:
        return bool(self.passed or self.failed or self.skips)

    def summary(self) -> str:
        return f"{self.passed} passed, {self.failed} failed, {len(self.skips)} skipped"
