// A jump reaches 2 GiB, so the libraries and the executable each get a page of code. Both lie where the kernel never
// places a mapping on its own, so the program's other addresses stay the same.
#include "tools/intercept/linux/scheduler/call_site_patches.hpp"

#include <algorithm>
#include <string_view>

#include <sys/mman.h>
#include <sys/syscall.h>

#include "tools/intercept/linux/scheduler/proc_files.hpp"
#include "tools/intercept/linux/scheduler/syscall_stub.hpp"

namespace orrery::programs {
namespace {

constexpr std::uint64_t stub_page_bytes = 4096;
constexpr std::uint64_t jump_bytes = 5;

std::uint64_t call_site_of(const Thread& thread) { return thread.tracee.registers().rip - 2; }

bool jump_reaches(std::uint64_t one, std::uint64_t other) {
  return std::max(one, other) - std::min(one, other) < std::uint64_t{1} << 30U;
}

std::string jump_between(std::uint64_t from, std::uint64_t to) {
  return "\xe9" + bytes_of(static_cast<std::uint32_t>(to - from - jump_bytes));
}

/// The instructions before the thread's `syscall` that can run anywhere else. Empty if they are not known.
std::string movable_instructions(const Thread& thread) {
  using namespace std::string_literals;
  constexpr std::size_t examined = 8;
  const std::string before = thread.memory().bytes(call_site_of(thread) - examined, examined).value_or("");
  for (const std::string& code : {
           "\xb8"s + bytes_of(thread.number()),  // mov eax, number
           "\x8b\x7c\x24\x08\x31\xc0"s,          // mov edi, [rsp + 8]; xor eax, eax: read() of glibc
           "\x48\x8b\x44\x24\x10"s,              // mov rax, [rsp + 16]: cancellation points of glibc 2.41, one thread
           "\x4c\x89\x5c\x24\x08"s,              // mov [rsp + 8], r11: the same with several threads
           "\x48\x89\xce\x48\x89\xdf"s,          // mov rsi, rcx; mov rdi, rbx: Syscall6() since Go 1.19
           "\x48\x8b\x44\x24\x08"s,              // mov rax, [rsp + 8]: Syscall() of earlier versions
       }) {
    if (!before.ends_with(code)) continue;
    // After a REX prefix, or a ModRM or SIB byte that takes a displacement, it would be the end of another instruction.
    const auto previous = static_cast<unsigned char>(before[examined - code.size() - 1]);
    if (previous >> 4U != 4 && previous != 0x24) return code;
  }
  return {};
}

}  // namespace

bool map_in_thread(Thread& thread, std::uint64_t at, std::uint64_t size, int protection, int file) {
  const unsigned flags = MAP_FIXED_NOREPLACE | (file < 0 ? MAP_PRIVATE | MAP_ANONYMOUS : MAP_SHARED);
  const SyscallRequest request{SYS_mmap,
                               {at, size, static_cast<unsigned>(protection), flags, static_cast<std::uint64_t>(file)}};
  return static_cast<std::uint64_t>(thread.tracee.execute(request)) == at;
}

bool CallSitePatches::suits(const Thread& thread) {
  if (movable_instructions(thread).empty()) return false;
  const std::optional<Mapping> code = mapping_at(thread.process->id, call_site_of(thread));
  if (!code || code->is_shared) return false;
  const std::string_view name = std::string_view(code->path).substr(code->path.rfind('/') + 1);
  return thread.process->is_go || name.starts_with("libc.so") || name.starts_with("libc-2") ||
         name.starts_with("libpthread");
}

CallSitePatches::Page* CallSitePatches::page_near(Thread& thread, std::uint64_t site, std::uint64_t memory_at) {
  for (Page& page : pages_)
    if (jump_reaches(page.at, site)) return &page;
  std::uint64_t at = memory_at - stub_page_bytes;
  if (!jump_reaches(at, site)) {
    const std::vector<Mapping> mappings = mappings_of(thread.process->id);
    const auto lowest =
        std::ranges::find_if(mappings, [&](const Mapping& each) { return jump_reaches(each.begin, site); });
    if (lowest == mappings.end()) return nullptr;
    at = lowest->begin - 2 * stub_page_bytes;
  }
  const std::string_view stub = syscall_stub_code();
  if (!map_in_thread(thread, at, stub_page_bytes, PROT_READ | PROT_EXEC, -1) ||
      !thread.memory().write(at, stub.data(), stub.size()))
    return nullptr;
  return &pages_.emplace_back(Page{at, stub.size()});
}

void CallSitePatches::add(Thread& thread, std::uint64_t memory_at) {
  const std::uint64_t site = call_site_of(thread);
  const std::string moved = movable_instructions(thread);
  Page* const page = page_near(thread, site, memory_at);
  if (page == nullptr) return;
  const std::uint64_t trampoline = page->at + page->used;
  std::string code = moved + "\x48\xb9" + bytes_of(site) +  // mov rcx, site
                     "\x49\xbb" + bytes_of(memory_at);      // mov r11, memory_at
  code += jump_between(trampoline + code.size(), page->at);
  if (page->used + code.size() > stub_page_bytes || !thread.memory().write(trampoline, code.data(), code.size()))
    return;
  page->used += code.size();
  Patch patch{site - moved.size(), moved, jump_between(site - moved.size(), trampoline)};
  patch.jump.resize(moved.size(), '\x90');  // nop
  if (thread.memory().write(patch.at, patch.jump.data(), patch.jump.size())) patches_.push_back(std::move(patch));
}

void CallSitePatches::remove_all(const Memory& memory) {
  for (const Patch& patch : patches_)
    if (memory.bytes(patch.at, patch.jump.size()) == patch.jump)
      memory.write(patch.at, patch.original.data(), patch.original.size());
  patches_.clear();
}

std::optional<std::uint64_t> CallSitePatches::fallback_for(std::uint64_t address) const {
  for (const Page& page : pages_)
    if (address - page.at < syscall_stub_code().size()) return page.at + syscall_stub_fallback();
  return std::nullopt;
}

}  // namespace orrery::programs
