// ioredis#800: requests arrive at a steady rate, and each reads values of 100 B to 100 kB in one pipeline.
const { setTimeout: sleep } = require("node:timers/promises");
const Redis = require("ioredis");

const log = (error) => console.log(error.message);
const client = new Redis({ host: "redis" }).on("error", log);
const sizes = [100, 1000, 10000, 100000];

async function read() {
  const replies = await client.pipeline(sizes.map((size) => ["get", `page-${size}`])).exec();
  const holds = replies.every(([error, value], i) => error || value?.length === sizes[i]);
  const details = replies.map(([error, value]) => error?.message ?? value?.length);
  console.log(JSON.stringify({ assert: "always", name: "a pipeline gets its own replies", holds, details }));
}

async function main() {
  for (const size of sizes) await client.set(`page-${size}`, "x".repeat(size));
  for (let i = 0; i < 50; i++) {
    read().catch(log);
    await sleep(200);
  }
  process.exit(0);
}
main();
