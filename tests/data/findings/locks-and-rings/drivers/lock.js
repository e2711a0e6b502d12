// lock.js LIBRARY HOST...: takes turns on a lock, and prints a state record whenever its belief in the lock changes.
// A lease is what the library tells its caller. If it tells nothing, the lease counts from the request.
const LEASE_MS = 1500;
const [library, ...hosts] = process.argv.slice(2);
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const ignore = () => {};

const ioredis = () => hosts.map((host) => new (require("ioredis"))({ host, keepAlive: 5000 }).on("error", ignore));
const nodeRedis = () =>
  Promise.all(hosts.map((host) => require("redis").createClient({ socket: { host } }).on("error", ignore).connect()));

function redlock(manager) {
  return async () => {
    let lock = await manager.acquire(["L"], LEASE_MS);
    const extend = async () => (lock = await lock.extend(LEASE_MS));
    return { until: () => lock.expiration, extend, release: () => (lock.release ?? lock.unlock).call(lock) };
  };
}

// Each returns a function that tries to acquire the lock.
const libraries = {
  redlock: () => redlock(new (require("redlock"))(ioredis(), { retryCount: 0 })),
  sesamecare: () => redlock(new (require("@sesamecare-oss/redlock").Redlock)(ioredis(), { retryCount: 0 })),

  async "redis-kit"() {
    const manager = new (require("@redis-kit/lock").Redlock)(await nodeRedis(), { maxRetryAttempts: 0 });
    return async () => {
      const lock = await manager.acquire("L", LEASE_MS);
      return lock && { until: () => +lock.expirationTime, extend: () => lock.extend(), release: () => lock.release() };
    };
  },

  "redlock-universal"() {
    const { createRedlock, IoredisAdapter } = require("redlock-universal");
    const adapters = ioredis().map((client) => new IoredisAdapter(client));
    const lock = createRedlock({ adapters, key: "L", ttl: LEASE_MS, retryAttempts: 0 });
    return async () => {
      const handle = await lock.acquire();
      return { until: () => handle.acquiredAt + handle.ttl, release: () => lock.release(handle) };
    };
  },

  "redlock-semaphore"() {
    const clients = ioredis();
    const options = { lockTimeout: LEASE_MS, refreshInterval: 0, acquireAttemptsLimit: 1 };
    return async () => {
      const lock = new (require("redis-semaphore").RedlockSemaphore)(clients, "L", 2, options);
      const until = Date.now() + LEASE_MS;
      return (await lock.tryAcquire()) && { permits: 2, until: () => until, release: () => lock.release() };
    };
  },

  async "simple-redis-mutex"() {
    const [client] = await nodeRedis();
    return async () => {
      const until = Date.now() + LEASE_MS;
      const options = { timeout: LEASE_MS, pollingInterval: 200, failAfter: 700 };
      const release = await require("simple-redis-mutex").lock(client, "L", options);
      return { token: release.fencingToken, until: () => until, release };
    };
  },

  "ioredis-lock"() {
    const [client] = ioredis();
    return async () => {
      let until = Date.now() + LEASE_MS;
      const lock = require("@microfleet/ioredis-lock").createLock(client, { timeout: LEASE_MS, retries: 0 });
      await lock.acquire("L");
      async function extend() {
        const sent = Date.now();
        await lock.extend();
        return (until = sent + LEASE_MS);
      }
      return { until: () => until, extend, release: () => lock.release() };
    };
  },
};

const report = (lock, fields) => console.log(JSON.stringify({ lock, name: "L", ...fields }));

async function hold(lock) {
  for (let steps = Math.random() * 3; steps > 0; steps--) {
    report("held", { lease_ms: lock.until() - Date.now(), token: lock.token, permits: lock.permits });
    await sleep(Math.random() * LEASE_MS);
    if (!(await lock.extend?.().catch(ignore))) break;
  }
}

async function main() {
  const acquire = await libraries[library]();
  while (process.uptime() < 12) {
    report("waiting");
    const lock = await acquire().catch(ignore);
    if (lock) await hold(lock);
    report("released");
    if (lock) await lock.release().catch(ignore);
    await sleep(Math.random() * (lock ? 1000 : 400));
  }
  process.exit(0);
}

main();
