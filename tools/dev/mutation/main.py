"""tools/dev/mutate: makes small mistakes in the algorithms, and lists those that nobody notices.

Mistakes stand at places drawn from the seed, many in one program. A mistake counts if it changes a golden digest; then
the family's tests try it, then the shipped swarms. The same command goes on where the last one was stopped.
"""

import argparse
import hashlib
import pathlib
import sys
from collections.abc import Callable, Sequence
from concurrent.futures import FIRST_COMPLETED, Executor, Future, ThreadPoolExecutor, wait

from building import BuildFailed, build, copy_tree, load, save
from building import configure as configure_build
from families import FAMILIES, Family
from judging import REFUSED, Judge, Verdict
from parsing import places_of
from places import Place, drawn, read
from records import Record, explain, explanations, report, unexplained

ROOT = pathlib.Path(__file__).resolve().parents[3]
COPY = ROOT.parent / f"{ROOT.name}-mutated"  # as deep as the tree: ccache keeps paths to headers relative
SPARE = 3  # changes built per change wanted, because many alter no digest


def say(text: str) -> None:
    print(f"mutate: {text}", file=sys.stderr, flush=True)


def judge_all(changes: Sequence[Place], wanted: int, judge: Callable[[int], Verdict], record: Record, pool: Executor,
              jobs: int = 1) -> None:
    """Tests the `changes` (numbered from 1) that are not yet recorded, until `wanted` recorded ones count."""
    waiting = [(number, place) for number, place in enumerate(changes, 1) if place.key not in record.known]
    under_way: dict[Future[Verdict], Place] = {}
    while waiting or under_way:
        while waiting and len(under_way) < jobs and record.counted() + len(under_way) < wanted:
            number, place = waiting.pop(0)
            under_way[pool.submit(judge, number)] = place
        if not under_way:
            return
        for done in wait(under_way, return_when=FIRST_COMPLETED).done:
            place, verdict = under_way.pop(done), done.result()
            record.add(place, verdict)
            say(f"{record.counted()} of {wanted}: {place.path}:{place.line}: {place.kind}: {verdict.outcome}"
                f"{verdict.by and ', '}{verdict.by}")


def state_of(family: Family, seed: int) -> str:
    """Returns a fingerprint of the family's sources and the random sample."""
    state = hashlib.sha256(str(seed).encode())
    for file in sorted((ROOT / family.folder).rglob("*.?pp")):
        state.update(f"{file.name}\n{read(file)}".encode())
    return state.hexdigest()


def program(family: Family, options: argparse.Namespace, copy: pathlib.Path, record: Record) -> list[Place]:
    """Builds the program if needed and returns the changes in it, or none if all have been tested."""
    saved, state = record.file.with_suffix(".program"), state_of(family, options.seed)
    targets = ["tools/orrery", *sorted({tests.program for tests in family.tests})]
    changes = load(saved, state)
    if changes and any(place.key not in record.known for place in changes):
        build(ROOT, copy, changes, len(changes), targets, targets, options.jobs, say)
        return changes
    for file in (saved, record.file.with_suffix(".trials")):
        file.unlink(missing_ok=True)
    copy_tree(ROOT, copy, [])
    configure_build(copy)
    say("looking for places")
    order = [place for place in drawn(places_of(copy, copy / "build", family.folder), options.seed)
             if place.key not in record.known]
    libraries = [line.split(":")[0].split(" ")[1] for line in (copy / "build/build.ninja").read_text().splitlines()
                 if line.startswith("build tools/liborrery_") and ".a: " in line]
    most = SPARE * (options.count - record.counted())
    changes, refused = build(ROOT, copy, order, most, libraries, targets, options.jobs, say)
    for place in refused:
        record.add(place, Verdict(REFUSED))
    save(saved, state, changes)
    return changes


def main(arguments: Sequence[str]) -> int:
    parser = argparse.ArgumentParser(prog="tools/dev/mutate", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("family", choices=sorted(FAMILIES))
    parser.add_argument("--count", type=int, default=50, help="changes that change a golden digest (50)")
    parser.add_argument("--seed", type=int, default=1, help="of the draw of places (1)")
    parser.add_argument("--seeds", type=int, default=2000, help="shared among the swarms that run a change (2000)")
    parser.add_argument("--work", type=pathlib.Path, default=COPY,
                        help="folder for the changed copy, outside the tree; has the results too (%(default)s)")
    parser.add_argument("--jobs", type=int, default=1, help="programs that run at once (1)")
    parser.add_argument("--again", action="store_true", help="judge unexplained survivors anew")
    parser.add_argument("--explain", nargs=2, metavar=("ID", "WHY"),
                        help="write into equivalent.json why a survivor does no harm")
    parser.add_argument("--list", action="store_true", help="only print what has survived")
    options = parser.parse_args(arguments)
    family, work = FAMILIES[options.family], options.work.resolve()
    if work.is_relative_to(ROOT) or ROOT.is_relative_to(work):
        parser.error("--work has to stand beside the tree")
    (work / "results").mkdir(parents=True, exist_ok=True)
    record = Record(work / f"results/{family.name}.jsonl")
    if options.explain:
        try:
            explain(record, *options.explain)
        except KeyError:
            parser.error(f"no survivor has the id {options.explain[0]}")
        return 0
    explained = explanations()
    if options.again:
        record.forget(row["key"] for row in unexplained(record, explained))
    try:
        while not options.list and record.counted() < options.count:
            changes = program(family, options, work, record)
            if not changes:
                say("there are no more places")
                break
            with ThreadPoolExecutor(options.jobs) as pool:
                judge = Judge(work, family.tests, options.seeds, pool)
                judge.learn(record.file.with_suffix(".trials"))
                judge_all(changes, options.count, judge.judge, record, pool, options.jobs)
    except BuildFailed as error:
        say(str(error))
        return 2
    except KeyboardInterrupt:
        say("stopped; the same command goes on")
        return 130
    print(report(family.name, record, explained))
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
