// Redis can be configured by options, by a file, or by the variables of an image's scripts. All three become options
// here, because a replica or a cache that is taken for a durable primary would violate linearizability.
#include "tools/intercept/compose/outline.hpp"

#include <algorithm>
#include <filesystem>
#include <iterator>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/base/input/cells.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/intercept/compose/images.hpp"

namespace orrery::tools {
namespace {

/// Empty unless the file is mounted in the container. The text of a secret or private file is declared as a variable,
/// which keeps it out of the scenario.
std::string mounted_text(const Service& service, const std::string& path, bool is_secret = false) {
  namespace fs = std::filesystem;
  for (const Mount& mount : service.mounts) {
    if (mount.type == Mount::Type::content && mount.inside == path) return mount.source;
    if (mount.type != Mount::Type::bind || !(path + "/").starts_with(mount.inside + "/")) continue;
    const fs::path file = mount.source + path.substr(mount.inside.size());
    std::string text = read_plain(file).text;
    if (std::error_code failed;
        is_secret || (status(file, failed).permissions() & fs::perms::others_read) == fs::perms::none)
      service.references->declare_file(file, text);
    return text;
  }
  return "";
}

std::vector<std::string> options_in_redis_file(std::string_view text) {
  constexpr std::string_view relevant = "appendfsync appendonly cluster-enabled port replicaof requirepass slaveof";
  std::vector<std::string> options;
  for (const std::string_view line : lines_of(text))
    if (const auto words = sim::words_in(line, " \t"); words.size() > 1 && sim::has_word(relevant, words[0]))
      options.insert(options.end(), {fmt::format("--{}", words[0]), unquoted(words[1])});
  return options;
}

/// The variables are those of Bitnami's images and of Redis Stack.
std::vector<std::string> options_in_redis_variables(const Service& service, const std::string& prefix) {
  const auto variable = [&](const char* name) { return service.variable(prefix + name); };
  std::vector<std::string> options;
  const auto add = [&options](const char* option, const std::string& value) {
    if (!value.empty()) options.insert(options.end(), {option, value});
  };
  const std::string flags = variable("ARGS") + " " + variable("EXTRA_FLAGS");
  for (const std::string_view word : sim::words_in(flags)) options.emplace_back(word);
  if (!service.image.contains("bitnami")) return options;
  add("--requirepass", variable("PASSWORD"));
  add("--requirepass", std::string(trimmed(mounted_text(service, variable("PASSWORD_FILE"), true))));
  add("--port", variable("PORT_NUMBER"));
  if (variable("REPLICATION_MODE") == "slave" || variable("REPLICATION_MODE") == "replica")
    add("--replicaof", variable("MASTER_HOST") + variable("PRIMARY_HOST"));
  return options;
}

/// Drops the entry point in front of a well-known server. Returns false if the words name none.
bool cut_to_known_server(std::vector<std::string>& words, const Service& service) {
  constexpr std::string_view servers = "etcd memcached redis-sentinel redis-server valkey-server";
  for (auto word = words.begin(); word != words.end() && !word->starts_with('-'); ++word) {
    const std::string program = std::filesystem::path(*word).filename().string();
    const bool may_be_host_name = word != words.begin() && known_image(service.image) == nullptr &&
                                  std::prev(word)->find("entrypoint") == std::string::npos;
    if (program.empty() || !sim::has_word(servers, program) || may_be_host_name) continue;
    *words.erase(words.begin(), word) = program;
    return true;
  }
  return false;
}

/// The server that the scripts of a well-known image start; empty if the image is another, or they are bypassed.
std::vector<std::string> server_behind_scripts(const Service& service) {
  if (service.command && !service.command->empty()) {
    const std::string& first = service.command->front();
    if (!first.starts_with('-') && !first.ends_with(".conf") && !first.ends_with("/run.sh")) return {};
  } else if (service.entrypoint) {
    return {};
  }
  const std::string_view name = short_image_name(service.image);
  if (name == "etcd" || name == "memcached") return {std::string(name)};
  if (name == "redis-sentinel" || name == "valkey-sentinel") return {"redis-sentinel"};
  if (name == "redis-cluster" || name == "valkey-cluster") return {"redis-server", "--cluster-enabled", "yes"};
  if (sim::has_word("dragonfly keydb redis redis-stack redis-stack-server redismod valkey", name))
    return {"redis-server"};
  return {};
}

std::vector<std::string> equivalent_call(const Service& service, std::vector<std::string> words) {
  if (!cut_to_known_server(words, service))
    if (const std::vector<std::string> server = server_behind_scripts(service); !server.empty()) {
      words.insert(words.begin(), server.begin(), server.end());
      for (const char* prefix : {"REDIS_", "VALKEY_"})
        std::ranges::copy(options_in_redis_variables(service, prefix), std::back_inserter(words));
    }
  if (words.size() > 1 && words.front().contains("entrypoint")) words.erase(words.begin());
  const auto file = std::ranges::find_if(words, [](const std::string& word) { return word.ends_with(".conf"); });
  if (file != words.end() && (words.front() == "redis-server" || words.front() == "valkey-server"))
    std::ranges::copy(options_in_redis_file(mounted_text(service, *file)), std::back_inserter(words));
  return words;
}

}  // namespace

std::string outline_of(const Service& written, std::vector<std::string> words,
                       std::span<const Replacement> host_names) {
  const Service service = written.resolved();
  words = equivalent_call(service, service.references->resolved(words));
  std::string line = "env";
  for (const auto& [name, value] : service.environment) line += " " + quoted_word(fmt::format("{}={}", name, value));
  std::string call;
  for (const std::string& word : words) call += " " + quoted_word(word);
  for (const Replacement& name : host_names)
    if (name.from != name.to && has_name(line + call, name.from)) line += " PEER=" + name.to;
  return line + call;
}

}  // namespace orrery::tools
