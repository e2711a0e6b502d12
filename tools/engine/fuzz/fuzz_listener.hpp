// What a fuzzing campaign reports while it runs. The engine prints and draws nothing, so whoever wants progress,
// diagrams or reports overrides these.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

#include "tools/engine/fuzz/campaign.hpp"

namespace orrery::tools {

/// A failure whose scenario file has just been written.
struct SavedFailure {
  const scenario::Scenario& scenario;  ///< in which it was found
  const campaign::CampaignLimits& limits;
  const std::string& text;  ///< of the file
  campaign::Group& group;   ///< further files go into its `reproduction`
};

class FuzzListener {
 public:
  virtual ~FuzzListener() = default;

  /// Something that the user has to know, such as that another campaign was moved aside.
  virtual void on_warning(std::string_view) {}
  /// The same, for something that a quiet command leaves out.
  virtual void on_note(std::string_view) {}

  /// The seeds begin, and have this much time if there is a limit.
  virtual void on_start(std::optional<std::chrono::milliseconds>) {}
  /// Called several times a second.
  virtual void on_progress(const campaign::CampaignProgress&) {}
  /// A seed has failed in a new way.
  virtual void on_failure(const campaign::SeedRecord&) {}
  virtual void on_seeds_done() {}

  /// A failure that takes long to minimize has been saved as it was found.
  virtual void on_saved_at_once(const campaign::Report&, const SavedFailure&) {}
  virtual void on_minimizing(const campaign::Group&) {}
  virtual void on_minimizing_progress(std::string_view) {}
  virtual void on_minimized() {}
  virtual void on_saved(const SavedFailure&) {}
  /// The report is complete.
  virtual void on_end(const campaign::Report&) {}
};

}  // namespace orrery::tools
