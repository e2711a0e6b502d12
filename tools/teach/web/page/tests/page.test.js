// Tests the main paths through the page, as a user would take them.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { launch, moment, moved, open, packed, program } from "./browser.js";

const browser = await launch();
after(() => browser.close());

test("the first picture is there before the core", async () => {
  const { tab, close } = await open(browser, "", { script: () => {
    globalThis.Worker = class extends EventTarget { postMessage() { /* it never answers */ } };
  } });
  assert.equal(await tab.textContent("#name"), "Leader crash and re-election");
  assert.equal(await tab.locator(".node.contending").count(), 1);
  assert.equal(await tab.locator(".message").count(), 4);
  await close();
});

test("a run goes forward and back to the same moment", async () => {
  const { tab, troubles, close } = await open(browser, "#scenario=raft/leader-crash");
  assert.equal(await tab.textContent("#name"), "Leader crash and re-election");
  const start = await moment(tab);
  await tab.click("#forward");
  const candidate = await moved(tab, start);
  assert.match(await tab.textContent("#sentence"), /election timeout.* fired: started an election/);
  await tab.click("#forward");
  await moved(tab, candidate);
  assert.equal(await tab.locator(".node.active").count(), 1);
  await tab.click("#back");
  await tab.waitForFunction((digest) => document.getElementById("digest").textContent.includes(digest), candidate.digest);
  assert.deepEqual(troubles, []);
  await close();
});

test("whoever opens the page makes somebody lose an election with four clicks, and reads why", async () => {
  const { tab, troubles, close } = await open(browser);
  assert.match(await tab.textContent("#hint"), /n3 asks the others for their votes.* Click it/);
  await tab.click(".node.wanted");
  await tab.click("#menu >> text=Isolate");
  await tab.waitForSelector(".node.cut >> text=candidate T1, isolated");
  await tab.click(".card.change >> text=See what happens");
  await tab.waitForSelector(".card.change >> text=/n4: leader T1/");
  await tab.click(".card.change >> text=Why not n3?");
  await tab.waitForSelector(".why >> text=n3 lost: out of 5 votes, it had 1 (its own) and needed 3. Its requests never arrived: n3 was isolated.");
  assert.match(await tab.textContent(".why"), /fired: started an election.*isolate n3.*never arrived/);
  await tab.click(".card.change >> text=Undo");
  await tab.waitForSelector(".card.change", { state: "detached" });
  assert.deepEqual(troubles, []);
  await close();
});

test("a lost message stops midway", async () => {
  const { tab, close } = await open(browser, "#scenario=raft/leader-crash&at=172.3ms");
  await tab.click(".node.contending");
  await tab.click("#menu >> text=Isolate");
  await tab.waitForSelector(".card.change");
  await tab.click("#forward");
  await tab.waitForFunction(() => document.querySelectorAll(".message.stopped").length > 0);
  const nearest = await tab.evaluate(() => {
    const middle = (element) => { const box = element.getBoundingClientRect(); return [box.x + box.width / 2, box.y + box.height / 2]; };
    const nodes = [...document.querySelectorAll(".node.server .body")].map(middle);
    const away = ([x, y]) => Math.min(...nodes.map(([a, b]) => Math.hypot(a - x, b - y)));
    const size = document.querySelector(".node.server .body").getBoundingClientRect().width / 2;
    return Math.min(...[...document.querySelectorAll(".message.stopped .cross")].map((cross) => away(middle(cross)))) / size;
  });
  assert.ok(nearest > 1.5, `a cross is ${nearest} radiuses from a node's centre`);
  await close();
});

test("a change that comes to nothing says so, and the run stops", async () => {
  for (const choice of ["Stall disk", "Clock +1 s"]) {
    const { tab, close } = await open(browser);
    await tab.click(".node.wanted");
    await tab.click(`#menu >> text=${choice}`);
    await tab.click(".card.change >> text=See what happens");
    await tab.waitForSelector(".card.change >> text=/No difference so far: n3 still becomes leader.*Try another/");
    assert.equal(await tab.getAttribute("#play", "aria-label"), "Play");
    assert.equal(await tab.locator(".card.change >> text=/Why not/").count(), 0);
    await close();
  }
});

test("a timer that is ended now ends now", async () => {
  const { tab, close } = await open(browser);
  const before = await tab.textContent("#clock");
  await tab.click(".node:has-text('n4')");
  await tab.click("#menu >> text=Fire \"election timeout\" now");
  await tab.waitForSelector(".card.change >> text=n4's timer fires early");
  await tab.waitForFunction(() => document.querySelectorAll(".node.contending").length === 2);
  assert.equal(await tab.textContent("#clock"), before);
  await close();
});

test("whoever asks for votes may be made to lose, whenever that is", async () => {
  const { tab, close } = await open(browser, "#scenario=raft/leader-crash&at=1s");
  assert.doesNotMatch(await tab.textContent("#hint"), /Can you make it lose/);
  await tab.click("#forward");
  await tab.waitForFunction(() => /n1 asks the others for their votes. Can you make it lose/.test(document.getElementById("hint").textContent));
  assert.equal(await tab.locator(".node.wanted").count(), 1);
  await close();
});

test("a timer that ran out is explained by what failed since it was set", async () => {
  const { tab, close } = await open(browser, "#scenario=raft/leader-crash&at=1170ms");
  await tab.click(".node.contending");
  await tab.click("#menu >> text=Why candidate?");
  await tab.waitForSelector(".why >> text=crash n3");
  await tab.waitForSelector(".why >> text=/from n3 reached n1.*n1 had been waiting since that event/");
  await close();
});

test("two variants go side by side, and the card says where they part", async () => {
  const { tab, close } = await open(browser, "#scenario=locking/gc-pause&point=1&beside=0&at=18ms");
  assert.equal(await tab.locator(".stage").count(), 2);
  await tab.keyboard.press("End");
  await tab.waitForSelector(".card.change >> text=/token 33 after one with token 34/");
  await close();
});

test("the saved diagram shows the run with the visitor's changes", async () => {
  const { tab, troubles, close } = await open(browser, "#scenario=raft/leader-crash&at=172.3ms");
  const diagram = async () => {
    const saving = tab.waitForEvent("download");
    await tab.click("#save-diagram");
    assert.equal((await saving).suggestedFilename(), "leader-crash.svg");
    return readFileSync(await (await saving).path(), "utf8");
  };
  const original = await diagram();
  assert.match(original, /<svg role="img"[^]*leader[^]*<\/svg>/);
  await tab.locator(".message").first().click();
  await tab.click("#menu >> text=Drop");
  await tab.waitForSelector(".card.change");
  assert.notEqual(await diagram(), original);
  assert.deepEqual(troubles, []);
  await close();
});

test("a lost vote is a change that can be saved, and runs elsewhere to the same digest", async () => {
  const { tab, close } = await open(browser, "#scenario=raft/leader-crash&at=172.3ms");
  await tab.locator(".message").first().click();
  await tab.click("#menu >> text=Drop");
  await tab.waitForSelector(".card.change");
  const saving = tab.waitForEvent("download");
  await tab.click("#save");
  const file = await (await saving).path();
  assert.match(readFileSync(file, "utf8"), /"drop": "RequestVote n3->n\d"/);
  await tab.keyboard.press("End");
  await tab.waitForSelector(".card.held");
  const { digest } = await moment(tab);
  if (program !== undefined) {
    const report = JSON.parse(execFileSync(program, ["run", "-", "--json"], { input: readFileSync(file), encoding: "utf8" }));
    assert.equal(report.results[0].digest, digest);
  }
  await close();
});

test("a broken promise stops the run in red and says which", async () => {
  const { tab, close } = await open(browser, "#scenario=raft/figure-8&point=1");
  await tab.keyboard.press("End");
  await tab.waitForSelector(".card.broken >> text=lacks entries that were committed");
  await tab.click(".card.broken >> text=Why?");
  await tab.waitForSelector(".why li");
  await tab.waitForSelector(".arrow.lit");
  await close();
});

test("a question stops the run until it is answered", async () => {
  const { tab, close } = await open(browser, "#scenario=raft/leader-crash&ask&at=1s");
  await tab.waitForSelector(".quiz >> text=When does another server start an election?");
  await tab.keyboard.press("End");
  assert.match(await tab.textContent("#clock"), /^1\.0000/);
  await tab.click(".quiz >> text=within 300 ms");
  await tab.click("#forward");
  await tab.waitForSelector(".quiz.right");
  await close();
});

test("everything can be done by keyboard", async () => {
  const { tab, close } = await open(browser, "#scenario=raft/leader-crash&at=500ms");
  const start = await moment(tab);
  await tab.locator(".node.active").focus();
  await tab.keyboard.press("Enter");
  await tab.waitForSelector("#menu:not([hidden])");
  const focused = () => tab.evaluate(() => document.activeElement.textContent);
  assert.equal(await focused(), "Crash");
  await tab.keyboard.press("Enter");
  await moved(tab, start);
  await tab.waitForSelector(".node.crashed");
  await tab.waitForFunction(() => document.activeElement.matches(".card.change .main"));
  await tab.keyboard.press("Enter");
  await tab.waitForSelector(".card.change dl");
  assert.match(await focused(), /^Why/);
  await tab.keyboard.press("Enter");
  await tab.waitForSelector(".card.why >> text=crash n3");
  await close();
});

test("a long run says that it is not at its end, and goes on when it is asked to", async () => {
  const { tab, close } = await open(browser, `#text=${packed({
    name: "Long", duration: "420s", recovery: "2s", system: { kind: "raft", nodes: 5 }, network: { latency: "1ms..5ms" },
    workload: [{ id: "kv", kind: "kv", clients: 2, rate: "60/s", mix: { put: 1 } }], check: ["raft"],
  })}`);
  const end = async (card) => {
    for (;;) {
      await tab.keyboard.press("End");
      if (await tab.locator(card).count() > 0) return;
      await tab.waitForTimeout(500);
    }
  };
  await end(".card.cut");
  assert.match(await tab.textContent(".card.cut"), /60\d,\d+ events so far/);
  await tab.click(".card.cut >> text=Continue");
  await end(".card.held");
  await close();
});

test("a scenario's texts stay text", async () => {
  const scenario = {
    name: "<img src=x onerror=alert(1)>", about: "</script><script>alert(2)</script>", duration: "1s",
    system: { kind: "echo", nodes: 1 }, workload: [{ id: "words", kind: "words", clients: 1, rate: "50/s" }],
  };
  const { tab, troubles, close } = await open(browser);
  const text = packed(scenario);
  await tab.evaluate((hash) => { location.hash = hash; }, `#text=${text}`);
  await tab.waitForFunction(() => document.getElementById("name").textContent === "<img src=x onerror=alert(1)>");
  assert.equal(await tab.locator("img").count(), 0);
  assert.deepEqual(troubles, []);
  await close();
});

test("a phone shows it without scrolling sideways", async () => {
  const { tab, close } = await open(browser, "#scenario=hashing/ring-join-leave&at=2s", { viewport: { width: 390, height: 844 }, hasTouch: true });
  assert.equal(await tab.evaluate(() => document.documentElement.scrollWidth), 390);
  await tab.tap(".node");
  await tab.waitForSelector("#menu:not([hidden])");
  await close();
});

test("a phone shows both runs, and what can be done next, above the controls", async () => {
  const { tab, close } = await open(browser, "", { viewport: { width: 420, height: 800 }, hasTouch: true });
  const cut = await tab.evaluate(() => { const about = document.getElementById("about"); return about.scrollHeight > about.clientHeight + 1; });
  assert.equal(cut, false, "the description is cut off");
  const covered = await tab.evaluate(() => {
    const boxes = [...document.querySelectorAll(".message text.placed")].map((text) => text.getBoundingClientRect());
    const others = [...document.querySelectorAll(".node .body, .node .role")].map((each) => each.getBoundingClientRect());
    const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    return boxes.filter((box, index) => [...boxes.slice(0, index), ...others].some((other) => overlap(box, other))).length;
  });
  assert.equal(covered, 0, "labels lie over others");
  await tab.tap(".node.wanted");
  await tab.tap("#menu >> text=Crash");
  const inSight = (selector) => tab.waitForFunction((wanted) => {
    const end = document.getElementById("controls").getBoundingClientRect().top;
    const boxes = [...document.querySelectorAll(wanted)].map((each) => each.getBoundingClientRect());
    return boxes.length > 0 && boxes.every((box) => box.top >= 0 && box.bottom <= end + 1);
  }, selector);
  await inSight(".card.change button");
  await tab.tap(".card.change >> text=Side by side");
  await inSight("#stages figure");
  await close();
});
