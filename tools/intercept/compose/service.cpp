// Most settings have a short syntax and a long syntax; `docker compose config` writes the long one.
#include "tools/intercept/compose/service.hpp"

#include <algorithm>
#include <cstdlib>
#include <string_view>

#include <fmt/format.h>

#include "sim/language/nearest.hpp"
#include "sim/scenario/reader.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/base/input/shell_words.hpp"
#include "tools/intercept/compose/dockerfile.hpp"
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

std::optional<std::vector<std::string>> command_of(const JsonValue* value) {
  if (value == nullptr) return std::nullopt;
  std::vector<std::string> words;
  try {
    if (!value->is(Kind::array)) return words_in(scalar_of(*value, "a command"));
  } catch (const BadText& error) {
    fail(value->error(error.what(), "[\"sh\", \"-c\", \"...\"] for a command that needs a shell"));
  }
  for (const JsonValue& item : value->items) words.push_back(scalar_of(item, "a word of the command"));
  return words;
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
  ServiceReader(const JsonMember& member, const ComposeContext& context, std::vector<LeftOut>& left_out)
      : value_(member.value), context_(context), left_out_(left_out) {
    service_.name = member.key;
  }

  std::optional<Service> read() {
    service_.image = scalar_in(value_, "image", "the name of an image");
    service_.working_dir = scalar_in(value_, "working_dir", "a directory");
    service_.entrypoint = command_of(given(value_, "entrypoint"));
    service_.command = command_of(given(value_, "command"));
    if (const JsonValue* build = given(value_, "build")) built(*build);
    for (const JsonValue* file : each_of(given(value_, "env_file"))) env_file(*file);
    if (const JsonValue* variables = given(value_, "environment")) environment(*variables);
    for (const JsonValue* volume : each_of(given(value_, "volumes"))) mount(*volume);
    for (const char* key : {"ports", "expose"})
      for (const JsonValue* port : each_of(given(value_, key))) service_.ports.push_back(port_of(*port));
    if (const JsonValue* others = given(value_, "depends_on")) depends_on(*others);
    const JsonValue* const restart = given(value_, "restart");
    service_.restarts = restart != nullptr && !restart->text.empty() && restart->text != "no";
    replicas();
    return service_.replicas == 0 ? std::nullopt : std::optional(std::move(service_));
  }

 private:
  void built(const JsonValue& build) {
    const bool is_object = build.is(Kind::object);
    service_.built_from =
        context_.folder / (is_object ? scalar_in(build, "context", "a directory") : scalar_of(build, "a directory"));
    const std::string name = is_object ? scalar_in(build, "dockerfile", "a file") : "";
    const PlainText file = read_plain(*service_.built_from / (name.empty() ? "Dockerfile" : name));
    if (file.why_not.empty())
      add_dockerfile(file.text, *service_.built_from, is_object ? scalar_in(build, "target", "a stage") : "", service_);
    leave_out(left_out_, "`build`", service_.name,
              "no image is built: the command runs in the directory of its files, with the software installed on this "
              "machine");
  }

  /// The last assignment wins. A variable without a value takes it from the environment, if it is set there.
  void set(const std::string& name, const std::optional<std::string>& value) {
    std::erase_if(service_.environment, [&](const auto& each) { return each.first == name; });
    if (const std::optional<std::string> known = value ? value : context_.variables.find(name))
      service_.environment.emplace_back(name, *known);
  }

  void env_file(const JsonValue& value) {
    const bool is_object = value.is(Kind::object);
    const std::string file =
        is_object ? scalar_in(value, "path", "the path of a file") : scalar_of(value, "the path of a file");
    const PlainText plain = read_plain(context_.folder / file);
    if (plain.why_not == "no such file" && is_object && scalar_in(value, "required", "true or false") == "false")
      return;
    if (!plain.why_not.empty()) fail(value.error(fmt::format("{}: {}", file, plain.why_not)));
    for (const auto& [name, text] : read_env((context_.folder / file).string(), plain.text, context_.variables))
      set(name, text);
    leave_out(left_out_, "`env_file`", service_.name,
              "its values are written to `scenario.json`: keep secrets out of it");
  }

  void environment(const JsonValue& variables) {
    for (const JsonMember& member : variables.members)
      set(member.key, member.value.is(Kind::null) ? std::nullopt : std::optional(scalar_of(member.value, "a string")));
    if (variables.is(Kind::object)) return;
    for (const JsonValue* each : each_of(&variables)) {
      const std::string text = scalar_of(*each, "NAME=VALUE");
      const std::size_t equals = text.find('=');
      set(text.substr(0, equals), equals == std::string::npos ? std::nullopt : std::optional(text.substr(equals + 1)));
    }
  }

  /// Parses a mount: `SOURCE:/PATH:ro`, `VOLUME:/PATH` or `/PATH`.
  void mount(const JsonValue& value) {
    std::string source;
    std::string target;
    if (value.is(Kind::object)) {
      if (scalar_in(value, "type", "a string") == "bind") source = scalar_in(value, "source", "a path");
      target = scalar_in(value, "target", "a path");
    } else {
      const std::string text = scalar_of(value, "SOURCE:/PATH");
      const std::size_t colon = text.find(':');
      if (colon != std::string::npos && text.find_first_of("./~") == 0) source = text.substr(0, colon);
      target = colon == std::string::npos ? text : text.substr(colon + 1);
      target = target.substr(0, target.find(':'));
    }
    while (target.size() > 1 && target.ends_with('/')) target.pop_back();
    if (target.size() < 2 || !target.starts_with('/'))
      fail(value.error(fmt::format("\"{}\" is not an absolute path in a container", scenario::quotable(target)),
                       "SOURCE:/PATH"));
    if (source.empty()) {
      leave_out(left_out_, "`volumes`", service_.name, "volumes start empty in every run, and each node has its own");
      return service_.mounts.push_back({std::move(target), {}});
    }
    const char* const home = std::getenv("HOME");
    if (source.starts_with('~') && home != nullptr) source.replace(0, 1, home);
    service_.mounts.push_back({std::move(target), context_.folder / source});
  }

  void depends_on(const JsonValue& others) {
    for (const JsonMember& member : others.members)
      depends_on(member.key, scalar_in(member.value, "condition", "a string") == "service_completed_successfully",
                 [&](auto&&... what) { return member.error(what...); });
    if (others.is(Kind::object)) return;
    for (const JsonValue* each : each_of(&others))
      depends_on(scalar_of(*each, "the name of a service"), false,
                 [&](auto&&... what) { return each->error(what...); });
  }

  template <class Error>
  void depends_on(const std::string& name, bool on_its_end, Error&& error) {
    if (std::find(context_.names.begin(), context_.names.end(), name) == context_.names.end())
      fail(error(fmt::format("unknown service \"{}\"", scenario::quotable(name)), std::string(),
                 sim::nearest(name, context_.names).value_or("")));
    service_.after.push_back({name, on_its_end});
  }

  void replicas() {
    const JsonValue* count = given(value_, "scale");
    if (const JsonValue* deploy = given(value_, "deploy")) {
      for (const JsonMember& member : deploy->members)
        if (member.key != "replicas" && says_something(member))
          leave_out(left_out_, fmt::format("`deploy.{}`", member.key), service_.name,
                    "resource settings are ignored: programs use the resources of this machine");
      if (const JsonValue* replicas = given(*deploy, "replicas")) count = replicas;
    }
    if (count != nullptr) service_.replicas = number_of(*count, scalar_of(*count, "a number"), 0, most_replicas);
  }

  const JsonValue& value_;
  const ComposeContext& context_;
  std::vector<LeftOut>& left_out_;
  Service service_;
};

/// Whether `docker compose up` starts it.
bool is_active(const JsonValue& service, const Variables& variables) {
  const std::vector<const JsonValue*> profiles = each_of(given(service, "profiles"));
  const std::string active = fmt::format(",{},", variables.find("COMPOSE_PROFILES").value_or(""));
  return profiles.empty() || active == ",*," ||
         std::any_of(profiles.begin(), profiles.end(), [&](const JsonValue* each) {
           return active.find(fmt::format(",{},", scalar_of(*each, "a profile"))) != std::string::npos;
         });
}

}  // namespace

std::optional<Service> read_service(const JsonMember& service, const ComposeContext& context,
                                    std::vector<LeftOut>& left_out) {
  if (!service.value.is(Kind::object)) fail(service.value.error("expected an object that defines the service"));
  check_keys(service, left_out);
  if (is_active(service.value, context.variables)) return ServiceReader(service, context, left_out).read();
  left_out.push_back(
      {fmt::format("`{}`", service.key), {}, "skipped, because `docker compose up` starts it only with its profile"});
  return std::nullopt;
}

}  // namespace orrery::tools
