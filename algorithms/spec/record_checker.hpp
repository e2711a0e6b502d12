// The base of the three specifications. Each rule names the fields that it needs, so that a report can list the rules
// that a run did not check because no record had those fields.
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/process/exploring.hpp"
#include "algorithms/spec/records.hpp"

namespace orrery::spec {

/// The ClaimInfo::needs of every rule: a scenario does not say which records its nodes will report.
inline constexpr std::string_view needs_records = "state-records";

struct Rule {
  ClaimInfo info;
  std::string_view fields;  ///< separated by spaces; it needs all of them
};

[[nodiscard]] constexpr Rule rule(std::string_view name, ClaimKind kind, std::string_view fields,
                                  std::string_view title, std::string_view about, Duration within = {}) {
  return {{.name = name, .kind = kind, .about = about, .within = within, .needs = needs_records, .title = title},
          fields};
}

/// The rules of one kind of system.
class Specification {
 public:
  /// `name` is also that of the group of its properties.
  Specification(std::string_view name, std::vector<Rule> rules);

  [[nodiscard]] std::string_view name() const { return name_; }
  [[nodiscard]] std::span<const Rule> rules() const { return rules_; }
  [[nodiscard]] std::span<const ClaimInfo> properties() const { return properties_; }

 private:
  std::string_view name_;
  std::vector<Rule> rules_;
  std::vector<ClaimInfo> properties_;
};

/// The record in this effect; null if it is anything else.
template <class Record>
[[nodiscard]] const Record* record_in(const Effect& effect) {
  const auto* const observed = std::get_if<Observe>(&effect);
  return observed == nullptr ? nullptr : observed->fact.as<Record>();
}

template <class Record>
[[nodiscard]] bool reports(const Step& step) {
  return std::ranges::any_of(step.effects, [](const Effect& each) { return record_in<Record>(each) != nullptr; });
}

class RecordChecker : public LivenessCitingJudge {
 public:
  [[nodiscard]] std::span<const ClaimInfo> claims() const final { return specification_->properties(); }

  /// A line for each set of missing fields, which names the rules that need them. The `ignored` rules are not listed,
  /// and nothing is if the run had no record of this kind.
  [[nodiscard]] std::vector<std::string> unchecked_rules(const std::set<std::string_view>& ignored) const;

 protected:
  /// `specification` has static storage.
  explicit RecordChecker(const Specification& specification) : specification_(&specification) {}

  /// Call for each field that a record has. `field` has static storage.
  void add_reported(std::string_view field) { reported_.insert(field); }
  [[nodiscard]] bool is_reported(std::string_view field) const { return reported_.contains(field); }
  [[nodiscard]] bool has_records() const { return !reported_.empty(); }

 private:
  const Specification* specification_;
  std::set<std::string_view> reported_;
};

/// Collects RecordChecker::unchecked_rules() from the checkers of a world, as the argument of World::recall().
class UncheckedRules final : public Remembered {
 public:
  explicit UncheckedRules(std::set<std::string_view> ignored) : ignored_(std::move(ignored)) {}

  bool read(const Judge& checker) override;
  void note(std::uint64_t, NodeId, NodeId) override {}

  [[nodiscard]] const std::vector<std::string>& lines() const { return lines_; }

 private:
  std::set<std::string_view> ignored_;
  std::vector<std::string> lines_;
};

}  // namespace orrery::spec
