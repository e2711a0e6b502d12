// node-redis#1764: a publisher and a subscriber. A subscriber that reconnects must become ready again.
const { setTimeout: sleep } = require("node:timers/promises");
const { createClient } = require("redis");

const log = (error) => console.log(error?.message);
const publisher = createClient({ url: "redis://redis" }).on("error", log);
const subscriber = publisher.duplicate().on("error", log);

async function main() {
  let ready = false;
  subscriber.on("ready", () => (ready = true)).on("reconnecting", () => (ready = false));
  await Promise.all([publisher.connect(), subscriber.connect()]);
  await subscriber.subscribe("news", (message) => console.log("received", message));
  for (let i = 0; i < 60; i++) {
    publisher.publish("news", `message ${i}`).catch(log);
    await sleep(1000);
  }
  console.log(JSON.stringify({ assert: "always", name: "the subscriber becomes ready again", holds: ready }));
  process.exit(0);
}
main();
