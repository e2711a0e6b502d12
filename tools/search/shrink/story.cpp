// The summary of a minimized run. Unlike other summaries, it includes requests and lost or duplicated messages, which
// matter in a short run.
#include "tools/search/shrink/story.hpp"

#include <cstddef>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/run/run.hpp"
#include "sim/trace/recorder.hpp"
#include "sim/trace/run_header.hpp"
#include "sim/trace/turns.hpp"
#include "sim/world/event_text.hpp"
#include "tools/base/console/text.hpp"
#include "tools/search/executor/run_here.hpp"
#include "tools/search/shrink/recorded.hpp"

namespace orrery::tools {
namespace {

using trace::Turn;

constexpr std::size_t most_sentences = 24;

/// Whether the fault is already described by its effect on the node or message.
bool shows_by_itself(std::string_view verb) {
  return verb == "crash" || verb == "restart" || verb == "drop" || verb == "duplicate";
}

class ShrunkRunSummarizer final : public trace::Recorder {
 public:
  ShrunkRunSummarizer(const sim::Plan& plan, sim::TrialProgress& progress, std::uint64_t last = 0)
      : Recorder(plan, {}, [this](const auto& record) { turns_.add(record); }, {.detail = trace::Detail::causes}),
        runs_binaries_(sim::backend_of(*plan.system).runs_binaries),
        turns_(trace::header_of(plan, {}), {.facts = runs_binaries_, .traffic = true}),
        mark_(progress, last),
        last_(last) {}

  void on_event(const sim::World& world, const sim::Event& event) override {
    if (world.events() == last_) event_ = sim::event_text(world.setup(), event);
    mark_.on_event(world, event);
    Recorder::on_event(world, event);
  }

  /// The whole summary, with `end` as its last sentence.
  [[nodiscard]] std::string text(const std::string& end) const {
    std::vector<std::string> told = sentences(true);
    if (told.size() > most_sentences) told = sentences(false);
    const std::size_t first = told.size() > most_sentences ? told.size() - most_sentences : 0;
    std::string text = first > 0 ? "... " : "";
    for (std::size_t i = first; i < told.size(); ++i) text += told[i] + ". ";
    return visible_lines(text + end);
  }
  [[nodiscard]] std::string end_of(const sim::RunResult& result) const {
    if (!result.violation) return result.failure + ".";
    const sim::Violation& violation = *result.violation;
    return fmt::format("Then {} is violated{}: {}.", violation.claim,
                       violation.node == no_node ? "" : " at " + turns_.name(violation.node.value), violation.evidence);
  }
  /// Describes a death in the last event that began.
  [[nodiscard]] std::string end_of(const std::string& death) const {
    const std::string what = death == hang ? "it hangs" : death;
    return fmt::format("Then the simulator process ends ({}): {}{}", event_.empty() ? "at startup" : event_, what,
                       what.ends_with('.') ? "" : ".");
  }

 private:
  [[nodiscard]] bool is_told(const Turn& turn) const {
    switch (turn.kind) {
      case Turn::Kind::role:
        return turn.style && !(turn.first && turn.style == trace::RoleStyle::idle);
      case Turn::Kind::status:
        return turn.text != name_of(sim::Status::paused) &&
               !(runs_binaries_ && turn.text == name_of(sim::Status::crashed));
      case Turn::Kind::fault:
        return !turn.ends &&
               (!shows_by_itself(turn.text) || (runs_binaries_ && (turn.text == "drop" || turn.text == "crash")));
      case Turn::Kind::note:
      case Turn::Kind::violation:
        return false;
      case Turn::Kind::message:
        return !runs_binaries_;  // one fault loses dozens of TCP segments
      case Turn::Kind::request:
      case Turn::Kind::fact:
        break;
    }
    return true;
  }
  /// Collapses consecutive duplicates. A long summary omits the clients' requests.
  [[nodiscard]] std::vector<std::string> sentences(bool with_requests) const {
    std::vector<std::string> told;
    for (const Turn& turn : turns_.so_far()) {
      if (!is_told(turn) || (turn.kind == Turn::Kind::request && !with_requests)) continue;
      std::string sentence = turns_.sentence_of(turn);
      if (told.empty() || told.back() != sentence) told.push_back(std::move(sentence));
    }
    return told;
  }

  bool runs_binaries_;
  trace::Turns turns_;
  sim::TrialMark mark_;
  std::uint64_t last_;
  std::string event_;  // the most recent event
};

}  // namespace

SummarizedRun run_with_summary(const sim::Plan& plan, const RunSpec& spec, ObserverList observers,
                               sim::TrialProgress& progress) {
  ShrunkRunSummarizer summarizer(plan, progress);
  observers.add(summarizer);
  sim::RunResult result = run_here(plan, spec, observers.observer()).result;
  std::string summary = summarizer.text(summarizer.end_of(result));
  return {std::move(result), std::move(summary)};
}

ShrunkStory story_of(const sim::Plan& plan, sim::Trials& trials) {
  ShrunkStory story;
  sim::TrialProgress& progress = trials.progress();
  const std::string* const death = trials.run([&] {
    SummarizedRun run = run_with_summary(plan, spec_of(plan), {}, progress);
    story = {std::move(run.summary), run.result.events};
  });
  if (death == nullptr) return story;
  const std::string what = *death;
  story.events = progress.events;
  ShrunkRunSummarizer teller(plan, progress, story.events);
  try {
    if (story.events > 0) static_cast<void>(run_here(plan, spec_of(plan), &teller));
  } catch (const sim::TrialCut&) {  // stopped before the event that kills the process
  }
  story.text = teller.text(teller.end_of(what));
  return story;
}

}  // namespace orrery::tools
