// Conditions: the reader. One function a production; the tokens after the first term decide between "is" and a path.
#include "sim/language/condition.hpp"

#include <utility>

#include "algorithms/process/enum_names.hpp"
#include "sim/language/operation_result.hpp"
#include "sim/language/selector_parser.hpp"

namespace orrery::sim {
namespace {

constexpr std::string_view kComparisonExpected = "`is` or a comparison: == != < <= > >=";

/// One of the words that the values of a state are called.
template <class State>
State read_state(Tokens& tokens, std::string_view expected) {
  for (const std::string_view word : value_names<State>())
    if (tokens.accept_word(word)) return *value_named<State>(word);
  tokens.fail_expected(expected);
}

Path read_path(Tokens& tokens, Term root) {
  Path path;
  path.root = std::move(root);
  while (true) {
    if (tokens.accept_symbol(".")) {
      path.steps.push_back({false, tokens.require_name("the name of a field")});
    } else if (tokens.accept_symbol("[")) {
      const Token token = tokens.peek();
      if (token.kind == Token::Kind::number && token.number.is_whole()) {
        tokens.next();
        path.steps.push_back({true, {text_of(token.number), static_cast<std::uint32_t>(token.position)}});
      } else {
        path.steps.push_back({true, tokens.require_name("an index: a name or a whole number")});
      }
      tokens.require_symbol("]", "`]`");
    } else {
      return path;
    }
  }
}

bool is_plain_name(const Term& term) {
  return term.kind == Term::Kind::name && !term.negated && !term.argument && term.tests.empty();
}

/// A literal, count(...), since(...) or what an operation returned; nothing when a term begins here.
std::optional<Expression> accept_simple_expression(Tokens& tokens) {
  const bool is_word_of_grammar = tokens.at_word("is", 1) || tokens.at_word("and", 1) || tokens.at_word("or", 1);
  if (tokens.at_word("op") && tokens.at_kind(Token::Kind::name, 1) && !is_word_of_grammar) {
    tokens.next();
    return result_of(tokens.require_name("the id of an operation"));
  }
  if (tokens.at_word("count") && tokens.at_symbol("(", 1)) {
    tokens.next();
    tokens.next();
    CountOf count{read_nodes(tokens)};
    tokens.require_symbol(")", "`&` or `)`");
    return count;
  }
  if (tokens.at_word("since") && tokens.at_symbol("(", 1)) {
    tokens.next();
    tokens.next();
    SinceFault since{tokens.require_name("the id of a fault")};
    tokens.require_symbol(")", "`)`");
    return since;
  }
  const std::optional<Literal> literal = accept_plain_literal(tokens);
  if (!literal) return std::nullopt;
  if (const auto* number = std::get_if<Decimal>(&*literal)) return *number;
  if (const auto* duration = std::get_if<Duration>(&*literal)) return *duration;
  if (const auto* truth = std::get_if<bool>(&*literal)) return *truth;
  return std::get<Quoted>(*literal);
}

Expression read_expression(Tokens& tokens) {
  if (std::optional<Expression> simple = accept_simple_expression(tokens)) return std::move(*simple);
  Term root = read_term(tokens);
  return read_path(tokens, std::move(root));
}

ComparisonAtom read_rest_of_comparison(Tokens& tokens, Expression left) {
  if (tokens.at_symbol("="))
    tokens.fail("conditions compare with `==`; `=` is only for field tests, as in `Vote[term=2]`",
                tokens.peek().position);
  const std::optional<Comparison> comparison = accept_comparison(tokens);
  if (!comparison) tokens.fail_expected(kComparisonExpected);
  return {std::move(left), *comparison, read_expression(tokens)};
}

IsAtom read_rest_of_is(Tokens& tokens, Nodes left) {
  if (!tokens.accept_word("is")) tokens.fail_expected("`&` or `is`");
  return {std::move(left), read_nodes(tokens)};
}

FactAtom read_fact(Tokens& tokens) {
  FactAtom fact;
  fact.type = tokens.require_name("the name of a fact");
  if (tokens.at_symbol("[")) fact.tests = read_field_tests(tokens);
  if (tokens.accept_word("by")) fact.by = read_nodes(tokens);
  return fact;
}

/// A path or "nodes is nodes": both begin with a term.
Atom read_about_nodes(Tokens& tokens) {
  if (at_quantity(tokens)) {
    Nodes left = read_nodes(tokens);
    return read_rest_of_is(tokens, std::move(left));
  }
  if (tokens.at_symbol("("))
    tokens.fail("parentheses are not supported in conditions; `and` binds tighter than `or`", tokens.peek().position);
  if (tokens.at_kind(Token::Kind::end) || tokens.at_word("and") || tokens.at_word("or") || tokens.at_word("not"))
    tokens.fail_expected("a condition such as `n1 is leader`, `n1.term == 2` or `fact Committed`");
  Term first = read_term(tokens);
  if (tokens.at_word("is") || tokens.at_symbol("&")) {
    Nodes left = read_rest_of_nodes(tokens, std::move(first));
    return read_rest_of_is(tokens, std::move(left));
  }
  Path path = read_path(tokens, std::move(first));
  return read_rest_of_comparison(tokens, std::move(path));
}

/// A word of the grammar as opposed to nodes that happen to be called so, as in "lost.term == 1" or "op is primary".
bool accept_keyword(Tokens& tokens, std::string_view word) {
  if (!tokens.at_word(word) || tokens.at_symbol(".", 1) || tokens.at_word("is", 1)) return false;
  tokens.next();
  return true;
}

/// Behind `op`: how far the operation is, or what it returned.
Atom read_about_operation(Tokens& tokens) {
  Name id = tokens.require_name("the id of an operation");
  if (tokens.at_kind(Token::Kind::symbol)) return read_rest_of_comparison(tokens, result_of(std::move(id)));
  return OperationAtom{std::move(id), read_state<OperationAtom::State>(
                                          tokens, "invoked, ok, failed, unknown, done or a comparison such as `== 1`")};
}

Atom read_atom(Tokens& tokens) {
  using Moment = MessageAtom::Moment;
  for (const std::string_view word : value_names<Moment>())
    if (accept_keyword(tokens, word)) return MessageAtom{*value_named<Moment>(word), read_messages(tokens)};
  if (accept_keyword(tokens, "fact")) return read_fact(tokens);
  if (accept_keyword(tokens, "op")) return read_about_operation(tokens);
  if (accept_keyword(tokens, "fault"))
    return FaultAtom{tokens.require_name("the id of a fault"),
                     read_state<FaultAtom::State>(tokens, "started or ended")};
  if (accept_keyword(tokens, "healed")) return HealedAtom{};
  if (!at_quantity(tokens))
    if (std::optional<Expression> left = accept_simple_expression(tokens))
      return read_rest_of_comparison(tokens, std::move(*left));
  return read_about_nodes(tokens);
}

}  // namespace

std::optional<std::string> Path::dotted() const {
  if (!is_plain_name(root)) return std::nullopt;
  std::string text = root.name.text;
  for (const PathStep& step : steps) {
    if (step.index) return std::nullopt;
    text += "." + step.name.text;
  }
  return text;
}

std::optional<Literal> literal_of(const Expression& expression) {
  if (const auto* decimal = std::get_if<Decimal>(&expression)) return *decimal;
  if (const auto* duration = std::get_if<Duration>(&expression)) return *duration;
  if (const auto* truth = std::get_if<bool>(&expression)) return *truth;
  if (const auto* quoted = std::get_if<Quoted>(&expression)) return *quoted;
  const auto* path = std::get_if<Path>(&expression);
  const bool is_word = path != nullptr && path->steps.empty() && is_plain_name(path->root);
  return is_word ? std::optional<Literal>(path->root.name) : std::nullopt;
}

Condition parse_condition(std::string_view text) {
  Tokens tokens(text);
  Condition condition;
  do {
    Conjunction conjunction;
    do {
      ConditionLiteral literal;
      literal.negated = tokens.accept_word("not");
      literal.atom = read_atom(tokens);
      conjunction.push_back(std::move(literal));
    } while (tokens.accept_word("and"));
    condition.any_of.push_back(std::move(conjunction));
  } while (tokens.accept_word("or"));
  tokens.require_end("`and`, `or` or the end of the condition");
  return condition;
}

Expression parse_expression(std::string_view text) {
  return read_whole(text, read_expression, "the end of the expression");
}

}  // namespace orrery::sim
