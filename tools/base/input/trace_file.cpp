// A plain-text file is streamed in chunks. Any other file is decoded into memory as a whole.
#include "tools/base/input/trace_file.hpp"

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <fstream>
#include <string_view>
#include <system_error>
#include <utility>
#include <variant>

#include "sim/trace/trace_reader.hpp"
#include "tools/base/input/command_inputs.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/input/plain_text.hpp"

namespace orrery::tools {
namespace {

constexpr std::size_t read_size = 1'000'000;
constexpr std::size_t most_unpacked = 20'000'000'000;

/// Appends the next chunk of the file. Returns false at end of file.
bool read_more(std::ifstream& file, std::string& text) {
  const std::size_t before = text.size();
  text.resize(before + read_size);
  file.read(text.data() + before, read_size);
  text.resize(before + static_cast<std::size_t>(file.gcount()));
  return text.size() > before;
}

/// The lines of a file whose last line may be truncated.
class FileLines {
 public:
  explicit FileLines(const std::string& path) : reader_(path) {}

  /// `is_end`: this is the last chunk of the file.
  void add(std::string_view text, bool is_end) {
    while (!text.empty()) {
      const std::size_t end = std::min(text.find('\n'), text.size());
      try {
        reader_.add(text.substr(0, end));
        ++whole_;
      } catch (const trace::TraceError&) {
        torn_ = is_end && end == text.size() && whole_ > 0;  // an unterminated last line that is not a record
        if (!torn_) throw;
      }
      text.remove_prefix(std::min(end + 1, text.size()));
    }
  }
  /// Reserves space for the remaining records, given that `added` of the file's `size` bytes have been read.
  void expect_rest(std::size_t added, std::uintmax_t size) {
    constexpr std::size_t few = 100;  // spare records, in case later lines are shorter
    reader_.expect(whole_ + whole_ / 20 + few +
                   static_cast<std::size_t>(static_cast<double>(whole_) *
                                            (static_cast<double>(size) / static_cast<double>(added) - 1)));
  }
  [[nodiscard]] trace::TraceFile take() {
    trace::TraceFile trace = reader_.take();
    const bool ended = !trace.records.empty() && std::holds_alternative<trace::RunEnded>(trace.records.back().what);
    if (torn_ || !ended) trace.cut = whole_;
    return trace;
  }

 private:
  trace::TraceReader reader_;
  std::size_t whole_ = 0;
  bool torn_ = false;
};

}  // namespace

bool is_trace(const std::string& path) {
  constexpr std::size_t most_of_a_header = 1'000'000;
  constexpr std::size_t most_unpacked_of_it = 100 * most_of_a_header;
  return trace::begins_as_trace(plain_text(read_beginning(path, most_of_a_header), most_unpacked_of_it).text);
}

trace::TraceFile read_trace_file(const std::string& path) {
  note_command_input(path);
  FileLines lines(path);
  std::error_code failed;
  std::ifstream file;
  if (std::filesystem::is_regular_file(path, failed)) file.open(path, std::ios::binary);
  std::string text;
  if (!file.is_open() || !read_more(file, text) || plain_text(text, most_unpacked).text != text) {
    const PlainText plain = read_plain(path, most_unpacked);
    if (!plain.why_not.empty()) throw trace::TraceError(path, 0, "expected a trace file: " + plain.why_not);
    lines.add(plain.text, true);
    return lines.take();
  }
  const std::uintmax_t size = std::filesystem::file_size(path, failed);
  if (!failed) note_read(path, size);
  for (bool is_first = true, more = true; more; is_first = false) {
    const std::size_t whole = text.rfind('\n') + 1;
    lines.add(std::string_view(text).substr(0, whole), false);
    if (is_first && whole > 0 && !failed) lines.expect_rest(whole, size);
    text.erase(0, whole);
    more = read_more(file, text);
  }
  lines.add(text, true);
  return lines.take();
}

}  // namespace orrery::tools
