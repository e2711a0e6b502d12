// Checks the nesting depth by counting brackets, before the JSON value is built.
#include "sim/scenario/guarded_json.hpp"

#include <nlohmann/json.hpp>

namespace orrery::scenario {

bool is_nested_too_deep(std::string_view text) {
  std::size_t depth = 0;
  bool within = false;  // inside a string
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (within) {
      if (c == '\\')
        ++at;
      else if (c == '"')
        within = false;
    } else if (c == '"') {
      within = true;
    } else if (c == '[' || c == '{') {
      if (++depth > json_depth_max) return true;
    } else if ((c == ']' || c == '}') && depth > 0) {
      --depth;
    }
  }
  return false;
}

nlohmann::ordered_json guarded_json(std::string_view text) {
  if (is_nested_too_deep(text)) return nlohmann::ordered_json(nlohmann::ordered_json::value_t::discarded);
  return nlohmann::ordered_json::parse(text, nullptr, false);
}

nlohmann::ordered_json parse_json(std::string_view text) { return nlohmann::ordered_json::parse(text); }

}  // namespace orrery::scenario
