"""A plain computation of the main measurements from a trace, for tests to compare those of Orrery with."""

import json


def percentile(samples, percent):
    return min(x for x in samples if 100 * sum(y <= x for y in samples) >= percent * len(samples))


def comparable(waits, fault_starts):
    """Of the (begin, end) of waits: the length that an open one is compared with."""
    working = min((end for begin, end in waits if begin >= max(fault_starts, default=0)), default=float("inf"))
    median = percentile([end - begin for begin, end in waits] or [0], 50)
    return max([median, *(end - begin for begin, end in waits if begin >= working)])


class Times:
    """Times that have ended, and the lower bounds of those that have not."""

    def __init__(self, ended, still_open, counts_young=False, longest=None):
        if ended and not counts_young:
            still_open = [x for x in still_open if x > percentile(ended, 50)]
        self.samples = ended + still_open
        is_overdue = still_open and max(still_open) > 2 * (max(ended, default=0) if longest is None else longest)
        self.at_worst = ended + [float("inf")] * len(still_open) if is_overdue else self.samples


def state_below(bound, lowest, highest):
    return "missed" if lowest >= bound else "met" if highest < bound else "unchecked"


class Trace:
    def __init__(self, path):
        self.records = [json.loads(line) for line in path.read_text().splitlines()[1:]]

    def where(self, kind, **keys):
        return [r for r in self.records if r["k"] == kind and all(r.get(key) == keys[key] for key in keys)]

    def facts(self, name):
        return self.where("fact", type=name)

    def fault_starts(self):
        return [r["t"] for r in self.where("fault", phase="start")]

    def operations(self, end):
        """(invoked, ended, outcome) of each. One that is `open` has lasted until the end."""
        ends = {r["id"]: (r["t"], r["phase"]) for r in self.where("op") if r["phase"] != "invoke"}
        return [(r["t"], *ends.get(r["id"], (end, "open"))) for r in self.where("op", phase="invoke")]

    def comparable_request(self, end):
        return comparable([each[:2] for each in self.operations(end) if each[2] == "ok"], self.fault_starts())

    def latencies(self, end):
        return Times(*([ended - asked for asked, ended, outcome in self.operations(end) if outcome == wanted]
                       for wanted in ("ok", "open")), longest=self.comparable_request(end))

    def failed_millionths(self, end, timeout):
        """The lowest and the highest that the fraction can be."""
        times = [(ended - asked, outcome) for asked, ended, outcome in self.operations(end)]
        slowest = self.comparable_request(end)
        if not self.fault_starts():
            slowest = max(slowest, timeout / 2)
        due = [(time, outcome) for time, outcome in times if outcome != "open" or time > 2 * slowest]
        unknown = sum(outcome == "open" and time <= timeout for time, outcome in due)
        not_ok = sum(outcome != "ok" for _, outcome in due)
        return [10**6 * failed // len(due) for failed in (not_ok - unknown, not_ok)]

    def outages(self, end):
        """REQUIRES: there is a success before the first fault."""
        operations = self.operations(end)
        successes = sorted({ended for _, ended, outcome in operations if outcome == "ok"})
        last_end = max(ended for _, ended, _ in operations)
        waits = [(max(last, min(asked for asked, ended, _ in operations if ended > last)), following)
                 for last, following in zip(successes, [*successes[1:], last_end]) if following > last]
        starts = self.fault_starts()
        longest = set()
        for start, until in [(0, float("inf")), *zip(starts, [*starts[1:], float("inf")])]:
            overlaps = [min(ended, until) - max(begin, start) for begin, ended in waits]
            if max(overlaps) > 0:
                longest.add(waits[overlaps.index(max(overlaps))])
        ordinary = comparable([wait for wait in waits if wait not in longest and wait[1] <= successes[-1]], starts)
        longest |= {(begin, ended) for begin, ended in waits if ended > max(successes[-1], begin + 2 * ordinary)}
        return Times([ended - begin for begin, ended in longest if ended <= successes[-1]],
                     [ended - begin for begin, ended in longest if ended > successes[-1]], True, ordinary)

    def lock_waits(self, end):
        last = {r["n"]: r for r in self.where("fact") if r["type"] in ("Wanted", "HoldBegan", "Forgone")}
        ends = {r["n"]: r["t"] for r in self.where("op") if r["phase"] != "invoke"}
        waits = self.spans("Wanted", "HoldBegan", "lock")
        periods = [(r["t"] - wait, r["t"]) for r, wait in zip(self.facts("HoldBegan"), waits, strict=True)]
        return Times(waits,
                     [end - r["t"] for n, r in last.items() if r["type"] == "Wanted" and ends.get(n, 0) <= r["t"]],
                     longest=comparable(periods, self.fault_starts()))

    def times_until(self, records, end, counts_young=False):
        """From each fault to the first of these records after it, or to the end."""
        firsts = {at: min((r["t"] for r in records if r["t"] > at), default=None) for at in self.fault_starts()}
        return Times([first - start for start, first in firsts.items() if first],
                     [end - start for start, first in firsts.items() if not first], counts_young)

    def spans(self, begin, end, field):
        """For each fact `end`, the time since its node's last fact `begin` with the same field."""
        begun, lengths = {}, []
        for r in self.where("fact"):
            if r["type"] == begin:
                begun[r["n"], r["body"][field]] = r["t"]
            elif r["type"] == end:
                lengths.append(r["t"] - begun[r["n"], r["body"][field]])
        return lengths

    def delays(self, records):
        """From each fault to the first of these records after it."""
        return [min(r["t"] for r in records if r["t"] > start) - start for start in self.fault_starts()]

    def promotions(self):
        """How often a node was told to lead a shard that another had led."""
        leaders = [r["n"] for r in self.facts("CatchingUp")]
        return sum(old != new for old, new in zip(leaders, leaders[1:]))

    def sends_per_period(self):
        """For each period that a SWIM member completed, the messages that it sent. REQUIRES: none restarts."""
        counts, sent = [], {}
        for r in self.records:
            if r["k"] == "send" and r["type"] == "Ping" or r["k"] == "send" and r["n"] in sent:
                sent[r["n"]] = sent.get(r["n"], 0) + 1
            elif r["k"] == "fact" and r["type"] == "PeriodEnded":
                counts.append(sent[r["n"]])
                sent[r["n"]] = 0
        return counts

    def handoffs(self, end):
        """From each change of the ring to the next time that the newest ring has all the data."""
        begins = [r["t"] for r in self.facts("RingChanged") if r["body"]["configurations"] > 1]
        ends = [min((r["t"] for r in self.facts("HandOffEnded") if r["t"] >= at), default=None) for at in begins]
        return Times([until - at for at, until in zip(begins, ends) if until],
                     [end - at for at, until in zip(begins, ends) if not until])
