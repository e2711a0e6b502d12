// Each format yields a list of candidates, and one function chooses among them by tag and platform.
#include "tools/intercept/images/manifests.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/intercept/images/configuration.hpp"
#include "tools/intercept/images/documents.hpp"
#include "tools/intercept/images/references.hpp"
#include "tools/intercept/images/sha256.hpp"

namespace orrery::programs::image_store {
namespace {

constexpr std::string_view oci_blobs = "blobs/sha256/";

/// An entry of index.json or manifest.json.
struct ListedImage {
  std::vector<std::string> names;
  Document entry;
};

Document read_document(const Blobs& blobs, const BlobName& name) { return {blobs.read(name), name.path}; }

BlobName described_blob(const Document& descriptor, std::string_view directory) {
  const std::string digest = descriptor["digest"].digest();
  return {fmt::format("{}{}", directory, digits_of(digest)), digest};
}

Manifest parse_manifest(const Document& manifest, std::string_view directory) {
  if (manifest["schemaVersion"].number() == 1) manifest["schemaVersion"].fail("2; version 1 is obsolete");
  Manifest result{described_blob(manifest["config"], directory)};
  for (const Document& layer : manifest["layers"].items()) result.layers.push_back(described_blob(layer, directory));
  return result;
}

/// The digest in a name such as DIGITS.json, sha256:DIGITS or blobs/sha256/DIGITS. The directories of the old format,
/// as in DIGITS/layer.tar, are not digests of anything in the archive.
BlobName docker_blob(const Document& path) {
  BlobName name{path.text()};
  if (name.path.empty()) path.fail("a file name");
  std::string_view digits = name.path;
  for (const std::string_view prefix : {oci_blobs, digest_prefix})
    if (digits.starts_with(prefix)) digits.remove_prefix(prefix.size());
  if (digits.ends_with(".json")) digits = digits.substr(0, digits.rfind('.'));
  if (std::string digest = fmt::format("{}{}", digest_prefix, digits); is_digest(digest)) name.digest = digest;
  return name;
}

/// Searches the entries of an index or of manifest.json, and notes the platforms that it had to reject.
class PlatformSearch {
 public:
  explicit PlatformSearch(const Blobs& blobs) : blobs_(blobs) {}

  std::optional<Manifest> in_docker_entry(const Document& entry) {
    Manifest manifest{docker_blob(entry["Config"])};
    for (const Document& layer : entry["Layers"].items()) manifest.layers.push_back(docker_blob(layer));
    return if_runnable(std::move(manifest));
  }

  std::optional<Manifest> in_descriptor(const Document& descriptor, int depth = 0) {
    constexpr int depth_max = 8;
    if (depth > depth_max) descriptor.fail("fewer nested indexes");
    if (descriptor["annotations"]["vnd.docker.reference.type"].text() == "attestation-manifest") return std::nullopt;
    if (!accepts(descriptor["platform"])) return std::nullopt;
    const BlobName name = described_blob(descriptor, oci_blobs);
    if (rejected_blobs_.contains(name.digest)) return std::nullopt;
    std::optional<Manifest> found = in_document(read_document(blobs_, name), depth);
    if (!found) rejected_blobs_.insert(name.digest);
    return found;
  }

  [[noreturn]] void fail() const {
    if (other_platforms_.empty()) throw tools::BadInput("contains no container image");
    reject_platform(fmt::format("{}", fmt::join(other_platforms_, ", ")));
  }

 private:
  std::optional<Manifest> in_document(const Document& document, int depth) {
    if (document["manifests"].is_null()) {
      // Signatures, Helm charts and other artifacts have a manifest too.
      const std::string type = document["config"]["mediaType"].text();
      const bool is_image = type.empty() || type == "application/vnd.oci.image.config.v1+json" ||
                            type == "application/vnd.docker.container.image.v1+json";
      return is_image ? if_runnable(parse_manifest(document, oci_blobs)) : std::nullopt;
    }
    std::vector<Document> descriptors = document["manifests"].items();
    // The baseline amd64 comes before v2 and v3, which need newer processors.
    std::ranges::stable_sort(descriptors, {}, [](const Document& each) { return each["platform"]["variant"].text(); });
    for (const Document& descriptor : descriptors)
      if (std::optional<Manifest> found = in_descriptor(descriptor, depth + 1)) return found;
    return std::nullopt;
  }

  std::optional<Manifest> if_runnable(Manifest manifest) {
    if (!accepts(read_document(blobs_, manifest.config))) return std::nullopt;
    return manifest;
  }

  bool accepts(const Document& platform) {
    const std::string name = platform_of(platform);
    if (name != supported_platform && name != "unknown/unknown") other_platforms_.insert(name);
    return name == supported_platform;
  }

  const Blobs& blobs_;
  std::set<std::string> other_platforms_;
  std::set<std::string> rejected_blobs_;
};

bool has_tag(const ListedImage& image, const std::string& tag) {
  const std::optional<Reference> wanted = parse_reference(tag);
  return tag.empty() || std::ranges::any_of(image.names, [&](const std::string& name) {
           const std::optional<Reference> listed = parse_reference(name);
           return name == tag || name.ends_with(":" + tag) || (wanted && listed && wanted->full() == listed->full());
         });
}

std::string tags_of(const std::vector<ListedImage>& images) {
  std::set<std::string> names;
  for (const ListedImage& image : images)
    for (const std::string& name : image.names) names.insert(tools::visible(name));
  return names.empty() ? "it has no tags" : fmt::format("its tags are {}", fmt::join(names, ", "));
}

enum class Listing : bool { docker, oci };

Manifest choose_image(const Blobs& blobs, const Document& entries, Listing listing, const std::string& tag) {
  std::vector<ListedImage> images;
  for (const Document& entry : entries.items()) {
    std::vector<std::string> names = entry["RepoTags"].texts();
    for (const char* const key : {"io.containerd.image.name", "org.opencontainers.image.ref.name"})
      if (std::string name = entry["annotations"][key].text(); !name.empty()) names.push_back(std::move(name));
    images.push_back({std::move(names), entry});
  }
  if (!tag.empty() && std::ranges::none_of(images, [&](const ListedImage& image) { return has_tag(image, tag); }))
    throw tools::BadInput(fmt::format("has no image with the tag {}; {}", tools::visible(tag), tags_of(images)));

  PlatformSearch search(blobs);
  std::optional<Manifest> chosen;
  for (const ListedImage& image : images) {
    if (!has_tag(image, tag)) continue;
    std::optional<Manifest> found =
        listing == Listing::docker ? search.in_docker_entry(image.entry) : search.in_descriptor(image.entry);
    if (found && chosen && found->config.path != chosen->config.path)
      throw tools::BadInput(fmt::format("contains several images; choose one as PATH:TAG ({})", tags_of(images)));
    if (found) chosen = std::move(found);
  }
  if (!chosen) search.fail();
  return *chosen;
}

}  // namespace

Manifest find_manifest(const Blobs& blobs, const std::string& tag) {
  // Docker 25 and later write both files. The index has all platforms, but is empty if the image was saved by its ID.
  const bool has_manifest = blobs.open("manifest.json").has_value();
  if (blobs.open("index.json")) {
    const Document entries = read_document(blobs, {"index.json"})["manifests"];
    if (!has_manifest || !entries.items().empty()) return choose_image(blobs, entries, Listing::oci, tag);
  }
  if (!has_manifest)
    throw tools::BadInput(
        "has neither index.json nor manifest.json; expected the output of `docker save` or an OCI image. If it is a "
        "root file system, as from `docker export`, extract it and use the directory");
  const Document manifest = read_document(blobs, {"manifest.json"});
  if (manifest.is_list()) return choose_image(blobs, manifest, Listing::docker, tag);
  if (!tag.empty()) throw tools::BadInput("has one image and no tags; leave out the tag");
  return parse_manifest(manifest, "");
}

}  // namespace orrery::programs::image_store
