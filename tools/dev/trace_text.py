#!/usr/bin/env python3
"""Tells a trace as text, a line for each event: who, what came or fired, what changed, what was sent.

Usage: trace_text.py TRACE        (a file that `orrery run TARGET --trace TRACE` wrote)

    n1        election timeout                candidate, term 2, votes for n1
    n1        on disk                         -> n2 n3: RequestVote T2, log ends 3:T1
    n2 n3     RequestVote T2 from n1          term 2, votes for n1

Where steps move a run times say little and are left out; else each line begins with its milliseconds. Events in a row
that are alike but for the node or the sender share a line. A log is shown by the terms of its entries, with a bar
behind those that the server knows to be committed; (..4) stands for what a snapshot took the place of. What happens is
told in the trace's own labels, and what has none by its name: `lease used`, `last epoch 1`. trace_words.json beside
this file has words for what would read badly so.
"""

import itertools
import json
import pathlib
import re
import sys
from dataclasses import dataclass, field

WHO_WIDTH_MAX, CAUSE_WIDTH, LINE_WIDTH = 14, 38, 120


@dataclass
class Words:
    """What would read badly by its name alone. No algorithm is known here: trace_words.json has these for them."""

    messages: dict  # by type: what a reader wants to know beside its label, from its fields
    fields: dict  # of a face: those that come first, in words
    silent_fields: list  # that the log tells
    usual: dict  # the value of a field that is no news; "servers": how many there are
    not_of_itself: list  # fields that are not told where they name their own node
    anew_with: dict  # a field is told again when this other one changes
    implied_by: dict  # where a node stands, a field is left out that is equal to this other one
    facts: dict  # by type, from its fields
    silent_facts: list  # that say no more than the face or the log beside them
    silent_in_facts: list  # fields


WORDS = Words(**json.loads(pathlib.Path(__file__).resolve().with_name("trace_words.json").read_text(encoding="utf-8")))


class BadTrace(Exception):
    """The text is no trace that this program can read: its message says why."""


def flat(value, prefix=""):
    """Returns the plain fields of a value as {path: value}."""
    fields = {}
    for name, each in value.items():
        if isinstance(each, dict):
            fields.update(flat(each, f"{prefix}{name}."))
        elif name != "$type":
            fields[prefix + name] = each
    return fields


def words_of(name):
    """A name of the code in words: `last epoch` for last_epoch, `lease used` for LeaseUsed."""
    return re.sub(r"(?<=[a-z])(?=[A-Z])|[_.]", " ", name).lower()


def fact_text(record):
    """A fact in words: its label in diagrams, or `lease used`, `pre vote refused: candidate n3`."""
    if record["type"] in WORDS.facts:
        return WORDS.facts[record["type"]].format_map(record["body"])
    if record["label"]:
        return record["label"]
    fields = [f"{words_of(name)} {value}" for name, value in flat(record["body"]).items()
              if name not in WORDS.silent_in_facts]
    return words_of(record["type"]) + (": " + " ".join(fields) if fields else "")


class Node:
    """What the text has told of a node so far."""

    def __init__(self, header, servers):
        self.name, self.is_client = header["name"], header["kind"] == "client"
        self.usual = {name: servers if value == "servers" else value for name, value in WORDS.usual.items()}
        self.asked = None  # a client: the operation that it was just given
        self.face, self.status, self.is_new = {}, "up", True
        self.first, self.settled, self.terms = 1, 0, []

    def face_changes(self, face, boots=False):
        """Returns what is new in the face, in words: all of it if the node boots. What became nothing is not told."""
        before, self.face = {} if boots else self.face, face
        anew = {name for name, other in WORDS.anew_with.items() if before.get(other) != face.get(other)}
        before = {name: value for name, value in before.items() if name not in anew}
        if self.is_client:
            return []
        words = []
        for name in dict.fromkeys([*WORDS.fields, *face]):
            template, value = WORDS.fields.get(name, words_of(name) + " {}"), self.face.get(name)
            news = value is not None and value != before.get(name, self.usual.get(name))
            is_itself = name in WORDS.not_of_itself and value == self.name
            if news and name.split(".")[-1] not in WORDS.silent_fields and not is_itself:
                is_over = value is False and "{}" not in template
                words.append(f"no longer {template}" if is_over else template.format(value))
        return words

    def log_change(self, record):
        """Returns the log after the change, in words."""
        self.terms = self.terms[max(record["first"] - self.first, 0):]
        self.first, self.settled = record["first"], record["settled"]
        self.terms[record["from"] - self.first:] = [str(cell["rank"]) for cell in record["cells"]]
        return self.log()

    def standing(self):
        """Returns in words what all events so far have made of it."""
        if self.status == "crashed":
            return ["down"]
        face = self.face
        implied = {name: None for name, other in WORDS.implied_by.items() if face.get(name) == face.get(other)}
        words = self.face_changes({**face, **implied}, boots=True)
        self.face = face
        return words + ([self.log()] if self.terms else [])

    def log(self):
        known = max(self.settled - self.first + 1, 0)
        gone = [f"(..{self.first - 1})"] if self.first > 1 else []
        return " ".join(["log", *gone, *self.terms[:known], "|", *self.terms[known:]])


@dataclass
class Line:
    """An event, or several that are alike."""

    at: str
    who: list
    cause: str
    senders: list = field(default_factory=list)
    told: list = field(default_factory=list)

    def takes(self, other):
        """Whether the other event could be told in this line; then it is."""
        if (self.at, self.cause, self.told) != (other.at, other.cause, other.told):
            return False
        if self.senders == other.senders and not set(self.who) & set(other.who):
            self.who += other.who
        elif self.who == other.who and other.senders and not set(self.senders) & set(other.senders):
            self.senders += other.senders
        else:
            return False
        return True

    def text(self, who_width):
        cause = f"{self.cause} from {' '.join(self.senders)}" if self.senders else self.cause
        begin = f"{self.at}{' '.join(self.who):<{who_width}}  {cause:<{CAUSE_WIDTH}}  "
        whole = (begin + "  ".join(self.told)).rstrip()
        return whole if len(whole) <= LINE_WIDTH else begin + ("\n" + " " * len(begin)).join(self.told)


class Teller:
    """Turns the events of a trace into lines, one after the other."""

    def __init__(self, header, from_note=False):
        servers = sum(node["kind"] == "server" for node in header["nodes"])
        self.nodes = [Node(node, servers) for node in header["nodes"]]
        self.is_timed = header["duration_ns"] > 0
        self.prepares = from_note
        self.sent = {}
        self.booting = {}  # who is up again, and the event that will be its start
        self.lines = []

    def text(self):
        width = min(len(" ".join(node.name for node in self.nodes if not node.is_client)), WHO_WIDTH_MAX)
        return "\n".join(line.text(width) if isinstance(line, Line) else line for line in self.lines).strip("\n") + "\n"

    def take(self, records):
        """Tells one event, given all its records."""
        booting, self.booting = self.booting, {}
        for index, event in booting.items():  # a trace has no record of a start that changes nothing
            own = [r for r in records if r.get("n") == index and r["e"] == event]
            self.step(self.nodes[index], own, records[0]["t"], boots=True)
            records = [r for r in records if r not in own]
        for record in records:
            kind = record["k"]
            if kind == "note":
                if self.prepares:
                    self.begin(record["t"])
                self.lines += ["", f"-- {record['text']}"]
            elif kind == "fault":
                self.lines.append(f"** {record['label']}{' ends' if record['phase'] == 'end' else ''}")
            elif kind == "status":
                if record["status"] == "up" and self.nodes[record["n"]].status != "paused":
                    self.booting[record["n"]] = record["e"] + 1
                self.nodes[record["n"]].status = record["status"]
            elif kind == "op" and record["phase"] == "invoke":
                self.nodes[record["n"]].asked = record["label"]
        steps = (r for r in records if "n" in r and "copy_of" not in r and r["k"] != "status")
        for index, own in itertools.groupby(steps, key=lambda record: record["n"]):
            self.step(self.nodes[index], list(own), records[0]["t"])
        for record in records:
            if record["k"] == "send" and "copy_of" in record:
                self.sent[record["m"]] = record
                self.fate_of(record["m"], "copied")
            elif record["k"] == "lost":
                self.fate_of(record["m"], record["why"])
            elif record["k"] == "output":
                self.lines.append(f"   | {record['text']}")
            elif record["k"] == "violation":
                self.lines.append(f"!! {record['claim']}: {record['evidence']}")

    def begin(self, time):
        """Puts where the servers stand in place of how they came there."""
        self.prepares, self.lines = False, []
        for node in self.nodes:
            if not node.is_client:
                self.add(Line(self.time_text(time), [node.name], "at first", told=[", ".join(node.standing())]))

    def time_text(self, time):
        return f"{time / 1e6:10.3f}  " if self.is_timed else ""

    def add(self, line):
        last = self.lines[-1] if self.lines else None
        if not (isinstance(last, Line) and last.takes(line)):
            self.lines.append(line)

    def fate_of(self, message, fate):
        sent = self.sent[message]
        link = f"{self.nodes[sent['n']].name} -> {self.nodes[sent['to']].name}"
        self.lines.append(f"   {fate}, {link}: {sent['label'] or sent['type']}")

    def step(self, node, records, time, boots=False):
        """Tells what one node did. Of one that boots a trace repeats only what is not as it was before."""
        line = Line(self.time_text(time), [node.name], "starts" if boots or node.is_new else "")
        node.is_new = False
        sends = {}
        kinds = {record["k"] for record in records}
        if boots and "face" not in kinds:
            line.told += node.face_changes(node.face, boots)
        if boots and "log" not in kinds and node.terms:
            line.told.append(node.log())
        for record in records:
            kind = record["k"]
            if kind == "deliver":
                sent = self.sent[record["m"]]
                line.cause, line.senders = sent["label"] or sent["type"], [self.nodes[record["from"]].name]
            elif kind == "timer":
                line.cause = record["timer"]
            elif kind == "durable":
                line.cause = "on disk"
            elif kind == "face":
                line.told += node.face_changes(flat(record["face"]), boots)
            elif kind == "log":
                line.told.append(node.log_change(record))
            elif kind == "fact" and record["type"] not in WORDS.silent_facts:
                line.told.append(fact_text(record))
            elif kind == "op" and record["phase"] != "invoke":
                line.told.append(f"{record['label']}: {record['phase']}")
            elif kind == "send":
                self.sent[record["m"]] = record
                details = WORDS.messages.get(record["type"], "") if record["body"] else ""
                text = (record["label"] or record["type"]) + details.format_map(record["body"])
                sends.setdefault(text, []).append(self.nodes[record["to"]].name)
        if node.asked and sends:
            line.cause, node.asked = f"asked to {node.asked}", None
        line.told = [", ".join(line.told)] if line.told else []
        line.told += [f"-> {' '.join(to)}: {text}" for text, to in sends.items()]
        if not line.told and line.cause in ("on disk", "starts", ""):
            return
        self.add(line)


def text_of(lines, from_note=False):
    """Returns the text of a trace, given its lines; with `from_note` where all stand at the first note and what happens
    from there on. Throws BadTrace."""
    try:
        header, *records = map(json.loads, lines)
        if header.get("orrery_trace") != 1:
            raise BadTrace("expected a trace of version 1")
        teller = Teller(header, from_note)
        for _, event in itertools.groupby((r for r in records if "e" in r), key=lambda record: record["e"]):
            teller.take(list(event))
        return teller.text()
    except (json.JSONDecodeError, UnicodeDecodeError) as error:
        raise BadTrace("not a trace: expected UTF-8 with a JSON object on each line") from error
    except (ValueError, KeyError, IndexError, TypeError, AttributeError) as error:
        raise BadTrace(f"not a trace: {error!r}") from error


def main(arguments):
    if len(arguments) != 1 or arguments[0] in ("-h", "--help"):
        print(__doc__.strip())
        return 0 if arguments in (["-h"], ["--help"]) else 2
    try:
        with open(arguments[0], encoding="utf-8") as file:
            print(text_of(file), end="")
    except (BadTrace, OSError) as error:
        print(f"{arguments[0]}: {error}", file=sys.stderr)
        return 2
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
