// The side panels: each server's log, who holds or believes what, and the properties. A panel appears only if
// the system declares its data.
import { card } from "./cards.ts";
import type { Ending, Header, Moment, Standing } from "./contract.ts";
import { byId, el, refill } from "./dom.ts";
import { time } from "./format.ts";
import { ringPanel } from "./ring.ts";
import type { Run } from "./run.ts";
import { explained, meaningOf, type Words } from "./words.ts";

/** A table with a row for each server and a column for each entry. */
function logPanel(header: Header, moment: Moment, words: Words): HTMLElement | undefined {
  const logs = moment.nodes.flatMap((node, index) => (node.log === undefined ? [] : [{ log: node.log, index }]));
  if (header.log === undefined || logs.length === 0) return undefined;
  const last = Math.max(...logs.map(({ log }) => log.last));
  if (last === 0) return undefined;
  const columns = 12;
  const first = Math.max(1, last - columns + 1);
  const numbers = Array.from({ length: Math.min(columns, last) }, (_, place) => first + place);
  const rows = logs.map(({ log, index }) => el("tr", {}, el("th", { scope: "row" }, header.nodes[index]?.name ?? ""),
    ...numbers.map((number) => {
      const cell = log.cells[number - log.from];
      if (cell === undefined) return el("td", { class: number < log.from ? "gone" : "none" });
      const settled = number <= (log.settled ?? 0);
      return el("td", { class: `entry rank${cell.rank % 6} ${settled ? "settled" : ""}`,
        "data-explain": `Entry ${number}: ${cell.label}. It was created in ${header.log?.rank} ${cell.rank}${settled ? `, and this server knows that it is ${header.log?.settled}` : ""}.` },
      el("b", {}, `${header.log?.letter}${cell.rank}`), el("span", {}, cell.label));
    })));
  const edge = logs.some(({ log }) => log.settled === undefined) ? `${header.log.settled} entries are not marked` : `a thick border means ${header.log.settled}`;
  return el("div", { class: "scroll" },
    el("p", { class: "caption" }, explained("Logs", meaningOf("log")), ...words.marked(`. ${header.log.letter} is the ${header.log.rank}; ${edge}`)),
    el("table", { class: "log" },
    el("thead", {}, el("tr", {}, el("td"), ...numbers.map((number) => el("th", { scope: "col" }, String(number))))),
    el("tbody", {}, ...rows)));
}

const stances: Record<"truth" | "wants" | "doubt" | "belief", [string, string]> = {
  truth: ["actual", "The actual state, according to the node that decides it. The time on the right is how long it has been true."],
  wants: ["waits", "The node has sent a request and has no response yet."],
  doubt: ["doubts", "The node is no longer sure."],
  belief: ["believes", "What this node believes. It may be wrong, because the node may not have learned of a change yet."],
};

/** The actual state and each node's belief about it. Lines that differ are adjacent. */
function standingPanel(header: Header, moment: Moment, now: number): HTMLElement | undefined {
  const all = moment.standing ?? [];
  if (all.length === 0) return undefined;
  const name = (node: number): string => header.nodes[node]?.name ?? "?";
  // If there is only one subject and it is just a number, its name is omitted.
  const nameless = all.every((each) => each.of === all[0]?.of) && /^\d*$/.test(all[0]?.of ?? "");
  const words = (each: Standing): (string | HTMLElement)[] => {
    if (each.words !== "" && each.by === each.node)
      return [el("b", {}, name(each.node)), `: ${each.words}`, nameless || each.words.includes(each.of) ? "" : ` ${each.of}`];
    const teller = each.by === each.node ? "" : `${name(each.by)}: `;
    return [teller, el("b", {}, name(each.node)), ` ${each.name}`, nameless ? "" : ` ${each.of}`,
      each.words === "" || each.words === each.name ? "" : ` (${each.words})`];
  };
  const order = [...all].sort((a, b) => a.of.localeCompare(b.of) || Number(b.truth) - Number(a.truth) || a.node - b.node);
  const most = 40;
  return el("div", {}, el("ul", { class: "standing" }, ...order.slice(0, most).map((each) =>
    el("li", { class: each.truth ? "truth" : each.doubt ? "doubt" : each.wants ? "wants" : "belief" },
      el("i", {}, explained(...stances[each.truth ? "truth" : each.wants ? "wants" : each.doubt ? "doubt" : "belief"])),
      el("span", {}, ...words(each)), el("small", {}, time(now - each.since))))),
  all.length > most && el("p", {}, `and ${all.length - most} more`));
}

/** `now` is the time on the clock, which may be after the moment's event. */
export function drawPanels({ header, words }: Run, moment: Moment, now: number): void {
  const panels = [logPanel(header, moment, words), standingPanel(header, moment, now), moment.ring && ringPanel(header, moment.ring)];
  refill(byId("panels"), panels.map((panel) => panel && card("", panel)));
  // The newest entries are to the right.
  for (const table of byId("panels").querySelectorAll(".scroll")) table.scrollLeft = table.scrollWidth;
}

const statusLabels: Record<string, string> = { held: "passed", "left out": "skipped" };
const signs: Record<string, string> = { held: "✓", reached: "✓", violated: "✕" };

export function claimsPanel(ending: Ending): HTMLElement {
  return el("ul", { class: "claims" }, ...ending.claims.map((claim) =>
    el("li", { class: claim.status.replace(" ", "-") }, el("i", { "aria-label": statusLabels[claim.status] ?? claim.status }, signs[claim.status] ?? "·"),
      el("span", {}, el("b", {}, claim.name), ` ${claim.about}`), el("small", {}, statusLabels[claim.status] ?? claim.status))));
}

/** Any value, however deep, as text that can be unfolded. */
export function tree(of: unknown, name = "", open = true): HTMLElement {
  if (typeof of !== "object" || of === null)
    return el("div", { class: "leaf" }, name === "" ? "" : el("span", {}, `${name} `), el("b", {}, String(of ?? "none")));
  const entries = Object.entries(of);
  if (entries.length === 0) return tree("empty", name);
  const most = 60;
  const details = el("details", { open }, el("summary", {}, name || "state", el("small", {}, ` ${entries.length}`)));
  const fill = (): void => {
    if (details.childElementCount > 1) return;
    details.append(...entries.slice(-most).map(([key, inner]) => tree(inner, key, false)));
  };
  if (open) fill();
  details.addEventListener("toggle", fill);
  return details;
}
