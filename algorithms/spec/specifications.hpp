// All specifications, for the systems that run other people's code: unmodified binaries and C++ tests.
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/process/exploring.hpp"
#include "algorithms/spec/raft_checker.hpp"
#include "algorithms/spec/record_checker.hpp"

namespace orrery::spec {

struct RecordKind {
  const Type* record;
  const Specification* specification;
  std::function<std::unique_ptr<Judge>()> make_checker;
};

[[nodiscard]] std::vector<RecordKind> record_kinds(const IsNewMessage& is_new_message = {});

/// Collects RecordChecker::unchecked_rules() from the checkers of a world, as the argument of World::recall().
class UncheckedRules final : public Remembered {
 public:
  explicit UncheckedRules(std::set<std::string_view> ignored) : ignored_(std::move(ignored)) {}

  bool read(const Judge& checker) override;
  void note(std::uint64_t, NodeId, NodeId) override {}

  [[nodiscard]] const std::vector<std::string>& lines() const { return lines_; }

 private:
  std::set<std::string_view> ignored_;
  std::vector<std::string> lines_;
};

}  // namespace orrery::spec
