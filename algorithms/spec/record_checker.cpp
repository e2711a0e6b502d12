// Rules that lack the same fields share a line, because one more field in the records usually enables several.
#include "algorithms/spec/record_checker.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include <fmt/ranges.h>

namespace orrery::spec {

Specification::Specification(std::string_view name, std::vector<Rule> rules) : name_(name), rules_(std::move(rules)) {
  for (const Rule& each : rules_) properties_.push_back(each.info);
}

std::vector<std::string> RecordChecker::unchecked_rules(const std::set<std::string_view>& ignored) const {
  if (!has_records()) return {};
  std::map<std::vector<std::string_view>, std::vector<std::string_view>> rules_by_missing;
  for (const Rule& each : specification_->rules()) {
    std::vector<std::string_view> missing;
    for (std::string_view rest = each.fields; !rest.empty();) {
      const std::string_view field = rest.substr(0, rest.find(' '));
      rest.remove_prefix(std::min(field.size() + 1, rest.size()));
      if (!is_reported(field)) missing.push_back(field);
    }
    if (!missing.empty() && !ignored.contains(each.info.name)) rules_by_missing[missing].push_back(each.info.name);
  }
  std::vector<std::string> lines;
  lines.reserve(rules_by_missing.size());
  for (const auto& [missing, names] : rules_by_missing)
    lines.push_back(fmt::format("not checked, because no {} record has \"{}\": {}", specification_->name(),
                                fmt::join(missing, "\" or \""), fmt::join(names, ", ")));
  return lines;
}

bool UncheckedRules::read(const Judge& checker) {
  if (const auto* const own = dynamic_cast<const RecordChecker*>(&checker))
    std::ranges::move(own->unchecked_rules(ignored_), std::back_inserter(lines_));
  return true;
}

}  // namespace orrery::spec
