// ioredis-wrong-reply.js ioredis|iovalkey [--get] [--control]: a connection breaks between replies to one SUBSCRIBE.
// In the control, it breaks before the first reply.
const { host, isControl, reproduce, startProxy, startRedis } = require("./loopback");
const Redis = require(process.argv[2]);

reproduce(async () => {
  let cuts = 0;
  const port = await startProxy((await startRedis()).port, (data) => {
    const firstReply = "news\r\n:1\r\n";
    if (data.includes(firstReply) && !cuts++) return isControl ? 0 : data.indexOf(firstReply) + firstReply.length;
  });
  const client = new Redis({ host, port }).on("error", (error) => console.log(error.message));
  const names = ["alice", "bob", "carol"];
  for (const name of names) await client.set(name, name);
  const command = process.argv.includes("--get") ? "get" : "ping"; // Only a RESP3 subscriber can send GET.
  client.subscribe("news", "sports");
  const replies = await Promise.all(names.map((name) => client[command](name)));
  names.forEach((name, i) => console.log(command, name, "->", replies[i]));
  return names.every((name, i) => `${replies[i]}`.endsWith(name));
});
