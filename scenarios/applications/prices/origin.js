// Stores the price of each product in a file. A change is acknowledged once the cache has dropped the old price.
"use strict";
const fs = require("node:fs");
const http = require("node:http");

const directory = fs.openSync(".", "r");

function store(product, price) {
  const file = fs.openSync("next", "w");
  fs.writeSync(file, price);
  fs.fsyncSync(file);
  fs.closeSync(file);
  fs.renameSync("next", product);
  fs.fsyncSync(directory);
}

function load(product) {
  return fs.existsSync(product) ? fs.readFileSync(product, "utf8") : "10";
}

// GET /prices/PRODUCT and PUT /prices/PRODUCT/PRICE.
http.createServer((request, response) => {
  const [, , product, price] = request.url.split("/");
  if (request.method === "GET") {
    response.end(load(product));
    return;
  }
  store(product, price);
  http.request(`http://cache:8000/prices/${product}`, { method: "DELETE", agent: false })
    .on("response", (invalidated) => invalidated.resume() && response.end(price))
    .on("error", () => response.destroy())
    .end();
}).listen(8000);
