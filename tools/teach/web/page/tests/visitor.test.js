// Tests what a first-time visitor sees: the tour, tooltips, files, links and the scenario chooser.
import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { launch, moment, open, page } from "./browser.js";

const browser = await launch();
after(() => browser.close());

const phone = { viewport: { width: 390, height: 844 }, hasTouch: true };
const tip = (tab, words) => tab.waitForSelector(`#tip:not([hidden]) >> text=${words}`);
const echo = JSON.stringify({ name: "Mine", duration: "1s", system: { kind: "echo", nodes: 1 }, workload: [{ id: "words", kind: "words", clients: 1, rate: "50/s" }] });

test("each sentence of the tour is true of the picture, and the run then answers", async () => {
  const { tab, troubles, close } = await open(browser, "", { newcomer: true, reducedMotion: "reduce" });
  await tab.click("#tour >> text=Show me");
  const seen = [
    [/Each circle is a server/, ".node.server", 5],
    [/each begins as a follower/, ".role:text-is('follower T0')", 5],
    [/The gray arc/, ".role:text-is('follower T0')", 5],
    [/n3 times out first/, ".node.wanted.contending:has-text('n3')", 1],
    [/T1 is the term.*votes are on their way/, ".message.reply", 4],
    [/n3 is leader/, ".node.wanted.active:has-text('n3')", 1],
    [/heartbeats/, ".message:has-text('heartbeat')", 4],
    [/c1, asks the leader/, ".message[aria-label$='from c1 to n3']", 1],
    [/appends the command to its log/, ".entry:not(.settled):has-text('put x 5')", 1],
    [/it is committed.*c1 get a response/, "body:has(.entry.settled:has-text('put x 5')) .message[aria-label$='from n3 to c1']", 1],
    [/the leader crashes/, ".node.wanted.crashed", 1],
    [/n1 starts an election in a new term, T2/, ".node.wanted.contending:has-text('n1')", 1],
    [/n1 wins. Its log has x = 5/, "body:has(.node.active:has-text('n1')) tr:has-text('n1') .entry:has-text('put x 5')", 1],
    [/n3 restarts/, ".node.wanted:has-text('follower T2')", 1],
  ];
  for (const [place, [sentence, selector, count]] of seen.entries()) {
    await tab.waitForSelector(`#tour >> text="${place + 1} of ${seen.length + 1}"`);
    assert.match(await tab.textContent("#tour-sentence"), sentence);
    await tab.locator(selector).nth(count - 1).waitFor({ state: "attached" });
    assert.equal(await tab.locator(selector).count(), count, selector);
    await tab.keyboard.press("Enter");
  }
  await tab.click("#tour >> text=Why is n1 leader?");
  await tab.waitForSelector(".why >> text=crash n3");
  assert.equal(await tab.isVisible("#tour"), false);
  assert.deepEqual(troubles, []);
  await close();
});

test("the tour offers itself once, can be skipped, and begins again by its button", async () => {
  const { tab, close } = await open(browser, "", { newcomer: true, ...phone });
  await tab.tap("#tour >> text=Skip");
  await tab.waitForSelector("#hint >> text=Can you make it lose");
  await tab.goto(tab.url().replace(/#.*/, ""));
  await tab.waitForSelector("#digest:not(:empty)");
  assert.equal(await tab.isVisible("#tour"), false);
  await tab.tap("#begin-tour");
  await tab.tap("#tour >> text=Next");
  await tab.waitForSelector("#clock:text-is('0.030000 s')", { state: "attached" });
  await tab.tap("#tour >> text=Back");
  await tab.waitForSelector("#clock:text-is('0.000000 s')", { state: "attached" });
  await close();
  const linked = await open(browser, "#scenario=raft/split-vote", { newcomer: true });
  assert.equal(await linked.tab.isVisible("#tour"), false, "whoever follows a link wants to see its run");
  await linked.close();
});

test("words explain themselves to the mouse, the keyboard and a finger", async () => {
  const { tab, close } = await open(browser, "#scenario=raft/leader-crash&at=500ms", { hasTouch: true });
  await tab.hover(".node.active .role");
  await tip(tab, "/leader: accepts client requests[^]*T1 is term 1/");
  const arc = await tab.locator(".node:has-text('n1') .timer").boundingBox();
  await tab.mouse.move(arc.x + arc.width / 2, arc.y + 1);
  await tip(tab, "/The gray arc[^]*election timeout.*ms left/");
  await tab.hover("#digest");
  await tip(tab, "a hash of all those events");
  await tab.keyboard.press("Escape");
  assert.equal(await tab.isVisible("#tip"), false);
  await tab.focus(".node:has-text('n2')");
  await tip(tab, "/takes its log entries from the leader[^]*The gray arc/");
  await tab.tap("#about >> text=election timeout");
  await tip(tab, "How long a follower waits");
  await tab.tap(".node.active .role");
  await tip(tab, "T1 is term 1");
  assert.equal(await tab.isVisible("#menu"), false);
  await close();
});

test("a cluster is cut in two halves, and the larger one elects", async () => {
  const { tab, troubles, close } = await open(browser, "#scenario=raft/leader-crash&at=300ms");
  await tab.click(".node.active");
  await tab.selectOption("#menu select", "1s");
  await tab.click("#menu >> text=Partition in half");
  await tab.waitForSelector(".card.change >> text=n3, n4 are partitioned from the rest");
  await tab.waitForSelector(".wall[d^=M]", { state: "attached" });
  assert.equal(await tab.locator(".node.server:has-text('side 2')").count(), 2);
  await tab.click(".card.change >> text=See what happens");
  await tab.waitForSelector(".card.change dl");
  assert.deepEqual((await tab.locator(".node.active .role").allTextContents()).sort(), ["leader T1, side 2", "leader T2, side 1"]);
  assert.deepEqual(troubles, []);
  await close();
});

test("a file is opened by the button or dropped, and a bad one gets the loader's words", async () => {
  const { tab, troubles, close } = await open(browser);
  const choosing = tab.waitForEvent("filechooser");
  await tab.click("#open");
  await (await choosing).setFiles({ name: "mine.json", mimeType: "application/json", buffer: Buffer.from(echo) });
  await tab.waitForSelector("#name:text-is('Mine')");
  const drop = async (name, text) => tab.dispatchEvent("#stages", "drop", { dataTransfer: await tab.evaluateHandle((file) => {
    const transfer = new globalThis.DataTransfer();
    transfer.items.add(new globalThis.File([file.text], file.name));
    return transfer;
  }, { name, text }) });
  await drop("<img src=x>.json", echo.replace('"echo"', '"ecko"'));
  await tab.waitForSelector(".trouble >> text=/<img src=x>.json:1:\\d+.*did you mean \"echo\"/");
  assert.equal(await tab.textContent("#name"), "Mine");
  await drop("notes.txt", "no JSON");
  await tab.waitForSelector(".trouble >> text=notes.txt:1:");
  await drop("film.json", " ".repeat(3e6));
  await tab.waitForSelector(".trouble >> text=film.json is 3 MB");
  await drop("split.json", readFileSync("scenarios/raft/split-vote.json", "utf8"));
  await tab.waitForSelector(".node:has-text('n4')");
  assert.equal(await tab.locator(".trouble, img").count(), 0);
  assert.deepEqual(troubles, []);
  await close();
});

test("a link shows others the same, and where there is none the page says so", async () => {
  const built = readFileSync(page, "utf8");
  const publishedAt = (address) => built.replace(/(<meta name="published" content=")[^"]*/, `$1${address}`);
  const context = await browser.newContext({ permissions: ["clipboard-read", "clipboard-write"] });
  // No request leaves the browser: each is answered here.
  await context.route("**/*", (route) => route.fulfill({ contentType: "text/html", body: publishedAt(route.request().url().includes("known") ? "https://orrery.test/" : "") }));
  const tab = await context.newPage();
  const linkFrom = async (address) => {
    await tab.goto(address);
    await tab.waitForSelector("#digest:not(:empty)");
    await tab.click("#link");
    return tab.inputValue("input.link");
  };
  assert.equal(await linkFrom("http://localhost/known.html#scenario=raft/split-vote&at=100ms"), "https://orrery.test/#scenario=raft/split-vote&at=100ms");
  assert.equal(await linkFrom("http://localhost/#scenario=raft/split-vote&at=100ms"), "#scenario=raft/split-vote&at=100ms");
  assert.match(await tab.textContent("#dialog"), /has no address that others can open/);
  await tab.goto("https://class.test/orrery.html#scenario=raft/split-vote");
  await tab.setInputFiles("#file", { name: "mine.json", mimeType: "application/json", buffer: Buffer.from(echo) });
  await tab.waitForURL(/#text=/);
  await tab.keyboard.press("End");
  await tab.waitForSelector(".card.held");
  const there = await moment(tab);
  await tab.click("#link");
  await tab.waitForSelector("#dialog >> text=Copied.");
  const link = await tab.evaluate(() => globalThis.navigator.clipboard.readText());
  assert.match(link, /^https:\/\/class\.test\/orrery\.html#text=/);
  await tab.goto("about:blank");
  await tab.goto(link);
  await tab.waitForSelector("#digest:not(:empty)");
  assert.deepEqual(await moment(tab), there);
  await context.close();
  const disk = await open(browser);
  await disk.tab.click("#link");
  assert.doesNotMatch(await disk.tab.inputValue("input.link"), /file:/);
  await disk.close();
});

test("only what opens is offered, and exercises without what they come to", async () => {
  const { tab, close } = await open(browser);
  await tab.click("#catalogue");
  await tab.waitForSelector("#dialog h3");
  assert.deepEqual((await tab.locator("#dialog h3").allTextContents()).filter((folder) => /json|programs|guests/.test(folder)), []);
  assert.ok(await tab.locator("#dialog .list button").count() > 150);
  await tab.click("#dialog header >> text=Exercises");
  const { about, ask } = JSON.parse(readFileSync("scenarios/raft/happy-election.json", "utf8"));
  assert.ok(!(await tab.textContent("#dialog")).includes(about));
  await tab.locator("#dialog .list button", { hasText: ask[0].question }).click();
  await tab.click(".onward >> text=Go to the next question");
  await tab.locator(".asking", { hasText: ask[0].question }).waitFor();
  await tab.waitForURL(/#lesson=/);
  await tab.waitForFunction(() => globalThis.history.state.progress.seen.ns === Number(document.querySelector(".band").ariaValueNow));
  await tab.reload();
  await tab.locator(".asking", { hasText: ask[0].question }).waitFor();
  await tab.click("#stop-predicting");
  await tab.locator("#about", { hasText: about }).waitFor();
  await close();
});

test("no control goes past a question, and no menu opens while it is asked", async () => {
  const { tab, close } = await open(browser, "#scenario=raft/figure-8");
  await tab.click(".offer button");
  await tab.click(".onward >> text=Go to the next question");
  await tab.waitForSelector(".asking");
  const asked = await moment(tab);
  for (const control of ["#forward", "#play"]) await tab.click(control);
  await tab.click(".band", { position: { x: 1300, y: 20 } });
  for (const key of ["End", "ArrowRight"]) await tab.keyboard.press(key);
  await tab.keyboard.press("ArrowLeft");
  await tab.waitForSelector(`#digest:has-text('event ${asked.event - 1} ')`);
  assert.equal(await tab.locator(".asking").count(), 1, "the question stays while one looks back");
  await tab.click(".node:has-text('n1')");
  await tab.waitForSelector("#menu >> text=Answer the question first");
  await close();
});
