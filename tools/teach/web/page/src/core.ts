// The page's client for the simulator core. Requests go to the worker, and responses come back in order.
import type {
  About, BugSearch, Change, Fields, Futures, Moment, Opened, Progress, Stretch, Where, Why,
} from "./contract.ts";
import { block, unpackedText } from "./embedded.ts";

/** What a run is made from: a scenario's text and what was changed in it. */
export interface Recipe {
  file: string;
  text: string;
  point: number;
  seed?: number;
  mutants: string[];
  changes: Change[];
}

/** Responses, keyed by request. */
export type Answers = Record<string, string>;

export class Core {
  private readonly worker: Promise<Worker>;
  private readonly waiting = new Map<number, (answer: string) => void>();
  private readonly known: Map<string, string>;
  private asked = 0;

  /**
   * `known` has the responses that were precomputed at build time, so that the first render need not wait. The core
   * still receives those requests. Each is valid once, and only until a different request is made, because the same
   * text may then refer to another run.
   */
  constructor(known: Answers) {
    this.known = new Map(Object.entries(known));
    this.worker = unpackedText(block("worker")).then((script) => {
      const worker = new Worker(URL.createObjectURL(new Blob([script], { type: "text/javascript" })));
      worker.addEventListener("message", (event: MessageEvent<{ id: number; answer: string }>) => {
        const { id, answer } = event.data;
        this.waiting.get(id)?.(answer);
        this.waiting.delete(id);
      });
      return worker;
    });
  }

  /** Sends the compiled core to the worker once the document that embeds it has loaded. */
  async load(): Promise<void> {
    (await this.worker).postMessage({ core: block("core") });
  }

  /** Rejects with the core's error message if the request fails. */
  async ask<Answer>(request: object): Promise<Answer> {
    const id = ++this.asked;
    const text = JSON.stringify(request);
    const answered = new Promise<string>((resolve) => this.waiting.set(id, resolve));
    void this.worker.then((worker) => worker.postMessage({ id, request: text }));
    const known = this.known.get(text);
    if (!this.known.delete(text)) this.known.clear();
    const read = JSON.parse(known ?? (await answered)) as Answer & { error?: string };
    if (read.error !== undefined) throw new Error(read.error);
    return read;
  }

  files(files: Record<string, string>): Promise<object> {
    return this.ask({ do: "files", files });
  }
  open(recipe: Recipe): Promise<Opened> {
    return this.ask({ do: "open", ...recipe });
  }
  goOn(run: number, events: number): Promise<Progress> {
    return this.ask({ do: "go_on", run, events });
  }
  moment(run: number, where: Where): Promise<Moment> {
    return this.ask({ do: "moment", run, ...where });
  }
  node(run: number, stop: number, node: number): Promise<Fields> {
    return this.ask({ do: "node", run, stop, node });
  }
  stretch(run: number, from: number, to: number): Promise<Stretch> {
    return this.ask({ do: "stretch", run, from: Math.round(from), to: Math.round(to), most: 300 });
  }
  /** Messages lost up to `now` are included. */
  why(run: number, about: About, since: number, now: number): Promise<Why> {
    return this.ask({ do: "why", run, ...about, since: Math.max(0, Math.round(since)), now: Math.round(now) });
  }
  futures(run: number, stop: number): Promise<Futures> {
    return this.ask({ do: "futures", run, stop });
  }
  async text(run: number): Promise<string> {
    return (await this.ask<{ text: string }>({ do: "text", run })).text;
  }
  /** The scenario as a file for the orrery command. */
  async saved(run: number): Promise<string> {
    return (await this.ask<{ text: string }>({ do: "save", run })).text;
  }
  findBug(run: number, events: number): Promise<BugSearch> {
    return this.ask({ do: "find_bug", run, events });
  }
  close(run: number): Promise<object> {
    return this.ask({ do: "close", run });
  }
}
