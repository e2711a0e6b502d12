// The hash ring panel. As in the saved diagram, a key that the last change moved is circled, and an outer arc shows
// the former owner of a range.
import type { Header, Ring } from "./contract.ts";
import { el, svg } from "./dom.ts";
import { meaningOf } from "./words.ts";

const turn = 2 ** 64;

type Owner = string | null;

/** `part` is a fraction of a clockwise turn from the top. */
function pointAt(part: number, radius: number): { x: string; y: string } {
  const angle = 2 * Math.PI * part - Math.PI / 2;
  return { x: (radius * Math.cos(angle)).toFixed(2), y: (radius * Math.sin(angle)).toFixed(2) };
}

/** The ranges that end at these hashes, which are in ascending order. The first one begins at the last end. */
function rangesOf(ends: number[]): { from: number; to: number }[] {
  return ends.map((end, index) => ({ from: (ends.at(index - 1) ?? 0) / turn - (index === 0 ? 1 : 0), to: end / turn }));
}

function arc({ from, to }: { from: number; to: number }, radius: number, look: string, title: string): SVGElement {
  const [start, end] = [pointAt(from, radius), pointAt(to - 1e-4 * (to - from), radius)];
  return svg("path", { class: look, d: `M${start.x} ${start.y}A${radius} ${radius} 0 ${to - from > 0.5 ? 1 : 0} 1 ${end.x} ${end.y}` }, svg("title", {}, title));
}

function ownerAt(ring: Ring, hash: number): Owner {
  return (ring.arcs.find((each) => each.end >= hash) ?? ring.arcs[0])?.owner ?? null;
}

function movedRanges(ring: Ring, before: Ring, color: (owner: Owner) => string): SVGElement[] {
  const ends = [...new Set([...ring.arcs, ...before.arcs].map((each) => each.end))].sort((a, b) => a - b);
  return rangesOf(ends).flatMap((range, index) => {
    const [old, owner] = [before, ring].map((each) => ownerAt(each, ends[index] ?? 0));
    return typeof old !== "string" || old === owner ? [] : [arc(range, 98, `former ${color(old)}`, `formerly ${old}`)];
  });
}

/** Each arc has the color of its owner. */
export function ringPanel(header: Header, ring: Ring): HTMLElement | undefined {
  if (ring.arcs.length === 0) return undefined;
  // Nodes keep their colors when others join or leave.
  const color = (owner: Owner): string => `owner${Math.max(0, header.nodes.findIndex((node) => node.name === owner)) % 8}`;
  const arcs = rangesOf(ring.arcs.map((each) => each.end)).flatMap((range, index) => {
    const { owner = null, label = "" } = ring.arcs[index] ?? {};
    const shape = arc(range, 88, `arc ${color(owner)}`, `${owner ?? "nobody"} ${label}`);
    // Not everyone can distinguish colors, so arcs that are large enough are labeled with their owner.
    if (owner === null || owner.length > 8 || range.to - range.from < 0.012 * (owner.length + 1)) return [shape];
    return [shape, svg("text", { ...pointAt((range.from + range.to) / 2, 72), dy: "0.35em", class: "owner" }, owner)];
  });
  const former = new Map(ring.before?.keys.map((key) => [key.name, key.owner]));
  const shown = ring.keys.slice(0, 200);
  const moved = shown.filter((key) => (former.get(key.name) ?? key.owner) !== key.owner);
  const keys = [...shown.filter((key) => !moved.includes(key)), ...moved].map((key) => {
    const [{ x, y }, hasMoved] = [pointAt(key.at / turn, 107), moved.includes(key)];
    return svg("circle", { cx: x, cy: y, r: hasMoved ? 3.8 : 2.6, class: `key ${color(key.owner)}${hasMoved ? " moved" : ""}` },
      svg("title", {}, `${key.name}: ${hasMoved ? `moved from ${former.get(key.name)} to ` : ""}${key.owner ?? "nobody"}`));
  });
  const total = ring.loads.reduce((sum, load) => sum + load.keys, 0);
  const owners = [...new Set(ring.arcs.map((each) => each.owner ?? ""))].sort();
  return el("div", { class: "ring" },
    svg("svg", { viewBox: "-113 -113 226 226", role: "img", "aria-label": ring.about, tabindex: 0,
      "data-explain": `${meaningOf("ring")} The dots are keys, each at its hash.\nHash: ${meaningOf("hash")}` },
    ...arcs, ...(ring.before === undefined ? [] : movedRanges(ring, ring.before, color)), ...keys,
    svg("text", { class: "change", dy: "0.35em" }, ring.change)),
    el("ul", {}, ...owners.map((owner) => {
      const load = ring.loads.find((each) => each.node === owner)?.keys;
      const share = load === undefined || total === 0 ? "" : ` ${Math.round((100 * load) / total)} % of keys`;
      return el("li", { class: color(owner) }, (owner || "nobody") + share);
    }), el("li", { class: "about" }, ring.about),
    moved.length > 0 && el("li", { class: "moves" }, el("b", {}, `${moved.length} of ${shown.length}${shown.length < total ? " sampled" : ""} keys moved`),
      el("br"), el("small", {}, "circled: moved; outer arc: old owner"))));
}
