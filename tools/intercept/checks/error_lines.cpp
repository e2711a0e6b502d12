// The property counts as checked only once the run has lasted long enough for it to fail.
#include "tools/intercept/checks/error_lines.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <set>
#include <variant>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/intercept/nodes/line_patterns.hpp"

namespace orrery::programs {
namespace {

constexpr std::array<ClaimInfo, 1> error_infos{{
    {"programs.no_new_errors", ClaimKind::always,
     "after the faults have healed, no server keeps logging a kind of error that none logged before them"},
}};
constexpr Duration error_grace = std::chrono::seconds(10);
constexpr Duration error_spacing = std::chrono::seconds(1);  // a burst counts once
constexpr int error_repeats = 3;

bool has_error_level(std::string_view line) {
  constexpr std::array levels{"ERROR",     "FATAL",  "PANIC",   "CRITICAL", "SEVERE",      "[ERR]",
                              "[error]",   "[crit]", "[alert]", " E | ",    "level=error", R"("level":"error")",
                              R"("s":"E")"};
  return std::ranges::any_of(levels, [&](const char* level) { return line.find(level) != std::string_view::npos; });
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

std::optional<LinePattern> optional_pattern(const std::string& name, const std::string& text) {
  return text.empty() ? std::nullopt : std::optional(LinePattern(name, name, text, std::nullopt));
}

class ErrorChecker final : public Judge {
 public:
  ErrorChecker(const Config& config, const Coordinator& coordinator, RunNotes& notes)
      : servers_(config.servers),
        coordinator_(&coordinator),
        notes_(&notes),
        errors_(optional_pattern("errors", config.options.errors)),
        harmless_(optional_pattern("harmless_errors", config.options.harmless_errors)) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return error_infos; }
  [[nodiscard]] bool concerns(const Step&) const override { return !is_ignored_; }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<ErrorChecker>(*this); }

  void judge(const Step& step, Verdicts& verdicts) override {
    is_ignored_ = verdicts.marks().front().ignored;
    if (is_ignored_) return;
    if (coordinator_->is_test_over()) watched_from_ = std::min(watched_from_, step.now + error_grace);
    was_disturbed_ = was_disturbed_ || (!coordinator_->is_setting_up() && is_any_server_faulty(step.world));
    if (was_disturbed_ && step.now - error_repeats * error_spacing >= watched_from_)
      verdicts.check(std::size_t{0}, true, no_node, [] { return std::string(); });
    if (std::ranges::count(servers_, step.node) == 0) return;
    for (const Effect& effect : step.effects)
      if (const auto* const observed = std::get_if<Observe>(&effect)) {
        was_disturbed_ = was_disturbed_ || observed->fact.as<Stopped>() != nullptr;
        if (const auto* const printed = observed->fact.as<Printed>()) take(step, printed->line, verdicts);
      }
  }

 private:
  struct Repeats {
    int count = 0;
    Duration next{};  // when another occurrence counts
  };

  [[nodiscard]] bool is_any_server_faulty(const WorldView& world) const {
    for (const NodeId one : servers_)
      for (const NodeId other : servers_)
        if (world.parted(one, other)) return true;
    return false;
  }

  void take(const Step& step, const std::string& line, Verdicts& verdicts) {
    if (errors_ ? !errors_->match(line) : !has_error_level(line)) return;
    const std::string kind = kind_of_error(line);
    if (!was_disturbed_) usual_.insert(kind);
    if (step.now < watched_from_ || usual_.contains(kind) || (harmless_ && harmless_->match(line))) return;
    Repeats& repeats = repeats_[{step.node, kind}];
    if (step.now < repeats.next) return;
    repeats = {repeats.count + 1, step.now + error_spacing};
    verdicts.check(std::size_t{0}, repeats.count < error_repeats, step.node, [&] {
      notes_->blame(step.node, kind);
      return fmt::format(
          "{} after the faults and drivers ended, {} keeps logging an error that no server logged before "
          "the faults: {}",
          print_duration(step.now - watched_from_ + error_grace), step.world.name(step.node), excerpt_of(line, 500));
    });
  }

  std::vector<NodeId> servers_;
  const Coordinator* coordinator_;
  RunNotes* notes_;
  std::optional<LinePattern> errors_;
  std::optional<LinePattern> harmless_;
  bool is_ignored_ = false;
  bool was_disturbed_ = false;
  Duration watched_from_ = Duration::max();
  std::set<std::string> usual_;
  std::map<std::pair<NodeId, std::string>, Repeats> repeats_;
};

}  // namespace

std::unique_ptr<Judge> make_error_checker(const Config& config, const Coordinator& coordinator, RunNotes& notes) {
  return std::make_unique<ErrorChecker>(config, coordinator, notes);
}

}  // namespace orrery::programs
