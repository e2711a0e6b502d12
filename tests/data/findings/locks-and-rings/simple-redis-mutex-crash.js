// simple-redis-mutex-crash.js [--control]: the connection breaks while lock() tries to acquire the lock.
// The control calls tryLock() instead.
const { createClient } = require("redis");
const { lock, tryLock } = require("simple-redis-mutex");
const { host, isControl, reproduce, startProxy, startRedis } = require("../clients/loopback");

reproduce(async () => {
  let attempts = 0;
  const cut = (data) => (data.includes("lock-job") && ++attempts === 1 ? 0 : undefined);
  const port = await startProxy((await startRedis()).port, cut);
  const client = await createClient({ socket: { host, port } }).on("error", () => {}).connect();
  await (isControl ? tryLock : lock)(client, "job").catch((error) => console.log("caught:", error.message));
  console.log("the process survived");
  return true;
});
