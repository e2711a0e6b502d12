// pg-boss: a producer, and a worker that is woken by LISTEN/NOTIFY. Interrupted jobs expire and are retried.
const { PgBoss } = require("pg-boss");
const { checkQueue, drive, log, retry, sleep } = require("./common");

drive(async () => {
  const boss = new PgBoss({
    connectionString: "postgres://postgres@server",
    max: 3,
    query_timeout: 10000,
    useListenNotify: true,
    schedule: false,
    superviseIntervalSeconds: 10,
    monitorIntervalSeconds: 10,
  }).on("error", log);
  await retry(() => boss.start());
  await retry(() => boss.createQueue("jobs", { notify: true, expireInSeconds: 5, retryLimit: 20 }));
  const done = new Set();
  const handler = (jobs) => sleep(200).then(() => jobs.forEach((job) => done.add(job.data.i)));
  await retry(() => boss.work("jobs", { batchSize: 20, notifyPollingIntervalSeconds: 5 }, handler));
  await checkQueue(done, (i) => boss.send("jobs", { i }));
});
