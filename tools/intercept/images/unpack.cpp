// A layer is read once. Its digest as stored and its digest after decompression (the diff ID) are computed on the way,
// and nothing becomes visible in the cache before all of them have matched.
#include "tools/intercept/images/unpack.hpp"

#include <array>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/intercept/images/archives.hpp"
#include "tools/intercept/images/configuration.hpp"
#include "tools/intercept/images/limits.hpp"
#include "tools/intercept/images/manifests.hpp"
#include "tools/intercept/images/sha256.hpp"

namespace orrery::programs::image_store {
namespace {

std::string config_key(const std::string& id) { return "config " + id; }

std::vector<std::string> diff_ids_of(const Document& config) {
  std::vector<std::string> ids;
  for (const Document& id : config["rootfs"]["diff_ids"].items()) ids.push_back(id.digest());
  return ids;
}

/// Images that differ only in their configuration have the same tree.
std::string tree_digest_of(const std::vector<std::string>& diff_ids) {
  Sha256 hash;
  hash.add("layers ");
  for (const std::string& id : diff_ids) hash.add(id);
  return hash.digest();
}

ByteStream hashed_stream(ByteStream stream, Sha256& hash) {
  return [input = std::move(stream), &hash] {
    const std::string_view chunk = input();
    hash.add(chunk);
    return chunk;
  };
}

/// Fills the last block with zeros. `umoci insert` writes layers that end with the last byte of their last file.
ByteStream padded_to_block(const ByteStream& stream) {
  static constexpr std::array<char, 512> zeros{};
  return [&stream, count = std::size_t{0}]() mutable {
    std::string_view chunk = stream();
    if (chunk.empty()) chunk = {zeros.data(), (zeros.size() - count % zeros.size()) % zeros.size()};
    count += chunk.size();
    return chunk;
  };
}

void drain(const ByteStream& stream) {
  while (!stream().empty()) {
  }
}

/// Only verifies the layer if `files` is null.
void read_layer(const OpenBlob& blob, const BlobName& name, const std::string& diff_id, Quota& bytes, FileTree* files) {
  const bool is_packed = is_compressed(file_stream(blob.file.get(), blob.offset, blob.size));
  Sha256 stored_hash;
  Sha256 tar_hash;
  ByteStream source = file_stream(blob.file.get(), blob.offset, blob.size);
  if (is_packed) source = hashed_stream(std::move(source), stored_hash);
  const ByteStream stored = [&] { return source(); };  // a copy of `source` would have a position of its own
  const ByteStream tar = hashed_stream(bytes.metered(is_packed ? decompressed(stored) : stored), tar_hash);
  if (files != nullptr)
    read_tar(padded_to_block(tar),
             [&](const FileEntry& entry, const ByteStream& contents) { files->add_layer_entry(entry, contents); });
  drain(tar);
  drain(stored);
  check_digest((is_packed ? stored_hash : tar_hash).digest(), name.digest);
  check_digest(tar_hash.digest(), diff_id);
  if (files != nullptr) files->finish_layer();
}

void read_layers(const Blobs& blobs, const Manifest& manifest, const std::vector<std::string>& diff_ids,
                 FileTree* files) {
  Quota bytes = Quota::of_bytes();
  for (std::size_t i = 0; i < diff_ids.size(); ++i) {
    const BlobName& name = manifest.layers[i];
    const std::string layer = fmt::format("layer {} of {} ({})", i + 1, diff_ids.size(), tools::visible(name.path));
    const std::optional<OpenBlob> blob = blobs.open(name.path);
    if (!blob) throw tools::BadInput(layer + " is missing; save or copy the image again");
    try {
      read_layer(*blob, name, diff_ids[i], bytes, files);
    } catch (const tools::BadInput& error) {
      throw tools::BadInput(fmt::format("{}: {}", layer, error.what()));
    }
  }
}

}  // namespace

std::optional<ContainerImage> cached_image(const ImageCache& cache, const std::string& id) {
  const std::optional<std::string> text = cache.record(config_key(id));
  if (!text || digest_of(*text) != id) return std::nullopt;
  const Document config(*text, "the configuration");
  std::optional<ContainerImage> image = cache.tree(tree_digest_of(diff_ids_of(config)));
  if (!image) return std::nullopt;
  image->digest = id;
  image->config = parse_image_config(config);
  return image;
}

ContainerImage unpack_image(const Blobs& blobs, const std::string& tag, CacheWriter& writer) {
  const Manifest manifest = find_manifest(blobs, tag);
  const std::string text = blobs.read(manifest.config);
  const Document config(text, manifest.config.path);
  static_cast<void>(parse_image_config(config));  // rejects a bad one before the work begins
  const std::vector<std::string> diff_ids = diff_ids_of(config);
  if (diff_ids.size() != manifest.layers.size())
    config["rootfs"]["diff_ids"].fail(tools::counted(manifest.layers.size(), "layer") + ", as in the manifest");

  const std::string tree = tree_digest_of(diff_ids);
  if (writer.cache().tree(tree)) {
    read_layers(blobs, manifest, diff_ids, nullptr);
  } else {
    FileTree files(writer.temporary_directory());
    read_layers(blobs, manifest, diff_ids, &files);
    writer.put_tree(tree, files);
  }
  const std::string id = digest_of(text);
  writer.put_record(config_key(id), text);
  std::optional<ContainerImage> image = cached_image(writer.cache(), id);
  if (!image) throw tools::BadInput("the image cache was removed while it was in use");
  return std::move(*image);
}

}  // namespace orrery::programs::image_store
