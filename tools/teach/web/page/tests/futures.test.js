// Tests model checking from a point: states are counted, and a counterexample can be played.
import assert from "node:assert/strict";
import { test } from "node:test";
import { launch, open } from "./browser.js";

test("the futures of a moment are counted, and the bad one is shown", async () => {
  const browser = await launch();
  try {
    const right = await open(browser, "#scenario=raft/every-order&event=0");
    await right.tab.click("#ask-futures");
    await right.tab.waitForSelector(".futures >> text=/lead to [0-9,]+ states, and none violates a property/");
    const wrong = await open(browser, "#scenario=raft/every-order&point=1&event=0");
    await wrong.tab.click("#ask-futures");
    await wrong.tab.waitForSelector(".futures >> text=4 steps from here");
    await wrong.tab.click("text=Show the counterexample");
    await wrong.tab.waitForSelector("h1 >> text=Counterexample from");
    await wrong.tab.waitForURL(/#text=/);
    await wrong.tab.keyboard.press("End");
    await wrong.tab.waitForSelector(".broken >> text=the server's vote changed from");
    assert.deepEqual([...right.troubles, ...wrong.troubles], []);
  } finally {
    await browser.close();
  }
});
