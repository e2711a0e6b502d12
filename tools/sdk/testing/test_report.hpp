// Turns the results of the engine into the Report of a C++ test.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "sim/run/run.hpp"
#include "tools/engine/verdict/tally.hpp"
#include "tools/sdk/testing/definition.hpp"
#include "tools/sdk/testing/event_list.hpp"

namespace orrery::tools {

/// Its text is `TITLE: VERDICT (ORIGIN)`, then the evidence and the doubts. `pass` is the wording for a pass.
[[nodiscard]] Report report_of_tally(const detail::TestDefinition& test, const Tally& tally, std::string_view origin,
                                     std::string_view pass = "passed");
[[nodiscard]] Report report_of_run(const detail::TestDefinition& test, const sim::Plan& plan, const sim::RunResult& run,
                                   std::string_view origin);
/// `TITLE: HEADLINE`, and then the evidence.
[[nodiscard]] Report report_of_failure(const detail::TestDefinition& test, std::string_view headline,
                                       std::string_view evidence);

[[nodiscard]] std::string indented_lines(std::string_view text);
/// If the report has no room for all steps, they are written to `file`.
[[nodiscard]] std::string steps_section(const EventList& events, const std::filesystem::path& file);
/// Ends the text with the report's files, and the command that repeats its seed.
[[nodiscard]] Report with_paths(Report report);

}  // namespace orrery::tools
