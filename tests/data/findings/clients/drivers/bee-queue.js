// Bee-Queue: a producer, and a worker that checks for stalled jobs.
const Queue = require("bee-queue");
const { checkQueue, drive, log, sleep } = require("./common");

drive(async () => {
  const queue = new Queue("jobs", { redis: { host: "server", socket_initial_delay: 5000 } }).on("error", log);
  await queue.ready();
  const done = new Set();
  queue.process(2, (job) => sleep(200).then(() => void done.add(job.data.i)));
  queue.checkStalledJobs(5000, (error) => error && log(error));
  await checkQueue(done, (i) => queue.createJob({ i }).save());
});
