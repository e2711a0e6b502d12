// Links are followed one component at a time, so that those to a path which does not exist yet are resolved too.
#include "tools/intercept/linux/containers/image_paths.hpp"

#include <deque>
#include <filesystem>

#include "tools/intercept/linux/fs/dirty_names.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {

std::string canonical_in_image(const ContainerImage& image, const std::string& path) {
  constexpr int links_max = 40;  // as in Linux
  const std::filesystem::path whole(path);
  std::deque<std::filesystem::path> rest(whole.begin(), whole.end());
  std::string resolved;
  for (int links = 0; !rest.empty();) {
    const std::string name = rest.front();
    rest.pop_front();
    if (name.starts_with('/')) resolved.clear();
    if (name == "..") resolved = folder_of(resolved);
    if (name.empty() || name.starts_with('/') || name == "." || name == "..") continue;
    resolved.append("/").append(name);
    const std::filesystem::path target = link_target(image.root + resolved);
    if (target.empty()) continue;
    if (++links > links_max) return "/too many symbolic links";
    resolved = folder_of(resolved);
    rest.insert(rest.begin(), target.begin(), target.end());
  }
  return resolved;
}

bool exists_in_image(const ContainerImage& image, const std::string& path) {
  return number_of(image.root + canonical_in_image(image, path)) != 0;
}

std::string content_in_image(const ContainerImage& image, const std::string& path) {
  const std::string file = image.root + canonical_in_image(image, path);
  std::error_code failed;
  return is_regular_file(std::filesystem::symlink_status(file, failed)) ? content_of(file) : std::string();
}

}  // namespace orrery::programs
