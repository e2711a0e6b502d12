// sesamecare-redlock-tie.js [--control]: another client has the key on two of four servers. In the control, on three.
const { Redlock } = require("@sesamecare-oss/redlock");
const Redis = require("ioredis");
const { host, isControl, reproduce, sleep, startRedis } = require("../clients/loopback");

reproduce(async () => {
  const clients = [];
  while (clients.length < 4) clients.push(new Redis({ host, port: (await startRedis()).port }));
  for (const client of clients.slice(0, isControl ? 3 : 2)) await client.set("job", "other", "PX", 500);
  const settled = new Redlock(clients).acquire(["job"], 1000).then(() => "resolved", () => "rejected");
  const outcome = await Promise.race([settled, sleep(10000, "still pending after 10 s")]);
  console.log(`acquire() is ${outcome}`);
  return !outcome.includes("pending");
});
