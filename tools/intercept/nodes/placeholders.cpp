// Commands and files get the same placeholders.
#include "tools/intercept/nodes/placeholders.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/base/input/host.hpp"
#include "tools/intercept/containers/volumes.hpp"
#include "tools/intercept/linux/fs/command_links.hpp"
#include "tools/intercept/linux/net/addresses.hpp"
#include "tools/intercept/nodes/service_options.hpp"

namespace orrery::programs {
namespace {

/// Leaves `${node}` alone, which is a reference for a shell or a template.
std::string filled_in_variable(const std::string& value, const Config& config, NodeId self) {
  const std::size_t reference = value.find("${");
  if (reference == std::string::npos) return filled_in(value, config, self);
  return filled_in(value.substr(0, reference), config, self) + "${" +
         filled_in_variable(value.substr(reference + 2), config, self);
}

/// Programs inherit nothing of Orrery's environment. A container's variables are literal, as in a Compose file.
std::vector<std::string> environment_of(const Config& config, NodeId self, const Container* container) {
  std::vector<std::string> variables{"PATH=" + node_search_path(), "LANG=C.UTF-8", "TZ=UTC"};
  if (container != nullptr) variables.clear();
  variables.insert(variables.end(), {"PYTHONHASHSEED=0", "PYTHONDONTWRITEBYTECODE=1", "PYTHONUNBUFFERED=1",
                                     "OPENSSL_ia32cap=~0x4000000000000000:~0x40000",  // no RDRAND, RDSEED
                                     "GODEBUG="});
  // Runners report each test, take no result from a cache, and skip work that would be repeated in every round.
  if (config.plans.at(self).kind == NodeKind::suite)
    variables.insert(variables.end(), {filled_in("PYTEST_ADDOPTS=--junitxml={junit} --tb=native", config, self),
                                       "GOFLAGS=-count=1 -v -vet=off"});
  if (container != nullptr)
    for (const std::string& variable : container->environment) set_variable(variables, variable);
  for (const auto& [name, value] : config.own.at(self).environment)
    set_variable(
        variables,
        fmt::format("{}={}", name,
                    config.variables.in_text(container != nullptr ? value : filled_in_variable(value, config, self))));
  for (std::string& variable : variables)  // no signals between threads
    if (variable.starts_with("GODEBUG="))
      variable += variable.ends_with('=') ? "asyncpreemptoff=1" : ",asyncpreemptoff=1";
  return variables;
}

/// A node with an image names the host's directories only to mount them, which takes their real paths.
std::string with_directories(std::string text, bool has_image) {
  if (!text.contains("{cwd}") && !text.contains("{drivers}")) return text;
  const FixedPaths paths;
  const auto seen = [&](const std::string& real) { return has_image ? real : paths.fixed(real); };
  text = sim::replaced(std::move(text), "{cwd}/..", tools::project_directory() + "/..");
  text = sim::replaced(std::move(text), "{cwd}", seen(tools::project_directory()));
  return sim::replaced(std::move(text), "{drivers}", seen(tools::drivers_directory()));
}

}  // namespace

std::string filled_in(std::string text, const Config& config, NodeId self) {
  text = sim::replaced(std::move(text), "{node}", config.names[self.value]);
  text = sim::replaced(std::move(text), "{ip}", config.addresses->of(self).text());
  if (config.plans.at(self).kind != NodeKind::server)
    text = sim::replaced(std::move(text), "{junit}", "/node/" + junit_file_of(config, self));
  text = with_directories(std::move(text), !config.plans.at(self).image.empty());
  for (std::uint32_t i = 0; i < config.names.size(); ++i)
    text = sim::replaced(std::move(text), fmt::format("{{ip:{}}}", config.names[i]), config.addresses->of({i}).text());
  return text;
}

std::string junit_file_of(const Config& config, NodeId self) { return config.names[self.value] + ".junit.xml"; }

const std::string& host_name_of(const Config& config, NodeId self) {
  const std::string& given = config.own.at(self).hostname;
  return given.empty() ? config.names[self.value] : given;
}

void set_variable(std::vector<std::string>& environment, const std::string& variable) {
  const std::string name = variable.substr(0, variable.find('=')) + "=";
  const auto found = std::ranges::find_if(environment, [&](const std::string& each) { return each.starts_with(name); });
  if (found == environment.end())
    environment.push_back(variable);
  else
    *found = variable;
}

Places places_of(const Config& config, NodeId self, Folders& folders, const std::string& name,
                 const std::string& home) {
  if (config.containers.contains(self)) return container_places(config, self, folders, name, home);
  Places places = folders.of(name, home);
  if (const auto user = config.users.find(self); user != config.users.end())
    places.home_owner = {user->second.user, user->second.group};
  return places;
}

Hosts hosts_of(const Config& config) {
  const auto affects_lookups = [](const MachineFault& each) { return each.new_address || is_dns_fault(each); };
  return {config.names, host_aliases(config), config.addresses, std::ranges::any_of(config.faults, affects_lookups)};
}

Surroundings surroundings_of(const Config& config, NodeId self, std::uint64_t seed) {
  return {.name = config.names[self.value],
          .self = self,
          .hosts = hosts_of(config),
          .seed = seed,
          .host_name = host_name_of(config, self),
          .secrets = config.variables.secrets()};
}

Command command_of(const Config& config, NodeId self, const std::string& line, const Places& places) {
  const auto user = config.users.find(self);
  const auto found = config.containers.find(self);
  const std::shared_ptr<const Container> container = found == config.containers.end() ? nullptr : found->second;
  return {config.variables.in_command(line),
          places,
          environment_of(config, self, container.get()),
          config.talks,
          config.limits,
          user == config.users.end() ? std::nullopt : std::optional(user->second),
          host_name_of(config, self),
          config.addresses->of(self).text(),
          container};
}

void create_initial_files(const Config& config, NodeId self, const std::string& home) {
  for (const auto& [file, text] : config.own.at(self).files) {
    if (file.starts_with('/')) continue;  // it is mounted in the node's image
    const std::filesystem::path path = std::filesystem::path(home) / file;
    std::error_code failed;
    if (exists(symlink_status(path, failed))) continue;  // the node may have modified it
    std::filesystem::create_directories(path.parent_path(), failed);
    std::ofstream(path) << config.variables.in_text(filled_in(text, config, self));
  }
}

}  // namespace orrery::programs
