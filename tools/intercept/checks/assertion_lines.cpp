// Details keep the order of their keys, because their author chose it.
#include "tools/intercept/checks/assertion_lines.hpp"

#include <string>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/intercept/checks/output_tail.hpp"

namespace orrery::programs {
namespace {

using AssertionKind = Asserted::Kind;

constexpr std::size_t assertion_name_max = 200;
constexpr std::size_t assertion_details_max = 2000;

std::string plain_text_of(const trace::Json& value, std::size_t size_max) {
  if (value.is_null() || (value.is_object() && value.empty())) return {};
  return excerpt_of(value.is_string() ? value.get<std::string>() : trace::line_of(value), size_max);
}

Asserted malformed(std::string_view text, std::string_view expected) {
  return {.kind = AssertionKind::malformed,
          .details = fmt::format("expected {}, found {}", expected, excerpt_of(text, assertion_name_max))};
}

/// `audit.py:12 in check`, from a text or from the SDKs' object.
std::string location_in(const trace::Json& location) {
  if (!location.is_object()) return plain_text_of(location, assertion_name_max);
  const auto part = [&](const char* key) { return plain_text_of(member_of(location, key), assertion_name_max); };
  std::string text = part("file");
  if (const std::string line = part("begin_line") + part("line"); !line.empty() && line != "0") text += ":" + line;
  if (const std::string function = part("function"); !function.empty()) text += (text.empty() ? "" : " in ") + function;
  return text;
}

Asserted assertion_of(AssertionKind kind, const trace::Json& name, bool holds, const trace::Json& fields) {
  return {kind,
          plain_text_of(name, assertion_name_max),
          holds,
          true,
          plain_text_of(member_of(fields, "details"), assertion_details_max),
          location_in(member_of(fields, "location"))};
}

bool is_usable_name(const trace::Json& name) { return name.is_string() && !name.get_ref<const std::string&>().empty(); }

Asserted sdk_assertion(std::string_view text, const trace::Json& fields) {
  const trace::Json& type = member_of(fields, "assert_type");
  const trace::Json& name = is_usable_name(member_of(fields, "message")) ? fields["message"] : member_of(fields, "id");
  const bool must_hit = member_of(fields, "must_hit") == true;
  if (!is_usable_name(name) || !member_of(fields, "hit").is_boolean() ||
      (type != "always" && type != "sometimes" && type != "reachability"))
    return malformed(text, R"("message", "hit", and an "assert_type" of always, sometimes or reachability)");
  AssertionKind kind = must_hit ? AssertionKind::always : AssertionKind::always_or_unreachable;
  bool holds = member_of(fields, "condition") == true;
  if (type == "sometimes") kind = AssertionKind::sometimes;
  if (type == "reachability") {  // the SDKs disagree about its condition
    kind = must_hit ? AssertionKind::reachable : AssertionKind::unreachable;
    holds = must_hit;
  }
  Asserted assertion = assertion_of(kind, name, holds, fields);
  assertion.evaluated = fields["hit"] == true;
  return assertion;
}

}  // namespace

std::optional<Asserted> assertion_in(const PrintedRecord& record) {
  const trace::Json& fields = record.fields;
  const std::string& line = record.text;
  if (record.kind == PrintedRecord::Kind::history_entry || record.kind == PrintedRecord::Kind::state)
    return std::nullopt;
  if (!fields.is_object()) return malformed(line, "one JSON object");
  if (fields.contains("antithesis_assert")) return sdk_assertion(line, fields["antithesis_assert"]);
  if (record.kind == PrintedRecord::Kind::sdk_message) return std::nullopt;
  const std::optional<AssertionKind> kind = value_named<AssertionKind>(sim::lower_case(name_in(fields, "assert")));
  if (!kind || kind == AssertionKind::malformed)
    return malformed(line, R"("assert" to be always, sometimes, reachable or unreachable)");
  if (!is_usable_name(member_of(fields, "name"))) return malformed(line, R"(a string in "name")");
  if (kind == AssertionKind::reachable || kind == AssertionKind::unreachable)
    return assertion_of(*kind, fields["name"], kind == AssertionKind::reachable, fields);
  if (!member_of(fields, "holds").is_boolean()) return malformed(line, R"(true or false in "holds")");
  return assertion_of(*kind, fields["name"], fields["holds"] == true, fields);
}

bool completes_setup(const PrintedRecord& record) {
  return member_of(member_of(record.fields, "antithesis_setup"), "status") == "complete";
}

}  // namespace orrery::programs
