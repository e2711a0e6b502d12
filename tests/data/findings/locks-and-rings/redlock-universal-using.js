// redlock-universal-using.js [--control]: one of three servers does not respond. In the control, all do.
// All options have their defaults, so this takes up to 45 s.
const Redis = require("ioredis");
const { createRedlock, IoredisAdapter } = require("redlock-universal");
const { host, isControl, reproduce, sleep, startRedis } = require("../clients/loopback");

reproduce(async () => {
  const servers = [await startRedis(), await startRedis(), await startRedis()];
  const connect = () => servers.map(({ port }) => new IoredisAdapter(new Redis({ host, port })));
  const [first, second] = [connect(), connect()].map((adapters) => createRedlock({ adapters, key: "job" }));
  if (!isControl) servers[2].child.kill("SIGSTOP");
  const start = Date.now();
  const log = (text) => console.log(`${((Date.now() - start) / 1000).toFixed(1)} s: ${text}`);
  const contender = sleep(30500).then(() => second.acquire());
  return first.using(async (signal) => {
    log("the first client enters its routine");
    const handle = await contender.catch(() => null);
    log(`the second client ${handle ? "has" : "does not get"} the lock; signal.aborted is ${signal.aborted}`);
    return !handle || signal.aborted;
  });
});
