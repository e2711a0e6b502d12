// Takes turns on a redis-semaphore mutex, and prints a state record whenever its belief in the lock changes.
// Usage: worker.js REDIS_HOST. LIBRARY names the installed package.
const Redis = require('ioredis');
const {Mutex} = require(process.env.LIBRARY || 'redis-semaphore');

const LEASE_MS = 1000;
const sleep = ms => new Promise(done => setTimeout(done, ms));
const report = (lock, fields) => console.log(JSON.stringify({lock, name: 'L', ...fields}));

class ReportingMutex extends Mutex {
  // Redis starts the lease at some point after the request, so the client can count on it only from the request.
  async reportLease(request) {
    const sent = performance.now();
    const granted = await request();
    if (granted && !this.isDone) report('held', {lease_ms: LEASE_MS - (performance.now() - sent)});
    return granted;
  }
  _acquire() { return this.reportLease(() => super._acquire()); }
  _refresh() { return this.reportLease(() => super._refresh()); }
  reportEnd() {
    if (!this.isDone) report('released');
    this.isDone = true;
  }
}

async function takeTurn(redis) {
  const mutex = new ReportingMutex(redis, 'L', {
    lockTimeout: LEASE_MS,
    refreshInterval: 300,
    acquireAttemptsLimit: 1,
    retryInterval: 150,
    onLockLost: () => mutex.reportEnd(),
  });
  report('waiting');
  while (!await mutex.tryAcquire().catch(() => sleep(150))) continue;
  for (let steps = 4 + Math.random() * 4; steps > 0 && mutex.isAcquired; steps--) await sleep(100);
  mutex.reportEnd();
  await mutex.release().catch(() => {});
}

async function main() {
  const redis = new Redis({host: process.argv[2], keepAlive: 5000}).on('error', () => {});
  while (process.uptime() < 14) {
    await takeTurn(redis);
    await sleep(Math.random() * 1500);
  }
  redis.disconnect();
}

main();
