// graphile-worker-crash.js [--control]: PostgreSQL shuts down while a job runs. In the control, no job is running.
const { once } = require("node:events");
const { run } = require("graphile-worker");
const { host, isControl, reproduce, sleep, startPostgres } = require("./loopback");

reproduce(async () => {
  const { port, child } = await startPostgres();
  const taskList = { job: () => once(child, "exit").then(() => {}) };
  const runner = await run({ connectionString: `postgres://postgres@${host}:${port}`, taskList });
  runner.promise.catch((error) => console.log("runner.promise rejected:", error.message));
  runner.events.on("worker:fatalError", ({ error }) => console.log("worker:fatalError:", error.message));
  await (isControl ? sleep(1000) : Promise.all([once(runner.events, "job:start"), runner.addJob("job")]));
  child.kill("SIGINT");
  await once(child, "exit");
  await sleep(5000);
  console.log("the process survived");
  return true;
});
