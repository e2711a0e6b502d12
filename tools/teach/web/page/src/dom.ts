// Builds DOM elements. Strings always become text nodes, so a scenario cannot inject HTML.

type Child = Node | string | null | undefined | false;
type Attributes = Record<string, string | number | boolean | undefined | ((event: never) => void)>;

function fill(element: Element, attributes: Attributes, children: Child[]): void {
  for (const [name, value] of Object.entries(attributes)) {
    if (value === undefined || value === false) continue;
    if (typeof value === "function") element.addEventListener(name, value as unknown as EventListener);
    else element.setAttribute(name, value === true ? "" : String(value));
  }
  for (const child of children) if (child !== null && child !== undefined && child !== false) element.append(child);
}

export function el<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag, attributes: Attributes = {}, ...children: Child[]
): HTMLElementTagNameMap[Tag] {
  const element = document.createElement(tag);
  fill(element, attributes, children);
  return element;
}

export function svg<Tag extends keyof SVGElementTagNameMap>(
  tag: Tag, attributes: Attributes = {}, ...children: Child[]
): SVGElementTagNameMap[Tag] {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  fill(element, attributes, children);
  return element;
}

/** The element with this ID. */
export function byId<Type extends HTMLElement = HTMLElement>(id: string): Type {
  const element = document.getElementById(id);
  if (element === null) throw new Error(`the page has no element "${id}"`);
  return element as Type;
}

export function onClick(id: string, act: () => void): void {
  byId(id).addEventListener("click", act);
}

/**
 * For a box whose buttons are replaced when one is pressed. The second half of a double click, or a held Enter key,
 * would press a button that the user has not seen.
 */
export function ignoreRepeats(box: HTMLElement): void {
  box.addEventListener("click", (event) => { if (event.detail > 1) event.stopPropagation(); }, { capture: true });
  box.addEventListener("keydown", (event) => { if (event.repeat && event.key === "Enter") event.preventDefault(); });
}

/** Scrolls the element into view. On a phone, the controls cover the bottom of the page. */
export function reveal(element: Element | null | undefined, block: ScrollLogicalPosition = "nearest"): void {
  document.documentElement.style.scrollPaddingBottom = `${byId("controls").offsetHeight + 12}px`;
  element?.scrollIntoView({ block, behavior: "smooth" });
}

/**
 * Replaces the children, keeping those that are unchanged. The focus moves to the button with the same label, or else
 * to the first one.
 */
export function refill(box: HTMLElement, children: (Element | undefined)[]): void {
  const next = children.filter((each) => each !== undefined);
  const old = [...box.children];
  if (old.length === next.length && next.every((each, index) => old[index]?.isEqualNode(each) === true)) return;
  const focused = box.contains(document.activeElement) ? document.activeElement?.textContent : undefined;
  box.replaceChildren(...next);
  if (focused === undefined) return;
  const buttons = [...box.querySelectorAll("button")];
  (buttons.find((button) => button.textContent === focused) ?? buttons[0])?.focus({ preventScroll: true });
}
