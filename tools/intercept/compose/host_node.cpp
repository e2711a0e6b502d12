// Nothing is mounted. In the command and its environment, a container's paths become paths on this machine or in the
// node's own directory, so a program that has such a path built in does not find its file.
#include "tools/intercept/compose/host_node.hpp"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "tools/base/input/needed_programs.hpp"
#include "tools/base/input/shell_words.hpp"
#include "tools/intercept/compose/dockerfile.hpp"
#include "tools/intercept/compose/image_files.hpp"
#include "tools/intercept/compose/images.hpp"
#include "tools/intercept/compose/long_syntax.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;

/// A local path, quoted for the shell that runs a node's command.
std::string place_of(const fs::path& path, const fs::path& here) {
  std::string below = fs::absolute(path).lexically_normal().lexically_relative(here).generic_string();
  if (below.ends_with('/')) below.pop_back();
  if (below == ".") return "'{cwd}'";
  const std::string word = quoted_word(below);
  return word == below ? fmt::format("'{{cwd}}/{}'", below) : fmt::format("'{{cwd}}/'{}", word);
}

/// Maps a path in a container to a path in the node's own directory.
std::string own_place(const std::string& inside) { return quoted_word(fs::path(inside).relative_path().string()); }

/// The local equivalents of a service's paths, and its working directory if that is not the node's own.
struct Surroundings {
  std::vector<Replacement> replacements;
  std::string folder;
};

Surroundings surroundings_of(const Service& service, const fs::path& here) {
  Surroundings result;
  for (const Mount& mount : service.mounts)
    if (mount.type == Mount::Type::bind) result.replacements.push_back({mount.inside, place_of(mount.source, here)});
  const std::string folder = quoted_word(service.working_dir, result.replacements);
  if (!service.working_dir.empty() && folder != quoted_word(service.working_dir)) {
    result.folder = folder;
  } else if (service.build) {
    result.folder = place_of(service.build->context, here);
    if (!service.working_dir.empty()) result.replacements.push_back({service.working_dir, result.folder});
  }
  // The node's directory has a different path in every run, so a program that logs it would be nondeterministic. Only
  // programs that start in another directory are given that path.
  for (const Mount& mount : service.mounts)
    if (mount.type != Mount::Type::bind)
      result.replacements.push_back(
          {mount.inside, (result.folder.empty() ? "" : "\"$PWD\"/") + own_place(mount.inside)});
  return result;
}

std::string host_call(const Service& service, const std::vector<std::string>& words, const Surroundings& around) {
  std::string call = around.folder.empty() ? "" : " -C " + around.folder;
  for (const auto& [name, value] : service.environment)
    call += " " + quoted_word(fmt::format("{}={}", name, value), around.replacements);
  if (!call.empty()) call = " env" + call;
  for (const std::string& word : words) call += " " + quoted_word(word, around.replacements);
  return "exec" + call;
}

bool is_mounted_path(const std::string& path, const Service& service) {
  return quoted_word(path, surroundings_of(service, "/").replacements) != quoted_word(path);
}

/// A variable whose value is nothing but a path in a mount, or its URL, must be rewritten like any such path.
void write_out_mounted_paths(Service& service) {
  ScenarioVariables paths;
  for (const auto& [name, value] : service.references->variables().values())
    if (value.find_first_of("@?= \n") == std::string::npos && is_mounted_path(value, service)) paths.set(name, value);
  for (auto* const words : {&service.entrypoint, &service.command, &service.health_check})
    if (*words)
      for (std::string& word : **words) word = paths.in_text(word);
  for (auto& [name, value] : service.environment) value = paths.in_text(value);
}

/// The well-known server that the service starts; null if it runs another program.
const Image* started_server(const HostService& host) {
  const Image* const image = known_image(host.service.image);
  const bool starts_it = image != nullptr && !image->is_interpreter && !host.words.empty() &&
                         host.words.front() == words_in(image->command).front();
  return starts_it ? image : nullptr;
}

std::string host_obstacle(const HostService& host) {
  const Service& service = host.service;
  if (service.build && is_remote_context(service.build->context)) return "its sources are not on this machine";
  if (host.words.empty())
    return service.image.empty() ? "it has no `image`, `build` or `command`" : "its command is defined in its image";
  const std::string& program = host.words.front();
  if (std::error_code ignored;
      program.starts_with('/') && !fs::exists(program, ignored) && !is_mounted_path(program, service))
    return fmt::format("{} exists only in its image", program);
  return started_server(host) == nullptr ? "" : need_for_entry_point(service);
}

bool shares_volume(const Service& service, const Mount& mount, const std::vector<Service>& all) {
  if (mount.type != Mount::Type::volume || mount.source.empty()) return false;
  return service.replicas > 1 || std::ranges::any_of(all, [&](const Service& other) {
           return other.name != service.name && std::ranges::count(other.mounts, mount.source, &Mount::source) > 0;
         });
}

void add_mount_differences(HostService& host, const std::vector<Service>& all) {
  const Image* const server = started_server(host);
  for (const Mount& mount : host.service.mounts) {
    if (shares_volume(host.service, mount, all))
      host.differences.push_back(fmt::format("the volume {} would not be shared", mount.source));
    const bool is_for_nginx = server != nullptr && server->name == "nginx" && mount.type == Mount::Type::bind;
    if (host.service.mentions(mount.inside) || (is_for_nginx && is_path_known_to_nginx(mount.inside))) continue;
    if (mount.is_secret_or_config || mount.inside.starts_with("/docker-entrypoint") ||
        (is_for_nginx && !mount.inside.starts_with("/var/log")))
      host.differences.push_back(fmt::format("{} would be missing", mount.inside));
  }
}

bool can_run_check_on_host(const std::vector<std::string>& check, const Service& service) {
  std::string line;
  for (const std::string& word : check) line += " " + quoted_word(word);
  return std::ranges::all_of(calls_in(line), [&](const std::vector<std::string>& call) {
    return call.front() == "exit" || !installed_program(call.front()).empty() || is_mounted_path(call.front(), service);
  });
}

void note_container_settings(const Service& service, std::vector<LeftOut>& left_out) {
  if (!service.user.empty()) leave_out(left_out, "`user`", service.name, "without an image, programs run as nobody");
  if (!service.mounts.empty())
    leave_out(left_out, "paths", service.name,
              "without an image nothing is mounted or copied; paths in the command and its variables are rewritten");
}

}  // namespace

HostService host_service(const Service& service, const std::vector<Service>& all) {
  HostService host{service};
  for (const std::string& step : add_dockerfile(host.service))
    host.differences.push_back(fmt::format("the result of `{}` in its Dockerfile would be missing", step));
  write_out_mounted_paths(host.service);
  host.words = words_of(host.service);
  host.obstacle = host_obstacle(host);
  if (std::string need = need_for_entry_point(host.service); !need.empty()) host.differences.push_back(std::move(need));
  add_mount_differences(host, all);
  return host;
}

void configure_on_host(const HostService& host, const fs::path& here, ProgramNode& node, ProgramNodes& project) {
  const Service& service = host.service;
  Surroundings around = surroundings_of(service, here);
  const Image* const server = started_server(host);
  const std::string configuration = server == nullptr ? "" : image_file(server->name, service, around.replacements);
  if (!configuration.empty()) around.folder.clear();  // it is written to the node's directory
  const std::string call = host_call(service, host.words, around);
  for (const Mount& mount : service.mounts)
    if (mount.type == Mount::Type::bind)
      project.sources.insert(mount.source);
    else if (mount.type == Mount::Type::content)
      node.options["files"][mount.inside.substr(1)] = mount.source;
    else if (call.contains(own_place(mount.inside)))
      node.command += fmt::format("mkdir -p {}; ", own_place(mount.inside));
  node.command += configuration + call;
  if (service.build) project.sources.insert(service.build->context);
  node.ports = service.ports;
  if (node.ports.empty() && server != nullptr && server->port != 0) node.ports = {server->port};
  note_container_settings(service, project.left_out);

  if (!service.health_check || service.health_check->empty()) return;
  node.has_health_check = can_run_check_on_host(service.references->resolved(*service.health_check), service);
  if (node.has_health_check)
    node.ready = host_call(service, *service.health_check, around);
  else
    leave_out(project.left_out, "`healthcheck`", service.name,
              "its program is not installed, so the node is ready once it listens on a port");
}

}  // namespace orrery::tools
