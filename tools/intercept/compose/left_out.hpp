// Settings of a Compose file that Orrery ignores. They are reported, because users would expect them to have an effect.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery::tools {

struct LeftOut {
  std::string what;                   ///< in Markdown
  std::vector<std::string> services;  ///< the services that have it; empty if it is not about a service
  std::string why;
};

/// Records an ignored setting of a service, merging it with others of the same kind.
void leave_out(std::vector<LeftOut>& all, const std::string& what, const std::string& service, std::string_view why);

/// Gives settings one entry if they have the same services and the same reason.
[[nodiscard]] std::vector<LeftOut> with_equal_reasons_merged(const std::vector<LeftOut>& all);

/// In one line: "`restart` (web, db): ...".
[[nodiscard]] std::string text_of(const LeftOut& left_out);

}  // namespace orrery::tools
