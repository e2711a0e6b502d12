// Threads are numbered as the node sees them. gdb finds the shared libraries itself, from the auxiliary vector and the
// dynamic linker's list in memory.
#include "tools/intercept/debug/gdb_target.hpp"

#include <algorithm>
#include <charconv>
#include <cstring>
#include <span>
#include <vector>

#include <fmt/format.h>

#include "tools/intercept/debug/gdb_connection.hpp"
#include "tools/intercept/debug/thread_registers.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"
#include "tools/intercept/linux/scheduler/program.hpp"

namespace orrery::programs {
namespace {

constexpr char breakpoint_instruction = '\xcc';
constexpr const char* gdb_error = "E01";

/// A register, as the bytes that hold it and the number of zeros that gdb expects after them.
struct GdbRegister {
  void* at = nullptr;
  std::size_t size = 0;
  std::size_t padding = 0;
};

/// The layout of the `g` packet for x86-64 Linux. The x87 control registers are left out, and read as 0.
std::vector<GdbRegister> gdb_layout(ThreadRegisters& registers) {
  constexpr std::size_t x87_size = 10;
  constexpr std::size_t x87_control_size = 32;
  user_regs_struct& r = registers.general;
  user_fpregs_struct& f = registers.floating;
  std::vector<GdbRegister> layout;
  for (auto* const wide : {&r.rax, &r.rbx, &r.rcx, &r.rdx, &r.rsi, &r.rdi, &r.rbp, &r.rsp, &r.r8, &r.r9, &r.r10, &r.r11,
                           &r.r12, &r.r13, &r.r14, &r.r15, &r.rip})
    layout.push_back({wide, 8});
  for (auto* const narrow : {&r.eflags, &r.cs, &r.ss, &r.ds, &r.es, &r.fs, &r.gs}) layout.push_back({narrow, 4});
  for (std::size_t i = 0; i < std::size(f.st_space); i += 4) layout.push_back({&f.st_space[i], x87_size});
  layout.back().padding = x87_control_size;
  layout.insert(
      layout.end(),
      {{&f.xmm_space, sizeof f.xmm_space}, {&f.mxcsr, 4}, {&r.orig_rax, 8}, {&r.fs_base, 8}, {&r.gs_base, 8}});
  return layout;
}

std::string read_gdb_registers(const Thread& thread) {
  ThreadRegisters registers = registers_of(thread);
  std::string bytes;
  for (const GdbRegister& each : gdb_layout(registers))
    bytes.append(static_cast<const char*>(each.at), each.size).append(each.padding, '\0');
  return to_gdb_hex(bytes);
}

/// Replaces what would be markup, or not ASCII.
std::string plain_xml(std::string text) {
  std::ranges::replace_if(
      text, [](char each) { return each < ' ' || std::string_view("<>&\"").contains(each); }, '?');
  return text;
}

}  // namespace

std::uint64_t take_gdb_number(std::string_view& text) {
  std::uint64_t number = 0;
  const char* const end = std::from_chars(text.data(), text.data() + text.size(), number, 16).ptr;
  text.remove_prefix(std::min(static_cast<std::size_t>(end - text.data()) + 1, text.size()));
  return number;
}

void GdbTarget::select(const Thread& thread, bool is_trapped) {
  selected_ = static_cast<std::uint64_t>(thread.own_id);
  trapped_ = is_trapped ? selected_ : 0;
}

Thread* GdbTarget::thread_numbered(std::uint64_t id) const {
  const auto found = std::ranges::find(process_.threads, static_cast<pid_t>(id), &Thread::own_id);
  return found == process_.threads.end() ? nullptr : *found;
}

std::string GdbTarget::reply_to(std::string_view packet) {
  if (packet.starts_with("qSupported"))
    return "PacketSize=8000;qXfer:auxv:read+;qXfer:features:read+;qXfer:threads:read+;swbreak+;vContSupported+";
  if (packet.starts_with("qXfer:")) return transfer(packet.substr(packet.find(':') + 1));
  if (packet == "qAttached") return "0";  // quitting ends the run
  if (packet == "qC") return fmt::format("QC{:x}", selected_);
  if (packet == "vCont?") return "vCont;c;C;s;S";
  if (packet == "g") return read_gdb_registers(*thread_numbered(selected_));
  if (packet.starts_with('G')) return write_registers(packet.substr(1));
  const auto begins = [&packet](std::string_view prefix) {
    if (!packet.starts_with(prefix)) return false;
    packet.remove_prefix(prefix.size());
    return true;
  };
  if (begins("Hc")) return "OK";
  if (begins("Hg")) {
    if (const std::uint64_t id = take_gdb_number(packet); thread_numbered(id) != nullptr) selected_ = id;
    return "OK";
  }
  if (begins("T")) return thread_numbered(take_gdb_number(packet)) != nullptr ? "OK" : gdb_error;
  if (begins("Z0,")) return set_breakpoint(take_gdb_number(packet), true);
  if (begins("z0,")) return set_breakpoint(take_gdb_number(packet), false);
  if (const bool is_read = begins("m"); is_read || begins("M")) {
    const std::uint64_t address = take_gdb_number(packet);
    const std::uint64_t size = take_gdb_number(packet);
    if (is_read) return read_memory(address, size);
    const std::string bytes = from_gdb_hex(packet);
    return process_.memory.write(address, bytes.data(), bytes.size()) ? "OK" : gdb_error;
  }
  return {};
}

std::string GdbTarget::list_of_threads() const {
  std::string list = "<threads>";
  for (const Thread* const thread : process_.threads)
    list += fmt::format(R"(<thread id="{:x}" name="{}">{}</thread>)", thread->own_id,
                        plain_xml(name_of_thread(thread->id())), plain_xml(wait_of(*thread)));
  return list + "</threads>";
}

/// `request`: OBJECT:read:ANNEX:OFFSET,LENGTH.
std::string GdbTarget::transfer(std::string_view request) const {
  std::string content;
  if (request.starts_with("auxv:"))
    content = content_of(fmt::format("/proc/{}/auxv", process_.id));
  else if (request.starts_with("threads:"))
    content = list_of_threads();
  else if (request.starts_with("features:"))
    content = "<target><architecture>i386:x86-64</architecture><osabi>GNU/Linux</osabi></target>";
  else
    return {};
  request.remove_prefix(request.rfind(':') + 1);
  content.erase(0, take_gdb_number(request));
  const std::uint64_t size = take_gdb_number(request);
  return (content.size() > size ? "m" : "l") + content.substr(0, size);
}

std::string GdbTarget::read_memory(std::uint64_t address, std::uint64_t size) const {
  constexpr std::uint64_t page = 4096;  // gdb asks again for the rest, which may not be mapped
  std::optional<std::string> bytes = process_.memory.bytes(address, std::min(size, page - address % page));
  if (!bytes) return gdb_error;
  for (const std::uint64_t breakpoint : breakpoints_)
    if (breakpoint - address < bytes->size()) (*bytes)[breakpoint - address] = replaced_.at(breakpoint);
  return to_gdb_hex(*bytes);
}

std::string GdbTarget::write_registers(std::string_view digits) const {
  if (selected_ != trapped_) return gdb_error;  // the simulator is in the middle of the thread's system call
  Thread& thread = *thread_numbered(selected_);
  ThreadRegisters registers = registers_of(thread);
  std::string bytes = from_gdb_hex(digits);
  for (const GdbRegister& each : gdb_layout(registers)) {
    bytes.copy(static_cast<char*>(each.at), each.size);
    bytes.erase(0, each.size + each.padding);
  }
  set_registers(thread, registers);
  return "OK";
}

std::string GdbTarget::set_breakpoint(std::uint64_t address, bool is_on) {
  if (is_on == breakpoints_.contains(address)) return "OK";
  if (!is_on) {
    breakpoints_.erase(address);
    return process_.memory.put(address, replaced_.at(address)) ? "OK" : gdb_error;
  }
  const std::optional<char> original = process_.memory.get<char>(address);
  if (!original || !process_.memory.put(address, breakpoint_instruction)) return gdb_error;
  replaced_[address] = *original;
  breakpoints_.insert(address);
  return "OK";
}

void GdbTarget::remove_breakpoints() {
  while (!breakpoints_.empty()) static_cast<void>(set_breakpoint(*breakpoints_.begin(), false));
}

bool GdbTarget::rewind_breakpoint(Thread& thread) const {
  user_regs_struct registers = thread.tracee.load_registers();
  const auto found = replaced_.find(--registers.rip);
  if (found == replaced_.end() || !thread.tracee.is_breakpoint_trap()) return false;
  thread.tracee.store_registers(registers);
  if (thread.process != &process_) thread.memory().put(found->first, found->second);
  return true;
}

}  // namespace orrery::programs
