// The file has all readable memory except the code of programs and libraries. Pages of zeros become holes.
#include "tools/intercept/debug/core_file.hpp"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <string_view>
#include <vector>

#include <elf.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <sys/procfs.h>
#include <unistd.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/base/output/output_mark.hpp"
#include "tools/intercept/debug/thread_registers.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

constexpr std::uint64_t core_page = 4096;
/// Larger mappings are reserved address space, such as a sanitizer's shadow memory.
constexpr std::uint64_t dumped_size_max = std::uint64_t{16} << 30U;

std::uint64_t rounded_up_to(std::uint64_t multiple, std::uint64_t size) {
  return (size + multiple - 1) / multiple * multiple;
}

std::string core_note(Elf64_Word type, std::string content) {
  using namespace std::string_literals;
  const Elf64_Nhdr header{sizeof "CORE", static_cast<Elf64_Word>(content.size()), type};
  content.resize(rounded_up_to(4, content.size()));
  return bytes_of(header) + "CORE\0\0\0\0"s + content;
}

std::string mapped_files_note(const std::vector<Mapping>& mappings) {
  std::string ranges;
  std::string paths;
  std::uint64_t count = 0;
  for (const Mapping& mapping : mappings) {
    if (!mapping.path.starts_with('/')) continue;
    ranges += bytes_of(mapping.begin) + bytes_of(mapping.end) + bytes_of(mapping.offset / core_page);
    paths += mapping.path + '\0';
    ++count;
  }
  return core_note(NT_FILE, bytes_of(count) + bytes_of(core_page) + ranges + paths);
}

std::string core_notes(const TracedProcess& process, const std::vector<Mapping>& mappings) {
  elf_prpsinfo info{};
  info.pr_pid = process.own_id;
  name_of_thread(process.id).copy(info.pr_fname, sizeof info.pr_fname - 1);
  std::string arguments = content_of(fmt::format("/proc/{}/cmdline", process.id));
  std::ranges::replace(arguments, '\0', ' ');
  arguments.copy(info.pr_psargs, sizeof info.pr_psargs - 1);
  std::string notes = core_note(NT_PRPSINFO, bytes_of(info));
  for (const Thread* const thread : process.threads) {
    const ThreadRegisters registers = registers_of(*thread);
    elf_prstatus status{};
    status.pr_pid = thread->own_id;
    status.pr_fpvalid = 1;
    std::memcpy(&status.pr_reg, &registers.general, sizeof status.pr_reg);
    notes += core_note(NT_PRSTATUS, bytes_of(status)) + core_note(NT_FPREGSET, bytes_of(registers.floating));
  }
  return notes + core_note(NT_AUXV, content_of(fmt::format("/proc/{}/auxv", process.id))) + mapped_files_note(mappings);
}

Elf64_Ehdr core_header(std::size_t segments) {
  Elf64_Ehdr header{{ELFMAG0, ELFMAG1, ELFMAG2, ELFMAG3, ELFCLASS64, ELFDATA2LSB, EV_CURRENT},
                    ET_CORE,
                    EM_X86_64,
                    EV_CURRENT,
                    0,
                    sizeof header,
                    0,
                    0,
                    sizeof header,
                    sizeof(Elf64_Phdr),
                    static_cast<Elf64_Half>(segments),
                    0,
                    0,
                    0};
  std::ranges::copy(tools::short_output_mark, &header.e_ident[EI_PAD]);
  return header;
}

bool write_core_part(int file, std::uint64_t offset, std::string_view bytes) {
  return pwrite(file, bytes.data(), bytes.size(), static_cast<off_t>(offset)) == std::ssize(bytes);
}

bool copy_segment(int file, const Memory& memory, const Elf64_Phdr& segment) {
  const std::string zeros(core_page, '\0');
  for (std::uint64_t done = 0; done < segment.p_filesz; done += core_page) {
    const std::optional<std::string> page = memory.bytes(segment.p_vaddr + done, core_page);
    if (!page) break;  // beyond the end of a mapped file
    if (*page != zeros && !write_core_part(file, segment.p_offset + done, *page)) return false;
  }
  return true;
}

bool write_core(int file, const TracedProcess& process) {
  std::vector<Mapping> mappings = mappings_of(process.id);
  std::erase_if(mappings, [](const Mapping& each) { return !each.is_readable || each.path.starts_with("[vvar"); });
  const std::string notes = core_notes(process, mappings);
  const std::uint64_t notes_at = sizeof(Elf64_Ehdr) + (mappings.size() + 1) * sizeof(Elf64_Phdr);
  std::string headers =
      bytes_of(core_header(mappings.size() + 1)) + bytes_of(Elf64_Phdr{PT_NOTE, 0, notes_at, 0, 0, notes.size(), 0, 4});
  std::uint64_t end = rounded_up_to(core_page, notes_at + notes.size());
  for (const Mapping& mapping : mappings) {
    const std::uint64_t size = mapping.end - mapping.begin;
    const bool is_code_of_file = mapping.is_executable && mapping.offset != 0;
    const Elf64_Word flags = mapping.is_executable ? PF_R | PF_X : PF_R | PF_W;
    const Elf64_Phdr segment{
        PT_LOAD, flags, end, mapping.begin, 0, is_code_of_file || size > dumped_size_max ? 0 : size, size, core_page};
    if (!copy_segment(file, process.memory, segment)) return false;
    headers += bytes_of(segment);
    end += segment.p_filesz;
  }
  return write_core_part(file, 0, headers + notes) && ftruncate(file, static_cast<off_t>(end)) == 0;
}

}  // namespace

void CoreSession::on_end(const sim::World& world) {
  const NodeId node = node_to_debug(world, node_);
  const TracedProcess& process = process_to_debug(world, node, process_);
  tools::OutputFile file(path_, tools::OutputKind::core_file, {.is_private = true});
  if (!write_core(file.descriptor(), process))
    throw tools::BadInput(fmt::format("--core {}: cannot write the file: {}", path_, std::strerror(errno)));
  file.commit();
  std::signal(SIGPIPE, SIG_IGN);  // the reader of the notes may have exited
  user_.note(fmt::format("{}: {} on {}", path_, label_of_process(process), point_in_run(world, node)));
  const std::string program = link_target(fmt::format("/proc/{}/exe", process.id));
  user_.note(
      fmt::format("to read it: gdb {} {}{}", tools::shell_word(program), tools::shell_word(path_),
                  access(program.c_str(), F_OK) == 0 ? "" : " (only the node has that program; see --keep-files)"));
}

}  // namespace orrery::programs
