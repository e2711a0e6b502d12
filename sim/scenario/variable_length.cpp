// A run is shortened in the document, so that `validate --resolve` and the shrinker see the times that it really has.
#include "sim/scenario/variable_length.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string_view>

#include "sim/language/text_values.hpp"
#include "sim/plan/backend.hpp"

namespace orrery::scenario {
namespace {

std::optional<Duration> fixed_time_in(const JsonValue& object, std::string_view key) {
  const std::optional<Spread> time = time_in(object, key);
  return time && time->is_fixed() ? std::optional(time->first()) : std::nullopt;
}

/// Scales the times before the recovery period. Those within it keep their distance from its start.
struct Compression {
  Duration from;  ///< the start of the recovery period, as written
  Duration to;    ///< REQUIRES: 0 < to <= from

  [[nodiscard]] Duration of(Duration time) const {
    if (time >= from) return time - from + to;
    constexpr std::int64_t parts = 1'000'000;  // time * to would overflow
    const std::int64_t fraction = time / ((from + Duration(parts - 1)) / parts);
    return std::max(to / parts * fraction, std::min(time, Duration(1)));
  }
  [[nodiscard]] Spread of(const Spread& time) const {
    if (time.kind() == Spread::Kind::exponential) return Spread::exponential(of(time.first()));
    if (time.kind() == Spread::Kind::tail) return Spread::tail(of(time.first()), of(time.second()));
    return Spread::uniform(of(time.first()), of(time.second()));
  }
  void apply_to_time(JsonValue& object, std::string_view key) const {
    if (const std::optional<Spread> time = time_in(object, key))
      object.members.value_of(key)->text = sim::text_of(of(*time));
  }
  /// Random faults come closer together, or most would miss a short run. Beyond three times as often, the system hardly
  /// works in between, and fewer bugs are found. Other intervals stay, because they may keep faults from overlapping.
  void apply_to_interval(JsonValue& fault) const {
    const std::optional<Spread> every = time_in(fault, "every");
    if (!every || every->kind() != Spread::Kind::exponential) return;
    const Duration third = std::chrono::ceil<std::chrono::microseconds>(every->first() / 3);
    fault.members.value_of("every")->text = sim::text_of(Spread::exponential(std::max(of(every->first()), third)));
  }
  void apply_within(JsonValue& value) const {
    if (value.is(JsonValue::Kind::object))
      for (const std::string_view time : {"at", "from", "until"}) apply_to_time(value, time);
    for (JsonValue& item : value.items) apply_within(item);
    for (JsonMember& member : value.members) apply_within(member.value);
  }
};

/// Such expectations are written for the longest run.
bool expects_results(const JsonValue& expect) {
  const auto has = [&](std::string_view key) { return given(expect, key) != nullptr; };
  return has("stats") || has("ops") || has("state") || std::ranges::any_of(expect.items, expects_results);
}

bool has_expected_operation(const JsonValue& value) {
  return (given(value, "op") != nullptr && given(value, "expect") != nullptr) ||
         std::ranges::any_of(value.items, has_expected_operation) ||
         std::ranges::any_of(value.members, has_expected_operation, &JsonMember::value);
}

/// A short run may end before a fault's interval has passed or its condition is true. With a "chance", it need not
/// fire.
void make_optional(JsonValue& fault) {
  if (fault.find("chance") == nullptr && (given(fault, "every") != nullptr || given(fault, "when") != nullptr))
    fault.members.push_back({"chance", fault.place, read_json("chance", "1")});
}

bool has_final_jobs(const Binding& binding) {
  const auto has = [&](const char* group) { return !binding.plan.system_setup.added_called(group).empty(); };
  return has("final") || has("probes") || has("suites") ||
         given(*given(binding.root, "system"), "test_commands") != nullptr;
}

/// A run that ends once it has recovered can afford to wait for every time limit.
void make_time_for_limits(Binding& binding) {
  sim::Plan& plan = binding.plan;
  Duration needed = plan.calm;
  const auto need = [&](Duration limit) { needed = std::max(needed, limit + std::chrono::milliseconds(1)); };
  for (const sim::WrittenClaim& claim : plan.written_claims) need(claim.within);
  for (const Binding::KnownClaim& claim : binding.claims) {
    const auto setup = std::ranges::find(plan.claims, claim.name, &sim::ClaimSetup::name);
    if (setup == plan.claims.end())
      need(claim.within);
    else if (!setup->ignored)
      need(setup->within.value_or(claim.within));
  }
  plan.duration += needed - plan.calm;
  plan.calm = needed;
}

/// The limit of "settles" stays, because that property is checked only after its limit.
void add_grace(Binding& binding, Duration grace) {
  sim::Plan& plan = binding.plan;
  plan.grace = grace;
  plan.duration += grace;
  plan.calm += grace;
  for (sim::WrittenClaim& claim : plan.written_claims)
    if (claim.kind == sim::WrittenClaim::Kind::eventually) claim.within += grace;
  for (const Binding::KnownClaim& claim : binding.claims) {
    if (claim.kind != ClaimKind::eventually) continue;
    auto setup = std::ranges::find(plan.claims, claim.name, &sim::ClaimSetup::name);
    if (setup == plan.claims.end()) setup = plan.claims.insert(setup, {claim.name, false, std::nullopt});
    setup->within = setup->within.value_or(claim.within) + grace;
  }
}

}  // namespace

std::optional<Spread> time_in(const JsonValue& object, std::string_view key) try {
  const JsonValue* const value = given(object, key);
  if (value == nullptr || !value->is(JsonValue::Kind::string)) return std::nullopt;
  return sim::parse_spread(value->text, sim::Sign::none);
} catch (const sim::ValueError&) {
  return std::nullopt;
}

std::optional<Duration> written_fault_period(const JsonValue& root) {
  const JsonValue* const duration = given(root, "duration");
  const std::optional<Duration> longest = duration == nullptr ? std::nullopt : fixed_time_in(*duration, "max");
  if (!longest) return std::nullopt;
  return *longest - fixed_time_in(root, "recovery").value_or(Duration(0));
}

void shorten_run(JsonValue& root) {
  const std::optional<Duration> written = written_fault_period(root);
  if (!written) return;
  JsonValue* const duration = root.members.value_of("duration");
  const std::optional<Duration> faults = fixed_time_in(*duration, "faults");
  if (!faults || *faults == Duration(0)) return;
  duration->members.erase("faults");
  const JsonValue* const expect = given(root, "expect");
  if (*faults >= *written || (expect != nullptr && expects_results(*expect)) || has_expected_operation(root)) {
    duration->members.erase("after_recovery");  // some states are reached only late in the recovery period
    return;
  }
  const Compression compression{*written, *faults};
  compression.apply_to_time(*duration, "max");
  for (const std::string_view key : {"faults", "workload", "steps", "per_node"})
    if (JsonValue* const part = root.members.value_of(key)) compression.apply_within(*part);
  if (JsonValue* const list = root.members.value_of("faults"))
    for (JsonValue& fault : list->items) {
      compression.apply_to_interval(fault);
      make_optional(fault);
    }
  root.members.erase("ask");  // the questions and the diagram's time range are about the longest run
  if (JsonValue* const draw = root.members.value_of("draw"))
    for (const std::string_view time : {"from", "to"}) draw->members.erase(time);
}

const JsonValue* length_in(const JsonValue& duration, const Reader& read) {
  if (!duration.is(JsonValue::Kind::object)) return &duration;
  read.check_keys(duration, duration_keys());
  if (const JsonValue* const faults = given(duration, "faults"); faults != nullptr)
    if (read.duration(*faults) == Duration(0)) read.fail(*faults, "the time with faults must be above 0s");
  const JsonValue* const longest = given(duration, "max");
  if (longest == nullptr) read.fail(duration, R"("max" is missing: the length of the longest run, such as "60s")");
  return longest;
}

void bind_variable_end(Binding& binding) {
  const JsonValue* const duration = given(binding.root, "duration");
  if (duration == nullptr) return;
  const auto time_at = [&](std::string_view key) -> std::optional<Duration> {
    const JsonValue* const value = given(*duration, key);
    const std::optional<Duration> time = value == nullptr ? std::nullopt : binding.read.duration(*value);
    if (!time) return std::nullopt;
    if (const bool runs_binaries = sim::backend_of(binding.system).runs_binaries; runs_binaries && key == "grace")
      binding.read.fail(*value, R"(unmodified binaries have no grace period; raise a property's "within" instead)");
    else if (runs_binaries && has_final_jobs(binding))
      binding.read.fail(*value, "final checks, probes, suites and test commands decide when the run ends; remove this");
    else if (std::max(*time, binding.plan.duration) > std::chrono::years(1))
      binding.read.fail(*value, "the times of a run of variable length must be at most a year");
    else if (binding.plan.calm == Duration(0))
      binding.read.warn(value->error(R"(this has no effect without a recovery period ("recovery"))"));
    else
      return time;
    return std::nullopt;
  };
  binding.plan.after_recovery = time_at("after_recovery");
  if (binding.plan.after_recovery) make_time_for_limits(binding);
  if (const std::optional<Duration> grace = time_at("grace")) add_grace(binding, *grace);
}

}  // namespace orrery::scenario
