// As in Docker, a command replaces the image's CMD and follows its ENTRYPOINT, and a new entry point discards the CMD.
#include "tools/intercept/containers/container.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/input/shell_words.hpp"
#include "tools/intercept/containers/image_users.hpp"
#include "tools/intercept/containers/volumes.hpp"
#include "tools/intercept/linux/containers/image_paths.hpp"
#include "tools/intercept/nodes/config.hpp"
#include "tools/intercept/nodes/placeholders.hpp"

namespace orrery::programs {
namespace {

/// `''` stands for no words at all.
std::vector<std::string> words_of_option(const Config& config, NodeId node, const char* option,
                                         const std::string& text) {
  try {
    std::vector<std::string> words = tools::words_in(config.variables.in_command(filled_in(text, config, node)));
    if (words.size() == 1 && words.front().empty()) words.clear();
    return words;
  } catch (const tools::BadText& bad) {
    throw OptionError(option, fmt::format("{} has an image, and {}; write sh -c '...' if you need a shell",
                                          config.names[node.value], bad.what()));
  }
}

std::vector<std::string> container_arguments(const Config& config, NodeId node, const ImageConfig& image) {
  const Options& options = config.own.at(node);
  const bool keeps_entry_point = options.entrypoint.empty();
  std::vector<std::string> arguments =
      keeps_entry_point ? image.entrypoint : words_of_option(config, node, "entrypoint", options.entrypoint);
  std::ranges::copy(
      options.run.empty() && keeps_entry_point ? image.command : words_of_option(config, node, "run", options.run),
      std::back_inserter(arguments));
  return arguments;
}

/// Whether the arguments are the image's own, apart from the options of its program.
bool runs_own_program(const std::vector<std::string>& arguments, const ImageConfig& image) {
  const auto [given, entry_point] = std::ranges::mismatch(arguments, image.entrypoint);
  if (entry_point != image.entrypoint.end()) return false;
  if (std::equal(given, arguments.end(), image.command.begin(), image.command.end())) return true;
  if (given == arguments.end()) return false;
  return given->starts_with('-') || (image.command.size() == 1 && *given == image.command.front());
}

}  // namespace

void check_container_options(const Config& config, NodeId node) {
  const Options& options = config.own.at(node);
  const std::string& name = config.names[node.value];
  if (config.plans.at(node).image.empty()) {
    for (const auto& [option, is_set] : {std::pair{"entrypoint", !options.entrypoint.empty()},
                                         {"workdir", !options.workdir.empty()},
                                         {"volumes", !options.volumes.empty()},
                                         {"init", options.init}})
      if (is_set) throw OptionError(option, fmt::format("it applies only to nodes in \"images\", and {} is not", name));
    return;
  }
  words_of_option(config, node, "run", options.run);
  words_of_option(config, node, "entrypoint", options.entrypoint);
  if (!options.workdir.empty() && !options.workdir.starts_with('/'))
    throw OptionError("workdir", fmt::format("expected an absolute path for {}, found \"{}\"", name, options.workdir));
  static_cast<void>(volumes_of(config, node));
}

Container container_of(const Config& config, NodeId node) {
  const Options& options = config.own.at(node);
  const std::string& name = config.names[node.value];
  const std::string& source = config.plans.at(node).image;
  Container container{load_image(source)};
  const ContainerImage& image = *container.image;

  container.arguments = container_arguments(config, node, image.config);
  if (container.arguments.empty())
    throw tools::BadInput(
        fmt::format("{}: the image {} has no command, so give the node a command line in \"nodes\"", name, source));
  const std::string& user_name = options.user.empty() ? image.config.user : options.user;
  const std::optional<ImageUser> user =
      image_user(user_name, content_in_image(image, "/etc/passwd"), content_in_image(image, "/etc/group"));
  if (!user)
    throw tools::BadInput(fmt::format("{}: the user \"{}\" is not in /etc/passwd and /etc/group of the image {}", name,
                                      user_name, source));
  container.credentials = user->credentials;
  container.environment = {"PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
                           "HOSTNAME=" + host_name_of(config, node), "HOME=" + user->home};
  for (const std::string& variable : image.config.environment) set_variable(container.environment, variable);
  container.working_directory = options.workdir.empty() ? image.config.working_directory : options.workdir;
  if (!container.working_directory.starts_with('/')) container.working_directory.insert(0, "/");
  container.has_init = options.init;
  container.has_shell = exists_in_image(image, "/bin/sh");
  container.will_listen = !image.config.tcp_ports.empty() && runs_own_program(container.arguments, image.config);
  return container;
}

std::string line_for_arguments(const std::vector<std::string>& words) {
  std::string line;
  for (const std::string& word : words)
    line.append(line.empty() ? "" : " ").append(word.empty() ? "''" : tools::quoted_word(word));
  return line;
}

}  // namespace orrery::programs
