"""Minimizes a failure of each example application. The result must fail with the bug, and pass with its fix.

Usage: minimized_applications_test.py ORRERY [APPLICATION...]
"""

import functools
import json
import pathlib
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True
from applications_test import ORRERY, ROOT, load, succeed  # noqa: E402
import needs  # noqa: E402
from unittest_summary import nightly, run_and_summarise, slow, suite_of  # noqa: E402

SMALLEST = "orders"


def check_minimized(path: pathlib.Path) -> None:
    if path.stem != SMALLEST:
        needs.no_sanitizer(ORRERY)  # the budget of events is then not reached within the time limit
    scenario = load(path)
    with tempfile.TemporaryDirectory() as directory:
        small = pathlib.Path(directory) / "small.json"
        succeed("shrink", f"{path}#buggy", "--set", "runs=50", "--jobs", "1", "-o", str(small))
        assert subprocess.run([ORRERY, "run", small], cwd=ROOT, capture_output=True, check=False).returncode == 1
        minimized = json.loads(small.read_text(encoding="utf-8"))
        print(path.stem, minimized["origin"]["actions"], minimized["origin"]["events"])
        small.write_text(json.dumps({**minimized, "variants": {"fixed": scenario["variants"]["fixed"]}}))
        succeed("run", f"{small}#fixed")


if __name__ == "__main__":
    paths = [path for path in sorted(ROOT.glob("scenarios/applications/[!_]*.json"))
             if path.stem in sys.argv[2:] or not sys.argv[2:]]
    checks = {path.stem: (slow if path.stem == SMALLEST else nightly)(functools.partial(check_minimized, path))
              for path in paths}
    sys.exit(run_and_summarise(suite_of(checks)))
