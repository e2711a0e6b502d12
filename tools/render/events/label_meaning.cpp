// These guesses never need to grow: a system that needs more declares it in its records.
#include "tools/render/events/label_meaning.hpp"

#include <algorithm>
#include <charconv>
#include <optional>
#include <set>
#include <sstream>
#include <string>
#include <variant>
#include <vector>

#include "sim/language/identifiers.hpp"
#include "sim/language/text_values.hpp"
#include "sim/language/words.hpp"
#include "tools/render/events/identifier_words.hpp"
#include "tools/render/events/migration/traces.hpp"
#include "tools/render/events/text.hpp"
#include "tools/render/traffic/packets.hpp"

namespace orrery::diagrams {
namespace {

/// The words that follow one of the markers, without the punctuation around them.
std::set<std::string> words_after_markers(const std::set<std::string>& markers, const std::string& text) {
  std::istringstream words(text);
  std::set<std::string> found;
  for (std::string word, previous; words >> word; previous = word) {
    word.erase(word.find_last_not_of(".,:;)") + 1).erase(0, word.find_first_not_of("(#"));
    if (markers.contains(previous)) found.insert(word);
  }
  return found;
}

/// Many nodes act at a round time, so a time counts only at the nodes that are cited.
void guess_times(const TraceFile& trace, std::optional<std::size_t> own, ClaimViolated& violated) {
  std::set<std::string> times = words_after_markers({"at", "from", "since", "to"}, violated.evidence);
  std::erase_if(times, [](const std::string& word) { return !word.ends_with('s') || !sim::is_digit(word.front()); });
  for (const TraceRecord& record : trace.records) {
    if (times.empty()) return;
    if (!record.node || record.time == 0) continue;
    const bool is_named = std::ranges::count(violated.nodes, *record.node) > 0;
    if ((!is_named && record.node != own) || times.erase(sim::text_of(Duration(record.time))) == 0) continue;
    violated.times.push_back(static_cast<std::uint64_t>(record.time));
    if (!is_named) violated.nodes.push_back(*record.node);
  }
}

void guess_citations(const TraceFile& trace, std::optional<std::size_t> own, ClaimViolated& violated) {
  for (std::size_t node = 0; node < trace.header.nodes.size(); ++node)
    if (has_word(violated.evidence, trace.header.nodes[node].name)) violated.nodes.push_back(node);
  for (const std::string& word : words_after_markers({"event"}, violated.evidence))
    if (const auto event = sim::number_in<std::uint64_t>(word)) violated.events.push_back(*event);
  for (const std::string& word : words_after_markers({"index", "entry"}, violated.evidence))
    violated.index = std::max(violated.index, sim::number_in<std::uint64_t>(word));
  guess_times(trace, own, violated);
  std::set<std::string> seen{"", "a"};
  for (const TraceRecord& record : trace.records) {
    const auto* const step = std::get_if<OperationStep>(&record.what);
    if (step == nullptr || !seen.insert(step->key).second || sim::number_in<std::uint64_t>(step->key)) continue;
    if (has_word(violated.evidence, step->key)) violated.keys.push_back(step->key);
  }
}

/// `audit.py:12`, with or without directories and punctuation around it.
bool is_source_location(std::string_view field) {
  if (field.ends_with(':')) field.remove_suffix(1);
  const std::size_t colon = field.rfind(':');
  const std::size_t dot = field.rfind('.', colon);
  return colon != std::string_view::npos && dot != std::string_view::npos && colon + 1 < field.size() &&
         sim::is_digit(field[colon + 1]) && dot + 1 < colon &&
         std::ranges::all_of(field.substr(dot + 1, colon - dot - 1), sim::is_letter);
}

/// Adds the words with letters and digits, the numbers, and other words in quotes unless they are keys of JSON.
void add_identifiers(std::string_view text, std::set<std::string>& found) {
  for (const std::string_view field : sim::words_in(text, " \n")) {
    if (is_source_location(field)) continue;
    for (const std::string_view word : words_in(field)) {
      const auto begin = static_cast<std::size_t>(word.data() - field.data());
      const std::string_view rest = field.substr(begin + word.size());
      const char before = begin == 0 ? ' ' : field[begin - 1];
      const bool is_quoted = (before == '"' || before == '\'') && rest.starts_with(before) && !rest.starts_with("\":");
      if (is_quoted || looks_like_identifier(word) || (word.size() > 1 && looks_like_number(word))) found.emplace(word);
    }
  }
}

/// From the evidence and from what the program printed in the same event, without the frames of a stack trace.
std::vector<std::string> guessed_identifiers(const TraceFile& trace, const TraceRecord& violation) {
  const auto& violated = std::get<ClaimViolated>(violation.what);
  std::set<std::string> found;
  add_identifiers(violated.evidence, found);
  for (const TraceRecord& record : trace.records) {
    const auto* const fact = std::get_if<FactObserved>(&record.what);
    if (fact == nullptr || fact->type != "Printed" || record.node != violation.node) continue;
    if (violated.shown ? record.time != *violated.shown : record.event != violation.event) continue;
    const std::string line = fact->body.member("line").value_or("");
    if (!line.starts_with(' ') && !line.starts_with('\t')) add_identifiers(line, found);
  }
  for (const TraceNode& node : trace.header.nodes) found.erase(node.name);
  return {found.begin(), found.end()};
}

}  // namespace

void infer_meaning(TraceFile& trace) {
  migrate_trace(trace);
  for (TraceRecord& record : trace.records) {
    auto* const violated = std::get_if<ClaimViolated>(&record.what);
    if (violated == nullptr || !violated->keys.empty()) continue;
    if (violated->events.empty() && violated->nodes.empty() && violated->times.empty() && !violated->index)
      guess_citations(trace, record.node, *violated);
    if (violated->keys.empty() && traffic::has_packets(trace.header))
      violated->keys = guessed_identifiers(trace, record);
  }
}

FaultLabel label_parts(const FaultPhase& fault) {
  const std::string& label = fault.label;
  FaultLabel parts{.is_note = !label.empty() && !label.starts_with(fault.verb)};
  if (label.starts_with(fault.verb + " ")) parts.operands = label.substr(fault.verb.size() + 1);
  return parts;
}

CrashReason crash_reason(const StatusChanged& crash) {
  constexpr std::string_view marker = ": the disk ";
  const std::size_t at = crash.why.find(marker);
  if (at == std::string::npos) return {.lose = crash.why};
  const std::string disk = crash.why.substr(at + marker.size());
  return {crash.why.substr(0, at), disk, disk.starts_with("kept")};
}

bool is_defined_in_scenario(const ClaimJudged& property) { return property.about == "written in the scenario"; }

std::string with_node_names(std::string evidence, const std::vector<TraceNode>& nodes) {
  int depth = 0;
  bool is_quoted = false;
  for (std::size_t at = 0; at < evidence.size(); ++at) {
    if (evidence[at] == '"') is_quoted = !is_quoted;
    if (is_quoted) continue;
    depth += static_cast<int>(evidence[at] == '{') - static_cast<int>(evidence[at] == '}');
    if (evidence[at] != '#' || depth <= 0) continue;
    std::size_t node = nodes.size();
    const char* const end = std::from_chars(&evidence[at + 1], evidence.data() + evidence.size(), node).ptr;
    if (node < nodes.size()) evidence.replace(at, static_cast<std::size_t>(end - &evidence[at]), nodes[node].name);
  }
  return evidence;
}

bool starts_with_article(std::string_view text) {
  constexpr std::string_view words_after_names =
      "and or but to from at in on for with by of until after before had did can cannot could will would must still "
      "now then also never";
  if (!text.starts_with("a ") && !text.starts_with("A ")) return false;
  const std::string_view next = text.substr(2, sim::identifier_length(text.substr(2)));
  const bool is_verb = next.ends_with('s') && !next.ends_with("ss") && !next.ends_with("us");
  return next.size() > 1 && std::ranges::all_of(next, sim::is_letter) && !is_verb &&
         !sim::has_word(words_after_names, next);
}

}  // namespace orrery::diagrams
