// Removes secrets from a record that a program has printed, in such a way that checkers reach the same verdict: its
// numbers, its structure and its keywords stay, equal strings stay equal, and different ones stay different.
#pragma once

#include "tools/base/input/secret_mask.hpp"
#include "tools/intercept/checks/record_reader.hpp"

namespace orrery::programs {

[[nodiscard]] PrintedRecord masked_record(PrintedRecord record, const tools::SecretMask& secrets);

}  // namespace orrery::programs
