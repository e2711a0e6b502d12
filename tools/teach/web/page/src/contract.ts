// The types of the core's responses. Times are simulated nanoseconds. Each request is described in
// tools/teach/web/core/README.md.

export interface NodeInfo {
  name: string;
  kind: string;
}

export interface Header {
  duration_ns: number;
  nodes: NodeInfo[];
  roles: { name: string; style: RoleStyle }[];
  rank?: { field: string; letter: string };
  log?: { settled: string; rank: string; letter: string };
  file: string;
  variant: string;
}

export type RoleStyle = "idle" | "contending" | "active";

export interface Mutant {
  name: string;
  about: string;
  breaks: string;
  on: boolean;
}

export interface Opened {
  run: number;
  name: string;
  about: string;
  system: { name: string; about: string };
  /** The system's descriptions of its roles and message types. */
  meanings: { roles: Record<string, string>; messages: Record<string, string> };
  points: { variant: string; sweep: string }[];
  point: number;
  seed: number;
  stepwise: boolean;
  questions: number;
  mutants: Mutant[];
  header: Header;
}

export interface Mark {
  kind: "role" | "status" | "fault" | "note" | "violation";
  event: number;
  ns: number;
  text: string;
  detail: string;
  node?: number;
  ends?: boolean;
}

/** A position in a run: a stop, and a time between that stop and the next. */
export interface Point {
  stop: number;
  ns: number;
}

export interface Question {
  /** Its index among the scenario's questions. */
  index: number;
  question: string;
  options: string[];
  right: number[];
  explain: string;
  asked: number;
  asked_stop: number;
  judged?: number;
  judged_stop?: number;
}

export interface Violation {
  claim: string;
  title?: string;
  about?: string;
  evidence: string;
  ns: number;
  event: number;
  node?: number;
}

export interface Ending {
  outcome: "pass" | "violation" | "crash" | "hang" | "stuck";
  failure: string;
  digest: string;
  expected: boolean;
  violation?: Violation;
  claims: { name: string; title: string; about: string; kind: string; status: string }[];
  questions: Question[];
}

export interface Progress {
  stops: number;
  event: number;
  ns: number;
  marks: Mark[];
  /** All questions that the run has reached. */
  questions: Question[];
  ending?: Ending;
}

export type Fields = Record<string, unknown>;

export interface LogShown {
  from: number;
  last: number;
  /** Undefined if it must not be revealed. */
  settled: number | undefined;
  cells: { rank: number; label: string }[];
}

export interface NodeShown {
  status: "up" | "paused" | "crashed" | "halted";
  role?: string;
  rank?: string;
  face: Fields | null;
  timers: { name: string; due: number; fire: string }[];
  log?: LogShown;
  /** The node is partitioned from all others in both directions. */
  cut_off?: boolean;
  /** If the servers are partitioned into groups, this node's group, counted from 0. */
  side?: number;
  /** The votes or similar that it has collected for the role that it is trying to get. */
  tally?: { what: string; has: number; of: number; needed: number };
}

export interface MessageSent {
  id: number;
  from: number;
  to: number;
  type: string;
  family: number;
  reply: boolean;
  label: string;
  sent: number;
}

export interface MessageShown extends MessageSent {
  due: number;
  /** Its selector in the scenario language. Absent if it is no longer in flight. */
  selector?: string;
  /** Why it does not arrive. */
  lost?: string;
  gone?: number;
}

export interface Standing {
  name: string;
  node: number;
  by: number;
  of: string;
  words: string;
  since: number;
  truth: boolean;
  doubt: boolean;
  wants: boolean;
}

export interface Ring {
  epoch: number;
  change: string;
  about: string;
  point: string;
  arcs: { end: number; owner: string | null; label: string }[];
  keys: { name: string; at: number; owner: string | null }[];
  loads: { node: string; keys: number }[];
  /** The ring before the last change. */
  before?: Ring;
}

export interface Moment {
  stop: number;
  event: number;
  ns: number;
  next?: number;
  steps: number;
  digest: string;
  nodes: NodeShown[];
  messages: MessageShown[];
  /** Recently lost messages. */
  lost?: MessageShown[];
  /** The index of the last event, as used in a message's `by`. */
  happening?: number;
  sentence?: string;
  node?: number;
  standing?: Standing[];
  ring?: Ring;
}

export interface Stretch {
  messages: (MessageSent & { by: number; gone?: number; lost?: string })[];
  more: number;
}

export interface Why {
  sentence: string;
  event: number;
  causes: { event: number; ns: number; node?: number }[];
  messages: number[];
  told: { event: number; ns: number; text: string }[];
}

/**
 * What can be explained: an event, a message, the violation that ended the run, a node's state after an event, or why a
 * node `lost` its attempt to get a role.
 */
export type About = { event: number } | { message: number } | { violation: true } | { node: number; event: number; lost?: true };

/** A run that shows a seeded bug. Without `file` or `seed`, it has those of the run that the search began with. */
export interface BugRun {
  file?: string;
  point: number;
  seed?: number;
  mutants: string[];
}

export interface BugSearch {
  /** The number of runs so far. */
  tried: number;
  found?: BugRun;
  exhausted?: true;
}

/** An action of the scenario language, such as `{"crash": "n1"}`. */
export type Action = Record<string, string | number | boolean | string[][]>;

export interface Change {
  at: number;
  steps: number;
  action: Action;
}

/** Where in a run to look. */
export type Where =
  | Point
  | { stop: number }
  | { event: number }
  | { ns: number }
  | { end: true }
  | { stop: number; by: StepSize; back?: boolean };

export type StepSize = "event" | "round" | "story";

/** The result of exploring all interleavings from a point in the run. */
export interface Futures {
  states: number;
  /** The search was exhaustive. */
  all: boolean;
  /** All interleavings of up to this many events were explored. */
  depth: number;
  size: string;
  /** A scenario that matches this run up to `event` and violates a property `steps` steps later. */
  bad?: { steps: number; event: number; text: string };
}
