// Only what the service sets is written to the scenario. The rest is read from the image in every run, so the scenario
// stays valid when the image is rebuilt.
#include "tools/intercept/compose/container_node.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include "sim/language/text_values.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/shell_words.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;

constexpr Duration least_port_timeout = std::chrono::seconds(5);

std::string container_line(const std::vector<std::string>& words) {
  std::string line;
  for (const std::string& word : words) line.append(line.empty() ? "" : " ").append(quoted_word(word));
  return line.empty() ? "''" : line;
}

std::string ready_line(const std::vector<std::string>& check) {
  if (check.empty()) return "none";
  // A shell reads the line anyway. Quoting is needed only to protect what looks like a placeholder.
  const bool is_script = check.size() == 3 && check[0] == "/bin/sh" && check[1] == "-c";
  return is_script && !check[2].contains('{') ? check[2] : container_line(check);
}

/// Relative to `{cwd}`, so that the project can move, unless the two have only the root in common.
std::string portable_path(const fs::path& path, const fs::path& here) {
  const auto shared = std::distance(path.begin(), std::ranges::mismatch(path, here).in1);
  if (shared < 2) return path.string();
  return path == here ? "{cwd}" : "{cwd}/" + path.lexically_relative(here).generic_string();
}

bool is_missing_bind(const Mount& mount) {
  std::error_code ignored;
  return mount.type == Mount::Type::bind && !fs::exists(mount.source, ignored);
}

std::string volume_source(const Mount& mount, const fs::path& here) {
  if (mount.type == Mount::Type::tmpfs) return "tmpfs";
  if (mount.type == Mount::Type::bind && !is_missing_bind(mount)) return portable_path(mount.source, here);
  std::string name = mount.source == "tmpfs" ? "tmpfs-volume" : mount.source;
  if (mount.type == Mount::Type::bind) name = "host/" + fs::path(name).lexically_relative(here).generic_string();
  std::ranges::replace_if(
      name, [](char letter) { return letter == '/' || letter == ':' || letter == '~'; }, '.');
  return name;
}

/// The ports that an image exposes are those of its own program, not of a client or a job that uses the same image.
bool runs_program_of_image(const Service& written, const programs::ImageConfig& image) {
  const Service service = written.resolved();
  if (!service.entrypoint && !service.command) return true;
  if (service.entrypoint.value_or(image.entrypoint) != image.entrypoint) return false;
  if (!service.command || service.command->empty()) return true;
  const std::string& first = service.command->front();
  const bool has_only_options = image.command.size() == 1 || (image.command.size() > 1 && image.command[1][0] == '-');
  return first.starts_with('-') || *service.command == image.command || (has_only_options && first == image.command[0]);
}

void add_mount_unless_taken(Service& service, Mount mount) {
  if (std::ranges::count(service.mounts, mount.inside, &Mount::inside) == 0) service.mounts.push_back(std::move(mount));
}

void inherit_volumes(Service& service, std::vector<Service>& services, const ServiceImages& service_images) {
  for (const auto& [name, is_read_only] : std::exchange(service.volumes_from, {})) {
    const auto other = std::ranges::find(services, name, &Service::name);
    if (other == services.end()) continue;
    inherit_volumes(*other, services, service_images);
    if (const auto image = service_images.find(name); image != service_images.end() && image->second.loaded)
      for (const std::string& path : image->second.loaded->config.volumes) add_mount_unless_taken(*other, {path});
    for (Mount& mount : other->mounts) {
      if (mount.type == Mount::Type::tmpfs || mount.is_secret_or_config) continue;
      if (mount.source.empty()) mount.source = name + mount.inside;
      add_mount_unless_taken(service, {mount.inside, mount.type, mount.source, mount.is_read_only || is_read_only});
    }
  }
}

}  // namespace

void apply_volumes_from(std::vector<Service>& services, const ServiceImages& service_images) {
  for (Service& service : services) inherit_volumes(service, services, service_images);
}

std::vector<std::string> container_words(const Service& service, const programs::ImageConfig& image) {
  std::vector<std::string> words = service.entrypoint.value_or(image.entrypoint);
  if (service.command || !service.entrypoint)
    std::ranges::copy(service.command.value_or(image.command), std::back_inserter(words));
  return words;
}

void configure_container(const Service& service, const ServiceImage& image, const fs::path& here, ProgramNode& node,
                         std::vector<LeftOut>& left_out) {
  const programs::ImageConfig& config = image.loaded->config;
  if (container_words(service, config).empty())
    throw BadInput(fmt::format("{}: expected a `command`, because the image {} has none", service.name, image.source));
  node.image = image.source;
  if (service.command) node.command = container_line(*service.command);
  if (service.health_check) node.ready = ready_line(*service.health_check);
  node.has_health_check = !service.health_check.value_or(config.health_check).empty();
  node.ports = service.ports;
  if (runs_program_of_image(service, config)) std::ranges::copy(config.tcp_ports, std::back_inserter(node.ports));

  trace::Json& options = node.options;
  if (service.entrypoint) options["entrypoint"] = container_line(*service.entrypoint);
  if (!service.working_dir.empty()) options["workdir"] = service.working_dir;
  if (!service.user.empty()) options["user"] = service.user;
  // Compose first runs a check after its interval. Until then, it cannot pass on a database's temporary server.
  if (!service.port_timeout.empty() && runs_program_of_image(service, config) && !config.tcp_ports.empty())
    options["port_timeout"] = print_duration(std::max(sim::parse_duration(service.port_timeout), least_port_timeout));
  if (service.has_init) options["init"] = true;
  for (const auto& [name, value] : service.environment) options["environment"][name] = value;
  for (const Mount& mount : service.mounts) {
    if (mount.type == Mount::Type::content)
      options["files"][mount.inside] = mount.source;
    else if (mount.inside != "/dev/shm")  // every node has one
      options["volumes"][mount.inside] = volume_source(mount, here) + (mount.is_read_only ? ":ro" : "");
    if (is_missing_bind(mount))
      leave_out(left_out, fmt::format("`{}`", portable_path(mount.source, here)), service.name,
                "it does not exist, so a new volume is mounted instead");
  }
}

}  // namespace orrery::tools
