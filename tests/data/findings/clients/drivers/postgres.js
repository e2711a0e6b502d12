// postgres.js: transactions, cursors, LISTEN, and logical replication from a persistent slot.
const postgres = require("postgres").default;
const { always, checkQueue, checkSubscriptions, drive, log, retry, sleep } = require("./common");

drive(async () => {
  const sql = postgres({ host: "server", user: "postgres", max: 3, keep_alive: 5, slot: "events" });
  await sql`CREATE TABLE events (i integer, part integer); CREATE PUBLICATION alltables FOR ALL TABLES`.simple();
  const done = new Set();
  const received = new Set();
  const channels = ["orders", "users"];
  await retry(() => sql.subscribe("insert:events", ({ i }) => done.add(i), () => console.log("subscribed"), log));
  for (const name of channels) {
    await retry(() => sql.listen(name, () => received.add(name), () => console.log("listening"), log));
  }
  const insert = (i) =>
    sql.begin(async (transaction) => {
      await transaction`INSERT INTO events VALUES (${i}, 1)`;
      await sleep(100);
      await transaction`INSERT INTO events VALUES (${i}, 2)`;
    });
  await checkQueue(done, insert, {
    async cursor(i) {
      const rows = [];
      for await (const [row] of sql`SELECT ${i}::integer AS i FROM generate_series(1, 3)`.cursor()) {
        rows.push(row.i);
        await sleep(100);
      }
      always("a cursor returns all its rows or throws", `${rows}` === `${[i, i, i]}`, { i, rows });
    },
  });
  await checkSubscriptions(channels, received, (channel) => sql.notify(channel, "hello"));
  const halves = await retry(() => sql`SELECT i FROM events GROUP BY i HAVING count(*) <> 2`);
  always("a transaction is atomic", !halves.length, halves);
});
