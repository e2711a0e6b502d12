// redis-semaphore: two clients take turns with a mutex, and handle its loss as the library's README shows.
const Redis = require("ioredis");
const { Mutex } = require("redis-semaphore");
const { always, drive, load, log, sleep } = require("./common");

const holders = new Set();

function contender() {
  const client = new Redis({ host: "server", keepAlive: 5000, commandTimeout: 2000 }).on("error", log);
  return async () => {
    const mutex = new Mutex(client, "lock", { refreshInterval: 1000, retryInterval: 200, onLockLost: log });
    await mutex.acquire();
    always("mutual exclusion", ![...holders].some((other) => other.isAcquired));
    holders.add(mutex);
    await sleep(2500);
    holders.delete(mutex);
    await mutex.release();
  };
}

drive(() => load(300, { first: contender(), second: contender() }));
