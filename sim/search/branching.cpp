// A state keeps the seeds of the bursts that led to it, and only a failing run is repeated to record it.
#include "sim/search/branching.hpp"

#include <algorithm>
#include <deque>
#include <limits>
#include <map>
#include <memory>
#include <utility>

#include "sim/world/fatal_milestone.hpp"

namespace orrery::sim {
namespace {

/// A burst, and how many of its steps were taken.
struct Leg {
  std::uint64_t seed = 0;
  std::uint64_t steps = 0;
};

class BranchingSearch {
 public:
  BranchingSearch(const std::function<World(Observer*)>& boot, const SearchSpace& space, std::uint64_t seed)
      : boot_(boot), space_(space), focus_(seed), random_(seed) {}

  /// Many short searches, each with its own focus, find more than a long one.
  Branched run() {
    constexpr std::uint64_t events_max = 40'000;
    constexpr std::uint64_t idle_bursts_max = 100;
    saved_.push_back({root(nullptr), {}});
    // Each saved world may have its own table of all links, so a large cluster affords fewer.
    const std::size_t nodes = saved_.front().branch.world.node_count();
    const std::size_t shapes_max = std::clamp<std::size_t>(4'000'000 / (nodes * nodes), 2, 4'000);
    for (std::uint64_t idle = 0; result_.events < events_max && saved_.size() < shapes_max && idle < idle_bursts_max;) {
      const std::size_t known = saved_.size();
      Saved& from = rare_state();
      from.count_visit();
      const MilestoneMark milestones;
      std::vector<Leg> path = from.path;
      path.push_back({random_, 0});
      if (fails_from(from.branch, path)) {
        result_.failure = record(path, milestones);
        break;
      }
      idle = saved_.size() == known ? idle + 1 : 0;
    }
    return std::move(result_);
  }

 private:
  struct Saved {
    Branch branch;  // the shortest or the first run to this shape
    std::vector<Leg> path;
    std::uint64_t visits = 1;
    std::vector<std::uint64_t*> visits_of_traits{};  // see Focus::follows_held

    void count_visit() {
      ++visits;
      for (std::uint64_t* const count : visits_of_traits) ++*count;
    }
    [[nodiscard]] std::pair<std::uint64_t, std::uint64_t> familiarity() const {
      std::uint64_t least = std::numeric_limits<std::uint64_t>::max();
      for (const std::uint64_t* const count : visits_of_traits) least = std::min(least, *count);
      return {least, visits};
    }
  };

  [[nodiscard]] Branch root(Observer* observer) const {
    Branch branch{boot_(observer), {focus_, 0}};
    branch.world.watch(nullptr);
    branch.world.dismiss_director();
    branch.world.set_quiet_since(Duration::max());
    branch.shape = {focus_, branch.world.node_count()};
    return branch;
  }

  [[nodiscard]] Saved& rare_state() {
    const int candidates = focus_.follows_held ? 24 : 4;
    Saved* rarest = nullptr;
    for (int i = 0; i < candidates; ++i) {
      Saved& each = saved_[(random_ = mix(random_, 1)) % saved_.size()];
      if (rarest == nullptr || each.familiarity() < rarest->familiarity()) rarest = &each;
    }
    return *rarest;
  }

  /// Makes the last burst of the path, and counts its steps there.
  [[nodiscard]] bool fails_from(Branch branch, std::vector<Leg>& path) {
    std::uint64_t shape = branch.shape.hash(branch.held);
    Burst burst(branch, space_, focus_, path.back().seed, nullptr);
    try {
      for (++result_.events; burst.step(); ++result_.events) {
        ++path.back().steps;
        const std::uint64_t before = std::exchange(shape, branch.shape.hash(branch.held));
        if (shape != before) visit(shape, branch, path, burst);
      }
    } catch (const EnsureFailure& failure) {
      result_.evidence = failure.what();
      return true;
    }
    const Violation* const violation = branch.world.violation();
    if (violation != nullptr) result_.evidence = violation->claim + " is violated: " + violation->evidence;
    return violation != nullptr;
  }

  void visit(std::uint64_t shape, const Branch& branch, const std::vector<Leg>& path, const Burst& burst) {
    const auto [place, is_new] = by_shape_.try_emplace(shape, saved_.size());
    if (is_new) saved_.push_back({branch, path, 0});
    Saved& saved = saved_[place->second];
    if (is_new && focus_.follows_held)
      for (const HeldBack& message : branch.held)
        for (const std::uint64_t trait : branch.shape.traits_of(message))
          saved.visits_of_traits.push_back(&visits_by_trait_[trait]);
    saved.count_visit();
    const bool is_shorter = !focus_.keeps_history && branch.world.events() < saved.branch.world.events();
    if (is_shorter) {
      saved.branch = branch;
      saved.path = path;
    }
    if (is_new || is_shorter) burst.heal(saved.branch);
  }

  /// `milestones`: before the last burst.
  [[nodiscard]] std::vector<explore::Act> record(const std::vector<Leg>& path, MilestoneMark milestones) const {
    ActRecorder recorder;
    Branch branch = root(&recorder);
    try {
      for (const Leg& leg : path) {
        const bool is_last = &leg == &path.back();
        if (is_last) milestones.rewind();
        Burst burst(branch, space_, focus_, leg.seed, &recorder);
        for (std::uint64_t i = 0; i < leg.steps + (is_last ? 1 : 0); ++i) burst.step();
        burst.heal(branch);
      }
    } catch (const EnsureFailure&) {  // the failure that is being recorded
    }
    crash_context->doing = CrashContext::Doing::nothing;
    return std::move(recorder.acts());
  }

  const std::function<World(Observer*)>& boot_;
  const SearchSpace& space_;
  Focus focus_;
  std::uint64_t random_;
  std::deque<Saved> saved_;
  std::map<std::uint64_t, std::size_t> by_shape_;
  std::map<std::uint64_t, std::uint64_t> visits_by_trait_;
  Branched result_;
};

}  // namespace

Branched branching_search(const std::function<World(Observer*)>& boot, const SearchSpace& space, std::uint64_t seed) {
  return BranchingSearch(boot, space, seed).run();
}

}  // namespace orrery::sim
