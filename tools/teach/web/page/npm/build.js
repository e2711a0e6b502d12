// Assembles the npm package in WASM_DIRECTORY/npm, from the root of the tree: build.js WASM_DIRECTORY
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

const [wasm] = process.argv.slice(2);
const here = (path) => fileURLToPath(new URL(path, import.meta.url));
const out = (...parts) => join(wasm, "npm", ...parts);
rmSync(out(), { recursive: true, force: true });

const bundle = { bundle: true, packages: "external", platform: "node", format: "esm", target: "node26", outdir: out("bin") };
await build({ ...bundle, entryPoints: { orrery: here("bin.ts") }, banner: { js: "#!/usr/bin/env node" } });
await build({ ...bundle, entryPoints: { command: here("command.ts"), "markdown-it": here("markdown_it.ts") } });
cpSync(join(wasm, "orrery-node.js"), out("bin/orrery-node.cjs"));
cpSync(join(wasm, "orrery-node.wasm"), out("bin/orrery-node.wasm"));
cpSync("scenarios", out("share/orrery/scenarios"), { recursive: true, filter: (path) => !["pictures", "__pycache__"].includes(basename(path)) });
cpSync(here("example"), out("example"), { recursive: true });
cpSync("tools/docs/how-to/use-npm-and-markdown.md", out("README.md"));

mkdirSync(out("fonts"));
const fonts = execFileSync("dpkg-query", ["--listfiles", "fonts-liberation", "fonts-liberation2", "fonts-dejavu-core"], { encoding: "utf8" }).split("\n");
// resvg sets a whole line in the fallback font if that font covers it, so DejaVu keeps only what Liberation may lack.
const kept = { "LiberationSans-Regular": "*", "LiberationSans-Bold": "*", "LiberationSans-Italic": "*", "LiberationSans-BoldItalic": "*", DejaVuSans: "2000-2BFF" };
for (const [name, unicodes] of Object.entries(kept)) {
  const file = out("fonts", `${name}.ttf`);
  execFileSync("/usr/bin/python3", ["-m", "fontTools.subset", fonts.findLast((path) => path.endsWith(`/${name}.ttf`)),
    `--unicodes=${unicodes}`, "--no-hinting", "--layout-features=kern", "--name-IDs=*", `--output-file=${file}`], { stdio: "pipe" });
}
for (const path of fonts.filter((each) => each.endsWith("/copyright") && existsSync(each)))
  cpSync(path, out("fonts", `${basename(dirname(path))}.copyright`));
writeFileSync(out("fonts/charsets.txt"), execFileSync("fc-query", ["--format=%{charset} ", ...Object.keys(kept).map((name) => out("fonts", `${name}.ttf`))]));

const { devDependencies } = JSON.parse(readFileSync(here("../package.json"), "utf8"));
writeFileSync(out("package.json"), JSON.stringify({
  name: "orrery-sim",
  version: readFileSync(join(wasm, "version"), "utf8"),
  description: "Runs and draws scenarios of distributed systems, on the command line and in Markdown",
  private: true,  // npm refuses to publish it until the owner has chosen a license
  type: "module",
  bin: { orrery: "bin/orrery.js" },
  exports: { "./markdown-it": "./bin/markdown-it.js" },
  engines: { node: ">=26" },
  dependencies: Object.fromEntries(["@resvg/resvg-wasm", "@viz-js/viz"].map((name) => [name, devDependencies[name]])),
}, null, 2));
const packed = execFileSync("npm", ["pack", "--silent"], { cwd: out(), encoding: "utf8" }).trim();
renameSync(out(packed), join(wasm, "orrery_npm.tgz"));
