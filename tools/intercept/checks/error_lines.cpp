// The property counts as checked only once the run has lasted long enough for it to fail.
#include "tools/intercept/checks/error_lines.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <variant>

#include <fmt/format.h>

#include "sim/language/words.hpp"

namespace orrery::programs {
namespace {

constexpr std::array<ClaimInfo, 1> error_infos{{
    {"programs.no_new_errors", ClaimKind::always,
     "after the faults have healed, no server keeps logging a kind of error that none logged before them"},
}};
constexpr Duration error_grace = std::chrono::seconds(10);
constexpr Duration error_silence = std::chrono::seconds(10);  // after which an error has stopped
constexpr Duration error_spacing = std::chrono::seconds(1);   // a burst counts once
constexpr int error_repeats = 3;

/// The highest level of Redis and Valkey: `7:M 14 Nov 2023 22:13:20.010 # ...`.
bool is_redis_warning(std::string_view line) {
  const std::vector<std::string_view> words = sim::parts_of(line.substr(0, line.find(" # ")), ' ');
  return words.size() == 5 && sim::number_in<int>(words[0].substr(0, words[0].find(':'))) &&
         sim::number_in<int>(words[3]);
}

bool has_error_level(std::string_view line) {
  if (line.contains(" # ") && is_redis_warning(line)) return true;
  constexpr std::array levels{"ERROR",     "FATAL",  "PANIC",   "CRITICAL", "SEVERE",      "[ERR]",
                              "[error]",   "[crit]", "[alert]", " E | ",    "level=error", R"("level":"error")",
                              R"("s":"E")"};
  return std::ranges::any_of(levels, [&](const char* level) { return line.contains(level); });
}

/// The line's first words without digits. Times, addresses and IDs do not make a new kind.
std::string kind_of_error(std::string line) {
  constexpr int words_max = 16;
  const auto separates = [](char c) { return !sim::is_digit(c) && (c < 'a' || c > 'z') && (c < 'A' || c > 'Z'); };
  std::ranges::replace_if(line, separates, ' ');
  std::string kind;
  int words = 0;
  for (const std::string_view word : sim::parts_of(line, ' '))
    if (!word.empty() && std::ranges::none_of(word, sim::is_digit) && words++ < words_max)
      kind.append(kind.empty() ? "" : " ").append(word);
  return excerpt_of(kind, 200);
}

class ErrorChecker final : public Judge {
 public:
  explicit ErrorChecker(std::shared_ptr<ErrorLines> lines) : lines_(std::move(lines)) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return error_infos; }
  [[nodiscard]] bool concerns(const Step&) const override { return !is_ignored_; }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<ErrorChecker>(*this); }

  void judge(const Step& step, Verdicts& verdicts) override {
    is_ignored_ = verdicts.marks().front().ignored;
    if (!is_ignored_ && lines_->observe(step))
      verdicts.check(std::size_t{0}, true, no_node, [] { return std::string(); });
  }

 private:
  std::shared_ptr<ErrorLines> lines_;
  bool is_ignored_ = false;
};

}  // namespace

ErrorLines::ErrorLines(const Config& config, const Coordinator& coordinator, RunNotes& notes)
    : servers_(config.servers),
      variables_(&config.variables),
      coordinator_(&coordinator),
      notes_(&notes),
      errors_(optional_pattern("errors", config.options.errors)),
      harmless_(optional_pattern("harmless_errors", config.options.harmless_errors)) {}

bool ErrorLines::observe(const Step& step) {
  now_ = step.now;
  if (coordinator_->is_test_over()) watched_from_ = std::min(watched_from_, now_ + error_grace);
  was_disturbed_ = was_disturbed_ || coordinator_->have_faults_started();
  if (std::ranges::count(servers_, step.node) != 0)
    for (const Effect& effect : step.effects)
      if (const auto* const observed = std::get_if<Observe>(&effect)) {
        was_disturbed_ = was_disturbed_ || observed->fact.as<Stopped>() != nullptr;
        if (const auto* const printed = observed->fact.as<Printed>()) take(step, printed->line);
      }
  return was_disturbed_ && now_ - error_repeats * error_spacing >= watched_from_;
}

void ErrorLines::conclude() const {
  for (const auto& [source, repeats] : repeats_) {
    if (repeats.count < error_repeats || now_ - repeats.last > error_silence) continue;
    const auto& [node, kind] = source;
    if (notes_->raise(doubts::new_errors, node, repeats.evidence)) notes_->blame(node, kind);
  }
}

void ErrorLines::take(const Step& step, const std::string& line) {
  const std::string printed = variables_->in_text(line);  // a masked value may be a word such as CRITICAL
  if (errors_ ? !errors_->match(printed) : !has_error_level(printed)) return;
  const std::string kind = kind_of_error(line);
  if (!was_disturbed_) usual_.insert(kind);
  if (now_ < watched_from_ || usual_.contains(kind) || (harmless_ && harmless_->match(printed))) return;
  Repeats& repeats = repeats_[{step.node, kind}];
  if (repeats.count > 0 && now_ < repeats.last + error_spacing) return;
  repeats = {
      repeats.count + 1, now_,
      fmt::format("{} after the faults and drivers ended, {} keeps logging an error that no server logged before "
                  "the faults: {}",
                  print_duration(now_ - watched_from_ + error_grace), step.world.name(step.node),
                  excerpt_of(line, 500))};
}

std::unique_ptr<Judge> make_error_checker(std::shared_ptr<ErrorLines> lines) {
  return std::make_unique<ErrorChecker>(std::move(lines));
}

}  // namespace orrery::programs
