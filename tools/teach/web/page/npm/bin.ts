// The `orrery` command of the npm package. The WebAssembly code never yields, so it runs in a worker thread, and this
// thread stays free to receive signals.
import { constants } from "node:os";
import { setFlagsFromString } from "node:v8";
import { Worker } from "node:worker_threads";
import { type CommandData, type TerminalText, raisedAt, watchingAt } from "./messages.ts";

/** As in the native program: signals within this time count as one request, because npm and timeout forward theirs. */
const sameRequestMs = 1000;
const internalError = 3;

// By default V8 optimizes so much code that a first PNG takes a second longer.
setFlagsFromString("--wasm-tiering-budget=100000000");

const data: CommandData = { words: process.argv.slice(2), interrupts: new Int32Array(new SharedArrayBuffer(8)) };
// With `stdout` and `stderr`, Node.js leaves this process's own streams in blocking mode.
const worker = new Worker(new URL("command.js", import.meta.url), {
  workerData: data, stdout: true, stderr: true, resourceLimits: { stackSizeMb: 64 },
});
worker.on("message", ({ fd, bytes }: TerminalText) => (fd === 1 ? process.stdout : process.stderr).write(bytes));
worker.on("error", (error) => {
  console.error(`orrery: internal error in orrery: ${error instanceof Error ? error.message : String(error)}`);
  process.exitCode = internalError;
});
worker.on("exit", (status) => { process.exitCode ??= status; });

let firstSignalTime: number | undefined;
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
  process.on(signal, () => {
    firstSignalTime ??= performance.now();
    if (Atomics.load(data.interrupts, watchingAt) === 1 && performance.now() - firstSignalTime < sameRequestMs) {
      Atomics.store(data.interrupts, raisedAt, 1);
      return;
    }
    process.exitCode = 128 + constants.signals[signal];
    // process.exit() would wait for a worker that is blocked in a read.
    process.removeAllListeners(signal);
    process.kill(process.pid, signal);
  });
}
