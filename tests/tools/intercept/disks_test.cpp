// Tests disk faults with unmodified binaries: each fault affects the specified files as documented, and a fuzzing
// campaign finds common file-handling bugs without false positives.
#include <array>
#include <cstdint>
#include <string>
#include <utility>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/support/needs.hpp"
#include "tests/support/pins.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/intercept/printed.hpp"

namespace orrery::tools::programs_test::disks_test {
namespace {

/// Each of its two files gets three sectors, at 0, 2 and 5 s; at 7 s the power fails, with the usual random choices.
Lines on_disk(const std::string& fault, const std::string& more = {}) {
  return printed_by(
      R"({"n1": "exec /usr/bin/python3 -S {cwd}/tests/data/programs/disk.py"})",
      fmt::format(
          R"({{"luck": "quiet", "duration": "8s", "faults": [{}{}{{"at": "7s", "crash": "n1", "for": "1ms"}}]{}}})",
          fault, fault.empty() ? "" : ", ", more));
}
/// From 1 s to 4 s.
Lines under(const std::string& members) { return on_disk(R"({"at": "1s", "for": "3s", )" + members + "}"); }
Lines finding(const char* what) { return {fmt::format("n1: finds {}", what)}; }
constexpr const char* finds_all = "n1: finds 1536 of 1536, 1536 of 1536";

TEST_CASE("syncs take as long as the disk needs, for all files or for some") {
  NEEDS(need::seccomp());
  CHECK(on_disk("") == Lines{finds_all});
  CHECK(under(R"("disk_slow": "n1", "sync": "500ms", "path": "b")") == Lines{"n1: 2 sync b takes 0.5", finds_all});
  CHECK(under(R"("disk_stall": "n1")") == Lines{"n1: 2 sync a takes 2.0", finds_all});
  CHECK(under(R"("disk_stall": "n1", "path": "[b-z]*")") == Lines{"n1: 2 sync b takes 2.0", finds_all});
}

TEST_CASE("a disk that lies does not persist synced data") {
  NEEDS(need::seccomp());
  CHECK(on_disk(R"({"at": "1s", "disk_lie": "n1", "path": "a"})") == finding("512 of 512, 1536 of 1536"));
  CHECK(under(R"("disk_lie": "n1")") == Lines{finds_all});
}

TEST_CASE("a disk fills up through a fault or by reaching its size") {
  NEEDS(need::seccomp());
  CHECK(under(R"("disk_full": "n1", "path": "a")") ==
        Lines{"n1: 2 write a ENOSPC", "n1: finds 1024 of 1024, 1536 of 1536"});
  CHECK(on_disk("", R"(, "disk": {"size": "3000B"})") ==
        Lines{"n1: 5 write b ENOSPC", "n1: finds 1536 of 1536, 1024 of 1024"});
}

TEST_CASE("writes, syncs and reads fail") {
  NEEDS(need::seccomp());
  CHECK(under(R"("disk_error": "n1", "path": "a")") ==
        Lines{"n1: 2 write a EIO", "n1: finds 1024 of 1024, 1536 of 1536"});
  CHECK(under(R"("disk_error": "n1", "calls": "sync", "path": "a")") ==
        Lines{"n1: 2 sync a EIO", "n1: finds 1024 of 1536, 1536 of 1536"});
  CHECK(under(R"("disk_error": "n1", "calls": "read", "path": "b")") == Lines{"n1: 2 read b EIO", finds_all});
}

TEST_CASE("a fault's path may be absolute within the node's directory") {
  NEEDS(need::seccomp());
  NEEDS(need::mounts());
  CHECK(under(R"("disk_error": "n1", "path": "/node/a")") ==
        Lines{"n1: 2 write a EIO", "n1: finds 1024 of 1024, 1536 of 1536"});
}

TEST_CASE("sectors are corrupted, lost and misdirected; disks are wiped") {
  NEEDS(need::seccomp());
  CHECK(on_disk(R"({"at": "6s", "disk_rot": "n1", "records": 2, "path": "b"})") ==
        finding("1536 of 1536, 1534 of 1536"));
  CHECK(on_disk(R"({"at": "6s", "disk_lose": "n1", "path": "a"})") == finding("1024 of 1536, 1536 of 1536"));
  CHECK(on_disk(R"({"at": "6s", "disk_misdirect": "n1", "path": "a"})") == finding("1024 of 1536, 1536 of 1536"));
  CHECK(on_disk(R"({"at": "6s", "disk_wipe": "n1", "path": "a"})") == finding("0 of 0, 1536 of 1536"));
  CHECK(on_disk(R"({"at": "6s", "replace": "n1"})") == finding("512 of 512, 512 of 512"));
}

TEST_CASE("writes to /var are lost like writes to the home directory") {
  NEEDS(need::seccomp());
  NEEDS(need::mounts());
  const std::string node =
      R"({"n1": "cat /var/tmp/a b 2>/dev/null; echo a > /var/tmp/a; sync; echo x > /var/tmp/a; echo b > b; exec sleep 99"})";
  CHECK(printed_by(node, R"({"luck": "quiet", "faults": [{"at": "1s", "crash": "n1", "for": "1s"}]})") ==
        Lines{"n1: a"});
  CHECK(printed_by(node, R"({"faults": [{"at": "1s", "crash": "n1", "lose": "nothing", "for": "1s"}]})") ==
        Lines{"n1: x", "n1: b"});
}

TEST_CASE("file faults are rejected for nodes that keep a journal") {
  const Folder folder;
  const auto trouble = [&](const std::string& fault) {
    return orrery({"validate", folder.write("x.json", R"({"orrery": 1, "name": "x", "duration": "1s",
      "system": {"kind": "raft"}, "faults": [)" + fault + "]}")})
        .err;
  };
  CHECK(has(trouble(R"({"disk_error": "n1"})"), "disk_error applies only to unmodified binaries"));
  CHECK(has(trouble(R"({"disk_full": "n1", "path": "a"})"), "\"path\" applies only to unmodified binaries"));
}

/// The exit status of a campaign over a store: 1, if it has found something.
int campaign(const std::string& store, const std::string& seeds, std::vector<std::string> more = {}) {
  more.insert(more.begin(), {"fuzz", "tests/data/programs/stores.json", "--seeds", seeds, "--jobs", "1",
                             "--max-failures", "1", "--no-shrink", "--set",
                             "system.nodes.n1=exec /usr/bin/python3 -S {cwd}/tests/data/programs/stores.py " + store});
  return orrery(std::move(more)).status;
}

bool is_found(const std::string& store) {
  return pins::find_seed("stores.py " + store, 60, [&](std::uint64_t seed) {
    const int status = campaign(store, fmt::format("{0}..{0}", seed));
    REQUIRE(status <= 1);
    return status == 1;
  });
}

std::vector<std::string> failing_syncs() {
  return {"--fault", R"({"at": "50ms", "disk_error": "n1", "calls": "sync", "for": "50ms"})",
          "--set",   "faults.power.from=400ms",
          "--set",   R"(check=["!defaults", "programs.history"])"};
}

void check_correct_stores(const std::string& seeds) {
  NEEDS(need::seccomp());
  for (const char* store : {"log", "synchronous", "replaced", "segments", "slots", "pointed"}) {
    CAPTURE(store);
    CHECK(campaign(store, seeds) == 0);
  }
  CHECK(campaign("log", seeds, failing_syncs()) == 0);
}

TEST_CASE("correct stores survive the faults of one seed" * tier::slow()) { check_correct_stores("1"); }
TEST_CASE("correct stores survive a campaign" * tier::nightly()) { check_correct_stores("6"); }

TEST_CASE("the same faults find file-handling bugs" * tier::slow()) {
  NEEDS(need::seccomp());
  for (const char* store :
       {"log no-sync", "log sync-before-flush", "log wrong-file-synced", "log sync-file-range",
        "log torn-taken-for-whole", "log torn-tail-stays", "replaced folder-not-synced", "replaced rename-before-data",
        "replaced cut-then-written", "replaced removed-before-rename", "segments new-name-not-synced",
        "slots written-in-place", "slots no-msync", "pointed pointer-before-data"}) {
    CAPTURE(store);
    CHECK(is_found(store));
  }
  CHECK(campaign("log failed-sync-tried-again", "6", failing_syncs()) == 1);
}

}  // namespace
}  // namespace orrery::tools::programs_test::disks_test
