// Graphile Worker: a producer and a runner. An interrupted job may stay locked for hours, so only new jobs must run.
const { run } = require("graphile-worker");
const { drive, eventually, load, log, retry, sleep } = require("./common");

drive(async () => {
  const done = new Set();
  const taskList = { job: ({ i }) => sleep(200).then(() => void done.add(i)) };
  const runner = await retry(() => run({ connectionString: "postgres://postgres@server", concurrency: 2, taskList }));
  runner.promise.catch(log);
  await load(300, { produce: (i) => runner.addJob("job", { i }) });
  await eventually("the worker resumes", async () => {
    await runner.addJob("job", { i: "last" });
    return done.has("last") ? [] : ["last"];
  });
});
