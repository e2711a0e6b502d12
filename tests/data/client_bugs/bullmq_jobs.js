// bullmq#4585: bullmq_jobs.js work, and bullmq_jobs.js audit, which checks that the worker still takes jobs.
const { setTimeout: sleep } = require("node:timers/promises");
const { Queue, Worker } = require("bullmq");

const options = { connection: { host: "redis" } };

async function audit() {
  const job = await new Queue("jobs", options).add("probe", {});
  for (let i = 0; i < 45 && !(await job.isCompleted()); i++) await sleep(1000);
  console.log(JSON.stringify({ assert: "always", name: "the worker takes jobs", holds: await job.isCompleted() }));
  process.exit(0);
}

if (process.argv[2] === "audit") audit();
else new Worker("jobs", async () => {}, options).on("error", (error) => console.log(error.message));
