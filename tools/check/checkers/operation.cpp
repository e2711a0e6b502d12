// Text from a history may be any bytes, so invalid UTF-8 is replaced wherever a value is printed.
#include "tools/check/checkers/operation.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/language/words.hpp"

namespace orrery::checkers {
namespace {

std::string dumped(const Json& value) { return value.dump(-1, ' ', false, Json::error_handler_t::replace); }

}  // namespace

Ops pointers_to(std::span<const Op> operations) {
  Ops ops;
  for (const Op& op : operations) ops.push_back(&op);
  return ops;
}

std::vector<OpEvent> events_of(const Ops& ops) {
  std::vector<OpEvent> events;
  for (const Op* op : ops) {
    events.push_back({op, false});
    if (op->is_ok()) events.push_back({op, true});
  }
  std::ranges::stable_sort(
      events, {}, [](const OpEvent& each) { return (each.is_completion ? each.op->ended : each.op->invoked).order; });
  return events;
}

std::string when(const Point& point) {
  return point.line != 0 ? fmt::format("on line {}", point.line) : "at " + print_duration(point.time);
}

std::string mention(const Op& op) {
  return fmt::format("the {}{} by {} {}", op.is_final ? "final " : "", op.name, op.process, when(op.invoked));
}

std::string brief(const Json& value) { return sim::cut_to(dumped(value), 120); }

std::string as_name(const Json& value) { return value.is_string() ? value.get<std::string>() : dumped(value); }

const Json& member_of(const Json& object, const char* name) {
  static const Json null;
  const auto found = object.find(name);
  return found == object.end() ? null : *found;
}

}  // namespace orrery::checkers
