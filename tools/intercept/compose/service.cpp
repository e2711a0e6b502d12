// Reads the long syntax only. service_keys.cpp has checked the keys, and reports those that are not read here.
#include "tools/intercept/compose/service.hpp"

#include <algorithm>
#include <filesystem>
#include <functional>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "sim/scenario/reader.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/base/input/shell_words.hpp"
#include "tools/intercept/compose/long_syntax.hpp"
#include "tools/intercept/compose/mounts.hpp"
#include "tools/intercept/compose/service_keys.hpp"
#include "tools/intercept/compose/values.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;
using scenario::given;
using scenario::JsonMember;
using scenario::JsonValue;
using Kind = JsonValue::Kind;

constexpr std::uint32_t most_replicas = 100;
constexpr std::uint32_t most_ports = 65'535;

[[noreturn]] void fail(const scenario::ScenarioError& error) { throw scenario::BadScenario(error); }

std::optional<std::vector<std::string>> command_of(const JsonValue* value, const ScenarioVariables& variables) {
  if (value == nullptr) return std::nullopt;
  std::vector<std::string> words;
  try {
    if (!value->is(Kind::array)) return words_in(variables.with_word_splitting(scalar_of(*value, "a command")));
  } catch (const BadText& error) {
    fail(value->error(error.what(), "[\"sh\", \"-c\", \"...\"] for a command that needs a shell"));
  }
  words.reserve(value->items.size());
  for (const JsonValue& item : value->items) words.push_back(scalar_of(item, "a word of the command"));
  return words;
}

std::optional<std::vector<std::string>> health_check_of(const JsonValue& check) {
  if (boolean_in(check, "disable")) return std::vector<std::string>();
  std::vector<std::string> words = scalars_in(check, "test", "a command");
  if (words.empty()) return std::nullopt;
  const JsonValue& test = *check.find("test");
  if (!test.is(Kind::array)) words.insert(words.begin(), "CMD-SHELL");
  const std::string form = words.front();
  if (form == "NONE") return std::vector<std::string>();
  if ((form != "CMD" && form != "CMD-SHELL") || words.size() == 1)
    fail(test.error("expected [CMD, PROGRAM, ...], [CMD-SHELL, COMMAND] or [NONE]"));
  words.erase(words.begin());
  if (form == "CMD-SHELL") words.insert(words.begin(), {"/bin/sh", "-c"});
  return words;
}

/// Docker's `interval` and `timeout` are both 30 seconds if they are missing or 0.
std::string health_check_time(const JsonValue& check, std::string_view key) {
  const JsonValue* const value = given(check, key);
  const std::string time = value == nullptr ? "0s" : scenario_duration(*value);
  return time == "0s" ? "30s" : time;
}

/// Parses a port such as `80`, `8080:80` or `127.0.0.1:8080:80/tcp`. For a range like `8000-8010`, returns the first.
std::uint16_t port_of(const JsonValue& value) {
  const std::string whole = value.is(Kind::object) ? scalar_in(value, "target", "a port") : scalar_of(value, "a port");
  const std::string port = whole.substr(0, whole.find('/'));
  const std::string inside = port.substr(port.rfind(':') + 1);
  return static_cast<std::uint16_t>(number_of(value, inside.substr(0, inside.find('-')), 1, most_ports));
}

class ServiceReader {
 public:
  ServiceReader(const JsonMember& member, const ComposeModel& model, std::vector<LeftOut>& left_out)
      : value_(member.value), model_(model), scope_(model.scope_of(member.key)), left_out_(left_out) {
    service_.name = member.key;
    service_.references = scope_.references;
    service_.container_prefix = fmt::format("{}-{}", model.name, member.key);
  }

  Service read() {
    service_.image = scalar_in(value_, "image", "the name of an image");
    service_.may_pull = scalar_in(value_, "pull_policy", "a policy") != "never";
    if (const JsonValue* build = given(value_, "build")) read_build(*build);
    read_process();
    read_mounts(value_, model_, service_, left_out_);
    read_network();
    read_dependencies();
    read_lifecycle();
    if (given(value_, "container_name") != nullptr && service_.replicas == 1) service_.container_prefix.clear();
    return std::move(service_);
  }

 private:
  [[nodiscard]] const ScenarioVariables& variables() const { return scope_.references->variables(); }

  void read_build(const JsonValue& value) {
    ImageBuild& build = service_.build.emplace();
    if (service_.image.empty()) service_.image = sim::lower_case(service_.container_prefix);
    build.context = scalar_in(value, "context", "a directory");
    if (build.context.empty()) build.context = scope_.folder.string();
    build.dockerfile = scalar_in(value, "dockerfile", "a file");
    if (!is_remote_context(build.context))
      build.dockerfile = fs::path(build.context) / (build.dockerfile.empty() ? "Dockerfile" : build.dockerfile);
    build.inline_dockerfile = scalar_in(value, "dockerfile_inline", "a Dockerfile");
    build.target = scalar_in(value, "target", "a stage");
    assign_all(build.arguments, members_in(value, "args"));
    for (const JsonMember& member : value.members)
      if (sim::has_word(keys_for_compose_build, member.key) && says_something(member))
        build.other_keys.push_back(member.key);
  }

  void read_process() {
    service_.entrypoint = command_of(given(value_, "entrypoint"), variables());
    service_.command = command_of(given(value_, "command"), variables());
    service_.working_dir = scalar_in(value_, "working_dir", "a directory");
    service_.user = scalar_in(value_, "user", "a user");
    service_.has_init = boolean_in(value_, "init");
    for (const JsonValue* file : each_of(given(value_, "env_file"))) read_env_file(*file);
    assign_all(service_.environment, members_in(value_, "environment"));
    const std::string platform = scalar_in(value_, "platform", "a platform");
    if (!platform.empty() && !platform.starts_with("linux") && platform != "amd64")
      service_.obstacles.push_back(fmt::format("`platform: {}` is not supported, only Linux is", platform));
    if (given(value_, "provider") != nullptr) service_.obstacles.emplace_back("`provider` is not supported");
  }

  /// The last assignment wins. A variable without a value takes it from the environment, if it is set there.
  void assign(Assignments& all, const std::string& name, const std::optional<std::string>& value) {
    std::erase_if(all, [&](const auto& each) { return each.first == name; });
    if (const std::optional<std::string> known = value ? value : scope_.reference_to(name))
      all.emplace_back(name, *known);
  }

  void assign_all(Assignments& all, const scenario::JsonMembers& members) {
    for (const JsonMember& member : members)
      assign(all, member.key,
             member.value.is(Kind::null) ? std::nullopt : std::optional(scalar_of(member.value, "a string")));
  }

  /// In order of precedence: the project's variables, the service's `environment`, and its earlier files.
  [[nodiscard]] Variables with_service_variables(Variables known,
                                                 const std::function<std::string(const std::string&)>& convert) const {
    known.seal();
    for (const JsonMember& member : members_in(value_, "environment"))
      if (!member.value.is(Kind::null)) known.add({{member.key, convert(scalar_of(member.value, "a string"))}});
    known.seal();
    for (const auto& [name, text] : service_.environment) known.add({{name, convert(text)}});
    return known;
  }

  void read_env_file(const JsonValue& value) {
    const std::string path = scalar_in(value, "path", "the path of a file");
    PlainText plain = read_plain(path);
    if (plain.why_not == "no such file" && !boolean_in(value, "required", true)) return;
    if (!plain.why_not.empty()) fail(value.error(fmt::format("{}: {}", path, plain.why_not)));
    const Variables written = with_service_variables(Variables(false), std::identity());
    const EnvFile file{
        path, std::move(plain.text), choice_in(value, "format", "raw") == "raw",
        with_service_variables(scope_.variables, [this](const std::string& text) { return variables().in_text(text); }),
        [&](const std::string& name) { return scope_.reference_to(name).value_or(written.find(name).value_or("")); }};
    const EnvVariables defined = file.variables();
    Variables values(false);
    values.add(defined);
    Variables sources(false);
    sources.add(scope_.references->sources_in(file));
    for (const auto& [name, text] : defined)
      assign(service_.environment, name,
             text ? scope_.references->declare(name, *sources.find(name), *values.find(name)) : text);
  }

  void read_network() {
    service_.hostname = scalar_in(value_, "hostname", "a host name");
    service_.aliases = scalars_in(value_, "container_name", "a name");
    for (const std::string& domain : scalars_in(value_, "domainname", "a domain"))
      if (!service_.hostname.empty()) service_.aliases.push_back(fmt::format("{}.{}", service_.hostname, domain));
    for (const JsonMember& network : members_in(value_, "networks")) {
      std::ranges::copy(scalars_in(network.value, "aliases", "a host name"), std::back_inserter(service_.aliases));
      for (const char* key : {"ipv4_address", "ipv6_address"})
        if (std::string address = scalar_in(network.value, key, "an address"); !address.empty())
          service_.fixed_addresses.push_back(std::move(address));
    }
    for (const char* key : {"ports", "expose"})
      for (const JsonValue* port : each_of(given(value_, key)))
        if (!port->text.ends_with("/udp") && scalar_in(*port, "protocol", "tcp or udp") != "udp")
          service_.ports.push_back(port_of(*port));
    const std::string mode = scalar_in(value_, "network_mode", "a mode");
    service_.uses_host_network = mode == "host";
    if (mode.contains(':'))
      service_.obstacles.push_back(
          fmt::format("`network_mode: {}` is not supported; use service names instead of localhost", mode));
  }

  Dependency& depend_on(const std::string& name, const JsonValue& where) {
    return service_.after.emplace_back(Dependency{definition_of(model_.document, "service", name, where).key});
  }

  void read_dependencies() {
    for (const JsonMember& member : members_in(value_, "depends_on")) {
      const bool is_required = boolean_in(member.value, "required", true);
      if (!is_required && members_in(model_.document, "services").find(member.key) == nullptr) continue;
      Dependency& dependency = depend_on(member.key, member.key_value());
      dependency.is_required = is_required;
      const std::string condition =
          choice_in(member.value, "condition", "service_started service_healthy service_completed_successfully");
      if (condition == "service_healthy") dependency.condition = Dependency::Condition::healthy;
      if (condition == "service_completed_successfully") dependency.condition = Dependency::Condition::completed;
    }
    for (const JsonValue* link : each_of(given(value_, "links"))) {
      const std::string text = scalar_of(*link, "SERVICE or SERVICE:ALIAS");
      depend_on(text.substr(0, text.find(':')), *link).alias = text.substr(text.find(':') + 1);
    }
    for (const JsonValue* other : each_of(given(value_, "volumes_from"))) {
      const std::string text = scalar_of(*other, "SERVICE or SERVICE:ro");
      if (text.starts_with("container:"))
        service_.obstacles.emplace_back("`volumes_from` names a container outside the project");
      else
        service_.volumes_from.emplace_back(depend_on(text.substr(0, text.find(':')), *other).service,
                                           text.ends_with(":ro"));
    }
  }

  void read_restart_policy(const JsonValue* deploy) {
    std::string policy = scalar_in(value_, "restart", "a policy");
    if (policy.starts_with("on-failure:"))
      leave_out(left_out_, "`restart`", service_.name, "the number of restarts is not limited");
    else
      policy = choice_in(value_, "restart", "no always on-failure unless-stopped");
    if (const JsonValue* const own = deploy == nullptr ? nullptr : given(*deploy, "restart_policy")) {
      policy = choice_in(*own, "condition", "none on-failure any no always unless-stopped");
      if (policy.empty()) policy = "any";
    }
    if (policy.empty() || policy == "no" || policy == "none") return;
    service_.restart = policy.starts_with("on-failure") ? "on_failure" : "always";
  }

  void read_lifecycle() {
    const JsonValue* const deploy = given(value_, "deploy");
    read_restart_policy(deploy);
    for (const JsonValue* count : {given(value_, "scale"), deploy == nullptr ? nullptr : given(*deploy, "replicas")})
      if (count != nullptr) service_.replicas = number_of(*count, scalar_of(*count, "a number"), 0, most_replicas);
    if (const JsonValue* check = given(value_, "healthcheck")) {
      service_.health_check = health_check_of(*check);
      service_.port_timeout = health_check_time(*check, "interval");
      service_.ready_timeout = health_check_time(*check, "timeout");
    }
    service_.stop_signal = scalar_in(value_, "stop_signal", "a signal");
    if (const JsonValue* period = given(value_, "stop_grace_period"))
      service_.stop_timeout = scenario_duration(*period);
  }

  const JsonValue& value_;
  const ComposeModel& model_;
  const ProjectScope& scope_;
  std::vector<LeftOut>& left_out_;
  Service service_;
};

}  // namespace

Service Service::resolved() const {
  Service copy = *this;
  for (auto* const words : {&copy.entrypoint, &copy.command, &copy.health_check})
    if (*words) *words = references->resolved(**words);
  const auto resolve = [this](std::string& text) { text = references->variables().in_text(text); };
  std::ranges::for_each(copy.environment, resolve, &Assignments::value_type::second);
  std::ranges::for_each(copy.mounts, resolve, &Mount::source);
  if (copy.build) std::ranges::for_each(copy.build->arguments, resolve, &Assignments::value_type::second);
  return copy;
}

std::string Service::variable(std::string_view variable_name) const {
  const auto found = std::ranges::find(environment, variable_name, &Assignments::value_type::first);
  return found == environment.end() ? "" : references->variables().in_text(found->second);
}

bool Service::mentions(std::string_view word) const {
  const auto has_it = [&](const std::string& text) { return has_name(references->variables().in_text(text), word); };
  return (entrypoint && std::ranges::any_of(*entrypoint, has_it)) ||
         (command && std::ranges::any_of(*command, has_it)) ||
         std::ranges::any_of(environment, has_it, &Assignments::value_type::second);
}

Service read_service(const JsonMember& service, const ComposeModel& model, std::vector<LeftOut>& left_out) {
  if (!service.value.is(Kind::object)) fail(service.value.error("expected an object that defines the service"));
  check_keys(service, left_out);
  return ServiceReader(service, model, left_out).read();
}

}  // namespace orrery::tools
