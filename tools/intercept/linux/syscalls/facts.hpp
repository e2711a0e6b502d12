// The facts that report system calls which the simulator did not carry out.
#pragma once

#include <string>

#include "algorithms/process/message.hpp"

namespace orrery::programs {

/// An unsupported system call failed.
struct UnknownCall {
  std::string program;
  std::string call;
  ORRERY_DESCRIBE(UnknownCall, program, call);
};
/// The simulator refused an optional system call, one that programs can work without.
struct RefusedCall {
  std::string program;
  std::string call;
  ORRERY_DESCRIBE(RefusedCall, program, call);
};

}  // namespace orrery::programs
