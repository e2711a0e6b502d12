// bee-queue-crash.js [--control]: the connection breaks during a periodic check for stalled jobs.
// The control passes no callback.
const Queue = require("bee-queue");
const { host, isControl, reproduce, sleep, startProxy, startRedis } = require("./loopback");

reproduce(async () => {
  let checks = 0;
  const cut = (data) => (data.includes("bq:jobs:stallBlock") && ++checks === 2 ? 0 : undefined);
  const port = await startProxy((await startRedis()).port, cut);
  const report = (source) => (error) => error && console.log(source, error.message);
  const queue = new Queue("jobs", { redis: { host, port } }).on("error", report("event:"));
  queue.checkStalledJobs(500, isControl ? undefined : report("callback:")).catch(report("promise:"));
  await sleep(3000);
  console.log("the process survived");
  return true;
});
