// Selects the services, and settles what concerns more than one of them: dependencies, links and addresses.
#include "tools/intercept/compose/compose.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "sim/scenario/reader.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/intercept/compose/values.hpp"

namespace orrery::tools {
namespace {

using scenario::BadScenario;
using scenario::JsonMember;
using scenario::JsonValue;

const JsonValue& services_in(const JsonValue& file) {
  const JsonValue* const services = scenario::given(file, "services");
  if (services == nullptr || services->members.empty())
    throw BadScenario((services == nullptr ? file : *services)
                          .error("the file defines no services", "\"services\", each with its name"));
  return *services;
}

std::vector<std::string> profiles_of(const JsonValue& service) { return scalars_in(service, "profiles", "a profile"); }

void check_selection(const JsonValue& services, const ServiceSelection& selection) {
  std::vector<std::string> names;
  std::vector<std::string> profiles{"*"};
  for (const JsonMember& service : services.members) {
    names.push_back(service.key);
    std::ranges::copy(profiles_of(service.value), std::back_inserter(profiles));
  }
  for (const std::string& name : selection.without)
    if (!sim::contains(names, name))
      throw BadInput(fmt::format("--without: unknown service \"{}\"{}", name, did_you_mean(name, names)));
  for (const std::string& name : selection.profiles)
    if (!sim::contains(profiles, name))
      throw BadInput(fmt::format("--profile: no service has the profile \"{}\"{}", name, did_you_mean(name, profiles)));
}

/// Adds a service that was asked for by name, and those that it depends on.
void enable_with_dependencies(const JsonValue& services, const std::string& name, std::set<std::string>& enabled) {
  const JsonValue* const service = services.find(name);
  if (service == nullptr || !enabled.insert(name).second) return;
  for (const JsonMember& other : members_in(*service, "depends_on"))
    if (boolean_in(other.value, "required", true)) enable_with_dependencies(services, other.key, enabled);
}

std::set<std::string> enabled_services(const ComposeModel& model, const ServiceSelection& selection) {
  const JsonValue& services = services_in(model.document);
  std::set<std::string> enabled;
  for (const std::string& name : selection.wanted) enable_with_dependencies(services, name, enabled);
  std::vector<std::string> active = selection.profiles;
  const std::string listed = active.empty() ? model.scope.variables.find("COMPOSE_PROFILES").value_or("") : "";
  for (const std::string_view profile : sim::words_in(listed, ", ")) active.emplace_back(profile);
  for (const JsonMember& service : services.members) {
    const std::vector<std::string> own = profiles_of(service.value);
    if (own.empty() || sim::contains(active, "*") || std::ranges::find_first_of(own, active) != own.end())
      enabled.insert(service.key);
  }
  return enabled;
}

[[noreturn]] void fail_at_dependencies(const JsonValue& service, std::string message) {
  const JsonValue* const list = service.find("depends_on");
  throw BadScenario((list == nullptr ? service : *list).error(std::move(message)));
}

void check_order(const JsonValue& services, Compose waiting) {
  while (!waiting.services.empty()) {
    const auto next = std::ranges::find_if(waiting.services, [&](const Service& service) {
      return std::ranges::none_of(service.after,
                                  [&](const Dependency& other) { return waiting.find(other.service) != nullptr; });
    });
    if (next == waiting.services.end())
      fail_at_dependencies(*services.find(waiting.services.front().name),
                           "the dependencies between services form a cycle");
    waiting.services.erase(next);
  }
}

/// A link's alias is visible to all nodes, not only to the one that declares it.
void check_container_names(const JsonValue& services, const Compose& compose) {
  std::map<std::string, std::string> service_of;
  for (const Service& service : compose.services) {
    const JsonValue* const name = services.find(service.name)->find("container_name");
    if (name == nullptr || name->text.empty()) continue;
    if (service.replicas > 1)
      throw BadScenario(name->error("expected no container_name in a service with several replicas"));
    if (const auto [first, is_new] = service_of.try_emplace(name->text, service.name); !is_new)
      throw BadScenario(name->error(fmt::format("expected a unique name, but {} has the same one", first->second)));
  }
}

void add_link_aliases(Compose& compose) {
  for (const Service& service : compose.services)
    for (const Dependency& link : service.after)
      for (Service& other : compose.services)
        if (other.name == link.service && !link.alias.empty()) other.aliases.push_back(link.alias);
}

/// Nodes get their addresses from the simulator, and each has its own loopback interface.
void add_address_obstacles(Compose& compose) {
  for (Service& service : compose.services) {
    if (service.uses_host_network && compose.services.size() > 1)
      service.obstacles.emplace_back("`network_mode: host` is not supported; use service names instead of localhost");
    for (const Service& other : compose.services)
      for (const std::string& address : other.fixed_addresses)
        if (service.mentions(address))
          service.obstacles.push_back(
              fmt::format("fixed addresses are not supported; use the name {} instead of {}", other.name, address));
  }
}

void note_variables(const std::set<std::string>& variables, std::string_view why, std::vector<LeftOut>& left_out) {
  if (!variables.empty()) left_out.push_back({"variables", {variables.begin(), variables.end()}, std::string(why)});
}

}  // namespace

const Service* Compose::find(const std::string& name) const {
  const auto found = std::ranges::find(services, name, &Service::name);
  return found == services.end() ? nullptr : &*found;
}

Compose read_compose(const ComposeInput& input, const ServiceSelection& selection) {
  const ComposeModel model = load_compose_model(input);
  const JsonValue& services = services_in(model.document);
  check_selection(services, selection);
  const std::set<std::string> enabled = enabled_services(model, selection);
  Compose compose;
  compose.references = model.scope.references;
  for (const JsonMember& member : services.members) {
    if (sim::contains(selection.without, member.key))
      leave_out(compose.left_out, "`--without`", member.key, "skipped");
    else if (!enabled.contains(member.key))
      leave_out(compose.left_out, "`profiles`", member.key, "skipped; --profile NAME enables a profile");
    else if (Service service = read_service(member, model, compose.left_out); service.replicas > 0)
      compose.services.push_back(std::move(service));
  }
  for (Service& service : compose.services) {
    for (const Dependency& other : service.after)
      if (other.is_required && !enabled.contains(other.service) && !sim::contains(selection.without, other.service))
        fail_at_dependencies(*services.find(service.name),
                             fmt::format("{} is not enabled; add --profile {}", other.service,
                                         profiles_of(*services.find(other.service)).front()));
    std::erase_if(service.after, [&](const Dependency& other) { return compose.find(other.service) == nullptr; });
  }
  check_order(services, compose);
  check_container_names(services, compose);
  add_link_aliases(compose);
  add_address_obstacles(compose);
  note_variables(model.unset_variables, "these variables are not set, so they expand to empty strings",
                 compose.left_out);
  note_variables(model.used_variables,
                 "the images, ports, paths and names that they give are written to `scenario.json`", compose.left_out);
  return compose;
}

}  // namespace orrery::tools
