// Slots are numbered bits: 64 for operations that return, more for those that may stay open for ever.
#include "sim/history/frontier.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include "algorithms/process/digest.hpp"
#include "algorithms/process/ensure.hpp"
#include "sim/history/demands.hpp"

namespace orrery::history {
namespace {

constexpr std::uint32_t last_item = 0xffff'ffffU;

bool within(const MayBits& a, const MayBits& b) {
  for (std::size_t i = 0; i < a.size(); ++i)
    if ((a[i] & ~b[i]) != 0) return false;
  return true;
}
bool meets(const MayBits& a, const MayBits& b) {
  for (std::size_t i = 0; i < a.size(); ++i)
    if ((a[i] & b[i]) != 0) return true;
  return false;
}
std::uint64_t bit(std::uint32_t slot) { return std::uint64_t{1} << (slot % 64); }

template <class Visit>
void each_bit(std::uint64_t bits, Visit&& visit) {
  for (; bits != 0; bits &= bits - 1) visit(static_cast<std::uint32_t>(std::countr_zero(bits)));
}

}  // namespace

ConfigurationSet::Bucket& ConfigurationSet::bucket_of(const Configuration& configuration) {
  Bucket& bucket = table_[mix(configuration.state, configuration.must) & (buckets_ - 1)];
  if (bucket.epoch != epoch_) bucket = {epoch_, last_item};
  return bucket;
}

bool ConfigurationSet::insert(const Configuration& configuration) {
  const auto can_do_as_much = [&](const Configuration& other) {
    return other.state == configuration.state && other.must == configuration.must &&
           within(other.may, configuration.may);
  };
  if (buckets_ == 0) {
    if (std::ranges::any_of(items_, can_do_as_much)) return false;
    items_.push_back(configuration);
    if (items_.size() > few) make_table(4 * few);
    return true;
  }
  Bucket& bucket = bucket_of(configuration);
  for (std::uint32_t i = bucket.head; i != last_item; i = next_[i])
    if (can_do_as_much(items_[i])) return false;
  next_.push_back(bucket.head);
  bucket.head = static_cast<std::uint32_t>(items_.size());
  items_.push_back(configuration);
  if (items_.size() > buckets_) make_table(4 * buckets_);
  return true;
}

void ConfigurationSet::make_table(std::size_t buckets) {
  if (buckets > table_.size()) table_.resize(buckets);
  buckets_ = buckets;
  ++epoch_;
  next_.resize(items_.size());
  for (std::uint32_t i = 0; i < items_.size(); ++i) {
    Bucket& bucket = bucket_of(items_[i]);
    next_[i] = bucket.head;
    bucket.head = i;
  }
}

void ConfigurationSet::clear() {
  items_.clear();
  buckets_ = 0;
}

void ConfigurationSet::swap(ConfigurationSet& other) noexcept {
  items_.swap(other.items_);
  next_.swap(other.next_);
  table_.swap(other.table_);
  std::swap(epoch_, other.epoch_);
  std::swap(buckets_, other.buckets_);
}

Frontier::Frontier(const Model& model, State initial, std::uint64_t limit) : model_(&model), limit_(limit) {
  now_.insert({initial, 0, {}});
}

void Frontier::give_up() {
  standing_ = Verdict::unknown;
  now_.clear();
  must_.clear();
  may_.clear();
  open_must_ = 0;
  observers_ = 0;
  overdue_ = 0;
  open_may_ = {};
  swaps_ = {};
}

std::uint32_t Frontier::invoke(const Operation& operation, Values& values) {
  if (standing_ != Verdict::yes) return no_slot;
  if (operation.returned == never) {
    std::uint32_t slot = 0;
    while (slot < may_max && (open_may_[slot / 64] & bit(slot)) != 0) ++slot;
    if (slot == may_max) {
      give_up();
      return no_slot;
    }
    if (slot >= may_.size()) may_.resize(slot + 1);
    Slot own{operation, overdue_, 0, {}};
    for (std::uint32_t word = 0; word < open_may_.size(); ++word)
      each_bit(open_may_[word], [&](std::uint32_t i) {
        if (are_twins(may_[word * 64 + i].operation, operation)) own.elder_may[word] |= bit(i);
      });
    may_[slot] = own;
    open_may_[slot / 64] |= bit(slot);
    if (model_->asked({}, operation, values).what == Asked::What::one) swaps_[slot / 64] |= bit(slot);
    return no_slot;
  }
  if (~open_must_ == 0 && overdue_ != 0) {  // those that wait make room
    if (explore(0, Effort::all, values))
      close(overdue_);
    else
      give_up();
    if (standing_ != Verdict::yes) return no_slot;
  }
  const auto slot = static_cast<std::uint32_t>(std::countr_one(open_must_));
  if (slot == must_max) {
    give_up();
    return no_slot;
  }
  if (slot >= must_.size()) must_.resize(slot + 1);
  Slot own{operation, overdue_, 0, {}};
  each_bit(open_must_, [&](std::uint32_t i) {
    Slot& other = must_[i];
    if (other.earlier != overdue_ || !are_twins(other.operation, operation)) return;  // or they can't change places
    if (other.operation.returned < operation.returned)
      own.elder |= bit(i);
    else
      other.elder |= bit(slot);
  });
  must_[slot] = own;
  open_must_ |= bit(slot);
  if (model_->observes(operation)) {
    observers_ |= bit(slot);
    for (std::size_t i = 0; i < now_.size(); ++i)
      if ((overdue_ & ~now_[i].must) == 0 && step_of(*model_, now_[i].state, operation, values) != impossible)
        now_[i].must |= bit(slot);
  }
  return slot;
}

void Frontier::take_effect_at_once(Configuration& configuration, Values& values) const {
  for (std::uint64_t before = ~configuration.must; before != configuration.must;) {  // one may wait for another
    before = configuration.must;
    each_bit(observers_ & ~configuration.must, [&](std::uint32_t i) {
      if ((must_[i].earlier & ~configuration.must) != 0) return;
      if (step_of(*model_, configuration.state, must_[i].operation, values) != impossible) configuration.must |= bit(i);
    });
  }
}

void Frontier::reach(const Configuration& configuration, std::uint64_t targets) {
  if ((targets & ~configuration.must) != 0) {
    level_.insert(configuration);
    return;
  }
  Configuration done = configuration;
  done.must &= ~targets;
  then_.insert(done);
}

void Frontier::find_goals(const Configuration& configuration, Values& values) {
  goals_.clear();
  only_goals_ = true;
  each_bit(open_must_ & ~configuration.must, [&](std::uint32_t i) {
    const Asked asked = model_->asked(configuration.state, must_[i].operation, values);
    if (asked.what == Asked::What::some) only_goals_ = false;
    if (asked.what == Asked::What::one) goals_.push_back(asked.state);
  });
  if (goals_.empty()) return;
  // What leads from one state to another makes a goal of the first if the second is on the way to one.
  const auto known = [&](State state) { return std::ranges::find(goals_, state) != goals_.end(); };
  for (std::size_t before = 0; before != goals_.size();) {
    before = goals_.size();
    for (std::uint32_t word = 0; word < swaps_.size(); ++word)
      each_bit(swaps_[word] & open_may_[word] & ~configuration.may[word], [&](std::uint32_t i) {
        const Operation& swap = may_[word * 64 + i].operation;
        const State from = model_->asked(configuration.state, swap, values).state;
        if (!known(from) && is_on_the_way(model_->step(from, swap, values), values)) goals_.push_back(from);
      });
  }
}

bool Frontier::is_on_the_way(State state, const Values& values) const {
  return std::ranges::any_of(goals_, [&](State goal) { return model_->may_grow(state, goal, values); });
}

/// Everything that one open operation can make of it.
void Frontier::try_all(const Configuration& configuration, std::uint64_t targets, Values& values) {
  each_bit(open_must_ & ~observers_ & ~configuration.must, [&](std::uint32_t i) {
    if (((must_[i].elder | must_[i].earlier) & ~configuration.must) != 0) return;
    Configuration after = configuration;
    after.state = step_of(*model_, configuration.state, must_[i].operation, values);
    if (after.state == impossible) return;
    after.must |= bit(i);
    take_effect_at_once(after, values);
    reach(after, targets);
  });
  if (only_goals_ && goals_.empty()) return;
  const bool is_lost = only_goals_ && !is_on_the_way(configuration.state, values);  // but for what forgets it
  for (std::uint32_t word = 0; word < open_may_.size(); ++word)
    each_bit(open_may_[word] & ~configuration.may[word], [&](std::uint32_t i) {
      const Slot& slot = may_[word * 64 + i];
      MayBits left = configuration.may;
      for (std::size_t each = 0; each < left.size(); ++each) left[each] = ~left[each];
      if (meets(slot.elder_may, left) || (slot.earlier & ~configuration.must) != 0) return;
      if (is_lost && !model_->forgets(slot.operation)) return;
      Configuration after = configuration;
      after.state = step_of(*model_, configuration.state, slot.operation, values);
      if (after.state == impossible || after.state == configuration.state) return;
      if (only_goals_ && !is_on_the_way(after.state, values)) return;
      after.may[word] |= bit(i);
      take_effect_at_once(after, values);
      reach(after, targets);
    });
}

bool Frontier::explore(std::uint64_t returning, Effort effort, Values& values) {
  const std::uint64_t targets = overdue_ | returning;
  const std::uint64_t limit = limit_ * static_cast<std::uint64_t>(std::popcount(targets));
  then_.clear();
  level_.clear();
  goals_.clear();
  only_goals_ = false;
  for (std::size_t i = 0; i < now_.size(); ++i) reach(now_[i], targets);
  each_bit(returning, [&](std::uint32_t slot) {
    if (must_[slot].operation.optional)
      for (std::size_t i = 0; i < level_.size(); ++i) then_.insert(level_[i]);
  });
  for (std::size_t i = 0; i < level_.size() && level_.size() + then_.size() <= limit; ++i) {
    if (effort == Effort::one_way && !then_.empty()) break;
    const Configuration configuration = level_[i];
    if (effort == Effort::one_way) {
      find_goals(configuration, values);
      only_goals_ = true;  // this may miss an order, which a complete search then finds
    } else if (effort == Effort::asked_for) {
      only_goals_ = (configuration.must & returning) == 0;  // what comes after it is not forgotten
      if (only_goals_) find_goals(configuration, values);
    }
    try_all(configuration, targets, values);
  }
  looked_at_ += level_.size() + then_.size();
  return level_.size() + then_.size() <= limit;
}

void Frontier::finish(std::uint32_t slot, Values& values) {
  if (standing_ != Verdict::yes || slot == no_slot) return;
  const Operation& operation = must_[slot].operation;
  const bool sparing = !exact_ && open_may_ != MayBits{};
  const bool forgets = sparing && model_->forgets(operation);
  const auto has_witness = [&] {
    explore(bit(slot), Effort::one_way, values);
    return !then_.empty();
  };
  if (sparing && !forgets && std::popcount(open_must_) <= waiting_most && has_witness()) {
    overdue_ |= bit(slot);
    return;
  }
  // A waiting operation that overlaps this one may follow it, with any operations of unknown outcome in between. Only
  // a later result shows which, so it keeps waiting.
  const std::uint64_t overlapping = overdue_ & ~must_[slot].earlier;
  const std::uint64_t still_waiting = forgets && overlapping != 0 && has_witness() ? overlapping : 0;
  overdue_ &= ~still_waiting;
  if (!explore(bit(slot), forgets ? Effort::asked_for : Effort::all, values)) return give_up();
  if (forgets && then_.empty()) explore(bit(slot), Effort::all, values);  // for who asks which states were tried
  if (then_.empty()) {
    standing_ = Verdict::no;
    return;
  }
  close(overdue_ | bit(slot));
  overdue_ = still_waiting;
}

void Frontier::close(std::uint64_t over) {
  overdue_ = 0;
  open_must_ &= ~over;
  observers_ &= ~over;
  for (Slot& each : must_) {
    each.elder &= ~over;
    each.earlier &= ~over;
  }
  for (Slot& each : may_) each.earlier &= ~over;
  now_.swap(then_);
  close_used();
}

std::vector<State> Frontier::states_tried(std::uint32_t slot) const {
  std::vector<State> states;
  for (const ConfigurationSet* set : {&now_, &level_})
    for (std::size_t i = 0; i < set->size(); ++i) {
      const Configuration& each = (*set)[i];
      if ((overdue_ & ~each.must) != 0 || (each.must & bit(slot)) != 0) continue;  // too early, or after it
      if (std::ranges::find(states, each.state) == states.end()) states.push_back(each.state);
    }
  return states;
}

/// An operation of unknown outcome that every configuration has used is over.
void Frontier::close_used() {
  MayBits used = open_may_;
  bool any = false;
  for (std::size_t word = 0; word < used.size(); ++word) {
    for (std::size_t i = 0; i < now_.size() && used[word] != 0; ++i) used[word] &= now_[i].may[word];
    any = any || used[word] != 0;
  }
  if (!any) return;
  for (std::size_t word = 0; word < used.size(); ++word) {
    open_may_[word] &= ~used[word];
    swaps_[word] &= ~used[word];
    for (std::size_t i = 0; i < now_.size(); ++i) now_[i].may[word] &= ~used[word];
    for (Slot& slot : may_) slot.elder_may[word] &= ~used[word];
  }
}

void Frontier::move_to(const Values& from, Values& to) {
  const auto move = [&](Slot& slot) {
    Operation& own = slot.operation;
    own.argument = to.copied(from, own.argument);
    own.second = to.copied(from, own.second);
    own.result = to.copied(from, own.result);
    if (own.only_in != impossible) own.only_in = model_->copied(own.only_in, from, to);
    model_->normalize(own, to);
  };
  each_bit(open_must_, [&](std::uint32_t i) { move(must_[i]); });
  for (std::uint32_t word = 0; word < open_may_.size(); ++word)
    each_bit(open_may_[word], [&](std::uint32_t i) { move(may_[word * 64 + i]); });
  then_.clear();
  for (std::size_t i = 0; i < now_.size(); ++i) {
    Configuration moved = now_[i];
    moved.state = model_->copied(moved.state, from, to);
    then_.insert(moved);
  }
  now_.swap(then_);
}

Found advance(std::span<const Operation> operations, const Model& model, State initial, Values& values,
              std::uint64_t limit, std::uint64_t limit_of_all) {
  std::vector<std::uint32_t> slots(operations.size(), Frontier::no_slot);
  Frontier frontier(model, initial, limit);
  if (std::ranges::any_of(operations, [](const Operation& each) { return each.optional; })) frontier.keep_all();
  Found found;
  for (const auto& [position, event] : calls_and_returns(operations)) {
    const std::uint32_t i = event / 2;
    if (event % 2 == 0) {
      slots[i] = frontier.invoke(operations[i], values);
    } else {
      frontier.finish(slots[i], values);
      if (frontier.standing() == Verdict::no) {
        found.broken_at = position;
        found.broken = i;
      }
    }
    if (frontier.standing() != Verdict::yes || frontier.looked_at() > limit_of_all) break;
  }
  const bool gave_up = frontier.standing() == Verdict::yes && frontier.looked_at() > limit_of_all;
  found.verdict = gave_up ? Verdict::unknown : frontier.standing();
  found.configurations = frontier.looked_at();
  return found;
}

}  // namespace orrery::history
