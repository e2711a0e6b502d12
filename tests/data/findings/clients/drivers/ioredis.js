// ioredis.js ioredis|iovalkey: pipelines, transactions, and a subscriber that joins several channels in one call.
const { always, checkSubscriptions, drive, load, log } = require("./common");
const Redis = require(process.argv[2]);

const connect = () => new Redis({ host: "server", keepAlive: 5000 }).on("error", log);
const check = (expected, reply) => always("a call gets its own reply", reply === expected, { expected, reply });

drive(async () => {
  const client = connect();
  const received = new Set();
  const subscriber = connect().on("message", (channel) => received.add(channel));
  const channels = [];
  await load(200, {
    async pipeline(i) {
      const replies = await client[i % 2 ? "multi" : "pipeline"]().echo(`${i}-0`).echo(`${i}-1`).exec();
      replies.forEach(([error, reply], k) => error || check(`${i}-${k}`, reply));
    },
    async subscribe(i) {
      const names = [`chat-${i}`, `typing-${i}`, `presence-${i}`];
      await subscriber.subscribe(...names);
      channels.push(...names);
    },
    async ping(i) {
      check(`ping-${i}`, [await subscriber.ping(`ping-${i}`)].flat().at(-1));
    },
  });
  await checkSubscriptions(channels, received, (channel) => client.publish(channel, "hello"));
});
