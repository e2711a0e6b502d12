// node-redis-parser#11: a cache client writes and reads values of 100 B to 100 kB.
const { setTimeout: sleep } = require("node:timers/promises");
const { promisify } = require("node:util");

function onError(error) {
  const holds = !error.message.includes("Protocol error");
  console.log(JSON.stringify({ assert: "always", name: "replies can be parsed", holds, details: error.message }));
}

const client = require("redis").createClient({ host: "redis" }).on("error", onError);
const [get, set] = [client.get, client.set].map((method) => promisify(method).bind(client));

async function main() {
  for (let i = 0; i < 50; i++) {
    const size = 100 * 10 ** (i % 4);
    await get(`page-${size}`).then((value) => value ?? set(`page-${size}`, "x".repeat(size))).catch(onError);
    await sleep(200);
  }
  process.exit(0);
}
main();
