// node-redis-close.js [--control]: Redis is killed while close() waits for a reply. In the control, it keeps running.
const { createClient } = require("redis");
const { host, isControl, reproduce, sleep, startRedis } = require("./loopback");

const outcome = (promise) => Promise.race([promise.then(() => "resolved", () => "rejected"), sleep(15000, "pending")]);

reproduce(async () => {
  const { port, child } = await startRedis();
  const client = createClient({ socket: { host, port } }).on("error", (error) => console.log("error:", error.message));
  await client.connect();
  const command = outcome(client.blPop("jobs", 1));
  await sleep(200);
  const close = outcome(client.close());
  if (!isControl) child.kill("SIGKILL");
  console.log({ blPop: await command, close: await close });
  return (await close) !== "pending";
});
