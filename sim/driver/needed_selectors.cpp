// Every selector must be able to match. An invariant also needs each role that it quantifies over to be taken.
#include "sim/driver/needed_selectors.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>
#include <variant>

#include "sim/language/operation_result.hpp"
#include "sim/scripting/evaluate.hpp"

namespace orrery::sim {
namespace {

/// Whether it selects the same nodes throughout a run.
bool is_constant(const Term& term) {
  const auto all_constant = [](const Nodes& nodes) { return std::ranges::all_of(nodes.terms, is_constant); };
  const Meaning::Kind kind = term.meaning.kind;
  return term.tests.empty() && std::ranges::all_of(term.members, all_constant) &&
         (term.kind != Term::Kind::name || kind == Meaning::Kind::node || kind == Meaning::Kind::set);
}

/// Only a word can be misspelled. A test such as `term>5` states a bound, which a correct system may never reach.
bool tests_for_word(const FieldTest& test) {
  return test.comparison == Comparison::equal &&
         (std::holds_alternative<Name>(test.value) || std::holds_alternative<Quoted>(test.value));
}

/// Whether a count decides between no node and one, so that the property may be that there is none.
bool asks_whether_any(Comparison comparison, const Expression& bound, bool is_on_left) {
  const auto* const number = std::get_if<Decimal>(&bound);
  const auto whole = number != nullptr ? number->times(1) : std::nullopt;
  const auto holds_for = [&](std::int64_t count) {
    const PathValue limit(whole.value_or(0));
    return is_on_left ? compare(PathValue(count), comparison, limit) : compare(limit, comparison, PathValue(count));
  };
  return !whole || holds_for(0) != holds_for(1);
}

class NeededSelectors {
 public:
  NeededSelectors(const WrittenClaim& claim, const Plan& plan)
      : plan_(plan),
        is_invariant_(claim.kind == WrittenClaim::Kind::always || claim.kind == WrittenClaim::Kind::never) {}

  void add(const Atom& atom) {
    if (const auto* const is = std::get_if<IsAtom>(&atom)) {
      add_subject(is->left);
      add_constant_part(is->right);
      for (const Term& term : is->right.terms)
        if (takes_word(term)) add_changing_term(term, {});
    } else if (const auto* const fact = std::get_if<FactAtom>(&atom); fact != nullptr && fact->by) {
      add_constant_part(*fact->by);
    } else if (const auto* const sent = std::get_if<MessageAtom>(&atom); sent != nullptr && sent->messages.link) {
      add_constant_part(sent->messages.link->from);
      add_constant_part(sent->messages.link->to);
    } else if (const auto* const sides = std::get_if<ComparisonAtom>(&atom)) {
      add_side(sides->left, asks_whether_any(sides->comparison, sides->right, true));
      add_side(sides->right, asks_whether_any(sides->comparison, sides->left, false));
    }
  }

  [[nodiscard]] std::vector<Nodes> take() { return std::move(needed_); }

 private:
  /// Such as `holder(L)`, where nothing checks the spelling of L.
  [[nodiscard]] bool takes_word(const Term& term) const {
    return term.argument && term.meaning.kind == Meaning::Kind::role &&
           plan_.system->roles[term.meaning.index].argument == RoleArgument::word;
  }

  void add_side(const Expression& side, bool may_ask_for_none) {
    if (const auto* const count = std::get_if<CountOf>(&side))
      return may_ask_for_none ? add_constant_part(count->nodes) : add_subject(count->nodes);
    const auto* const path = std::get_if<Path>(&side);
    if (path != nullptr && !path->steps.empty() && operation_of(side) == nullptr && !is_statistic(plan_, *path))
      add_subject({{}, {path->root}});
  }

  /// Without the terms that change, it selects all that it ever could. A term and its negation stay, and select
  /// nothing.
  void add_constant_part(Nodes nodes) {
    std::erase_if(nodes.terms, [all = nodes.terms](Term term) {
      term.negated = !term.negated;
      return !is_constant(term) && std::ranges::count(all, term) == 0;
    });
    if (!nodes.terms.empty()) needed_.push_back(std::move(nodes));
  }

  /// Each term on its own, because the property may be that two of them never meet, as in `holder(L) & !n1`.
  void add_subject(const Nodes& nodes) {
    add_constant_part(nodes);
    Nodes kind_of_node;
    for (const Term& term : nodes.terms)
      if ((term.kind == Term::Kind::servers || term.kind == Term::Kind::clients) && is_constant(term))
        kind_of_node.terms.push_back(term);
    for (const Term& term : nodes.terms) add_changing_term(term, kind_of_node);
  }

  void add_changing_term(Term term, Nodes among) {
    std::erase_if(term.tests, [](const FieldTest& test) { return !tests_for_word(test); });
    if (!is_invariant_ || term.negated || (term.meaning.kind != Meaning::Kind::role && term.tests.empty())) return;
    among.terms.push_back(std::move(term));
    needed_.push_back(std::move(among));
  }

  const Plan& plan_;
  bool is_invariant_;  // other properties have to come true, which they rarely do over no nodes
  std::vector<Nodes> needed_;
};

}  // namespace

std::vector<Nodes> needed_selectors(const WrittenClaim& claim, const Plan& plan) {
  NeededSelectors selectors(claim, plan);
  for (const Conjunction& all_of : claim.condition.any_of)
    for (const ConditionLiteral& literal : all_of) selectors.add(literal.atom);
  return selectors.take();
}

}  // namespace orrery::sim
