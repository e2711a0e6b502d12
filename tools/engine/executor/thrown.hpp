// Carries an exception from a child process to its parent, keeping the types that decide the exit status.
#pragma once

#include <string>
#include <string_view>

namespace orrery::tools {

struct Thrown {
  std::string how;  ///< as a cause of death: `threw: ...`
  bool by_code_under_test = false;
  bool is_nondeterminism = false;
  bool is_bad_input = false;  ///< the scenario cannot run, at least on this machine
  std::string encoded;
};

/// REQUIRES: called in a catch block.
[[nodiscard]] std::string encode_current_exception();
[[nodiscard]] Thrown decode_exception(std::string_view encoded);

/// Throws BadInput, BadScenario, OptionError or Nondeterminism as the child did, and Defect for any other type.
[[noreturn]] void rethrow(const Thrown& thrown);

}  // namespace orrery::tools
