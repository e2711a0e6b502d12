// The error for code that behaves differently when it is given the same inputs again.
#pragma once

#include <stdexcept>

namespace orrery {

class Nondeterminism : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

}  // namespace orrery
