// The system `transactions`: the replicated store with several keys at once.
#pragma once

#include "algorithms/process/system.hpp"

namespace orrery::transactions {

[[nodiscard]] const System& system();

}  // namespace orrery::transactions
