// A node's name may have only letters, digits and _, so a service keeps its own name as an alias.
#include "tools/intercept/compose/nodes.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "sim/scenario/reader.hpp"
#include "sim/scenario/vocabulary.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/intercept/compose/container_node.hpp"
#include "tools/intercept/compose/host_node.hpp"
#include "tools/intercept/compose/outline.hpp"

namespace orrery::tools {
namespace {

std::string name_for(const std::string& service, std::set<std::string>& taken) {
  constexpr std::string_view names_of_the_system = "leader candidate follower setup drivers final Segment Datagram";
  std::string name = service;
  for (char& letter : name)
    if (!scenario::is_name(std::string{'_', letter})) letter = '_';
  if (!scenario::is_name(name)) name = "_" + name;
  while (scenario::is_reserved(name) || sim::has_word(names_of_the_system, name) || !taken.insert(name).second)
    name += '_';
  return name;
}

/// The nodes of each service. Services with valid names come first, so that no other takes their names.
std::map<std::string, std::vector<std::string>> node_names_of(const std::vector<Service>& services) {
  std::map<std::string, std::vector<std::string>> names;
  std::set<std::string> taken;
  for (const bool is_valid : {true, false})
    for (const Service& service : services)
      if (scenario::is_name(service.name) == is_valid) names[service.name] = {name_for(service.name, taken)};
  for (const Service& service : services)
    for (std::uint32_t i = 2; i <= service.replicas; ++i)
      names[service.name].push_back(name_for(fmt::format("{}_{}", service.name, i), taken));
  return names;
}

class Nodes {
 public:
  Nodes(Compose compose, const NodeRequest& request)
      : request_(request), services_(std::move(compose.services)), names_(node_names_of(services_)) {
    result_.left_out = std::move(compose.left_out);
    result_.references = std::move(compose.references);
    for (const Service& service : services_) {
      const std::string& name = names_.at(service.name).front();
      host_names_.push_back({service.name, name});
      if (!service.hostname.empty()) host_names_.push_back({service.hostname, name});
      for (const std::string& alias : service.aliases)
        if (!alias.empty()) host_names_.push_back({alias, name});
    }
  }

  ProgramNodes run() {
    std::vector<Service> kept = services_;
    std::erase_if(kept, [this](const Service& service) { return is_replaced(service); });
    refuse_obstacles(kept);
    images_ = get_service_images(kept, request_.images, result_.left_out);
    apply_volumes_from(services_, images_);
    for (const Service& service : services_) add(service);
    if (!refused_.empty()) refuse_missing_images();
    return std::move(result_);
  }

 private:
  [[nodiscard]] bool is_replaced(const Service& service) const {
    return sim::contains(request_.replaced, names_.at(service.name).front());
  }

  static void refuse_obstacles(const std::vector<Service>& services) {
    std::string reasons;
    std::string options;
    for (const Service& service : services) {
      for (const std::string& obstacle : service.obstacles)
        reasons += fmt::format("\n  {}: {}", service.name, obstacle);
      if (!service.obstacles.empty()) options += " --without " + shell_word(service.name);
    }
    if (reasons.empty()) return;
    throw BadInput(fmt::format(
        "these services cannot be simulated:{}\nChange that in an override file and add -f FILE, or skip them:\n {}",
        reasons, options));
  }

  [[noreturn]] void refuse_missing_images() const {
    std::string text = "these services cannot run without their images:";
    std::set<std::string> reasons;
    std::set<std::string> commands;
    std::set<std::string> options;
    for (const auto& [service, why] : refused_) text += fmt::format("\n  {}: {}", service, why);
    for (const auto& [service, image] : images_) {  // all of them, so that one visit to the other machine is enough
      if (image.option.empty()) continue;
      reasons.insert(image.why_not);
      commands.insert(image.save_command);
      options.insert(image.option);
    }
    if (!options.empty())
      text += fmt::format(
          "\nThe images are not available:\n  {}\nGet them on a machine with Docker, without the pull if you build one "
          "yourself:\n  {}\nThen add:\n  {}",
          fmt::join(reasons, "\n  "), fmt::join(commands, "\n  "), fmt::join(options, " "));
    const std::string& first = refused_.front().first;
    throw BadInput(
        fmt::format("{}\nYou can also replace a service with --programs '{}=COMMAND', or skip it with --without {}",
                    text, names_.at(first).front(), shell_word(first)));
  }

  [[nodiscard]] ProgramNode named_node(const Service& service) const {
    const std::vector<std::string>& names = names_.at(service.name);
    ProgramNode node{fmt::format("{}", fmt::join(names, ", ")), "", ProgramNode::Role::server, false, service.name};
    std::set<std::string> aliases(service.aliases.begin(), service.aliases.end());
    aliases.insert(service.name);
    if (names.size() == 1) {
      if (!service.container_prefix.empty()) aliases.insert(service.container_prefix + "-1");
      aliases.erase(names.front());
    }
    if (!aliases.empty()) node.aliases.emplace_back(node.names, fmt::format("{}", fmt::join(aliases, ", ")));
    for (std::size_t i = 0; names.size() > 1 && i < names.size(); ++i)
      node.aliases.emplace_back(names[i], fmt::format("{}-{}", service.container_prefix, i + 1));
    for (const Dependency& other : service.after)
      for (const std::string& name : names_.at(other.service)) node.after.push_back({name, other.condition});
    for (const auto& [option, value] : {std::pair{"hostname", &service.hostname},
                                        {"ready_timeout", &service.ready_timeout},
                                        {"restart", &service.restart},
                                        {"stop_signal", &service.stop_signal},
                                        {"stop_timeout", &service.stop_timeout}})
      if (!value->empty()) node.options[option] = *value;
    return node;
  }

  void add(const Service& service) {
    ProgramNode& node = result_.nodes.emplace_back(named_node(service));
    if (is_replaced(service)) return;
    const ServiceImage& image = images_[service.name];
    if (!image.loaded) return add_on_host(service, image, node);
    configure_container(service, image, request_.here, node, result_.left_out);
    node.outline = outline_of(service, container_words(service, image.loaded->config), host_names_);
    if (!image.build_command.empty()) result_.build_commands.insert(image.build_command);
  }

  void add_on_host(const Service& service, const ServiceImage& image, ProgramNode& node) {
    const HostService host = host_service(service, services_);
    const bool is_chosen = request_.images.only_overrides || service.image.empty();
    if (!host.obstacle.empty() || (!is_chosen && !host.differences.empty())) {
      refused_.emplace_back(service.name, host.obstacle.empty() ? host.differences.front() : host.obstacle);
      return;
    }
    for (const std::string& difference : host.differences)
      leave_out(result_.left_out, "without its image", service.name, difference);
    if (!is_chosen) {
      node.options["missing_image"] = image.save_command;
      leave_out(result_.left_out, "no image", service.name,
                fmt::format("this machine's programs run instead, and their versions may differ ({})", image.why_not));
    }
    configure_on_host(host, request_.here, node, result_);
    node.outline = outline_of(host.service, host.words, host_names_);
  }

  const NodeRequest& request_;
  std::vector<Service> services_;
  std::map<std::string, std::vector<std::string>> names_;
  std::vector<Replacement> host_names_;  // the node that each one stands for
  ServiceImages images_;
  Assignments refused_;  // services, and why they need their images
  ProgramNodes result_;
};

}  // namespace

ProgramNodes nodes_of(Compose compose, const NodeRequest& request) { return Nodes(std::move(compose), request).run(); }

}  // namespace orrery::tools
