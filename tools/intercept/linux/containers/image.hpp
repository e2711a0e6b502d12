// A container image that is ready to run: its unpacked files and its configuration.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include <sys/types.h>

namespace orrery::programs {

/// The owner and permissions that a file has in its image. In the cache every file belongs to the user who unpacked it,
/// who can always read it and write to directories, and none is setuid or setgid.
struct ImageFileOwner {
  uid_t user = 0;
  gid_t group = 0;
  mode_t permissions = 0;  ///< all 12 bits
};

/// The part of the OCI image configuration that affects a run, and Docker's health check.
struct ImageConfig {
  std::vector<std::string> entrypoint{};
  std::vector<std::string> command{};
  std::vector<std::string> environment{};   ///< NAME=VALUE: always PATH first, then in the image's order
  std::string working_directory{};          ///< empty: the root
  std::string user{};                       ///< USER, UID, USER:GROUP or UID:GID; empty: root
  std::vector<std::string> volumes{};       ///< sorted
  std::string stop_signal{};                ///< as written, such as SIGQUIT or 3; empty: SIGTERM
  std::vector<std::string> health_check{};  ///< the program and its arguments; empty: none
  std::vector<std::uint16_t> tcp_ports{};   ///< the exposed ones, sorted
};

struct ContainerImage {
  /// "sha256:..." of the configuration, which Docker calls the image ID. For a directory, a digest of its contents.
  std::string digest{};
  std::string root{};  ///< the directory in the cache that holds its files; canonical, and never modified
  ImageConfig config{};
  /// The files that root does not own, or whose permissions differ in the cache. Keyed by absolute paths without
  /// symbolic links; the root directory is "/".
  std::map<std::string, ImageFileOwner, std::less<>> owners{};
};

}  // namespace orrery::programs
