// Conditions as text: the printers of condition.hpp.
#include <fmt/format.h>

#include "algorithms/process/enum_names.hpp"
#include "sim/language/condition.hpp"
#include "sim/language/operation_result.hpp"
#include "sim/language/text_values.hpp"

namespace orrery::sim {
namespace {

struct PrintExpression {
  std::string operator()(Decimal number) const { return orrery::sim::text_of(number); }
  std::string operator()(Duration duration) const { return orrery::sim::text_of(duration); }
  std::string operator()(bool truth) const { return truth ? "true" : "false"; }
  std::string operator()(const Quoted& quoted) const { return orrery::sim::text_of(Literal{quoted}); }
  std::string operator()(const CountOf& count) const {
    return fmt::format("count({})", orrery::sim::text_of(count.nodes));
  }
  std::string operator()(const SinceFault& since) const { return fmt::format("since({})", since.fault.text); }
  std::string operator()(const Path& path) const {
    if (const Name* id = operation_of(path)) return "op " + id->text;
    std::string text = orrery::sim::text_of(path.root);
    for (const PathStep& step : path.steps)
      text += step.index ? fmt::format("[{}]", step.name.text) : fmt::format(".{}", step.name.text);
    return text;
  }
};

struct PrintAtom {
  std::string operator()(const MessageAtom& atom) const {
    return fmt::format("{} {}", name_of(atom.moment), orrery::sim::text_of(atom.messages));
  }
  std::string operator()(const FactAtom& atom) const {
    std::string text = fmt::format("fact {}{}", atom.type.text, orrery::sim::text_of(atom.tests));
    return atom.by ? fmt::format("{} by {}", text, orrery::sim::text_of(*atom.by)) : text;
  }
  std::string operator()(const OperationAtom& atom) const {
    return fmt::format("op {} {}", atom.id.text, name_of(atom.state));
  }
  std::string operator()(const FaultAtom& atom) const {
    return fmt::format("fault {} {}", atom.id.text, name_of(atom.state));
  }
  std::string operator()(const HealedAtom&) const { return "healed"; }
  std::string operator()(const IsAtom& atom) const {
    return fmt::format("{} is {}", orrery::sim::text_of(atom.left), orrery::sim::text_of(atom.right));
  }
  std::string operator()(const ComparisonAtom& atom) const {
    return fmt::format("{} {} {}", orrery::sim::text_of(atom.left), orrery::sim::text_of(atom.comparison),
                       orrery::sim::text_of(atom.right));
  }
};

}  // namespace

std::string text_of(const Expression& expression) { return std::visit(PrintExpression{}, expression); }

std::string text_of(const Atom& atom) { return std::visit(PrintAtom{}, atom); }

std::string text_of(const Condition& condition) {
  std::string text;
  std::string_view or_else;
  for (const Conjunction& conjunction : condition.any_of) {
    text += or_else;
    or_else = " or ";
    std::string_view and_also;
    for (const ConditionLiteral& literal : conjunction) {
      text += and_also;
      and_also = " and ";
      text += literal.negated ? "not " : "";
      text += text_of(literal.atom);
    }
  }
  return text;
}

}  // namespace orrery::sim
