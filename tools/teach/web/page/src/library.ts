// The scenarios embedded in the page. Unpacking them all takes time, so the first one to be shown is stored separately.
import { block, unpackedText } from "./embedded.ts";

/** By path, as `scenarios/raft/leader-crash.json`. */
export type Texts = Record<string, string>;

/** `scenarios/raft/leader-crash.json` is called `raft/leader-crash`. */
export function nameOf(path: string): string {
  return path.replace(/^scenarios\//, "").replace(/\.json$/, "");
}

export function pathOf(name: string): string {
  return `scenarios/${name}.json`;
}

/** An FNV-1a hash that identifies a scenario without revealing its name. */
export function codeOf(name: string): string {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(name)) hash = Math.imul(hash ^ byte, 0x01000193);
  return (hash >>> 0).toString(36);
}

export class Library {
  private read: Promise<Texts> | undefined;

  /** `parsed` resolves when the whole document has loaded. */
  constructor(private readonly first: { path: string; text: string; offered: string[] }, private readonly parsed: Promise<void>) {}

  texts(): Promise<Texts> {
    this.read ??= this.parsed.then(() => (block("scenarios") === "" ? "" : unpackedText(block("scenarios")))).then((text) => JSON.parse(text || "{}") as Texts);
    return this.read;
  }

  /** The scenarios that can be opened here: not base files, and not those that need an external program or library. */
  async offered(): Promise<Texts> {
    const texts = await this.texts();
    return Object.fromEntries(this.first.offered.map((path) => [path, texts[path] ?? ""]));
  }

  nameWithCode(code: string): string {
    const name = this.first.offered.map(nameOf).find((each) => codeOf(each) === code);
    if (name === undefined) throw new Error(`"lesson" is "${code}", but this page has no such lesson.`);
    return name;
  }

  /** Whether there is an initial scenario. If not, there are none at all. */
  get hasAny(): boolean {
    return this.first.path !== "";
  }

  async textOf(name: string): Promise<string> {
    const path = pathOf(name);
    const text = path === this.first.path ? this.first.text : (await this.texts())[path];
    if (text === undefined) throw new Error(`"scenario" is "${name}", but this page has no such scenario.`);
    return text;
  }
}
