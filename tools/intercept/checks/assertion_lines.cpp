// Details keep the order of their keys, because their author chose it.
#include "tools/intercept/checks/assertion_lines.hpp"

#include <string>

#include <fmt/format.h>

#include "sim/scenario/guarded_json.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/intercept/checks/output_tail.hpp"

namespace orrery::programs {
namespace {

using AssertionKind = Asserted::Kind;

constexpr std::size_t assertion_name_max = 200;
constexpr std::size_t assertion_details_max = 2000;

/// Null if `object` is not an object, or has no such member.
const trace::Json& member_of(const trace::Json& object, const char* key) {
  static const trace::Json none;
  const auto found = object.find(key);
  return found == object.end() ? none : *found;
}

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

std::optional<Asserted> assertion_in(std::string_view line) {
  const std::size_t begin = line.find('{');
  if (begin == std::string_view::npos || line.find("assert", begin) == std::string_view::npos) return std::nullopt;
  line.remove_prefix(begin);
  const trace::Json fields = scenario::guarded_json(line);
  if (!fields.is_object()) {
    const bool is_meant =
        line.starts_with(R"({"assert":)") || line.starts_with("{'assert':") || line.starts_with("{ assert:");
    return is_meant ? std::optional(malformed(line, "one JSON object on one line")) : std::nullopt;
  }
  const trace::Json& word = member_of(fields, "assert");
  const std::optional<AssertionKind> kind =
      word.is_string() ? value_named<AssertionKind>(word.get<std::string>()) : std::nullopt;
  if (word.is_null() || (!kind && !fields.contains("name") && !fields.contains("holds"))) return std::nullopt;
  if (!kind || kind == AssertionKind::malformed)
    return malformed(line, R"("assert" to be always, sometimes, reachable or unreachable)");
  if (!is_usable_name(member_of(fields, "name"))) return malformed(line, R"(a string in "name")");
  if (kind == AssertionKind::reachable || kind == AssertionKind::unreachable)
    return assertion_of(*kind, fields["name"], kind == AssertionKind::reachable, fields);
  if (!member_of(fields, "holds").is_boolean()) return malformed(line, R"(true or false in "holds")");
  return assertion_of(*kind, fields["name"], fields["holds"] == true, fields);
}

SdkMessage read_sdk_message(std::string_view text) {
  using Kind = SdkMessage::Kind;
  const trace::Json message = scenario::guarded_json(text);
  if (!message.is_object()) {
    if (text.find("antithesis_assert") == std::string_view::npos) return {Kind::event};
    return {Kind::assertion, malformed(text, "a JSON object")};
  }
  if (message.contains("antithesis_assert"))
    return {Kind::assertion, sdk_assertion(text, message["antithesis_assert"])};
  if (member_of(member_of(message, "antithesis_setup"), "status") == "complete") return {Kind::setup_complete};
  return {message.contains("antithesis_sdk") || message.contains("antithesis_guidance") ? Kind::ignored : Kind::event};
}

}  // namespace orrery::programs
