// GroupMQ: a producer and a worker, with two groups whose jobs must start in order.
const { Queue, Worker } = require("groupmq");
const Redis = require("ioredis");
const { always, checkQueue, drive, log, sleep } = require("./common");

drive(async () => {
  const redis = new Redis({ host: "server", keepAlive: 5000 }).on("error", log);
  const queue = new Queue({ redis, namespace: "jobs", jobTimeoutMs: 5000 });
  const done = new Set();
  const latest = {};
  async function handler({ groupId, data: { i } }) {
    if (!done.has(i)) {
      always("a group's jobs start in order", i > (latest[groupId] ?? -1), { i, latest });
      latest[groupId] = i;
    }
    done.add(i);
    await sleep(400);
  }
  new Worker({ queue, handler, stalledInterval: 5000, cleanupIntervalMs: 5000 }).on("error", log);
  await checkQueue(done, (i) => queue.add({ groupId: `group-${i % 2}`, data: { i } }));
});
