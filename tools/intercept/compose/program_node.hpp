// The nodes and jobs of a scenario that `orrery new --programs` is about to write.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "sim/trace/json_value.hpp"
#include "tools/intercept/compose/left_out.hpp"
#include "tools/intercept/compose/service.hpp"

namespace orrery::tools {

/// One member of a scenario's `nodes`, or of its `setup`, `drivers` or `final`.
struct ProgramNode {
  enum class Role : std::uint8_t { server, setup, driver, final_check, probe, suite };
  std::string names;    ///< one or several: `n1..n3`
  std::string command;  ///< for a shell; in an image, the words after the entry point
  Role role = Role::server;
  bool is_role_given = true;  ///< by the user; otherwise it may still be inferred

  std::string service{};  ///< its name in the Compose file, if it has one
  std::string image{};    ///< empty: it runs this machine's programs
  std::string ready{};
  Assignments aliases{};                        ///< members of the scenario's `aliases`
  trace::Json options = trace::Json::object();  ///< for `per_node`
  std::vector<Dependency> after{};              ///< on nodes
  std::vector<std::string> waits_for{};         ///< those of `after` that the scenario has to name

  /// A command line with the same meaning as the node's, from which its protocol and peers are inferred; never run.
  /// Empty: `command`.
  std::string outline{};
  std::vector<std::uint16_t> ports{};
  bool has_health_check = false;

  [[nodiscard]] bool is_job() const { return role != Role::server; }
  [[nodiscard]] const std::string& effective_command() const { return outline.empty() ? command : outline; }
};

struct ProgramNodes {
  std::vector<ProgramNode> nodes;
  std::vector<LeftOut> left_out;
  std::set<std::filesystem::path> sources{};  ///< the directories of the services that run without an image
  std::set<std::string> build_commands{};     ///< shell commands that rebuild the nodes' images
  std::shared_ptr<VariableReferences> references = std::make_shared<VariableReferences>();
};

}  // namespace orrery::tools
