// ring.js LIBRARY: adds and removes random members, and prints a state record after every one or two changes.
const CACHES = Array.from({ length: 8 }, (_, index) => `10.0.0.${index + 1}:11211`);
const KEYS = Array.from({ length: 200 }, (_, index) => `key${index}`);

// Each returns a ring, and the names of its methods to add a member, remove one, and look up a key.
const libraries = {
  hashring: () => [new (require("hashring"))([]), "add", "remove", "get"],
  ketama: () => [new (require("ketama").HashRing)(), "addNode", "removeNode", "getNode"],
  "consistent-hash": () => [new (require("consistent-hash"))(), "add", "remove", "get"],
  "consistent-hashing": () => [new (require("consistent-hashing"))([]), "addNode", "removeNode", "getNode"],
  "skeleton-rendezvous": () => [new (require("skeleton-rendezvous"))(), "addSites", "removeSites", "findSite"],
};

const [ring, add, remove, get] = libraries[process.argv[2]]();
const members = new Set();

function change() {
  const cache = CACHES[Math.floor(Math.random() * CACHES.length)];
  if (!members.has(cache)) {
    members.add(cache);
    ring[add](cache);
  } else if (members.size > 1) {
    members.delete(cache);
    ring[remove](cache);
  }
}

setInterval(() => {
  change();
  if (Math.random() < 0.5) change();
  const owners = Object.fromEntries(KEYS.map((key) => [key, ring[get](key)]));
  console.log(JSON.stringify({ ring: [...members], owners }));
}, 100);
