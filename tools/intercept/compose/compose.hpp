// Reads Compose files: the services that `docker compose up` would start.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "tools/intercept/compose/model.hpp"
#include "tools/intercept/compose/service.hpp"

namespace orrery::tools {

struct ServiceSelection {
  std::vector<std::string> profiles{};  ///< empty: those of COMPOSE_PROFILES
  std::vector<std::string> wanted{};    ///< services that start whatever their profiles are
  std::vector<std::string> without{};   ///< services that do not start, and that nothing waits for
};

struct Compose {
  std::vector<Service> services;  ///< in the order of the files; they depend only on each other
  std::vector<LeftOut> left_out;
  std::shared_ptr<VariableReferences> references;

  /// Null if there is no such service.
  [[nodiscard]] const Service* find(const std::string& name) const;
};

/// Throws BadInput and scenario::BadScenario if a file is invalid or refers to something that does not exist.
[[nodiscard]] Compose read_compose(const ComposeInput& input, const ServiceSelection& selection = {});

}  // namespace orrery::tools
