// Parses and words conditions on a configuration. sim/plan/needs.cpp evaluates them.
#include "algorithms/process/needs.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace orrery {
namespace {

std::vector<std::string_view> split_needs(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  while (!text.empty()) {
    const std::string_view part = text.substr(0, text.find(separator));
    if (!part.empty()) parts.push_back(part);
    text.remove_prefix(std::min(text.size(), part.size() + 1));
  }
  return parts;
}

Need parse_need(std::string_view word) {
  const bool is_negated = word.starts_with('!');
  word.remove_prefix(is_negated ? 1 : 0);
  const std::size_t relation = word.find_first_of("=>");
  if (relation == std::string_view::npos) return {is_negated, word, 0, {}};
  return {is_negated, word.substr(0, relation), word[relation], word.substr(relation + 1)};
}

bool is_about_load(const Need& need) { return need.name == "workload" || need.name == "operation"; }

std::string need_text(const System& system, const Need& need, std::string_view user) {
  const std::string operand = fmt::to_string(fmt::join(split_needs(need.operand, '|'), " or "));
  if (need.name == "never") return "it is used in another system: this one lacks the feature";
  if (is_about_load(need)) return fmt::format("the {} {} is {}used", need.name, operand, need.is_negated ? "not " : "");
  const OptionSpec* const spec = option_named(system.options, need.name, user);
  const std::string_view name = spec == nullptr ? need.name : spec->name;
  if (need.relation == '=') return fmt::format("`{}` is {}{}", name, need.is_negated ? "not " : "", operand);
  if (need.relation == '>') return fmt::format("`{}` is {} {}", name, need.is_negated ? "at most" : "above", operand);
  if (spec == nullptr) return fmt::format("there are {}{}", need.is_negated ? "no " : "", name);
  if (spec->kind == OptionKind::flag) return fmt::format("`{}` is {}", name, !need.is_negated);
  return fmt::format("`{}` is {}", name, need.is_negated ? "0" : "above 0");
}

/// Nodes can differ in an option, so a condition and its opposite can both be met.
bool is_opposite(const AnyNeed& first, const AnyNeed& second) {
  if (first.size() != 1 || second.size() != 1) return false;
  return first[0].is_negated != second[0].is_negated && first[0].name == second[0].name &&
         first[0].relation == second[0].relation && first[0].operand == second[0].operand;
}

std::string ends_text(const System& system, const OptionSpec& option, const std::vector<RangeEnd>& ends) {
  std::vector<std::string> texts;
  for (const RangeEnd& end : ends) {
    const OptionSpec* const other = option_named(system.options, end.of, option.name);
    const std::string factor =
        end.amount == 100 ? "" : print_ratio(per_mille(end.of.empty() ? 0 : 10 * end.amount)) + " x ";
    if (!end.of.empty())
      texts.push_back(factor + (other == nullptr ? end.of : other->name));
    else if (option.kind == OptionKind::count || option.kind == OptionKind::nodes)
      texts.push_back(fmt::to_string(end.amount));
    else
      texts.push_back(option.kind == OptionKind::ratio ? print_ratio({end.amount})
                                                       : print_duration(Duration(end.amount)));
  }
  return fmt::to_string(fmt::join(texts, " and "));
}

class NameCheck {
 public:
  explicit NameCheck(const System& system) : system_(system) {}

  std::vector<std::string> run() && {
    for (const OptionSpec& spec : system_.options) {
      where_ = fmt::format("the option \"{}\"", spec.name);
      condition(spec.needs, spec.name);
      for (const std::string_view kind : split_needs(spec.nodes, ' '))
        if (!is_node_kind(system_, kind)) unknown(kind);
      ends(spec.lower_ends, spec.name);
      ends(spec.upper_ends, spec.name);
    }
    for (const MutantSpec& mutant : system_.mutants) {
      where_ = fmt::format("the mutant \"{}\"", mutant.name);
      condition(mutant.needs);
    }
    where_ = "the configuration space";
    const ConfigurationSpace& space = system_.space;
    for (const auto& group : space.groups) condition(group.name + " " + group.needs);
    for (const auto& load : space.loads) {
      condition("workload=" + load.kind + " " + load.needs);
      ends(load.interval_min);
    }
    for (const auto& role : space.roles) condition(role.needs);
    for (const auto& target : space.expendable) condition(target.needs);
    for (const auto& limitation : space.limitations) condition(limitation.when);
    return std::move(problems_);
  }

 private:
  void unknown(std::string_view name) {
    problems_.push_back(fmt::format("{} refers to \"{}\", which the system does not have", where_, name));
  }

  void ends(const std::vector<RangeEnd>& all, std::string_view user = {}) {
    for (const RangeEnd& end : all)
      if (end.of != "round_trip") condition(end.of, user);
  }

  void condition(std::string_view needs, std::string_view user = {}) {
    for (const AnyNeed& any : parse_needs(needs))
      for (const Need& need : any) {
        if (need.name == "never") continue;
        const OptionSpec* const spec = option_named(system_.options, need.name, user);
        if (spec == nullptr && !is_about_load(need) && !is_node_kind(system_, need.name)) unknown(need.name);
        if (need.relation != '=') continue;
        for (const std::string_view value : split_needs(need.operand, '|'))
          if (!can_have(need, spec, value)) unknown(value);
      }
  }

  [[nodiscard]] bool can_have(const Need& need, const OptionSpec* spec, std::string_view value) const {
    if (need.name == "workload") return std::ranges::count(system_.workloads, value, &WorkloadSpec::kind) > 0;
    if (need.name == "operation") return std::ranges::count(system_.operations, value, &OperationSpec::name) > 0;
    return spec != nullptr && std::ranges::count(spec->choices, value) > 0;
  }

  const System& system_;
  std::string where_;  ///< the declaration that is being checked
  std::vector<std::string> problems_;
};

}  // namespace

std::vector<AnyNeed> parse_needs(std::string_view text) {
  std::vector<AnyNeed> all;
  for (const std::string_view alternatives : split_needs(text, ' ')) {
    AnyNeed& any = all.emplace_back();
    for (const std::string_view word : split_needs(alternatives, '/')) any.push_back(parse_need(word));
  }
  return all;
}

const OptionSpec* option_named(std::span<const OptionSpec> specs, std::string_view name, std::string_view user) {
  for (std::string_view inner = user;; inner.remove_suffix(1)) {
    inner = inner.substr(0, inner.rfind('.') + 1);
    for (const OptionSpec& spec : specs)
      if (spec.name.size() == inner.size() + name.size() && spec.name.starts_with(inner) && spec.name.ends_with(name) &&
          spec.name != user)
        return &spec;
    if (inner.empty()) return nullptr;
  }
}

bool is_node_kind(const System& system, std::string_view name) {
  return name == "nodes" || name == "servers" || name == "clients" ||
         std::ranges::count(system.added, name, &AddedNodes::name) > 0;
}

std::vector<NodeId> nodes_of_kind(const SystemSetup& setup, std::string_view kind) {
  if (kind == "nodes" || kind == "servers") return setup.servers;
  return kind == "clients" ? setup.clients : setup.added_called(kind);
}

std::string needs_text(const System& system, const AnyNeed& any, std::string_view user) {
  std::string text;
  for (const Need& need : any) text += (text.empty() ? "" : " or ") + need_text(system, need, user);
  return text;
}

std::string needs_text(const System& system, std::string_view needs, std::string_view user) {
  std::string text;
  const std::vector<AnyNeed> all = parse_needs(needs);
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (i > 0 && is_opposite(all[i - 1], all[i]))
      text += " on some nodes but not on others";
    else
      text += (i == 0 ? "" : ", and ") + needs_text(system, all[i], user);
  }
  return text;
}

std::string sensible_range_text(const System& system, const OptionSpec& option) {
  if (option.upper_ends.empty()) return "";
  const std::string lower = ends_text(system, option, option.lower_ends);
  return fmt::format("{}at most {}{}", lower.empty() ? "" : "at least " + lower + ", ",
                     ends_text(system, option, option.upper_ends), option.zero_is_sensible ? "; or 0" : "");
}

std::vector<std::string> unknown_names_in(const System& system) { return NameCheck(system).run(); }

}  // namespace orrery
