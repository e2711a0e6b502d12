// Tests links: those that the page makes, and those that were cut off or mistyped on their way.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { launch, moment, open, packed, page } from "./browser.js";
import { click, goTo, inject, see, seeHash, seeNo } from "./user.js";

const browser = await launch();
after(() => browser.close());

const gcPause = JSON.parse(readFileSync("scenarios/locking/gc-pause.json", "utf8"));

/** Firefox logs a stream that ends too early, even if the page handles the error. */
const unexpected = (troubles) => troubles.filter((each) => !each.includes("ReadableStream"));

async function linkOf(tab) {
  await click(tab, "#link");
  await see(tab, "dialog[open] input.link");
  const link = await tab.$eval("input.link", (field) => field.value);
  await tab.keyboard.press("Escape");
  return link;
}

test("a link that was cut off says so, and what to do", async () => {
  const whole = await open(browser, `#text=${packed(gcPause)}`);
  const hash = (await linkOf(whole.tab)).replace(/^[^#]*/, "");
  await whole.close();
  const { tab, troubles, close } = await open(browser, hash.slice(0, 600));
  assert.match(await see(tab, ".trouble"), /^This link is incomplete.*"text" is cut off.*Copy the whole link again/);
  await click(tab, ".trouble button", "Go to the start page");
  await see(tab, "#name", "Leader crash and re-election");
  await seeNo(tab, ".trouble");
  assert.deepEqual(unexpected(troubles), []);
  await close();
});

test("a bad parameter of a link is named, and the page still works", async () => {
  const { tab, troubles, close } = await open(browser, "#scenario=locking/gc-pause");
  const change = encodeURIComponent(JSON.stringify([{ at: 5e6, steps: 0, action: { crash: "n1" } }]));
  const [invalid, incomplete] = ["This link is not valid", "This link is incomplete"];
  const scenario = "scenario=locking/gc-pause";
  for (const [fragment, title, message] of [
    ["text=%%%", invalid, /"text" is "%%%"/],
    ["text=", incomplete, /"text" is cut off/],
    ...[601, 602, 603].map((length) => [`text=${packed(gcPause).slice(0, length)}`, incomplete, /"text" is cut off/]),
    ["point=x", invalid, /"point" is "x"/],
    ["seed=abc", invalid, /"seed" is "abc"/],
    ["seed=99999999999999999999", invalid, /"seed" is "9+"/],
    ["at=banana", invalid, /"at" is "banana"/],
    ["at=5", invalid, /"at" is "5"/],
    ["event=-1", invalid, /"event" is "-1"/],
    ...["5", "null", "[null]", "[{}]", '[{"at":1,"action":3}]'].map((value) => [`changes=${encodeURIComponent(value)}`, invalid, /"changes" is .*expected a JSON list/]),
    [`changes=${change.slice(0, -10)}`, incomplete, /"changes" is cut off/],
    [`${scenario}&changes=${change.replace("n1", "n9")}`, invalid, /changes: .*n9/s],
    ["locking/gc-pause", invalid, /write scenario=locking\/gc-pause/],
    ["senario=locking/gc-pause", invalid, /"senario" is not a parameter/],
    ["scenario=locking/gc", invalid, /"scenario" is "locking\/gc"/],
    ["lesson=x", invalid, /"lesson" is "x"/],
    ["seed=1&seed=2", invalid, /"seed" is given twice/],
    ["at=1s&end", invalid, /"at" and "end" cannot be used together/],
    [`${scenario}&point=9`, invalid, /point: /],
    [`${scenario}&mistakes=nothing`, invalid, /^"mistakes": unknown mutant "nothing"/],
    [`${scenario}&beside=9`, invalid, /"beside" is 9/],
    [`${scenario}&event=9999`, invalid, /"event" is 9999, but this run ends/],
    [`${scenario}&at=99s`, invalid, /"at" is 99 s, but this run ends at 120 ms/],
  ]) {
    await goTo(tab, fragment);
    assert.equal(await see(tab, ".trouble h2"), title, fragment);
    assert.match(await see(tab, ".trouble pre"), message);
    assert.equal(await see(tab, "#name"), gcPause.name);
    await tab.evaluate(() => document.querySelector(".trouble .close").click());
  }
  await see(tab, "#clock", "0.120000 s");
  await tab.keyboard.press("Home");
  await seeHash(tab, /^#scenario=locking\/gc-pause&event=\d$/);
  assert.deepEqual(unexpected(troubles), []);
  await close();
});

test("a page that was built for a published address makes links that open there", async (context) => {
  const directory = mkdtempSync(join(tmpdir(), "orrery-published-"));
  const built = join(directory, "orrery.html");
  const server = createServer((request, response) => {
    if (request.url === "/class/?a=1&b=2") response.writeHead(200, { "content-type": "text/html" }).end(readFileSync(built));
    else response.writeHead(404).end();
  }).listen(0, "127.0.0.1");
  context.after(() => {
    server.close();
    rmSync(directory, { recursive: true });
  });
  await once(server, "listening");
  const published = `http://127.0.0.1:${server.address().port}/class/?a=1&b=2`;
  for (const file of ["courses.json", "raft/leader-crash.json"]) cpSync(join("scenarios", file), join(directory, "scenarios", file));
  execFileSync(process.execPath, [join(import.meta.dirname, "../build.js"), dirname(page), join(directory, "scenarios"), built],
    { env: { ...process.env, ORRERY_PUBLISHED: published } });

  // The first is one of the page's scenarios, and the link has to carry the second.
  for (const hash of ["#scenario=raft/leader-crash&at=500ms", `#text=${packed(gcPause)}&point=1&at=10ms`]) {
    const sender = await open(browser, hash, { url: pathToFileURL(built).href });
    await inject(sender.tab, "n1", "Crash");
    await see(sender.tab, ".node.crashed");
    const link = await linkOf(sender.tab);
    assert.ok(link.startsWith(`${published}#`), link);
    const receiver = await open(browser, link.slice(published.length), { url: published });
    await see(receiver.tab, ".card.change", "n1 crashes");
    assert.deepEqual(await moment(receiver.tab), await moment(sender.tab));
    assert.equal(await see(receiver.tab, "#clock"), await see(sender.tab, "#clock"));
    assert.equal(await linkOf(receiver.tab), link);
    assert.deepEqual([...sender.troubles, ...receiver.troubles], []);
    await Promise.all([sender.close(), receiver.close()]);
  }
});
