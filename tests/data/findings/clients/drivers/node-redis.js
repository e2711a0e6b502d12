// node-redis: a pool with a client-side cache, a subscriber, and short-lived clients that close gracefully.
const { createClient, createClientPool } = require("redis");
const { always, checkSubscriptions, drive, eventually, load, log } = require("./common");

const options = { url: "redis://server", RESP: 3, pingInterval: 5000 };
const connect = () => createClient(options).on("error", log).connect();

drive(async () => {
  const pool = await createClientPool({ ...options }, { maximum: 3, clientSideCache: {} }).on("error", log).connect();
  const subscriber = await connect();
  const received = new Set();
  const channels = [];
  await load(200, {
    async transaction(i) {
      const [, reply] = await pool.multi().set("key", i).echo(`${i}`).exec();
      always("a call gets its own reply", reply === `${i}`, { i, reply });
    },
    read: () => pool.get("key"),
    async subscribe(i) {
      await subscriber.subscribe([`chat-${i}`, `typing-${i}`], (_, channel) => received.add(channel));
      channels.push(`chat-${i}`);
      await subscriber.unsubscribe(`typing-${i}`);
    },
    async close() {
      const client = await connect();
      client.blPop("jobs", 0.3).catch(log);
      await client.close();
    },
  });
  await checkSubscriptions(channels, received, (channel) => pool.publish(channel, "hello"));
  await eventually("the cache is invalidated", async () => {
    await subscriber.set("key", "last");
    return [await pool.get("key")].filter((value) => value !== "last");
  });
  await eventually("the pool does not leak", async () => [pool.clientsInUse].filter(Boolean));
});
