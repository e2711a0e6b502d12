// The random choices of one world. A choice is a hash of the seed and of its address (choice_sources.hpp), so there is
// no generator to advance. The only state is what tells otherwise equal choices apart, and the durations that a
// scenario has pinned.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "algorithms/process/shared.hpp"
#include "sim/world/choice_sources.hpp"

namespace orrery::sim {

class RandomChoices {
  struct ScopeState {
    bool is_open = false;
    Repetitions repetitions;
  };

 public:
  /// Spans one event, or one call from outside of an event. Equal choices are numbered from the beginning of the
  /// outermost scope. Forks share this working memory, so they belong to one thread.
  class Scope {
   public:
    explicit Scope(RandomChoices& choices) : state_(*choices.scope_), is_outermost_(!state_.is_open) {
      if (!is_outermost_) return;
      state_.is_open = true;
      state_.repetitions.begin();
    }
    Scope(const Scope&) = delete;
    Scope& operator=(const Scope&) = delete;
    ~Scope() {
      if (is_outermost_) state_.is_open = false;
    }

   private:
    ScopeState& state_;
    bool is_outermost_;
  };

  /// `uses_ordinals`: equal choices are numbered from the beginning of the run, and their time does not matter. See
  /// Parts::flow_of.
  RandomChoices(std::shared_ptr<const ChoiceSource> source, bool uses_ordinals)
      : source_(std::move(source)), uses_ordinals_(uses_ordinals) {}

  [[nodiscard]] const ChoiceSource& source() const { return *source_; }
  void set_source(std::shared_ptr<const ChoiceSource> source) { source_ = std::move(source); }
  [[nodiscard]] bool uses_ordinals() const { return uses_ordinals_; }

  /// A number below `count`. REQUIRES: count > 0.
  [[nodiscard]] std::uint32_t choose(const Site& site, const PickAddress& address, std::uint32_t count) const {
    return source_->pick(site, address, count);
  }

  /// Returns PickAddress::repetition for the next choice with this site, subject and type.
  std::uint32_t next_repetition(std::uint64_t site, std::uint64_t subject, std::uint64_t type) {
    return uses_ordinals_ ? next_in_run(site, subject, type) : next_in_scope(site, subject, type);
  }
  /// The two ways to count, for choices that always use the same one.
  std::uint32_t next_in_scope(std::uint64_t site, std::uint64_t subject, std::uint64_t type) {
    return scope_->repetitions.next(site, subject, type);
  }
  std::uint32_t next_in_run(std::uint64_t site, std::uint64_t subject, std::uint64_t type);

  /// Fixes the `ordinal`-th duration that `node` chooses at `site`, counted from 1 and from now.
  void pin(NodeId node, const Site& site, std::uint32_t ordinal, Duration to);
  [[nodiscard]] bool has_unused_pin(NodeId node, const Site& site) const;
  /// Counts a duration that a node has chosen. Returns it, or the pinned one, clamped to `range`.
  [[nodiscard]] Duration apply_pins(NodeId node, const Site& site, Duration chosen, DurationRange range);

 private:
  struct PinnedDuration {
    NodeId node;
    std::uint64_t site;
    std::uint32_t choices_left;  // including the pinned one; 0: it has been used
    Duration to;
  };

  std::shared_ptr<const ChoiceSource> source_;
  std::shared_ptr<ScopeState> scope_ = std::make_shared<ScopeState>();
  std::map<std::uint64_t, std::uint32_t> ordinals_;  // by the hash of site, subject and type
  Cow<std::vector<PinnedDuration>> pins_;
  bool uses_ordinals_;
};

}  // namespace orrery::sim
