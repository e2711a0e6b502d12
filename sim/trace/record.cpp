// Most values are plain ASCII objects, so a member can be found without building a JSON tree (plain_line.hpp).
#include "sim/trace/record.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "sim/scenario/guarded_json.hpp"
#include "sim/trace/plain_line.hpp"

namespace orrery::trace {

std::optional<std::size_t> node_called(const std::vector<TraceNode>& nodes, std::string_view name) {
  const auto found = std::find_if(nodes.begin(), nodes.end(), [&](const TraceNode& node) { return node.name == name; });
  if (found == nodes.end()) return std::nullopt;
  return static_cast<std::size_t>(found - nodes.begin());
}

nlohmann::ordered_json JsonText::parse() const {
  return text_.empty() ? nlohmann::ordered_json() : scenario::parse_json(text_);
}

std::optional<std::string> JsonText::member(std::string_view key) const {
  PlainLine line;
  if (line.read(text_, key)) {
    const PlainLine::Member* const found = line.find(key);
    if (found == nullptr) return std::nullopt;
    if (found->kind != '{' && found->kind != '[') return std::string(found->text);
  }
  const nlohmann::ordered_json object = parse();
  const auto found = object.find(key);
  if (found == object.end()) return std::nullopt;
  return found->is_string() ? found->get<std::string>() : found->dump();
}

}  // namespace orrery::trace
