// The context menu of a node or message. Its actions are steps of the scenario language.
import type { About, Action, Header, MessageShown, Moment, NodeShown } from "./contract.ts";
import { byId, el } from "./dom.ts";
import { time, value } from "./format.ts";

export interface MenuEvents {
  act(action: Action): void;
  /** Fires one of this node's timers now. */
  end(node: string, timer: NodeShown["timers"][number]): void;
  why(about: About): void;
  inspect(node: number): void;
}

const verbs: Record<string, string> = {
  isolate: "is isolated", pause: "pauses", crash: "crashes", restart: "restarts", disk_stall: "has a disk stall", clock_jump: "has a clock jump",
  fire: "fires now",
};

/** A change in words: `n3 is isolated`, `drop RequestVote n3->n1`. */
export function wordsFor(action: Action): string {
  const [verb, whom] = Object.entries(action)[0] ?? ["", ""];
  if (verb === "partition" && Array.isArray(whom)) return `${whom[0]?.join(", ")} are partitioned from the rest`;
  if (action["clock"] === "monotonic") return `${whom}'s timer fires early`;
  const words = verbs[verb];
  return words === undefined ? `${verb.replaceAll("_", " ")} ${whom}` : `${whom} ${words}`;
}

/** Without this, a fault that has no duration ends when the recovery period begins. */
const forever = { permanent: true };

let anchor: Element | undefined;

export function closeMenu(): void {
  const menu = byId("menu");
  if (menu.hidden) return;
  menu.hidden = true;
  if (anchor instanceof HTMLElement || anchor instanceof SVGElement) anchor.focus({ preventScroll: true });
}

function open(at: Element, ...content: (Node | string | false)[]): void {
  const menu = byId("menu");
  anchor = at;
  menu.replaceChildren(...content.filter((each) => each !== false),
    el("button", { class: "close", "aria-label": "Close", click: closeMenu }, "×"));
  menu.hidden = false;
  const spot = at.getBoundingClientRect();
  const box = menu.getBoundingClientRect();
  const x = Math.min(spot.right + 12, window.innerWidth - box.width - 8);
  const y = Math.min(spot.top, window.innerHeight - box.height - 8);
  menu.style.left = `${Math.max(8, x)}px`;
  menu.style.top = `${Math.max(8, y)}px`;
  menu.querySelector("button")?.focus({ preventScroll: true });
}

function button(text: string, hint: string, act: () => void): HTMLButtonElement {
  return el("button", { title: hint, click: () => { closeMenu(); act(); } }, text);
}

/**
 * One side of a partition: a server and the next ones on the circle, half of all (rounded down) but at least two. Empty
 * if `name` is not a server or there are fewer than three.
 */
function halfWith(header: Header, name: string): string[] {
  const servers = header.nodes.filter((node) => node.kind === "server").map((node) => node.name);
  const first = servers.indexOf(name);
  if (first < 0 || servers.length < 3) return [];
  return [...servers, ...servers].slice(first, first + Math.max(2, Math.floor(servers.length / 2)));
}

/** Shown instead of the menu when the menu could reveal or change an answer. */
export function lockedMenu(at: Element, name: string): void {
  open(at, el("h3", {}, name), el("p", {}, "Answer the question first. Then you can inspect nodes and inject faults."));
}

export function nodeMenu(at: Element, header: Header, moment: Moment, now: number, node: number, events: MenuEvents): void {
  const shown = moment.nodes[node];
  const name = header.nodes[node]?.name;
  if (shown === undefined || name === undefined) return;
  const length = el("select", { "aria-label": "Duration of the isolation, partition, pause or disk stall" },
    ...["100ms", "300ms", "1s", "3s"].map((each) => el("option", { value: each, selected: each === "300ms" }, `for ${each.replace(/(\d+)/, "$1 ")}`)),
    el("option", { value: "" }, "until the end"));
  const lasting = (action: Action): void => events.act({ ...action, ...(length.value === "" ? forever : { for: length.value }) });
  const up = shown.status === "up";
  const role = [shown.role, shown.rank].filter(Boolean).join(" ");
  const { tally } = shown;
  const half = halfWith(header, name);
  const wish = header.roles.find((each) => each.style === "active")?.name;
  open(at,
    el("h3", {}, name, el("small", {}, up ? role : shown.status)),
    el("div", { class: "choices" },
      up && button("Crash", "The node stops and loses all unsynced writes", () => events.act({ crash: name, ...forever })),
      shown.status === "crashed" && button("Restart", "The node starts again with the data on its disk", () => events.act({ restart: name })),
      up && button("Isolate", "The node can neither send nor receive messages", () => lasting({ isolate: name })),
      up && half.length > 0 &&
        button("Partition in half", `${half.join(", ")} can reach only each other`, () => lasting({ partition: [half, ["rest"]] })),
      up && button("Pause", "Like a long garbage collection pause: incoming messages wait", () => lasting({ pause: name })),
      up && button("Stall disk", "No write becomes durable during the stall", () => lasting({ disk_stall: name })),
      up && length),
    up && el("div", { class: "choices" },
      ...shown.timers.slice(0, 3).map((timer) =>
        button(`Fire "${timer.name}" now`, `It is due in ${time(timer.due - now)}`, () => events.end(name, timer))),
      button("Clock +1 s", "Its wall clock jumps ahead", () => events.act({ clock_jump: name, by: "1s" }))),
    el("div", { class: "choices" },
      button(up && shown.role !== undefined ? `Why ${shown.role}?` : "Why this state?", "The events that led to this state", () => events.why({ node, event: moment.event })),
      tally !== undefined && wish !== undefined &&
        button(`Why not ${wish}?`, "What the node lacks, and what happened to its requests", () => events.why({ node, event: moment.event, lost: true })),
      button("Full state", "All variables of the process", () => events.inspect(node))),
    el("dl", {}, ...(tally === undefined ? [] : [el("dt", {}, `${tally.what}s`), el("dd", {}, `${tally.has} of ${tally.of}, needs ${tally.needed}`)]),
      ...Object.entries(shown.face ?? {}).filter(([key, of]) => key !== "role" && typeof of !== "object").slice(0, 8).flatMap(([key, of]) =>
      [el("dt", {}, key.replaceAll("_", " ")), el("dd", {}, value(of))])));
}

export function messageMenu(at: Element, header: Header, now: number, message: MessageShown, events: MenuEvents): void {
  const name = (node: number): string => header.nodes[node]?.name ?? "";
  const { selector: whom, lost } = message;
  open(at,
    el("h3", {}, message.type, el("small", {}, `${name(message.from)} → ${name(message.to)}`)),
    el("p", {}, message.label, lost === undefined ? ` arrives in ${time(message.due - now)}` : ` never arrives: ${lost}`),
    el("div", { class: "choices" },
      ...(whom === undefined ? [] : [
        button("Drop", "It never arrives", () => events.act({ drop: whom })),
        button("Deliver now", "It arrives before everything else", () => events.act({ deliver: whom })),
        button("Delay 20 ms", "It arrives 20 ms later", () => events.act({ delay: whom, by: "20ms" })),
        button("Duplicate", "It arrives twice", () => events.act({ duplicate: whom, by: "1ms" })),
      ]),
      button("Why?", "The events that caused this message", () => events.why({ message: message.id }))));
}
