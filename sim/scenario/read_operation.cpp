// One operation as a scenario writes it: what is asked, of whom, when, and how it must end.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/nearest.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/binding.hpp"

namespace orrery::scenario {
namespace {

using Kind = JsonValue::Kind;

constexpr std::size_t kMostListedNodes = 20;

class OperationReader {
 public:
  explicit OperationReader(Binding& binding) : binding_(binding), read_(binding.read) {}

  sim::ScriptedOperation run(const JsonValue& element, const std::string& id, Duration timeout) const {
    sim::ScriptedOperation result;
    result.id = id;
    result.timeout = timeout;
    const JsonValue* const expect = given(element, "expect");
    if (const JsonValue* op = given(element, "op"))
      command(element, *op, result);
    else
      read_.fail(element, "\"op\" is missing");
    if (const JsonValue* value = given(element, "to")) result.to = read_nodes(binding_, *value);
    if (const JsonValue* value = given(element, "timeout")) result.timeout = read_.duration(*value).value_or(timeout);
    if (const JsonValue* value = given(element, "at")) result.at = read_.spread(*value);
    if (const JsonValue* value = given(element, "after")) result.after = read_.spread(*value);
    if (const JsonValue* value = given(element, "when")) result.when = read_condition(binding_, *value);
    if (result.at && result.when) read_.fail(*given(element, "when"), "use either \"at\" or \"when\", not both");
    if (expect == nullptr) return result;
    result.expect = read_.text(*expect, "a result such as \"ok 1\" or \"fail | unknown\"").value_or("");
    if (!result.expect.empty()) check_result(*expect);
    return result;
  }

 private:
  void check_result(const JsonValue& value) const {
    if (!is_result_test(value.text))
      read_.fail_expected(value, "results that begin with ok, fail, unknown or open, separated by |");
  }

  /// A scenario may name an unknown node if it expects the failure, and a saved failure repeats what its scenario asked
  /// for. An operation with a "chance" is only one of a swarm's faults, so it leaves every run undecided instead.
  void check_nodes(const JsonValue& element, const JsonValue& op, std::span<const std::string_view> arguments) const {
    const JsonValue* const expect = given(element, "expect");
    if ((expect != nullptr && expect->text.contains("fail")) || given(binding_.root, "origin") != nullptr) return;
    std::vector<std::string> names;
    for (const sim::NodeSetup& node : binding_.plan.nodes)
      if (node.server || !node.group.empty()) names.push_back(node.name);
    const std::string choices = names.size() <= kMostListedNodes ? fmt::format("{}", fmt::join(names, ", ")) : "";
    for (const std::string_view name : arguments) {
      if (sim::contains(names, name)) continue;
      const ScenarioError error =
          op.error(fmt::format("unknown node \"{}\"", name), choices, sim::nearest(name, names).value_or(""));
      if (given(element, "chance") == nullptr)
        read_.errors().add(error);
      else
        binding_.plan.settings_without_effect.emplace(error.path,
                                                      fmt::format("{} names an {}", error.path, error.message));
    }
  }

  void command(const JsonValue& element, const JsonValue& op, sim::ScriptedOperation& into) const {
    std::vector<std::string_view> words;
    if (op.is(Kind::string)) {
      words = sim::words_in(op.text);
    } else if (op.is(Kind::array)) {
      for (const JsonValue& item : op.items) {
        if (!read_.text(item, "the operation's name or an argument")) return;
        words.emplace_back(item.text);
      }
    } else {
      return read_.fail_expected(op, "an operation such as \"put x 1\"");
    }
    if (words.empty()) return read_.fail_expected(op, "an operation such as \"put x 1\"");
    into.text = fmt::format("{}", fmt::join(words, " "));
    std::vector<std::string> names;
    for (const OperationSpec& spec : binding_.system.operations) names.push_back(spec.name);
    const auto found = std::ranges::find(names, words[0]);
    if (found == names.end()) {
      const auto near = sim::nearest(words[0], names);
      read_.errors().add(op.error(fmt::format("unknown operation \"{}\"", words[0]),
                                  fmt::format("{}", fmt::join(names, ", ")), near.value_or("")));
      return;
    }
    try {
      const auto& spec = binding_.system.operations[static_cast<std::size_t>(found - names.begin())];
      into.command = spec.parse(std::span(words).subspan(1));
      check_nodes(element, op,
                  std::span(words).subspan(1, std::min<std::size_t>(spec.node_arguments, words.size() - 1)));
    } catch (const OperationError& error) {
      read_.fail(op, error.what());
    }
  }

  Binding& binding_;
  const Reader& read_;
};

}  // namespace

sim::ScriptedOperation read_operation(Binding& binding, const JsonValue& element, const std::string& id,
                                      Duration timeout) {
  return OperationReader(binding).run(element, id, timeout);
}

bool is_result_test(std::string_view text) {
  while (true) {
    const std::size_t bar = std::min(text.find('|'), text.size());
    const std::vector<std::string_view> words = sim::words_in(text.substr(0, bar));
    if (words.empty() || (!sim::contains(outcome_names, words[0]) && words[0] != "open")) return false;
    if (bar == text.size()) return true;
    text.remove_prefix(bar + 1);
  }
}

}  // namespace orrery::scenario
