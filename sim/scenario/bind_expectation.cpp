// What a plan expects of its run. A list means all elements whose `if` fits the resolved file, taken together.
#include <algorithm>
#include <map>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/nearest.hpp"
#include "sim/language/number_test.hpp"
#include "sim/language/words.hpp"
#include "sim/measure/statistic_names.hpp"
#include "sim/measure/statistics.hpp"
#include "sim/run/expectations.hpp"
#include "sim/scenario/binding.hpp"
#include "sim/scenario/merge.hpp"
#include "sim/world/event_text.hpp"

namespace orrery::scenario {
namespace {

using Kind = JsonValue::Kind;

constexpr std::string_view kNumberTest = "a numeric test, such as 5 or \"< 10\"";

/// What the samples of a statistic count in.
sim::Unit unit_of_samples(const System& system, std::string_view base) {
  const std::size_t index = sim::measure_called(system, base);
  if (index == system.measures.size()) {
    const bool time = base.ends_with(".latency") || base.ends_with(".response") || base.ends_with(".unavailable") ||
                      base == "service.outage";
    return time ? sim::Unit::time : sim::Unit::count;
  }
  return is_time(system.measures[index]) ? sim::Unit::time : sim::Unit::count;
}

class ExpectationBinder {
 public:
  explicit ExpectationBinder(Binding& binding)
      : binding_(binding), read_(binding.read), plan_(binding.plan), into_(binding.plan.expect) {}

  void run() {
    const JsonValue* value = given(binding_.root, "expect");
    if (value != nullptr && !value->is(Kind::array)) {
      if_it_fits(*value);
    } else if (value != nullptr) {
      for (const JsonValue& item : value->items)
        if (read_.object(item)) if_it_fits(item);
    }
    if (into_.kind == sim::Expectation::Kind::violates)
      leave_out_early_claims();
    else if (!plan_.mutants.empty())
      leave_out_rules();
  }

 private:
  /// They would end the run at the cause, and it is to show the harm.
  void leave_out_early_claims() {
    for (const Binding::KnownClaim& claim : binding_.claims)
      if (claim.early && !sim::contains(into_.violates, claim.name)) leave_out(claim.name);
  }

  /// Likewise for mutants, which are there to show the properties that they are listed for. The reference model stays
  /// if one is listed for any of its rules. If `check` turns that rule off, the group `protocol` stands in for it.
  void leave_out_rules() {
    std::vector<std::string> listed;
    for (const MutantSpec& mutant : binding_.system.mutants)
      if (sim::contains(plan_.mutants, mutant.name)) listed.push_back(mutant.breaks);
    const std::span<const std::string> rules = group_named("reference");
    const auto is_rule = [&](const std::string& claim) { return std::ranges::contains(rules, claim); };
    const auto is_rule_turned_off = [&](const sim::ClaimSetup& claim) {
      return claim.ignored && is_rule(claim.name) && sim::contains(listed, claim.name);
    };
    if (std::ranges::none_of(plan_.claims, is_rule_turned_off)) leave_out_group("protocol", listed);
    if (std::ranges::none_of(listed, is_rule)) leave_out_group("reference", listed);
  }

  [[nodiscard]] std::span<const std::string> group_named(std::string_view name) const {
    const auto group = std::ranges::find(binding_.system.bundles, name, &BundleSpec::name);
    return group == binding_.system.bundles.end() ? std::span<const std::string>() : group->claims;
  }

  /// What `check` names stays too.
  void leave_out_group(const std::string& name, const std::vector<std::string>& kept) {
    if (sim::contains(binding_.asked_for, name)) return;
    const std::span<const std::string> group = group_named(name);
    for (const Binding::KnownClaim& claim : binding_.claims)
      if (std::ranges::contains(group, claim.name) && !sim::contains(kept, claim.name) &&
          !sim::contains(binding_.asked_for, claim.name))
        leave_out(claim.name);
  }

  void leave_out(const std::string& claim) {
    sim::ClaimSetup setup;
    setup.name = claim;
    setup.ignored = true;
    std::erase_if(plan_.claims, [&](const sim::ClaimSetup& each) { return each.name == claim; });
    plan_.claims.push_back(std::move(setup));
  }

  void if_it_fits(const JsonValue& item) {
    const JsonValue* condition = item.is(Kind::object) ? given(item, "if") : nullptr;
    if (condition == nullptr) return one(item);
    if (!read_.object(*condition)) return;
    check_paths(*condition);
    if (expectation_applies(binding_.root, item)) one(item);
  }

  /// Several elements of a list may fit: what they say of one thing must be the same. Keeps what was said first.
  bool agrees(const JsonValue& now, std::string_view what) {
    const auto [earlier, is_new] = said_.emplace(what, canonical_text(now));
    if (is_new || earlier->second == canonical_text(now)) return true;
    read_.fail(
        now,
        fmt::format(
            "conflicting expectations: another entry of \"expect\" also applies to this run, and expects {} for {}",
            earlier->second, what));
    return false;
  }

  void check_paths(const JsonValue& condition) {
    for (const JsonMember& member : condition.members) {
      const std::string top = member.key.substr(0, member.key.find('.'));
      if (find_keyword(top_level_keys(), top) == nullptr)
        read_.fail(member, fmt::format("no path begins with \"{}\"", top),
                   sim::nearest(top, names_of_keywords(top_level_keys())).value_or(""));
    }
  }

  void one(const JsonValue& value) {
    if (value.is(Kind::string) && (value.text == "pass" || value.text == "any")) {
      into_.kind = value.text == "any" ? sim::Expectation::Kind::any : sim::Expectation::Kind::pass;
      return;
    }
    if (!value.is(Kind::object)) return read_.fail_expected(value, "\"pass\", \"any\" or an object");
    read_.check_keys(value, expect_keys());
    for (const char* key : {"violates", "before", "node"})
      if (const JsonValue* said = given(value, key); said != nullptr && !agrees(*said, key)) return;
    if (const JsonValue* violates = given(value, "violates"); violates != nullptr && into_.violates.empty()) {
      into_.kind = sim::Expectation::Kind::violates;
      each_name(*violates, [&](const JsonValue& claim) {
        if (sim::is_handler_failure(claim.text)) return into_.violates.push_back(claim.text);
        const auto kind = judged_kind(claim);
        if (kind == ClaimKind::sometimes)
          read_.fail(claim, fmt::format("\"{}\" is a reachability property: it is either reached or not, and cannot be "
                                        "violated (see \"sometimes\")",
                                        claim.text));
        else if (kind)
          into_.violates.push_back(claim.text);
      });
    }
    for (const char* key : {"before", "node"})
      if (const JsonValue* late = given(value, key); late != nullptr && given(value, "violates") == nullptr)
        read_.fail(*late, fmt::format("\"{}\" requires \"violates\", which is missing", key));
    if (const JsonValue* before = given(value, "before")) into_.before = read_.duration(*before);
    if (const JsonValue* node = given(value, "node")) at_node(*node);
    sometimes_claims(value, "sometimes", into_.sometimes);
    sometimes_claims(value, "not_reached", into_.not_reached);
    if (const JsonValue* ops = given(value, "ops"); ops != nullptr && read_.object(*ops)) operations(*ops);
    if (const JsonValue* stats = given(value, "stats"); stats != nullptr && read_.object(*stats)) statistics(*stats);
    if (const JsonValue* state = given(value, "state"); state != nullptr && read_.object(*state)) states(*state);
  }

  void sometimes_claims(const JsonValue& value, const char* key, std::vector<std::string>& into) {
    const JsonValue* claims = given(value, key);
    if (claims == nullptr) return;
    each_name(*claims, [&](const JsonValue& claim) {
      const auto kind = judged_kind(claim);
      if (kind && *kind != ClaimKind::sometimes)
        read_.fail(
            claim,
            fmt::format("\"{}\" is not a reachability property but of kind \"{}\": it either passes or is violated",
                        claim.text, name_of(*kind)));
      else if (kind)
        into.push_back(claim.text);
    });
  }

  template <class Take>
  void each_name(const JsonValue& value, Take&& take) {
    if (value.is(Kind::array) && value.items.empty()) read_.fail(value, "expected at least one property");
    const auto take_text = [&](const JsonValue& item) {
      if (read_.text(item, "a property name")) take(item);
    };
    if (value.is(Kind::array))
      for (const JsonValue& item : value.items) take_text(item);
    else
      take_text(value);
  }

  /// The kind of a claim that this run judges.
  std::optional<ClaimKind> judged_kind(const JsonValue& claim) {
    std::vector<std::string> names;
    std::optional<ClaimKind> kind;
    const auto add = [&](const std::string& name, ClaimKind own) {
      names.push_back(name);
      if (name == claim.text) kind = own;
    };
    for (const Binding::KnownClaim& known : binding_.claims) add(known.name, known.kind);
    for (const sim::WrittenClaim& own : plan_.written_claims) add(own.id, own.claim_kind());
    if (!kind)
      read_.fail(claim, fmt::format("unknown property \"{}\"", claim.text),
                 sim::nearest(claim.text, names).value_or(""));
    for (const sim::ClaimSetup& setup : plan_.claims)
      if (setup.name == claim.text && setup.ignored) {
        read_.fail(claim, fmt::format("\"check\" does not include \"{}\", so it is never checked", claim.text));
        return std::nullopt;
      }
    return kind;
  }

  void at_node(const JsonValue& value) {
    const auto name = read_.name(value, "a node name");
    if (!name) return;
    const std::vector<std::string>& nodes = plan_.system_setup.names;
    if (!sim::contains(nodes, *name))
      return read_.fail(value, fmt::format("unknown node \"{}\"", *name), sim::nearest(*name, nodes).value_or(""));
    into_.node = *name;
  }

  void operations(const JsonValue& ops) {
    for (const JsonMember& member : ops.members) {
      if (!binding_.names.has_operation(member.key))
        read_.fail(member, fmt::format("no operation has the id \"{}\"", quotable(member.key)),
                   sim::nearest(member.key, binding_.names.operations()).value_or(""));
      if (!member.value.is(Kind::string) || !is_result_test(member.value.text))
        read_.fail_expected(member.value, "results that begin with ok, fail, unknown or open, separated by |");
      else if (agrees(member.value, "operation " + member.key))
        into_.operations[member.key] = member.value.text;
    }
  }

  void statistics(const JsonValue& stats) {
    const std::vector<sim::StatisticSpec> known = sim::known_statistics(binding_.system, binding_.names.workloads());
    std::vector<std::string> names;
    for (const sim::StatisticSpec& spec : known) names.push_back(spec.name);
    for (const JsonMember& member : stats.members) {
      const sim::StatisticName name = sim::parse_statistic(member.key);
      if (!name.after.empty() && !sim::contains(binding_.fault_ids, name.after))
        read_.fail(member, fmt::format("no fault has the id \"{}\"", name.after),
                   sim::nearest(name.after, binding_.fault_ids).value_or(""));
      const sim::StatisticSpec* spec = sim::find_statistic(known, name.base);
      if (spec == nullptr) {
        auto near = sim::nearest(name.base, names);
        if (name.base.ends_with(".median")) near = sim::replaced(name.base, ".median", ".p50");  // as tables call it
        read_.errors().add(member.error(fmt::format("unknown statistic \"{}\"", name.base),
                                        near ? "" : fmt::format("one of {}", fmt::join(names, ", ")),
                                        near.value_or("")));
      } else if (spec->kind == sim::StatisticKind::samples && !name.summary) {
        read_.fail(member, fmt::format("\"{}\" has many samples: choose a summary to test, such as {}.max", member.key,
                                       member.key));
      } else if (spec->kind == sim::StatisticKind::time && !name.after.empty()) {
        read_.fail(
            member,
            fmt::format(
                "\"{}\" covers the whole run; for the time after a fault, use the summaries of latency.after({})",
                name.base, name.after));
      }
      if (member.value.is(Kind::object)) {
        published(member, name, spec);
      } else if ((member.value.is(Kind::number) || member.value.is(Kind::string)) &&
                 sim::read_number_test(member.value.text)) {
        if (spec != nullptr && !is_of_its_unit(member.value, name, spec->kind)) continue;
        if (is_value(member.value) && !agrees(member.value, "stat " + member.key)) continue;
        if (!is_said(member.key, member.value.text)) into_.statistics.push_back({member.key, member.value.text});
      } else {
        read_.fail_expected(member.value, "a test such as 5, \"< 3s\" or \"0.1..0.2\"");
      }
    }
  }

  /// That a time is tested with durations, since numbers would be nanoseconds, and nobody means those; and what is no
  /// time with numbers.
  bool is_of_its_unit(const JsonValue& test, const sim::StatisticName& name, sim::StatisticKind kind) {
    const bool number = sim::read_number_test(test.text, sim::count_unit).has_value();
    if (name.summary) {
      const bool time = sim::unit_of(*name.summary, unit_of_samples(binding_.system, name.base)) == sim::Unit::time;
      const bool zero = test.text.find_first_of("123456789") == std::string::npos;
      if (time == !number || zero) return true;
      read_.fail_expected(test, time ? "a duration test, such as \"< 700ms\"" : kNumberTest);
      return false;
    }
    if (number || kind == sim::StatisticKind::time || kind == sim::StatisticKind::samples) return true;
    read_.fail_expected(test, kNumberTest);
    return false;
  }

  /// A value that ours must be, not a comparison or a range.
  [[nodiscard]] static bool is_value(const JsonValue& test) {
    if (!test.is(Kind::number) && !test.is(Kind::string)) return false;
    return test.text.find_first_of("<>=!") == std::string::npos && test.text.find("..") == std::string::npos;
  }
  [[nodiscard]] bool is_said(const std::string& name, const std::string& test) const {
    return std::ranges::any_of(
        into_.statistics, [&](const auto& each) { return each.name == name && each.test == test && !each.published; });
  }

  /// {"published": "287ms", "within": 0.1, "source": "a paper, section 9.3"}, or a bound: {"published": "<= 12", ...}
  void published(const JsonMember& member, const sim::StatisticName& name, const sim::StatisticSpec* spec) {
    const JsonValue& test = member.value;
    const std::size_t before = read_.errors().errors().size();
    read_.check_keys(test, published_keys());
    if (!name.summary)
      read_.fail(member, fmt::format("a published value must be compared with a summary over all runs, such as {}.mean",
                                     member.key));
    sim::Expectation::Statistic::Published value;
    const JsonValue* theirs = given(test, "published");
    if (theirs == nullptr)
      read_.fail(test, "\"published\" is missing");
    else if (!(theirs->is(Kind::number) || theirs->is(Kind::string)) || !sim::read_number_test(theirs->text))
      read_.fail_expected(*theirs, "a number, a duration, or a bound such as \"<= 12\"");
    else if (spec != nullptr)
      static_cast<void>(is_of_its_unit(*theirs, name, spec->kind));
    const JsonValue* within = given(test, "within");
    const JsonValue* ci = given(test, "ci");
    const bool bound = theirs != nullptr && theirs->is(Kind::string) && !is_value(*theirs);
    if (within == nullptr && ci == nullptr && !bound) read_.fail(test, "\"within\" is missing (or \"ci\")");
    if (bound && (within != nullptr || ci != nullptr))
      read_.fail(test, fmt::format("{} is a bound; \"within\" and \"ci\" apply only to a single value", theirs->text));
    if (within != nullptr) value.within = read_.chance(*within);
    if (ci != nullptr) value.ci = level(*ci, name);
    if (const JsonValue* source = given(test, "source"))
      value.source = read_.text(*source, "a string that says where the value was published").value_or("");
    else
      read_.fail(test, "\"source\" is missing; it says where the value was published");
    if (read_.errors().errors().size() == before) into_.statistics.push_back({member.key, theirs->text, value});
  }

  std::optional<std::uint32_t> level(const JsonValue& ci, const sim::StatisticName& name) {
    if (name.summary && *name.summary != sim::Summary::mean && sim::percent_of(*name.summary) == 0) {
      read_.fail(ci, "confidence intervals are available only for .mean, .p50, .p90 and .p99");
      return std::nullopt;
    }
    const auto level = read_.chance(ci);
    if (level && (*level == 0 || *level == sim::billion)) {
      read_.fail_expected(ci, "a confidence level above 0 and below 1");
      return std::nullopt;
    }
    return level;
  }

  void states(const JsonValue& state) {
    for (const JsonMember& member : state.members) {
      const JsonValue key = member.key_value();
      const auto expression = read_.parsed(key, "an expression", sim::parse_expression);
      if (!expression) continue;
      binding_.names.check(read_, key, *expression);
      const JsonValue& test = member.value;
      if (!test.is(Kind::number) && !test.is(Kind::string) && !test.is(Kind::boolean)) {
        read_.fail_expected(test, "a value, or a test such as \">= 2\"");
        continue;
      }
      const std::string text = test.is(Kind::boolean) ? (test.boolean ? "true" : "false") : test.text;
      if (const std::string expected = binding_.names.expected_test(*expression, text); !expected.empty())
        read_.fail_expected(test, expected);
      into_.state.emplace_back(member.key, text);
    }
  }

  Binding& binding_;
  const Reader& read_;
  sim::Plan& plan_;
  sim::Expectation& into_;
  std::map<std::string, std::string, std::less<>> said_;  // by what it is about: what must be the same everywhere
};

}  // namespace

void bind_expectation(Binding& binding) { ExpectationBinder(binding).run(); }

}  // namespace orrery::scenario
