// Searches for a run that shows the enabled seeded bugs, and reports on the search in a card.
import { card } from "./cards.ts";
import type { BugRun } from "./contract.ts";
import { byId, el, reveal } from "./dom.ts";
import type { Run } from "./run.ts";
import { showTrouble } from "./trouble.ts";

export function closeBugCard(): void {
  byId("bugs").replaceChildren();
}

function showCard(title: string, text: Node | string, closing = "Close"): HTMLElement {
  const shown = card("search", el("h2", {}, title), el("p", {}, text), el("div", { class: "choices" }, el("button", { click: closeBugCard }, closing)));
  byId("bugs").replaceChildren(shown);
  reveal(shown);
  return shown;
}

/** Resolves to undefined if there is no such run, or if the card is closed, which stops the search. */
export async function findBug(run: Run): Promise<BugRun | undefined> {
  const progress = el("span");
  const waiting = showCard("Searching for a run that shows the bug", progress, "Stop");
  try {
    for (;;) {
      const { tried, found, exhausted } = await run.findBug();
      if (!waiting.isConnected) return undefined;
      if (found !== undefined) return found;
      progress.textContent = `It did not show in ${tried.toLocaleString("en")} run${tried === 1 ? "" : "s"}.`;
      if (exhausted === true) return void showCard("No run shows the bug", progress);
    }
  } catch (error) {
    if (waiting.isConnected) showTrouble(error);
    return void waiting.remove();
  }
}

/** Says why the page has left the run that the user was looking at. */
export function showBugFound(before: Run, now: Run): void {
  showCard("This run shows the bug", `It does not show in "${before.opened.name}" with seed ${before.opened.seed}, ` +
    `so the page opened "${now.opened.name}" with seed ${now.opened.seed}.`);
}
