// A limit is a whole number with an optional suffix: 500000, 800M, 20GB, 2GiB.
#include "tools/intercept/images/limits.hpp"

#include <charconv>
#include <cstdlib>
#include <limits>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::programs::image_store {
namespace {

std::optional<std::uint64_t> parse_limit(std::string_view text) {
  std::uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || number == 0) return std::nullopt;
  std::string_view suffix = text.substr(static_cast<std::size_t>(end - text.data()));
  if (suffix.ends_with('B')) suffix.remove_suffix(1);
  if (suffix.empty()) return number;
  const std::size_t power = std::string_view("KMGT").find(suffix[0] == 'k' ? 'K' : suffix[0]);
  if (power == std::string_view::npos || (suffix.size() > 1 && suffix.substr(1) != "i")) return std::nullopt;
  const std::uint64_t base = suffix.size() > 1 ? 1024 : 1000;
  for (std::size_t i = 0; i <= power; ++i) {
    if (number > std::numeric_limits<std::uint64_t>::max() / base) return std::nullopt;
    number *= base;
  }
  return number;
}

}  // namespace

Quota::Quota(const char* variable, const char* unit, std::uint64_t limit)
    : variable_(variable), unit_(unit), limit_(limit) {
  const char* const text = std::getenv(variable);
  if (text == nullptr || *text == '\0') return;
  const std::optional<std::uint64_t> given = parse_limit(text);
  if (!given)
    throw tools::BadInput(fmt::format("{} is \"{}\"; expected a positive number of {}, such as 500000, 2M or 30G",
                                      variable, tools::visible(text), unit));
  limit_ = *given;
}

Quota Quota::of_bytes() { return {"ORRERY_IMAGE_MAX_SIZE", "bytes", 10'000'000'000}; }

Quota Quota::of_files() { return {"ORRERY_IMAGE_MAX_FILES", "files", 1'000'000}; }

void Quota::add(std::uint64_t amount) {
  if (amount > limit_ - used_)
    throw tools::BadInput(fmt::format("the unpacked image exceeds the limit of {} {}; set {} to raise it",
                                      tools::grouped(limit_), unit_, variable_));
  used_ += amount;
}

ByteStream Quota::metered(ByteStream stream) {
  return [this, input = std::move(stream)] {
    const std::string_view chunk = input();
    add(chunk.size());
    return chunk;
  };
}

}  // namespace orrery::programs::image_store
