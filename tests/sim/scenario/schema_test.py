#!/usr/bin/env python3
"""Tests the scenario schema with a third-party validator: it accepts what the loader accepts and rejects basic errors.

Usage: schema_test.py ORRERY LANGUAGE_SCHEMA     (from the root; the second prints the schema of the systems that the
files of tests/data/scenarios/language speak of)
"""

from __future__ import annotations

import contextlib
import json
import pathlib
import subprocess
import sys
import unittest
from typing import Any

sys.dont_write_bytecode = True
sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[2] / name) for name in ("layout", "support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

with contextlib.suppress(ModuleNotFoundError):  # setUp() reports it
    import jsonschema

ORRERY, LANGUAGE_SCHEMA = sys.argv[1:3]

# Fields of a valid scenario.
GOOD = [
    '"//": "a comment", "$schema": "scenario.schema.json",',
    '"seed": {"pick": [1, 2]}, "runs": {"pick": "2..5"}, "luck": null,',
    '"system.heartbeat": "50ms", "check+": ["!raft.election_safety"],',
    '"faults": [{"every": "exp(2s)", "crash": ["leader", "n1"], "lose": "torn", "stagger": "1ms"}],',
    '"faults": [{"degrade": "n1->*", "duplicate": 0.1, "loss": 0}, {"duplicate": "AppendEntries#2", "by": "5ms"}],',
    '"faults": [{"partition": [["n1", "n2"], ["rest"]]}, {"at": "1s", "partition": "halves", "of": "all"}],',
    ('"faults": [{"clock_jump": "n1", "by": "-5ms..5ms"}, {"clock_drift": "n1", "ppm": -7}, {"pin": '
     '"n1.x#1", "to": "1ms"}],'),
    '"faults": [{"at": "1s", "op": "put x 1", "client": "c1"}],',
    '"faults": [{"flaky": "n1", "probability": 0.1, "permanent": true}, {"erring": "n1", "probability": 0.1}],',
    '"randomness": "quiet", "buggify": "seed", "check": [{"property": "raft", "within": "1s"}],',
    '"system": {"kind": "another-one", "whatever": [1]}, "check": ["another.claim", "linearizable"],',
    '"system": {"kind": "programs", "nodes": {"a": "", "b": {"pick": ["true", "false"]}}, "image": "redis"},',
    '"variants": {"fewer": {"system": {"nodes": {"b": null}}}},',
    ('"workload": [{"kind": "kv", "rate": "0.5/ms"}, {"clients": "me", "ops": [{"op": ["put", "a b", '
     '"1"], "expect": "ok | fail no"}]}],'),
    '"check": ["raft", {"claim": "raft", "within": "500ms"}, {"id": "a", "never": "count(leader) == 2"}],',
    '"expect": [{"if": {"seed": 1}, "stats": {"kv.ops.ok": "> 5", "x": 5}}, {"state": {"count(leader)": 1}}],',
    ('"variants": {"a-b": {"faults": {"gc": {"for": "1s"}}, "system": {"heartbeat": "1ms"}, "expect": '
     '"any"}, "c": {}},'),
    ('"per_node": {"n1": {"initial": {"term": 2, "log": [1, 2], "note": "as it was"}, "heartbeat": '
     '"20ms"}, "all": {"clock": {"drift_ppm": 5, "note": "a note"}}},'),
    ('"teach": {"objective": "x", "needs": ["raft/leader-crash"], "minutes": 5}, "network": {"note": "a '
     'LAN", "latency": "1ms"},'),
    '"workload": [{"kind": "kv", "rate": "1/s", "retry": {"attempts": 3, "budget": 0.2, "note": "few"}}],',
    ('"sweep": {"system.nodes": [3, 5]}, "budget": {"nodes": "minority"}, "draw": {"view": "x", "from": '
     '"1s", "y": ["a.b", "c"]},'),
    ('"ask": [{"at": "1s", "question": "?", "options": ["n1", {"text": "none", "if": "n1 is leader"}, 3], '
     '"judge": "2s"}],'),
]
# Documents that are not scenarios.
BAD_FILES = [
    '{"name": "x"}',
    '{"system": {"kind": "raft"}}',
    '[]',
    '{"extends": "a.json", "sead": 1}',
    '{"name": "x", "system": {"nodes": 3}}',
]
# Fields that are invalid in any scenario.
BAD = [
    '"sead": 1,',
    '"seed": "one",',
    '"seed": -1,',
    '"runs": 0,',
    '"calm": "1",',
    '"calm": "-1s",',
    '"luck": "bad",',
    '"orrery": 2,',
    '"system": {"kind": "raft", "heartbeat": 50},',
    '"system": {"kind": "raft", "hartbeat": "50ms"},',
    '"system": {"kind": "raft", "nodes": 0},',
    '"system": {"kind": "programs", "nodes": {"a": 1}},',
    '"network": {"loss": 1.5},',
    '"network": {"latency": "1ms-5ms"},',
    '"network": {"los": 0.1},',
    '"network": {"bandwidth": "1MB"},',
    '"network": {"links": [{"latency": "1ms"}]},',
    '"faults": [{"crash": "n1", "at": "1s", "fro": "1s"}],',
    '"faults": [{"crahs": "n1"}],',
    '"faults": [{"at": "1s"}],',
    '"faults": [{"crash": "n1", "pause": "n2"}],',
    '"faults": [{"crash": "n1", "share": 0.5}],',
    '"faults": [{"crash": "n1", "probability": 0.5}],',
    '"faults": [{"restart": "n1", "for": "1s"}],',
    '"faults": [{"slow": "n1"}],',
    '"faults": [{"crash": "n1", "lose": "everything"}],',
    '"faults": [{"partition": "thirds"}],',
    '"faults": {"crash": "n1"},',
    '"faults": [{"degrade": "n1->n2", "duplicate": "AppendEntries"}],',
    '"workload": [{"rate": "1/s"}],',
    '"workload": [{"kind": "kv", "rate": "often"}],',
    '"mutants": ["raft.no_such_mutant"],',
    '"check": ["raft.no_such_claim"],',
    '"check": [{"never": "healed"}],',
    '"check": ["!raft.no_such_claim"],',
    '"expect": "fail",',
    '"expect": {"violate": "raft"},',
    '"expect": {"ops": {"a": "maybe"}},',
    '"variants": {"a": {"sead": 1}},',
    '"variants": {"a": 7},',
    '"sweep": {"seed": 5},',
    '"seed": {"pick": []},',
    '"seed": {"pick": [1], "or": 2},',
    '"budget": "all",',
    '"ask": [{"question": "?"}],',
    '"per_node": {"n1": {"initial": {"trem": 2}}},',
    '"per_node": {"n1": {"initial": {"log": 2}}},',
    '"per_node": {"n1": {"hartbeat": "20ms"}},',
    '"teach": {"minuets": 5},',
    '"teach": {"minutes": "5"},',
    '"draw": {"viwe": "x"},',
    '"draw": {"from": 5},',
    '"workload": [{"kind": "kv", "rate": "1/s", "retry": {"budget": "20%"}}],',
    '"workload": [{"kind": "kv", "rate": "1/s", "retry": {"tries": 5}}],',
]


def validator(*command: str) -> jsonschema.Draft7Validator:
    text = subprocess.run(command, stdout=subprocess.PIPE, check=True).stdout
    schema = json.loads(text)
    jsonschema.Draft7Validator.check_schema(schema)
    return jsonschema.Draft7Validator(schema)


def trouble_with(document: Any, schema: jsonschema.Draft7Validator) -> list[str]:
    """Returns what the validator says; nothing: the document is valid."""
    return [f"{list(error.absolute_path)}: {error.message[:200]}" for error in schema.iter_errors(document)]


def scenario_with(members: str) -> Any:
    head = '{"name": "x", "duration": "5s", "calm": "1s", "system": {"kind": "raft", "nodes": 3},'
    return json.loads(f'{head}{members}"about": "y"}}')


def scenarios_below(folder: str) -> list[pathlib.Path]:
    others = ("scenario.schema.json", "courses.json")
    return sorted(path for path in pathlib.Path(folder).rglob("*.json") if path.name not in others)


class Schema(unittest.TestCase):
    def setUp(self) -> None:
        needs.module("jsonschema")
        self.schema = validator(ORRERY, "schema")

    def test_every_shipped_scenario_is_valid(self) -> None:
        files = scenarios_below("scenarios") + scenarios_below("tests/data/scenarios/good")
        self.assertGreater(len(files), 100)
        for path in files:
            with self.subTest(path=str(path)):
                self.assertEqual(trouble_with(json.loads(path.read_text(encoding="utf-8")), self.schema), [])

    def test_the_files_of_the_language_are_valid(self) -> None:
        schema = validator(LANGUAGE_SCHEMA)
        for path in scenarios_below("tests/data/scenarios/language"):
            with self.subTest(path=str(path)):
                self.assertEqual(trouble_with(json.loads(path.read_text(encoding="utf-8")), schema), [])

    def test_what_else_the_loader_takes_is_valid(self) -> None:
        extending = '{"extends": "other.json", "faults": {"gc": null}, "system": {"nodes": 5}}'
        self.assertEqual(trouble_with(json.loads(extending), self.schema), [])
        for members in GOOD:
            with self.subTest(members=members):
                self.assertEqual(trouble_with(scenario_with(members), self.schema), [])

    def test_broken_scenarios_are_not_valid(self) -> None:
        for document in [*map(json.loads, BAD_FILES), *map(scenario_with, BAD)]:
            with self.subTest(document=document):
                self.assertNotEqual(trouble_with(document, self.schema), [])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
