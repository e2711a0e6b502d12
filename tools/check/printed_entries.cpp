// Facts and options are read by name, because this file is also part of builds that cannot run unmodified binaries.
#include "tools/check/printed_entries.hpp"

#include <utility>

#include "sim/measure/path_value.hpp"

namespace orrery::tools {
namespace {

std::string printed_entry_in(const Message& fact) {
  const sim::WalkStep member = std::string_view("entry");
  sim::PathValue value;
  const auto visit = [&](Visitor& visitor) { fact.type().visit(fact.value(), visitor); };
  return fact.type().name == "Operated" && sim::find_value(visit, {&member, 1}, value) ? sim::text_of(value) : "";
}

std::string string_option(const SystemSetup& setup, const char* name, const char* otherwise) {
  const auto found = setup.options.find(name);
  const auto* const text = found == setup.options.end() ? nullptr : std::get_if<std::string>(&found->second);
  return text == nullptr ? otherwise : *text;
}

std::string entry_line(const checkers::Json& entry) { return checkers::as_name(entry) + '\n'; }

}  // namespace

PrintedEntries::PrintedEntries(const SystemSetup& setup)
    : model_(string_option(setup, "history", "key-value")),
      settings_(entry_line({{"orrery", "history/1"},
                            {"isolation", string_option(setup, "isolation", "strict-serializable")},
                            {"allow", string_option(setup, "allow", "")}})) {}

PrintedEntries::Lines PrintedEntries::take(const Message& fact, Duration now) {
  const std::string line = printed_entry_in(fact);
  if (line.empty()) return {};
  const auto as_invalid = [&] { return Lines{std::exchange(settings_, {}) + line + '\n'}; };  // for `orrery check` too
  checkers::Json entry = checkers::parse_entry(line);
  if (!entry.is_object()) return as_invalid();
  try {
    if (recorder_.take(line, now) == nullptr) return {plain_lines(entry, now), model_};
  } catch (const checkers::FormatError&) {
    return as_invalid();
  }
  entry["at"] = now.count();
  return {std::exchange(settings_, {}) + entry_line(entry)};
}

/// Keeps only the members that a run looks at. In a file, the operation of a restarted process needs a completion.
std::string PrintedEntries::plain_lines(const checkers::Json& entry, Duration now) {
  if (!entry.contains("process") || !entry.contains("type")) return {};
  const std::string process = checkers::as_name(entry["process"]);
  checkers::Json item{{"process", process}, {"type", "unknown"}, {"at", now.count()}};
  const bool was_open = open_.erase(process) > 0;
  const bool invokes = entry["type"] == "invoke";
  const std::string abandoned = was_open && invokes ? entry_line(item) : "";
  if (invokes) open_.insert(process);
  for (const char* name :
       invokes ? std::vector<const char*>{"type", "op", "key", "value"} : std::vector<const char*>{"type", "result"})
    if (entry.contains(name)) item[name] = entry[name];
  return abandoned + entry_line(item);
}

}  // namespace orrery::tools
