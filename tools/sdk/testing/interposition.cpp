#include "tools/sdk/testing/interposition.hpp"

#include <array>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <random>
#include <string_view>
#include <utility>
#include <vector>

#include <dlfcn.h>
#include <err.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <link.h>
#include <pthread.h>
#include <sys/auxv.h>
#include <sys/random.h>
#include <sys/socket.h>

#include "tools/base/console/failure.hpp"
#include "tools/sdk/testing/unsimulated_calls.hpp"

// NOLINTNEXTLINE(bugprone-reserved-identifier): the name is the compilers'
extern "C" [[gnu::weak]] void __sanitizer_set_report_path(const char*);

namespace orrery::detail {
namespace {

// The callers of clock_gettime() that read it for a node. A sanitizer wraps the function, and its allocator calls ours
// too, so only the wrapper's call counts. Without a wrapper, all count but those of an allocator such as jemalloc.
bool is_probing_clock = false;
const void* probed_caller = nullptr;
const void* wrapper_call = nullptr;
const void* allocator_object = nullptr;

/// The executable or shared library that contains the address.
const void* object_of(const void* address) {
  dl_find_object found{};
  return _dl_find_object(const_cast<void*>(address), &found) == 0 ? found.dlfo_link_map : nullptr;
}
const void* own_object() { return object_of(static_cast<const void*>(&probed_caller)); }

/// The definition that the program and its other libraries call. A call from here may be bound to our own.
template <class Function>
Function* visible_function(const char* name, Function* own) {
  void* const found = dlsym(RTLD_DEFAULT, name);
  return found != nullptr ? reinterpret_cast<Function*>(found) : own;
}

void find_clock_callers() {
  timespec time{};
  is_probing_clock = true;
  visible_function("clock_gettime", clock_gettime)(CLOCK_MONOTONIC, &time);
  is_probing_clock = false;
  if (object_of(probed_caller) != own_object()) wrapper_call = probed_caller;
  const void* const allocator = object_of(dlsym(RTLD_DEFAULT, "malloc"));
  // NOLINTNEXTLINE(performance-no-int-to-ptr): the kernel passes the address as a number
  if (allocator != object_of(reinterpret_cast<const void*>(getauxval(AT_ENTRY)))) allocator_object = allocator;
}

/// A node that does nothing but make one call, and notes whether that reached the simulation.
class ProbeNode final : private Picker {
 public:
  [[nodiscard]] bool simulates(void (*call)()) {
    const UnsimulatedCalls refusing({});
    try {
      UserCode("probe", &context_).run(call);
    } catch (const EnsureFailure&) {
      return true;
    }
    return has_read_clock || has_picked_;
  }

 private:
  std::uint32_t pick(const Site&, std::uint32_t) override {
    has_picked_ = true;
    return 0;
  }

  bool has_picked_ = false;
  Effects effects_;
  Lsn appended_{};
  Context context_{NodeId{0}, {}, *this, effects_, appended_};
};

void draw_from_random_device() {
  std::random_device device;
  if (void* const draw = dlsym(RTLD_DEFAULT, "_ZNSt13random_device9_M_getvalEv"))
    reinterpret_cast<unsigned (*)(std::random_device*)>(draw)(&device);
  else
    static_cast<void>(device());
}

void start_and_join_thread() {
  pthread_t thread{};
  const auto idle = [](void*) -> void* { return nullptr; };
  if (visible_function("pthread_create", pthread_create)(&thread, nullptr, idle, nullptr) == 0)
    pthread_join(thread, nullptr);
}

/// A call that is not replaced has no effect with these arguments.
std::vector<std::string_view> functions_not_replaced() {
  link_c_library();
  find_clock_callers();
  const std::vector<std::pair<std::string_view, void (*)()>> probes{
      {"std::chrono::steady_clock", [] { static_cast<void>(std::chrono::steady_clock::now()); }},
      {"time", [] { visible_function("time", time)(nullptr); }},
      {"rand", [] { visible_function("rand", rand)(); }},
      {"getrandom",
       [] {
         char byte = 0;
         visible_function("getrandom", getrandom)(&byte, 1, 0);
       }},
      {"std::random_device", draw_from_random_device},
      {"pthread_create", start_and_join_thread},
      {"nanosleep",
       [] {
         const timespec shortest{0, 1};
         visible_function("nanosleep", nanosleep)(&shortest, nullptr);
       }},
      {"socket", [] { visible_function("socket", socket)(-1, -1, -1); }},
      {"fopen", [] { visible_function("fopen", fopen)("", "w"); }}};
  std::vector<std::string_view> missing;
  for (const auto& [name, call] : probes)
    if (!ProbeNode().simulates(call)) missing.push_back(name);
  return missing;
}

}  // namespace

/// Clang links a sanitizer into the executable. If Orrery is there too, its definitions replace the sanitizer's.
void* real_function_address(const char* name) noexcept {
  std::array<char, 64> wrapper_name{};
  std::snprintf(wrapper_name.data(), wrapper_name.size(), "__interceptor_%s", name);
  const bool has_sanitizer = __sanitizer_set_report_path != nullptr;
  if (void* const wrapper = has_sanitizer ? dlsym(RTLD_DEFAULT, wrapper_name.data()) : nullptr)
    if (object_of(wrapper) == own_object()) return wrapper;
  if (void* const next = dlsym(RTLD_NEXT, name)) return next;
  if (void* const earlier = dlsym(RTLD_DEFAULT, name); earlier != nullptr && object_of(earlier) != own_object())
    return earlier;
  // The usual functions that print are replaced too.
  warnx("the C library's %s() was not found; a test cannot be linked with -static", name);
  std::_Exit(tools::bad_input);
}

bool reads_clock_for_node(const void* caller) noexcept {
  if (is_probing_clock) probed_caller = caller;
  if (UserCode::current() == nullptr) return false;
  return wrapper_call != nullptr ? caller == wrapper_call : object_of(caller) != allocator_object;
}

void require_interposition() {
  static const std::vector<std::string_view> missing = functions_not_replaced();
  if (!missing.empty())
    throw tools::BadInput(fmt::format(
        "nodes would use the real {}, because another definition comes before Orrery's; link with -lorrery "
        "before -lstdc++ and -lc, without -static-libstdc++, and do not preload a library that replaces these",
        fmt::join(missing, ", ")));
}

}  // namespace orrery::detail
