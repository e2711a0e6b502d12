// A browser for the tests: Debian's Chromium, or with ORRERY_BROWSER=firefox its Firefox ESR. CHROMIUM and FIREFOX name
// other executables. Neither resolves host names, so they reach only files and servers on 127.0.0.1. Playwright drives
// Chromium. It cannot drive Firefox ESR, so there a tab is Puppeteer's, and tests use it through user.js.
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { deflateRawSync } from "node:zlib";
import { chromium } from "playwright-core";
import puppeteer from "puppeteer-core";

export const page = process.env.ORRERY_PAGE ?? "build-web/orrery.html";
/** A long timeout, for busy machines. */
export const patience = Number(process.env.PATIENCE ?? 60_000);
const isFirefox = process.env.ORRERY_BROWSER === "firefox";
/** The native program, or undefined if it has not been built. */
export const program = [process.env.ORRERY_PROGRAM ?? "build/tools/orrery"].find(existsSync);

const onPath = (name) => execFileSync("sh", ["-c", `command -v ${name}`], { encoding: "utf8" }).trim();

export function launch() {
  if (isFirefox) return puppeteer.launch({
    browser: "firefox", executablePath: process.env.FIREFOX ?? onPath("firefox-esr"), protocolTimeout: 3_600_000,
    extraPrefsFirefox: { "network.dns.disabled": true, "network.proxy.type": 0 },
  });
  return chromium.launch({
    executablePath: process.env.CHROMIUM ?? onPath("chromium"),
    args: ["--disable-gpu", "--disable-background-networking", "--disable-component-update", "--disable-sync", "--no-first-run",
      "--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
  });
}

/** Encodes a scenario for a URL. */
export const packed = (scenario) => deflateRawSync(JSON.stringify(scenario)).toString("base64url");

/** Resolves to the first truthy result of `probe`. */
export async function until(what, probe) {
  for (const end = performance.now() + patience; performance.now() < end; await sleep(100)) {
    const result = await probe();
    if (result) return result;
  }
  throw new Error(`timed out waiting for ${what}`);
}

const viewport = { width: 1400, height: 860 };

async function chromiumTab(browser, options) {
  const context = await browser.newContext({ viewport, acceptDownloads: true, ...options });
  const tab = await context.newPage();
  const download = async (act) => {
    const [saved] = await Promise.all([tab.waitForEvent("download"), act()]);
    return readFileSync(await saved.path(), "utf8");
  };
  return { tab, download, runFirst: (script) => tab.addInitScript(script), close: () => context.close() };
}

async function firefoxTab(browser) {
  const downloadPath = mkdtempSync(join(tmpdir(), "orrery-downloads-"));
  process.once("exit", () => rmSync(downloadPath, { recursive: true }));
  const context = await browser.createBrowserContext({ downloadBehavior: { policy: "allow", downloadPath } });
  const tab = await context.newPage();
  await tab.setViewport(viewport);
  const download = async (act) => {
    const before = readdirSync(downloadPath);
    await act();
    // Firefox makes an empty file, and then replaces it with a complete one that had the extension .part.
    return until("a download", () => {
      const name = readdirSync(downloadPath).find((each) => !before.includes(each) && !each.endsWith(".part"));
      return name !== undefined && readFileSync(join(downloadPath, name), "utf8");
    });
  };
  return { tab, download, runFirst: (script) => tab.evaluateOnNewDocument(script), close: () => context.close() };
}

/**
 * Opens the page and waits until it shows a run or an error. `script` runs first. The visitor is a returning one unless
 * `newcomer` is set. `url` is that of another copy of the page. Page errors and external requests are collected in
 * `troubles`, and `download(act)` resolves to the text of the file that `act` saves.
 */
export async function open(browser, hash = "", { script, newcomer = false, url = pathToFileURL(resolve(page)).href, ...options } = {}) {
  const { tab, download, runFirst, close } = await (isFirefox ? firefoxTab(browser) : chromiumTab(browser, options));
  tab.setDefaultTimeout(patience);
  if (script !== undefined) await runFirst(script);
  if (!newcomer) await runFirst(() => {
    try {
      globalThis.localStorage.setItem("orrery.tour", "offered");
    } catch {
      // A new tab's blank page has no storage.
    }
  });
  const troubles = [];
  tab.on("pageerror", (error) => troubles.push(String(error)));
  tab.on("console", (message) => { if (message.type() === "error") troubles.push(message.text()); });
  tab.on("request", (request) => { if (!/^(file|blob|data):/.test(request.url()) && !request.url().startsWith(url)) troubles.push(request.url()); });
  await tab.goto(url + hash);
  await tab.waitForFunction(() => document.querySelector("#digest:not(:empty), .trouble") !== null);
  return { tab, troubles, download, close };
}

/** `event 120 · 0123abcd...` as the page shows it. */
export async function moment(tab) {
  const [event, digest] = (await tab.$eval("#digest", (each) => each.textContent)).replace("event ", "").split(" · ");
  return { event: Number(event), digest };
}

/** Waits until the page shows a position other than `before`. */
export async function moved(tab, before) {
  await tab.waitForFunction((old) => !document.getElementById("digest").textContent.includes(old), before.digest);
  return moment(tab);
}

/** Starts a second copy of the embedded core. In the page, `ask(request)` queries it and `files` has the scenarios. */
export async function ownCore(tab) {
  await tab.evaluate(async () => {
    const block = (id) => document.getElementById(id).textContent.trim();
    const unpack = (id) => {
      const bytes = Uint8Array.from(atob(block(id)), (letter) => letter.charCodeAt(0));
      return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip")));
    };
    const worker = new Worker(URL.createObjectURL(new Blob([await unpack("worker").text()])));
    worker.postMessage({ core: block("core") });
    globalThis.ask = (request) => new Promise((resolve) => {
      worker.addEventListener("message", ({ data }) => resolve(JSON.parse(data.answer)), { once: true });
      worker.postMessage({ id: 1, request: JSON.stringify(request) });
    });
    globalThis.files = await unpack("scenarios").json();
    await globalThis.ask({ do: "files", files: globalThis.files });
  });
}
