// A pack is a gzip-compressed tar archive with everything that one run of unmodified binaries reads:
//
//   host/...        the host's files that it uses, at their own paths
//   images/N/...    the root file system of each container image
//   scenario.json   and scenario.manifest
//   pack.json       the host's directories and commands, the images' configurations, and a digest of all other members
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>

#include "tools/base/input/host.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/intercept/images/image.hpp"

namespace orrery::programs::image_store {

using PackedImages = std::map<std::string, std::shared_ptr<const ContainerImage>>;  ///< by source

struct PackContents {
  std::string scenario;
  tools::PackedHost host;              ///< without a root
  std::set<std::string> files{};       ///< paths without links; those that do not exist are skipped
  std::set<std::string> names_only{};  ///< entries that only appear in a listing; files among them are stored empty
  PackedImages images{};
};

/// Throws tools::BadInput, and leaves no file behind then.
void write_pack(const std::string& path, const PackContents& contents, tools::OutputOptions options);

/// Unpacks it into the image cache if needed, makes it the host of later runs, and returns its scenario. Throws
/// tools::BadInput.
[[nodiscard]] std::string use_pack(const std::string& path);

/// The images of the pack in use.
[[nodiscard]] PackedImages& packed_images();

}  // namespace orrery::programs::image_store
