// The commands and options follow the images' documentation on Docker Hub and quay.io.
#include "tools/intercept/compose/images.hpp"

#include <algorithm>
#include <array>
#include <filesystem>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "tools/base/input/shell_words.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;

constexpr std::array images = std::to_array<Image>({
    {"etcd", "etcd", "", false, "ETCD_ROOT_"},
    {"memcached", "memcached", "-u root", false, "MEMCACHED_"},
    {"nginx", "nginx", "-p . -c nginx.conf -e stderr -g 'daemon off;'", false, "NGINX_", 80},
    {"node", "node", "", true},
    {"python", "python3", "", true},
    {"redis", "redis-server", "--protected-mode no", false, "REDIS_"},
    {"valkey", "valkey-server", "--protected-mode no", false, "VALKEY_"},
    {"zookeeper",
     "java -XX:-UsePerfData -cp /usr/share/java/zookeeper.jar org.apache.zookeeper.server.quorum.QuorumPeerMain "
     "zoo.cfg",
     "", false, "ZOO_", 2181},
});

std::string last_component(const fs::path& path) { return path.filename().string(); }

bool is_from_bitnami(const Service& service) { return service.image.contains("bitnami"); }

bool is_read_by_entry_point(const Service& service, const std::string& variable) {
  const Image* const image = known_image(service.image);
  // By convention such variables are named after the image: POSTGRES_DB, MONGO_INITDB_DATABASE.
  if (image == nullptr)
    return sim::lower_case(variable).starts_with(fmt::format("{}_", short_image_name(service.image)));
  if (service.command || image->bitnami_prefix.empty() || !variable.starts_with(image->bitnami_prefix)) return false;
  return is_from_bitnami(service) ||
         (image->name == "zookeeper" && variable != "ZOO_MY_ID" && variable != "ZOO_SERVERS");
}

}  // namespace

std::string_view short_image_name(std::string_view reference) {
  reference = reference.substr(0, reference.find('@'));
  reference.remove_prefix(reference.rfind('/') + 1);
  return reference.substr(0, reference.find(':'));
}

const Image* known_image(std::string_view name) {
  name = short_image_name(name);
  const auto* const found =
      std::find_if(images.begin(), images.end(), [&](const Image& each) { return each.name == name; });
  return found == images.end() ? nullptr : found;
}

std::vector<std::string> words_of(const Service& service) {
  const Image* const image = known_image(service.image);
  const std::vector<std::string> usual = image == nullptr ? std::vector<std::string>() : words_in(image->command);
  std::vector<std::string> words = service.entrypoint.value_or(std::vector<std::string>());
  // The entrypoint script of an image just runs its arguments.
  const auto is_entry_point = [](const std::string& path) { return last_component(path) == "docker-entrypoint.sh"; };
  const bool is_own_script = service.build || std::ranges::any_of(service.mounts, is_entry_point, &Mount::inside);
  if (!words.empty() && is_entry_point(words.front()) && !is_own_script) words.erase(words.begin());
  const bool has_program = !words.empty();
  if (service.command) words.insert(words.end(), service.command->begin(), service.command->end());
  const std::string first = words.empty() ? "" : service.references->variables().in_text(words.front());
  const bool are_options = first.starts_with('-') || first.ends_with(".conf");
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
  // nginx rejects a directive that is given twice.
  if (program == "nginx" && !options.empty() && words.size() == 3 && words[2] == options.back()) words.resize(1);
  if (!options.empty() && words.front() == usual.front() &&
      std::find(words.begin(), words.end(), options.front()) == words.end())
    words.insert(words.end(), options.begin(), options.end());
  return words;
}

std::string need_for_entry_point(const Service& service) {
  if (service.entrypoint || service.image.empty()) return "";
  std::vector<std::string> names;
  for (const auto& [name, value] : service.environment)
    if (is_read_by_entry_point(service, name)) names.push_back(name);
  if (!names.empty()) return fmt::format("only the scripts in its image read {}", fmt::join(names, ", "));
  const std::string_view name = short_image_name(service.image);
  const bool listens_elsewhere =
      name == "nginx" || (name == "etcd" && service.variable("ETCD_LISTEN_CLIENT_URLS").empty());
  return is_from_bitnami(service) && !service.command && listens_elsewhere ? "its image decides where it listens" : "";
}

std::uint32_t seconds_to_answer(const std::vector<std::string>& call) {
  const bool elects = std::any_of(call.begin(), call.end(), [&](const std::string& word) {
    return (word == "etcd" && &word == &call.front()) || word.starts_with("org.apache.zookeeper.");
  });
  return elects ? 3 : 1;
}

}  // namespace orrery::tools
