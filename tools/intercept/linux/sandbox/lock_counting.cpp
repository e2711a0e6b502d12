// The loader closes a library before it resolves any symbol. Changing the symbol's value at that point sends every
// caller through a stub in the vDSO, without patching any code of the library.
#include "tools/intercept/linux/sandbox/lock_counting.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include "tools/intercept/linux/sandbox/elf_symbols.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

constexpr std::uint32_t libraries_max = 256;  // a program that closes more files has no dynamic C library

std::string counting_stub(std::uint64_t counter, std::uint64_t function) {
  using namespace std::string_literals;
  return "\x48\xb8"s + bytes_of(counter) +                     // mov rax, counter
         "\x66\x83\x00\x08"s +                                 // add word [rax], 65536 / 8192
         "\x75\x07"s +                                         // jnz lock
         "\xb8"s + bytes_of(std::uint32_t{SYS_sched_yield}) +  // mov eax, SYS_sched_yield
         "\x0f\x05"s +                                         // syscall
         "\x48\xb8"s + bytes_of(function) +                    // lock: mov rax, function
         "\xff\xe0"s;                                          // jmp rax
}

/// The symbols have no names.
const std::vector<ElfSymbol>& lock_symbols_of(const HostFile& library) {
  static std::map<std::pair<dev_t, ino_t>, std::vector<ElfSymbol>> known;
  struct stat status {};
  fstat(library.descriptor(), &status);
  const auto [symbols, is_new] = known.try_emplace({status.st_dev, status.st_ino});
  if (is_new) {
    const std::string image = content_of(fmt::format("/proc/self/fd/{}", library.descriptor()));
    for (const ElfSymbol& symbol : defined_symbols(image))
      if (symbol.name == "pthread_mutex_lock") symbols->second.push_back({{}, symbol.value, symbol.value_at});
  }
  return symbols->second;
}

}  // namespace

void count_locks_if_libc(TracedProcess& process, const HostFile& file) {
  if (process.files_before_libc >= libraries_max || file.type() != S_IFREG) return;
  ++process.files_before_libc;
  const std::string path = file.description();
  if (!path.ends_with("/libc.so.6")) return;
  process.files_before_libc = libraries_max;
  const std::vector<Mapping> mappings = mappings_of(process.id);
  const auto library = std::ranges::find(mappings, path, &Mapping::path);
  const VdsoPatch& vdso = process.vdso;
  if (library == mappings.end() || vdso.spare_code_at == 0) return;
  for (const ElfSymbol& symbol : lock_symbols_of(file)) {  // one for each version, all with the same value
    const std::string stub = counting_stub(vdso.spare_counter_at, library->begin + symbol.value);
    if (process.memory.write(vdso.spare_code_at, stub.data(), stub.size()))
      process.memory.put(library->begin + symbol.value_at, vdso.spare_code_at - library->begin);
  }
}

}  // namespace orrery::programs
