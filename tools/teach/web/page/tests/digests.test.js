// Checks that runs in the browser match the native program bit for bit, using tests/golden/digests.txt.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { launch, open, ownCore } from "./browser.js";

const mostEvents = process.env.ALL === "1" ? 200_000 : 3_000;

/** The first runs of the golden file: {file, variant, sweep, events, digest, outcome}. */
function golden() {
  const lines = readFileSync("tests/golden/digests.txt", "utf8").split("\n").filter((line) => line !== "" && !line.startsWith("#"));
  const runs = new Map();
  for (const line of lines) {
    const [, digest, events, outcome, name] = /^(\S+) (\d+) (\S+) (.*)$/.exec(line);
    const [, file, variant = "", sweep = '""', first] = /^([^#\s]+)(?:#(\S+))?(?: (".*"))? seed \d+(, first run)?$/.exec(name);
    // The line for the first of several runs replaces the line for all of them.
    const key = `${file}#${variant} ${sweep}`;
    if (first !== undefined || !runs.has(key)) runs.set(key, { key, file, variant, sweep: JSON.parse(sweep), events: Number(events), digest, outcome });
  }
  return [...runs.values()].filter((run) => run.events < mostEvents);
}

const browser = await launch();
after(() => browser.close());

test("digests in the browser equal the golden ones", { timeout: 3_600_000 }, async () => {
  const { tab, close } = await open(browser);
  await ownCore(tab);
  const wrong = [];
  const wanted = golden();
  assert.ok(wanted.length > 100);
  for (const file of new Set(wanted.map((run) => run.file))) {
    const points = await tab.evaluate(async (path) => {
      const opened = await globalThis.ask({ do: "open", file: path, text: globalThis.files[path] });
      await globalThis.ask({ do: "close", run: opened.run });
      return opened.points;
    }, file);
    for (const run of wanted.filter((each) => each.file === file)) {
      const point = points.findIndex((each) => each.variant === run.variant && each.sweep === run.sweep);
      const { runs, error } = await tab.evaluate(([path, which]) =>
        globalThis.ask({ do: "digest", file: path, text: globalThis.files[path], point: which }), [file, point]);
      if (runs?.[0]?.digest !== run.digest) wrong.push(`${run.key}: ${error ?? runs[0]?.digest} instead of ${run.digest}`);
    }
  }
  console.log(`${wanted.length - wrong.length} digests agree, ${wrong.length} differ`);
  assert.deepEqual(wrong, []);
  await close();
});
