// A tag can move, as after `docker compose build`. So an engine is asked for the image's ID every time, and the image
// is saved by that ID, and only if the cache does not know the ID.
#include "tools/intercept/images/fetch.hpp"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/needed_programs.hpp"
#include "tools/intercept/images/archives.hpp"
#include "tools/intercept/images/configuration.hpp"
#include "tools/intercept/images/engines.hpp"
#include "tools/intercept/images/sha256.hpp"
#include "tools/intercept/images/unpack.hpp"

namespace orrery::programs::image_store {

using tools::pasteable;
using tools::run_tool;
using tools::ToolResult;

namespace {

constexpr std::chrono::seconds engine_timeout{30};

/// On success, the output is a digest.
ToolResult local_image_id(const std::string& engine, const Reference& reference) {
  ToolResult result =
      run_tool({engine, "image", "inspect", "--format", "{{.Id}}", reference.written}, {.timeout = engine_timeout});
  if (!result.succeeded) return result;
  result.output = std::string(sim::trimmed(result.output, " \t\r\n"));
  if (!result.output.starts_with(digest_prefix)) result.output.insert(0, digest_prefix);  // Podman omits it
  return is_digest(result.output) ? result : ToolResult{.reason = "`image inspect` did not print an image ID"};
}

std::optional<ContainerImage> recorded_image(const ImageCache& cache, const std::string& key) {
  const std::optional<std::string> id = cache.record(key);
  return id ? cached_image(cache, *id) : std::nullopt;
}

std::string pulled_key(const Reference& reference) { return "pulled " + reference.full(); }

ContainerImage save_from_engine(const std::string& engine, const std::string& id, const Reference& reference,
                                const ImageCache& cache) {
  // With Docker's containerd image store, the ID is the digest of an index and not of the configuration.
  const std::string key = "engine " + id;
  if (std::optional<ContainerImage> image = cached_image(cache, id)) return std::move(*image);
  if (std::optional<ContainerImage> image = recorded_image(cache, key)) return std::move(*image);
  CacheWriter writer(cache);
  if (std::optional<ContainerImage> image = recorded_image(cache, key)) return std::move(*image);
  report_progress(fmt::format("copying the image {} from {}", reference.written, engine));
  Descriptor archive = writer.temporary_file();
  if (const ToolResult saved = run_tool({engine, "save", id}, {.output = archive.get()}); !saved.succeeded)
    throw tools::BadInput(fmt::format("`{} save {}` failed: {}", engine, id, saved.reason));
  ContainerImage image = unpack_image(Blobs::in_archive(std::move(archive), writer), "", writer);
  writer.put_record(key, image.digest);
  return image;
}

std::vector<std::string> skopeo_copy(const Reference& reference, const std::string& destination) {
  std::vector<std::string> words{"skopeo", "--override-os", "linux", "--override-arch", "amd64", "copy"};
  if (reference.is_loopback()) words.emplace_back("--src-tls-verify=false");
  words.push_back("docker://" + reference.full());
  words.push_back(destination);
  return words;
}

std::vector<std::string> engine_pull(const std::string& engine, const Reference& reference) {
  std::vector<std::string> words{engine, "pull", "--platform", std::string(supported_platform)};
  if (engine == "podman" && reference.is_loopback()) words.emplace_back("--tls-verify=false");
  words.push_back(engine == "podman" ? reference.full() : reference.written);  // Podman has no default registry
  return words;
}

/// One attempt to get one image. Each step returns nothing if it fails, and notes why.
class Fetch {
 public:
  explicit Fetch(const Reference& reference) : reference_(reference) {}

  ContainerImage run() {
    for (const char* const engine : engine_programs)
      if (std::optional<ContainerImage> image = from_engine(engine)) return std::move(*image);
    if (std::optional<ContainerImage> image = pulled_earlier()) return std::move(*image);
    if (is_offline()) {
      reasons_.push_back(fmt::format("it is not in the cache, and {} forbids pulling it", offline_variable));
      fail();
    }
    if (std::optional<ContainerImage> image = pull_with_skopeo()) return std::move(*image);
    for (const char* const engine : engine_programs)
      if (std::optional<ContainerImage> image = pull_with_engine(engine)) return std::move(*image);
    fail();
  }

 private:
  bool note(const std::string& step, const ToolResult& result) {
    if (!result.succeeded) reasons_.push_back(fmt::format("{}: {}", step, result.reason));
    return result.succeeded;
  }

  [[nodiscard]] std::optional<ContainerImage> pulled_earlier() const {
    return recorded_image(cache_, pulled_key(reference_));
  }

  std::optional<ContainerImage> from_engine(const std::string& engine) {
    const ToolResult id = local_image_id(engine, reference_);
    if (!note(engine, id)) return std::nullopt;
    return save_from_engine(engine, id.output, reference_, cache_);
  }

  std::optional<ContainerImage> pull_with_skopeo() {
    if (!note("skopeo", {.succeeded = !tools::installed_program("skopeo").empty(), .reason = "not installed"}))
      return std::nullopt;
    CacheWriter writer(cache_);
    if (std::optional<ContainerImage> image = pulled_earlier()) return image;
    report_progress(fmt::format("pulling the image {} with skopeo", reference_.written));
    // The format dir: keeps the registry's bytes. Converting to OCI would drop the health check and change the ID.
    const std::string directory = writer.temporary_directory();
    if (!note("skopeo", run_tool(skopeo_copy(reference_, "dir:" + directory)))) return std::nullopt;
    ContainerImage image = unpack_image(Blobs::in_directory(directory), "", writer);
    writer.put_record(pulled_key(reference_), image.digest);
    return image;
  }

  std::optional<ContainerImage> pull_with_engine(const std::string& engine) {
    if (!probe_engine(engine).succeeded) return std::nullopt;  // from_engine() has noted why
    report_progress(fmt::format("pulling the image {} with {}", reference_.written, engine));
    if (!note(engine + " pull", run_tool(engine_pull(engine, reference_)))) return std::nullopt;
    std::optional<ContainerImage> image = from_engine(engine);
    if (image) CacheWriter(cache_).put_record(pulled_key(reference_), image->digest);
    return image;
  }

  [[noreturn]] void fail() const {
    const std::string file = reference_.repository.substr(reference_.repository.rfind('/') + 1) + ".tar";
    throw tools::BadInput(fmt::format(
        "cannot get this image\n  {}\n{} one of these where the image is available, and use {} as the image:\n"
        "  {}\n  {}",
        fmt::join(reasons_, "\n  "), is_offline() || can_pull_images() ? "Run" : "Install skopeo, or run", file,
        pasteable({"docker", "save", "-o", file, reference_.written}),
        pasteable(skopeo_copy(reference_, "docker-archive:" + file))));
  }

  const Reference& reference_;
  ImageCache cache_;
  std::vector<std::string> reasons_;
};

}  // namespace

ToolResult probe_engine(const std::string& engine) {
  // `docker version` fails without a daemon. Podman has none, and only `info` shows that it can use its storage.
  return run_tool({engine, engine == "docker" ? "version" : "info"}, {.timeout = engine_timeout});
}

bool is_offline() {
  const char* const value = std::getenv(offline_variable);
  return value != nullptr && *value != '\0' && std::string_view(value) != "0";
}

bool is_available_locally(const Reference& reference) {
  return std::ranges::any_of(engine_programs,
                             [&](const char* engine) { return local_image_id(engine, reference).succeeded; }) ||
         recorded_image(ImageCache(), pulled_key(reference));
}

ContainerImage fetch_image(const Reference& reference) { return Fetch(reference).run(); }

}  // namespace orrery::programs::image_store
