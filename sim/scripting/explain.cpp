// Explain: values of paths and roles of nodes, as a person would look them up.
#include "sim/scripting/explain.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "sim/measure/path_value.hpp"

namespace orrery::sim {
namespace {

constexpr std::size_t most_values = 8;

class Explainer {
 public:
  Explainer(const World& world, const Plan& plan, const RunState& state)
      : plan_(plan), world_(world), evaluator_(world, plan, state) {}

  /// The parts that make it true, or those that make it false.
  std::string condition(const Condition& condition, bool holds, const Director::Happening& happening) const {
    std::vector<std::string> parts;
    for (const Conjunction& all_of : condition.any_of) {
      if (evaluator_.holds({{all_of}}, happening) != holds) continue;
      for (const ConditionLiteral& literal : all_of) {
        if (evaluator_.is_true(literal, happening) != holds) continue;
        std::string part = output_behind(literal, happening);
        if (part.empty()) part = of(literal, holds != literal.negated);
        if (!contains(parts, part)) parts.push_back(std::move(part));
      }
    }
    return fmt::format("{}", fmt::join(parts, ", "));
  }

 private:
  /// The output of a program that the literal's fact stands for; empty if there is none.
  std::string output_behind(const ConditionLiteral& literal, const Director::Happening& happening) const {
    const auto* const atom = std::get_if<FactAtom>(&literal.atom);
    if (atom == nullptr || !plan_.system->runs_programs) return {};
    for (const Effect& effect : happening.effects) {
      const auto* const observed = std::get_if<Observe>(&effect);
      if (observed == nullptr) continue;
      Director::Happening alone = happening;
      alone.effects = {&effect, 1};
      if (!evaluator_.is_true({.atom = *atom}, alone)) continue;
      const Message& fact = observed->fact;
      for (const WalkStep field : {std::string_view("line"), std::string_view("last")})
        if (PathValue text;
            find_value([&](Visitor& visitor) { fact.type().visit(fact.value(), visitor); }, {&field, 1}, text) &&
            !sim::text_of(text).empty())
          return fmt::format("{} printed \"{}\"", world_.name(happening.node), sim::text_of(text));
    }
    return {};
  }

  std::string of(const ConditionLiteral& literal, bool atom_holds) const {
    if (const auto* membership = std::get_if<IsAtom>(&literal.atom))
      return fmt::format("{} is {}", text_of(membership->right), nodes(membership->right));
    if (const auto* comparison = std::get_if<ComparisonAtom>(&literal.atom)) {
      std::vector<std::string> sides;
      for (const Expression* side : {&comparison->left, &comparison->right})
        if (std::holds_alternative<Path>(*side) || std::holds_alternative<CountOf>(*side) ||
            std::holds_alternative<SinceFault>(*side))
          if (std::string found = values(*side); found != text_of(*side))
            sides.push_back(fmt::format("{} is {}", text_of(*side), found));
      if (!sides.empty()) return fmt::format("{}", fmt::join(sides, ", "));
    }
    return fmt::format("{}{}", atom_holds ? "it is true that " : "it is not true that ", text_of(literal.atom));
  }

  std::string nodes(const Nodes& selector) const {
    std::vector<std::string_view> names;
    for (const NodeId node : evaluator_.nodes(selector, [](std::uint32_t) { return 0U; }))
      names.push_back(world_.name(node));
    return names.empty() ? "nobody" : fmt::format("{}", fmt::join(names, ", "));
  }

  /// A word on its own side is what something is compared with.
  std::string values(const Expression& expression) const {
    std::vector<std::string> texts;
    for (const PathValue& value : evaluator_.values(expression)) {
      if (texts.size() == most_values) {
        texts.emplace_back("...");
        break;
      }
      texts.push_back(text_of(plan_, value));
    }
    return texts.empty() ? "nothing" : fmt::format("{}", fmt::join(texts, " and "));
  }

  const Plan& plan_;
  const World& world_;
  Evaluator evaluator_;
};

}  // namespace

std::string why_false(const World& world, const Plan& plan, const RunState& state, const Condition& condition,
                      const Director::Happening& happening) {
  return Explainer(world, plan, state).condition(condition, false, happening);
}

std::string why_true(const World& world, const Plan& plan, const RunState& state, const Condition& condition,
                     const Director::Happening& happening) {
  return Explainer(world, plan, state).condition(condition, true, happening);
}

}  // namespace orrery::sim
