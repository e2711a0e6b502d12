const assert = require("node:assert");
const { describe, it, before } = globalThis.describe ? globalThis : require("node:test");

describe("accounts", () => {
  it("passes", () => {});
  it("password reset", function reset() {
    assert.strictEqual(90, 100);
  });
});

describe("notes", () => {
  before(() => new Promise((_, reject) => require("node:net").connect(1, "127.0.0.1").on("error", reject)));
  it("lists notes", () => {});
});
