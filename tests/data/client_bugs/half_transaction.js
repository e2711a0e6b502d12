// porsager/postgres#1216: half_transaction.js sell, and half_transaction.js audit. A transaction writes two rows, and
// waits for other work in between. The control has node-postgres instead of postgres.js.
const { setTimeout: sleep } = require("node:timers/promises");

const options = { host: "db", user: "postgres", max: 2 };

function withPostgresJs() {
  const sql = require("postgres")(options);
  return (body) => sql.begin((inside) => body((text) => inside.unsafe(text)));
}

function withNodePostgres() {
  const pool = new (require("pg").Pool)(options).on("error", () => {});
  pool.on("connect", (client) => client.on("error", () => {}));
  return async (body) => {
    const client = await pool.connect();
    try {
      await client.query("BEGIN");
      const result = await body(async (text) => (await client.query(text)).rows);
      await client.query("COMMIT");
      client.release();
      return result;
    } catch (error) {
      client.release(error);
      throw error;
    }
  };
}

const transaction = process.env.LIBRARIES.endsWith("control") ? withNodePostgres() : withPostgresJs();

async function sell(till) {
  for (let i = 0; i < 20; i++) {
    await transaction(async (query) => {
      await query(`INSERT INTO sales VALUES ('first ${till}${i}', ${till}${i})`);
      await sleep(500);
      await query(`INSERT INTO sales VALUES ('second ${till}${i}', ${till}${i})`);
    }).catch((error) => sleep(50, error.message).then(console.log));
  }
}

async function audit() {
  const halves = await transaction((query) => query("SELECT min(id) FROM sales GROUP BY remaining HAVING count(*) = 1"));
  console.log(JSON.stringify({ assert: "always", name: "a transaction is atomic", holds: !halves.length, details: halves }));
}

(process.argv[2] === "audit" ? audit() : Promise.all([sell(1), sell(2)])).then(() => process.exit(0));
