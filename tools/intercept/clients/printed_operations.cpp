// A completion may omit the members that its invocation already gave.
#include "tools/intercept/clients/printed_operations.hpp"

#include <tuple>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/language/words.hpp"
#include "tools/check/checkers/recorder.hpp"

namespace orrery::programs {
namespace {

/// With sorted keys and plain integers, so that equal values have equal texts.
std::string json_in(const trace::Json& entry, const char* name) {
  return member_of(entry, name).is_null() ? std::string() : checkers::parse_entry(entry[name].dump()).dump();
}

/// Jepsen's reads have their result in "value", and Redis answers 1 and 0 for true and false.
std::optional<trace::Json> implied_result(const trace::Json& completion, std::string_view op) {
  if (sim::has_word("read get dequeue", op) && completion.contains("value") && !completion.contains("result"))
    return std::make_optional(completion["value"]);
  const trace::Json& result = member_of(completion, "result");
  if (sim::has_word("cas delete erase", op) && (result == 0 || result == 1))
    return std::make_optional(trace::Json(result == 1));
  return std::nullopt;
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

void PrintedOperations::take(Context& context, const PrintedRecord& record) {
  const trace::Json& json = record.fields;
  Operated entry{name_in(json, "process"),
                 json.is_object() ? name_in(json, "type") : "unreadable",
                 name_in(json, "op"),
                 name_in(json, "key"),
                 json_in(json, "value"),
                 json_in(json, "result"),
                 record.text};
  if (entry.type == "invoke")
    open_[entry.process] = {entry.op, entry.key};
  else if (const auto call = open_.extract(entry.process))
    std::tie(entry.op, entry.key) = call.mapped();
  if (const std::optional<trace::Json> result = entry.type == "ok" ? implied_result(json, entry.op) : std::nullopt) {
    trace::Json completed = json;
    completed["result"] = *result;
    entry.result = json_in(completed, "result");
    entry.entry = completed.dump();
  }
  if (entry.type == "ok" && entry.result != "false" && (entry.op == "acquire" || entry.op == "lock"))
    context.observe(Holds{entry.key});
  if (entry.type == "invoke" && (entry.op == "release" || entry.op == "unlock")) context.observe(LetsGo{entry.key});
  context.observe(std::move(entry));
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
