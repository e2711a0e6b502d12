// Only the form of each value is checked here. What depends on the nodes, such as whether they have an image, is
// checked by the system.
#include "sim/scenario/machine_faults.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/plan/backend.hpp"
#include "sim/plan/syscall_trigger.hpp"

namespace orrery::scenario {
namespace {

constexpr std::array kMachineKeys{"syscall", "new_command", "new_image", "new_address", "rolling"};

void check_syscall_trigger(const Reader& read, const JsonValue& element, const JsonValue* syscall) {
  for (const char* const key : {"stagger", "rolling"})
    if (const JsonValue* value = given(element, key))
      read.fail(*value, fmt::format("a fault that starts at a system call cannot have \"{}\"", key));
  if (syscall == nullptr) return;
  if (const auto kinds = sim::parse_syscall_kinds(syscall->text); !kinds || kinds->empty())
    read.fail_expected(*syscall, fmt::format("kinds of system calls, separated by commas ({})",
                                             fmt::join(enum_names<sim::SyscallKind>, ", ")));
}

}  // namespace

std::optional<MachineFault> read_machine_fault(const Binding& binding, const JsonValue& element,
                                               const sim::FaultKind& spec, const sim::Action& action) {
  if (!spec.machine && !has_word(spec.parameters, "syscall")) return std::nullopt;
  const MachineFault::Kind kind = spec.machine.value_or(sim::trap_kind);
  const Reader& read = binding.read;
  const auto parameter = [&](const char* key) {
    return has_word(spec.parameters, key) ? given(element, key) : nullptr;
  };
  if (!sim::backend_of(binding.system).runs_binaries) {
    for (const char* const key : kMachineKeys)
      if (const JsonValue* value = parameter(key))
        read.fail(*value, fmt::format("\"{}\" applies only to unmodified binaries", key));
    return std::nullopt;
  }
  const auto text = [&](const char* key, std::string_view expected) {
    const JsonValue* value = parameter(key);
    if (value == nullptr) return std::string();
    if (!value->is(JsonValue::Kind::string) || value->text.empty()) read.fail_expected(*value, expected);
    return value->text;
  };
  const auto flag = [&](const char* key) {
    const JsonValue* value = parameter(key);
    return value != nullptr && read.flag(*value).value_or(false);
  };
  const bool is_restart = kind == MachineFault::Kind::restart;
  MachineFault fault{.kind = kind,
                     .id = action.id,
                     .command = text(is_restart ? "new_command" : "command", "a command line"),
                     .image = text("new_image", "a container image"),
                     .new_address = flag("new_address"),
                     .rolling = flag("rolling"),
                     .delay = action.by,
                     .syscall = text("syscall", "a string such as \"fsync, rename\"")};
  if (const JsonValue* value = parameter("error"))
    fault.error = read.enumerator<DnsError>(*value, "DNS error").value_or(fault.error);
  if (const JsonValue* value = parameter("idle")) {
    const std::optional<Duration> idle = read.duration(*value);
    if (idle == Duration(0)) read.fail_expected(*value, "a duration above 0");
    fault.idle = idle.value_or(fault.idle);
  }
  if (fault.rolling && given(element, "for") == nullptr)
    read.fail(*parameter("rolling"), "a rolling restart needs \"for\", the time that each node is stopped");
  if (fault.rolling && action.heal_shuffled)
    read.fail(*parameter("rolling"), "a rolling restart stops one node at a time, so it cannot have \"heal_order\"");
  if (spec.is(sim::FaultKind::holds_thread) || !fault.syscall.empty()) {
    check_syscall_trigger(read, element, fault.syscall.empty() ? nullptr : parameter("syscall"));
    return fault;
  }
  if (!spec.machine) return std::nullopt;
  if (is_restart && fault.command.empty() && fault.image.empty() && !fault.new_address && !fault.rolling)
    return std::nullopt;
  return fault;
}

}  // namespace orrery::scenario
