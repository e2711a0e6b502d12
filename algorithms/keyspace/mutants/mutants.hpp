// The seeded bugs of the keyspace's commands.
#pragma once

#include <vector>

namespace orrery {
struct MutantSpec;
}

namespace orrery::keyspace {

[[nodiscard]] std::vector<MutantSpec> mutant_specs();

}  // namespace orrery::keyspace
