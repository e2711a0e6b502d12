// Tests that a click or a key does what the user aimed at, and that the panels show what the clock says.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { launch, open } from "./browser.js";
import { click, enter, goTo, inject, see, seeNo, texts } from "./user.js";

const browser = await launch();
after(() => browser.close());

test("Space plays and pauses wherever the focus is", async () => {
  const { tab, close } = await open(browser, "#scenario=raft/leader-crash&at=500ms");
  const playAndPause = async () => {
    for (const label of ["Pause", "Play"]) {
      await tab.keyboard.press("Space");
      await see(tab, `#play[aria-label=${label}]`);
    }
    assert.deepEqual(await texts(tab, "dialog[open], #menu:not([hidden]), .card.change"), []);
  };
  await click(tab, "#catalogue");
  await click(tab, "#dialog b", "A split vote");
  await see(tab, "#hint", "Two servers");
  await playAndPause();
  await click(tab, "#forward");
  await playAndPause();
  await click(tab, ".node .body");
  await tab.keyboard.press("Escape");
  await playAndPause();
  await tab.keyboard.press("Enter");
  await see(tab, "#menu:not([hidden])");
  await playAndPause();
  await tab.focus("#speed");
  await playAndPause();
  await close();
});

test("a label that is not shown does not take a node's click", async () => {
  const { tab, close } = await open(browser, "#scenario=raft/leader-crash&at=500ms");
  await inject(tab, "n3", "Crash");
  await click(tab, ".card.change button", "See what happens");
  await see(tab, ".card.change dl");
  await see(tab, ".message text:not(.placed)");
  await click(tab, ".node.active .body");
  assert.match(await see(tab, "#menu h3"), /^n1/);
  await close();
});

test("a double click answers one question, and a reload keeps the answers", async () => {
  const { tab, close } = await open(browser, "#scenario=hashing/ring-join-leave&ask");
  await click(tab, ".onward button", "Skip ahead");
  await click(tab, ".asking button", /^no$/, 2);
  await see(tab, ".asking", "2 of 3");
  await tab.waitForFunction(() => globalThis.history.state.progress.answers.size === 1);
  await tab.reload();
  await see(tab, ".asking", "2 of 3");
  await click(tab, ".asking button", /^4$/);
  await see(tab, ".card.wrong", "Your answer: 4");
  await tab.reload();
  await see(tab, ".card.wrong", "Your answer: 4");
  await see(tab, ".card.right");
  await goTo(tab, "#scenario=hashing/ring-join-leave&point=2&ask");
  await see(tab, ".onward", "Go to the next question");
  await seeNo(tab, ".card.quiz");
  await close();
});

test("the timeline shows when a node is down", async () => {
  const { tab, close } = await open(browser, "#scenario=raft/leader-crash&end");
  const heightOf = (look) => tab.$eval(`.band .span.${look}`, (span) => span.getBoundingClientRect().height);
  assert.ok(await heightOf("crashed") > 2 * await heightOf("idle"));
  await close();
});

test("the ring marks the keys that the last change moved", async () => {
  const { tab, close } = await open(browser, "#scenario=hashing/ring-join-leave&at=500ms");
  await seeNo(tab, ".key.moved, .ring .former");
  for (const [at, change, move] of [["1500ms", "leave C", /moved from C to [ABD]$/], ["2500ms", "join E", /moved from [ABD] to E$/]]) {
    await goTo(tab, `#scenario=hashing/ring-join-leave&at=${at}`);
    await see(tab, ".ring .change", change);
    const moved = await texts(tab, ".key.moved title");
    assert.ok(moved.length > 0 && moved.every((each) => move.test(each)), moved.join());
    assert.equal(await see(tab, ".moves b"), `${moved.length} of 48 keys moved`);
    await see(tab, ".ring .former");
  }
  await close();
});

test("ages in the lock panel run to the clock", async () => {
  const { tab, close } = await open(browser, "#scenario=locking/gc-pause&at=15ms");
  assert.equal(await see(tab, ".standing .truth small"), "11 ms");
  await enter(tab, "#speed", "1");
  await click(tab, "#play");
  await see(tab, "body:has(#play[aria-label=Pause]) .standing .truth small", /^(?!11 ms)/);
  await close();
});
