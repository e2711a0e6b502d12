// bullmq#648: a producer and a worker. An error from Redis must not end the worker's loop.
const { setTimeout: sleep } = require("node:timers/promises");
const { Queue, Worker } = require("bullmq");

const options = { connection: { host: "redis" } };
const log = (error) => console.log(error.message);

// A probe job would not identify this bug, because half-open connections also stall jobs, even in the control.
class ObservedWorker extends Worker {
  run() {
    return super.run().catch((error) => {
      console.log(JSON.stringify({ assert: "unreachable", name: "the worker loop ends", details: error.message }));
    });
  }
}

async function main() {
  new ObservedWorker("jobs", async (job) => console.log("ran", job.id), options);
  const queue = new Queue("jobs", options).on("error", log);
  for (let i = 0; i < 30; i++) {
    queue.add("job", {}).catch(log);
    await sleep(i < 20 ? 500 : 5000);
  }
  process.exit(0);
}
main();
