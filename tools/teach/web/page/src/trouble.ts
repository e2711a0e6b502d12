// Shows an error in the side panel, above everything else.
import { LinkError } from "./address.ts";
import { byId, el, reveal } from "./dom.ts";

export function clearTrouble(): void {
  byId("trouble").replaceChildren();
}

/** `start` opens the page's default run. It is offered if a link has left the page empty. */
export function showTrouble(error: unknown, start?: () => void): void {
  const text = error instanceof Error ? error.message : String(error);
  const link = error instanceof LinkError ? error : undefined;
  byId("trouble").replaceChildren(el("section", { class: "card broken trouble", role: "alert" }, el("h2", {}, link?.title ?? "Error"),
    el("button", { class: "close", "aria-label": "Close", click: clearTrouble }, "×"), el("pre", {}, text),
    link !== undefined && el("p", {}, link.advice),
    start !== undefined && el("div", { class: "choices" }, el("button", { click: start }, "Go to the start page"))));
  reveal(byId("trouble"));
}
