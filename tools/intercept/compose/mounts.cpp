// A node can mount files and directories. Sockets, devices and the kernel's file systems would let it out of the
// simulation, so a service that mounts one is refused.
#include "tools/intercept/compose/mounts.hpp"

#include <filesystem>
#include <optional>
#include <string>

#include <fmt/format.h>

#include "sim/scenario/reader.hpp"
#include "tools/intercept/compose/values.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;
using scenario::JsonMember;
using scenario::JsonValue;

bool is_host_interface(const std::string& path) {
  const std::string directory = path + "/";
  std::error_code ignored;
  return path == "/" || path.ends_with(".sock") || directory.starts_with("/dev/") || directory.starts_with("/proc/") ||
         directory.starts_with("/sys/") || fs::is_other(path, ignored);
}

class MountReader {
 public:
  MountReader(const ComposeModel& model, Service& service, std::vector<LeftOut>& left_out)
      : model_(model), service_(service), left_out_(left_out) {}

  void add_volume(const JsonMember& entry) {
    const std::string type = choice_in(entry.value, "type", "bind volume tmpfs image npipe cluster");
    Mount mount{entry.key, Mount::Type::volume, scalar_in(entry.value, "source", "a name or a path"),
                boolean_in(entry.value, "read_only")};
    if (type == "tmpfs" || mount.source == "/dev/shm")
      mount.type = Mount::Type::tmpfs;
    else if (mount.source == "/dev/null")
      mask_file(mount);
    else if (type == "bind")
      mount.type = Mount::Type::bind;
    else if (!type.empty() && type != "volume")
      service_.obstacles.push_back(fmt::format("volumes with `type: {}` are not supported", type));
    else if (const JsonMember* const declared = members_in(model_.document, "volumes").find(mount.source))
      apply_declaration(declared->value, mount);
    else if (!mount.source.empty())
      throw scenario::BadScenario(entry.value.error(
          fmt::format("the volume \"{}\" is not declared", scenario::quotable(mount.source)),
          fmt::format("it under the top-level `volumes`, or ./{} for a path", scenario::quotable(mount.source))));
    if (members_in(entry.value, "volume").find("subpath") != nullptr)
      service_.obstacles.emplace_back("volumes with a `subpath` are not supported; mount the whole volume");
    if (mount.type == Mount::Type::bind && is_host_interface(mount.source))
      service_.obstacles.push_back(fmt::format("it mounts {}, which is outside the simulation", mount.source));
    service_.mounts.push_back(std::move(mount));
  }

  /// `kind`: "secret" or "config".
  void add_grant(const JsonMember& entry, const std::string& kind) {
    const std::string name = scalar_in(entry.value, "source", "a name");
    const JsonValue& declared = definition_of(model_.document, kind, name, entry.value).value;
    check_mapping(declared, "a " + kind,
                  "content driver driver_opts environment external file labels name template_driver");
    if (scenario::given(declared, "template_driver") != nullptr)
      leave_out(left_out_, "`template_driver`", service_.name, "the file is mounted as it is");
    Mount mount{entry.key, Mount::Type::content, scalar_in(declared, "content", "a string"), true, true};
    if (const JsonValue* const file = scenario::given(declared, "file")) {
      if (std::error_code ignored; !fs::exists(file->text, ignored))
        throw scenario::BadScenario(file->error(fmt::format("{}: no such file", file->text)));
      mount.type = Mount::Type::bind;
      mount.source = file->text;
    } else if (const JsonValue* const variable = scenario::given(declared, "environment")) {
      const std::optional<std::string> value =
          model_.scope_of(service_.name).reference_to(scalar_of(*variable, "the name of a variable"));
      if (!value) throw scenario::BadScenario(variable->error(fmt::format("{} is not set", variable->text)));
      mount.source = *value;
    } else if (scenario::given(declared, "content") == nullptr) {
      service_.obstacles.push_back(fmt::format("the {} {} is external; give it a `file`", kind, name));
    }
    service_.mounts.push_back(std::move(mount));
  }

 private:
  /// Mounting /dev/null is the usual way to hide one of an image's configuration files.
  void mask_file(Mount& mount) {
    mount.type = Mount::Type::content;
    mount.source.clear();
    leave_out(left_out_, "`/dev/null`", service_.name, "an empty file is mounted instead");
  }

  void apply_declaration(const JsonValue& declared, Mount& mount) {
    check_mapping(declared, "a volume", "driver driver_opts external labels name");
    if (std::string name = scalar_in(declared, "name", "a name"); !name.empty()) mount.source = std::move(name);
    if (!members_in(declared, "external").empty() || boolean_in(declared, "external"))
      leave_out(left_out_, "`volumes.external`", service_.name, "the volume's data is not read: each run starts anew");
    const JsonValue* const options = scenario::given(declared, "driver_opts");
    const std::string driver = scalar_in(declared, "driver", "a name");
    if (options != nullptr && has_name(scalar_in(*options, "o", "mount options"), "bind")) {
      mount.type = Mount::Type::bind;
      mount.source = model_.scope_of(service_.name).folder / scalar_in(*options, "device", "a path");
    } else if (options != nullptr || (!driver.empty() && driver != "local")) {
      leave_out(left_out_, "`volumes.driver`", service_.name, "the volume is an ordinary one, on the simulated disk");
    }
  }

  const ComposeModel& model_;
  Service& service_;
  std::vector<LeftOut>& left_out_;
};

}  // namespace

void read_mounts(const JsonValue& settings, const ComposeModel& model, Service& service,
                 std::vector<LeftOut>& left_out) {
  MountReader reader(model, service, left_out);
  for (const JsonMember& entry : members_in(settings, "volumes")) reader.add_volume(entry);
  for (const JsonMember& entry : members_in(settings, "secrets")) reader.add_grant(entry, "secret");
  for (const JsonMember& entry : members_in(settings, "configs")) reader.add_grant(entry, "config");
  for (const std::string& entry : scalars_in(settings, "tmpfs", "a path")) {
    const std::size_t colon = entry.find(':');
    service.mounts.push_back({entry.substr(0, colon), Mount::Type::tmpfs});
    if (colon != std::string::npos) leave_out(left_out, "`tmpfs`", service.name, "its mount options are not applied");
  }
}

}  // namespace orrery::tools
