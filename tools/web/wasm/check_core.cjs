// Runs the shortest scenario of each family in the WebAssembly core and compares its digest with the golden one.
// Usage, from the root: node check_core.cjs BUILD_DIRECTORY
const { readFileSync, readdirSync } = require("node:fs");
const { join, resolve } = require("node:path");

/** Every scenario file below `directory`, as [path, text]. */
function scenarioFiles(directory) {
  return readdirSync(directory, { withFileTypes: true }).flatMap((entry) => {
    const path = join(directory, entry.name);
    if (entry.isDirectory()) return scenarioFiles(path);
    return path.endsWith(".json") ? [[path, readFileSync(path, "utf8")]] : [];
  });
}

/** For each directory of scenarios/, the shortest golden run of at least 200 events without variants or sweeps. */
function goldenRuns() {
  const shortest = new Map();
  const lines = readFileSync("tests/golden/digests.txt", "utf8");
  for (const [, digest, events, file, family] of lines.matchAll(/^(\S+) (\d+) \S+ (scenarios\/(\w+)\/[^#\s]+) seed \d+$/gm)) {
    const severalRuns = new RegExp(`${file} seed \\d+, first run`).test(lines);
    if (!severalRuns && Number(events) >= 200 && Number(events) < (shortest.get(family)?.events ?? 20_000))
      shortest.set(family, { file, digest, events: Number(events) });
  }
  return [...shortest.values()];
}

async function main(directory) {
  const core = await require(resolve(directory, "orrery.js"))({ wasmBinary: readFileSync(join(directory, "orrery.wasm")) });
  const ask = (request) => {
    const text = JSON.stringify(request);
    const size = core.lengthBytesUTF8(text) + 1;
    const address = core._malloc(size);
    core.stringToUTF8(text, address, size);
    return JSON.parse(core.UTF8ToString(core._orrery_ask(address)));
  };
  const files = Object.fromEntries(scenarioFiles("scenarios"));
  ask({ do: "files", files });
  const runs = goldenRuns();
  let failed = 0;
  for (const { file, digest } of runs) {
    const answer = ask({ do: "digest", file, text: files[file], point: 0 });
    if (answer.runs?.[0]?.digest === digest) continue;
    failed += 1;
    console.log(`FAILED ${file}: expected ${digest}, got ${answer.error ?? answer.runs?.[0]?.digest}`);
  }
  console.log(`${runs.length - failed} passed, ${failed} failed`);
  process.exitCode = failed > 0 || runs.length === 0 ? 1 : 0;
}

main(process.argv[2]);
