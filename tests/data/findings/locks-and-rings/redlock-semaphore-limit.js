// redlock-semaphore-limit.js [--control]: three clients each lack the connection to a different one of three servers.
// In the control, they all lack the same one.
const Redis = require("ioredis");
const { RedlockSemaphore } = require("redis-semaphore");
const { host, isControl, reproduce, startRedis } = require("../clients/loopback");

reproduce(async () => {
  const servers = [await startRedis(), await startRedis(), await startRedis()];
  let holders = 0;
  for (const index of [0, 1, 2]) {
    const clients = servers.map(({ port }) => new Redis({ host, port }));
    await clients[isControl ? 0 : index].quit();
    if (await new RedlockSemaphore(clients, "jobs", 2, { acquireTimeout: 500 }).tryAcquire()) holders++;
  }
  console.log(`${holders} clients hold a semaphore whose maxCount is 2`);
  return holders <= 2;
});
