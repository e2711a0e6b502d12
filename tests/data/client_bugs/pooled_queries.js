// node-pg-pool#85 and #131: 20 queries per second through a pool, with the timeout and error handler of its README.
const { setTimeout: sleep } = require("node:timers/promises");
const Pool = require("pg-pool");

const pool = new Pool({ host: "db", user: "postgres", connectionTimeoutMillis: 1000 });
pool.on("error", (error) => console.log(error.message));
let unsettled = 0;

function onFailure(error) {
  if (!error.message.startsWith("timeout exceeded")) return console.log(error.message);
  // A query may time out beside an idle client if its own client is still connecting, but then the pool counts it.
  const details = { unsettled, idle: pool.idleCount, counted: pool.waitingCount + pool.totalCount - pool.idleCount };
  const holds = details.idle === 0 || unsettled <= details.counted;
  console.log(JSON.stringify({ assert: "always", name: "only a busy pool times out", holds, details }));
}

async function main() {
  for (let i = 0; i < 200; i++) {
    unsettled++;
    pool.query("SELECT quantity FROM stock").catch(onFailure).finally(() => unsettled--);
    await sleep(50);
  }
  process.exit(0);
}
main();
