// The scope in which a test's own code runs: a node's handler or a property's lambda. Hooks that such code reaches
// without a Node, such as the C library's clocks and a test framework's assertions, find the current scope here.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "algorithms/node/library_random.hpp"
#include "algorithms/process/context.hpp"

namespace orrery::detail {

class NodeRuntime;

class UserCode {
 public:
  /// `name` is that of the node, or without a `context` of the property. All arguments must outlive this object.
  UserCode(std::string_view name, Context* context, NodeRuntime* runtime = nullptr);
  UserCode(const UserCode&) = delete;
  UserCode& operator=(const UserCode&) = delete;
  ~UserCode();

  /// Runs the code. Turns its exceptions and what fail() has noted into an EnsureFailure, which can be minimized.
  void run(const auto& code) {
    try {
      code();
    } catch (...) {
      fail_with_current_exception();
    }
    if (failure_ || after_each != nullptr) [[unlikely]]
      finish();
  }

  /// Null outside a test's own code.
  [[nodiscard]] static UserCode* current();
  [[nodiscard]] bool is_node() const { return context_ != nullptr; }
  /// `n1`, or `the property "unique"`.
  [[nodiscard]] std::string subject() const;

  // REQUIRES, for these six: is_node().
  [[nodiscard]] Context& context() const { return *context_; }
  [[nodiscard]] Duration now() const;
  [[nodiscard]] Duration wall_clock() const;
  /// See LibraryRandom.
  [[nodiscard]] std::uint64_t entropy();
  /// The same until seed_generator() is called, and then a sequence that depends only on that seed.
  [[nodiscard]] std::uint64_t next_of_generator();
  void seed_generator(std::uint64_t seed) { library_random().seeded = seed; }

  /// Fails the run when the code has returned. `predicate` is a phrase such as "fails an assertion".
  void fail(std::string predicate);
  /// How often fail() has been called. The first call counts.
  [[nodiscard]] std::uint32_t failures() const { return failures_; }

  /// If not null, this is called whenever such code has returned.
  static inline void (*after_each)() = nullptr;

 private:
  [[nodiscard]] LibraryRandom& library_random();
  void finish() const;
  [[noreturn]] void fail_with_current_exception() const;
  [[noreturn]] void throw_failure(std::string_view predicate) const;

  std::string_view name_;
  Context* context_;
  NodeRuntime* runtime_;
  UserCode* outer_;
  std::optional<std::string> failure_;
  std::uint32_t failures_ = 0;
  std::optional<std::uint32_t> entropy_choice_;
  LibraryRandom own_random_;  // of a node without a runtime
};

}  // namespace orrery::detail
