// A new volume starts with what the image has at its path, owners included, as in Docker.
#include "tools/intercept/containers/volumes.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include <fmt/format.h>
#include <sys/stat.h>

#include "algorithms/process/digest.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/host.hpp"
#include "tools/intercept/linux/containers/image_paths.hpp"
#include "tools/intercept/linux/fs/input_logging.hpp"
#include "tools/intercept/nodes/config.hpp"
#include "tools/intercept/nodes/placeholders.hpp"

namespace orrery::programs {
namespace {

namespace fs = std::filesystem;

/// The node's /proc, /sys and /dev come from the sandbox, and /node is its own directory.
bool is_reserved_path(const std::string& path) {
  return path.empty() || path == "/" || path == "/dev" || is_within(path, "/proc") || is_within(path, "/sys") ||
         is_within(path, "/node");
}

Volume parse_volume(const std::string& node, const std::string& path, std::string source) {
  Volume volume{fs::path(path).lexically_normal()};
  if (volume.path.ends_with('/')) volume.path.pop_back();
  if (!path.starts_with('/') || is_reserved_path(volume.path))
    throw OptionError(
        "volumes",
        fmt::format(R"(expected an absolute path in {} other than /, /dev, /node, /proc and /sys, found "{}")", node,
                    path));
  volume.is_read_only = source.ends_with(":ro");
  if (volume.is_read_only || source.ends_with(":rw")) source.resize(source.rfind(':'));
  if (source == "tmpfs") {
    volume.kind = Volume::Kind::memory;
  } else if (source.starts_with('/') || source.starts_with('.')) {
    std::error_code failed;
    volume.kind = Volume::Kind::host;
    const std::string absolute = fs::path(tools::project_directory()) / source;
    log_host_file(absolute);
    volume.source = fs::weakly_canonical(tools::host_path(absolute), failed);
    if (failed) volume.source = tools::host_path(absolute);
  } else if (source.find_first_of("/:~") != std::string::npos) {
    throw OptionError("volumes",
                      fmt::format(R"(expected a name, tmpfs, or a path that starts with / or . for {} of {}, )"
                                  R"(found "{}")",
                                  path, node, source));
  } else if (!source.empty()) {
    volume.kind = Volume::Kind::named;
    volume.source = std::move(source);
  }
  return volume;
}

/// Whether what one mount writes must be visible through another.
bool is_shared_volume(const Config& config, const Volume& volume) {
  if (volume.source.empty()) return false;
  std::size_t uses = 0;
  bool is_written = volume.kind == Volume::Kind::named;
  for (const auto& [node, options] : config.own)
    for (const Volume& other : volumes_of(config, node))
      if (other.source == volume.source) {
        ++uses;
        is_written = is_written || !other.is_read_only;
      }
  return uses > 1 && is_written;
}

/// Copies a file or a tree, without sockets and devices, and records their owners. The host's belong to the node's
/// user.
void fill_volume(const fs::path& from, const fs::path& to, const Places& places) {
  const fs::file_status status = fs::symlink_status(from);
  const bool is_from_host = !is_within(from.native(), places.image->root);
  if (is_from_host) log_host_file(from);
  if (is_directory(status)) {
    fs::create_directory(to);
    for (const fs::directory_entry& entry : fs::directory_iterator(from))
      fill_volume(entry, to / entry.path().filename(), places);
    fs::permissions(to, (status.permissions() & ~(fs::perms::set_uid | fs::perms::set_gid)) | fs::perms::owner_all);
  } else if (is_regular_file(status) || is_symlink(status)) {
    fs::copy(from, to, fs::copy_options::copy_symlinks);
  }
  struct stat copy {};
  if (lstat(to.c_str(), &copy) != 0) return;
  (*places.shared_owners)[{copy.st_dev, copy.st_ino}] =
      is_from_host ? places.home_owner : owner_in_image(*places.image, from);
}

void create_layer(const Place& place) {
  std::error_code failed;
  if (!fs::create_directory(place.kept, failed)) return;
  // NOLINTNEXTLINE(clang-analyzer-optin.core.EnumCastOutOfRange): perms is a bitmask
  const fs::perms like = place.lower.empty() ? fs::perms(0755) : fs::status(place.lower, failed).permissions();
  fs::permissions(place.kept, like | fs::perms::owner_all);
}

/// `own`: an unused host path for it.
Place place_of_volume(const Config& config, const Volume& volume, const Places& places, const std::string& own) {
  const ContainerImage& image = *places.image;
  Place place{canonical_in_image(image, volume.path)};
  place.is_read_only = volume.is_read_only;
  if (volume.kind == Volume::Kind::memory) return place;
  std::string initial = volume.kind == Volume::Kind::host ? volume.source : image.root + place.seen;
  const bool is_file = volume.kind == Volume::Kind::host && !fs::is_directory(initial);
  if (!is_file && !fs::is_directory(initial)) initial.clear();
  place.is_shared = is_shared_volume(config, volume);
  place.kept = place.is_shared
                   ? fmt::format("{}/volume.{:016x}", fs::path(own).parent_path().string(), name_hash(volume.source))
                   : own;
  if (!is_file && !place.is_shared) place.lower = std::exchange(initial, "");
  if (initial.empty())
    create_layer(place);
  else if (!fs::exists(place.kept) || (!is_file && fs::is_empty(place.kept)))
    fill_volume(initial, place.kept, places);
  return place;
}

}  // namespace

std::vector<Volume> volumes_of(const Config& config, NodeId node) {
  std::vector<Volume> volumes;
  for (const auto& [path, source] : config.own.at(node).volumes)
    volumes.push_back(parse_volume(config.names[node.value], path, filled_in(source, config, node)));
  return volumes;
}

void check_volume_sources(const Config& config, NodeId node) {
  for (const Volume& volume : volumes_of(config, node)) {
    std::error_code failed;
    const fs::file_status status = fs::status(volume.source, failed);
    if (volume.kind == Volume::Kind::host && !is_directory(status) && !is_regular_file(status))
      throw tools::BadInput(fmt::format("{}: expected a file or a directory for the volume {}, but {} {}",
                                        config.names[node.value], volume.path, volume.source,
                                        exists(status) ? "is neither" : "does not exist"));
  }
}

Places container_places(const Config& config, NodeId node, Folders& folders, const std::string& name,
                        const std::string& home) try {
  check_volume_sources(config, node);
  Places places = folders.without_overlays(name, home);
  places.image = config.containers.at(node)->image;
  const Credentials& user = config.containers.at(node)->credentials;
  places.home_owner = {user.user.effective, user.group.effective};
  const ContainerImage& image = *places.image;
  const auto next_path = [&] { return fmt::format("{}.over{}", places.own, places.over.size()); };
  const auto is_free = [&](const std::string& seen) {
    return !is_reserved_path(seen) && std::ranges::count(places.over, seen, &Place::seen) == 0;
  };
  for (const auto& [file, text] : config.own.at(node).files) {
    if (!file.starts_with('/') || !is_free(canonical_in_image(image, file))) continue;
    std::ofstream(next_path()) << config.variables.in_text(filled_in(text, config, node));
    // NOLINTNEXTLINE(clang-analyzer-optin.core.EnumCastOutOfRange): perms is a bitmask
    fs::permissions(next_path(), fs::perms(text.starts_with("#!") ? 0755 : 0644));
    places.over.push_back({canonical_in_image(image, file), next_path()});
  }
  std::vector<Volume> volumes = volumes_of(config, node);
  for (const std::string& path : image.config.volumes) volumes.push_back({path});
  for (const Volume& volume : volumes)
    if (is_free(canonical_in_image(image, volume.path)))
      places.over.push_back(place_of_volume(config, volume, places, next_path()));
  for (const char* const path : {"/dev", "/proc", "/sys"}) places.over.push_back({path});
  places.over.push_back({canonical_in_image(image, "/run/.antithesis")});
  places.over.push_back({"", next_path(), image.root});
  create_layer(places.over.back());
  std::ranges::stable_sort(places.over, std::greater(), [](const Place& place) { return place.seen.size(); });
  return places;
} catch (const fs::filesystem_error& error) {
  throw tools::BadInput(fmt::format("{}: cannot copy {} into a volume: {}", config.names[node.value],
                                    error.path1().string(), error.code().message()));
}

Places places_with_image(Places places, std::shared_ptr<const ContainerImage> image) {
  Place& root = places.over.back();
  for (std::size_t number = places.over.size(); fs::exists(root.kept); ++number)
    root.kept = fmt::format("{}.over{}", places.own, number);
  root.lower = image->root;
  create_layer(root);
  if (!places.first_image) places.first_image = places.image;
  places.image = std::move(image);
  return places;
}

}  // namespace orrery::programs
