// One line an event, written when it happens; values are those that the system says.
#include "tools/check/writer.hpp"

#include <optional>

#include <fmt/format.h>

#include "sim/measure/path_value.hpp"
#include "sim/trace/json_value.hpp"
#include "sim/world/world.hpp"

namespace orrery::tools {
namespace {

trace::Json json_of(const HistoryValue& value) {
  if (const auto* flag = std::get_if<bool>(&value)) return *flag;
  if (const auto* number = std::get_if<std::int64_t>(&value)) return *number;
  if (const auto* text = std::get_if<std::string>(&value)) return *text;
  return nullptr;
}

std::string json_line(const trace::Json& item) {
  return item.dump(-1, ' ', false, trace::Json::error_handler_t::replace) + "\n";
}

/// Facts and options are read by name, because this file is also part of builds that cannot run unmodified binaries.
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

}  // namespace

void HistoryWriter::begin(std::string_view model) {
  model_ = model;
  sink_(json_line({{"orrery", "history/1"}, {"model", model}}) + before_);
}

void HistoryWriter::finish() {
  if (model_.empty()) begin(plan_.system->history.model);
}

void HistoryWriter::write(const std::string& line) {
  if (model_.empty())
    before_ += line;
  else
    sink_(line);
}

std::string HistoryWriter::idle_process(std::string_view client) const {
  std::string process(client);
  for (int number = 2; busy_.contains(process); ++number) process = fmt::format("{}.{}", client, number);
  return process;
}

void HistoryWriter::on_invoke(const sim::World& world, NodeId client, const orrery::Operation& operation) {
  const std::optional<HistoryCall> asked = plan_.system->history.call(operation.command);
  if (!asked) return;
  const HistoryCall& call = *asked;
  const std::string_view model = call.model.empty() ? plan_.system->history.model : call.model;
  if (model_.empty()) begin(model);
  if (model != model_) return;
  const std::string& process = open_[operation.id] = idle_process(world.name(client));
  busy_.insert(process);
  trace::Json item{{"process", process}, {"type", "invoke"}, {"op", name_of(call.call)}, {"key", call.key}};
  if (call.call == Call::cas)
    item["value"] = trace::Json::array({json_of(call.argument), json_of(call.second)});
  else if (!std::holds_alternative<std::monostate>(call.argument))
    item["value"] = json_of(call.argument);
  item["at"] = world.now().count();
  write(json_line(item));
}

void HistoryWriter::on_finish(const sim::World& world, NodeId, const Finish& finish) {
  const auto open = open_.extract(finish.operation);
  if (open.empty()) return;
  busy_.erase(open.mapped());
  trace::Json item{{"process", open.mapped()}, {"type", name_of(finish.outcome)}};
  if (finish.outcome == Outcome::ok && !finish.result.empty()) {
    const HistoryValue result = plan_.system->history.result(finish.result);
    if (!std::holds_alternative<std::monostate>(result)) item["result"] = json_of(result);
  }
  item["at"] = world.now().count();
  write(json_line(item));
}

void HistoryWriter::on_fact(const sim::World& world, NodeId, const Message& fact) {
  if (plan_.system->name != "programs") return;
  const std::string line = printed_entry_in(fact);
  if (line.empty()) return;
  const SystemSetup& setup = plan_.system_setup;
  if (!printed_) printed_.emplace(*history::model_named(string_option(setup, "history", "key-value")));
  const PrintedEntries::Taken taken = printed_->take(line, world.now());
  if (taken.is_plain && model_.empty()) begin(printed_->model().name());
  if (!taken.is_plain && !std::exchange(has_settings_, true))
    write(json_line({{"allow", string_option(setup, "allow", "")},
                     {"isolation", string_option(setup, "isolation", "strict-serializable")},
                     {"orrery", "history/1"}}));
  if (!taken.is_plain || printed_->model().name() == model_) write(taken.lines);
}

void HistoryWriter::on_fault(const sim::World& world, const FaultNote& note) {
  std::string text(note.verb);
  for (const NodeId node : note.nodes) text += fmt::format(" {}", world.name(node));
  for (std::size_t i = 0; note.nodes.empty() && i < note.groups.size(); ++i) {
    text += i == 0 ? " " : " | ";
    for (std::size_t j = 0; j < note.groups[i].size(); ++j)
      text += fmt::format("{}{}", j == 0 ? "" : " ", world.name(note.groups[i][j]));
  }
  write(json_line({{"type", note.start ? "fault" : "healed"},
                   {"id", note.id},
                   {"text", std::move(text)},
                   {"at", world.now().count()}}));
}

}  // namespace orrery::tools
