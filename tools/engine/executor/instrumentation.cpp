// A weak symbol that is not linked in has a null address.
#include "tools/engine/executor/instrumentation.hpp"

// NOLINTBEGIN(bugprone-reserved-identifier): the names are the compilers'
extern "C" {
[[gnu::weak]] void __asan_init();
[[gnu::weak]] void __tsan_init();
[[gnu::weak]] void __msan_init();
[[gnu::weak]] void __gcov_exit();               // GCC's --coverage; normally called at exit
[[gnu::weak]] void __gcov_dump();               // Clang's --coverage
[[gnu::weak]] int __llvm_profile_write_file();  // Clang's -fprofile-instr-generate
}
// NOLINTEND(bugprone-reserved-identifier)

namespace orrery::campaign {

bool has_sanitizer() { return __asan_init != nullptr || __tsan_init != nullptr || __msan_init != nullptr; }

bool counts_coverage() {
  return __gcov_exit != nullptr || __gcov_dump != nullptr || __llvm_profile_write_file != nullptr;
}

void write_coverage() {
  if (__gcov_exit != nullptr)
    __gcov_exit();
  else if (__gcov_dump != nullptr)
    __gcov_dump();
  if (__llvm_profile_write_file != nullptr) __llvm_profile_write_file();
}

}  // namespace orrery::campaign
