// Converts a value to JSON by writing it as in a trace and parsing that text.
#include "sim/trace/json_value.hpp"

#include "sim/scenario/guarded_json.hpp"

namespace orrery::trace {

Json json_of(const std::function<void(Visitor&)>& show, const JsonTextVisitor::NameOf& name_of) {
  TextBuffer text;
  JsonTextVisitor visitor(text, name_of);
  show(visitor);
  return text.size() == 0 ? Json() : scenario::parse_json(text.view());
}

Json json_of(const FaceBox& face, const JsonTextVisitor::NameOf& name_of) {
  return json_of([&](Visitor& visitor) { face.visit_with(visitor); }, name_of);
}

Json json_of(const Message& message, const JsonTextVisitor::NameOf& name_of) {
  return json_of(
      [&](Visitor& visitor) {
        if (!message.empty()) message.type().visit(message.value(), visitor);
      },
      name_of);
}

std::string line_of(const Json& value) { return value.dump(-1, ' ', false, Json::error_handler_t::replace); }

}  // namespace orrery::trace
