// Compares two runs: where their main events first differ, and what stayed the same.
import type { Mark } from "./contract.ts";
import { time } from "./format.ts";
import type { Run } from "./run.ts";
import { tracksOf, wordsOf } from "./tracks.ts";

export interface Difference {
  /** The time at which the new run diverges from the old one. */
  ns: number;
  /** The last event of the new run by then. */
  event: number;
  before: Mark | undefined;
  now: Mark | undefined;
  words: { before: string; now: string };
  names: { before: string; now: string };
  /** The node that was active in the old run tried for that role again, or was prevented from trying. */
  lost: boolean;
}

/** An outcome that is the same in both runs despite the change. */
export interface Agreement {
  ns: number;
  words: string;
}

export interface Comparison {
  agreement?: Agreement;
  difference?: Difference;
}

type Counts = (mark: Mark) => boolean;
type Same = (a: Mark | undefined, b: Mark | undefined) => boolean;

const alike: Same = (a, b) => a?.kind === b?.kind && a?.node === b?.node && a?.text === b?.text && a?.detail === b?.detail;
const equal: Same = (a, b) => a?.ns === b?.ns && alike(a, b);

/** The outcomes that matter: which node becomes active, and which properties are violated. */
function decisive(run: Run): Counts {
  const active = new Set(run.header.roles.filter((role) => role.style === "active").map((role) => role.name));
  return (mark) => mark.kind === "violation" || (mark.kind === "role" && active.has(mark.text));
}

const told: Counts = (mark) => mark.kind === "violation" || mark.kind === "role" || mark.kind === "status";

/**
 * Compares the runs after a change at `since`. Returns the first outcome if it is the same, and the first difference.
 */
export function compared(run: Run, old: Run, since: number): Comparison {
  const agreement = firstAgreement(run, old, since);
  // If the first outcome is the same, a small delay in later events does not count as a difference.
  const difference = agreement === undefined ? firstDifference(run, old, since) : firstDifference(run, old, agreement.ns, alike);
  return { ...(agreement === undefined ? {} : { agreement }), ...(difference === undefined ? {} : { difference }) };
}

function firstAgreement(run: Run, old: Run, since: number): Agreement | undefined {
  const decides = decisive(run);
  const story = (of: Run): Mark[] => of.marks.filter((mark) => mark.ns > since && told(mark));
  const [here, there] = [story(run), story(old)];
  for (const [i, now] of here.entries()) {
    const before = there[i];
    if (before === undefined || !alike(now, before)) return undefined;
    if (!decides(now)) continue;
    const later = now.ns - before.ns;
    const shift = later === 0 ? "" : `, ${time(Math.abs(later))} ${later > 0 ? "later" : "earlier"}`;
    const who = run.header.nodes[now.node ?? -1]?.name;
    return { ns: now.ns, words: now.kind === "role" ? `${who} still becomes ${now.text}${shift}` : `the same property is violated${shift}` };
  }
  return there.length > here.length ? undefined : { ns: run.reached, words: "the run continues as before" };
}

/**
 * The first difference after `since` in the active node or in violations, or else in anything that happens to a node.
 */
export function firstDifference(run: Run, old: Run, since: number, same = equal): Difference | undefined {
  const decides = decisive(run);
  return between(run, old, since, decides, same) ?? between(run, old, since, told, same);
}

function between(run: Run, old: Run, since: number, counts: Counts, same: Same): Difference | undefined {
  const story = (of: Run): Mark[] => of.marks.filter((mark) => mark.ns > since && counts(mark));
  const [here, there] = [story(run), story(old)];
  for (let i = 0; i < Math.max(here.length, there.length); ++i) {
    const [now, before] = [here[i], there[i]];
    if (same(now, before)) continue;
    const words = (mark: Mark | undefined): string =>
      mark === undefined ? "no corresponding event" : `${wordsOf(run.header, mark)}, at ${time(mark.ns)}`;
    const name = (mark: Mark | undefined): string => run.header.nodes[mark?.node ?? -1]?.name ?? "";
    const ns = now?.ns ?? before?.ns ?? 0;
    return { ns, event: now?.event ?? lastEvent(run, ns), before, now, lost: hasLost(run, before?.node, since, ns),
      words: { before: words(before), now: words(now) }, names: { before: name(before), now: name(now) } };
  }
  return undefined;
}

/** The last event known to be at or before `ns`. */
function lastEvent(run: Run, ns: number): number {
  return run.marks.filter((mark) => mark.ns <= ns).at(-1)?.event ?? run.event;
}

function hasLost(run: Run, node: number | undefined, since: number, ns: number): boolean {
  // The tracks go past `ns`, because the node may win at that very time.
  const spans = node === undefined ? [] : (tracksOf(run.header, run.marks, ns + 1)[node] ?? []);
  return spans.at(-1)?.look !== "active" && spans.some((span) => span.to > since && span.look !== "idle" && span.look !== "active");
}
