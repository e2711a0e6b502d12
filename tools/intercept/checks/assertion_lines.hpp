// What a record means as an assertion: Orrery's own form, and the messages of Antithesis' SDKs.
#pragma once

#include <optional>

#include "tools/intercept/checks/record_reader.hpp"
#include "tools/intercept/nodes/facts.hpp"

namespace orrery::programs {

/// Nothing if the record is of another kind. One that is unreadable or has a mistake gives the kind `malformed`.
[[nodiscard]] std::optional<Asserted> assertion_in(const PrintedRecord& record);
/// Whether it is the SDKs' message that the setup is complete.
[[nodiscard]] bool completes_setup(const PrintedRecord& record);

}  // namespace orrery::programs
