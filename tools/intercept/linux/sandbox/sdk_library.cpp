// The library is a few instructions, so its ELF file is put together here instead of by a compiler. It needs no C
// library, and it is the same whichever compiler and sanitizers Orrery was built with.
#include "tools/intercept/linux/sandbox/sdk_library.hpp"

#include <array>
#include <cstdint>
#include <cstring>
#include <vector>

#include <elf.h>
#include <sys/syscall.h>

#include "tools/intercept/linux/scheduler/memory.hpp"

namespace orrery::programs {
namespace {

using namespace std::string_literals;

struct ExportedFunction {
  std::string name;
  std::string code;
};

std::vector<ExportedFunction> voidstar_functions() {
  const std::string send = "\x48\x89\xf2"s                           // mov rdx, rsi
                           + "\x48\x89\xfe"                          // mov rsi, rdi
                           + "\xbf" + bytes_of(voidstar_descriptor)  // mov edi, descriptor
                           + "\xb8" + bytes_of(SYS_write)            // mov eax, write
                           + "\x0f\x05\xc3";                         // syscall; ret
  const std::string draw = "\x50"s                                   // push rax
                           + "\x48\x89\xe7"                          // mov rdi, rsp
                           + "\xbe" + bytes_of(std::uint32_t{8})     // mov esi, 8
                           + "\x31\xd2"                              // xor edx, edx
                           + "\xb8" + bytes_of(SYS_getrandom)        // mov eax, getrandom
                           + "\x0f\x05\x58\xc3";                     // syscall; pop rax; ret
  const std::string return_zero = "\x31\xc0\xc3";                    // xor eax, eax; ret
  return {{"fuzz_json_data", send},
          {"fuzz_flush", return_zero},
          {"fuzz_get_random", draw},
          {"init_coverage_module", return_zero},
          {"notify_coverage", return_zero},  // false: this edge need not be reported again
          {"__sanitizer_cov_trace_pc_guard_init", return_zero},
          {"__sanitizer_cov_trace_pc_guard", return_zero},
          {"__sanitizer_cov_trace_pc_guard_internal", return_zero}};
}

/// Appends a part of the file at the next multiple of `alignment`, and returns its offset, which is also its address.
std::uint64_t append_aligned(std::string& file, const std::string& part, std::size_t alignment = 8) {
  file.resize((file.size() + alignment - 1) / alignment * alignment);
  file += part;
  return file.size() - part.size();
}

Elf64_Ehdr shared_object_header(Elf64_Half segments) {
  Elf64_Ehdr header{};
  std::memcpy(header.e_ident, ELFMAG, SELFMAG);
  header.e_ident[EI_CLASS] = ELFCLASS64;
  header.e_ident[EI_DATA] = ELFDATA2LSB;
  header.e_ident[EI_VERSION] = EV_CURRENT;
  header.e_type = ET_DYN;
  header.e_machine = EM_X86_64;
  header.e_version = EV_CURRENT;
  header.e_phoff = header.e_ehsize = sizeof header;
  header.e_phentsize = sizeof(Elf64_Phdr);
  header.e_phnum = segments;
  header.e_shentsize = sizeof(Elf64_Shdr);
  return header;
}

/// One page of headers, code and symbols, and a writable one for the dynamic section.
std::string shared_object(const std::vector<ExportedFunction>& functions) {
  constexpr std::uint64_t page = 4096;
  using Segments = std::array<Elf64_Phdr, 4>;
  std::string file(sizeof(Elf64_Ehdr) + sizeof(Segments), '\0');
  std::string names = "\0libvoidstar.so\0"s;
  std::string symbols = bytes_of(Elf64_Sym{});
  // A hash table with one bucket, whose chain leads from the last symbol to the first.
  const auto count = static_cast<Elf64_Word>(functions.size());
  std::string hash = bytes_of(std::array<Elf64_Word, 4>{1, count + 1, count, STN_UNDEF});
  for (Elf64_Word previous = 0; const auto& [name, code] : functions) {
    symbols += bytes_of(Elf64_Sym{static_cast<Elf64_Word>(names.size()), ELF64_ST_INFO(STB_GLOBAL, STT_FUNC),
                                  STV_DEFAULT, 1, append_aligned(file, code), code.size()});
    names += name + '\0';
    hash += bytes_of(previous++);
  }
  const std::array<Elf64_Dyn, 7> dynamic{{{DT_SONAME, {1}},
                                          {DT_HASH, {append_aligned(file, hash)}},
                                          {DT_SYMTAB, {append_aligned(file, symbols)}},
                                          {DT_SYMENT, {sizeof(Elf64_Sym)}},
                                          {DT_STRTAB, {append_aligned(file, names)}},
                                          {DT_STRSZ, {names.size()}},
                                          {DT_NULL, {0}}}};
  const std::uint64_t size = file.size();
  const std::uint64_t at = append_aligned(file, bytes_of(dynamic), page);
  const Segments segments{{{PT_LOAD, PF_R | PF_X, 0, 0, 0, size, size, page},
                           {PT_LOAD, PF_R | PF_W, at, at, at, sizeof dynamic, sizeof dynamic, page},
                           {PT_DYNAMIC, PF_R | PF_W, at, at, at, sizeof dynamic, sizeof dynamic, 8},
                           {PT_GNU_STACK, PF_R | PF_W, 0, 0, 0, 0, 0, 16}}};
  const std::string headers = bytes_of(shared_object_header(std::tuple_size_v<Segments>)) + bytes_of(segments);
  return file.replace(0, headers.size(), headers);
}

}  // namespace

const std::string& voidstar_library() {
  static const std::string library = shared_object(voidstar_functions());
  return library;
}

}  // namespace orrery::programs
