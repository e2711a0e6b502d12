// Servers log JSON of their own, with members such as "process" and "type". The deeper an object is wrapped, the more
// it must look like a record to count as one.
#include "tools/intercept/checks/record_reader.hpp"

#include <algorithm>

#include "sim/language/words.hpp"
#include "tools/intercept/checks/record_syntax.hpp"
#include "tools/intercept/checks/state_records.hpp"

namespace orrery::programs {
namespace {

using RecordKind = PrintedRecord::Kind;

constexpr int wrapping_max = 12;

bool mentions(std::string_view text, std::string_view part) { return text.contains(part); }

/// Spares most lines from being parsed.
bool may_have_record(std::string_view text) {
  constexpr std::array keys{"assert", "holds", "process", "workload", "\"type\"", "antithesis_"};
  return has_state_marker(text) ||
         std::ranges::any_of(keys, [lower = sim::lower_case(text)](const char* key) { return mentions(lower, key); });
}

bool is_assertion_kind(std::string_view word) {
  return !word.empty() &&
         sim::has_word("always always_or_unreachable sometimes reachable unreachable", sim::lower_case(word));
}

bool is_completion_type(std::string_view word) { return !word.empty() && sim::has_word("ok fail info unknown", word); }

/// Go and C# capitalize the fields of a struct.
trace::Json with_lower_case_keys(const trace::Json& object) {
  trace::Json fields = trace::Json::object();
  for (const auto& [key, value] : object.items())
    if (const std::string lower = sim::lower_case(key); lower == key || !object.contains(lower)) fields[lower] = value;
  return fields;
}

/// Also if it has a mistake, or if a logger has put a prefix before its keys.
bool is_assertion_object(const trace::Json& fields, bool is_bare) {
  if (fields.contains("assert") && (fields.contains("holds") || (is_bare && fields.contains("name")))) return true;
  for (const auto& [key, value] : fields.items())
    if (value.is_string() && (key.ends_with("assert") || fields.contains("holds")) &&
        is_assertion_kind(value.get_ref<const std::string&>()))
      return true;
  return false;
}

bool is_sdk_object(const trace::Json& fields) {
  constexpr std::array keys{"antithesis_assert", "antithesis_guidance", "antithesis_sdk", "antithesis_setup"};
  return std::ranges::any_of(keys, [&](const char* key) { return fields.contains(key); });
}

bool is_readable(const PrintedRecord& record) { return record.fields.is_object(); }

bool begins_object(std::string_view line) {
  line = sim::trimmed(line, " \t");
  return !line.empty() && mentions("{[,:", line.substr(line.size() - 1)) && open_braces(line) > 0;
}

bool continues_object(std::string_view line) { return line.empty() || mentions(" \t\"}]", line.substr(0, 1)); }

/// The code that prints a record, as `sh -x`, make or a warning shows it.
bool is_source_code(std::string_view line) {
  const std::string_view before = line.substr(0, line.find('{'));
  const bool is_shell_trace = before.starts_with('+') && sim::trimmed(before, "+").starts_with(' ') &&
                              !sim::trimmed(before, "+ ").empty() && !before.ends_with(": ");
  return is_shell_trace || std::ranges::any_of(std::array{"echo '", "echo \"", ".dumps(", "JSON.stringify("},
                                               [&](const char* call) { return before.ends_with(call); });
}

}  // namespace

const trace::Json& member_of(const trace::Json& object, const char* key) {
  static const trace::Json none;
  const auto found = object.find(key);
  return found == object.end() ? none : *found;
}

std::string name_in(const trace::Json& object, const char* key) {
  const auto found = object.find(key);
  return found == object.end() ? std::string()
         : found->is_string()  ? found->get<std::string>()
                               : trace::line_of(*found);
}

bool RecordReader::is_history_entry(const trace::Json& fields, bool is_bare) const {
  const std::string type = sim::lower_case(name_in(fields, "type"));
  const bool has_operation = fields.contains("op") || fields.contains("f");
  const bool has_result = fields.contains("result");
  if (!fields.contains("process"))
    return is_bare &&
           (type == "invoke" ? has_operation : type == "ok" && !clients_.empty() && (has_result || fields.size() == 1));
  if (has_operation && fields.contains("workload")) return true;
  if (type == "invoke") return is_bare || has_operation;
  if (clients_.contains(sim::lower_case(name_in(fields, "process"))))
    return is_completion_type(type) || (is_bare && (has_result || !type.empty()));
  return !clients_.empty() && (type == "ok" || (is_bare && type == "fail"));
}

std::optional<RecordKind> RecordReader::kind_resembled_by(std::string_view text) const {
  const std::string lower = sim::lower_case(text);
  const auto has = [&](std::string_view key, const auto& test) {
    return std::ranges::any_of(words_of_key(lower, key), test);
  };
  const auto has_key = [&](std::string_view key) { return !words_of_key(lower, key).empty(); };
  if (has_key("antithesis_assert")) return RecordKind::sdk_message;
  const bool is_quoted = mentions(lower, "assert\"") || mentions(lower, "assert'") || mentions(lower, "assert: '") ||
                         mentions(lower, "assert: \"");
  if ((has("assert", is_assertion_kind) && (is_quoted || has_key("name"))) || (has_key("assert") && has_key("holds")) ||
      mentions(lower, R"({"assert":)"))
    return RecordKind::assertion;
  const bool is_of_client = has("process", [&](std::string_view name) { return clients_.contains(name); });
  const bool invokes = has("type", [](std::string_view type) { return type == "invoke"; });
  if ((is_of_client && (has("type", is_completion_type) || mentions(lower, "\"type\""))) ||
      (invokes && (has_key("process") || mentions(lower, "\"invoke\""))))
    return RecordKind::history_entry;
  return resembles_state_record(text) ? std::optional(RecordKind::state) : std::nullopt;
}

void RecordReader::search_value(const trace::Json& value, int depth, Records& found) const {
  if (depth > wrapping_max) return;
  if (value.is_string()) return search_text(without_colors(value.get_ref<const std::string&>()), depth + 1, found);
  if (value.is_object()) {
    const trace::Json fields = with_lower_case_keys(value);
    const auto add = [&](RecordKind kind) { found.push_back({kind, fields, trace::line_of(fields)}); };
    if (is_sdk_object(fields)) return add(RecordKind::sdk_message);
    if (is_assertion_object(fields, depth == 0)) return add(RecordKind::assertion);
    if (is_history_entry(fields, depth == 0)) {
      if (sim::lower_case(name_in(fields, "type")) == "invoke")
        clients_.insert(sim::lower_case(name_in(fields, "process")));
      return add(RecordKind::history_entry);
    }
  }
  if (!value.is_structured()) return;
  Records inside;
  for (const trace::Json& member : value) search_value(member, depth + 1, inside);
  // Some loggers have the message twice, once of them formatted.
  std::ranges::unique_copy(inside, std::back_inserter(found), {}, &PrintedRecord::text);
}

void RecordReader::search_text(std::string_view text, int depth, Records& found) const {
  if (depth > wrapping_max || !may_have_record(text)) return;
  const std::size_t known = found.size();
  std::string unread;
  int tries_left = 64;  // an object that never closes is followed to the end of the text
  for (std::string_view rest = text; !rest.empty();) {
    if (const std::optional<trace::Json> object = tries_left > 0 ? take_object(rest) : std::nullopt) {
      const std::size_t others = found.size();
      search_value(*object, unread.empty() ? depth : depth + 1, found);
      if (found.size() == others && is_state_record(*object))
        found.push_back({RecordKind::state, *object, trace::line_of(*object)});
      continue;
    }
    tries_left -= rest.starts_with("{\"") ? 1 : 0;
    const std::size_t before = found.size();
    std::string_view after = rest;
    if (const std::optional<std::string> message = unread.ends_with('\\') ? std::nullopt : take_quoted(after);
        message && mentions(*message, "\""))
      search_text(*message, depth + 1, found);
    if (std::any_of(found.begin() + static_cast<std::ptrdiff_t>(before), found.end(), is_readable)) {
      rest = after;
    } else {
      found.resize(before);
      unread += rest.front();
      rest.remove_prefix(1);
    }
  }
  const std::optional<RecordKind> kind = kind_resembled_by(unread);
  if (!kind) return;
  if (found.size() == known) {
    search_value(logfmt_fields(text), depth + 1, found);
    if (found.size() > known) return;
  }
  found.push_back({*kind, nullptr, sim::replaced(std::string(text), "\n", " ")});
}

RecordReader::Records RecordReader::records_in(std::string_view text) const {
  Records found;
  search_text(text, 0, found);
  return found;
}

void RecordReader::close(const LineWriter& writer, Records& found) {
  if (const auto object = open_.extract(writer)) search_text(object.mapped().text, 0, found);
}

RecordReader::Records RecordReader::read(const WrittenLine& line) {
  const std::string text = without_colors(line.text);
  const bool is_source = quoting_source_.erase(line.writer) > 0 && text.starts_with("    ");
  if (text.starts_with("  File \"")) quoting_source_.insert(line.writer);
  if (is_source || is_source_code(text)) return {};

  Records found;
  if (!continues_object(text)) close(line.writer, found);
  Records own = records_in(text);
  if (std::ranges::none_of(own, is_readable) && (open_.contains(line.writer) || begins_object(text))) {
    OpenObject& object = open_[line.writer];
    object.text.append(text).append("\n");
    object.depth += open_braces(text);
    if (object.depth <= 0) close(line.writer, found);
  } else {
    std::ranges::move(own, std::back_inserter(found));
  }
  return found;
}

RecordReader::Records RecordReader::finish() {
  Records found;
  for (const auto& [writer, object] : std::exchange(open_, {})) search_text(object.text, 0, found);
  return found;
}

bool RecordReader::is_whole(std::string_view unfinished) const {
  const std::string text = without_colors(unfinished);
  if (!open_.empty() && continues_object(text) && open_braces(text) < 0) return true;
  if (!mentions(text, "}") || open_braces(text) != 0 || is_source_code(text)) return false;
  constexpr std::size_t rescanned_max = 1024;  // a longer line is split here, or all of it would be read in every turn
  return text.size() > rescanned_max || !records_in(text).empty();
}

bool RecordReader::is_inside_record(const std::vector<std::string>& unfinished) const {
  const auto has_record = [this](const std::string& text) { return !records_in(without_colors(text)).empty(); };
  return std::ranges::any_of(unfinished, has_record) ||
         std::ranges::any_of(open_, [&](const auto& each) { return has_record(each.second.text); });
}

}  // namespace orrery::programs
