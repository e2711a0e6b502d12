"""Reports what each case costs, and remembers it in the build directory so that the slowest files start first."""

import contextlib
import json
import pathlib
from collections.abc import Mapping, Sequence

from testing.results import Cost
from testing.shards import Shard

FILE_NAME = "test-costs.json"


def load(build: str) -> dict[str, list[Cost]]:
    try:
        saved = json.loads(pathlib.Path(build, FILE_NAME).read_text(encoding="utf-8"))
        return {key: [Cost(*row) for row in rows] for key, rows in saved.items()}
    except (OSError, ValueError, TypeError, AttributeError):
        return {}


def save(build: str, tiers: Sequence[str], measured: Mapping[str, Sequence[Cost]]) -> None:
    """Keeps the costs of other shards and tiers. An error is ignored, because the file only affects the order."""
    known = load(build)
    for key, cases in measured.items():
        kept = [cost for cost in known.get(key, []) if cost.tier not in tiers]
        known[key] = list({cost.test: cost for cost in [*kept, *cases]}.values())
    with contextlib.suppress(OSError):
        pathlib.Path(build, FILE_NAME).write_text(json.dumps(known), encoding="utf-8")


def slowest_first(shards: Sequence[Shard], tiers: Sequence[str]) -> list[Shard]:
    known = {build: load(build) for build in {shard.build for shard in shards}}

    def expected_seconds(shard: Shard) -> float:
        if shard.key not in known[shard.build]:  # the tests of the tools start servers and compilers
            return 1.0 if shard.source.startswith(("tests/algorithms/", "tests/sim/")) else 60.0
        return sum(cost.wall_seconds for cost in known[shard.build][shard.key] if cost.tier in tiers)

    return sorted(shards, key=expected_seconds, reverse=True)


def print_most_costly(cases: Sequence[Cost], count: int) -> None:
    print(f"{'CPU s':>8} {'wall s':>8}  {'tier':8} the most costly cases")
    for cost in sorted(cases, key=lambda each: -each.cpu_seconds)[:count]:
        print(f"{cost.cpu_seconds:8.1f} {cost.wall_seconds:8.1f}  {cost.tier:8} {cost.test}")
