// Services with the same ignored setting share one line; otherwise a file with twenty services would produce hundreds.
#include "tools/intercept/compose/left_out.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace orrery::tools {

void leave_out(std::vector<LeftOut>& all, const std::string& what, const std::string& service, std::string_view why) {
  auto same =
      std::find_if(all.begin(), all.end(), [&](const LeftOut& each) { return each.what == what && each.why == why; });
  if (same == all.end()) same = all.insert(all.end(), {what, {}, std::string(why)});
  if (same->services.empty() || same->services.back() != service) same->services.push_back(service);
}

std::vector<LeftOut> with_equal_reasons_merged(const std::vector<LeftOut>& all) {
  std::vector<LeftOut> merged;
  for (const LeftOut& note : all) {
    const auto same = std::ranges::find_if(
        merged, [&](const LeftOut& each) { return each.why == note.why && each.services == note.services; });
    if (same == merged.end())
      merged.push_back(note);
    else
      same->what += ", " + note.what;
  }
  return merged;
}

std::string text_of(const LeftOut& left_out) {
  const std::string of = left_out.services.empty() ? "" : fmt::format(" ({})", fmt::join(left_out.services, ", "));
  return fmt::format("{}{}: {}", left_out.what, of, left_out.why);
}

}  // namespace orrery::tools
