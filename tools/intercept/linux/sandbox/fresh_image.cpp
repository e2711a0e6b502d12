// The kernel maps its clock functions (the vDSO) into every program, and each process can have its own modified copy.
// They are replaced by a few instructions that read values which the simulator has written, or that make a system call.
#include "tools/intercept/linux/sandbox/fresh_image.hpp"

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/intercept/linux/sandbox/elf_symbols.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

using Bytes = std::vector<unsigned char>;

constexpr std::uint64_t clocks_size = 64;
constexpr std::uint64_t reader_size = 96;
constexpr std::uint64_t spare_size = 48;
constexpr std::uint64_t spare_counter_distance = 3;  // below the counter of clock reads

/// mov eax, number; syscall; ret
Bytes syscall_stub(long number) {
  Bytes code{0xb8, 0, 0, 0, 0, 0x0f, 0x05, 0xc3};
  const auto call = static_cast<std::uint32_t>(number);
  std::memcpy(code.data() + 1, &call, sizeof call);
  return code;
}

/// jmp, relative to its own address
Bytes jump(std::uint64_t distance) {
  Bytes code{0xe9, 0, 0, 0, 0};
  const auto behind = static_cast<std::uint32_t>(distance - code.size());
  std::memcpy(code.data() + 1, &behind, sizeof behind);
  return code;
}

/// Makes a system call on every 256th read, so that time advances for a thread that spins on the clock.
Bytes counted(std::uint64_t counter, long call, const Bytes& reader) {
  Bytes code{0x48, 0xb8, 0, 0, 0, 0, 0, 0, 0, 0,  // mov rax, counter
             0xfe, 0x00,                          // inc byte [rax]
             0x75, 0x08};                         // jnz reader
  std::memcpy(code.data() + 2, &counter, sizeof counter);
  for (const Bytes& part : {syscall_stub(call), reader}) code.insert(code.end(), part.begin(), part.end());
  return code;
}
constexpr std::uint64_t size_of_counting = 22;

/// gettimeofday(to, zone). `clocks`: as for reading().
Bytes reading_time_of_day(std::int32_t clocks) {
  Bytes code{0x48, 0x8d, 0x05, 0,    0, 0, 0,  // lea rax, [rip + clocks]
             0x48, 0x85, 0xff,                 // test rdi, rdi
             0x74, 0x0f,                       // jz zone
             0x48, 0x8b, 0x50, 0x10,           // mov rdx, [rax + 16]
             0x48, 0x89, 0x17,                 // mov [rdi], rdx
             0x48, 0x8b, 0x50, 0x20,           // mov rdx, [rax + 32]
             0x48, 0x89, 0x57, 0x08,           // mov [rdi + 8], rdx
             0x48, 0x85, 0xf6,                 // zone: test rsi, rsi
             0x74, 0x07,                       // jz end
             0x48, 0xc7, 0x06, 0,    0, 0, 0,  // mov qword [rsi], 0
             0x31, 0xc0,                       // end: xor eax, eax
             0xc3};                            // ret
  constexpr std::size_t behind_lea = 7;
  const std::int32_t distance = clocks - static_cast<std::int32_t>(behind_lea);
  std::memcpy(code.data() + behind_lea - 4, &distance, sizeof distance);
  return code;
}

/// clock_gettime(clock, to). `clocks`: the distance from this code to the monotonic time and the time of day, each a
/// timespec. Other clocks need a system call.
Bytes reading(std::int32_t clocks) {
  Bytes code{0x83, 0xff, 0x07,                    // cmp edi, 7
             0x77, 0x31,                          // ja ask
             0xb8, 0x0c, 0x00, 0x00, 0x00,        // mov eax, 1 << 2 | 1 << 3: processor time
             0x0f, 0xa3, 0xf8,                    // bt eax, edi
             0x72, 0x27,                          // jc ask
             0x48, 0x8d, 0x05, 0,    0,    0, 0,  // lea rax, [rip + clocks]
             0xba, 0x21, 0x00, 0x00, 0x00,        // mov edx, 1 << 0 | 1 << 5: time of day
             0x0f, 0xa3, 0xfa,                    // bt edx, edi
             0x73, 0x04,                          // jnc copy
             0x48, 0x83, 0xc0, 0x10,              // add rax, 16
             0x48, 0x8b, 0x10,                    // copy: mov rdx, [rax]
             0x48, 0x89, 0x16,                    // mov [rsi], rdx
             0x48, 0x8b, 0x50, 0x08,              // mov rdx, [rax + 8]
             0x48, 0x89, 0x56, 0x08,              // mov [rsi + 8], rdx
             0x31, 0xc0,                          // xor eax, eax
             0xc3};                               // ret
  constexpr std::size_t behind_lea = 22;
  const std::int32_t distance = clocks - static_cast<std::int32_t>(behind_lea);
  std::memcpy(code.data() + behind_lea - 4, &distance, sizeof distance);
  const std::size_t ask = code.size();
  code[4] = static_cast<unsigned char>(ask - 5);
  code[14] = static_cast<unsigned char>(ask - 15);
  const Bytes rest = syscall_stub(SYS_clock_gettime);
  code.insert(code.end(), rest.begin(), rest.end());
  return code;
}

/// Writes the two functions that read the values at `clocks`. They end at `end`.
void write_clock_readers(const Memory& memory, std::uint64_t end, std::uint64_t counter, std::uint64_t clocks) {
  const std::uint64_t reader = end - reader_size;
  const std::uint64_t reader_of_day = reader - reader_size;
  const auto patch = [&](std::uint64_t address, const Bytes& code) { memory.write(address, code.data(), code.size()); };
  const auto distance = [&](std::uint64_t code) { return static_cast<std::int32_t>(clocks - code - size_of_counting); };
  patch(reader, counted(counter, SYS_clock_gettime, reading(distance(reader))));
  patch(reader_of_day, counted(counter, SYS_gettimeofday, reading_time_of_day(distance(reader_of_day))));
}

}  // namespace

VdsoClocks vdso_clocks(const Clock& clock) {
  const timespec monotonic = to_timespec(clock.now);
  const timespec wall = to_timespec(clock.wall());
  return {monotonic.tv_sec, monotonic.tv_nsec, wall.tv_sec, wall.tv_nsec, wall.tv_nsec / 1000};
}

void VdsoPatch::publish(const Memory& memory, const Clock& clock) {
  if (!has_moved_clocks && published.now == clock.now && published.wall_offset == clock.wall_offset) return;
  memory.put(clocks_at, vdso_clocks(clock));
  published = clock;
}

void VdsoPatch::move_clocks(const Memory& memory, std::uint64_t to) {
  write_clock_readers(memory, clocks_at, spare_counter_at + spare_counter_distance, to);
  clocks_at = to;
  has_moved_clocks = true;
}

VdsoPatch prepare_image(pid_t process, const Memory& memory) {
  Mapping vdso;
  Mapping stack;
  for (const Mapping& mapping : mappings_of(process)) {
    if (mapping.path == "[vdso]") vdso = mapping;
    if (mapping.path == "[stack]") stack = mapping;
  }
  const std::optional<std::string> original = memory.bytes(vdso.begin, vdso.end - vdso.begin);
  if (!original || original->empty()) return {};

  // The end of the vDSO is unused. It gets the clocks, and before them the code that reads them.
  const std::uint64_t clocks = vdso.end - clocks_size;
  const std::uint64_t reader = clocks - reader_size;
  const std::uint64_t reader_of_day = reader - reader_size;
  const std::uint64_t counter = stack.end - 1;  // the last word of the initial stack is a marker that nothing reads
  const auto patch = [&](std::uint64_t address, const Bytes& code) { memory.write(address, code.data(), code.size()); };
  write_clock_readers(memory, clocks, counter, clocks);
  for (const ElfSymbol& symbol : defined_symbols(*original)) {
    const std::uint64_t function = vdso.begin + symbol.value;
    if (symbol.name == "__vdso_clock_gettime") patch(function, jump(reader - function));
    if (symbol.name == "__vdso_gettimeofday") patch(function, jump(reader_of_day - function));
    if (symbol.name == "__vdso_time") patch(function, syscall_stub(SYS_time));
    if (symbol.name == "__vdso_clock_getres") patch(function, syscall_stub(SYS_clock_getres));
    if (symbol.name == "__vdso_getcpu") patch(function, syscall_stub(SYS_getcpu));
    if (symbol.name == "__vdso_getrandom")
      patch(function, {0x48, 0xc7, 0xc0, 0xda, 0xff, 0xff, 0xff, 0xc3});  // returns -ENOSYS
  }
  constexpr std::uint64_t syscall_and_return_size = 3;
  return {clocks, reader + size_of_counting - syscall_and_return_size, reader_of_day - spare_size,
          counter - spare_counter_distance};
}

bool is_go_program(pid_t process) {
  using namespace std::string_view_literals;
  const Descriptor program(open(fmt::format("/proc/{}/exe", process).c_str(), O_RDONLY | O_CLOEXEC));
  std::string headers(8192, '\0');
  static_cast<void>(!read(program.get(), headers.data(), headers.size()));
  return headers.contains("\4\0\0\0Go\0\0"sv);  // the type and name of its build ID note
}

std::optional<std::string> libstdcxx_without_rdrand(const std::string& path) {
  static std::map<std::string, std::string> patched;
  const auto [library, is_new] = patched.try_emplace(path);
  std::string& code = library->second;
  if (is_new) {
    code = content_of(path);
    // It uses RDRAND only if CPUID names Intel, AMD or Hygon. The compiler chooses the register for `cmp r32, "Genu"`.
    for (const std::string_view vendor : {"Genu", "Auth", "Hygo"})
      for (std::size_t at = code.find(vendor, 2); at != std::string::npos; at = code.find(vendor, at + 1)) {
        const bool compares_eax = code[at - 1] == '\x3d';
        const bool compares_other = code[at - 2] == '\x81' && static_cast<unsigned char>(code[at - 1]) >= 0xf8;
        if (compares_eax || compares_other) code[at] = '?';
      }
  }
  if (code.empty()) return std::nullopt;
  return code;
}

}  // namespace orrery::programs
