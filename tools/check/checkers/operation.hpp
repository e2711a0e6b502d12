// An operation of a workload, as its client saw it. Printed histories, history files and Maelstrom's tests are all
// converted to this form. See tools/docs/reference/workloads.md.
#pragma once

#include <cstdint>
#include <span>
#include <stdexcept>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "sim/history/history.hpp"

namespace orrery::checkers {

using Json = nlohmann::json;

/// A point in a history. Only `order` decides anything; the rest is for messages.
struct Point {
  history::Position order = history::never;
  Duration time = history::no_time;
  std::uint32_t line = 0;  ///< 0: it is not from a file
};

struct Op {  // NOLINT(bugprone-exception-escape): JSON moves without throwing
  std::string process{};
  std::string name{};
  std::string key{};  ///< empty if there is only one object
  Json value{};
  Json result{};  ///< null unless it ended ok
  Outcome outcome = Outcome::unknown;
  Point invoked{};
  Point ended{};
  bool is_final = false;  ///< a read that has to see everything that was acknowledged before it

  [[nodiscard]] bool is_ok() const { return outcome == Outcome::ok; }
  [[nodiscard]] bool has_ended() const { return ended.order != history::never; }
  /// Whether it was acknowledged before the other one began.
  [[nodiscard]] bool precedes(const Op& other) const { return is_ok() && ended.order < other.invoked.order; }
};

/// In the order of invocation.
using Ops = std::vector<const Op*>;
[[nodiscard]] Ops pointers_to(std::span<const Op> operations);

struct OpEvent {
  const Op* op;
  bool is_completion;
};
/// The invocations of all operations and the completions of the successful ones, in the order of the history.
[[nodiscard]] std::vector<OpEvent> events_of(const Ops& ops);

/// An entry or a setting does not have the form that it must have.
class FormatError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// `at 1.5s` or `on line 7`.
[[nodiscard]] std::string when(const Point& point);
/// `the read by c1 at 1.5s`.
[[nodiscard]] std::string mention(const Op& op);
/// The value as JSON, shortened for a message.
[[nodiscard]] std::string brief(const Json& value);
/// A string's text, or any other value as JSON.
[[nodiscard]] std::string as_name(const Json& value);
/// Null if `object` is not an object or lacks the member.
[[nodiscard]] const Json& member_of(const Json& object, const char* name);

}  // namespace orrery::checkers
