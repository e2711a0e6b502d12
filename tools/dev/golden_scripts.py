#!/usr/bin/env python3
"""Compares what happens in each script with the text beside it, so that a change of behaviour is read as a story.

Usage: golden_scripts.py ORRERY [--update]     (from the root of the tree)

A script is a scenario below scenarios/raft/thesis whose steps show one rule of Raft. `ORRERY run SCRIPT --trace` has to
end as the script says, and trace_text.py has to tell the trace, from its first note on, as the text file of the
same name does: a person can learn the rule from that. Prints a diff where they differ, then "N passed, M failed".
--update rewrites the texts: read the diff before you commit it.
"""

import difflib
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import textwrap

import trace_text

SCRIPTS = pathlib.Path("scenarios/raft/thesis")
LEGEND = ("(-> sends. On disk: all that it wrote. Log: the terms of its entries; it knows those before the bar to be "
          "committed.)")


class BadScript(Exception):
    """The script did not run as it says: its message says why."""


def told(orrery, script):
    """Returns the text of a script: name, rule, and what happens. Throws BadScript."""
    scenario = json.loads(script.read_text(encoding="utf-8"))
    with tempfile.TemporaryDirectory() as folder:
        trace = pathlib.Path(folder) / "trace.jsonl"
        done = subprocess.run([orrery, "run", script, "--trace", trace], stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, check=False)
        if done.returncode != 0:
            raise BadScript(f"ended with status {done.returncode}\n{done.stdout}")
        with open(trace, encoding="utf-8") as lines:
            story = trace_text.text_of(lines, from_note=True)
    return "\n".join([scenario["name"], "", *textwrap.wrap(scenario["about"], 120), LEGEND, "", story])


def compare(orrery, script, update):
    """Returns what is wrong with a script and its text; empty: nothing."""
    golden = script.with_suffix(".txt")
    try:
        actual = told(orrery, script)
    except (BadScript, trace_text.BadTrace, KeyError, ValueError) as error:
        return f"{script}: {error}"
    if update:
        golden.write_text(actual, encoding="utf-8")
    expected = golden.read_text(encoding="utf-8") if golden.exists() else ""
    return "\n".join(difflib.unified_diff(expected.splitlines(), actual.splitlines(), str(golden), "this build",
                                          lineterm=""))


def main(arguments):
    if "-h" in arguments or "--help" in arguments:
        print(__doc__.strip())
        return 0
    update = "--update" in arguments
    programs = [argument for argument in arguments if argument != "--update"]
    if len(programs) != 1:
        print("usage: golden_scripts.py ORRERY [--update]", file=sys.stderr)
        return 2
    scripts = sorted(SCRIPTS.glob("*.json"))
    failures = [text for text in (compare(os.path.abspath(programs[0]), script, update) for script in scripts) if text]
    for text in SCRIPTS.glob("*.txt"):
        if text.with_suffix(".json") not in scripts:
            failures.append(f"{text}: its script is gone")
    print("\n".join([*failures, f"{len(scripts) - len(failures)} passed, {len(failures)} failed"]))
    return 1 if failures or not scripts else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
