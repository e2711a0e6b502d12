// `obligations` has the counts, from which the other keys follow.
#include "tools/engine/verdict/tally_json.hpp"

#include <algorithm>
#include <stdexcept>
#include <vector>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "sim/plan/doubts.hpp"
#include "tools/base/console/text.hpp"
#include "tools/engine/verdict/migration/levels.hpp"

namespace orrery::tools {
namespace {

template <class Enum>
Enum enum_at(const trace::Json& object, const char* key) {
  const auto word = object.at(key).get<std::string>();
  if (const std::optional<Enum> value = value_named<Enum>(word)) return *value;
  throw std::out_of_range(fmt::format(R"("{}" is no valid value of "{}")", word, key));
}

trace::Json seed_json(const ObligationTally& obligation) {
  return obligation.seed ? trace::Json(*obligation.seed) : trace::Json();
}

trace::Json obligation_json(const ListedObligation& each) {
  trace::Json json{{"id", each.id},
                   {"state", word_of(each.state)},
                   {"met", each.met},
                   {"runs_met", each.runs_met},
                   {"runs_unmet", each.runs_unmet}};
  if (each.runs_met > 0 && each.runs_unmet == 0) return json;
  json["unmet"] = {{"level", word_of(each.level)}, {"name", each.doubt.name},     {"kind", word_of(each.doubt.kind)},
                   {"reason", each.doubt.reason},  {"advice", each.doubt.remedy}, {"can_dismiss", each.can_dismiss},
                   {"cause", each.cause},          {"seed", seed_json(each)},     {"file", each.file}};
  return json;
}

ObligationTally read_obligation(const trace::Json& json) {
  ObligationTally each{json.at("met"), json.at("runs_met"), json.at("runs_unmet")};
  if (!json.contains("unmet")) return each;
  const trace::Json& unmet = json.at("unmet");
  each.level = stored_level(unmet.at("level"));
  each.doubt = {unmet.at("name"), enum_at<DoubtKind>(unmet, "kind"), unmet.at("reason"), unmet.at("advice")};
  each.can_dismiss = unmet.at("can_dismiss");
  each.cause = unmet.at("cause");
  if (!unmet.at("seed").is_null()) each.seed = unmet.at("seed").get<std::uint64_t>();
  each.file = unmet.at("file");
  return each;
}

bool is_also_a_warning(const ListedObligation& each) {
  return each.runs_unmet > 0 && each.doubt.kind != DoubtKind::no_evidence && each.doubt.name != sim::doubts::fault.name;
}

}  // namespace

trace::Json doubt_json(const ListedObligation& obligation) {
  const Doubt& doubt = obligation.doubt;
  return {{"name", doubt.name},
          {"kind", word_of(doubt.kind)},
          {"reason", doubt.reason},
          {"remedy", sim::full_remedy(doubt, obligation.can_dismiss)},
          {"runs", obligation.runs_unmet},
          {"seed", seed_json(obligation)},
          {"file", obligation.file},
          {"id", obligation.id},
          {"cause", obligation.root_cause}};
}

std::map<std::string, std::uint64_t> warnings_and_doubts(const Tally& tally) {
  std::map<std::string, std::uint64_t> all = tally.warnings;
  for (const ListedObligation& each : tally.listed(ObligationState::open))
    if (is_also_a_warning(each)) all[each.doubt.reason] += each.runs_unmet;
  return all;
}

void add_tally_json(const Tally& tally, trace::Json& object) {
  object["verdict"] = word_of(tally.verdict());
  object["strict"] = true;
  object["evidence"] = {{"faults_fired", tally.evidence.faults_fired},
                        {"operations_succeeded", tally.evidence.operations_succeeded},
                        {"checks_after_fault", tally.evidence.checks_after_fault},
                        {"passing_runs", tally.passing_runs},
                        {"runs_with_evidence", tally.runs_with_evidence}};
  std::vector<ListedObligation> open = tally.listed(ObligationState::open);
  sort_stably(open, {}, [](const ListedObligation& each) { return each.doubt.name; });
  object["doubts"] = trace::Json::array();
  for (const ListedObligation& each : open) object["doubts"].push_back(doubt_json(each));
  object["obligations"] = trace::Json::array();
  for (const ListedObligation& each : tally.listed()) object["obligations"].push_back(obligation_json(each));
}

void read_tally_json(const trace::Json& object, Tally& tally) {
  if (object.contains("warnings")) object.at("warnings").get_to(tally.warnings);
  const trace::Json& evidence = object.at("evidence");
  tally.evidence = {evidence.at("faults_fired"), evidence.at("operations_succeeded"),
                    evidence.at("checks_after_fault")};
  tally.passing_runs = evidence.at("passing_runs");
  tally.runs_with_evidence = evidence.at("runs_with_evidence");
  for (const trace::Json& json : object.value("obligations", trace::Json::array())) {
    const ListedObligation each{read_obligation(json), json.at("id"), enum_at<ObligationState>(json, "state"), {}};
    // What is about the result as a whole may not hold for a merged one.
    if (each.level == ObligationLevel::waived || each.runs_unmet > 0)
      tally.obligations[each.id] = static_cast<const ObligationTally&>(each);
    if (each.state != ObligationState::open || !is_also_a_warning(each)) continue;
    if (const auto copy = tally.warnings.find(each.doubt.reason); copy != tally.warnings.end())
      if (copy->second -= std::min(copy->second, each.runs_unmet); copy->second == 0) tally.warnings.erase(copy);
  }
}

}  // namespace orrery::tools
