// Caches prices in memory. A miss is filled from the origin, which invalidates a price when it changes.
//
// The bug is a stale cache fill. If the invalidation overtakes the origin's response, the old price is cached after it
// was invalidated, and stays. The fix does not cache a response if an invalidation has arrived since its request.
"use strict";
const http = require("node:http");

const prices = new Map();
let invalidations = 0;

function fetchPrice(path) {
  return new Promise((resolve, reject) => {
    http.get(`http://origin:8000${path}`, { agent: false }, (response) => {
      let body = "";
      response.on("data", (chunk) => (body += chunk)).on("end", () => resolve(body)).on("error", reject);
    }).on("error", reject);
  });
}

async function priceOf(path) {
  if (prices.has(path)) return prices.get(path);
  const before = invalidations;
  const price = await fetchPrice(path);
  // BUG: without the comparison, a price that has been invalidated in the meantime is cached.
  if (!process.env.FIXED || invalidations === before) prices.set(path, price);
  return price;
}

// GET and DELETE /prices/PRODUCT.
http.createServer((request, response) => {
  if (request.method === "DELETE") {
    invalidations += 1;
    prices.delete(request.url);
    response.end();
    return;
  }
  priceOf(request.url).then((price) => response.end(price), () => response.writeHead(503).end());
}).listen(8000);
