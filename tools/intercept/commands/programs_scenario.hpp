// Generates the scenario of `orrery new --programs`: random faults, and only such properties as a correct system has.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tools/intercept/compose/clients.hpp"
#include "tools/intercept/compose/program_node.hpp"

namespace orrery::tools {

/// The state records that the programs print.
enum class RecordKind : std::uint8_t { raft, lock, ring };

/// The decisions behind the generated scenario and README.
struct ProgramsPlan {
  std::vector<ProgramNode> nodes;    ///< with the jobs, and with `visitor`
  std::vector<std::string> servers;  ///< the names of those that are not jobs
  Clients clients;
  bool loads_store = false;             ///< there is only a store, so the built-in clients send it requests
  bool checks_linearizability = false;  ///< and its servers hold the same data
  bool spares_primary = false;          ///< and a failover would violate linearizability
  std::string visitor;                  ///< the driver that stands in for the user's own; empty if there is none
  std::optional<RecordKind> records;
  std::shared_ptr<const VariableReferences> references;

  [[nodiscard]] bool has(ProgramNode::Role role) const;
  [[nodiscard]] bool has_load() const { return has(ProgramNode::Role::driver) || has(ProgramNode::Role::suite); }
  /// Whether its jobs test it. A store, Raft and a ring need none.
  [[nodiscard]] bool is_application() const { return !loads_store && (!records || records == RecordKind::lock); }
  /// Whether a run can end once the servers have recovered, because no job has to finish.
  [[nodiscard]] bool has_short_runs() const;
  /// Whether all nodes only wait for requests, and nothing suggests that one sends any to another.
  [[nodiscard]] bool is_idle() const;
};

[[nodiscard]] ProgramsPlan plan_for_programs(const ProgramNodes& programs, std::optional<RecordKind> records);

struct ProgramsScenario {
  std::string text;                    ///< of `scenario.json`
  std::vector<std::string> variables;  ///< those that it refers to
};

[[nodiscard]] ProgramsScenario programs_scenario(const std::string& name, const ProgramsPlan& plan);

}  // namespace orrery::tools
