#!/usr/bin/env python3
"""What a node finds when it starts: the date, and the placeholders in its environment.

Usage: start_date_test.py ORRERY
"""

import pathlib
import subprocess
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from image_runs import ImageRuns  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402


class Start(ImageRuns):
    def test_the_date_holds_for_the_preparation_and_after_a_crash(self):
        system = {"prepare": {"n1": "date +%F > prepared"}, "nodes": {"n1": "cat prepared; date +%F; sleep 99"}}
        for option, date in (({}, "2023-11-14"), ({"start_date": "2028-02-29"}, "2028-02-29")):
            self.passes(system | option, faults=[{"at": "1s", "crash": "n1", "lose": "nothing", "for": "1s"}],
                        check=["programs", "!evidence.checks"])
            self.assertEqual(self.printed(), [date] * 4)

    def test_a_wrong_date_is_refused(self):
        for date in ("2027-02-29", "27-01-01", "2027-1-1", "2027-01-01T00:00", "1999-01-01", "tomorrow"):
            self.assertIn("expected a date", self.refuses({"nodes": {"n1": "sleep 99"}, "start_date": date}))

    def test_a_new_certificate_gets_a_hint(self):
        needs.program("openssl")
        command = "openssl req -x509 -newkey ed25519 -nodes -subj /CN=n1 -days 99999 -keyout key -out c.pem"
        subprocess.run(command.split(), cwd=self.directory, capture_output=True, check=True)
        system = {"nodes": {"n1": "openssl verify -CAfile {cwd}/c.pem {cwd}/c.pem && sleep 99"}}
        self.write(system)
        self.assertIn("system.start_date", self.call("run", "s.json", status=1))
        self.passes(system | {"start_date": "2200-01-01"})

    def test_placeholders_expand_in_the_environment(self):
        self.passes({"nodes": {"n1": 'test -f "$APP/s.json" && echo $PEER; sleep 99'},
                     "environment": {"APP": "{cwd}", "PEER": "{node}@{ip}${node}"}})
        self.assertEqual(self.printed(), ["n1@10.0.0.1${node}"])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
