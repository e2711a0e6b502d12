// Playback: the page's current time and how it advances. The player requests a new state from the core whenever the
// next event is due, and only animates between events.
import type { Moment, Point, Where } from "./contract.ts";
import type { Run } from "./run.ts";

export interface PlayerEvents {
  /** Called when the run moves to another stop. */
  moved(moment: Moment): void;
  /** Called when time advances without reaching another stop. */
  passed(now: number): void;
  /** The earliest time before `to` at which playback must stop, or `to` if there is none. */
  limit(from: number, to: number): number;
  /** The point beyond which nothing may be shown. */
  bar(): Point | undefined;
  failed(error: unknown): void;
}

/** A move that takes a fixed wall-clock time, regardless of the simulated distance. */
interface Trip {
  from: Point;
  to: Point | { ns: number };
  milliseconds: number;
  passed: number;
}

export class Player {
  now = 0;
  moment: Moment | undefined;
  playing = false;
  /** Simulated nanoseconds per wall-clock millisecond. */
  speed = 15_000;
  /** The minimum speed in the same unit, used to fast-forward to a known event. */
  least = 0;
  private run: Run | undefined;
  private shown: Run | undefined;
  private last = 0;
  private request = 0;
  private trip: Trip | undefined;
  private asking = false;
  private wanted: Where | undefined;

  constructor(private readonly events: PlayerEvents) {}

  watch(run: Run): void {
    this.run = run;
    this.wanted = undefined;
  }

  /** Whether the player's current state belongs to this run. */
  shows(run: Run | undefined): boolean {
    return run !== undefined && run === this.shown;
  }

  play(on: boolean): void {
    this.trip = undefined;
    if (this.playing === on) return;
    this.playing = on;
    this.last = 0;
    cancelAnimationFrame(this.request);
    if (on) this.request = requestAnimationFrame((time) => this.frame(time));
  }

  /** Plays to `to` in the given wall-clock time, then stops. Moving backward is immediate. */
  travel(to: Trip["to"], milliseconds: number): void {
    const from = { stop: this.moment?.stop ?? 0, ns: this.now };
    this.play(milliseconds > 0 && (to.ns > from.ns || ("stop" in to && to.stop > from.stop)));
    if (this.playing) this.trip = { from, to, milliseconds, passed: 0 };
    else void this.go(to);
  }

  /** Moves to `where`. If several requests arrive while the core is busy, the last one wins. */
  async go(where: Where): Promise<void> {
    this.wanted = where;
    if (this.asking) return;
    this.asking = true;
    try {
      while (this.wanted !== undefined && this.run !== undefined) {
        const [next, run]: [Where, Run] = [this.wanted, this.run];
        this.wanted = undefined;
        let moment = await run.core.moment(run.id, next);
        if (run !== this.run) continue;
        let now = "ns" in next ? Math.max(moment.ns, Math.min(next.ns, moment.next ?? moment.ns)) : moment.ns;
        const bar = this.events.bar();
        if (bar !== undefined && (moment.stop > bar.stop || now > bar.ns)) {
          this.play(false);
          [moment, now] = [await run.core.moment(run.id, bar), bar.ns];
          if (run !== this.run) continue;
        }
        this.moment = moment;
        this.shown = run;
        this.now = now;
        this.events.moved(moment);
      }
    } catch (error) {
      this.events.failed(error);
    } finally {
      this.asking = false;
    }
  }

  /** Slow enough to see and click messages in flight. Idle periods take at most a second. */
  private pace(): number {
    const flights = this.moment?.messages.map((message) => message.due - message.sent).filter((flight) => flight > 0) ?? [];
    if (flights.length > 0) return Math.max(this.speed / 4, Math.min(...flights) / 2_500);
    return Math.max(this.speed, ((this.moment?.next ?? 0) - (this.moment?.ns ?? 0)) / 1_000);
  }

  private frame(time: number): void {
    if (!this.playing || this.run === undefined) return;
    const passed = this.last === 0 ? 16 : Math.min(100, time - this.last);
    this.last = time;
    this.request = requestAnimationFrame((again) => this.frame(again));
    if (this.trip === undefined) return this.advance(this.run, this.now + passed * Math.max(this.least, this.pace()));
    const { from, to, milliseconds } = this.trip;
    const part = (this.trip.passed += passed) / milliseconds;
    if (part >= 1) return this.travel(to, 0);
    // If a scenario specifies every step, no time needs to pass between steps.
    if (!("stop" in to && this.run.opened.stepwise)) return this.advance(this.run, from.ns + part * (to.ns - from.ns));
    const stop = Math.floor(from.stop + part * (to.stop - from.stop));
    if (stop !== this.moment?.stop) void this.go({ stop });
  }

  private advance(run: Run, wish: number): void {
    const to = this.events.limit(this.now, Math.min(wish, run.reached));
    if (to < wish && (to < run.reached || run.complete)) {
      this.play(false);
      void this.go({ ns: Math.round(to) });
      return;
    }
    const next = this.moment?.next;
    if (next !== undefined && to >= next) {
      if (!this.asking) void this.go({ ns: to });
    } else {
      this.now = Math.max(this.now, to);
      this.events.passed(this.now);
    }
  }
}
