// A text is renamed in one pass over its words. In a trace, records refer to roles and message types by the names in
// the header, so those change in both places.
#include "tools/render/diagrams/renaming.hpp"

#include <algorithm>
#include <set>
#include <stdexcept>
#include <variant>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/language/identifiers.hpp"
#include "tools/render/diagrams/output/unicode.hpp"
#include "tools/render/events/label_meaning.hpp"
#include "tools/render/traffic/packets.hpp"

namespace orrery::diagrams {
namespace {

/// The length in bytes of the first word, or of the first character if it is not part of one. Chinese and Japanese
/// have no spaces between words, so each wide character counts as a word.
std::size_t leading_word_length(std::string_view text) {
  std::size_t length = 0;
  while (length < text.size()) {
    const auto [code, bytes] = sim::first_character(text.substr(length));
    if (!sim::is_identifier_character(code) || character_width(code) == CharacterWidth::wide)
      return length == 0 ? bytes.size() : length;
    length += bytes.size();
  }
  return length;
}

bool starts_with_words(std::string_view text, std::string_view words) {
  if (!text.starts_with(words)) return false;
  std::size_t end = 0;
  while (end < words.size()) end += leading_word_length(text.substr(end));
  return end == words.size();
}

/// Calls `visit` with each text of a record that a reader may see. `Record` may be const.
template <class Record, class Visit>
void each_shown_text(Record& record, const Visit& visit) {
  if (auto* sent = std::get_if<Sent>(&record.what)) visit(sent->label);
  if (auto* fact = std::get_if<FactObserved>(&record.what)) visit(fact->label), visit(fact->summary);
  if (auto* step = std::get_if<OperationStep>(&record.what)) visit(step->label);
  if (auto* status = std::get_if<StatusChanged>(&record.what)) visit(status->why);
  if (auto* fault = std::get_if<FaultPhase>(&record.what)) visit(fault->label);
  if (auto* note = std::get_if<NoteSaid>(&record.what)) visit(note->text);
  if (auto* violated = std::get_if<ClaimViolated>(&record.what)) visit(violated->evidence);
  if (auto* log = std::get_if<LogChanged>(&record.what))
    for (auto& cell : log->cells) visit(cell.label);
}

void rename_json_strings(nlohmann::ordered_json& value, const DisplayNames& names) {
  if (value.is_string()) value = with_display_names(value.get_ref<const std::string&>(), names);
  if (value.is_structured())
    for (nlohmann::ordered_json& part : value) rename_json_strings(part, names);
}

void rename_in_body(JsonText& body, const DisplayNames& names) {
  const auto occurs = [&](const auto& name) { return name.first != name.second && body.text().contains(name.first); };
  if (std::ranges::none_of(names, occurs)) return;
  nlohmann::ordered_json value = body.parse();
  rename_json_strings(value, names);
  body.text() = value.dump();
}

void rename_in_record(TraceRecord& record, const DisplayNames& names, const DisplayNames& node_names) {
  each_shown_text(record, [&](std::string& text) { text = with_display_names(text, names); });
  if (auto* const sent = std::get_if<Sent>(&record.what)) {
    sent->type = display_name(sent->type, names);
    rename_in_body(sent->body, node_names);
  } else if (auto* const face = std::get_if<FaceChanged>(&record.what)) {
    face->role = display_name(face->role, names);
    rename_in_body(face->face, node_names);
  } else if (auto* const fact = std::get_if<FactObserved>(&record.what)) {
    rename_in_body(fact->body, node_names);
  }
}

void rename_in_header(TraceHeader& header, const DisplayNames& names) {
  const auto rename = [&](std::string& name) { name = display_name(name, names); };
  for (TraceNode& node : header.nodes) rename(node.name);
  for (TraceRole& role : header.roles) rename(role.name);
  if (!traffic::has_packets(header))
    for (TraceMessageType& message : header.messages) rename(message.type);
}

DisplayNames display_names_of_nodes(const TraceHeader& header, const DisplayNames& names) {
  DisplayNames node_names;
  std::set<std::string> taken;
  for (const TraceNode& node : header.nodes) {
    const std::string& shown = node_names[node.name] = display_name(node.name, names);
    if (!taken.insert(shown).second)
      throw std::invalid_argument(
          fmt::format("rename: expected a different name for each node, but two would be called \"{}\"", shown));
  }
  return node_names;
}

}  // namespace

std::string display_name(const std::string& name, const DisplayNames& names) {
  const auto found = names.find(name);
  return found == names.end() ? name : found->second;
}

std::string with_display_names(std::string_view text, const DisplayNames& names) {
  std::string result;
  while (!text.empty()) {
    const std::string_view word = text.substr(0, leading_word_length(text));
    auto match = names.end();
    // A name sorts after its prefixes, so the last match is the longest.
    for (auto name = names.lower_bound(word); name != names.end() && name->first.starts_with(word); ++name)
      if (starts_with_words(text, name->first)) match = name;
    const bool is_kept = match == names.end() || (match->first == word && starts_with_article(text));
    result += is_kept ? word : match->second;
    text.remove_prefix(is_kept ? word.size() : match->first.size());
  }
  return result;
}

DisplayNames names_for(const TraceHeader& header, DisplayNames names) {
  names.merge(display_names_of_nodes(header, names));
  for (const TraceRole& role : header.roles) {
    std::string spelled = role.name;
    std::ranges::replace(spelled, '_', ' ');
    if (const auto found = names.find(role.name); found != names.end()) names.emplace(spelled, found->second);
  }
  return names;
}

void separate_number(std::string& label, const std::string& node, const DisplayNames& names) {
  if (display_name(node, names) != node && label.starts_with(node) && !names.contains(label) &&
      label.find_first_of("0123456789", node.size()) == node.size())
    label.insert(node.size(), ".");
}

bool can_rename(const TraceFile& trace, const std::string& word) {
  const TraceHeader& header = trace.header;
  if (node_called(header.nodes, word) || std::ranges::count(header.roles, word, &TraceRole::name) > 0 ||
      std::ranges::count(header.messages, word, &TraceMessageType::type) > 0)
    return true;
  const DisplayNames removal{{word, ""}};
  return std::ranges::any_of(trace.records, [&](const TraceRecord& record) {
    const auto* const fact = std::get_if<FactObserved>(&record.what);
    bool occurs = fact != nullptr && header.ring && fact->type == header.ring->shown &&
                  fact->body.text().contains(fmt::format(":\"{}\"", word));
    each_shown_text(record,
                    [&](const std::string& text) { occurs = occurs || with_display_names(text, removal) != text; });
    return occurs;
  });
}

void rename_in(TraceFile& trace, const DisplayNames& asked) {
  if (asked.empty()) return;
  const DisplayNames node_names = display_names_of_nodes(trace.header, asked);
  const DisplayNames names = names_for(trace.header, asked);
  const bool has_packets = traffic::has_packets(trace.header);
  for (TraceRecord& record : trace.records)
    if (!has_packets || !std::holds_alternative<Sent>(record.what)) rename_in_record(record, names, node_names);
  rename_in_header(trace.header, names);
}

}  // namespace orrery::diagrams
