// The cluster view: nodes and their roles, running timers, and messages in flight. It draws the state at one event and
// animates messages between events. It has no algorithm-specific code.
import type { Header, MessageShown, Moment, NodeShown, RoleStyle } from "./contract.ts";
import { svg } from "./dom.ts";
import { time } from "./format.ts";
import { placesOf, type Places, type Spot } from "./places.ts";

export interface StageEvents {
  /** Explains the caption below a node. */
  explain(node: NodeShown): string;
  onNode?(node: number, at: Element): void;
  onMessage?(message: MessageShown, at: Element): void;
}

interface Box {
  left: number;
  right: number;
  top: number;
  bottom: number;
}

interface NodeParts {
  group: SVGGElement;
  shape: SVGGElement;
  role: SVGTextElement;
  timer: SVGCircleElement;
  /** The timer's hover target: a full circle, wider than the timer's ring. */
  reach: SVGCircleElement;
}

interface MessageParts {
  group: SVGGElement;
  label: SVGTextElement;
  message: MessageShown;
}

/** The bounding box of a line of text centered at `x`. */
function boxOf(text: string, x: number, baseline: number, size: number): Box {
  const half = text.length * size * 0.28 + 4;
  return { left: x - half, right: x + half, top: baseline - size, bottom: baseline + size * 0.3 };
}

const overlap = (a: Box, b: Box): boolean => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

const onEnter = (act: () => void) => (event: KeyboardEvent): void => {
  if (event.key !== "Enter") return;
  event.preventDefault();  // or it would also press the menu's first button
  act();
};

const arc = "The gray arc shows the node's next timer. When the arc runs out, the timer fires.";
const mostLabels = 14;
const glyphs: Record<NodeShown["status"], string> = { up: "", paused: "II", crashed: "✕", halted: "■" };

export class Stage {
  readonly element: SVGSVGElement;
  private readonly places: Places;
  private readonly styles: Map<string, RoleStyle>;
  private readonly nodes: NodeParts[];
  private readonly walls = svg("path", { class: "wall" });
  private readonly flying = svg("g");
  private readonly messages = new Map<number, MessageParts>();
  private readonly longest = new Map<string, number>();
  private moment: Moment | undefined;
  /** Areas that message labels must avoid. */
  private taken: Box[] = [];

  /** `changed` is when the user intervened. Messages lost at that time are drawn as lost where they were. */
  constructor(private readonly header: Header, private readonly events: StageEvents, wide = false, private readonly changed = -1) {
    this.places = placesOf(header.nodes, wide);
    this.styles = new Map(header.roles.map((role) => [role.name, role.style]));
    this.nodes = header.nodes.map((node, index) => this.makeNode(node.name, node.kind, index));
    this.element = svg(
      "svg",
      { viewBox: `0 0 ${this.places.width} ${this.places.height}`, class: "stage", role: "group",
        "aria-label": "The nodes and the messages between them" },
      this.walls,
      ...this.nodes.map((node) => node.group),
      this.flying,
    );
  }

  private spot(node: number): Spot {
    return this.places.spots[node] ?? { x: 0, y: 0, size: 10 };
  }

  private makeNode(name: string, kind: string, index: number): NodeParts {
    const { x, y, size } = this.spot(index);
    const timer = svg("circle", { r: size + 6, class: "timer", pathLength: 100, transform: "rotate(-90)" });
    const reach = svg("circle", { r: size + 8, class: "reach" });
    const halo = svg("circle", { r: size + 12, class: "halo" });
    const shape = svg("g", { class: "shape" });
    const role = svg("text", { class: "role", y: size + 20 });
    const group = svg("g", {
      class: `node ${kind === "server" ? "server" : "other"}`, transform: `translate(${x} ${y})`, tabindex: 0, role: "button",
      click: (event: MouseEvent) => { if (event.target !== role && event.target !== reach) this.events.onNode?.(index, group); },
      keydown: onEnter(() => this.events.onNode?.(index, group)),
    }, halo, timer, reach, shape, svg("text", { class: "name", dy: "0.35em", "font-size": Math.max(7, Math.min(17, size * 0.6)) }, name), role);
    return { group, shape, role, timer, reach };
  }

  /** Highlights a node, or none if `name` is undefined. */
  point(name: string | undefined): void {
    this.nodes.forEach((node, index) => node.group.classList.toggle("wanted", name !== undefined && this.header.nodes[index]?.name === name));
  }

  /** Draws a moment; `at` is the time within it. */
  show(moment: Moment, at: number): void {
    this.moment = moment;
    moment.nodes.forEach((node, index) => this.showNode(node, index));
    this.showWalls(moment);
    this.taken = moment.nodes.flatMap((_, index) => this.boxesOf(index));
    const messages = [...moment.messages, ...(moment.lost ?? [])];
    const present = new Map(messages.map((message) => [message.id, message.label]));
    for (const [id, parts] of this.messages) {
      if (present.get(id) === parts.message.label) continue;
      parts.group.remove();
      this.messages.delete(id);
    }
    for (const message of messages) {
      const parts = this.messages.get(message.id);
      if (parts === undefined) this.messages.set(message.id, this.makeMessage(message));
      else parts.message = message;
    }
    const labels = this.messages.size <= mostLabels;
    this.element.classList.toggle("crowded", !labels);
    this.move(at);
  }

  /** Draws walls from the center of the circle outward, between neighbors on different sides of a partition. */
  private showWalls(moment: Moment): void {
    const servers = this.header.nodes.flatMap((node, index) => (node.kind === "server" ? [{ ...this.spot(index), side: moment.nodes[index]?.side }] : []));
    const middle = (axis: "x" | "y"): number => servers.reduce((sum, server) => sum + server[axis], 0) / servers.length;
    const [x, y] = [middle("x"), middle("y")];
    this.walls.setAttribute("d", servers.map((server, rank) => {
      if (server.side === servers[(rank + 1) % servers.length]?.side) return "";
      const angle = Math.atan2(server.y - y, server.x - x) + Math.PI / servers.length;
      const length = Math.hypot(server.x - x, server.y - y) + server.size;
      return `M${x.toFixed(1)} ${y.toFixed(1)}l${(length * Math.cos(angle)).toFixed(1)} ${(length * Math.sin(angle)).toFixed(1)}`;
    }).join(""));
  }

  private boxesOf(node: number): Box[] {
    const { x, y, size } = this.spot(node);
    const role = this.nodes[node]?.role.textContent ?? "";
    return [{ left: x - size, right: x + size, top: y - size, bottom: y + size }, ...(role === "" ? [] : [boxOf(role, x, y + size + 20, 15)])];
  }

  private showNode(node: NodeShown, index: number): void {
    const parts = this.nodes[index];
    const info = this.header.nodes[index];
    if (parts === undefined || info === undefined) return;
    const { size } = this.spot(index);
    const style = node.status === "up" && node.role !== undefined ? (this.styles.get(node.role) ?? "idle") : "idle";
    const state = node.status === "up" ? [node.role, node.rank].filter(Boolean).join(" ") : node.status;
    const role = [state, node.cut_off === true ? "isolated" : "", node.side === undefined ? "" : `side ${node.side + 1}`].filter(Boolean).join(", ");
    const look = `${node.status} ${style}`;
    parts.group.setAttribute("class", `node ${info.kind === "server" ? "server" : "other"} ${look}${this.moment?.node === index ? " touched" : ""}${node.cut_off === true ? " cut" : ""}`);
    parts.group.setAttribute("aria-label", `${info.name}, ${role || info.kind}`);
    parts.role.textContent = size > 16 ? role : "";
    const meaning = this.events.explain(node);
    parts.role.setAttribute("data-explain", meaning);
    parts.group.setAttribute("data-explain-focus", [meaning, info.kind === "server" && node.timers.length > 0 && arc].filter(Boolean).join("\n"));
    if (parts.shape.dataset["look"] === look) return;
    parts.shape.dataset["look"] = look;
    const half = Math.max(size * 1.25, info.name.length * size * 0.21 + size * 0.35);
    const body = info.kind === "server"
      ? [svg("circle", { r: size, class: "body" }), style === "active" && svg("circle", { r: size - 4, class: "inner" })]
      : [svg("rect", { x: -half, y: -size * 0.8, width: 2 * half, height: size * 1.6, rx: size / 3, class: "body" })];
    parts.shape.replaceChildren(...body.filter((each) => each !== false),
      svg("text", { class: "glyph", x: (info.kind === "server" ? size * 0.8 : half) + 6, y: -size * 0.7 }, glyphs[node.status]));
  }

  private makeMessage(message: MessageShown): MessageParts {
    const label = svg("text", { y: -11 }, message.label || message.type);
    const dot = message.reply
      ? svg("circle", { r: 6, class: "dot" })
      : svg("path", { d: "M-7 -5H7V5H-7ZL0 1L7 -5", class: "dot" });
    const group = svg("g", {
      class: `message family${message.family % 5}${message.reply ? " reply" : ""}`, tabindex: 0, role: "button",
      "aria-label": `${message.type} from ${this.header.nodes[message.from]?.name} to ${this.header.nodes[message.to]?.name}`,
      click: () => this.events.onMessage?.(parts.message, group),
      keydown: onEnter(() => this.events.onMessage?.(parts.message, group)),
    }, svg("circle", { r: 17, class: "touch" }), dot, svg("path", { d: "M-8 -8L8 8M-8 8L8 -8", class: "cross" }), label, svg("title", {}, `${message.type}: ${message.label}`));
    const parts = { group, label, message };
    this.flying.append(group);
    return parts;
  }

  /** The fraction of its path that a message travels. A lost message stops midway, or where it was when it was lost. */
  private reach({ sent, due, gone, lost }: MessageShown): number {
    if (lost === undefined) return 1;
    const part = (ns: number): number => (ns > sent && ns < due ? (ns - sent) / (due - sent) : 0);
    return part(gone ?? due) || Math.max(0.5, part(this.changed));
  }

  /** Moves the messages in flight to their positions at this time, and updates the timers. */
  move(at: number): void {
    const labels: { label: SVGTextElement; x: number; y: number }[] = [];
    for (const { group, label, message } of this.messages.values()) {
      const from = this.spot(message.from);
      const to = this.spot(message.to);
      const reach = this.reach(message);
      const part = Math.min(reach, Math.max(0, (at - message.sent) / Math.max(1, message.due - message.sent)));
      const stopped = message.lost !== undefined && part >= reach;
      group.classList.toggle("stopped", stopped);
      const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
      const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
      const way = from.size + 8 + part * Math.max(0, length - from.size - to.size - 16);
      // Both directions of a link have a lane of their own.
      const [x, y] = [from.x + dx * way - dy * 8, from.y + dy * way + dx * 8];
      group.setAttribute("transform", `translate(${x.toFixed(1)} ${y.toFixed(1)})`);
      label.classList.remove("placed");
      if (!stopped) labels.push({ label, x, y });
    }
    this.placeLabels(labels);
    this.moment?.nodes.forEach((node, index) => this.runDown(node, index, at));
  }

  /** Places the labels that fit. Messages without one are still identified by their color. */
  private placeLabels(labels: { label: SVGTextElement; x: number; y: number }[]): void {
    const size = window.innerWidth <= 480 ? 14 : 12;
    const taken = [...this.taken, ...labels.map(({ x, y }) => ({ left: x - 7, right: x + 7, top: y - 5, bottom: y + 5 }))];
    for (const { label, x, y } of labels) {
      const box = boxOf(label.textContent ?? "", x, y - 11, size);
      if (taken.some((other) => overlap(box, other))) continue;
      label.classList.add("placed");
      taken.push(box);
    }
  }

  /** The ring shows the time left on the next timer, relative to the longest duration seen for that timer. */
  private runDown(node: NodeShown, index: number, at: number): void {
    const parts = this.nodes[index];
    if (parts === undefined) return;
    const { timer: ring, reach } = parts;
    const next = node.status === "up" ? node.timers.reduce<NodeShown["timers"][number] | undefined>(
      (least, each) => (least === undefined || each.due < least.due ? each : least), undefined) : undefined;
    ring.style.display = reach.style.display = next === undefined ? "none" : "";
    if (next === undefined) return reach.removeAttribute("data-explain");
    const left = Math.max(0, next.due - at);
    const kind = `${this.header.nodes[index]?.kind} ${next.name}`;
    const longest = Math.max(this.longest.get(kind) ?? 0, left);
    this.longest.set(kind, longest);
    ring.setAttribute("stroke-dasharray", `${((100 * left) / Math.max(1, longest)).toFixed(1)} 100`);
    reach.setAttribute("data-explain", `${arc}\n"${next.name}": ${time(left)} left.`);
  }
}
