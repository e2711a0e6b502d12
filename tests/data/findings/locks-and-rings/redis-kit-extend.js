// redis-kit-extend.js [--control]: one of three servers stalls for 1.5 s during extend(). In the control, none does.
const { Redlock } = require("@redis-kit/lock");
const { createClient } = require("redis");
const { host, isControl, reproduce, sleep, startRedis } = require("../clients/loopback");

reproduce(async () => {
  const servers = [await startRedis(), await startRedis(), await startRedis()];
  const connect = () => Promise.all(servers.map(({ port }) => createClient({ socket: { host, port } }).connect()));
  const [clients, otherClients] = [await connect(), await connect()];
  const first = await new Redlock(clients).acquire("job", 2000);
  if (!isControl) await clients[2].sendCommand(["CLIENT", "PAUSE", "1500"]);
  const leaseEnded = sleep(2200);
  await first.extend();
  await leaseEnded;
  const second = await new Redlock(otherClients).acquire("job", 2000);
  console.log(`first.isValid: ${first.isValid}, second.isValid: ${second.isValid}`);
  return !(first.isValid && second.isValid);
});
