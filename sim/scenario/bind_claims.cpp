// Binds "budget", "stop" and "check". The entries of "check" add to the system's default properties. Where they
// disagree, a property's own name beats a group, and otherwise an exclusion wins.
#include <algorithm>
#include <set>
#include <span>

#include <fmt/format.h>

#include "algorithms/process/assertion_names.hpp"
#include "algorithms/process/enum_names.hpp"
#include "sim/language/nearest.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/doubts.hpp"
#include "sim/plan/needs.hpp"
#include "sim/scenario/binding.hpp"
#include "sim/scenario/merge.hpp"

namespace orrery::scenario {
namespace {

using Kind = JsonValue::Kind;

/// The group of whatever is checked without a "check" list.
constexpr std::string_view defaults_group = "defaults";

class ClaimsBinder {
 public:
  explicit ClaimsBinder(Binding& binding) : binding_(binding), read_(binding.read), plan_(binding.plan) {
    for (const Binding::KnownClaim& claim : binding.claims) names_.push_back(claim.name);
    for (const BundleSpec& bundle : binding.system.bundles) names_.push_back(bundle.name);
    for (const DoubtSpec& doubt : doubts_) names_.emplace_back(doubt.name);
  }

  void run() {
    budget();
    if (const JsonValue* stop = given(binding_.root, "stop")) plan_.stop = read_condition(binding_, *stop);
    const JsonValue* const check = given(binding_.root, "check");
    if (check != nullptr && read_.list(*check, "a list of properties and property groups"))
      for (const JsonValue& item : check->items) element(item);
    read_expectations();
    if (expects_violation_) keep_to_the_list(check);
    if (has_defaults()) select_defaults();
    select_jobs();
    take_default_stances();
    if (is_checked(binding_.system.name + ".assertions"))
      for (const Binding::KnownClaim& claim : binding_.claims)
        if (is_assertion(claim.name)) added_.in_groups.insert(claim.name);
    for (const Binding::KnownClaim& claim : binding_.claims) {
      if (claim.name == linearizable_claim.name) {
        select_history();
        continue;
      }
      sim::ClaimSetup setup;
      setup.name = claim.name;
      setup.ignored = !is_checked(claim.name);
      setup.is_named =
          (claim.kind == ClaimKind::always || claim.kind == ClaimKind::step) && added_.by_name.contains(claim.name);
      if (const auto bound = within_.find(claim.name); bound != within_.end()) setup.within = bound->second;
      if (setup.ignored || setup.is_named || setup.within) plan_.claims.push_back(std::move(setup));
    }
  }

 private:
  struct Selection {
    std::set<std::string> by_name;
    std::set<std::string> in_groups;
    bool has_defaults = false;
  };

  [[nodiscard]] bool has_defaults() const { return !excluded_.has_defaults; }
  [[nodiscard]] bool is_checked(const std::string& property) const {
    if (excluded_.by_name.contains(property)) return false;
    return added_.by_name.contains(property) ||
           (added_.in_groups.contains(property) && !excluded_.in_groups.contains(property));
  }

  void budget() {
    const JsonValue* value = given(binding_.root, "budget");
    if (value == nullptr) return;
    if (value->is(Kind::string) && value->text == "none") {
      plan_.budget.kind = sim::Budget::Kind::none;
      return;
    }
    if (!value->is(Kind::object)) return read_.fail_expected(*value, "an object, or \"none\"");
    read_.check_keys(*value, budget_keys());
    if (const JsonValue* zones = given(*value, "zones")) budget_of_zones(*zones, given(*value, "nodes") == nullptr);
    if (const JsonValue* clock = given(*value, "clock")) plan_.budget.clock = read_.duration(*clock);
    const JsonValue* nodes = given(*value, "nodes");
    if (nodes == nullptr || (nodes->is(Kind::string) && nodes->text == "minority")) return;
    if (!nodes->is(Kind::number)) return read_.fail_expected(*nodes, "a number of nodes, or \"minority\"");
    const auto most = static_cast<std::int64_t>(plan_.system_setup.servers.size());
    if (const auto count = read_.count(*nodes, 0, most)) {
      plan_.budget.kind = sim::Budget::Kind::nodes;
      plan_.budget.nodes = static_cast<std::uint32_t>(*count);
    }
  }

  /// Nodes that are in no zone are zones of their own. Without a number of nodes only zones count.
  void budget_of_zones(const JsonValue& value, bool only_zones) {
    const JsonValue* zones = given(binding_.root, "zones");
    if (zones == nullptr || zones->members.empty())
      return read_.fail(value, "\"zones\" limits the number of affected zones, but the scenario defines none");
    std::vector<std::uint32_t>& zone_of = plan_.budget.zone_of;
    for (std::uint32_t i = 0; i < plan_.nodes.size(); ++i) zone_of.push_back(i);
    auto number = static_cast<std::uint32_t>(plan_.nodes.size());
    for (const JsonMember& zone : zones->members) {
      const auto set = plan_.sets.find(zone.key);
      if (set == plan_.sets.end()) continue;
      for (const NodeId node : set->second) zone_of[node.value] = number;
      ++number;
    }
    const auto most = static_cast<std::int64_t>(plan_.nodes.size());
    if (const auto count = read_.count(value, 0, most)) plan_.budget.zones = static_cast<std::uint32_t>(*count);
    if (!only_zones) return;
    plan_.budget.kind = sim::Budget::Kind::nodes;
    plan_.budget.nodes = static_cast<std::uint32_t>(plan_.system_setup.servers.size());
  }

  /// Jobs are checked whatever the list says, unless it excludes them: a final check has no other purpose.
  void select_jobs() {
    const System& system = binding_.system;
    const bool has_jobs = std::ranges::any_of(system.added, [&](const AddedNodes& group) {
      return group.runs_commands && !plan_.system_setup.added_called(group.name).empty();
    });
    for (const Binding::KnownClaim& claim : binding_.claims)
      if (has_jobs && (claim.name.starts_with(system.name + ".jobs_") || claim.name == system.name + ".recovers"))
        added_.in_groups.insert(claim.name);
  }

  [[nodiscard]] const DoubtSpec* doubt_called(std::string_view name) const {
    const auto found = std::ranges::find(doubts_, name, &DoubtSpec::name);
    return found == doubts_.end() ? nullptr : &*found;
  }

  void take_stance(const JsonValue& item, const DoubtSpec& doubt, Stance stance) {
    if (stance == Stance::promoted && doubt.kind != DoubtKind::suspicion)
      return read_.fail(item, fmt::format(R"(expected "!{}": only a suspicion can be made a violation)", doubt.name));
    if (plan_.system_setup.stances.try_emplace(std::string(doubt.name), stance).first->second != stance)
      read_.fail(item, fmt::format(R"(expected either "{0}" or "!{0}", found both)", doubt.name));
    if (stance == Stance::promoted) promoted_.emplace_back(&item, &doubt);
  }

  /// Settles the suspicions that "check" does not name, and selects the properties of those that it promotes.
  void take_default_stances() {
    Stances& stances = plan_.system_setup.stances;
    for (const DoubtSpec& doubt : doubts_) {
      const std::string property(doubt.property);
      if (property.empty()) continue;
      if (!is_checked(property))
        stances.try_emplace(std::string(doubt.name), Stance::dismissed);
      else if (expected_.contains(property) &&  // only a violation can meet the expectation
               stances.try_emplace(std::string(doubt.name), Stance::promoted).second)
        plan_.implied_checks.emplace_back(doubt.name);
    }
    for (const auto& [item, doubt] : promoted_)
      if (excluded_.by_name.contains(*added_.by_name.emplace(doubt->property).first))
        read_.fail(*item,
                   fmt::format(R"(this suspicion violates {0}, so "check" cannot have "!{0}")", doubt->property));
  }

  /// A property that "expect" names is checked as if "check" named it. bind_expectation() reports the errors.
  void read_expectations() {
    const JsonValue* const expect = given(binding_.root, "expect");
    if (expect == nullptr) return;
    for (const JsonValue& entry : one_or_all(*expect)) {
      if (!entry.is(Kind::object) || !expectation_applies(binding_.root, entry)) continue;
      expects_violation_ = expects_violation_ || given(entry, "violates") != nullptr;
      for (const char* key : {"violates", "sometimes", "not_reached"})
        if (const JsonValue* const names = given(entry, key))
          for (const JsonValue& name : one_or_all(*names)) expected_.insert(name.text);
    }
    for (const Binding::KnownClaim& claim : binding_.claims) {
      if (!expected_.contains(claim.name) || !added_.by_name.insert(claim.name).second) continue;
      if (claim.kind != ClaimKind::sometimes) plan_.implied_checks.push_back(claim.name);
    }
  }

  [[nodiscard]] static std::span<const JsonValue> one_or_all(const JsonValue& value) {
    return value.is(Kind::array) ? std::span<const JsonValue>(value.items) : std::span(&value, 1);
  }

  /// A run ends at its first violation, so one more property could hide the expected one. Therefore a list replaces the
  /// defaults unless it only has exclusions and doubts, and the history is checked only if something names it.
  void keep_to_the_list(const JsonValue* check) {
    if (!has_defaults()) return;
    const auto adds_property = [this](const JsonValue& item) {
      return !item.is(Kind::string) || (!item.text.starts_with('!') && doubt_called(item.text) == nullptr);
    };
    const bool is_complete =
        check != nullptr && (check->items.empty() || std::ranges::any_of(check->items, adds_property));
    if (is_complete && !added_.has_defaults) {
      excluded_.has_defaults = true;
      return plan_.implied_checks.push_back(fmt::format("!{}", defaults_group));
    }
    if (!added_.has_defaults) plan_.implied_checks.emplace_back(defaults_group);
    const std::string history(linearizable_claim.name);
    if (has_default_history() && !is_checked(history) && excluded_.by_name.insert(history).second)
      plan_.implied_checks.push_back("!" + history);
  }

  /// See Parts::promised.
  void select_defaults() {
    Selection defaults;
    const System& system = binding_.system;
    if (!binding_.parts.promised.empty())
      for (const std::string& name : binding_.parts.promised) add_named(binding_.root, name, defaults);
    else if (std::ranges::count(system.bundles, system.name, &BundleSpec::name) > 0)
      add_named(binding_.root, system.name, defaults);
    else
      for (const Binding::KnownClaim& claim : binding_.claims)  // select_history() adds an optional history check
        if (claim.name != linearizable_claim.name || !has_default_history()) defaults.by_name.insert(claim.name);
    added_.in_groups.merge(defaults.by_name);
    added_.in_groups.merge(defaults.in_groups);
  }

  [[nodiscard]] bool has_default_history() const {
    return has_defaults() && !plan_.system_setup.clients.empty() &&
           sim::has_what_it_needs(plan_, binding_.parts.linearizable_if);
  }

  void select_history() {
    const std::string history(linearizable_claim.name);
    plan_.is_history_optional = has_default_history() && added_.in_groups.insert(history).second &&
                                !added_.by_name.contains(history) && is_checked(history);
    plan_.linearizable = is_checked(history);
  }

  void element(const JsonValue& item) {
    if (item.is(Kind::string)) {
      const bool out = item.text.starts_with('!');
      const std::string name = out ? item.text.substr(1) : item.text;
      if (const DoubtSpec* const doubt = doubt_called(name))
        return take_stance(item, *doubt, out ? Stance::dismissed : Stance::promoted);
      Selection& selection = out ? excluded_ : added_;
      if (name == defaults_group) {
        selection.has_defaults = true;
        return;
      }
      // The variants of a file may use several systems, of which only some record a history.
      if (out && name == linearizable_claim.name && binding_.system.history.model.empty()) return;
      add_named(item, name, selection);
      if (!out) plan_.named_claims.push_back(name);
      binding_.asked_for.push_back(item.text);
    } else if (item.is(Kind::object)) {
      read_.check_keys(item, claim_keys());
      if (const JsonValue* claim = given(item, "property"))
        with_bound(item, *claim);
      else
        written(item);
    } else {
      read_.fail_expected(item, "the name of a property or property group, or an object");
    }
  }

  void add_named(const JsonValue& where, const std::string& name, Selection& into) {
    for (const BundleSpec& bundle : binding_.system.bundles)
      if (bundle.name == name) return into.in_groups.insert(bundle.claims.begin(), bundle.claims.end());
    const std::string meant = in_the_family(name);
    for (const Binding::KnownClaim& claim : binding_.claims)
      if (claim.name == name || claim.name == meant) return into.by_name.insert(claim.name), void();
    if (binding_.claims.empty() && !read_.errors().empty()) return;  // an earlier error has left them unknown
    read_.fail(where, fmt::format("unknown property or property group \"{}\"", name),
               sim::nearest(name, names_).value_or(""));
  }

  /// A claim may also bear the system's name in the place of its family's: `sharded-kv.readable_again` for
  /// `store.readable_again`. The name in the family; empty: it is none such.
  [[nodiscard]] std::string in_the_family(const std::string& name) const {
    const std::string prefix = binding_.system.name + ".";
    if (!name.starts_with(prefix)) return {};
    for (const Binding::KnownClaim& claim : binding_.claims)
      if (const std::size_t dot = claim.name.find('.');
          dot != std::string::npos && claim.name.substr(dot + 1) == name.substr(prefix.size()))
        return claim.name;
    return {};
  }

  /// A claim with its own bound; of a bundle, each that has one.
  void with_bound(const JsonValue& item, const JsonValue& name) {
    if (!read_.text(name, "a property name")) return;
    for (const JsonMember& member : item.members)
      if (member.key != "property" && member.key != "within" && member.key != "note" &&
          find_keyword(claim_keys(), member.key) != nullptr)
        read_.fail(member, fmt::format("\"{}\" is not allowed for a property that the system defines", member.key));
    Selection selection;
    add_named(name, name.text, selection);
    added_.by_name.insert(selection.by_name.begin(), selection.by_name.end());
    added_.in_groups.insert(selection.in_groups.begin(), selection.in_groups.end());
    const std::set<std::string>& meant = selection.by_name.empty() ? selection.in_groups : selection.by_name;
    if (!sim::contains(binding_.system.generic_claims, name.text)) plan_.named_claims.push_back(name.text);
    const JsonValue* within = given(item, "within");
    if (meant.empty() || within == nullptr) return;
    const auto bound = read_.duration(*within);
    bool any = false;
    for (const Binding::KnownClaim& claim : binding_.claims) {
      if (claim.kind != ClaimKind::eventually || meant.count(claim.name) == 0) continue;
      any = true;
      if (bound) within_[claim.name] = *bound;
    }
    if (!any)
      read_.fail(*within, fmt::format("\"within\" applies only to liveness properties, and \"{}\" {}", name.text,
                                      meant.count(name.text) != 0 ? "is not one" : "contains none"));
    else if (bound)
      binding_.bounds.emplace_back(within, *bound);
  }

  void written(const JsonValue& item) {
    sim::WrittenClaim claim;
    const JsonValue* id = given(item, "id");
    if (id == nullptr)
      return read_.fail(item,
                        "a property defined here needs an \"id\" (or use \"property\" to name one of the system's)");
    const auto name = read_.name(*id, "an id");
    if (name && sim::contains(names_, *name))
      read_.fail(*id, fmt::format("the system already has a property or property group named \"{}\"", *name));
    if (name && !written_ids_.insert(*name).second)
      read_.fail(*id, fmt::format("duplicate id \"{}\" in this list", *name));
    const JsonValue* condition = nullptr;
    for (const std::string_view kind : enum_names<sim::WrittenClaim::Kind>)
      if (const JsonValue* value = given(item, kind)) {
        if (condition != nullptr)
          return read_.fail(*value, "a property takes only one of always, never, eventually, settles, sometimes");
        condition = value;
        claim.kind = *value_named<sim::WrittenClaim::Kind>(kind);
      }
    if (condition == nullptr)
      return read_.fail(item, "a property needs one of always, never, eventually, settles, sometimes");
    const JsonValue* within = given(item, "within");
    if (claim.has_bound() && within == nullptr)
      read_.fail(item, fmt::format("{} needs a time limit in \"within\"",
                                   claim.kind == sim::WrittenClaim::Kind::settles ? "\"settles\"" : "\"eventually\""));
    if (!claim.has_bound() && within != nullptr)
      read_.fail(*within, R"("within" applies only to "eventually" and "settles")");
    if (within != nullptr) {
      claim.within = read_.duration(*within).value_or(Duration{});
      binding_.bounds.emplace_back(within, claim.within);
    }
    auto parsed = read_condition(binding_, *condition);
    if (!name) return;
    claim.id = *name;  // known by it even if its condition is wrong: that is one error, not two
    if (parsed) claim.condition = std::move(*parsed);
    plan_.written_claims.push_back(std::move(claim));
  }

  Binding& binding_;
  const Reader& read_;
  sim::Plan& plan_;
  std::vector<DoubtSpec> doubts_ = sim::doubts_of(binding_.system);
  std::vector<std::pair<const JsonValue*, const DoubtSpec*>> promoted_;
  std::vector<std::string> names_;  // of properties, groups and doubts
  std::set<std::string> written_ids_;
  Selection added_;
  Selection excluded_;
  std::set<std::string> expected_;  // the names in the entries of "expect" that apply
  bool expects_violation_ = false;
  std::map<std::string, Duration> within_;
};

}  // namespace

bool expectation_applies(const JsonValue& root, const JsonValue& entry) {
  const JsonValue* const condition = given(entry, "if");
  return condition == nullptr || std::ranges::all_of(condition->members, [&](const JsonMember& member) {
           const JsonValue* const found = find_path(root, member.key);
           return found != nullptr && canonical_text(*found) == canonical_text(member.value);
         });
}

void bind_claims(Binding& binding) { ClaimsBinder(binding).run(); }

}  // namespace orrery::scenario
