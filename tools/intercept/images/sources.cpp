// Two mistakes must be avoided. A mistyped path must not be looked up in a registry, where anyone could own that name.
// And `nginx` must stay a reference in a project that keeps its configuration files in a directory called nginx.
#include "tools/intercept/images/sources.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <optional>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/input/files.hpp"
#include "tools/intercept/images/directories.hpp"

namespace orrery::programs::image_store {
namespace {

using SourceForm = ImagePath::Form;

bool has_archive_extension(std::string_view path) {
  constexpr std::array extensions{".tar", ".tgz", ".tzst", ".txz", ".tbz2", ".gz", ".zst", ".xz", ".bz2", ".oci"};
  return std::ranges::any_of(extensions, [&](const char* extension) { return path.ends_with(extension); });
}

bool is_written_as_path(std::string_view source) {
  return source.find_first_of("/.~") == 0 || source.ends_with('/') || has_archive_extension(source) ||
         has_archive_extension(source.substr(0, source.find(':')));
}

bool directory_has(const std::string& directory, const char* name) {
  std::error_code error;
  return std::filesystem::exists(std::filesystem::symlink_status(std::filesystem::path(directory) / name, error));
}

bool is_layout(const std::string& directory) {
  if (directory_has(directory, "oci-layout")) return true;
  if (directory_has(directory, "index.json") && directory_has(directory, "blobs")) return true;
  return directory_has(directory, "manifest.json") &&
         (directory_has(directory, "repositories") || directory_has(directory, "version"));
}

/// Whether a name that is also a valid reference means this file or directory.
bool is_clearly_image(const std::string& path) {
  if (is_layout(path) || is_runtime_bundle(path)) return true;
  return !directory_has(path, "Dockerfile") && !directory_has(path, "Containerfile") &&
         (directory_has(path, "bin") || directory_has(path, "sbin") || directory_has(path, "usr"));
}

/// The longest beginning of the source that exists. A tag may have colons of its own, as in all.tar:app:1.0.
std::optional<ImagePath> existing_path(const std::string& source) {
  for (std::size_t end = source.size(); end != 0 && end != std::string::npos; end = source.rfind(':', end - 1)) {
    std::error_code error;
    const std::string path = std::filesystem::canonical(source.substr(0, end), error).string();
    if (error == std::errc::permission_denied) throw tools::BadInput("cannot be read: " + error.message());
    if (error) continue;
    const SourceForm form = !std::filesystem::is_directory(path, error) ? SourceForm::archive
                            : is_layout(path)                           ? SourceForm::layout
                                                                        : SourceForm::unpacked;
    return ImagePath{form, path, source.substr(std::min(end + 1, source.size()))};
  }
  return std::nullopt;
}

[[noreturn]] void fail_missing_path(const std::string& nearest) {
  throw tools::BadInput(nearest.empty() ? "no such file or directory"
                                        : fmt::format("no such file or directory; did you mean \"{}\"?", nearest));
}

}  // namespace

std::variant<ImagePath, Reference> parse_source(const std::string& source) {
  constexpr std::string_view scheme = "docker://";
  const bool has_scheme = source.starts_with(scheme);
  const std::optional<Reference> reference = parse_reference(source.substr(has_scheme ? scheme.size() : 0));
  if (has_scheme && reference) return *reference;
  const bool must_be_path = is_written_as_path(source);

  if (const std::optional<ImagePath> found = existing_path(source)) {
    const bool has_slash = source.contains('/');
    const bool is_meant = found->tag.empty() ? has_slash || is_clearly_image(found->path)  //
                                             : found->form == SourceForm::layout;
    if (must_be_path || !reference || is_meant) return *found;
  }
  std::filesystem::path written = source.substr(0, source.find(':'));
  if (!written.has_filename()) written = written.parent_path();
  const std::string nearest = tools::nearest_file(written);
  if (must_be_path) fail_missing_path(nearest);
  // images/ngnix next to images/nginx. Without a directory, postgres:16 next to postgres.tar is no typing error.
  if (written.has_parent_path() && !nearest.empty() && (has_archive_extension(nearest) || is_clearly_image(nearest)))
    fail_missing_path(nearest);
  if (!reference) throw tools::BadInput("is neither an existing path nor a valid reference such as postgres:16");
  return *reference;
}

}  // namespace orrery::programs::image_store
