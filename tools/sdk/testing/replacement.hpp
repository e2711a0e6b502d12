// What the files that replace functions of the C library have in common (interposition.hpp).
#pragma once

#include <cerrno>
#include <ctime>
#include <optional>
#include <string_view>
#include <type_traits>

#include "algorithms/node/user_code.hpp"
#include "tools/sdk/testing/interposition.hpp"
#include "tools/sdk/testing/unsimulated_calls.hpp"

// NOLINTBEGIN(bugprone-macro-parentheses): the arguments are names and parameter lists

// Begins the definition of the symbol `name`. In C++ it is called `name_replaced`, because the headers of the C library
// rename some of their functions, and define others inline.
#define ORRERY_REPLACE(Result, name, ...)                                                   \
  [[gnu::visibility("default"), gnu::used]] Result name##_replaced(__VA_ARGS__) asm(#name); \
  Result name##_replaced(__VA_ARGS__)
// The function that `name` hides.
#define ORRERY_REAL(name)                                                                                \
  ([] {                                                                                                  \
    static const auto real = reinterpret_cast<decltype(&name##_replaced)>(real_function_address(#name)); \
    return real;                                                                                         \
  }())
// Defines `name`, which returns -1 or null if `refused` is true, and otherwise calls the function that it hides.
#define ORRERY_GUARD(Result, name, parameters, arguments, refused)                        \
  [[gnu::visibility("default"), gnu::used]] Result name##_replaced parameters asm(#name); \
  Result name##_replaced parameters { return (refused) ? error_result<Result>() : ORRERY_REAL(name) arguments; }

// NOLINTEND(bugprone-macro-parentheses)

namespace orrery::detail {

template <class Result>
constexpr Result error_result() {
  if constexpr (std::is_pointer_v<Result>)
    return nullptr;
  else
    return static_cast<Result>(-1);
}

[[nodiscard]] inline bool is_in_user_code() { return UserCode::current() != nullptr; }

/// If so, this fails the run and sets errno. Inlined, so that a stack begins with the function that was called.
[[gnu::always_inline]] inline bool is_refused(UnsimulatedCall kind, std::string_view action) {
  UserCode* const code = UserCode::current();
  UnsimulatedCalls* const calls = UnsimulatedCalls::current();
  if (code == nullptr || calls == nullptr || calls->admit(*code, kind, action)) return false;
  errno = EPERM;
  return true;
}

/// The absolute deadline of a wait that may go ahead, for the kernel. A node takes it from its simulated clock, so it
/// is moved to the same distance from the real clock. Outside a node it is unchanged.
class RealDeadline {
 public:
  /// `deadline` may be null.
  RealDeadline(clockid_t clock, const timespec* deadline);
  /// For an object that does not reveal whether it uses the wall clock or the monotonic one: the nearer one counts.
  explicit RealDeadline(const timespec* deadline);

  [[nodiscard]] const timespec* get() const { return moved_ ? &*moved_ : given_; }

 private:
  const timespec* given_;
  std::optional<timespec> moved_;
};

/// Defined in those files, so that a static link includes them.
void link_waits() noexcept;
void link_file_changes() noexcept;

}  // namespace orrery::detail
