// A program can print any amount, so even the details have a limit.
#include "tools/intercept/jobs/test_report.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/base/console/text.hpp"
#include "tools/intercept/checks/output_tail.hpp"

namespace orrery::programs {
namespace {

constexpr std::size_t test_message_size_max = 300;
constexpr std::size_t test_details_size_max = 65'536;

}  // namespace

std::string test_excerpt(std::string_view text) { return excerpt_of(text, test_message_size_max); }

void FailedTest::add_to_message(std::string_view part) {
  if (part.empty() || message.size() >= test_message_size_max) return;
  message = test_excerpt(fmt::format("{}{}{}", message, message.empty() ? "" : " ", part));
}

void FailedTest::add_to_details(std::string_view line) {
  const std::string_view text = sim::trimmed(line, " \t\r");
  const bool is_frame = text.starts_with("at ") && !line.starts_with("at ");  // Node.js and the JVM indent them
  if (text.empty() || is_frame || details.size() >= test_details_size_max) return;
  details.append(details.empty() ? "" : "\n").append(excerpt_of(text, test_details_size_max));
}

std::string FailedTest::cause() const {
  FailedTest general{name, message};
  std::erase_if(general.name, sim::is_digit);
  return general.text();
}

std::string TestReport::failures_text() const {
  constexpr std::size_t listed_max = 5;
  std::string text = tools::counted(failed.size(), "test") + " failed";
  for (std::size_t i = 0; i < std::min(failed.size(), listed_max); ++i) text += "\n" + failed[i].text();
  return failed.size() > listed_max ? fmt::format("{}\nand {} more", text, failed.size() - listed_max) : text;
}

}  // namespace orrery::programs
