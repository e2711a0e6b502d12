// consistent-hash-add.js [--control]: replaces a node. The control looks up a key between the two calls.
const ConsistentHash = require("consistent-hash");

const ring = new ConsistentHash().add("a").add("b");
ring.remove("a");
if (process.argv.includes("--control")) ring.get("key");
ring.add("c");
console.log("the nodes are", ring.getNodes());
