// The timeline slider: the whole run from left to right, with a thin line for each node and marks for its events.
import type { Header, Mark } from "./contract.ts";
import { svg } from "./dom.ts";
import { clock } from "./format.ts";
import { tracksOf, wordsOf, type Span } from "./tracks.ts";

const width = 1000;
/** The thickness of a node's line, so that roles can be distinguished without color. A node that is down is hollow. */
const thickness: Record<Span["look"], number> = { idle: 0.25, contending: 0.6, active: 1, crashed: 0.8, halted: 0.8, paused: 0.4 };

export class Band {
  readonly element: SVGSVGElement;
  private readonly past = svg("g");
  private readonly head = svg("g", { class: "head" });
  private readonly line: number;
  private readonly height: number;
  private end = 1;
  private drawn = "";

  constructor(private readonly header: Header, private readonly onSeek: (ns: number) => void) {
    const tracks = this.shown().length;
    this.line = Math.max(2, Math.min(9, 60 / tracks));
    this.height = tracks * this.line + 16;
    this.head.append(svg("path", { d: `M0 10V${this.height}` }), svg("path", { d: "M-7 0H7L0 11Z", class: "grip" }));
    this.element = svg("svg", {
      viewBox: `0 0 ${width} ${this.height}`, preserveAspectRatio: "none", class: "band", role: "slider", tabindex: 0,
      "aria-label": "Time", "aria-valuemin": 0,
      pointerdown: (event: PointerEvent) => {
        this.element.setPointerCapture(event.pointerId);
        this.seek(event);
      },
      pointermove: (event: PointerEvent) => {
        if (this.element.hasPointerCapture(event.pointerId)) this.seek(event);
      },
    }, this.past, this.head);
    this.element.style.height = `${this.height}px`;
  }

  /** All nodes if they fit. Otherwise servers first, then as many others as fit. */
  private shown(): number[] {
    const most = 14;
    const order = this.header.nodes.map((node, index) => ({ index, rank: node.kind === "server" ? 0 : node.kind === "client" ? 1 : 2 }));
    return order.sort((a, b) => a.rank - b.rank || a.index - b.index).slice(0, most).map(({ index }) => index);
  }

  private seek(event: PointerEvent): void {
    const box = this.element.getBoundingClientRect();
    this.onSeek(Math.max(0, Math.min(1, (event.clientX - box.left) / box.width)) * this.end);
  }

  /** Draws the run up to `known`, on an axis that extends to `end`. */
  draw(marks: Mark[], known: number, end: number): void {
    this.end = Math.max(1, end);
    const key = `${marks.length} ${known} ${end}`;
    if (key === this.drawn) return;
    this.drawn = key;
    const x = (ns: number): number => (width * Math.min(ns, this.end)) / this.end;
    const tracks = tracksOf(this.header, marks, known);
    const parts: SVGElement[] = [];
    this.shown().forEach((node, row) => {
      for (const span of tracks[node] ?? []) {
        const height = Math.max(1, thickness[span.look] * (this.line - 1));
        parts.push(svg("rect", {
          x: x(span.from).toFixed(2), width: Math.max(0.8, x(span.to) - x(span.from)).toFixed(2),
          y: 13 + (row + 0.5) * this.line - height / 2, height, class: `span ${span.look}`,
        }, svg("title", {}, `${this.header.nodes[node]?.name} ${span.text}`)));
      }
    });
    for (const mark of marks) {
      if (mark.ns > known || (mark.kind !== "fault" && mark.kind !== "violation" && mark.kind !== "note")) continue;
      if (mark.ends === true) continue;
      parts.push(svg("path", { d: `M${x(mark.ns).toFixed(2)} 1V${this.height}`, class: `tick ${mark.kind}` },
        svg("title", {}, wordsOf(this.header, mark))));
    }
    this.past.replaceChildren(...parts);
    this.element.setAttribute("aria-valuemax", String(Math.round(this.end)));
  }

  point(ns: number): void {
    this.head.setAttribute("transform", `translate(${((width * ns) / this.end).toFixed(2)} 0)`);
    this.element.setAttribute("aria-valuenow", String(Math.round(ns)));
    this.element.setAttribute("aria-valuetext", clock(ns));
  }
}
