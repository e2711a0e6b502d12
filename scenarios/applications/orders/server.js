// Accepts orders, and commits them to a log file in batches, so that many orders share one fsync.
//
// The bug is an acknowledgment before the commit. A crash loses the batch, although its orders were confirmed. The fix
// responds only after the batch has been synced.
"use strict";
const fs = require("node:fs");
const http = require("node:http");

const log = fs.openSync("orders.log", "a");
fs.fsyncSync(fs.openSync(".", "r")); // makes the file's directory entry durable
let batch = [];

function commit() {
  // Each record begins with a newline, which separates it from a record that a power failure cut short.
  fs.writeSync(log, batch.map(({ order }) => `\n${order}`).join(""));
  fs.fsyncSync(log);
  for (const { committed } of batch) committed();
  batch = [];
}

/** Resolves once the order is durable. */
function save(order) {
  if (batch.length === 0) setTimeout(commit, 100);
  return new Promise((committed) => batch.push({ order, committed }));
}

http.createServer(async (request, response) => {
  if (request.method === "GET") {
    response.end(JSON.stringify(fs.readFileSync("orders.log", "utf8").split("\n")));
    return;
  }
  const saved = save(request.url.replace("/orders/", ""));
  if (process.env.FIXED) await saved; // BUG: without the await, the order is only in memory
  response.end(JSON.stringify("confirmed"));
}).listen(8000);
