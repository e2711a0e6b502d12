// Every run pays for this search, so it is bounded. Output buffers are small and are allocated early.
#include "tools/intercept/checks/unflushed_assertions.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>

#include "tools/intercept/checks/record_reader.hpp"
#include "tools/intercept/checks/record_syntax.hpp"
#include "tools/intercept/linux/scheduler/lifecycle.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

constexpr std::uint64_t searched_bytes_max = std::uint64_t{8} << 20U;  // of one process
constexpr std::uint64_t thread_stack_bytes = std::uint64_t{8} << 20U;
constexpr std::size_t buffered_record_bytes_max = 4096;
/// Pieces are read with an overlap of one record, and fit into the CPU's cache.
constexpr std::uint64_t searched_piece_bytes = std::uint64_t{64} << 10U;

bool may_hold_output_buffer(const Mapping& mapping) {
  const bool is_anonymous = mapping.path.empty() || mapping.path.starts_with("[anon:");
  return mapping.path == "[heap]" || (is_anonymous && mapping.is_readable && !mapping.is_executable &&
                                      mapping.end - mapping.begin < thread_stack_bytes);
}

void add_failed_assertions(std::string_view bytes, std::set<std::string>& names) {
  constexpr std::string_view key = R"("assert":)";
  for (std::size_t at = bytes.find(key); at != std::string_view::npos; at = bytes.find(key, at + 1)) {
    const std::size_t begin = bytes.rfind('{', at);
    if (begin == std::string_view::npos) continue;
    std::string_view rest = bytes.substr(begin, buffered_record_bytes_max);
    const std::optional<trace::Json> record = take_object(rest);
    const bool ends_line = rest.starts_with('\n') || rest.starts_with('\0');  // source code goes on with a quote
    if (record && ends_line && reports_failure(*record)) names.insert(name_in(*record, "name"));
  }
}

void search_process(const TracedProcess& process, std::set<std::string>& names) {
  std::uint64_t left = searched_bytes_max;
  for (const Mapping& mapping : mappings_of(process.id)) {
    if (!may_hold_output_buffer(mapping)) continue;
    const std::uint64_t end = std::min(mapping.end, mapping.begin + left);
    left -= end - mapping.begin;
    for (std::uint64_t at = mapping.begin; at < end; at += searched_piece_bytes)
      if (const auto bytes =
              process.memory.bytes(at, std::min(end - at, searched_piece_bytes + buffered_record_bytes_max)))
        add_failed_assertions(*bytes, names);
  }
}

}  // namespace

bool reports_failure(const trace::Json& record) {
  const std::string kind = name_in(record, "assert");
  return kind == "unreachable" || (kind.starts_with("always") && name_in(record, "holds") == "false");
}

std::set<std::string> failed_assertions_in_memory(const ProcessTable& processes) {
  std::set<std::string> names;
  for (const auto& process : processes.processes())
    if (!process->threads.empty() && !is_shell(name_of_thread(process->id)))  // a shell buffers nothing
      search_process(*process, names);
  return names;
}

}  // namespace orrery::programs
