// A campaign's report in words: for people at a terminal, and as Markdown for the summary page of a CI job. Both have
// the verdict, then the findings, and then the tables.
#pragma once

#include <string>

#include "tools/report/fuzz/findings.hpp"

namespace orrery::tools {

[[nodiscard]] std::string plain_summary(const campaign::Report& report, const FailureDirectories& directories,
                                        bool is_verbose);
[[nodiscard]] std::string markdown_summary(const campaign::Report& report, const FailureDirectories& directories);

/// One paragraph of the plain summary.
[[nodiscard]] std::string finding_text(const CampaignFinding& item, bool names_scenario);

}  // namespace orrery::tools
