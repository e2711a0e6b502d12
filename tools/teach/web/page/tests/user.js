// What a user does and sees, for the tests that run in both browsers. Playwright and Puppeteer have different
// selectors, so these use only CSS, and a `text` that the element must contain or match.
import { until } from "./browser.js";

export const texts = (tab, selector) => tab.$$eval(selector, (all) => all.map((each) => each.textContent));

const indexOf = async (tab, selector, text) =>
  (await texts(tab, selector)).findIndex((each) => (typeof text === "string" ? each.includes(text) : text.test(each)));

/** Waits for the element, and returns its whole text. */
export async function see(tab, selector, text = "") {
  await until(`${selector} with "${text}"`, async () => await indexOf(tab, selector, text) >= 0);
  return (await texts(tab, selector))[await indexOf(tab, selector, text)];
}

export const seeNo = (tab, selector) => until(`no ${selector}`, async () => (await texts(tab, selector)).length === 0);

/** Clicks the middle of the element with the mouse, whatever lies over it, once it has stopped moving. */
export async function click(tab, selector, text = "", count = 1) {
  let before;
  const { x, y } = await until(`${selector} with "${text}"`, async () => {
    const middle = await tab.$$eval(selector, (all, index) => {
      all[index]?.scrollIntoView({ block: "center", behavior: "instant" });
      const box = all[index]?.getBoundingClientRect();
      return box?.width > 0 && { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    }, await indexOf(tab, selector, text));
    const isStill = JSON.stringify(middle) === JSON.stringify(before);
    before = middle;
    return isStill && middle;
  });
  await tab.mouse.click(x, y, { clickCount: count, count });
}

/** Sets a field, or chooses an option. */
export const enter = (tab, selector, value) => tab.$eval(selector, (field, wanted) => {
  field.value = wanted;
  field.dispatchEvent(new globalThis.Event("change"));
}, value);

export const goTo = (tab, hash) => tab.evaluate((wanted) => { location.hash = wanted; }, hash);

export const seeHash = (tab, pattern) => until(`the fragment ${pattern}`, async () => pattern.test(await tab.evaluate(() => location.hash)));

/** Waits until the page shows the change. `length` is empty for "until the end". */
export async function inject(tab, node, fault, length) {
  await click(tab, `.node[aria-label^='${node},'] .body`);
  if (length !== undefined) await enter(tab, "#menu select", length);
  await click(tab, "#menu button", fault);
  await see(tab, ".card.change h2", node);
}
