// A packet is `$data#checksum`; see "Remote Protocol" in gdb's manual. The socket is reliable, so checksums that arrive
// are not verified.
#include "tools/intercept/debug/gdb_connection.hpp"

#include <array>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <set>

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/subprocess.hpp"
#include "tools/base/input/host.hpp"
#include "tools/intercept/linux/scheduler/lifecycle.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

/// Where the host has a file that the node sees.
std::string host_path_of(const Places& places, const std::string& seen) {
  const std::string kept = places.kept(seen);
  return access(kept.c_str(), F_OK) == 0 ? kept : places.original(seen);
}

/// The host directories of the mapped files that only the node has.
std::set<std::string> own_library_directories(const Places& places, const TracedProcess& process) {
  std::set<std::string> directories{places.home.kept};
  for (const Mapping& mapping : mappings_of(process.id))
    if (const std::filesystem::path path = host_path_of(places, mapping.path); path != mapping.path)
      directories.insert(path.parent_path());
  return directories;
}

}  // namespace

GdbConnection::GdbConnection(const UserStreams& user, const Places& places, const TracedProcess& process,
                             const std::vector<std::string>& arguments) {
  // The path of the directory itself may be too long for a socket address.
  const Descriptor directory(open(places.scratch().c_str(), O_PATH | O_CLOEXEC));
  sockaddr_un address{AF_UNIX, {}};
  fmt::format_to(address.sun_path, "/proc/{}/fd/{}/gdb", getpid(), directory.get());
  unlink(address.sun_path);
  const Descriptor listener(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  if (::bind(listener.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0 ||
      listen(listener.get(), 1) != 0)
    throw tools::BadInput(fmt::format("cannot create a socket for gdb: {}", std::strerror(errno)));

  std::vector<std::string> words{"gdb", "-q",
                                 host_path_of(places, link_target(fmt::format("/proc/{}/exe", process.id)))};
  for (const std::string& setting :
       {fmt::format("set sysroot {}", places.image ? places.image->root : tools::host_path("/")),
        fmt::format("set solib-search-path {}", fmt::join(own_library_directories(places, process), ":")),
        std::string("set remotetimeout 600")})
    words.insert(words.end(), {"-iex", setting});
  words.insert(words.end(), {"-ex", fmt::format("target remote {}", address.sun_path)});
  words.insert(words.end(), arguments.begin(), arguments.end());
  if (const int error = tools::start_tool(words, {user.input.get(), user.output.get(), user.error.get()}, gdb_))
    throw tools::BadInput(fmt::format("cannot start gdb: {}", std::strerror(error)));

  const Descriptor exited(static_cast<int>(syscall(SYS_pidfd_open, gdb_, 0)));
  std::array<pollfd, 2> asked{{{listener.get(), POLLIN, 0}, {exited.get(), POLLIN, 0}}};
  while (poll(asked.data(), asked.size(), -1) < 0 && errno == EINTR) {
  }
  if (asked[0].revents != 0) socket_ = Descriptor(accept4(listener.get(), nullptr, nullptr, SOCK_CLOEXEC));
}

std::optional<std::string> GdbConnection::receive() {
  constexpr std::size_t trailer_size = 3;
  for (std::array<char, 4096> bytes{};;) {
    const std::size_t begin = received_.find('$');
    const std::size_t end = received_.find('#', begin);
    if (end != std::string::npos && end + trailer_size <= received_.size()) {
      std::string packet = received_.substr(begin + 1, end - begin - 1);
      received_.erase(0, end + trailer_size);
      ::send(socket_.get(), "+", 1, MSG_NOSIGNAL);
      return packet;
    }
    const ssize_t count = recv(socket_.get(), bytes.data(), bytes.size(), 0);
    if (count == 0 || (count < 0 && errno != EINTR)) return std::nullopt;
    if (count > 0) received_.append(bytes.data(), static_cast<std::size_t>(count));
  }
}

void GdbConnection::send(std::string_view packet) {
  std::string escaped;
  for (const char byte : packet) {
    const bool is_special = std::string_view("$#}*").contains(byte);
    if (is_special) escaped += '}';
    escaped += is_special ? static_cast<char>(byte ^ 0x20) : byte;
  }
  unsigned sum = 0;
  for (const char byte : escaped) sum += static_cast<unsigned char>(byte);
  write_fully(socket_.get(), fmt::format("${}#{:02x}", escaped, sum % 256));
}

bool GdbConnection::is_interrupted() const {
  for (char byte = 0;;) {
    const ssize_t count = recv(socket_.get(), &byte, 1, MSG_DONTWAIT);
    if (count < 0) return errno != EAGAIN;
    if (count == 0 || byte == '\x03') return true;
  }
}

int GdbConnection::finish() {
  socket_ = Descriptor();
  if (const pid_t gdb = std::exchange(gdb_, 0); gdb != 0) {
    int status = 0;
    while (waitpid(gdb, &status, 0) < 0 && errno == EINTR) {
    }
    status_ = exit_code_of(status);
  }
  return status_;
}

std::string to_gdb_hex(std::string_view bytes) {
  std::string digits;
  for (const char byte : bytes) fmt::format_to(std::back_inserter(digits), "{:02x}", static_cast<unsigned char>(byte));
  return digits;
}

std::string from_gdb_hex(std::string_view digits) {
  std::string bytes;
  for (; digits.size() >= 2; digits.remove_prefix(2)) {
    unsigned byte = 0;
    std::from_chars(digits.data(), digits.data() + 2, byte, 16);
    bytes += static_cast<char>(byte);
  }
  return bytes;
}

}  // namespace orrery::programs
