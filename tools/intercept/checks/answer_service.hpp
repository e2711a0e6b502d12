// The service behind programs.answers. Its record has the operations of the built-in clients, the entries of printed
// histories, and the requests that are decoded from the programs' traffic.
#pragma once

#include <string>

#include "algorithms/process/service.hpp"
#include "tools/intercept/checks/client_answers.hpp"
#include "tools/intercept/nodes/config.hpp"

namespace orrery::programs {

/// Empty if the built-in clients can connect.
[[nodiscard]] std::string why_no_connection(const Config& config, const WorldView& world);

/// Without `clients`, only the built-in clients count.
[[nodiscard]] Service answer_service(const Config& config, const ClientAnswers* clients, const WorldView& world,
                                     Duration now);

}  // namespace orrery::programs
