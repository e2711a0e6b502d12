// The frame of a plan: what it is called, how long it runs and with which seeds.
#include <algorithm>
#include <chrono>
#include <limits>

#include <fmt/format.h>

#include "sim/run/run.hpp"
#include "sim/scenario/binding.hpp"
#include "sim/scenario/meant_values.hpp"
#include "sim/scenario/variable_length.hpp"

namespace orrery::scenario {
namespace {

using Kind = JsonValue::Kind;

constexpr std::int64_t kMostRuns = 10'000'000;

/// A text, or a list of some.
void check_words(const Reader& read, const JsonValue& value) {
  if (!value.is(Kind::array)) return (void)read.text(value, "a string, or a list of strings");
  for (const JsonValue& item : value.items) (void)read.text(item, "a string");
}

void check_display_names(const Reader& read, const JsonValue& value) {
  if (!value.is(Kind::object)) return read.fail_expected(value, R"(an object such as {"c1": "Client 1"})");
  for (const JsonMember& member : value.members)
    if (!member.value.is(Kind::null)) (void)read.text(member.value, "the name to show");
}

/// An object whose values mean nothing to a run: its keys are known, and their values of the right kind.
void check_remarks(const Reader& read, const JsonValue& object, std::span<const Keyword> keys) {
  if (!read.object(object)) return;
  read.check_keys(object, keys);
  for (const JsonMember& member : object.members) {
    const Keyword* key = find_keyword(keys, member.key);
    if (key == nullptr || member.value.is(Kind::null)) continue;
    if (key->value == Value::duration)
      (void)read.duration(member.value);
    else if (key->value == Value::count)
      (void)read.count(member.value, 1, std::numeric_limits<std::int32_t>::max());
    else if (key->value == Value::whole)
      (void)read.count(member.value, 0, std::numeric_limits<std::uint8_t>::max());
    else if (key->value == Value::flag)
      (void)read.flag(member.value);
    else if (key->value == Value::text)
      (void)read.text(member.value, "a string");
    else if (key->value == Value::display_names)
      check_display_names(read, member.value);
    else
      check_words(read, member.value);
  }
}

void check_version(const Binding& binding) {
  const JsonValue* version = given(binding.root, "orrery");
  if (version == nullptr || version->as_integer() == 1) return;
  if (version->is(Kind::number))
    binding.read.fail(*version, fmt::format("unsupported format version {}; expected 1", shown(*version)));
  else
    binding.read.fail_expected(*version, "the format version, the number 1", meant_number(*version, false));
}

/// Parts that mean nothing to a run are checked for their type only.
void check_bystanders(const Binding& binding) {
  const JsonValue& root = binding.root;
  for (const char* key : {"$schema", "note"})
    if (const JsonValue* value = given(root, key)) (void)binding.read.text(*value, "a string");
  if (const JsonValue* value = given(root, "origin")) (void)binding.read.object(*value);
  if (const JsonValue* value = given(root, "teach")) check_remarks(binding.read, *value, teach_keys());
  if (const JsonValue* value = given(root, "draw")) check_remarks(binding.read, *value, draw_keys());
  if (const JsonValue* value = given(root, "explore")) check_remarks(binding.read, *value, explore_keys());
  if (const JsonValue* value = given(root, "shrink")) check_remarks(binding.read, *value, shrink_keys());
  check_version(binding);
}

void bind_pace(Binding& binding) {
  const JsonValue* pace = given(binding.root, "pace");
  if (pace == nullptr) return;
  if (pace->is(Kind::string) && pace->text == "steps")
    binding.plan.steps_only = true;
  else if (!pace->is(Kind::string) || pace->text != "timed")
    binding.read.fail_expected(*pace, "\"timed\" or \"steps\"");
  if (binding.plan.steps_only && given(binding.root, "steps") == nullptr)
    binding.read.fail(*pace, "\"pace\": \"steps\" requires a list of \"steps\"");
}

void bind_times(Binding& binding) {
  const JsonValue& root = binding.root;
  sim::Plan& plan = binding.plan;
  if (const JsonValue* written = given(root, "duration")) {
    const JsonValue* value = length_in(*written, binding.read);
    if (const auto duration = value == nullptr ? std::nullopt : binding.read.duration(*value)) {
      if (*duration <= Duration(0)) binding.read.fail(*value, "the duration must be above 0s");
      plan.duration = *duration;
    }
  } else if (given(root, "stop") != nullptr || plan.steps_only) {
    plan.duration = Duration::max();
  } else {
    binding.read.fail(root,
                      "\"duration\" is missing (or \"stop\", a condition that ends the run, or \"pace\": \"steps\")");
  }
  if (const JsonValue* value = given(root, "recovery"))
    if (const auto calm = binding.read.duration(*value)) {
      if (plan.duration > Duration(0) && *calm >= plan.duration)
        binding.read.fail(*value, fmt::format("the recovery period (\"recovery\") must be shorter than the run, {}",
                                              sim::text_of(plan.duration)));
      plan.calm = *calm;
    }
}

}  // namespace

void check_frequency(const Binding& binding, const Reader& read, const JsonValue& value, Duration interval,
                     Duration span, std::size_t sources) {
  // A longer run may be meant to end early, by "stop" or --until, or to get a higher limit with --events.
  constexpr Duration span_max = std::chrono::minutes(1);
  if (interval <= Duration(0) || binding.plan.steps_only) return;
  span = std::clamp(std::min(span, binding.plan.duration), Duration(0), span_max);
  const std::uint64_t events = static_cast<std::uint64_t>(span / interval) * sources;
  if (const std::uint64_t limit = sim::RunLimits().events; events > limit)
    read.fail(value, fmt::format("this is too frequent: up to {} times in {}, but a run is limited to {} events",
                                 events, sim::text_of(span), limit));
}

void bind_frame(Binding& binding) {
  const JsonValue& root = binding.root;
  sim::Plan& plan = binding.plan;
  check_bystanders(binding);
  if (const JsonValue* origin = given(root, "origin")) {
    const JsonValue* claim = origin->find("claim");
    plan.is_minimized = origin->find("actions") != nullptr;
    plan.is_saved_failure =
        plan.is_minimized || origin->find("violates") != nullptr || (claim != nullptr && claim->text != "stuck");
  }
  if (const JsonValue* value = given(root, "name"))
    plan.name = binding.read.text(*value, "a human-readable name").value_or("");
  else
    binding.read.fail(root, "\"name\" is missing");
  if (const JsonValue* value = given(root, "about")) plan.about = binding.read.text(*value, "a string").value_or("");
  if (const JsonValue* value = given(root, "seed"))
    if (const auto seed = binding.read.count(*value, 0, std::numeric_limits<std::int64_t>::max()))
      plan.seed = static_cast<std::uint64_t>(*seed);
  if (const JsonValue* value = given(root, "runs"))
    if (const auto runs = binding.read.count(*value, 1, kMostRuns)) plan.runs = static_cast<std::uint32_t>(*runs);
  if (const JsonValue* value = given(root, "randomness")) {
    if (value->is(Kind::string) && (value->text == "seed" || value->text == "quiet"))
      plan.quiet = value->text == "quiet";
    else
      binding.read.fail_expected(*value, "\"seed\" or \"quiet\"");
  }
  bind_pace(binding);
  bind_times(binding);
}

}  // namespace orrery::scenario
