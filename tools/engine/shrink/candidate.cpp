// Both processes run the same program, so the JSON form of a candidate is private and need not be stable.
#include "tools/engine/shrink/candidate.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "sim/language/text_values.hpp"
#include "sim/language/value_error.hpp"
#include "sim/language/words.hpp"

namespace orrery::tools {
namespace {

auto rank_of(const Candidate& candidate) {
  int tier = 3;
  // A somewhat longer file that needs no seed is better than a shorter one that does.
  if (candidate.needs_no_seed() && candidate.actions() <= 2 * few_steps) tier = 2;
  if (candidate.is_good()) tier = candidate.is_short() ? 0 : 1;
  const std::uint64_t length = candidate.actions() * (candidate.is_rare() ? 2 : 1);
  // A few steps say exactly what happens, whereas one fault leaves the reader to work that out.
  const bool is_explicit = candidate.is_good() && is_list_of_steps(candidate.file) && !has_timed_steps(candidate.file);
  return std::tuple(candidate.others.failing_without_mutants > 0, tier, !is_explicit, length,
                    !candidate.needs_no_seed(), candidate.events());
}

}  // namespace

bool Candidate::is_within(const Shrunk::Size& size) const {
  return events() <= size.events && actions() <= std::max(size.actions, 2 * few_steps);
}

bool Candidate::needs_no_seed() const { return is_quiet(file) || (others.tried > 0 && others.failing == others.tried); }

bool Candidate::is_rare() const {
  return !is_quiet(file) && (others.tried == 0 || 5 * others.failing < 4 * others.tried);
}

bool Candidate::is_good() const {
  return needs_no_seed() && others.failing_without_mutants == 0 && actions() <= few_steps;
}

bool Candidate::is_short() const { return actions() <= few_steps && events() <= events_to_read; }

bool is_better(const Candidate& a, const Candidate& b) { return rank_of(a) < rank_of(b); }

Json json_of(const std::optional<Candidate>& candidate) {
  if (!candidate) return nullptr;
  return Json::array({candidate->file, candidate->seed, candidate->actions(), candidate->events(),
                      candidate->fell.at.count(), candidate->fell.ended.count(), candidate->minimal,
                      candidate->fell.summary.text, candidate->fell.summary.ending,
                      candidate->fell.summary.key_events});
}

std::optional<Candidate> read_candidate(Json json) {
  if (json.is_null()) return std::nullopt;
  const auto time = [&](std::size_t i) { return Duration(json.at(i).get<std::int64_t>()); };
  Fell fell{{json.at(2), json.at(3)}, time(4), time(5), {json.at(7), json.at(8), json.at(9)}};
  return Candidate{std::move(json.at(0)), json.at(1), std::move(fell), json.at(6)};
}

bool is_quiet(const Json& file) { return file.value("randomness", "") == "quiet"; }

bool is_list_of_steps(const Json& file) { return file.value("pace", "") == "steps"; }

bool has_timed_steps(const Json& file) {
  const Json steps = file.value("steps", Json::array());
  return std::any_of(steps.begin(), steps.end(), [](const Json& step) { return step.contains("at"); });
}

std::size_t length_of(const Json& file, const char* list) {
  const auto found = file.find(list);
  return found != file.end() && found->is_array() ? found->size() : 0;
}

std::optional<Duration> duration_in(const Json& object, const std::string& key) {
  const auto found = object.find(key);
  if (found == object.end() || !found->is_string()) return std::nullopt;
  try {
    return sim::parse_duration(found->get<std::string>());
  } catch (const sim::ValueError&) {
    return std::nullopt;
  }
}

Json::json_pointer place_of(const OptionSpec& option) {
  return Json::json_pointer("/system/" + sim::replaced(option.name, ".", "/"));
}

const OptionValue& value_of(const OptionSpec& option, const sim::Plan& plan) {
  const auto written = plan.system_setup.options.find(option.name);
  return written == plan.system_setup.options.end() ? option.standard : written->second;
}

std::string rounded(Duration time, int digits) {
  std::int64_t unit = 1;
  std::int64_t most = 1;
  for (int i = 0; i < digits; ++i) most *= 10;
  while (time.count() / unit >= most) unit *= 10;
  return print_duration(Duration((time.count() + unit / 2) / unit * unit));
}

}  // namespace orrery::tools
