// ioredis#2193: a consumer that does not want commands to be sent twice. Each must succeed or fail.
const Redis = require("ioredis");

async function main() {
  const client = new Redis({ host: "redis", autoResendUnfulfilledCommands: false });
  client.on("error", (error) => console.log(error.message));
  for (let i = 0; i < 40; i++) await client.blpop("jobs", 0.2).catch((error) => console.log(error.message));
  process.exit(0);
}
main();
