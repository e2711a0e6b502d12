// Modal dialogs: the full state of a node, and the list of seeded bugs that can be enabled.
import type { Fields, Mutant } from "./contract.ts";
import { byId, el } from "./dom.ts";
import { tree } from "./panels.ts";

/** Opens the one dialog with this content. */
export function show(title: string, head: (Node | string)[], ...content: (Node | string)[]): HTMLDialogElement {
  const dialog = byId<HTMLDialogElement>("dialog");
  dialog.replaceChildren(el("header", {}, el("h2", { id: "dialog-title" }, title), ...head,
    el("button", { class: "close", "aria-label": "Close", click: () => dialog.close() }, "×")), ...content);
  if (!dialog.open) dialog.showModal();
  return dialog;
}

export function showState(title: string, state: Fields): void {
  show(title, [], ...Object.entries(state).map(([name, of]) => tree(of, name, name === "state")));
}

/** `own` are the mutants enabled on this page. Those that the scenario enables stay on. */
export function chooseMistakes(all: Mutant[], own: string[], begin: (mistakes: string[]) => void): void {
  const chosen = new Set(own);
  const dialog = show("Seeded bugs", [],
    el("p", {}, "These bugs were found in real systems. Select one to enable it. If it does not show in this run, the page searches for a scenario and seed in which it does."),
    el("div", { class: "list" }, ...all.map((mutant) => el("label", {},
      el("input", { type: "checkbox", checked: mutant.on, disabled: mutant.on && !own.includes(mutant.name),
        change: () => { if (!chosen.delete(mutant.name)) chosen.add(mutant.name); } }),
      el("span", {}, el("b", {}, mutant.about), " ", el("small", {}, mutant.name))))),
    el("button", { class: "main", click: () => { dialog.close(); begin([...chosen]); } }, "Apply"));
}
