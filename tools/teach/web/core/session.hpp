// The runs that the page has open, and the JSON requests and responses about them. The protocol is specified in
// tools/teach/web/core/README.md.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

#include "algorithms/process/system.hpp"
#include "tools/teach/web/core/bug_search.hpp"
#include "tools/teach/web/core/library.hpp"
#include "tools/teach/web/core/timeline.hpp"

namespace orrery::web {

class Session {
 public:
  /// REQUIRES: the systems outlive it.
  explicit Session(std::span<const System* const> systems) : library_(systems) {}

  /// Returns the response to a request. Any error in the request or its scenario is returned as `{"error": "..."}`.
  [[nodiscard]] std::string ask(std::string_view request);

 private:
  struct Run {
    Json recipe;       ///< the request that opened it
    std::string text;  ///< the scenario with all that was changed, as one plain file
    const Showing& showing;
    Timeline timeline;
    std::size_t records_sent = 0;
    std::optional<BugSearch> search;

    Run(Json request, std::string plain, const std::shared_ptr<const sim::Plan>& plan);
  };

  [[nodiscard]] Json answer(const Json& request);
  [[nodiscard]] Json open(const Json& request);
  [[nodiscard]] Json digest(const Json& request) const;
  [[nodiscard]] Run& run_of(const Json& request);

  Library library_;
  std::map<std::uint32_t, std::unique_ptr<Run>> runs_;
  std::uint32_t opened_ = 0;
};

}  // namespace orrery::web
