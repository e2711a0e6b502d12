// Standard output is left to the report, so that it is the same however long the campaign takes.
#include "tools/report/fuzz/campaign_console.hpp"

#include <ostream>

#include <fmt/format.h>

#include "tools/base/console/text.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/report/fuzz/fuzz_summary.hpp"

namespace orrery::tools {

void CampaignConsole::on_warning(std::string_view text) { console_.err << text << '\n' << std::flush; }

void CampaignConsole::on_note(std::string_view text) {
  if (console_.verbosity >= 0) on_warning(text);
}

void CampaignConsole::on_failure(const campaign::SeedRecord& record) {
  const campaign::Failure& failure = record.failure.value();
  seeds_.value().say(fmt::format("seed {}: {} ({})", record.seed, visible(failure.claim), campaign::group_of(failure)));
}

void CampaignConsole::on_saved_at_once(const campaign::Report& report, const SavedFailure& saved) {
  CampaignFiles::on_saved_at_once(report, saved);
  if (console_.verbosity >= 0)
    console_.err << finding_text(finding_of(report, saved.group, directory()), report.scenarios.size() > 1)
                 << std::flush;
}

void CampaignConsole::on_minimizing(const campaign::Group& group) {
  on_note("minimizing " + group.id);
  minimizing_.emplace(console_);
}

void CampaignConsole::on_minimizing_progress(std::string_view line) { minimizing_.value().show(visible(line)); }

void CampaignConsole::on_end(const campaign::Report& report) {
  CampaignFiles::on_end(report);
  if (!summary_.empty()) write_output(summary_, OutputKind::summary, markdown_summary(report, {directory().string()}));
}

}  // namespace orrery::tools
