// A property counts as checked once it has been evaluated. An assertion that need not be reached counts as soon as it
// is declared, because it holds if it never runs. So one with no checks at all is always a gap in the test.
#include "tools/intercept/checks/assertion_checker.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "algorithms/process/assertion_names.hpp"
#include "tools/base/console/text.hpp"
#include "tools/intercept/nodes/facts.hpp"

namespace orrery::programs {
namespace {

constexpr ClaimInfo assertions_info{"programs.assertions", ClaimKind::always,
                                    "assertions that programs print are well formed; each is also checked, as a "
                                    "property named `assert: ` and its name"};
constexpr std::size_t assertions_max = 10'000;

/// ClaimInfo holds views, and the results of a run outlive its checkers.
std::string_view with_static_storage(std::string text) {
  static std::set<std::string> kept;
  return *kept.insert(std::move(text)).first;
}

ClaimKind claim_kind_of(Asserted::Kind kind) {
  return kind == Asserted::Kind::sometimes || kind == Asserted::Kind::reachable ? ClaimKind::sometimes
                                                                                : ClaimKind::always;
}

/// The strings and numbers in an assertion's details, if those are JSON.
std::vector<std::string> values_in_details(const std::string& details) {
  std::vector<std::string> values;
  const auto parsed = nlohmann::json::parse(details, nullptr, false);
  if (!parsed.is_structured()) return values;
  for (const nlohmann::json& value : parsed.flatten())
    if (value.is_string() || value.is_number())
      values.push_back(value.is_string() ? value.get<std::string>() : value.dump());
  return values;
}

class AssertionChecker final : public Judge {
 public:
  AssertionChecker(const Texts& known, RunNotes& notes) : notes_(&notes) {
    for (const auto& [name, word] : known) {
      const std::optional<Asserted::Kind> kind = value_named<Asserted::Kind>(word);
      if (!kind || kind == Asserted::Kind::malformed || name.empty())
        throw OptionError(std::string(assertions_option),
                          fmt::format("expected a name and one of always, sometimes, reachable and unreachable, found "
                                      "\"{}\": \"{}\"",
                                      name, word));
      if (kind == Asserted::Kind::unreachable || kind == Asserted::Kind::always_or_unreachable)
        hold_if_unreached_.push_back(infos_.size());
      add(name, *kind);
    }
  }

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return infos_; }
  [[nodiscard]] bool concerns(const Step& step) const override { return step.after.get<Face>() != nullptr; }
  void judge(const Step& step, Verdicts& verdicts) override {
    for (const std::size_t claim : std::exchange(hold_if_unreached_, {})) pass(claim, verdicts);
    for (const Effect& effect : step.effects)
      if (const auto* const observed = std::get_if<Observe>(&effect))
        if (const auto* const asserted = observed->fact.as<Asserted>()) check(step, *asserted, verdicts);
  }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<AssertionChecker>(*this); }

 private:
  struct Entry {
    std::size_t claim = 0;
    bool was_printed = false;  // until then its kind is only the scenario's guess
    bool is_in_scenario = true;
  };

  static void pass(std::size_t claim, Verdicts& verdicts) {
    verdicts.check(claim, true, no_node, [] { return std::string(); });
  }

  Entry& add(const std::string& name, Asserted::Kind kind) {
    const std::string_view property = with_static_storage(std::string(assertion_prefix) + name);
    infos_.push_back({property, claim_kind_of(kind), property.substr(assertion_prefix.size())});
    infos_.back().title = infos_.back().about;
    return entries_[name] = {infos_.size() - 1};
  }

  /// Empty if the assertion can be checked.
  [[nodiscard]] std::string mistake_in(const Asserted& asserted) const {
    if (asserted.kind == Asserted::Kind::malformed) return asserted.details;
    const auto found = entries_.find(asserted.name);
    if (found == entries_.end())
      return entries_.size() < assertions_max
                 ? ""
                 : fmt::format("there are more than {} names; put what varies into \"details\"", assertions_max);
    if (!found->second.was_printed || infos_[found->second.claim].kind == claim_kind_of(asserted.kind)) return {};
    return fmt::format("\"{}\" names both an invariant and a reachability property", asserted.name);
  }

  void check(const Step& step, const Asserted& asserted, Verdicts& verdicts) {
    const std::string_view node = step.world.name(step.node);
    const std::string mistake = mistake_in(asserted);
    if (!mistake.empty()) {
      std::string reason = fmt::format("{} printed an invalid assertion: {}", node, mistake);
      return verdicts.check(std::size_t{0}, !notes_->raise(doubts::invalid_assertion, step.node, reason), step.node,
                            [&] { return reason; });
    }
    pass(0, verdicts);
    if (!entries_.contains(asserted.name)) {
      add(asserted.name, asserted.kind).is_in_scenario = false;
      verdicts.add_like(0);
    }
    Entry& entry = entries_.at(asserted.name);
    entry.was_printed = true;
    infos_[entry.claim].kind = claim_kind_of(asserted.kind);
    if (infos_[entry.claim].kind == ClaimKind::sometimes)
      return verdicts.reach(entry.claim, asserted.evaluated && asserted.holds);
    if (!asserted.evaluated) {
      if (asserted.kind != Asserted::Kind::always) pass(entry.claim, verdicts);
      return;
    }
    if (!asserted.holds && !entry.is_in_scenario && verdicts.marks()[entry.claim].ignored)
      notes_->warn(fmt::format(R"(the assertion "{}" failed, but "check" includes neither it nor {})",
                               tools::visible(asserted.name), assertions_info.name));
    verdicts.check(entry.claim, asserted.holds, step.node, [&] {
      notes_->blame(step.node, asserted.name);
      const std::string text = fmt::format("\"{}\" {} on {}{}{}", tools::visible(asserted.name),
                                           asserted.kind == Asserted::Kind::unreachable ? "was reached" : "is false",
                                           node, asserted.location.empty() ? "" : " at " + asserted.location,
                                           asserted.details.empty() ? "" : ": " + asserted.details);
      return CitedEvidence{text, {.events = {step.event}, .keys = values_in_details(asserted.details)}};
    });
  }

  RunNotes* notes_;
  std::vector<ClaimInfo> infos_{assertions_info};
  std::map<std::string, Entry> entries_;
  std::vector<std::size_t> hold_if_unreached_;  // until the first event
};

}  // namespace

std::unique_ptr<Judge> make_assertion_checker(const Texts& known, RunNotes& notes) {
  return std::make_unique<AssertionChecker>(known, notes);
}

}  // namespace orrery::programs
