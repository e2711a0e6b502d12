// Everything that a question needs must be stated in text, because a class handout prints only the first diagram of
// each exercise, and diagrams do not show settings.
#include "tools/teach/pages/sheet_check.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/enum_names.hpp"
#include "sim/language/operation_result.hpp"
#include "sim/language/words.hpp"
#include "tools/teach/pages/answer_trials.hpp"
#include "tools/teach/pages/sheet.hpp"
#include "tools/teach/pages/sheet_pictures.hpp"
#include "tools/teach/pages/wording.hpp"

namespace orrery::tools {
namespace {

using scenario::JsonValue;

constexpr std::size_t kLuckShare = 4;  // an answer depends on randomness if 1 in this many runs differs

/// The value at a dotted path. Null: there is none.
const JsonValue* value_at_path(const JsonValue& root, std::string_view path) {
  const JsonValue* value = &root;
  for (const std::string_view key : sim::parts_of(path, '.'))
    if (value != nullptr) value = value->find(key);
  return value;
}

/// The settings in which two variants can differ without any diagram showing it.
std::string unseen_settings(const scenario::Scenario& scenario) {
  std::string text;
  for (const char* key : {"system", "mutants", "per_node", "network", "disk", "clock", "zones"})
    if (const JsonValue* value = scenario.document.root.find(key)) text += key + scenario::canonical_text(*value);
  return text;
}

bool is_read_operation(const sim::Plan& plan, const std::string& id) {
  for (const sim::Script& script : plan.scripts)
    for (const sim::ScriptedOperation& operation : script.operations)
      if (operation.id == id) return operation.text.starts_with("get ") || operation.text.starts_with("read ");
  return false;
}

/// The operation, if the condition only requires that it has completed or succeeded.
const sim::Name* merely_answered(const sim::Condition& condition) {
  if (condition.any_of.size() != 1 || condition.any_of.front().size() != 1) return nullptr;
  const sim::ConditionLiteral& literal = condition.any_of.front().front();
  const auto* operation = std::get_if<sim::OperationAtom>(&literal.atom);
  if (operation == nullptr || literal.negated) return nullptr;
  using State = sim::OperationAtom::State;
  return operation->state == State::ok || operation->state == State::done ? &operation->id : nullptr;
}

/// The sheet of one variant.
class CheckedSheet {
 public:
  CheckedSheet(const scenario::Scenario& scenario, std::vector<SheetFinding>& findings)
      : scenario_(scenario), words_(sheet_words(scenario)), trials_(scenario.plan), findings_(findings) {}

  void check() {
    for (std::size_t i = 0; i < size(); ++i) {
      if (!report(i).judged) continue;
      if (!answer(i)) {
        add(SheetFlaw::unanswered, question(i),
            fmt::format("{} options are true at {}; write them so that exactly one is", report(i).right.size(),
                        print_duration(*report(i).judged)));
        continue;
      }
      check_title(i);
      check_read(i);
      check_picture(i);
      check_explanation(i);
      check_luck(i);
    }
    check_settings();
  }

  void compare_with(const CheckedSheet& earlier) {
    for (std::size_t i = 0; i < std::min(size(), earlier.size()); ++i) {
      if (!answer(i) || !earlier.answer(i) || answer_text(i) == earlier.answer_text(i)) continue;
      if (told(i) != earlier.told(i) || is_told_apart_by_picture(earlier, i)) continue;
      add(SheetFlaw::twins, question(i),
          fmt::format("#{} has the same question, but its answer is \"{}\" and the answer here is \"{}\"; state the "
                      "difference in each variant's \"teach.given\"",
                      earlier.scenario_.plan.variant, earlier.answer_text(i), answer_text(i)));
    }
  }

  [[nodiscard]] std::size_t size() const { return trials_.result().questions.size(); }
  [[nodiscard]] bool judges(std::size_t i) const { return i < size() && report(i).asked && report(i).judged; }

  void add_unasked(std::size_t i) {
    add(SheetFlaw::unanswered, question(i),
        fmt::format("the run ends at {} before this question is {}; if a violation ends the run early, exclude that "
                    "property in \"check\"",
                    print_duration(trials_.result().simulated), report(i).asked ? "evaluated" : "asked"));
  }

 private:
  [[nodiscard]] const sim::QuestionReport& report(std::size_t i) const { return trials_.result().questions[i]; }
  [[nodiscard]] std::optional<std::size_t> answer(std::size_t i) const { return right_option(report(i)); }
  [[nodiscard]] const std::string& answer_text(std::size_t i) const {
    return report(i).options[report(i).right.front()];
  }
  [[nodiscard]] Duration asked(std::size_t i) const { return report(i).asked.value_or(Duration{}); }
  [[nodiscard]] const JsonValue& question(std::size_t i) const { return scenario_.document.root.find("ask")->items[i]; }

  [[nodiscard]] std::string given() const { return fmt::format("{}", fmt::join(words_.given, " ")); }

  /// All the text that a student has read before answering question `i`.
  [[nodiscard]] std::string told(std::size_t i) const {
    std::string text = words_.title + " " + given();
    for (std::size_t other = 0; other < size(); ++other)
      if (other == i || (judges(other) && asked(other) <= asked(i))) text += " " + report(other).question;
    return text;
  }

  /// Whether the diagram for question `i` hides the nodes' state.
  [[nodiscard]] bool is_blank(std::size_t i) const {
    for (std::size_t other = 0; other < size(); ++other)
      if (judges(other) && asked(other) == asked(i) && report(other).judged <= report(other).asked &&
          words_.pictures[other].drawing.view == words_.pictures[i].drawing.view)
        return true;
    return false;
  }
  [[nodiscard]] bool has_lines_only(std::size_t i) const {
    return is_blank(i) && !can_be_blank(*words_.pictures[i].drawing.view);
  }
  [[nodiscard]] bool has_given() const { return value_at_path(scenario_.document.root, "teach.given") != nullptr; }

  [[nodiscard]] bool is_told_apart_by_picture(const CheckedSheet& other, std::size_t i) const {
    for (std::size_t earlier = 0; earlier < size(); ++earlier)
      if (judges(earlier) && asked(earlier) < asked(i)) return false;
    return unseen_settings(scenario_) == unseen_settings(other.scenario_) &&
           trials_.up_to(asked(i)).statistics != other.trials_.up_to(other.asked(i)).statistics;
  }

  void check_title(std::size_t i) {
    const JsonValue* title = value_at_path(scenario_.document.root, "teach.title");
    const JsonValue* shown = title != nullptr ? title : scenario_.document.root.find("name");
    if (shown == nullptr || !gives_away(shown->text, report(i), given())) return;
    add(SheetFlaw::title, *shown,
        fmt::format("students see this text, and it gives away the answer to \"{}\"; write a \"teach.title\" that "
                    "describes the situation, not its outcome",
                    scenario::quotable(report(i).question)));
  }

  void check_read(std::size_t i) {
    const std::size_t right = report(i).right.front();
    const std::optional<sim::Condition>& holds = scenario_.plan.questions[i].options[right].holds;
    const sim::Name* id = holds ? merely_answered(*holds) : nullptr;
    if (id == nullptr || !is_read_operation(scenario_.plan, id->text)) return;
    const auto ended = trials_.result().operations.find(id->text);
    if (ended == trials_.result().operations.end() || !ended->second.starts_with("ok ")) return;
    const std::string_view value = sim::result_word(std::string_view(ended->second).substr(3));
    const Wording option(answer_text(i));
    if (option.names(value) || option.names("yes") || (value == sim::nil && option.names("nothing"))) return;
    add(SheetFlaw::read, question(i).find("options")->items[right],
        fmt::format("\"{0}\" is correct whatever the read returns, and it returned {1}; ask for the value, as in "
                    "\"op {2} == {1}\"",
                    answer_text(i), value, id->text));
  }

  void check_picture(std::size_t i) {
    const std::string_view rank = scenario_.system->rank_field;
    if (is_blank(i) && !rank.empty()) {
      const Wording sheet(fmt::format("{} {}", told(i), fmt::join(report(i).options, " ")));
      for (const std::string& number : Wording(report(i).explain).numbers_behind(rank))
        if (!sim::contains(sheet.numbers_behind(rank), number) && number != answer_text(i))
          return add(SheetFlaw::hidden, question(i),
                     fmt::format("the answer depends on {} {}, which the diagram hides in a question about the current "
                                 "state; mention it in the question, or ask earlier and set \"judge\" to this time",
                                 rank, number));
    }
    if (has_given()) return;
    const std::string_view view = words_.pictures[i].drawing.view->name;
    if (has_lines_only(i) && view != "timeline")
      return add(
          SheetFlaw::hidden, question(i),
          fmt::format("a question about the current state shows blank timelines instead of the view {}, and the sheet "
                      "states no assumptions; ask earlier and set \"judge\" to this time, or write \"teach.given\"",
                      view));
    if (trials_.up_to(asked(i)).delivered.empty())
      add(SheetFlaw::hidden, question(i),
          "no message has arrived yet, so the diagram is empty, and the sheet states no assumptions; ask later, or "
          "describe the situation in \"teach.given\"");
  }

  /// Finds settings that the explanation mentions but the worksheet does not.
  void check_explanation(std::size_t i) {
    const Wording explanation(report(i).explain);
    const Wording sheet(fmt::format("{} {}", told(i), fmt::join(report(i).options, " ")));
    for (const OptionSpec& option : scenario_.system->options) {
      if (!explanation.names(option.name) || sheet.touches(option.name)) continue;
      add(SheetFlaw::untold, *question(i).find("explain"),
          fmt::format(
              "the explanation relies on \"{}\", which the sheet does not mention; state the rule in \"teach.given\"",
              option.name));
    }
  }

  void check_luck(std::size_t i) {
    const OtherLuck other = trials_.with_other_luck(i, !has_lines_only(i));
    if (other.differing < 2 || other.differing * kLuckShare < other.tried) return;
    const bool loses = std::any_of(scenario_.plan.faults.begin(), scenario_.plan.faults.end(),
                                   [](const sim::Action& fault) { return fault.verb == sim::Verb::disk_lie; });
    add(SheetFlaw::luck, question(i),
        fmt::format("with the same diagram, {} of {} other seeds give an answer other than \"{}\", such as \"{}\"; {}",
                    other.differing, other.tried, answer_text(i), report(i).options[other.example],
                    loses && !scenario_.plan.quiet
                        ? "a crash loses unsynced data at random; with \"randomness\": \"quiet\" it loses all of it"
                        : "ask about something that is true for every seed"));
  }

  /// Reruns without each option that the file sets but the worksheet does not mention, and once without the mutants.
  void check_settings() {
    for (const OptionSpec& option : scenario_.system->options) {
      const JsonValue* value = value_at_path(scenario_.document.root, "system." + option.name);
      if (value == nullptr) continue;
      // Without the spaces, the numbers of a list would read as one number with thousands separators.
      const std::string text = sim::replaced(scenario::canonical_text(*value), ",", ", ");
      const bool is_number = option.kind != OptionKind::choice && option.kind != OptionKind::nodes &&
                             std::any_of(text.begin(), text.end(), sim::is_digit) && text != "0" && text != "0s";
      check_without(option.name, *value, fmt::format("{} = {}", option.name, text), [&](const Wording& sheet) {
        return is_number ? sheet.has_numbers_of(text) : sheet.touches(option.name) || sheet.touches(text);
      });
    }
    if (const JsonValue* mutants = scenario_.document.root.find("mutants"))
      check_without("", *mutants, "the mutant", [&](const Wording&) { return has_given(); });
  }

  template <class IsTold>
  void check_without(const std::string& option, const JsonValue& where, const std::string& what, IsTold is_told) {
    std::vector<std::optional<std::size_t>> others;
    for (std::size_t i = 0; i < size(); ++i) {
      if (!answer(i) || is_told(Wording(told(i)))) continue;
      if (others.empty()) others = trials_.answers_without(option);
      const std::optional<std::size_t> other = others[i];
      if (!other || other == answer(i)) continue;
      return add(SheetFlaw::untold, where,
                 fmt::format("without {} the answer to \"{}\" is \"{}\", but the sheet does not mention it; state it "
                             "in \"teach.given\"",
                             what, scenario::quotable(report(i).question), report(i).options[*other]));
    }
  }

  /// Records one finding per location and kind, however many variants have it.
  void add(SheetFlaw flaw, const JsonValue& where, std::string message) {
    SheetFinding found{flaw, scenario_.plan.variant, where.error(std::move(message))};
    const bool is_known = std::any_of(findings_.begin(), findings_.end(), [&](const SheetFinding& other) {
      return other.flaw == flaw && other.where.path == found.where.path &&
             (flaw == SheetFlaw::twins ? other.variant == found.variant : other.where == found.where);
    });
    if (!is_known) findings_.push_back(std::move(found));
  }

  const scenario::Scenario& scenario_;
  SheetWords words_;
  AnswerTrials trials_;
  std::vector<SheetFinding>& findings_;
};

}  // namespace

std::vector<SheetFinding> sheet_findings(const std::vector<scenario::Scenario>& scenarios) {
  std::vector<SheetFinding> findings;
  std::vector<CheckedSheet> sheets;
  for (std::size_t i = 0; i < scenarios.size(); ++i) {
    const sim::Plan& plan = scenarios[i].plan;
    if (plan.questions.empty() || (i > 0 && scenarios[i - 1].plan.variant == plan.variant)) continue;
    CheckedSheet sheet(scenarios[i], findings);
    sheet.check();
    for (const CheckedSheet& earlier : sheets) sheet.compare_with(earlier);
    sheets.push_back(std::move(sheet));
  }
  for (std::size_t i = 0; !sheets.empty() && i < sheets.front().size(); ++i)
    if (std::none_of(sheets.begin(), sheets.end(), [&](const CheckedSheet& sheet) { return sheet.judges(i); }))
      sheets.front().add_unasked(i);
  return findings;
}

std::string finding_text(const SheetFinding& found) {
  scenario::ScenarioError shown = found.where;
  shown.message = fmt::format("{}{}: {}", name_of(found.flaw), found.variant.empty() ? "" : " in #" + found.variant,
                              scenario::without_controls(shown.message));
  return scenario::text_of(shown);
}

}  // namespace orrery::tools
