// ENSURE: a broken assumption of our own, or of the code under test, stops the handler at once. It is neither bad
// input nor a claim that does not hold: it means that the code is wrong, so it throws and is never compiled out.
#pragma once

#include <stdexcept>
#include <string>
#include <string_view>

namespace orrery {

/// Thrown by ENSURE. In a simulation the world reports it as a crash of the code under test.
class EnsureFailure : public std::logic_error {
 public:
  EnsureFailure(const char* condition, const char* function)
      : std::logic_error(std::string("ENSURE(") + condition + ") failed in " + function) {}
  /// A failure that is described by a sentence instead of a condition.
  explicit EnsureFailure(const std::string& sentence) : std::logic_error(std::string(sentence_prefix) + sentence) {}

  static constexpr std::string_view sentence_prefix = "error: ";
};

namespace detail {
/// A bug in the code of the node that is running. The simulator puts the node's name before `predicate`, which is a
/// phrase such as "has no handler for Vote".
class NodeFailure final : public EnsureFailure {
 public:
  explicit NodeFailure(const std::string& predicate) : EnsureFailure("a node " + predicate), predicate_(predicate) {}
  [[nodiscard]] const std::string& predicate() const { return predicate_; }

 private:
  std::string predicate_;
};
}  // namespace detail

[[noreturn, gnu::cold, gnu::noinline]] inline void ensure_failed(const char* condition, const char* function) {
  throw EnsureFailure(condition, function);
}

}  // namespace orrery

// A macro because the text of the condition is the message.
#define ENSURE(condition)                            \
  do {                                               \
    if (!(condition)) [[unlikely]]                   \
      ::orrery::ensure_failed(#condition, __func__); \
  } while (false)
