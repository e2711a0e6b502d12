"""What a shard reports: its passed, failed and skipped tests."""

from dataclasses import dataclass, field


@dataclass(frozen=True)
class Skip:
    test: str  # "SOURCE FILE: CASE"
    missing: str  # several needs are separated by "; "


@dataclass
class Result:
    passed: int = 0
    failed: int = 0
    failures: list[str] = field(default_factory=list)  # one line can stand for several failed tests
    skips: list[Skip] = field(default_factory=list)
    output: str = ""
    cpu_seconds: float = 0.0

    def fail(self, message: str, count: int = 1) -> None:
        self.failed += count
        self.failures.append(message)

    def summary(self) -> str:
        return f"{self.passed} passed, {self.failed} failed, {len(self.skips)} skipped"
