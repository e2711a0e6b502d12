// The syntax is checked before anything runs. Whether a word matches is known only from the recorded run.
#include "tools/report/diagrams/drawing_names.hpp"

#include <algorithm>
#include <map>
#include <ostream>
#include <set>
#include <string_view>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/report/runs/show_entries.hpp"

namespace orrery::tools {
namespace {

std::pair<std::string, std::string> parse_renaming(const std::string& place, std::string_view text) {
  const std::size_t sign = text.find('=');
  const std::string old_name(sim::trimmed(text.substr(0, sign)));
  const std::string new_name(sign == std::string_view::npos ? "" : sim::trimmed(text.substr(sign + 1)));
  if (old_name.empty() || new_name.empty() || !is_one_line_of_utf8(text))
    throw BadInput(
        fmt::format("{}: expected OLD=NEW on one line, such as \"c1=Client 1\", found \"{}\"", place, visible(text)));
  return {old_name, new_name};
}

bool has_random_choice(const scenario::JsonValue& value) {
  return std::ranges::any_of(value.members, [](const scenario::JsonMember& member) {
    return member.key == "pick" || has_random_choice(member.value);
  });
}

/// The candidates for a spelling suggestion.
std::vector<std::string> names_in_trace(const diagrams::TraceFile& trace) {
  std::set<std::string> names;
  for (const diagrams::TraceNode& node : trace.header.nodes) names.insert(node.name);
  for (const diagrams::TraceRole& role : trace.header.roles) names.insert(role.name);
  for (const diagrams::TraceMessageType& message : trace.header.messages) names.insert(message.type);
  for (const diagrams::TraceRecord& record : trace.records)
    if (const auto* const fact = std::get_if<diagrams::FactObserved>(&record.what)) names.insert(fact->type);
  return {names.begin(), names.end()};
}

struct NamingOption {
  const char* key;
  const char* expected;
  bool (*matches)(const diagrams::TraceFile& trace, const std::string& word);
};

bool is_node_of_trace(const diagrams::TraceFile& trace, const std::string& word) {
  return diagrams::node_called(trace.header.nodes, word).has_value();
}

constexpr NamingOption rename_option{"rename", "a node, a role, a message type or a word of a label",
                                     diagrams::can_rename};
constexpr NamingOption hide_option{"hide", "a node, a type of message or fact, or the first word of a label",
                                   diagrams::can_hide};
constexpr NamingOption order_option{"order", "a node", is_node_of_trace};

/// Explains why the word matches nothing. Empty if it matches in one of the runs.
std::string mismatch_of(const NamingOption& option, const std::string& word, const std::vector<Subject>& subjects) {
  const auto matches = [&](const Subject& subject) { return option.matches(subject.recording.trace, word); };
  if (std::ranges::any_of(subjects, matches)) return {};
  const diagrams::TraceFile& trace = subjects.front().recording.trace;
  std::vector<std::string> names = names_in_trace(trace);
  std::erase_if(names, [&](const std::string& name) { return !option.matches(trace, name); });
  return fmt::format("{}: expected {} in this run, found \"{}\"{}", option.key, option.expected, visible(word),
                     did_you_mean(word, names));
}

std::vector<std::string> mismatches_of(const diagrams::Presentation& presentation,
                                       const std::vector<Subject>& subjects) {
  std::vector<std::string> mismatches;
  const auto check = [&](const NamingOption& option, const std::string& word) {
    if (std::string text = mismatch_of(option, word, subjects); !text.empty()) mismatches.push_back(std::move(text));
  };
  for (const auto& renaming : presentation.rename) check(rename_option, renaming.first);
  for (const std::string& word : presentation.hide) check(hide_option, word);
  for (const std::string& word : presentation.order) check(order_option, word);
  return mismatches;
}

}  // namespace

void read_presentation(const DrawingWords& words, const std::string& prefix, diagrams::Presentation& into) {
  for (const std::string& text : words.rename) {
    const auto [old_name, new_name] = parse_renaming(prefix + rename_option.key, text);
    into.rename[old_name] = new_name;
  }
  if (sim::contains(words.hide, "")) throw BadInput(fmt::format("{}hide: expected a name, found \"\"", prefix));
  if (!words.hide.empty()) into.hide = words.hide;
  if (!words.order.empty()) into.order = words.order;
}

void drop_absent_nodes(const scenario::Scenario& scenario, std::vector<std::string>& nodes) {
  const scenario::JsonValue* const system = scenario.document.root.find("system");
  if (system == nullptr || !has_random_choice(*system)) return;
  const auto is_absent = [&](const std::string& name) {
    return std::ranges::count(scenario.plan.nodes, name, &sim::NodeSetup::name) == 0;
  };
  // An empty list would select every node, so a list without any match is left for the view to reject.
  if (!std::ranges::all_of(nodes, is_absent)) std::erase_if(nodes, is_absent);
}

void check_presentation(const DrawingWords& words, const std::vector<Subject>& subjects) {
  diagrams::Presentation presentation;
  read_presentation(words, "--", presentation);
  const std::vector<std::string> mismatches = mismatches_of(presentation, subjects);
  if (!mismatches.empty()) throw BadInput("--" + mismatches.front());
}

void check_entries_match(const Drawing& drawing, const std::vector<Subject>& subjects, Console* console) {
  const auto ends_early = [](const Subject& each) {
    return !each.recording.model.violations.empty() || each.recording.model.is_excerpt;
  };
  std::set<std::string> entries(drawing.options.show.begin(), drawing.options.show.end());
  if (drawing.second) entries.insert(drawing.second->show.begin(), drawing.second->show.end());
  std::map<std::string, std::string> unmatched;  // by all runs so far
  for (const Subject& each : subjects) {
    unmatched = diagrams::unmatched_entries(view_for(drawing, each.recording), each.recording, drawing.options,
                                            drawing.presentation, entries);
    std::erase_if(entries, [&](const std::string& entry) { return !unmatched.contains(entry); });
  }
  for (const auto& [entry, names] : unmatched) {
    const std::string text =
        fmt::format("{}: show \"{}\": {}", subjects.front().name, visible(entry), visible_lines(names));
    if (drawing.is_show_required || std::ranges::none_of(subjects, ends_early)) throw BadInput(text);
    if (console != nullptr) console->err << "warning: " << text << '\n';
  }
}

void warn_of_unmatched_names(const Drawing& drawing, const std::vector<Subject>& subjects, Console& console) {
  if (console.verbosity < 0) return;
  for (const std::string& mismatch : mismatches_of(drawing.presentation, subjects))
    console.err << fmt::format("warning: {}: draw.{}\n", subjects.front().name, mismatch);
}

}  // namespace orrery::tools
