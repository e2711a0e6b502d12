// orrery::Test collects a definition, and hands it to a TestRunner.
#include "tools/sdk/include/orrery/test.hpp"

#include <algorithm>
#include <ostream>
#include <set>

#include <fmt/format.h>

#include "sim/history/model.hpp"
#include "sim/language/identifiers.hpp"
#include "sim/plan/doubts.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/engine/executor/event_time_limit.hpp"
#include "tools/sdk/testing/definition.hpp"
#include "tools/sdk/testing/runner.hpp"

namespace orrery {
namespace {

/// `one_holder` for "one holder!". A title with other letters than ASCII gets a hash, so that it stays distinct.
std::string identifier_for(std::string_view title) {
  constexpr std::size_t size_max = 60;
  std::string id;
  for (const char letter : title.substr(0, size_max))
    if (sim::is_identifier(std::string{'_', letter}))
      id += letter;
    else if (!id.empty() && id.back() != '_')
      id += '_';
  if (id.ends_with('_')) id.pop_back();
  if (title.size() > size_max ||
      std::ranges::any_of(title, [](char letter) { return static_cast<unsigned char>(letter) > 127; }))
    id += fmt::format("_{:06x}", name_hash(title) >> 40U);
  return sim::is_identifier(id) ? id : "_" + id;
}

/// Empty if the property is valid.
std::string_view error_in(const detail::Property& property, const detail::TestDefinition& test) {
  if (property.title.empty()) return "needs a name";
  if (test.property(property.id) != nullptr) return "is defined twice";
  if (!property.model.empty()) return {};
  if (property.kind == ClaimKind::eventually && property.within <= Duration(0)) return "needs a positive time limit";
  if (std::ranges::none_of(property.clauses, &detail::Clause::has_verdict)) return "has no lambda that returns bool";
  std::set<const detail::StateType*> states;
  for (const detail::Clause& clause : property.clauses) {
    if (clause.state != nullptr) states.insert(clause.state);
  }
  if (states.size() > 1) return "has lambdas with different types of state, but they share one";
  if (std::ranges::none_of(property.clauses,
                           [](const detail::Clause& each) { return each.reads_cluster || each.observed != nullptr; }))
    return "looks at nothing: expected a parameter `const Cluster&`, or `const T&` for an observed value";
  return {};
}

void add_property(detail::TestDefinition& test, detail::Property property) {
  property.id = test.id + "." + identifier_for(property.title);
  if (const std::string_view error = error_in(property, test); !error.empty())
    test.errors.push_back(fmt::format("the property \"{}\" {}", property.title, error));
  property.was_called.resize(std::max<std::size_t>(property.clauses.size(), 1));
  std::ranges::generate(property.was_called, detail::flag_shared_with_children);
  test.properties.push_back(std::move(property));
}

/// Gives each node of the group its own behavior.
void add_built_in_group(detail::TestDefinition& test, const std::string& name, const detail::Behavior& common) {
  try {
    const std::shared_ptr<const detail::BuiltInGroup> group = common.built_in(test.topology, name);
    if (std::ranges::any_of(test.built_in, [&](const auto& each) { return each->kind() == group->kind(); }))
      throw tools::BadInput(fmt::format("a test can use {} only once", group->kind()));
    for (const NodeId node : test.topology.group(name)) {
      detail::Behavior own = group->behavior_of(node);
      own.built_in = common.built_in;
      test.topology.set_behavior(node, own);
    }
    test.built_in.push_back(group);
  } catch (const tools::BadInput& error) {
    test.errors.push_back(fmt::format("\"{}\": {}", name, error.what()));
  }
}

Report report_of(const detail::TestDefinition& test, const std::function<Report(const tools::TestRunner&)>& work) {
  try {
    const tools::TestRunner runner(test);
    const tools::EventTimeLimit limit(tools::TestRunner::run_time_max);
    Report report = work(runner);
    report.text += runner.unsimulated_calls().stacks();
    return report;
  } catch (const std::runtime_error& error) {
    return {.text = fmt::format("{}: {}\n", test.title, error.what())};
  }
}

}  // namespace

std::ostream& operator<<(std::ostream& out, const Report& report) { return out << report.text; }

Test::Test(const std::string& name)
    : definition_(std::make_shared<detail::TestDefinition>(detail::TestDefinition{name, identifier_for(name)})) {}

detail::TestDefinition& Test::edit() {
  if (definition_.use_count() > 1) definition_ = std::make_shared<detail::TestDefinition>(*definition_);
  return *definition_;
}

Test& Test::add_nodes(const std::string& name, std::optional<int> count, const detail::Behavior& behavior) {
  constexpr int count_max = 1000;
  detail::TestDefinition& test = edit();
  if (!sim::is_identifier(name)) {
    test.errors.push_back(fmt::format("\"{}\" cannot name a node: expected a letter, then letters, digits or _", name));
  } else if (test.topology.groups().contains(name)) {
    test.errors.push_back(fmt::format("the node or group \"{}\" is defined twice", name));
  } else if (count && (*count < 1 || *count > count_max)) {
    test.errors.push_back(fmt::format("the group \"{}\" has {} nodes; expected 1 to {}", name, *count, count_max));
  } else {
    std::vector<std::string> members(static_cast<std::size_t>(count.value_or(1)), name);
    for (std::size_t i = 0; count && i < members.size(); ++i) members[i] += std::to_string(i + 1);
    test.topology.add_group(name, members, behavior);
    if (behavior.built_in != nullptr) add_built_in_group(test, name, behavior);
  }
  return *this;
}

Test& Test::starts_late(const std::string& name, Duration earliest, Duration latest) {
  if (earliest < Duration(0) || latest < earliest)
    edit().errors.emplace_back("starts_late() needs a range of times that begins at 0 or later");
  edit().late_starts.emplace_back(name, DurationRange{earliest, latest});
  return *this;
}

Test& Test::faults(Faults kinds) {
  if (kinds.max_down.value_or(0) < 0) edit().errors.emplace_back("Faults::max_down: expected 0 or more nodes");
  edit().faults = std::move(kinds);
  return *this;
}

Test& Test::duration(Duration time) {
  if (time <= Duration(0)) edit().errors.emplace_back("duration() needs a positive time");
  edit().duration = time;
  return *this;
}

Test& Test::scenario(std::string json) {
  edit().patches.push_back(std::move(json));
  return *this;
}

Test& Test::strict() { return *this; }

Test& Test::dismiss(const std::string& doubt) {
  std::vector<DoubtSpec> doubts(sim::doubts::all.begin(), sim::doubts::all.end());
  doubts.insert(doubts.end(), detail::unsimulated_doubts.begin(), detail::unsimulated_doubts.end());
  if (std::ranges::count(doubts, doubt, &DoubtSpec::name) > 0)
    return scenario(fmt::format(R"({{"check+": ["!{}"]}})", doubt));
  std::string known;
  for (const DoubtSpec& each : doubts) known.append(known.empty() ? "" : ", ").append(each.name);
  edit().errors.push_back(fmt::format("cannot dismiss \"{}\"; expected one of {}", doubt, known));
  return *this;
}

Test& Test::add_always(const std::string& name, Clauses clauses) {
  add_property(edit(), {{}, name, ClaimKind::always, {}, clauses});
  return *this;
}

Test& Test::add_eventually(const std::string& name, Duration within, Clauses clauses) {
  add_property(edit(), {{}, name, ClaimKind::eventually, within, clauses});
  return *this;
}

Test& Test::add_sometimes(const std::string& name, Clauses clauses) {
  add_property(edit(), {{}, name, ClaimKind::sometimes, {}, clauses});
  return *this;
}

Test& Test::linearizable(const std::string& model) {
  if (history::model_named(model) != nullptr) {
    add_property(edit(), {{}, "linearizable", ClaimKind::always, {}, {}, model});
    return *this;
  }
  std::string known;
  for (const history::Model* each : history::models()) known.append(known.empty() ? "" : ", ").append(each->name());
  edit().errors.push_back(fmt::format("there is no model \"{}\"; expected one of {}", model, known));
  return *this;
}

Test& Test::conforms_to(const std::string& specification) {
  detail::TestDefinition& test = edit();
  const auto name_of = [](const spec::RecordKind& kind) { return kind.specification->name(); };
  if (std::ranges::count(test.specifications, specification, name_of) > 0) return *this;
  std::string known;
  for (const spec::RecordKind& each : spec::record_kinds()) {
    if (name_of(each) == specification) {
      test.specifications.push_back(each);
      return *this;
    }
    known.append(known.empty() ? "" : ", ").append(name_of(each));
  }
  test.errors.push_back(fmt::format("there is no specification \"{}\"; expected one of {}", specification, known));
  return *this;
}

Report Test::run(std::uint64_t seed) const {
  return report_of(*definition_, [&](const tools::TestRunner& runner) { return runner.run(seed); });
}

Report Test::fuzz(const FuzzLimits& limits) const {
  return report_of(*definition_, [&](const tools::TestRunner& runner) { return runner.fuzz(limits); });
}

Report Test::explore(const ExploreLimits& limits) const {
  return report_of(*definition_, [&](const tools::TestRunner& runner) { return runner.explore(limits); });
}

Report Test::recheck(const std::string& file) const {
  return report_of(*definition_, [&](const tools::TestRunner& runner) { return runner.recheck(file); });
}

}  // namespace orrery
