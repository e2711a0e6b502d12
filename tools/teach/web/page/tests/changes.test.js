// Tests what a user does to a run: injecting faults, enabling seeded bugs, asking why it failed, and saving it.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after, test } from "node:test";
import { launch, moment, open, program, until } from "./browser.js";
import { click, enter, goTo, inject, see, seeHash, seeNo, texts } from "./user.js";

const browser = await launch();
after(() => browser.close());

const leaderCrash = "#scenario=raft/leader-crash";

/** Opens a run in a page that is already loaded, and waits until it shows the end. */
async function goToEnd(tab, hash) {
  await goTo(tab, `${hash}&end`);
  await seeHash(tab, /&event=\d+$/);
}

test("a fault until the end outlasts the recovery period", async () => {
  const { tab, close } = await open(browser, `${leaderCrash}&at=1500ms`);
  await inject(tab, "n1", "Isolate", "");
  await inject(tab, "n2", "Crash");
  await inject(tab, "n4", "Crash");
  await until("the end", async () => {
    await tab.keyboard.press("End");
    return (await texts(tab, ".claims")).length > 0;
  });
  assert.ok(parseFloat(await see(tab, "#clock")) > 3.5);
  assert.equal((await texts(tab, ".node.cut")).length, 1);
  assert.equal((await texts(tab, ".node.crashed")).length, 2);

  await goTo(tab, "#scenario=raft/every-order");
  await seeNo(tab, ".card.change");
  await inject(tab, "n2", "Crash");
  await see(tab, ".node.crashed");
  await inject(tab, "n2", "Restart");
  await seeNo(tab, ".node.crashed");
  await close();
});

test("the opening scenario can be opened again as the first thing that a visitor does", async () => {
  const { tab, close } = await open(browser);
  await click(tab, "#catalogue");
  await click(tab, "#dialog b", "A leader crashes");
  await see(tab, "#clock, .trouble", /^(?!0\.1723)/);
  assert.deepEqual(await texts(tab, "#clock, .trouble"), ["0.990000 s"]);
  await close();
});

test("the winner of an election is not said to have lost it", async () => {
  const { tab, close } = await open(browser, `${leaderCrash}&at=500ms`);
  await inject(tab, "n3", "Crash");
  await click(tab, ".card.change button", "See what happens");
  await see(tab, ".card.change dl");
  await see(tab, ".node.active", "n1");
  assert.deepEqual((await texts(tab, ".card.change button")).filter((text) => text.startsWith("Why")), ["Why n1?"]);
  await close();
});

test("a saved run with changes, a seed or a bug has no questions or expectations that no longer fit", async () => {
  const { tab, download, close } = await open(browser);
  const saved = async (hash) => {
    await goToEnd(tab, hash);
    return download(() => click(tab, "#save"));
  };
  const changes = [{ at: 500e6, action: { crash: "n3", permanent: true } }, { at: 665e6, action: { isolate: "n1", for: "300ms" } }];
  for (const parameter of [`changes=${encodeURIComponent(JSON.stringify(changes))}`, "seed=8", "mistakes=raft.stale_vote_count"]) {
    const text = await saved(`${leaderCrash}&${parameter}`);
    assert.deepEqual(["ask", "teach", "expect", "draw"].filter((key) => key in JSON.parse(text)), []);
    if (program === undefined) continue;
    const report = JSON.parse(execFileSync(program, ["run", "-", "--json"], { input: text, encoding: "utf8" }));
    assert.equal(report.results[0].digest, (await moment(tab)).digest);
  }
  assert.ok("ask" in JSON.parse(await saved("#scenario=locking/gc-pause&point=1")));
  assert.deepEqual(JSON.parse(await saved("#scenario=locking/gc-pause&point=1&seed=2")).expect, { violates: "lock.resource_never_goes_back" });
  assert.match(await download(() => click(tab, "#save-diagram")), /<svg role="img"[^]*VIOLATED/);
  await close();
});

test("a seeded bug leads to a run that shows it: this one, a lesson, or a seed of a swarm test", async () => {
  const { tab, troubles, close } = await open(browser);
  for (const [mutant, address, notes] of [
    ["raft.commit_regress", /^#scenario=raft\/leader-crash&mistakes=raft.commit_regress&/, 0],
    ["raft.commit_old_term", /^#scenario=raft\/figure-8&point=1&/, 1],
    ["raft.no_uptodate_check", /^#scenario=raft\/chaos-full.*&mistakes=raft.no_uptodate_check&/, 1],
  ]) {
    await goTo(tab, leaderCrash);
    await see(tab, "#clock", "0.000000 s");
    await click(tab, "#mistakes");
    await click(tab, "#dialog small", new RegExp(`^${mutant}$`));
    await click(tab, "#dialog .main");
    await see(tab, ".card.broken", "A property is violated");
    await seeHash(tab, address);
    assert.deepEqual(await texts(tab, ".search h2"), Array(notes).fill("This run shows the bug"));
  }
  assert.deepEqual(troubles, []);
  await close();
});

test("a run that passes with a seeded bug offers a search, which can be stopped, and the seed can be set", async () => {
  const { tab, troubles, close } = await open(browser, `${leaderCrash}&mistakes=raft.async_ack_aba&end`);
  await click(tab, ".card.held button", "Find a run that shows the seeded bug");
  await see(tab, ".search", "It did not show in");
  await click(tab, ".search button");
  await seeNo(tab, ".search");
  await enter(tab, "#seed", "8");
  await seeHash(tab, /leader-crash&seed=8&/);
  assert.deepEqual(troubles, []);
  await close();
});

test("a violation is explained by the events that it cites", async () => {
  const { tab, close } = await open(browser);
  for (const [hash, expected] of [
    [`${leaderCrash}&mistakes=raft.truncate_on_stale_ae`, /discards log entr/],
    [`${leaderCrash}&mistakes=raft.commit_regress`, /n2 receives .*leader commit 11.*\n.*n2 receives .*leader commit 10/],
    [`${leaderCrash}&mistakes=raft.vote_not_durable`, /voted for/],
    ["#scenario=locking/gc-pause&point=1", /c1 is paused.*token 34.*token 33/s],
  ]) {
    await goToEnd(tab, hash);
    await click(tab, ".card.broken button", "Why?");
    await see(tab, ".why li");
    const [evidence, ...causes] = await texts(tab, ".why li span");
    await see(tab, ".card.broken", evidence.replace(/^\w+: /, ""));
    assert.match(causes.join("\n"), expected);
    assert.doesNotMatch(causes.join("\n"), /timer/);
  }
  await close();
});
