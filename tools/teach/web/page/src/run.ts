// A run that the page has open, and what is known of it so far.
import type { Core, Recipe } from "./core.ts";
import type { BugSearch, Ending, Mark, Opened, Question } from "./contract.ts";
import { pieces } from "./opening.ts";
import { Words } from "./words.ts";

/** After this many events, the user must confirm that the run should continue. Each event takes about 500 bytes. */
const mostEvents = 600_000;
/** The limit without confirmation for a run that still has questions to decide. */
const mostForQuestions = 2_400_000;

export class Run {
  readonly marks: Mark[] = [];
  readonly words: Words;
  questions: Question[] = [];
  ending: Ending | undefined;
  /** How far the run has been simulated. */
  reached = 0;
  event = 0;
  stops = 0;
  complete = false;
  /** Whether the run is suspended because it is long. */
  cut = false;
  private most = mostEvents;
  closed = false;

  constructor(readonly core: Core, readonly recipe: Recipe, readonly opened: Opened) {
    this.words = new Words(opened);
  }

  get id(): number {
    return this.opened.run;
  }
  get header(): Opened["header"] {
    return this.opened.header;
  }
  /** The end time, or an upper bound if the run has not ended yet. */
  get end(): number {
    return this.complete ? this.reached : Math.max(this.reached, this.header.duration_ns);
  }

  /** Whether the results of its questions are final. */
  get decided(): boolean {
    return this.ending !== undefined || this.questions.filter((each) => each.judged !== undefined).length === this.opened.questions;
  }

  /**
   * Simulates the run to its end in chunks, calling `told` after each. `asking` means that its questions are needed.
   */
  async take(told: () => void, asking = false): Promise<void> {
    let events = pieces.first;
    while (!this.complete && !this.closed) {
      const progress = await this.core.goOn(this.id, events);
      this.marks.push(...progress.marks);
      this.questions = progress.questions;
      this.reached = progress.ns;
      this.event = progress.event;
      this.stops = progress.stops;
      this.ending = progress.ending;
      this.cut = progress.ending === undefined && progress.stops >= (asking && !this.decided ? Math.max(this.most, mostForQuestions) : this.most);
      this.complete = progress.ending !== undefined || this.cut;
      events = pieces.next;
      told();
    }
  }

  /** Tries one more run with this one's seeded bugs. */
  findBug(): Promise<BugSearch> {
    return this.core.findBug(this.id, mostEvents);
  }

  /** Allows a suspended run to continue. */
  extend(): void {
    this.most = this.stops + mostEvents;
    this.complete = false;
  }

  async close(): Promise<void> {
    if (this.closed) return;
    this.closed = true;
    await this.core.close(this.id);
  }
}
