// All specifications, for the systems that run other people's code: unmodified binaries and C++ tests.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "algorithms/spec/raft_checker.hpp"
#include "algorithms/spec/record_checker.hpp"

namespace orrery::spec {

struct RecordKind {
  const Type* record;
  const Specification* specification;
  std::function<std::unique_ptr<Judge>()> make_checker;
};

[[nodiscard]] std::vector<RecordKind> record_kinds(const IsNewMessage& is_new_message = {});

}  // namespace orrery::spec
