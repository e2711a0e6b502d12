// Container paths become paths on this machine or in the node's own directory, and service names become node names.
// Everything else in a command and its environment is unchanged.
#include "tools/intercept/compose/nodes.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/scenario/reader.hpp"
#include "sim/scenario/vocabulary.hpp"
#include "tools/base/input/shell_words.hpp"
#include "tools/intercept/compose/image_files.hpp"
#include "tools/intercept/compose/images.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;

/// The node name for a service: names in a scenario may contain only letters, digits and _.
std::string name_for(const std::string& service, std::set<std::string>& taken) {
  static const std::set<std::string, std::less<>> names_of_the_system{"leader", "candidate", "follower", "Segment"};
  std::string name = service;
  for (char& letter : name)
    if (!scenario::is_name(std::string{'_', letter})) letter = '_';
  if (!scenario::is_name(name)) name = "_" + name;
  while (scenario::is_reserved(name) || names_of_the_system.contains(name) || !taken.insert(name).second) name += '_';
  return name;
}

/// A local path, quoted for the shell that runs a node's command.
std::string place_of(const fs::path& path, const fs::path& here) {
  std::string below = fs::absolute(path).lexically_normal().lexically_relative(here).generic_string();
  if (below.ends_with('/')) below.pop_back();
  if (below == ".") return "'{cwd}'";
  const std::string word = quoted_word(below);
  return word == below ? fmt::format("'{{cwd}}/{}'", below) : fmt::format("'{{cwd}}/'{}", word);
}

/// Maps a path in a container to a path in the node's own directory.
std::string own_place(const std::string& inside) { return quoted_word(std::string_view(inside).substr(1)); }

/// The local equivalents of a service's paths and names, and its working directory if that is not the node's own.
struct Surroundings {
  std::vector<Replacement> replacements;
  std::string folder;
};

Surroundings surroundings_of(const Service& service, const std::vector<Replacement>& names, const fs::path& here) {
  Surroundings result{names, ""};
  for (const Mount& mount : service.mounts)
    if (!mount.outside.empty()) result.replacements.push_back({mount.inside, place_of(mount.outside, here)});
  const std::string folder = quoted_word(service.working_dir, result.replacements);
  if (!service.working_dir.empty() && folder != quoted_word(service.working_dir)) {
    result.folder = folder;
  } else if (service.built_from) {
    result.folder = place_of(*service.built_from, here);
    if (!service.working_dir.empty()) result.replacements.push_back({service.working_dir, result.folder});
  }
  // The node's directory has a different path in every run, so a program that logs it would be nondeterministic. Only
  // programs that start in another directory are given that path.
  for (const Mount& mount : service.mounts)
    if (mount.outside.empty())
      result.replacements.push_back(
          {mount.inside, (result.folder.empty() ? "" : "\"$PWD\"/") + own_place(mount.inside)});
  return result;
}

class Nodes {
 public:
  Nodes(Compose compose, const fs::path& here) : here_(here), services_(std::move(compose.services)) {
    result_.left_out = std::move(compose.left_out);
  }

  ProgramNodes run() {
    for (const Service& service : services_) {
      const std::string name = name_for(service.name, taken_);
      names_[service.name] = name;
      if (name == service.name) continue;
      renamed_.push_back({service.name, name});
      result_.left_out.push_back({fmt::format("`{}`", service.name),
                                  {},
                                  fmt::format("renamed to `{}`, also in commands and environment variables", name)});
    }
    for (const Service& service : services_) add(service);
    return std::move(result_);
  }

 private:
  /// Whether another service waits for this one to exit.
  [[nodiscard]] bool is_job(const Service& service) const {
    return std::any_of(services_.begin(), services_.end(), [&](const Service& each) {
      return std::any_of(each.after.begin(), each.after.end(),
                         [&](const Dependency& other) { return other.on_its_end && other.service == service.name; });
    });
  }

  void add(const Service& service) {
    const std::string& name = names_[service.name];
    const std::vector<std::string> words = words_of(service);
    const std::vector<std::string> unread = variables_for_entry_point(service);
    if (!unread.empty()) result_.unread_variables[name] = unread;
    if (words.empty() || !unread.empty() || is_in_image(words.front(), service)) {
      result_.without_command.push_back(name);
      return;
    }
    std::vector<std::string> names{name};
    for (std::uint32_t i = 2; i <= service.replicas; ++i)
      names.push_back(name_for(fmt::format("{}_{}", name, i), taken_));
    ProgramNode node{fmt::format("{}", fmt::join(names, ", ")), command(service, words), service.ports};
    for (const Dependency& other : service.after)
      if (const auto known = names_.find(other.service); known != names_.end()) node.waits_for.push_back(known->second);
    if (is_job(service)) node.role = ProgramNode::Role::setup;
    node.restarts = service.restarts;
    result_.nodes.push_back(std::move(node));
    if (service.built_from) result_.sources.insert(*service.built_from);
    for (const Mount& mount : service.mounts)
      if (!mount.outside.empty()) result_.sources.insert(mount.outside);
  }

  /// Whether the program is a file that exists only in the image.
  [[nodiscard]] bool is_in_image(const std::string& program, const Service& service) const {
    return program.starts_with('/') && !fs::exists(program) &&
           quoted_word(program, surroundings_of(service, {}, here_).replacements) == quoted_word(program);
  }

  std::string command(const Service& service, const std::vector<std::string>& words) {
    const auto [replacements, folder] = surroundings_of(service, renamed_, here_);
    std::string configuration;  // it is written to the node's directory, so the server has to start there
    if (const Image* const image = known_image(service.image);
        image != nullptr && words.front() == words_in(image->command).front())
      configuration = image_file(image->name, service, replacements);
    std::string call = folder.empty() || !configuration.empty() ? "" : " -C " + folder;
    for (const auto& [name, value] : service.environment)
      call += " " + quoted_word(fmt::format("{}={}", name, value), replacements);
    if (!call.empty()) call = " env" + call;
    for (const std::string& word : words) call += " " + quoted_word(word, replacements);

    std::string before;
    for (const Mount& mount : service.mounts)
      if (mount.outside.empty() && call.find(own_place(mount.inside)) != std::string::npos)
        before += fmt::format("mkdir -p {}; ", own_place(mount.inside));
    return before + configuration + "exec" + call;
  }

  const fs::path& here_;
  std::vector<Service> services_;
  std::set<std::string> taken_;               // node names in use
  std::map<std::string, std::string> names_;  // the node name of each service
  std::vector<Replacement> renamed_;
  ProgramNodes result_;
};

}  // namespace

ProgramNodes nodes_of(Compose compose, const fs::path& here) { return Nodes(std::move(compose), here).run(); }

}  // namespace orrery::tools
