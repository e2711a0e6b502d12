// The card that answers a question about a run: why something happened, or what model checking finds from a point.
import { whyCard } from "./cards.ts";
import type { About, Futures, Why } from "./contract.ts";
import { byId, reveal } from "./dom.ts";
import { futuresCard } from "./futures.ts";
import type { Player } from "./player.ts";
import type { Run } from "./run.ts";
import { showTrouble } from "./trouble.ts";

export interface InquiryEvents {
  /** Called when the user gets or closes an explanation. */
  changed(): void;
  openCounterexample(bad: NonNullable<Futures["bad"]>): void;
}

export class Inquiry {
  /** The explanation that is shown. */
  why: Why | undefined;

  constructor(private readonly player: Player, private readonly events: InquiryEvents) {}

  async explain(run: Run, about: About): Promise<void> {
    this.player.play(false);
    try {
      const why = await run.core.why(run.id, about, this.player.now - 2e9, this.player.now);
      if (!this.player.shows(run)) return;
      this.why = why;
      this.show(whyCard(why, (event) => void this.player.go({ event }), () => { this.close(); this.events.changed(); }));
      this.events.changed();
    } catch (error) {
      showTrouble(error);
    }
  }

  async modelCheck(run: Run, stop: number): Promise<void> {
    this.player.play(false);
    const show = (futures?: Futures): HTMLElement => this.show(futuresCard(futures, (bad) => this.events.openCounterexample(bad), () => this.close()));
    const waiting = show();
    try {
      const futures = await run.core.futures(run.id, stop);
      if (waiting.isConnected) show(futures);
    } catch (error) {
      waiting.remove();
      showTrouble(error);
    }
  }

  close(): void {
    this.why = undefined;
    byId("why").replaceChildren();
  }

  private show(card: HTMLElement): HTMLElement {
    byId("why").replaceChildren(card);
    reveal(card);
    return card;
  }
}
