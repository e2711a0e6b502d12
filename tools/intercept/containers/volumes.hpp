// Where the files of a node with an image are stored. Its root and each private volume are overlays, so nothing is
// copied when it starts. A volume that several nodes use is one directory, which is filled once in each run.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "algorithms/process/types.hpp"
#include "tools/intercept/linux/fs/folders.hpp"

namespace orrery::programs {

struct Config;

/// An entry of the option `volumes`.
struct Volume {
  enum class Kind : std::uint8_t { anonymous, named, host, memory };
  std::string path;  ///< in the node
  Kind kind{};
  std::string source{};  ///< the name, or the absolute path on the host
  bool is_read_only = false;
};

/// Throws OptionError.
[[nodiscard]] std::vector<Volume> volumes_of(const Config& config, NodeId node);

/// Throws tools::BadInput if a path on the host is missing, or is neither a file nor a directory.
void check_volume_sources(const Config& config, NodeId node);

/// Creates the directories of a node with an image, like Folders::of(). Throws tools::BadInput.
[[nodiscard]] Places container_places(const Config& config, NodeId node, Folders& folders, const std::string& name,
                                      const std::string& home);

/// `places` with an untouched copy of another image as the root. The volumes stay.
[[nodiscard]] Places places_with_image(Places places, std::shared_ptr<const ContainerImage> image);

}  // namespace orrery::programs
