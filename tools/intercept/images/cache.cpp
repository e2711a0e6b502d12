// Every directory and file gets its mode from chmod(), because the umask may have removed any of the bits.
#include "tools/intercept/images/cache.hpp"

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/intercept/images/sha256.hpp"

namespace orrery::programs::image_store {
namespace {

// The file `owners` has this line, then for each path an ImageFileOwner, the path and a zero byte, then the line again.
// A change in how images are unpacked needs a new number, so that old trees count as missing.
constexpr std::string_view owners_marker = "orrery owners 1\n";

std::string encode_owners(const FileOwners& owners) {
  std::string bytes(owners_marker);
  for (const auto& [path, owner] : owners)
    bytes.append(reinterpret_cast<const char*>(&owner), sizeof owner).append(path).push_back('\0');
  return bytes.append(owners_marker);
}

std::optional<FileOwners> decode_owners(std::string_view bytes) {
  if (!bytes.starts_with(owners_marker)) return std::nullopt;
  bytes.remove_prefix(owners_marker.size());
  FileOwners owners;
  while (bytes != owners_marker) {
    ImageFileOwner owner;
    const std::size_t end = bytes.find('\0', sizeof owner);
    if (end == std::string_view::npos) return std::nullopt;
    std::memcpy(&owner, bytes.data(), sizeof owner);
    owners.emplace_hint(owners.end(), bytes.substr(sizeof owner, end - sizeof owner), owner);
    bytes.remove_prefix(end + 1);
  }
  return owners;
}

std::optional<std::string> read_cache_file(const std::string& path) {
  const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  struct stat status {};
  if (!file.is_open() || fstat(file.get(), &status) != 0) return std::nullopt;
  std::string bytes(static_cast<std::size_t>(status.st_size), '\0');
  if (::read(file.get(), bytes.data(), bytes.size()) != status.st_size) return std::nullopt;
  return bytes;
}

/// Not open if that fails.
Descriptor open_private_file(const std::string& path) {
  Descriptor file(open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR));
  if (file.is_open()) fchmod(file.get(), S_IRUSR | S_IWUSR);
  return file;
}

void write_cache_file(const std::string& path, std::string_view bytes) {
  const Descriptor file = open_private_file(path);
  if (!file.is_open()) fail_to_write_cache();
  write_stream([&] { return std::exchange(bytes, {}); }, file.get());
  if (fsync(file.get()) != 0) fail_to_write_cache();
}

void make_private_directories(const std::filesystem::path& path) {
  if (access(path.c_str(), F_OK) == 0) return;
  if (path.has_relative_path() && path.has_parent_path()) make_private_directories(path.parent_path());
  if (mkdir(path.c_str(), S_IRWXU) == 0 ? chmod(path.c_str(), S_IRWXU) != 0 : errno != EEXIST) fail_to_write_cache();
}

void remove_unfinished_work(const std::string& cache) {
  std::error_code ignored;  // the next process tries again
  std::filesystem::remove_all(cache + "/pending", ignored);
}

std::string record_path(const std::string& cache, std::string_view key) {
  return fmt::format("{}/records/{}", cache, digits_of(digest_of(key)));
}

std::string tree_path(const std::string& cache, std::string_view digest) {
  return fmt::format("{}/trees/{}", cache, digits_of(digest));
}

}  // namespace

ImageCache::ImageCache() {
  const std::filesystem::path images = std::filesystem::path(cache_directory()) / "images";
  make_private_directories(images);
  struct stat status {};
  if (stat(images.c_str(), &status) != 0) fail_to_write_cache();
  // Another user could have planted any program in it.
  if (status.st_uid != geteuid())
    throw tools::BadInput(fmt::format("the image cache {} belongs to user {}; set {} to a directory of your own",
                                      images.string(), status.st_uid, cache_variable));
  if ((status.st_mode & ALLPERMS) != S_IRWXU) chmod(images.c_str(), S_IRWXU);
  path_ = std::filesystem::canonical(images).string();

  if (access((path_ + "/pending").c_str(), F_OK) != 0) return;
  const Descriptor lock = open_private_file(path_ + "/lock");
  if (flock(lock.get(), LOCK_EX | LOCK_NB) == 0) remove_unfinished_work(path_);
}

std::optional<std::string> ImageCache::record(std::string_view key) const {
  return read_cache_file(record_path(path_, key));
}

std::optional<ContainerImage> ImageCache::tree(std::string_view digest) const {
  if (!is_digest(digest)) return std::nullopt;
  const std::string directory = tree_path(path_, digest);
  std::optional<FileOwners> owners = decode_owners(read_cache_file(directory + "/owners").value_or(""));
  if (!owners || access((directory + "/root").c_str(), X_OK) != 0) return std::nullopt;
  return ContainerImage{.root = directory + "/root", .owners = std::move(*owners)};
}

CacheWriter::CacheWriter(const ImageCache& cache) : cache_(cache), lock_(open_private_file(cache.path() + "/lock")) {
  if (!lock_.is_open()) fail_to_write_cache();
  if (flock(lock_.get(), LOCK_EX | LOCK_NB) != 0) {
    if (errno == EWOULDBLOCK) report_progress("waiting for another process that is adding an image to the cache");
    while (flock(lock_.get(), LOCK_EX) != 0)
      if (errno != EINTR) fail_to_write_cache();
  }
  remove_unfinished_work(cache.path());
  for (const char* const part : {"/trees", "/records", "/pending"}) make_private_directories(cache.path() + part);
  struct sigaction ignore {};
  ignore.sa_handler = SIG_IGN;  // so that a write past RLIMIT_FSIZE fails with a message
  sigaction(SIGXFSZ, &ignore, &file_size_action_);
}

CacheWriter::~CacheWriter() {
  sigaction(SIGXFSZ, &file_size_action_, nullptr);
  remove_unfinished_work(cache_.path());
}

std::string CacheWriter::temporary_directory() {
  // The name is random, because a skopeo whose parent was killed may still write to the directory it was given.
  std::string path = cache_.path() + "/pending/XXXXXX";
  if (mkdtemp(path.data()) == nullptr || chmod(path.c_str(), S_IRWXU) != 0) fail_to_write_cache();
  return path;
}

Descriptor CacheWriter::temporary_file() {
  std::string path = cache_.path() + "/pending/XXXXXX";
  Descriptor file(mkostemp(path.data(), O_CLOEXEC));
  if (!file.is_open()) fail_to_write_cache();
  unlink(path.c_str());
  return file;
}

void CacheWriter::put_record(std::string_view key, std::string_view text) {
  const std::string pending = temporary_directory() + "/record";
  write_cache_file(pending, text);
  if (std::rename(pending.c_str(), record_path(cache_.path(), key).c_str()) != 0) fail_to_write_cache();
}

void CacheWriter::put_tree(std::string_view digest, FileTree& files) {
  if (cache_.tree(digest)) return;
  const std::string pending = temporary_directory();
  make_private_directories(pending + "/root");
  write_cache_file(pending + "/owners", encode_owners(files.write(pending + "/root")));
  // Without this, a power failure could leave a complete tree of empty files.
  if (syncfs(lock_.get()) != 0 && errno != ENOSYS) fail_to_write_cache();
  const std::string path = tree_path(cache_.path(), digest);
  if (access(path.c_str(), F_OK) == 0) std::rename(path.c_str(), temporary_directory().c_str());  // a damaged one
  if (std::rename(pending.c_str(), path.c_str()) != 0) fail_to_write_cache();
}

void report_progress(std::string_view text) {
  write_fully(STDERR_FILENO, fmt::format("orrery: {}\n", tools::visible(text)));
}

}  // namespace orrery::programs::image_store
