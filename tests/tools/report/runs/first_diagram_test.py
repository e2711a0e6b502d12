"""What a slide shows when `orrery draw` gets no option but the size.

Usage: first_diagram_test.py ORRERY
"""

import html
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(TESTS / "layout"))
from unittest_summary import components, run_and_summarise, slow  # noqa: E402

ORRERY = str(pathlib.Path(sys.argv[1]).resolve())
LESSONS = TESTS / "data/scenarios/views"
FAILURES = TESTS / "data/scenarios/minimized"


def labels_in(svg):
    """The visible texts, each between two bars."""
    texts = re.findall(r"<text[^>]*>(.*?)</text>", svg.read_text(encoding="utf-8"))
    return html.unescape("|" + "|".join(texts) + "|")


class DiagramTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)

    def orrery(self, *arguments, status=0):
        result = subprocess.run([ORRERY, *map(str, arguments)], cwd=self.directory, capture_output=True,
                                encoding="utf-8", check=False)
        self.assertEqual(result.returncode, status, result.stdout + result.stderr)
        return result.stdout

    def slides(self, file, *options):
        self.orrery("draw", file, "--size", "slide", "-o", "slides.svg", *options)
        return labels_in(self.directory / "slides.svg")

    def description(self):
        return re.search(r"<desc>(.*?)</desc>", (self.directory / "slides.svg").read_text(encoding="utf-8"), re.S)[1]

    def statistic(self, file, name):
        return int(re.search(rf'"{name}": *(\d+)', self.orrery("run", file, "--json"))[1])

    def assert_shows(self, file, *parts):
        text = self.slides(file)
        for part in parts:
            self.assertIn(part, text)
        return text


class Lessons(DiagramTest):
    @components
    def test_a_new_primary_shows_the_write_that_it_lacks(self):
        text = self.assert_shows(LESSONS / "lost-async-write.json", "lacks n1's log entry 3 (put x 2)", "get x: 1")
        self.assertNotIn("vote", text)

    def test_a_read_repair_shows_both_versions(self):
        self.assert_shows(LESSONS / "read-repair.json", "|x=1 v1|", "|x=2 v2|", "|repairs x|")
        self.assertIn("|write x=2 v2", self.slides(LESSONS / "read-repair.json", "--pages", "2"))

    def test_modulo_shows_the_needless_moves(self):
        self.assert_shows(LESSONS / "modulo-join.json", "moved between the other nodes")

    def test_a_bounded_ring_names_its_bound(self):
        self.assert_shows(LESSONS / "bounded-loads.json", "load bound 110 %")

    def test_two_holders_get_the_lock_view_with_the_lease_and_its_early_end(self):
        self.assert_shows(LESSONS / "redlock-clock-jump.json", "granted to ann, lease 10s", "lease of L expired")

    def test_a_grant_says_why_it_ended(self):
        self.assert_shows(LESSONS / "dead-waiter.json", "session expired (bob)")

    def test_grants_of_different_modes_say_so(self):
        self.assert_shows(LESSONS / "shared-lock.json", "ann, shared", "bob, exclusive")

    @components
    def test_thresholds_come_with_the_average_that_they_apply_to(self):
        self.assert_shows(LESSONS / "memory-restart.json", "its moving average")

    @components
    def test_a_backend_that_fails_without_a_fault_is_named(self):
        file = LESSONS / "failing-backend.json"
        self.assert_shows(file, "|b2|", f'|replies "error" {self.statistic(file, "web.ops.fail")} times|')

    @components
    def test_a_retry_storm_shows_the_load(self):
        self.assert_shows(LESSONS / "retry-storm.json", "load web 250/s", "load with retries")

    @components
    def test_the_phases_of_a_failover_are_the_statistics_of_the_run(self):
        file = LESSONS / "failover-phases.json"
        phases = {"detect": "detection_of_crash", "elect": "election", "fence": "fencing", "catch up": "catch_up"}
        self.assert_shows(file, *(f'{phase} {self.statistic(file, f"failover.{name}.max_ns") / 1e6:.0f} ms'
                                  for phase, name in phases.items()))

    @components
    def test_failed_attempts_are_no_part_of_a_later_phase(self):
        text = self.assert_shows(LESSONS / "fencing-retries.json", "failed attempts 2.", "fence failed")
        self.assertRegex(text, r"agree \d+ ms")

    @components
    def test_each_of_two_failovers_has_its_rows(self):
        self.assert_shows(LESSONS / "two-failovers.json", " n1 as|", " n2 as|")

    @components
    def test_two_primaries_are_no_downtime(self):
        file = LESSONS / "split-brain.json"
        lost = self.statistic(file, "failover.lost_writes")
        text = self.assert_shows(file, "both primary", "c1 sends to", "c2 sends to",
                                 f"discards {lost} acknowledged writes")
        self.assertNotIn("downtime", text)

    @components
    def test_a_crash_of_monitors_is_no_downtime(self):
        file = LESSONS / "late-quorum.json"
        self.assert_shows(file, "detect 3.4 s", "|n1 crashes|",
                          f'{self.statistic(file, "failover.write_downtime.max_ns") / 1e9:.3f} s total')

    def test_scripted_writes_matter_more_than_the_ring(self):
        self.assert_shows(LESSONS / "write-during-join.json", "join n4", "get k1: new")

    def test_a_candidate_shows_the_write_that_it_lacks(self):
        self.assert_shows(LESSONS / "lagging-candidate.json", "lacks n1's log entry 2 (put x 1)", "no vote")

    def test_a_lease_that_the_server_forgot_does_not_come_back(self):
        self.assert_shows(LESSONS / "lock-server-restart.json", "grants nothing")
        self.assertEqual(self.description().count("L granted to ann"), 1)

    @components
    def test_a_rare_decision_is_not_crowded_out(self):
        self.assert_shows(LESSONS / "flapping-backend.json", "|suppressed|", "share of requests")

    @components
    def test_an_operator_s_commands_are_marked_and_not_counted(self):
        file = LESSONS / "drained-backend.json"
        self.assert_shows(file, "leave b2", "join b2", f'|{self.statistic(file, "w.ops.ok")} ok|')

    def test_the_grants_of_a_semaphore_do_not_cover_each_other(self):
        self.assert_shows(LESSONS / "semaphore.json", "granted to ann", "granted to bob", "granted to cat")

    @components
    def test_single_lost_heartbeats_are_marked(self):
        self.assert_shows(LESSONS / "lost-heartbeats.json", "its message is lost")

    @components
    def test_a_member_that_left_does_not_look_like_one(self):
        self.assert_shows(LESSONS / "leave-and-crash.json", "(no member)")

    @components
    def test_redirected_requests_are_no_share_of_the_work(self):
        self.assertNotIn("share", self.assert_shows(LESSONS / "stalled-by-replica.json", "in-sync set is now 2"))

    def test_a_lost_reply_comes_with_its_request(self):
        self.assert_shows(LESSONS / "deaf-leader.json", "|heartbeat T1|", "|ack 1 (lost)|")

    def test_the_points_of_a_renamed_node_are_renamed(self):
        self.assertIn("|Cache.0|", self.slides(LESSONS / "ring-leave.json", "--rename", "A=Cache"))

    def test_a_replicated_lease_passes_to_the_new_primary(self):
        self.slides(TESTS.parent / "scenarios/locking/lease-failover.json#waits-for-the-replica")
        self.assertEqual(self.description().count("L granted to c1"), 2)

    @components
    def test_a_failover_has_only_the_phases_of_its_own_shard(self):
        self.assert_shows(LESSONS / "two-shards-fail.json", "fence 404 ms")

    @components
    def test_a_failback_is_downtime_too(self):
        self.assert_shows(LESSONS / "failback.json", "|853 ms total|", "|14 ms|")

    def test_a_weighted_ring_is_described_by_what_is_drawn(self):
        text = self.assert_shows(LESSONS / "weight-change.json", "3 nodes with 12 vnodes", "|ash3 (new)|", "|ash2|")
        self.assertNotIn("x 3 vnodes", text)

    def test_readers_that_share_a_lock_do_not_just_believe_it(self):
        text = self.assert_shows(LESSONS / "shared-lock.json", "holds L")
        self.assertNotIn("believes", text)
        self.assertNotIn("not shown", text)

    def test_a_redirected_request_points_at_the_server_that_answered(self):
        self.slides(LESSONS / "redirected-read.json")
        self.assertIn("bob to n3: get x", self.description())

    def test_the_summary_says_why_a_follower_needs_a_snapshot(self):
        self.assertIn("has discarded the entries", self.orrery("run", LESSONS / "snapshot-for-follower.json"))

    def test_the_summary_spells_an_operation_as_the_scenario_does(self):
        self.assertIn("`weight ash 2`", self.orrery("run", LESSONS / "weight-change.json"))

    @components
    def test_a_count_is_not_taken_for_a_log_index(self):
        file = LESSONS / "two-writes-lost.json"
        self.assert_shows(file, "entries 2 to 3 (put x 1, put x 2)")
        self.assertIn("discards 2 acknowledged writes", self.orrery("run", file))


class Failures(DiagramTest):
    @components
    def test_a_liveness_failure_shows_where_the_system_is_stuck(self):
        text = self.assert_shows(FAILURES / "cluster.refusal_leaks_server.json", "rejected: overloaded")
        self.assertRegex(text, r"busy \d{3} →")

    @components
    def test_conflicting_transactions_show_all_their_requests(self):
        self.assert_shows(FAILURES / "transactions.reads_not_validated.json", "commit T2", "|read k2", "commit T1")

    @components
    def test_both_of_two_conflicting_facts_are_shown(self):
        self.orrery("draw", FAILURES / "failover.epoch_reused.json", "--size", "slide", "-o", "a.svg")
        description = (self.directory / "a.svg").read_text(encoding="utf-8")
        self.assertRegex(description, r"(?s)m1 votes for m2 in epoch 1.*m1 votes for m1 in epoch 1")

    @components
    def test_a_checker_names_an_event_by_its_time(self):
        self.assert_shows(FAILURES / "failover.one_round_shipped.json", "at 203ms", "|0.203|", "beat timer")

    @components
    def test_a_checker_names_an_event_by_its_number(self):
        self.orrery("run", FAILURES / "cluster.refusal_leaks_server.json", "--trace", "t.jsonl")
        trace = self.directory / "t.jsonl"
        records = [json.loads(line) for line in trace.read_text(encoding="utf-8").splitlines()]
        named = next(each for each in records if each.get("k") == "deliver" and each["t"] > 7e9)
        time = f'|{named["t"] / 1e9:.3f}|'
        self.assertNotIn(time, self.slides(trace))
        next(each for each in records if "evidence" in each)["evidence"] = f'it began earlier (event {named["e"]})'
        trace.write_text("".join(json.dumps(each) + "\n" for each in records), encoding="utf-8")
        self.assertIn(time, self.slides(trace))

    @components
    def test_printed_messages_have_the_names_of_nodes(self):
        self.assertNotRegex(self.assert_shows(FAILURES / "failover.votes_before_disk.json", "voted_for"), r": #\d")

    def test_the_order_of_lanes_does_not_change_those_names(self):
        text = self.slides(FAILURES / "raft.tail_cut_without_conflict.json", "--order", "n2,n1")
        self.assertRegex(text, r"leader:.n1")

    def test_a_misplaced_key_says_what_is_special_about_it(self):
        self.assert_shows(FAILURES / "hashing.wrap_off_by_one.json", "past the last point")

    def test_a_minimized_failure_is_a_sequence(self):
        self.assert_shows(FAILURES / "lock.forgets_release.json", "|2|release L2|", "|3|release L2: ok|")

    def test_the_effect_of_the_violating_event_is_numbered_last(self):
        text = self.assert_shows(FAILURES / "raft.empty_retry.json", "|5|heartbeat T1 (prev log index 1")
        self.assertNotIn("|6|", text)

    def test_a_message_that_changes_nothing_says_so(self):
        text = self.assert_shows(FAILURES / "raft.commit_loop_breaks.json", "|3|ack 2|", "|4|commit index stays at 0|")
        self.assertNotIn("→", text)

    def test_an_ignored_request_says_so(self):
        self.assert_shows(FAILURES / "raft.transfer_never_ends.json", "|2|no reply|")

    def test_a_cited_request_comes_with_its_reply(self):
        self.assert_shows(FAILURES / "store.answer_not_kept.json", "|ok none|", "get k0 (attempt 4)", "no reply")

    @slow
    def test_a_campaign_leaves_the_failure_rate_to_its_page(self):
        output = self.orrery("fuzz", TESTS.parent / "scenarios/raft/chaos.json", "--mutant", "raft.no_uptodate_check",
                             "--seeds", "1..5", "--jobs", "1", "--out", "out", status=1)
        self.assertNotRegex(output + "".join(map(labels_in, self.directory.glob("out/*.svg"))), "decisive|failure rate")
        self.assertIn("The failure rate rises", next(self.directory.glob("out/raft.*.html")).read_text("utf-8"))


class RunsOfVariableLength(DiagramTest):
    def test_a_system_that_never_recovers_is_drawn_up_to_its_violation(self):
        file = self.directory / "late.json"
        for length in ({"after_recovery": "100ms"}, {"grace": "2s"}):
            with self.subTest(length):
                file.write_text(json.dumps({
                    "name": "No recovery", "duration": {"max": "3s", **length}, "recovery": "2s",
                    "system": {"kind": "raft", "nodes": 3},
                    "check": ["!defaults", {"id": "high_term", "eventually": "n1.term > 99", "within": "2s"}]}))
                self.assertIn("n1.term is 1", self.slides(file, "--view", "timeline"))


class IgnoredOptions(DiagramTest):
    def raft(self, **keys):
        file = self.directory / "three.json"
        file.write_text(json.dumps({"name": "Raft", "duration": "1s", "system": {"kind": "raft", "nodes": 3}, **keys}))
        return file

    @slow
    def test_a_message_limit_applies_even_if_it_equals_the_default(self):
        file = self.raft(duration="500ms")
        self.assertLess(self.statistic(file, "messages.sent"), 60)
        self.assertEqual(self.slides(file, "--messages", 60), self.slides(file, "--messages", 61))

    def test_charts_omit_the_file_without_a_footer(self):
        for draw in ({"view": "sweep", "y": "messages.sent"}, {"view": "cdf", "x": "messages.sent"}):
            with self.subTest(draw):
                file = self.raft(runs=2, sweep={"system.nodes": [3, 5]}, draw=draw)
                self.assertIn(file.name, self.slides(file))
                self.assertNotIn(file.name, self.slides(file, "--footer", "off"))

    @components
    def test_a_lesson_says_why_its_view_is_missing(self):
        self.orrery("catalogue", self.raft(draw={"view": "ring"}), "-o", "site")
        self.assertIn("needs a hash ring", (self.directory / "site/three.html").read_text(encoding="utf-8"))


class LongRuns(DiagramTest):
    def test_dropping_routine_traffic_changes_neither_the_events_nor_their_count(self):
        file = self.directory / "long.json"
        file.write_text(json.dumps({
            "name": "A crash in a long run", "duration": "400s", "system": {"kind": "raft", "nodes": 5},
            "network": {"latency": "2ms"}, "faults": [{"at": "60s", "crash": "leader", "for": "30s"}]}))
        text = self.assert_shows(file, "RequestVote T2", f'of {self.statistic(file, "messages.sent")} messages')
        self.assertEqual(text, self.slides(file, "--view", "sequence"))  # a named view gets all records

    def test_a_view_draws_the_same_from_the_records_that_it_keeps_as_from_a_trace(self):
        file = self.directory / "long.json"
        file.write_text(json.dumps({
            "name": "A slow recovery under load", "duration": "40s",
            "system": {"kind": "raft", "nodes": 3, "max_entries_per_append": 1, "max_entries_in_flight": 1},
            "network": {"latency": "2ms"}, "workload": [{"kind": "kv", "clients": 2, "rate": "150/s"}],
            "faults": [{"at": "5s", "crash": "leader", "for": "3s"}]}))
        self.orrery("run", file, "--trace", "long.jsonl")
        for options in (["--view", "timeline"], ["--view", "space-time", "--from", "20s", "--to", "20.1s"]):
            with self.subTest(options):
                self.assertEqual(self.slides(file, *options), self.slides("long.jsonl", *options))

    @slow
    def test_a_lesson_fits_in_memory_although_its_question_is_long_after_the_violation(self):
        self.orrery("catalogue", TESTS.parent / "scenarios/cluster/disk-fills.json#hovering", "--for", "readers",
                    "-o", "site")
        self.assertIn("VIOLATED at", labels_in(self.directory / "site/figures/disk-fills-hovering-metrics.svg"))


class UnexpectedRuns(DiagramTest):
    def warnings(self, fault, *options):
        (self.directory / "a.json").write_text(json.dumps({
            "name": "A crash", "duration": "400ms", "system": {"kind": "raft", "nodes": 3},
            "faults": [{"crash": "n1", **fault}]}))
        return subprocess.run([ORRERY, "draw", "a.json", "-o", "a.svg", *options], cwd=self.directory,
                              capture_output=True, encoding="utf-8", check=True).stderr

    def test_a_fault_that_never_fires_is_drawn_with_a_warning(self):
        self.assertIn("warning: a.json: the run did not end as expected", self.warnings({"when": "n1.term == 9"}))

    def test_a_passing_or_shortened_run_gets_no_warning(self):
        self.assertNotIn("warning", self.warnings({"at": "300ms"}))
        self.assertNotIn("warning", self.warnings({"at": "300ms"}, "--until", "200ms"))


class Exercises(DiagramTest):
    @slow
    def test_a_ring_can_be_drawn_for_an_answer_that_follows_a_violation(self):
        scenario = TESTS.parent / "scenarios/hashing/rebalance-during-writes.json#lets-go-too-soon"
        self.orrery("catalogue", scenario, "--for", "lecturers", "-o", "site")
        self.assertTrue(list(self.directory.glob("site/**/*answers*.html")))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
