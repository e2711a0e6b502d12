// The properties that apply to any unmodified binary, based on its externally visible behavior.
#pragma once

#include <memory>

#include "algorithms/process/claim.hpp"
#include "tools/intercept/checks/client_answers.hpp"
#include "tools/intercept/checks/run_notes.hpp"
#include "tools/intercept/nodes/config.hpp"

namespace orrery::programs {

/// Creates the checker for these properties. The arguments must outlive it. It shows `clients` every event.
[[nodiscard]] std::unique_ptr<Judge> make_judge(const Config& config, RunNotes* notes = nullptr,
                                                ClientAnswers* clients = nullptr);

}  // namespace orrery::programs
