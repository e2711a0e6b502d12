// Finds an image in the cache, or puts it there. For a path, the cache records the status of its files next to the
// digest that reading them gave. While the status stays the same, they are not read again.
#include "tools/intercept/images/image.hpp"

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <mutex>
#include <optional>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/fetched_servers.hpp"
#include "tools/intercept/images/directories.hpp"
#include "tools/intercept/images/fetch.hpp"
#include "tools/intercept/images/pack.hpp"
#include "tools/intercept/images/sources.hpp"
#include "tools/intercept/images/unpack.hpp"

namespace orrery::programs {
namespace image_store {
namespace {

std::string status_of_source(const ImagePath& source) {
  if (source.form != ImagePath::Form::unpacked) return status_digest(source.path, Links::follow);
  return status_digest(is_runtime_bundle(source.path) ? source.path + "/rootfs" : source.path, Links::keep);
}

/// Returns the image's ID, or for an unpacked directory the digest of its tree.
std::string add_to_cache(const ImagePath& source, CacheWriter& writer) {
  if (source.form == ImagePath::Form::unpacked) return import_directory(source.path, writer);
  if (source.form == ImagePath::Form::layout)
    return unpack_image(Blobs::in_directory(source.path), source.tag, writer).digest;
  Descriptor file(open(source.path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file.is_open()) throw tools::BadInput(fmt::format("cannot be read: {}", std::strerror(errno)));
  return unpack_image(Blobs::in_archive(std::move(file), writer), source.tag, writer).digest;
}

void check_source(const ImagePath& source, const ImageCache& cache) {
  if (source.form == ImagePath::Form::archive && !std::filesystem::is_regular_file(source.path))
    throw tools::BadInput("expected a regular file or a directory");
  if (source.form == ImagePath::Form::unpacked && !source.tag.empty())
    throw tools::BadInput("only an archive or an OCI layout has tags, and this directory is neither");
  if (source.path == "/" || cache.path().starts_with(source.path + "/"))
    throw tools::BadInput(fmt::format("contains the image cache; set {} to a directory outside it", cache_variable));
}

ContainerImage load_path(const ImagePath& source, const std::string& name) {
  const ImageCache cache;
  check_source(source, cache);
  const std::string key = fmt::format("path {}{}{}", source.path, '\0', source.tag);
  const std::string status = status_of_source(source);
  const auto find_recorded = [&]() -> std::optional<ContainerImage> {
    const std::optional<std::string> record = cache.record(key);
    if (!record || !record->starts_with(status)) return std::nullopt;
    const std::string digest = record->substr(status.size());
    return source.form == ImagePath::Form::unpacked ? cached_directory(cache, source.path, digest)
                                                    : cached_image(cache, digest);
  };
  if (std::optional<ContainerImage> image = find_recorded()) return std::move(*image);
  CacheWriter writer(cache);
  if (std::optional<ContainerImage> image = find_recorded()) return std::move(*image);  // added while we waited

  report_progress("unpacking the image " + name);
  const std::string digest = add_to_cache(source, writer);
  if (status_of_source(source) != status) throw tools::BadInput("changed while it was read; try again");
  writer.put_record(key, status + digest);
  if (std::optional<ContainerImage> image = find_recorded()) return std::move(*image);
  throw tools::BadInput("the image cache was removed while it was in use");
}

ContainerImage load_source(const std::string& source) {
  if (const std::string missing = tools::missing_server(source); !missing.empty()) throw tools::BadInput(missing);
  const std::variant<ImagePath, Reference> parsed = parse_source(tools::fetched_server(source).value_or(source));
  if (const auto* const path = std::get_if<ImagePath>(&parsed)) return load_path(*path, source);
  try {
    return fetch_image(std::get<Reference>(parsed));
  } catch (const tools::BadInput& error) {
    if (std::error_code ignored; !std::filesystem::exists(source, ignored)) throw;
    throw tools::BadInput(fmt::format("{}\nIf you mean the path, write ./{}", error.what(), source));
  }
}

}  // namespace
}  // namespace image_store

std::shared_ptr<const ContainerImage> load_image(const std::string& source) {
  if (image_store::packed_images().contains(source)) return image_store::packed_images().at(source);
  static std::mutex mutex;
  static std::map<std::pair<std::string, std::string>, std::shared_ptr<const ContainerImage>> loaded;
  const std::lock_guard lock(mutex);
  std::error_code ignored;
  std::shared_ptr<const ContainerImage>& image = loaded[{std::filesystem::current_path(ignored).string(), source}];
  const auto with_source = [&](const std::exception& error) {
    return tools::BadInput(fmt::format("{}: {}", tools::visible(source), error.what()));
  };
  try {
    if (source.contains('\0')) throw tools::BadInput("expected a name without a zero byte");
    if (!image) image = std::make_shared<const ContainerImage>(image_store::load_source(source));
  } catch (const tools::BadInput& error) {
    throw with_source(error);
  } catch (const std::filesystem::filesystem_error& error) {
    throw with_source(error);
  }
  return image;
}

}  // namespace orrery::programs
