// Encodes a run and a point in it in the URL, so that anyone who opens the link sees the same thing.
import type { Change } from "./contract.ts";
import { duration, time } from "./format.ts";
import type { QuizProgress } from "./quiz.ts";

export interface Address {
  /** A shipped scenario, `raft/leader-crash`. */
  scenario?: string;
  /** Or the scenario's hash code, if its name could reveal an answer. */
  lesson?: string;
  /** Or the text of a custom scenario, and its file name, which is never part of the URL. */
  text?: string;
  file?: string;
  point: number;
  seed?: number;
  mutants: string[];
  changes: Change[];
  ask: boolean;
  /** Another variant to show side by side. */
  beside?: number;
  at?: { end: true } | { event: number } | { ns: number } | { stop: number };
}

/** The address of the run before the last change, or undefined if nothing was changed. */
export function beforeChange(address: Address): Address | undefined {
  return address.changes.length === 0 ? undefined : { ...address, changes: address.changes.slice(0, -1) };
}

/** The address for answering the run's questions from the beginning. */
export function forQuestions(address: Address): Address {
  const anew = { ...address, ask: true };
  delete anew.at;
  return anew;
}

/** The address without the side-by-side variant. */
export function alone(address: Address): Address {
  const single = { ...address };
  delete single.beside;
  return single;
}

/** A link that does not lead to what its sender saw. The message names the parameter. */
export class LinkError extends Error {
  readonly title: string;
  readonly advice: string;

  constructor(message: string, isIncomplete = false) {
    super(message);
    this.title = isIncomplete ? "This link is incomplete" : "This link is not valid";
    this.advice = isIncomplete ? "Long links are often cut off in mail and chat. Copy the whole link again, or ask its sender to click Save and send you the file."
      : "Correct the part of the address after the #, or ask its sender for a new link.";
  }
}

/** An error in opening the run that a link names. The simulator calls the parameter `mistakes` by its command-line flag. */
export function ofLink(error: Error): LinkError {
  return error instanceof LinkError ? error : new LinkError(error.message.replaceAll(/^--mutant \S+:/gm, '"mistakes":'));
}

const units: Record<string, number> = { ns: 1, us: 1e3, ms: 1e6, s: 1e9, m: 60e9, h: 3600e9 };

function invalid(name: string, value: string, expected: string): LinkError {
  return new LinkError(`"${name}" is "${value.length > 40 ? `${value.slice(0, 40)}…` : value}": expected ${expected}.`);
}

const cutOff = (name: string): LinkError => new LinkError(`"${name}" is cut off.`, true);

async function through(bytes: BlobPart, stream: CompressionStream | DecompressionStream): Promise<Uint8Array<ArrayBuffer>> {
  return new Uint8Array(await new Response(new Blob([bytes]).stream().pipeThrough(stream)).arrayBuffer());
}

async function packed(text: string): Promise<string> {
  const bytes = await through(text, new CompressionStream("deflate-raw"));
  const letters = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
  return btoa(letters).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

async function textIn(value: string): Promise<string> {
  if (!/^[\w-]+=*$/.test(value)) throw invalid("text", value, "a compressed scenario in base64url");
  try {
    const letters = atob(value.replaceAll("-", "+").replaceAll("_", "/"));
    const bytes = Uint8Array.from(letters, (letter) => letter.charCodeAt(0));
    return new TextDecoder().decode(await through(bytes, new DecompressionStream("deflate-raw")));
  } catch {
    throw cutOff("text");
  }
}

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) >= 0;

function countIn(name: string, value: string): number {
  if (!/^\d+$/.test(value) || !isCount(Number(value))) throw invalid(name, value, "a whole number from 0 to 2^53 - 1");
  return Number(value);
}

function timeIn(value: string): number {
  const [, count, unit = ""] = /^(\d+(?:\.\d+)?)([a-z]+)$/.exec(value) ?? [];
  const ns = Math.round(Number(count) * (units[unit] ?? NaN));
  if (!isCount(ns)) throw invalid("at", value, "a time with its unit, such as 1.2s or 300ms");
  return ns;
}

function changesIn(value: string): Change[] {
  const wrong = invalid("changes", value, 'a JSON list such as [{"at":500000000,"action":{"crash":"n1"}}]');
  let list: unknown;
  try {
    list = JSON.parse(value);
  } catch {
    throw value.startsWith("[") ? cutOff("changes") : wrong;
  }
  if (!Array.isArray(list)) throw wrong;
  return list.map((each: Partial<Change> | null) => {
    const { at = -1, steps = 0, action } = each ?? {};
    if (!isCount(at) || !isCount(steps) || action?.constructor !== Object) throw wrong;
    return { at, steps, action };
  });
}

/** What each parameter contributes to the address. */
const readers = new Map<string, (value: string) => Partial<Address> | Promise<Partial<Address>>>([
  ["scenario", (scenario) => ({ scenario })],
  ["lesson", (lesson) => ({ lesson })],
  ["text", async (value) => ({ text: await textIn(value) })],
  ["seed", (value) => ({ seed: countIn("seed", value) })],
  ["point", (value) => ({ point: countIn("point", value) })],
  ["beside", (value) => ({ beside: countIn("beside", value) })],
  ["mistakes", (value) => ({ mutants: value.split(",").filter(Boolean) })],
  ["changes", (value) => ({ changes: changesIn(value) })],
  ["ask", () => ({ ask: true })],
  ["end", () => ({ at: { end: true } })],
  ["event", (value) => ({ at: { event: countIn("event", value) } })],
  ["at", (value) => ({ at: { ns: timeIn(value) } })],
]);
const flags = ["ask", "end"];
/** A link may have only one parameter of each group. */
const alternatives = [["scenario", "lesson", "text"], ["end", "event", "at"]];

/** Parses a URL fragment. Rejects with a LinkError if any part is malformed. */
export async function read(hash: string): Promise<Address> {
  const address: Address = { point: 0, mutants: [], changes: [], ask: false };
  const seen: string[] = [];
  for (const [name, value] of new URLSearchParams(hash.replace(/^#/, ""))) {
    const reader = readers.get(name);
    if (reader === undefined) {
      const hint = name.includes("/") ? `to open a scenario, write scenario=${name}` : `expected ${[...readers.keys()].join(", ")}`;
      throw new LinkError(`"${name}" is not a parameter: ${hint}.`);
    }
    const group = alternatives.find((each) => each.includes(name)) ?? [name];
    const rival = seen.find((each) => group.includes(each));
    if (rival !== undefined) throw new LinkError(rival === name ? `"${name}" is given twice.` : `"${rival}" and "${name}" cannot be used together.`);
    seen.push(name);
    if (flags.includes(name) && value !== "") throw invalid(name, value, "no value");
    if (!flags.includes(name) && value === "") throw cutOff(name);
    Object.assign(address, await reader(value));
  }
  return address;
}

/** Throws a LinkError if the position is after the end of the run. */
export function checkPosition({ at }: Address, end: { event: number; ns: number }): void {
  if (at !== undefined && "ns" in at && at.ns > end.ns) throw new LinkError(`"at" is ${time(at.ns)}, but this run ends at ${time(end.ns)}.`);
  if (at !== undefined && "event" in at && at.event > end.event) throw new LinkError(`"event" is ${at.event}, but this run ends with event ${end.event}.`);
}

export async function write(address: Address): Promise<string> {
  const words: [string, string][] = [];
  if (address.lesson !== undefined) words.push(["lesson", address.lesson]);
  else if (address.scenario !== undefined) words.push(["scenario", address.scenario]);
  else if (address.text !== undefined) words.push(["text", await packed(address.text)]);
  if (address.point > 0) words.push(["point", String(address.point)]);
  if (address.seed !== undefined) words.push(["seed", String(address.seed)]);
  if (address.mutants.length > 0) words.push(["mistakes", address.mutants.join(",")]);
  if (address.changes.length > 0) words.push(["changes", JSON.stringify(address.changes)]);
  if (address.ask) words.push(["ask", ""]);
  if (address.beside !== undefined) words.push(["beside", String(address.beside)]);
  if (address.at !== undefined && "event" in address.at) words.push(["event", String(address.at.event)]);
  if (address.at !== undefined && "ns" in address.at) words.push(["at", duration(address.at.ns)]);
  // Slashes and commas need no escaping in a fragment.
  return `#${words.map(([key, word]) => (word === "" ? key : `${key}=${encodeURIComponent(word).replaceAll("%2F", "/").replaceAll("%2C", ",")}`)).join("&")}`;
}

/** Puts the address in the URL. The answers go in the history entry, which a reload keeps and a link does not share. */
export async function remember(address: Address, progress: QuizProgress | undefined): Promise<void> {
  const hash = await write(address);
  try {
    history.replaceState({ hash, progress }, "", hash);
  } catch {
    // Browsers limit how often the URL may change.
  }
}

/** The answers that were given before the page was reloaded at this fragment. */
export function progressAt(hash: string): QuizProgress | undefined {
  const entry = history.state as { hash?: string; progress?: QuizProgress } | null;
  return entry?.hash === hash ? entry.progress : undefined;
}
