// A declared variable that the scenario does not set has a default that is unknown here.
#include "tools/engine/shrink/load.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>

#include "sim/driver/scenario_driver.hpp"
#include "sim/language/words.hpp"
#include "sim/world/world.hpp"
#include "tools/engine/shrink/candidate.hpp"

namespace orrery::tools {
namespace {

Json::json_pointer variable_named(const Json& name) {
  return Json::json_pointer("/system/environment") / name.get<std::string>();
}

std::string variable_text(const Json& file, const Json& name) {
  const Json value = file.contains(variable_named(name)) ? file.at(variable_named(name)) : Json("");
  return value.is_string() ? value.get<std::string>() : value.dump();
}

/// The loader rejects a property whose time limit outlasts the run, which includes the time for the final checks.
void leave_time_for_properties(Json& file) {
  constexpr Duration default_timeout = std::chrono::seconds(30);
  for (const Json& check : file.value("check", Json::array()))
    if (const std::optional<Duration> within = duration_in(check, "within");
        within && *within > duration_in(file["system"], "final_timeout").value_or(default_timeout))
      file["system"]["final_timeout"] = print_duration(*within);
}

}  // namespace

PhaseObserver::PhaseObserver(const sim::Plan& plan)
    : drivers_(plan.system_setup.added_called("drivers")), final_checks_(plan.system_setup.added_called("final")) {}

void PhaseObserver::on_send(const sim::World& world, sim::SendId, sim::Link link, const Message&, sim::SendId) {
  if (!times_.load_start && sim::contains(drivers_, link.from)) times_.load_start = world.now();
  on_activity(world, link.from);
}

void PhaseObserver::on_fact(const sim::World& world, NodeId node, const Message&) { on_activity(world, node); }

void PhaseObserver::on_activity(const sim::World& world, NodeId node) {
  times_.setup_end = sim::faults_of(world).setup_time();
  times_.fault_origin = sim::faults_of(world).origin();
  if (!times_.final_start && world.now() > times_.setup_end && sim::contains(final_checks_, node))
    times_.final_start = world.now();
}

Json declared(const Json& file, const char* key) {
  const Json all = file.value("shrink", Json());
  return all.is_object() ? all.value(key, Json()) : Json();
}

Json with_load_until(Json file, Duration end, const PhaseTimes& times) {
  using std::chrono::seconds;
  const seconds lasting = std::max(std::chrono::ceil<seconds>(end - times.setup_end), seconds(1));
  for (const Json& name : declared(file, "seconds"))
    if (const std::string text = variable_text(file, name);
        text.empty() || lasting.count() < sim::number_in<std::int64_t>(text).value_or(0))
      file[variable_named(name)] = std::to_string(lasting.count());
  // The setup must finish within `duration` too.
  constexpr Duration unit = std::chrono::milliseconds(100);
  const Duration needed = std::max(end - times.setup_end, times.setup_end);
  const Duration duration = (needed / unit + 1) * unit + duration_in(file, "recovery").value_or(Duration(0));
  if (declared(file, "duration") == true && duration < duration_in(file, "duration")) {
    file["duration"] = print_duration(duration);
    leave_time_for_properties(file);
  }
  return file;
}

std::vector<LowerValues> lower_values(const Json& file) {
  constexpr std::int64_t sharp_cut = 16;
  constexpr std::int64_t count_if_unset = 3;  // so that 1 and 2 are tried
  std::vector<LowerValues> all;
  for (const Json& name : declared(file, "lists")) {
    const std::string list = variable_text(file, name);
    LowerValues& each = all.emplace_back(LowerValues{variable_named(name)});
    for (const std::string_view word : sim::words_in(list, ", ")) each.values.emplace_back(word);
  }
  for (const Json& name : declared(file, "counts")) {
    const std::string text = variable_text(file, name);
    const std::int64_t count = text.empty() ? count_if_unset : sim::number_in<std::int64_t>(text).value_or(0);
    LowerValues& each = all.emplace_back(LowerValues{variable_named(name), {}, count > sharp_cut});
    for (const std::int64_t divisor : {sharp_cut, sharp_cut / 4, sharp_cut / 8})
      if (count > 1) each.values.push_back(std::to_string((count - 1) / divisor + 1));
  }
  return all;
}

}  // namespace orrery::tools
