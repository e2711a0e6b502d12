// libarchive does not verify the checksum of gzip, so the archive carries its own.
#include "tools/intercept/images/pack.hpp"

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/trace/json_value.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/output/output_mark.hpp"
#include "tools/intercept/images/cache.hpp"
#include "tools/intercept/images/directories.hpp"
#include "tools/intercept/images/sha256.hpp"
#include "tools/intercept/linux/containers/credentials.hpp"
#include "tools/intercept/linux/fs/folders.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs::image_store {
namespace {

constexpr const char* pack_schema = "orrery.pack/1";
constexpr const char* pack_index = "pack.json";

template <class Config, class Visit>
void for_each_image_setting(Config& config, const Visit& visit) {
  visit("entrypoint", config.entrypoint);
  visit("command", config.command);
  visit("environment", config.environment);
  visit("working_directory", config.working_directory);
  visit("user", config.user);
  visit("volumes", config.volumes);
  visit("stop_signal", config.stop_signal);
  visit("health_check", config.health_check);
  visit("tcp_ports", config.tcp_ports);
}

/// Returns `contents`, which adds the member to `hash` as it is read.
ByteStream hashed_member(const FileEntry& entry, const ByteStream& contents, Sha256& hash) {
  hash.add(fmt::format("{} {} {} ", path_inside(entry.path).value_or(""), entry.target, entry.size));
  return [&contents, &hash] {
    const std::string_view chunk = contents();
    if (!chunk.empty()) hash.add(chunk);
    return chunk;
  };
}

class PackWriter {
 public:
  explicit PackWriter(const AddTarMember& add) : add_(add) {}

  void add_all(const PackContents& contents) {
    for (const std::string& path : contents.files) add_file("host" + path, path, nullptr, true);
    for (const std::string& path : contents.names_only) add_file("host" + path, path, nullptr, false);
    trace::Json images = trace::Json::array();
    for (const auto& [source, image] : contents.images) {
      add_image(fmt::format("images/{}", images.size()), *image);
      trace::Json& json = images.emplace_back(trace::Json{{"source", source}, {"digest", image->digest}});
      for_each_image_setting(image->config, [&](const char* key, const auto& value) { json[key] = value; });
    }
    const tools::PackedHost& host = contents.host;
    add_text("scenario.json", contents.scenario);
    add_text("scenario.manifest", host.manifest);
    add_text(pack_index, trace::line_of({{"schema", pack_schema},
                                         {"project", host.project},
                                         {"drivers", host.drivers},
                                         {"commands", host.commands},
                                         {"images", images},
                                         {"digest", hash_.digest()}}));
  }

 private:
  void add(const FileEntry& entry, const ByteStream& contents) { add_(entry, hashed_member(entry, contents, hash_)); }

  void add_text(const std::string& name, std::string_view text) {
    add({.path = name, .owner = {0, 0, 0644}, .size = text.size()}, [&] { return std::exchange(text, {}); });
  }

  void add_image(const std::string& name, const ContainerImage& image) {
    std::set<std::string> paths{image.root};
    for (const auto& entry : std::filesystem::recursive_directory_iterator(image.root)) paths.insert(entry.path());
    for (const std::string& path : paths) add_file(name + path.substr(image.root.size()), path, &image, true);
  }

  /// A file that cannot be read is stored empty. Nodes could not read it either.
  void add_file(const std::string& name, const std::string& path, const ContainerImage* image, bool with_contents) {
    struct stat status {};
    if (lstat(path.c_str(), &status) != 0) return;
    FileOwner owner = image != nullptr ? owner_in_image(*image, path) : FileOwner{status.st_uid, status.st_gid};
    if (image == nullptr && owner.user != 0 && owner.user == geteuid()) owner = {default_user_id, default_user_id};
    FileEntry entry{.path = name,
                    .target = link_target(path),
                    .owner = {owner.user, owner.group, owner.permissions.value_or(status.st_mode & ALLPERMS)},
                    .modified = status.st_mtim.tv_sec};
    if (S_ISDIR(status.st_mode)) entry.kind = FileEntry::Kind::directory;
    if (S_ISLNK(status.st_mode)) entry.kind = FileEntry::Kind::symbolic_link;
    const Descriptor file(with_contents && S_ISREG(status.st_mode) ? open(path.c_str(), O_RDONLY | O_CLOEXEC) : -1);
    if (file.is_open()) entry.size = static_cast<std::uint64_t>(status.st_size);
    add(entry, file_stream(file.get(), 0, entry.size));
  }

  const AddTarMember& add_;
  Sha256 hash_;
};

/// Returns the key of its tree.
std::string add_pack_to_cache(const std::string& path, CacheWriter& writer) {
  const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file.is_open()) throw tools::BadInput(fmt::format("cannot be read: {}", std::strerror(errno)));
  FileTree files(writer.temporary_directory());
  Sha256 hash;
  std::string index;
  read_tar(decompressed(file_stream(file.get(), 0, std::filesystem::file_size(path))),
           [&](const FileEntry& entry, const ByteStream& contents) {
             if (entry.path != pack_index) return files.add(entry, hashed_member(entry, contents, hash));
             files.add(entry, [&] {
               const std::string_view chunk = contents();
               index += chunk;
               return chunk;
             });
           });
  const trace::Json json = trace::Json::parse(index, nullptr, false);
  if (!json.is_object() || json.value("schema", "") != pack_schema)
    throw tools::BadInput(fmt::format("expected an archive from `orrery pack`, with the schema {}", pack_schema));
  if (json.at("digest") != hash.digest()) throw tools::BadInput("is damaged: its files do not match its digest");
  files.finish_layer();
  writer.put_tree(digest_of(index), files);
  return digest_of(index);
}

ContainerImage unpacked_pack(const std::string& path) {
  if (!std::filesystem::is_regular_file(path)) throw tools::BadInput("expected a regular file");
  const ImageCache cache;
  const std::string key =
      fmt::format("pack {} {}", std::filesystem::canonical(path).string(), status_digest(path, Links::follow));
  if (const std::optional<std::string> digest = cache.record(key))
    if (std::optional<ContainerImage> tree = cache.tree(*digest)) return std::move(*tree);
  CacheWriter writer(cache);
  const std::string digest = add_pack_to_cache(path, writer);
  writer.put_record(key, digest);
  if (std::optional<ContainerImage> tree = cache.tree(digest)) return std::move(*tree);
  throw tools::BadInput("the image cache was removed while it was in use");
}

/// Refuses a path that leads through a link, which might point out of the pack.
std::string pack_member(const ContainerImage& tree, const std::string& path) {
  std::string member = tree.root + path;
  if (member.ends_with('/')) member.pop_back();
  if (std::error_code failed; std::filesystem::canonical(member, failed) != member)
    throw tools::BadInput(fmt::format("is damaged: {} is missing or is a link", path));
  return member;
}

ContainerImage part_of_pack(const ContainerImage& tree, const std::string& directory) {
  ContainerImage part{.root = pack_member(tree, directory)};
  for (const auto& [path, owner] : tree.owners)
    if (is_within(path, directory)) part.owners[path == directory ? "/" : path.substr(directory.size())] = owner;
  return part;
}

/// Adds Orrery's mark to the first block of a gzip file, whose header has no optional fields (RFC 1952, section 2.3).
std::string with_gzip_comment(std::string_view first_block) {
  constexpr std::size_t flags_offset = 3;
  constexpr std::size_t header_size = 10;
  std::string bytes(first_block);
  bytes.at(flags_offset) = '\x10';  // FCOMMENT
  return bytes.insert(header_size, std::string(tools::output_mark) + '\0');
}

}  // namespace

PackedImages& packed_images() {
  static PackedImages images;
  return images;
}

void write_pack(const std::string& path, const PackContents& contents, tools::OutputOptions options) {
  tools::OutputFile file(path, tools::OutputKind::pack, options);
  bool has_begun = false;
  const auto write = [&](std::string_view bytes) {
    if (bytes.empty() || std::exchange(has_begun, true))
      file.write(bytes);
    else
      file.write(with_gzip_comment(bytes));
  };
  write_tar(write, [&](const AddTarMember& add) { PackWriter(add).add_all(contents); });
  file.commit();
}

std::string use_pack(const std::string& path) try {
  const ContainerImage tree = unpacked_pack(path);
  const trace::Json index = trace::Json::parse(content_of(pack_member(tree, std::string("/") + pack_index)));
  const tools::PackedHost host{pack_member(tree, "/host"), index.at("project"), index.at("drivers"),
                               index.at("commands"), content_of(pack_member(tree, "/scenario.manifest"))};
  for (const std::string& writable : std::vector<std::string>{"/tmp", "/var", host.project})
    pack_member(tree, "/host" + writable);
  for (int number = 0; const trace::Json& json : index.at("images")) {
    ContainerImage image = part_of_pack(tree, fmt::format("/images/{}", number++));
    json.at("digest").get_to(image.digest);
    for_each_image_setting(image.config, [&](const char* key, auto& value) { json.at(key).get_to(value); });
    packed_images()[json.at("source")] = std::make_shared<const ContainerImage>(std::move(image));
  }
  packed_files() = std::make_shared<const ContainerImage>(part_of_pack(tree, "/host"));
  tools::packed_host() = host;
  return content_of(pack_member(tree, "/scenario.json"));
} catch (const tools::BadInput& error) {
  throw tools::BadInput(fmt::format("{}: {}", path, error.what()));
} catch (const trace::Json::exception& error) {
  throw tools::BadInput(fmt::format("{}: {} is damaged: {}", path, pack_index, error.what()));
}

}  // namespace orrery::programs::image_store
