// Measures the page's performance. After tools/web/build, run `node tools/teach/web/page/tests/figures.js` from the
// root. It reports CPU time, so machine load matters little; only the first diagram is timed by the wall clock.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { gzipSync } from "node:zlib";
import { launch, open } from "./browser.js";

const folder = resolve("build-web");
const makeOrrery = createRequire(import.meta.url)(`${folder}/orrery.js`);
const core = await makeOrrery({ wasmBinary: readFileSync(`${folder}/orrery.wasm`) });

function ask(request) {
  const text = JSON.stringify(request);
  const room = core.lengthBytesUTF8(text) + 1;
  const at = core._malloc(room);
  core.stringToUTF8(text, at, room);
  const answer = JSON.parse(core.UTF8ToString(core._orrery_ask(at)));
  core._free(at);
  if (answer.error !== undefined) throw new Error(answer.error);
  return answer;
}

/** This thread's CPU time in milliseconds, at the scheduler's 4 ms resolution. Wall time would include other load. */
const spentSoFar = () => Number(readFileSync("/proc/self/schedstat", "utf8").split(" ")[0]) / 1e6;
function cost(work) {
  const before = spentSoFar();
  work();
  return spentSoFar() - before;
}

const page = readFileSync(`${folder}/orrery.html`);
console.log(`the page: ${(page.length / 1e6).toFixed(2)} MB, ${(gzipSync(page, { level: 9 }).length / 1e6).toFixed(2)} MB packed`);

/** Millions of events per CPU second. */
const rate = (events, milliseconds) => (events / milliseconds / 1000).toFixed(2);
const file = "scenarios/raft/chaos.json";
const seeds = 20;
const chaos = { do: "digest", file, text: readFileSync(file, "utf8") };
ask(chaos);
let events = 0;
const spent = cost(() => {
  for (let seed = 1; seed <= seeds; ++seed) for (const run of ask({ ...chaos, seed }).runs) events += run.events;
});
// The shell's `time` measures the CPU time of the process.
const native = spawnSync("bash", ["-c", `TIMEFORMAT="%U %S"; time build/tools/orrery run ${file} --set runs=${seeds} --json > /dev/null`],
  { encoding: "utf8" }).stderr.trim().split("\n").at(-1).split(" ").reduce((sum, seconds) => sum + 1000 * Number(seconds), 0);
console.log(`${file}, ${seeds} seeds: ${rate(events, spent)} million events a second, the native program ${rate(events, native)}`);

const { run } = ask({
  do: "open",
  text: JSON.stringify({
    name: "Long", duration: "70s", recovery: "2s", system: { kind: "raft", nodes: 5 }, network: { latency: "1ms..5ms" },
    disk: { sync: "0.5ms..2ms" }, workload: [{ id: "kv", kind: "kv", clients: 2, rate: "60/s", mix: { put: 1 } }], check: ["raft"],
  }),
});
let progress;
do progress = ask({ do: "go_on", run, events: 20_000 }); while (progress.ending === undefined);
for (const back of [false, true]) {
  const times = [];
  for (let i = 0; i < 200; ++i) {
    const stop = 1_000 + ((i * 7_919) % 100_000);
    ask({ do: "moment", run, stop });
    times.push(cost(() => ask({ do: "moment", run, stop, by: "event", back })));
  }
  const mean = times.reduce((sum, time) => sum + time, 0) / times.length;
  console.log(`a step ${back ? "back" : "forward"} in ${progress.event} events of 5 Raft servers: ${mean.toFixed(1)} ms on average, ` +
    `the slowest of 200 ${Math.max(...times).toFixed(0)} ms`);
}

const browser = await launch();
await (await open(browser)).close();
for (const [what, address] of [["the first picture", ""], ["the first picture of another scenario", "#scenario=locking/gc-pause"]]) {
  const began = performance.now();
  const { close } = await open(browser, address);
  console.log(`${what} after ${((performance.now() - began) / 1000).toFixed(1)} s`);
  await close();
}
await browser.close();
