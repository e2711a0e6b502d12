// The cards next to the diagram: the result of the run, the effect of a change, and the offer of prediction mode.
import type { About, Ending, Moment, Violation, Why } from "./contract.ts";
import type { Comparison } from "./difference.ts";
import { el } from "./dom.ts";
import { time } from "./format.ts";

export function card(kind: string, ...content: Parameters<typeof el>[2][]): HTMLElement {
  return el("section", { class: `card ${kind}` }, ...content);
}

/** The violation, if it has occurred by this moment. */
export function violationBy(ending: Ending | undefined, moment: Moment): Violation | undefined {
  const broken = ending?.violation;
  return broken !== undefined && moment.event >= broken.event && moment.ns >= broken.ns ? broken : undefined;
}

/** How the run ended, if it has. `findBug` is given if the user has enabled seeded bugs. */
export function endingCard(ending: Ending | undefined, moment: Moment, ask: (about: About) => void, findBug?: () => void): HTMLElement | undefined {
  const broken = violationBy(ending, moment);
  if (ending === undefined) return undefined;
  if (broken !== undefined)
    return el("section", { class: "card broken", role: "alert" }, el("h2", {}, "✕ A property is violated"),
      el("p", {}, el("b", {}, broken.title ?? broken.claim)), el("p", {}, broken.evidence),
      ending.expected && el("p", {}, el("small", {}, "This scenario is meant to demonstrate this violation.")),
      el("div", { class: "choices" }, el("button", { click: () => ask({ violation: true }) }, "Why?")));
  if (moment.next !== undefined) return undefined;
  if (ending.outcome === "pass")
    return card("held", el("h2", {}, "✓ End of the run: all properties passed"),
      findBug !== undefined && el("div", { class: "choices" }, el("button", { click: findBug }, "Find a run that shows the seeded bug")));
  return el("section", { class: "card broken", role: "alert" }, el("h2", {}, "The run cannot continue"), el("p", {}, ending.failure));
}

export interface ChangeEvents {
  see(): void;
  show(ns: number): void;
  ask(about: About): void;
  beside(): void;
  undo?: () => void;
}

/** Summarizes in two lines what the change affected, if anything. Until that is known, offers a way to find out. */
export function changeCard(title: Node | string, names: { before: string; now: string }, { agreement, difference }: Comparison, now: number, beside: boolean, events: ChangeEvents): HTMLElement {
  const passed = difference !== undefined && difference.ns <= now;
  const line = (name: string, words: string): HTMLElement[] => [el("dt", {}, name), el("dd", {}, words)];
  const loser = difference?.before?.node;
  const winner = difference?.now?.node;
  const agreed = !passed && agreement !== undefined && agreement.ns <= now;
  const why = (of: number | undefined, words: string, lost: { lost?: true }): HTMLElement | false =>
    passed && of !== undefined && el("button", { click: () => events.ask({ node: of, event: difference.event, ...lost }) }, words);
  return el("section", { class: "card change" }, el("h2", {}, title),
    passed && el("dl", {}, ...line(names.before, difference.words.before), ...line(names.now, difference.words.now)),
    agreed && el("p", {}, el("b", {}, `No difference so far: ${agreement.words}.`), events.undo !== undefined && " Try another change."),
    el("div", { class: "choices" },
      !passed && !agreed && el("button", { class: "main", click: () => events.see() }, "▶︎ See what happens"),
      agreed && difference !== undefined && el("button", { click: () => events.see() }, "▶︎ Go to the first difference"),
      difference?.lost === true && why(loser, `Why not ${difference.names.before}?`, { lost: true }),
      (loser !== winner || difference?.lost !== true) && why(winner, `Why ${difference?.names.now}?`, {}),
      passed && difference.ns < now && el("button", { click: () => events.show(difference.ns) }, "Go to that point"),
      el("button", { "aria-pressed": beside ? "true" : "false", click: () => events.beside() }, "Side by side"),
      events.undo !== undefined && el("button", { click: events.undo }, "Undo")));
}

export function unfinishedCard(events: number, goOn: () => void): HTMLElement {
  return card("cut", el("h2", {}, "The run is not finished"), el("p", {}, `The run has ${events.toLocaleString("en")} events so far, and there are more to simulate.`),
    el("div", { class: "choices" }, el("button", { class: "main", click: goOn }, "Continue")));
}

export function offerCard(questions: number, begin: () => void): HTMLElement {
  return el("section", { class: "card offer" }, el("button", { click: begin }, `Predict first: ${questions} question${questions === 1 ? "" : "s"}`));
}

/** The explanation of an event and its causes in chronological order. Each line links to its point in time. */
export function whyCard(why: Why, go: (event: number) => void, close: () => void): HTMLElement {
  return el("section", { class: "card why", "aria-label": "Why", "aria-live": "polite" },
    el("h2", {}, "Why?"), el("button", { class: "close", "aria-label": "Close the explanation", click: close }, "×"),
    el("ol", {}, ...why.told.map((each) => el("li", {},
      el("button", { title: "Go to this event", click: () => go(each.event) }, time(each.ns)), el("span", {}, each.text)))));
}
