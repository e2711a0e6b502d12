// Reports a missing handler, out of line so that dispatch stays small.
#include "algorithms/process/process.hpp"

#include <string>

namespace orrery::detail {

void no_handler_for(std::string_view what) { throw NodeFailure("has no handler for " + std::string(what)); }

}  // namespace orrery::detail
