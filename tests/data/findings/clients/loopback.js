// Real servers and a TCP proxy on the loopback interface, for the reproductions. The servers end with this process.
const { execFileSync, spawn } = require("node:child_process");
const { once } = require("node:events");
const fs = require("node:fs");
const net = require("node:net");
const os = require("node:os");
const { setTimeout: sleep } = require("node:timers/promises");

const host = "127.0.0.1";
const isControl = process.argv.includes("--control");
const cwd = fs.mkdtempSync(`${os.tmpdir()}/reproduction-`);
process.on("exit", () => fs.rmSync(cwd, { recursive: true, force: true, maxRetries: 5 }));

const output = (program, args, options) => execFileSync(program, args, { encoding: "utf8", ...options }).trim();

async function listen(server) {
  await once(server.listen(0, host), "listening");
  return server.address().port;
}

// Starts a server on a free port, and waits until its output matches `ready`.
async function start(program, argsForPort, ready, options) {
  const probe = net.createServer();
  const port = await listen(probe);
  await once(probe.close(), "close");
  const child = spawn(program, argsForPort(port), { cwd, ...options });
  process.prependListener("exit", () => child.kill("SIGKILL"));
  await new Promise((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => ready.test(text) && resolve());
    child.on("exit", () => reject(new Error(`${program} did not start`)));
  });
  return { port, child };
}

const startRedis = () => start("redis-server", (port) => ["--bind", host, "--port", port], /Ready to accept/);

// Without a configuration file, Mosquitto 2 listens on the loopback interface only.
const startMosquitto = () => start("mosquitto", (port) => ["-p", port], /version \S+ running/);

function startPostgres() {
  const bin = output("pg_config", ["--bindir"]);
  const uid = process.getuid() || Number(output("id", ["-u", "postgres"])); // PostgreSQL does not run as root.
  fs.chownSync(cwd, uid, -1);
  output(`${bin}/initdb`, ["-D", "data", "-U", "postgres", "--auth", "trust", "--no-sync"], { cwd, uid });
  const args = (port) => ["-D", "data", "-h", host, "-p", port, "-k", ""];
  return start(`${bin}/postgres`, args, /ready to accept/, { uid });
}

// Returns the proxy's port. If cut(data) returns a number, only that many bytes pass and the connection is closed.
function startProxy(port, cut) {
  function forward(from, to) {
    from.on("error", () => {}).on("close", () => to.end());
    from.on("data", (data) => {
      const length = cut(data);
      to.write(data.subarray(0, length));
      if (length !== undefined) from.destroy();
    });
  }
  const proxy = net.createServer((client) => {
    const server = net.connect(port, host);
    forward(client, server);
    forward(server, client);
  });
  return listen(proxy);
}

// Exits with status 0 if main() reports correct behavior, and with 1 if it does not.
const reproduce = (main) => main().then((isCorrect) => process.exit(isCorrect ? 0 : 1));

module.exports = { host, isControl, reproduce, sleep, startMosquitto, startPostgres, startProxy, startRedis };
