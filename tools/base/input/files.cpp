#include "tools/base/input/files.hpp"

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <map>
#include <system_error>
#include <tuple>
#include <utility>
#include <vector>

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/language/nearest.hpp"

namespace orrery::tools {
namespace {

constexpr std::size_t most_of_a_pipe = 2'000'000'000;

std::string error_text(int number) { return std::generic_category().message(number); }

struct Largest {
  std::string name;
  std::size_t bytes = 0;
};
Largest& largest() {
  static Largest one;
  return one;
}

/// Reads until end of file, or returns the reason for failing.
ReadBytes read_all(int file, std::size_t expected, std::size_t most) {
  std::string bytes;
  bytes.reserve(expected);
  std::vector<char> part(std::size_t{1} << 16);
  while (true) {
    const ssize_t got = read(file, part.data(), part.size());
    if (got < 0 && errno == EINTR) continue;
    if (got < 0 && errno == EAGAIN) {  // a pipe whose writer has not finished
      pollfd wanted{file, POLLIN, 0};
      static_cast<void>(poll(&wanted, 1, -1));
      continue;
    }
    if (got < 0) return {std::nullopt, "cannot be read: " + error_text(errno)};
    if (got == 0) return {std::move(bytes), ""};
    bytes.append(part.data(), static_cast<std::size_t>(got));
    if (bytes.size() > most) return {std::nullopt, fmt::format("is larger than {} bytes", most)};
  }
}

auto& pipe_contents() {
  static std::map<std::tuple<std::string, dev_t, ino_t>, ReadBytes> all;
  return all;
}

/// Caches a pipe's contents: it can be read only once, but several parts of a command read the same file.
const ReadBytes& read_pipe(const std::filesystem::path& path, int file, const struct stat& about) {
  const auto [kept, is_new] = pipe_contents().try_emplace({path.string(), about.st_dev, about.st_ino});
  if (is_new) kept->second = read_all(file, 0, most_of_a_pipe);
  if (kept->second.bytes == "") kept->second = {std::nullopt, "is an empty pipe; use - to read standard input"};
  return kept->second;
}

}  // namespace

ReadBytes read_bytes(const std::filesystem::path& path, std::size_t most) {
  const auto refused = [](std::string why) { return ReadBytes{std::nullopt, std::move(why)}; };
  // Without O_NONBLOCK, opening a pipe that has no writer would block forever.
  const Descriptor file(open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC));
  if (!file) return refused(errno == ENOENT ? "no such file" : "cannot be read: " + error_text(errno));
  struct stat about {};
  if (fstat(file.number(), &about) != 0) return refused("cannot be read: " + error_text(errno));
  if (S_ISDIR(about.st_mode)) return refused("is a directory");
  if (!S_ISREG(about.st_mode) && !S_ISFIFO(about.st_mode))
    return refused("is not a regular file; use - to read standard input");
  const auto size = static_cast<std::size_t>(about.st_size);
  const std::string too_large = fmt::format("is larger than {} bytes", most);
  if (size > most) return refused(too_large);
  note_read(path.string(), size);
  ReadBytes read = S_ISFIFO(about.st_mode) ? read_pipe(path, file.number(), about)
                                           : read_all(file.number(), size, most);  // it may grow while it is read
  if (!read.bytes) return read;
  note_read(path.string(), read.bytes->size());
  return read.bytes->size() > most ? refused(too_large) : read;
}

std::map<std::string, std::string_view> consumed_pipes() {
  std::map<std::string, std::string_view> pipes;
  for (const auto& [pipe, content] : pipe_contents())
    if (content.bytes) pipes[std::get<std::string>(pipe)] = *content.bytes;
  return pipes;
}

void note_standard_input(std::string bytes) {
  if (!bytes.empty()) pipe_contents()[{"-", 0, 0}] = {std::move(bytes), ""};
}

std::string read_beginning(const std::filesystem::path& path, std::size_t most) {
  std::error_code failed;
  const auto status = std::filesystem::status(path, failed);
  if (!std::filesystem::is_regular_file(status)) {
    if (!std::filesystem::is_fifo(status)) return "";
    return read_bytes(path).bytes.value_or("").substr(0, most);
  }
  std::ifstream in(path, std::ios::binary);
  std::string begin(most, '\0');
  in.read(begin.data(), static_cast<std::streamsize>(begin.size()));
  begin.resize(static_cast<std::size_t>(in.gcount()));
  return begin;
}

void note_read(const std::string& name, std::size_t bytes) {
  if (bytes > largest().bytes) largest() = {name, bytes};
}

std::string largest_read() {
  if (largest().bytes == 0) return "";
  const double megabytes = static_cast<double>(largest().bytes) / 1e6;
  return fmt::format("{} ({:.{}f} MB)", largest().name, megabytes, megabytes < 10 ? 1 : 0);
}

std::optional<std::string> read_file(const std::filesystem::path& path) { return read_bytes(path).bytes; }

std::string read_stream(std::istream& in, std::size_t most) {
  std::string text;
  std::vector<char> part(std::size_t{1} << 16);
  while (text.size() <= most && in) {
    in.read(part.data(), static_cast<std::streamsize>(part.size()));
    text.append(part.data(), static_cast<std::size_t>(in.gcount()));
    note_read("standard input", text.size());
  }
  return text;
}

std::string nearest_file(const std::filesystem::path& path) {
  // Compare names without extensions, since a shared extension makes all names look similar.
  std::vector<std::string> stems;
  std::vector<std::string> paths;
  std::error_code failed;
  const std::filesystem::path folder = path.has_parent_path() ? path.parent_path() : std::filesystem::path(".");
  for (std::filesystem::directory_iterator it(folder, failed), end; !failed && it != end; it.increment(failed)) {
    const std::filesystem::path name = it->path().filename();
    stems.push_back(name.stem().string());
    paths.push_back((path.parent_path() / name).generic_string());
  }
  const auto meant = sim::nearest(path.stem().string(), stems);
  if (!meant) return "";
  std::vector<std::string> same;
  for (std::size_t i = 0; i < paths.size(); ++i)
    if (stems[i] == *meant) same.push_back(paths[i]);
  // Between x.json and x.svg, prefer the more similar extension.
  const std::string given = path.generic_string();
  return *std::ranges::min_element(same, [&](const std::string& a, const std::string& b) {
    return std::pair(sim::edit_distance(given, a), a) < std::pair(sim::edit_distance(given, b), b);
  });
}

}  // namespace orrery::tools
