// The file holds a format line, the hash of the search parameters, the serialized search, and a checksum of all of
// these. The checksum is verified before the search is loaded.
#include "tools/engine/explore/kept_search.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string_view>

#include <fmt/format.h>

#include "algorithms/process/digest.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/output/output_file.hpp"

namespace orrery::tools {
namespace {

constexpr std::string_view kept_mark = "orrery.search/1\n";
constexpr std::size_t piece_size = std::size_t{1} << 20U;

std::string heading_of(std::uint64_t question) { return fmt::format("{}{:016x}\n", kept_mark, question); }
std::string checksum_of(const DigestSink& sink) { return to_string(sink.digest()); }

bool is_whole(std::ifstream& in, std::uint64_t size) {
  DigestSink sink;
  std::string piece = checksum_of(sink);
  const std::size_t checksum_size = piece.size();
  for (std::uint64_t left = size - std::min<std::uint64_t>(size, checksum_size); left > 0; left -= piece.size()) {
    piece.resize(std::min<std::uint64_t>(left, piece_size));
    in.read(piece.data(), static_cast<std::streamsize>(piece.size()));
    sink.write(piece.data(), piece.size());
  }
  piece.resize(checksum_size);
  return in.read(piece.data(), static_cast<std::streamsize>(piece.size())) && piece == checksum_of(sink);
}

}  // namespace

void keep_search(const std::string& path, std::uint64_t question, const explore::Search& search) {
  OutputFile file(path, OutputKind::saved_search);
  DigestSink sink;
  const auto write = [&](std::string_view text) {
    sink.write(text.data(), text.size());
    for (std::size_t at = 0; at < text.size(); at += piece_size) file.write(text.substr(at, piece_size));
  };
  write(heading_of(question));
  search.save([&](std::span<const std::byte> bytes) {
    if (!bytes.empty()) write({reinterpret_cast<const char*>(bytes.data()), bytes.size()});
  });
  file.write(checksum_of(sink));
  file.commit();
}

bool resume_search(const std::string& path, std::uint64_t question, explore::Search& search) {
  std::error_code unknown;
  if (!std::filesystem::exists(path, unknown)) return false;
  const std::string heading = heading_of(question);
  const std::string found = read_beginning(path, heading.size());
  const auto refuse = [&](std::string_view why) {
    return BadInput(fmt::format("--keep {}: {}; name another file, or remove this one to start over", path, why));
  };
  if (!found.starts_with(kept_mark)) throw refuse("this file is not a saved search");
  if (found != heading) throw refuse("it was saved with a different scenario, bounds, search order or build");
  std::ifstream in(path, std::ios::binary);
  if (!is_whole(in, std::filesystem::file_size(path))) throw refuse("the file is corrupt or truncated");
  in.seekg(static_cast<std::streamoff>(heading.size()));
  search.load([&](std::span<std::byte> bytes) {
    if (!in.read(reinterpret_cast<char*>(bytes.data()), static_cast<std::streamsize>(bytes.size())))
      throw refuse("the file cannot be read to its end");
  });
  return true;
}

}  // namespace orrery::tools
