"""A short notation for the histories of workloads."""

import json
import re


def history_of(workload: str, script: str) -> list[str]:
    """Returns JSON lines. Statements are separated by semicolons, and values are JSON without spaces:

    a add 1             the process a invokes an operation; `read!` is a final read, and `add@x` has the key x
    a ok [1]            it completes, with a result; or `fail`, `info`
    a add 1 > ok        both at once
    """
    entries = []
    for statement in re.sub(r"(\w+)( [^;>]*)>", r"\1\2; \1", script).split(";"):
        process, word, *rest = statement.split()
        value = json.loads(rest[0]) if rest else None
        if word in ("ok", "fail", "info"):
            entries.append({"process": process, "type": word, "result": value})
        else:
            op, _, key = word.rstrip("!").partition("@")
            entries.append({"process": process, "type": "invoke", "op": op, "key": key or None, "value": value}
                           | ({"workload": workload, "final": word.endswith("!")} if workload else {}))
    return [json.dumps(entry) for entry in entries]


WRITE_SKEW = """a txn [["r","x",null],["append","y",1]]; b txn [["r","y",null],["append","x",1]];
                a ok [["r","x",[]],["append","y",1]]; b ok [["r","y",[]],["append","x",1]]"""
