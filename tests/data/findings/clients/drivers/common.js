// What the drivers share. Times are seconds since the driver's start. Faults end by 40, and a driver must end by 90.
const { setTimeout: sleep } = require("node:timers/promises");

const LOAD_END = 16;
const FAULTS_END = 40;
const DEADLINE = 85;

const until = (time) => sleep(Math.max(0, time - process.uptime()) * 1000);
const log = (error) => console.log("handled:", error.message);

function always(name, holds, details) {
  console.log(JSON.stringify({ assert: "always", name, holds, details }));
}

// Repeats an operation until it succeeds.
async function retry(operation) {
  for (;;) {
    try {
      return await operation();
    } catch (error) {
      log(error);
      await sleep(500);
    }
  }
}

// Runs one loop for each of the named steps, which may fail but must settle. Returns once the faults have ended.
async function load(pauseMs, steps) {
  const pending = new Set(Object.keys(steps));
  const loops = Object.entries(steps).map(async ([name, step]) => {
    for (let i = 0; process.uptime() < LOAD_END; i++) {
      await step(i).catch(log);
      await sleep(pauseMs);
    }
    pending.delete(name);
  });
  await Promise.race([Promise.all(loops), until(DEADLINE)]);
  always("every call settles", !pending.size, [...pending]);
  await until(FAULTS_END);
}

// Asserts that the list that findMissing() returns becomes empty before the deadline.
async function eventually(name, findMissing) {
  for (;;) {
    const missing = await Promise.race([findMissing().catch((error) => [error.message]), sleep(2000, ["no answer"])]);
    if (!missing.length || process.uptime() > DEADLINE) return always(name, !missing.length, missing.slice(0, 5));
    await sleep(2000);
  }
}

// The subscriber must add the channel of each message to the set `received`.
function checkSubscriptions(channels, received, publish) {
  received.clear();
  return eventually("subscriptions resume", async () => {
    const silent = channels.filter((channel) => !received.has(channel));
    await Promise.all(silent.map(publish));
    return silent;
  });
}

// Adds numbered items during and after the faults. The consumer must add each number to the set `done`.
async function checkQueue(done, add, otherSteps = {}) {
  const accepted = [];
  const produce = (i) => add(i).then(() => accepted.push(i));
  await load(300, { produce, ...otherSteps });
  let next = 1000;
  await eventually("the producer resumes", () => produce(next++).then(() => []));
  await eventually("every accepted item is processed", async () => accepted.filter((i) => !done.has(i)));
}

const drive = (main) => main().then(() => process.exit(0));

module.exports = { always, checkQueue, checkSubscriptions, drive, eventually, load, log, retry, sleep };
