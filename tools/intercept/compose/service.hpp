// One service of a Compose file, with all settings that affect a run.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/scenario/json_document.hpp"
#include "tools/intercept/compose/left_out.hpp"
#include "tools/intercept/compose/model.hpp"

namespace orrery::tools {

using Assignments = std::vector<std::pair<std::string, std::string>>;

/// A volume, secret or config in a service's container.
struct Mount {
  enum class Type : std::uint8_t { bind, volume, tmpfs, content };
  std::string inside;
  Type type = Type::volume;
  std::string source{};  ///< a path on the host, the volume's name (empty if it is anonymous), or the file's content
  bool is_read_only = false;
  bool is_secret_or_config = false;
};

struct Dependency {
  enum class Condition : std::uint8_t { started, healthy, completed };
  std::string service;
  Condition condition = Condition::started;
  bool is_required = true;
  std::string alias{};  ///< from `links`
};

struct ImageBuild {
  std::string context;     ///< a directory or a URL
  std::string dockerfile;  ///< its path; for a URL, as it is written
  std::string inline_dockerfile;
  std::string target;
  Assignments arguments;
  std::vector<std::string> other_keys;  ///< those that only `docker compose build` can apply
};

/// Its commands, variables, build arguments and the contents of its mounts may have references in place of values.
struct Service {
  std::string name;
  std::string image;  ///< as it is written, or the name that Compose gives to what it builds
  std::optional<ImageBuild> build;
  bool may_pull = true;
  std::optional<std::vector<std::string>> entrypoint;    ///< nothing: the image's
  std::optional<std::vector<std::string>> command;       ///< likewise
  std::optional<std::vector<std::string>> health_check;  ///< likewise; empty: disabled
  Assignments environment;
  std::string working_dir;
  std::string user;
  bool has_init = false;
  std::vector<Mount> mounts;
  std::vector<std::pair<std::string, bool>> volumes_from;  ///< services, and whether their volumes are read-only here

  std::string hostname;
  std::vector<std::string> aliases;
  std::vector<std::uint16_t> ports;  ///< the container's TCP ports, not the published ones
  std::vector<std::string> fixed_addresses;
  bool uses_host_network = false;

  std::vector<Dependency> after;
  std::uint32_t replicas = 1;
  std::string container_prefix;  ///< Compose names each container with this and a number; empty: it has its own name
  std::string restart;           ///< like the next three, a value for the scenario's option; empty: its default
  std::string stop_signal;
  std::string stop_timeout;
  std::string port_timeout;
  std::string ready_timeout;

  std::vector<std::string> obstacles;  ///< why it cannot be simulated, even with its image
  std::shared_ptr<VariableReferences> references = std::make_shared<VariableReferences>();

  /// A copy with values in place of references. It is for drawing conclusions, and must not reach the scenario.
  [[nodiscard]] Service resolved() const;
  /// The value of a variable; empty if it is not set.
  [[nodiscard]] std::string variable(std::string_view variable_name) const;
  /// Whether its command or its environment has this host name, address or path.
  [[nodiscard]] bool mentions(std::string_view word) const;
};

/// Reads one of the model's services. Throws BadInput and scenario::BadScenario.
[[nodiscard]] Service read_service(const scenario::JsonMember& service, const ComposeModel& model,
                                   std::vector<LeftOut>& left_out);

}  // namespace orrery::tools
