// An interval knows the events that began and ended it, and the records are sorted by event.
#include "tools/render/diagrams/views/lock_grants.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <variant>

#include <nlohmann/json.hpp>

#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/sequence/details.hpp"

namespace orrery::diagrams {
namespace {

using GrantTerms = std::map<std::string, std::string>;  // by field

std::vector<const FactObserved*> facts_about_holder(const TraceFile& trace, const Interval& grant,
                                                    std::uint64_t event) {
  std::vector<const FactObserved*> facts;
  for (auto record = std::ranges::lower_bound(trace.records, event, {}, &TraceRecord::event);
       record != trace.records.end() && record->event == event; ++record) {
    const auto* const fact = std::get_if<FactObserved>(&record->what);
    if (fact != nullptr && record->node == grant.by &&
        fact->body.member(trace.header.intervals[grant.kind].whom) == trace.header.nodes[grant.node].name)
      facts.push_back(fact);
  }
  return facts;
}

GrantTerms terms_of(const TraceFile& trace, const Interval& grant) {
  const TraceInterval& kind = trace.header.intervals[grant.kind];
  GrantTerms terms;
  for (const FactObserved* const fact : facts_about_holder(trace, grant, grant.from_event)) {
    if (fact->type != kind.begins || fact->body.member(kind.of) != grant.of) continue;
    const nlohmann::ordered_json body = fact->body.parse();
    for (const auto& [field, value] : body.items())
      if (value.is_string() && field != kind.of && field != kind.whom) terms[field] = value.get<std::string>();
  }
  return terms;
}

}  // namespace

void describe_grants(const TraceFile& trace, std::vector<Interval>& intervals) {
  std::vector<std::pair<Interval*, GrantTerms>> grants;
  std::map<std::string, std::set<std::string>> values;  // by field
  for (Interval& grant : intervals) {
    const TraceInterval& kind = trace.header.intervals[grant.kind];
    if (!kind.truth || kind.ends.empty()) continue;
    for (const auto& [field, value] : grants.emplace_back(&grant, terms_of(trace, grant)).second)
      values[field].insert(value);
    for (const FactObserved* const fact : facts_about_holder(trace, grant, grant.to_event))
      if (grant.last_words.empty() && !fact->label.empty() && fact->type != kind.begins)
        grant.last_words = fact->label + " (" + trace.header.nodes[grant.node].name + ")";
  }
  for (const auto& [grant, terms] : grants) {
    std::vector<std::string> words;
    for (const auto& [field, value] : terms) {
      if (sequence::is_round_duration(value)) words.push_back(joined({field, value}, " "));
      if (values[field].size() > 1 && value.find_first_of("0123456789") == std::string::npos) words.push_back(value);
    }
    grant->words = joined(words);
  }
}

}  // namespace orrery::diagrams
