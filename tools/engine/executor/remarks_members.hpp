// Lists the members of a run's remarks for trace::ByteWriter and trace::ByteReader. A binding stops compiling when its
// type gets another member.
#pragma once

#include <tuple>

#include "algorithms/process/doubt.hpp"
#include "algorithms/process/remarks.hpp"

namespace orrery::tools {

struct RemarksMembers {
  static auto of(Doubt& x) {
    auto& [name, kind, reason, remedy] = x;
    return std::tie(name, kind, reason, remedy);
  }
  static auto of(Obligation& x) {
    auto& [id, met, level, doubt, can_dismiss, cause, needs_batch] = x;
    return std::tie(id, met, level, doubt, can_dismiss, cause, needs_batch);
  }
  static auto of(Remarks::Output& x) {
    auto& [node, lines] = x;
    return std::tie(node, lines);
  }
  static auto of(Remarks::FailedTest& x) {
    auto& [job, name, message] = x;
    return std::tie(job, name, message);
  }
  static auto of(Remarks& x) {
    auto& [warnings, last_lines, signature, doubts, evidence, obligations, clues, failed_tests] = x;
    return std::tie(warnings, last_lines, signature, doubts, evidence, obligations, clues, failed_tests);
  }
};

}  // namespace orrery::tools
