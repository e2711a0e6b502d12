// The event log can be rebuilt from records alone, and is the same from a live run and from its trace.
#include "sim/trace/account.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "algorithms/catalog.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "sim/trace/trace_reader.hpp"
#include "sim/trace/trace_writer.hpp"
#include "sim/world/world.hpp"

namespace orrery::trace::account_test {
namespace {

sim::Plan stormy_plan() {
  constexpr std::string_view text = R"({
    "orrery": 1, "name": "Stormy", "duration": "2s",
    "system": {"kind": "raft", "nodes": 3},
    "network": {"latency": "1ms..5ms", "loss": 0.05, "duplicate": 0.05},
    "workload": [{"id": "kv", "kind": "kv", "clients": 1, "rate": "50/s"}],
    "faults": [{"at": "600ms", "crash": "n1", "for": "200ms"}, {"at": "1s", "isolate": "n2", "for": "200ms"},
               {"at": "1500ms", "pause": "n3", "for": "50ms"}]})";
  return scenario::load("stormy.json", text, catalog()).front();
}

TraceFile trace_of(const sim::Plan& plan) {
  std::string text;
  TraceWriter writer(plan, {"test", 1, {}, showing_of(*plan.system)}, [&](std::string_view line) { text += line; });
  writer.finish(sim::run(plan, 1, &writer));
  return read_trace(text, "trace");
}

/// Passes the records of the run to the given consumer.
void record(const sim::Plan& plan, Detail detail, auto& taker) {
  Recorder recorder(plan, {}, [&](const TraceRecord& each) { taker.add(each); }, {.detail = detail});
  recorder.finish(sim::run(plan, 1, &recorder));
}

std::string words_of(std::uint64_t event, EventKind kind, NodeId node) {
  return fmt::format("{} {} {}", event, name_of(kind), kind == EventKind::fault ? no_node.value : node.value);
}

std::vector<std::string> lines_of(const Account& account) {
  std::vector<std::string> lines;
  for (const Happening& each : account.happenings())
    lines.push_back(
        fmt::format("{} {} {} {}", words_of(each.event, each.kind, each.node), each.before, each.message, each.timer));
  for (const Flight& each : account.sent())
    if (each.kind != nullptr)
      lines.push_back(fmt::format("{} {} {} {} {}", each.kind->type, each.label, each.by, each.arrived, each.lost));
  for (const Told& each : account.told()) lines.push_back(fmt::format("{} {} {}", each.in, each.type, each.label));
  return lines;
}

TEST_CASE("the event log has every event of the world, even those without their own record") {
  struct Events final : sim::Observer {
    std::vector<std::string> seen;
    void on_event(const sim::World& world, const sim::Event& event) override {
      seen.push_back(words_of(world.events(), event.kind, event.node));
    }
  } events;
  const sim::Plan plan = stormy_plan();
  static_cast<void>(sim::run(plan, 1, &events));
  Account account(header_of(plan, {}));
  record(plan, Detail::causes, account);
  std::vector<std::string> told;
  for (const Happening& each : account.happenings()) told.push_back(words_of(each.event, each.kind, each.node));
  CHECK((told == events.seen));
  for (const std::string_view kind : {"start", "arrival", "fault", "deliver", "timer", "durable"})
    CHECK_MESSAGE(std::any_of(told.begin(), told.end(),
                              [&](const std::string& each) { return each.find(kind) != std::string::npos; }),
                  kind);
}

TEST_CASE("the event log of a trace equals that of its run") {
  const sim::Plan plan = stormy_plan();
  const TraceFile trace = trace_of(plan);
  Account of_run(trace.header);
  record(plan, Detail::causes, of_run);
  Account of_trace(trace.header);
  for (const TraceRecord& each : trace.records) of_trace.add(each);
  CHECK(of_run.rounds().size() > 10);
  CHECK((of_run.rounds() == of_trace.rounds()));
  CHECK((lines_of(of_run) == lines_of(of_trace)));
}

}  // namespace
}  // namespace orrery::trace::account_test
