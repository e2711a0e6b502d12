// The commands and options follow the images' documentation on Docker Hub and quay.io.
#include "tools/intercept/compose/images.hpp"

#include <algorithm>
#include <array>
#include <filesystem>

#include "tools/base/input/shell_words.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;

constexpr std::array images = std::to_array<Image>({
    {"etcd", "etcd", ""},
    {"memcached", "memcached", "-u root", false, "MEMCACHED_"},
    {"nginx", "nginx", "-p . -c nginx.conf -e stderr -g 'daemon off;'", false, "NGINX_"},
    {"node", "node", "", true},
    {"python", "python3", "", true},
    {"redis", "redis-server", "--protected-mode no", false, "REDIS_"},
    {"valkey", "valkey-server", "--protected-mode no", false, "VALKEY_"},
    {"zookeeper",
     "java -XX:-UsePerfData -cp /usr/share/java/zookeeper.jar org.apache.zookeeper.server.quorum.QuorumPeerMain "
     "zoo.cfg",
     "", false, "ZOO_"},
});

std::string last_component(const fs::path& path) { return path.filename().string(); }

}  // namespace

const Image* known_image(std::string_view name) {
  name = name.substr(0, name.find('@'));
  name.remove_prefix(name.rfind('/') + 1);
  name = name.substr(0, name.find(':'));
  const auto* const found =
      std::find_if(images.begin(), images.end(), [&](const Image& each) { return each.name == name; });
  return found == images.end() ? nullptr : found;
}

std::vector<std::string> words_of(const Service& service) {
  const Image* const image = known_image(service.image);
  const std::vector<std::string> usual = image == nullptr ? std::vector<std::string>() : words_in(image->command);
  std::vector<std::string> words = service.entrypoint.value_or(std::vector<std::string>());
  // The entrypoint script of an image just runs its arguments.
  if (!words.empty() && last_component(words.front()) == "docker-entrypoint.sh") words.clear();
  const bool has_program = !words.empty();
  if (service.command) words.insert(words.end(), service.command->begin(), service.command->end());
  const bool are_options = !words.empty() && (words.front().starts_with('-') || words.front().ends_with(".conf"));
  if (image != nullptr && !has_program && (are_options || (words.empty() && !image->is_interpreter)))
    words.insert(words.begin(), usual.begin(), usual.end());
  if (words.empty() || words.front().starts_with('-')) return {};  // options for an entry point that is not known
  std::string& program = words.front();
  // The image's path to the program does not exist on this machine.
  if (program.starts_with('/') && !fs::exists(program) &&
      last_component(fs::path(program).parent_path()).ends_with("bin"))
    program = last_component(program);
  if (program == "python") program = "python3";
  const std::vector<std::string> options = image == nullptr ? usual : words_in(image->options);
  if (!options.empty() && program == usual.front() &&
      std::find(words.begin(), words.end(), options.front()) == words.end())
    words.insert(words.end(), options.begin(), options.end());
  return words;
}

std::vector<std::string> variables_for_entry_point(const Service& service) {
  const Image* const image = known_image(service.image);
  if (image == nullptr || service.entrypoint || service.command) return {};
  if (image->bitnami_prefix.empty() || service.image.find("bitnami") == std::string::npos) return {};
  std::vector<std::string> names;
  for (const auto& [name, value] : service.environment)
    if (name.starts_with(image->bitnami_prefix)) names.push_back(name);
  return names;
}

std::uint32_t seconds_to_answer(const std::vector<std::string>& call) {
  const bool elects = std::any_of(call.begin(), call.end(), [&](const std::string& word) {
    return (word == "etcd" && &word == &call.front()) || word.starts_with("org.apache.zookeeper.");
  });
  return elects ? 3 : 1;
}

}  // namespace orrery::tools
