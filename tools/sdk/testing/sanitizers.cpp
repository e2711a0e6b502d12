// UndefinedBehaviorSanitizer has no hook that a library can set under both g++ and Clang, so its output is read.
#include "tools/sdk/testing/sanitizers.hpp"

#include <cstdlib>
#include <string>

#include "algorithms/node/user_code.hpp"
#include "tools/engine/executor/crash_stack.hpp"
#include "tools/engine/executor/supervision.hpp"

// NOLINTBEGIN(bugprone-reserved-identifier): the names are the compilers'
extern "C" {
[[gnu::weak]] void __ubsan_handle_add_overflow(void*, void*, void*);
[[gnu::weak]] int __lsan_do_recoverable_leak_check();
}
// NOLINTEND(bugprone-reserved-identifier)

namespace orrery::tools {
namespace {

void abort_after_undefined_behavior() {
  if (output_since_last_look().contains(": runtime error: ")) std::abort();
}

}  // namespace

bool watch_sanitizers() {
  if (__ubsan_handle_add_overflow != nullptr) detail::UserCode::after_each = abort_after_undefined_behavior;
  return __lsan_do_recoverable_leak_check != nullptr && !is_under_debugger() && __lsan_do_recoverable_leak_check() == 0;
}

void abort_after_leak() {
  if (__lsan_do_recoverable_leak_check() != 0) std::abort();
}

}  // namespace orrery::tools
