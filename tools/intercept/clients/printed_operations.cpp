// A completion may omit the members that its invocation already gave.
#include "tools/intercept/clients/printed_operations.hpp"

#include <tuple>

#include <nlohmann/json.hpp>

#include "tools/check/reader.hpp"
#include "tools/check/recorder.hpp"
#include "tools/check/steps.hpp"

namespace orrery::programs {
namespace {

/// With sorted keys and plain integers, so that equal values have equal texts.
std::string json_in(const trace::Json& entry, const char* name) {
  return member_of(entry, name).is_null() ? std::string() : checkers::parse_entry(entry[name].dump()).dump();
}

/// Conditions match on the type, so all spellings but Jepsen's and `unknown` are replaced.
std::string usual_type(const std::string& word) {
  const tools::Step step = tools::step_named(word).value_or(tools::Step{});
  if (step.type == tools::EntryType::invoke) return "invoke";
  if (step.type != tools::EntryType::end || word == "unknown") return word;
  const Outcome outcome = tools::outcome_of(step.ending);
  return std::string(outcome == Outcome::unknown ? "info" : name_of(outcome));
}

std::optional<ToldOperation> told_operation(const Message& fact) {
  const auto* const entry = fact.as<Operated>();
  if (entry == nullptr || entry->process.empty()) return std::nullopt;
  std::string words = entry->op;
  for (const std::string* part : {&entry->key, &entry->value})
    if (!part->empty()) words += " " + *part;
  if (entry->type == "invoke") return ToldOperation{entry->process, words};
  return ToldOperation{entry->process, words, value_named<Outcome>(entry->type).value_or(Outcome::unknown),
                       entry->result.empty() ? Message() : Message::of(PrintedResult{entry->result})};
}

}  // namespace

Operated operated_fact(const PrintedRecord& record) {
  const trace::Json& json = record.fields;
  return {name_in(json, "process"),
          json.is_object() ? usual_type(name_in(json, "type")) : "unreadable",
          name_in(json, "op"),
          name_in(json, "key"),
          json_in(json, "value"),
          json_in(json, "result"),
          record.text};
}

std::optional<PrintedOperations::LockChange> PrintedOperations::take(Context& context, const PrintedRecord& record) {
  Operated entry = operated_fact(record);
  if (entry.type == "invoke")
    open_[entry.process] = {entry.op, entry.key};
  else if (const auto call = open_.extract(entry.process))
    std::tie(entry.op, entry.key) = call.mapped();
  const std::optional<Call> call = tools::call_named(entry.op);
  if (entry.type == "ok" && (call == Call::read || call == Call::dequeue) && !record.fields.contains("result"))
    entry.result = entry.value;
  const bool acquires = entry.type == "ok" && entry.result != "false" && call == Call::acquire;
  const bool releases = entry.type == "invoke" && call == Call::release;
  if (acquires) context.observe(Holds{entry.key});
  if (releases) context.observe(LetsGo{entry.key});
  context.observe(entry);
  return acquires || releases ? std::optional(LockChange{entry.key, entry.process, acquires}) : std::nullopt;
}

bool PrintedOperations::is_about_lock(const PrintedRecord& record) const {
  if (record.kind != PrintedRecord::Kind::history_entry) return false;
  const Operated entry = operated_fact(record);
  const auto open = entry.type == "invoke" ? open_.end() : open_.find(entry.process);
  const std::optional<Call> call = tools::call_named(open == open_.end() ? entry.op : open->second.first);
  return call == Call::acquire || call == Call::release;
}

const Showing& showing() {
  static const Showing all = [] {
    Showing made;
    made.intervals = {{"holds", false, &type_of<Holds>(), {&type_of<LetsGo>()}, "lock", ""},
                      {"lost by a disk", true, &type_of<DiskLost>(), {}, "disk", ""}};
    made.told_operation = told_operation;
    return made;
  }();
  return all;
}

}  // namespace orrery::programs
