// Installs build-web/orrery_npm.tgz outside the checkout, as a user would, and compares it with the native program: ORRERY,
// or build/tools/orrery. Run it from the root, with `node --test`.
import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { after, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import { buildSync } from "esbuild";
import { launch } from "../tests/browser.js";

const archive = resolve("build-web/orrery_npm.tgz");
const native = resolve(process.env.ORRERY ?? "build/tools/orrery");
const home = mkdtempSync(join(tmpdir(), "orrery npm é-"));
const at = (...parts) => join(home, ...parts);
after(() => rmSync(home, { recursive: true }));
writeFileSync(at("package.json"), "{}");
execFileSync("npm", ["install", "--ignore-scripts", "--no-audit", "--no-fund", archive, "markdown-it", "@marp-team/marp-cli"], { cwd: home, stdio: "pipe" });
const packaged = at("node_modules/.bin/orrery");
const require = createRequire(at("package.json"));
const { default: plugin } = await import(pathToFileURL(require.resolve("orrery-sim/markdown-it")));

function run(program, words, options = {}) {
  const { status, stdout, stderr } = spawnSync(program, words, { argv0: "orrery", cwd: home, encoding: "utf8", maxBuffer: 1e9, ...options });
  return { status, stdout, stderr };
}

/** Runs both programs, and compares all that they print and the file that they write, except for times and the build. */
function assertSame(words, file, options) {
  const [expected, actual] = [native, packaged].map((program) => {
    if (file !== undefined) rmSync(at(file), { force: true });
    const all = { ...run(program, words, options), file: file === undefined ? "" : readFileSync(at(file), "utf8") };
    return Object.values(all).join("\n---\n").replaceAll(/"(wall_\w+|events_per_s|commit|compiler)": .*|(?<=events, in ).*|orrery \d\S* \(.*?\)/g, "");
  });
  assert.equal(actual, expected, words.join(" "));
}

const scenario = '{\n  "orrery": 1, "name": "Crash", "duration": "1s",\n  "system": {"kind": "raft", "nodes": 3},\n' +
  '  "faults": [{"at": "500ms", "crash": "n1"}]\n}\n';

test("the package is small, and has no install script", () => {
  assert.ok(statSync(archive).size < 10e6);
  assert.equal(JSON.parse(readFileSync(at("node_modules/orrery-sim/package.json"))).scripts, undefined);
});

test("the quick scenarios have their golden digests", (context) => {
  const { status, stdout } = spawnSync("python3", ["tools/dev/golden_digests.py", packaged, "--quick"], { encoding: "utf8" });
  assert.equal(status, 0, stdout);
  context.diagnostic(stdout.trim().split("\n").at(-1));
});

test("output and statuses are those of the native program", () => {
  writeFileSync(at("bad.json"), scenario.replace('"n1"', '"n9"'));
  for (const line of ["run leader-crash", "run gc-pause --json", "run gc-pause#unfenced --expect pass", "run bad.json", "run missing.json",
    "run leader-crash --sed 1", "validate bad.json --json", "validate gc-pause --resolve", "validate gc-pause --sheets", "describe redlock",
    "list mutants --system redlock", "list scenarios scenarios/locking", "draw --help", "draw leader-crash -o no/such.svg"])
    assertSame(line.split(" "));
  assertSame(["run", "leader-crash", "-q", "--trace", "t.jsonl"], "t.jsonl");
  assertSame(["run", "leader-crash", "-q", "--history", "h.jsonl"], "h.jsonl");
  writeFileSync(at("t.jsonl.gz"), gzipSync(readFileSync(at("t.jsonl"))));
  assertSame(["draw", "t.jsonl.gz", "--as", "mermaid", "-o", "a.mmd"], "a.mmd");
  assertSame(["run", "-"], undefined, { input: scenario });
});

test("line ends, encodings and file names make no difference", () => {
  mkdirSync(at("a b"));
  writeFileSync(at("a b/é.json"), `\ufeff${scenario.replaceAll("\n", "\r\n")}`, "utf16le");
  assertSame(["run", "a b/é.json"]);
  assert.match(run("bash", ["-c", '"$0" run <(cat "a b/é.json") --trace /dev/stdout | cat', packaged]).stdout, /^passed\n +scenario +Crash/m);
});

test("Windows paths are converted in both directions, and JSON is not", async () => {
  const [{ text }] = buildSync({ entryPoints: ["tools/teach/web/page/npm/paths.ts"], write: false }).outputFiles;
  const { windowsPaths } = await import(`data:text/javascript,${encodeURIComponent(text)}`);
  for (const [given, seen, opened] of [["C:\\a b\\c.json", "/C:/a b/c.json", "C:/a b/c.json"], ["..\\c.json", "../c.json", "../c.json"],
    ["\\\\host\\share\\c", "/UNC:/host/share/c", "//host/share/c"], ["\\\\?\\D:\\", "/D:/", "D:/"]]) {
    assert.equal(windowsPaths.argument(given), seen);
    assert.equal(windowsPaths.toHost(seen), opened);
  }
  assert.equal(windowsPaths.argument("--output=D:\\a.svg"), "--output=/D:/a.svg");
  assert.equal(windowsPaths.argument('name="a\\nb"'), 'name="a\\nb"');
});

const subjectOf = {
  "space-time": "gc-pause#fenced", sequence: "leader-crash", requests: "binaries.jsonl", past: "gc-pause#unfenced", cone: "gc-pause#fenced --event 9",
  divergence: "gc-pause#fenced gc-pause#unfenced", storyboard: "leader-crash", log: "leader-crash", timeline: "leader-crash", lock: "gc-pause#fenced",
  load: "leader-crash", performance: "leader-crash", metrics: "disk-fills", waits: "deadlock-two-locks", membership: "swim-suspicion-refute",
  failover: "decided-by-raft", history: "gc-pause#fenced", states: "leader-crash", links: "leader-crash", ring: "ring-join-leave#ring",
  sweep: "leader-crash --sweep network.loss=0,0.1 --y messages.sent", cdf: "leader-crash --set runs=3 --x messages.sent",
};

test("every view has the native program's text, and draws as SVG", () => {
  run(native, ["run", resolve("tests/outside/unsynced-counter.json"), "--trace", "binaries.jsonl"]);
  const help = /--view NAME.*\n([^]*?)\n {2}--/.exec(run(packaged, ["draw", "--help"]).stdout)[1];
  assert.deepEqual(help.match(/(?<=^ +)[\w-]+(?=:)/gm), Object.keys(subjectOf));
  for (const [view, subject] of Object.entries(subjectOf)) {
    const [expected, actual] = [native, packaged].map((program) => {
      const { status, stderr } = run(program, ["draw", ...subject.split(" "), "--view", view, "-o", `${view}.svg`]);
      assert.equal(status, 0, stderr);
      return readFileSync(at(`${view}.svg`), "utf8").match(/(?<=>)[^<]+(?=<\/text>)/g).sort();
    });
    assert.deepEqual(actual, expected, view);
  }
});

test("a PNG is as large as the native one, and a character without a font is reported", () => {
  const [expected, actual] = [native, packaged].map((program) => {
    assert.equal(run(program, ["run", "gc-pause#fenced", "--diagram", "a.png"]).status, 0);
    const png = readFileSync(at("a.png"));
    assert.equal(png.toString("latin1", 1, 4), "PNG");
    return png.readUInt32BE(16);
  });
  assert.ok(Math.abs(actual - expected) <= 2, `${actual} pixels wide, expected ${expected}`);
  assert.match(run(packaged, ["draw", "gc-pause#fenced", "--rename", "c1=锁", "-o", "a.png"]).stderr, /fonts for PNG lack 锁;/);
});

test("what needs the native program says so", () => {
  const commands = run(native, ["--help"]).stdout.match(/(?<=^ {2})[a-z]+(?= {2})/gm);
  const others = commands.filter((name) => !["run", "draw", "validate", "list", "describe"].includes(name));
  assert.ok(others.includes("fuzz"));
  for (const line of [...others, "run redis-power", "draw leader-crash -o a.pdf", "run leader-crash --run-time 1s", "run leader-crash --stop-at 3"]) {
    const { status, stderr } = run(packaged, line.split(" "));
    assert.equal(status, 2, line);
    assert.match(stderr, /needs the native program/, line);
  }
});

test("a directory skips the scenarios that need the native program, and is undecided", () => {
  mkdirSync(at("mixed"));
  writeFileSync(at("mixed/raft.json"), scenario);
  cpSync("tests/outside/unsynced-counter.json", at("mixed/binaries.json"));
  const { status, stderr } = run(packaged, ["run", "mixed"]);
  assert.equal(status, 4, stderr);
  assert.match(stderr, /binaries.json: skipped: the system programs needs the native program/);
});

test("an interrupted run ends with status 130, and leaves no temporary file", async () => {
  mkdirSync(at("interrupted"));
  const child = spawn(packaged, ["run", "leader-crash", "--set", "duration=100h", "--trace", "t.jsonl"], { cwd: at("interrupted"), stdio: "ignore" });
  const exited = once(child, "exit");
  while (child.exitCode === null && !readdirSync(at("interrupted")).some((name) => statSync(at("interrupted", name)).size > 0)) await setTimeout(50);
  child.kill("SIGINT");
  assert.deepEqual(await exited, [130, null]);
  assert.deepEqual(readdirSync(at("interrupted")), []);
});

const render = (text, options, path = at("talk.md")) => require("markdown-it")().use(plugin, options).render(text.replaceAll("\n", "\r\n"), { path });
const block = (text, info = "") => `# Title\n\n\`\`\`orrery ${info}\n${text}\`\`\`\n`;

test("the plug-in draws a block, and shows an error as text with its line", () => {
  const svg = (html) => atob(/base64,([^"]+)"/.exec(html)[1]);
  const html = render(block(scenario.replace("Crash", "<b onload=\\\"x\\\">"), "--rename 'n2=Node two' --footer on"));
  assert.match(svg(html), /Node two[^]*seed/);
  assert.doesNotMatch(html, /<b |onload="/);
  assert.match(render(block(scenario.replace('"n1"', '"<i>"'))), /<pre class="orrery-error".*talk\.md:7:\d+: \/faults\/0\/crash: .*&lt;i&gt;/s);
  assert.throws(() => render(block(scenario, "--view nope"), { throwOnError: true }), /talk\.md:3: .*nope/);
  assert.match(render(block(scenario), { timeoutMs: 1 }), /talk\.md:3: not drawn within 1 ms/);
  assert.match(render("```json\n{}\n```\n"), /class="language-json"/);
});

test("with VitePress's environment, an error has the real file and line, and is hidden from Vue", () => {
  const content = block(scenario.replace('"n1"', '"{{ 6*7 }}"'));
  writeFileSync(at("real.md"), `---\ntitle: t\n---\n${content}`);
  const html = require("markdown-it")().use(plugin).render(content, { path: at("rewritten/a.md"), realPath: at("real.md"), content });
  assert.match(html, /<pre [^>]*v-pre.*real\.md:10:\d+: .*6\*7/s);
});

test("an error's column counts the prefixes of a list and a quote", () => {
  const column = (prefix) =>
    Number(/talk\.md:7:(\d+):/.exec(render(block(scenario.replace('"n1"', '"n9"')).replaceAll(/^(?=.)/gm, prefix)))[1]);
  assert.equal(column("> "), column("") + 2);
  assert.equal(column(">   > "), column("") + 6);
});

test("the plug-in reports what a diagram leaves out", (context) => {
  const { mock } = context.mock.method(console, "warn", () => undefined);
  const warnings = (text) => {
    mock.resetCalls();
    assert.match(render(text), /<img/);
    return mock.calls.map((call) => call.arguments[0]).join("\n");
  };
  assert.equal(warnings(block(scenario)), "");
  assert.match(warnings(block(scenario.replace('"faults"', '"variants": {"a": {}, "b": {}, "c": {}}, "faults"'))), /talk\.md:3: note: .*not drawn: .*#c/);
  assert.match(warnings(block("", "leader-crash --view sequence --pages 2")), /talk\.md:3: note: 2 pages/);
});

test("the plug-in rejects bad options, and flags that ask for other output", () => {
  assert.throws(() => render("", { timeout: 1 }), /unknown option "timeout"; expected .*timeoutMs/);
  assert.throws(() => render("", { flags: "--theme dark" }), /"flags": expected an array/);
  for (const flags of ["--help", "-o a.png", "--as=mermaid"])
    assert.throws(() => render(block(scenario, flags), { throwOnError: true }), /talk\.md:3: \S+ does not apply to a block/);
  assert.throws(() => render(block(scenario), { throwOnError: true }, at("gone/talk.md")), /talk\.md:3: .*gone: no such directory/);
});

test("the example deck has three diagrams that fit their slides in Chromium", async () => {
  cpSync(at("node_modules/orrery-sim/example"), home, { recursive: true });
  const { status, stderr } = run(at("node_modules/.bin/marp"), ["--no-stdin", "--template", "bare", "slides.md"]);
  assert.equal(status, 0, stderr);
  const browser = await launch();
  try {
    const tab = await browser.newPage();
    await tab.goto(pathToFileURL(at("slides.html")).href);
    const fits = await tab.$$eval("img.orrery", (images) => images.map((image) =>
      image.naturalWidth > 500 && image.getBoundingClientRect().bottom <= image.closest("section").getBoundingClientRect().bottom));
    assert.deepEqual(fits, [true, true, true], stderr);
  } finally {
    await browser.close();
  }
});
