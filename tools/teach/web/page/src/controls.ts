// The controls below the diagram and their keyboard shortcuts: play, step and speed.
import type { Mark, StepSize } from "./contract.ts";
import { byId, onClick } from "./dom.ts";
import { closeMenu } from "./menu.ts";
import type { Player } from "./player.ts";

export interface ControlEvents {
  /** Plays, or pauses. */
  toggle(): void;
  /** Goes as far as the run may go. */
  end(): void;
  chapters(): Mark[];
  /** Handles an arrow key or Space. Returns true if it was used for something other than moving through the run. */
  arrow(by: 1 | -1): boolean;
}

export class Controls {
  constructor(private readonly player: Player, private readonly events: ControlEvents) {
    onClick("play", () => events.toggle());
    onClick("forward", () => this.step(false));
    onClick("back", () => this.step(true));
    onClick("start", () => { player.play(false); void player.go({ stop: 0 }); });
    const speed = byId<HTMLSelectElement>("speed");
    const setSpeed = (): void => { player.speed = Number(speed.value) * 1000; };
    speed.addEventListener("change", setSpeed);
    setSpeed();
    document.addEventListener("keydown", (event) => this.key(event));
  }

  /** If there are several chapters, offers stepping by chapter and makes it the default. */
  offerChapters(): void {
    const by = byId<HTMLSelectElement>("by");
    const chapter = by.querySelector<HTMLOptionElement>("[value=note]");
    if (chapter === null) return;
    chapter.hidden = this.events.chapters().length < 2;
    if (!chapter.hidden) by.value = "note";
    else if (by.value === "note") by.value = "story";
  }

  private step(back: boolean, by = byId<HTMLSelectElement>("by").value as StepSize | "note"): void {
    const moment = this.player.moment;
    this.player.play(false);
    closeMenu();
    if (moment === undefined) return;
    if (by === "note") {
      // A chapter ends just before the next one begins.
      const ends = this.events.chapters().map((mark) => mark.event - 1);
      const end = back ? ends.filter((event) => event < moment.event).at(-1) : ends.find((event) => event > moment.event);
      return void this.player.go(end !== undefined ? { event: end } : back ? { stop: 0 } : { end: true });
    }
    void this.player.go({ stop: moment.stop, by, back });
  }

  private key(event: KeyboardEvent): void {
    if (event.key === "Escape") return closeMenu();
    if (byId<HTMLDialogElement>("dialog").open || event.ctrlKey || event.metaKey || event.altKey) return;
    const arrow = (back: boolean): void => { if (!this.events.arrow(back ? -1 : 1)) this.step(back, event.shiftKey ? "story" : "event"); };
    // Space does the same wherever the focus is. Enter presses the focused button.
    if (event.key === " ") {
      if (!event.repeat && !this.events.arrow(1)) this.events.toggle();
    } else if (event.target instanceof HTMLInputElement || event.target instanceof HTMLSelectElement) return;
    else if (event.key === "ArrowRight") arrow(false);
    else if (event.key === "ArrowLeft") arrow(true);
    else if (event.key === "Home") void this.player.go({ stop: 0 });
    else if (event.key === "End") this.events.end();
    else return;
    event.preventDefault();
  }
}
