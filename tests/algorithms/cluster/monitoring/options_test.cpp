// Options that contradict each other are refused, with the name of the one that is wrong.
#include "algorithms/cluster/monitoring/protocol/options.hpp"

#include <chrono>
#include <functional>
#include <string>

#include <doctest/doctest.h>

namespace monitoring_options_test {

using namespace orrery;
using namespace orrery::monitoring;
using std::chrono::seconds;

namespace {

std::string refused(const std::function<void(Options&)>& change) {
  Options options;
  change(options);
  try {
    check_options(options);
  } catch (const OptionError& error) {
    return error.option();
  }
  return "taken";
}

}  // namespace

TEST_CASE("the defaults are taken") {
  CHECK(refused([](Options&) {}) == "taken");
}

TEST_CASE("thresholds: leave below soft, soft at most enter") {
  CHECK(refused([](Options& o) { o.cpu.leave = o.cpu.enter; }) == "cpu.leave");
  CHECK(refused([](Options& o) { o.memory_at.leave = {2'000'000'000}; }) == "memory.leave");
  CHECK(refused([](Options& o) { o.disk_at.soft = o.disk_at.leave; }) == "storage.soft");
  CHECK(refused([](Options& o) { o.waiting.soft.parts_per_billion = o.waiting.enter.parts_per_billion + 1; }) ==
        "waiting.soft");
  CHECK(refused([](Options& o) { o.waiting.soft = o.waiting.enter; }) == "taken");
  CHECK(refused([](Options& o) { o.cpu.leave = {-1}; }) == "cpu.leave");
}

TEST_CASE("a weight is above 0 and at most 1, periods are not negative, an interval is not nothing") {
  CHECK(refused([](Options& o) { o.monitor.weight = {0}; }) == "monitor.weight");
  CHECK(refused([](Options& o) { o.monitor.weight = {1'000'000'001}; }) == "monitor.weight");
  CHECK(refused([](Options& o) { o.monitor.weight = {1'000'000'000}; }) == "taken");
  CHECK(refused([](Options& o) { o.monitor.hold = seconds(-1); }) == "monitor.hold");
  CHECK(refused([](Options& o) { o.monitor.hold = seconds(0); }) == "taken");
  CHECK(refused([](Options& o) { o.monitor.grace = seconds(-1); }) == "monitor.grace");
  CHECK(refused([](Options& o) { o.monitor.interval = seconds(0); }) == "monitor.interval");
}

TEST_CASE("damping: reuse below suppress, and a longest time in which one decays to the other") {
  CHECK(refused([](Options& o) { o.damping.suppress = o.damping.reuse; }) == "damping.suppress");
  CHECK(refused([](Options& o) { o.damping.suppress = 0; }) == "taken");
  CHECK(refused([](Options& o) { o.damping.half_life = seconds(0); }) == "damping.half_life");
  CHECK(refused([](Options& o) { o.damping.longest = seconds(16); }) == "damping.longest");  // 750 * 2 < 2000
  CHECK(refused([](Options& o) { o.damping.longest = seconds(1000); }) == "damping.longest");
}

TEST_CASE("a node has room for itself") {
  CHECK(refused([](Options& o) { o.memory.base = o.memory.limit; }) == "memory.base");
  CHECK(refused([](Options& o) { o.memory.restart = seconds(0); }) == "memory.restart");
}

TEST_CASE("what is told as the default is the default, of each metric") {
  const Options standard;
  Options told;
  told.cpu = told.memory_at = told.disk_at = told.waiting = {};
  for (const OptionSpec& spec : option_specs()) spec.store(&told, spec.standard);
  for (const Metric metric : {Metric::cpu, Metric::memory, Metric::disk, Metric::queue}) {
    CHECK(told.of(metric).soft == standard.of(metric).soft);
    CHECK(told.of(metric).enter == standard.of(metric).enter);
    CHECK(told.of(metric).leave == standard.of(metric).leave);
  }
}

}  // namespace monitoring_options_test
