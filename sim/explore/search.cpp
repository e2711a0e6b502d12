// A state also counts as visited if it was visited with more budget left. A state's key is its digest with the index of
// its budget usage in the high bits, so all keys of one digest lie in one probe sequence of the table.
#include "sim/explore/search.hpp"

#include <algorithm>
#include <bit>
#include <utility>

namespace orrery::explore {
namespace {

constexpr std::uint32_t look_words = 1U << 21U;
constexpr std::uint32_t ranks_of_novelty = 17;
constexpr unsigned costs_shift = 40;

/// So that no key is 0.
std::uint64_t digest_in_table(std::uint64_t digest) { return digest << (64 - costs_shift) == 0 ? digest + 1 : digest; }

}  // namespace

Search::Search(Order order, std::uint32_t most_depth, std::uint64_t root_digest, std::pmr::memory_resource& memory)
    : order_(order),
      most_depth_(most_depth),
      seen_(1'024, &memory),
      origins_(&memory),
      waiting_(order == Order::novelty ? ranks_of_novelty : 1, &memory),
      looks_(order == Order::novelty ? look_words : 0) {
  add(root_digest, {}, {}, 0, 0);
}

void Search::insert(std::uint64_t key) {
  auto place = static_cast<std::size_t>(key & (seen_.size() - 1));
  while (seen_[place] != 0) place = (place + 1) & (seen_.size() - 1);
  seen_[place] = key;
}

void Search::grow() {
  const auto old = std::exchange(seen_, std::pmr::vector<std::uint64_t>(seen_.size() * 2, seen_.get_allocator()));
  for (const std::uint64_t key : old)
    if (key != 0) insert(key);
}

bool Search::is_covered(const Successor& successor) const {
  const std::uint64_t digest = digest_in_table(successor.digest);
  const std::size_t last = seen_.size() - 1;
  for (auto place = static_cast<std::size_t>(digest & last); seen_[place] != 0; place = (place + 1) & last) {
    const std::uint64_t costs = std::rotr(seen_[place] ^ digest, costs_shift);
    if (costs < costs_.size() && costs_[costs].is_within(successor.used)) return true;
  }
  return false;
}

void Search::add(std::uint64_t digest, Costs used, Origin origin, std::uint32_t depth, std::uint32_t queue) {
  if (places_of_costs_.find(used.word()) == NumberTable::absent) {
    places_of_costs_.add(used.word(), static_cast<std::uint32_t>(costs_.size()));
    costs_.push_back(used);
  }
  const auto state = static_cast<std::uint32_t>(counts_.states++);
  if (counts_.states > seen_.size() / 5 * 4) grow();
  insert(digest_in_table(digest) ^ std::uint64_t{places_of_costs_.find(used.word())} << costs_shift);
  if (state % block == 0) origins_.emplace_back().reserve(block);
  origins_.back().push_back(origin);
  if (levels_.size() <= depth) levels_.resize(depth + 1);
  ++levels_[depth];
  waiting_[queue].push_back(state);
}

std::uint32_t Search::queue_for(const Successor& successor, const Job& job) {
  if (order_ != Order::novelty) return 0;
  std::uint64_t& word = looks_[successor.look / 64 % look_words];
  const std::uint64_t bit = std::uint64_t{1} << successor.look % 64;
  const bool is_new = (word & bit) == 0;
  word |= bit;
  return is_new ? 0 : std::min(job.queue + 1, ranks_of_novelty - 1);
}

void Search::take(const Job& job, const Expansion& expansion) {
  constexpr std::size_t ahead = 16;
  const std::vector<Successor>& all = expansion.successors;
  counts_.expanded += job.states.size();
  counts_.transitions += all.size() + expansion.left_out;
  counts_.left_out += expansion.left_out;
  counts_.events += expansion.events;
  counts_.checkers.add(expansion.checkers);
  for (std::size_t i = 0; i < all.size() && !failure_; ++i) {
    if (i + ahead < all.size()) __builtin_prefetch(&seen_[all[i + ahead].digest & (seen_.size() - 1)]);
    const Successor& each = all[i];
    const std::uint32_t depth = job.depths[each.of] + 1;
    if (each.fails == 0 && is_covered(each)) continue;
    if (depth > most_depth_) {
      ++counts_.too_deep;
    } else if (each.fails == 0) {
      add(each.digest, each.used, {job.states[each.of], each.choice}, depth, queue_for(each, job));
    } else {
      failure_ = {each.choice};
      for (std::uint32_t state = job.states[each.of]; state != 0; state = origin(state).parent)
        failure_->push_back(origin(state).choice);
      std::ranges::reverse(*failure_);
    }
  }
}

/// Sizes a job to a few milliseconds of work, however many moves a state has.
std::uint64_t Search::states_in_job(std::uint64_t room) const {
  if (order_ == Order::depth) return 8;
  const std::uint64_t moves = 1 + counts_.transitions / std::max<std::uint64_t>(counts_.expanded, 1);
  return 1 + std::min<std::uint64_t>(order_ == Order::breadth ? 16'384 : 2'048, room) / moves;
}

Job Search::take_waiting(std::uint64_t room) {
  const auto queue = std::ranges::find_if(waiting_, [](const auto& each) { return !each.empty(); });
  if (queue == waiting_.end()) return {};
  const auto count = static_cast<std::ptrdiff_t>(std::min<std::uint64_t>(queue->size(), states_in_job(room)));
  const auto first = order_ == Order::depth ? queue->end() - count : queue->begin();
  Job job{{first, first + count}, {}, {}, static_cast<std::uint32_t>(queue - waiting_.begin())};
  queue->erase(first, first + count);
  return job;
}

std::optional<Job> Search::next_job(std::uint64_t room) {
  Job job = take_waiting(room);
  if (job.states.empty()) return std::nullopt;
  std::vector<std::uint32_t> last{0};  // the previous path's states; a parent has a lower number than its child
  std::vector<std::uint32_t> rest;
  for (std::uint32_t state : job.states) {
    rest.clear();
    while (state != last.back()) {
      if (state < last.back()) {
        last.pop_back();
      } else {
        rest.push_back(state);
        state = origin(state).parent;
      }
    }
    job.paths.push_back(static_cast<std::uint32_t>(last.size() - 1));
    job.paths.push_back(static_cast<std::uint32_t>(rest.size()));
    for (auto each = rest.rbegin(); each != rest.rend(); ++each) {
      last.push_back(*each);
      job.paths.push_back(origin(*each).choice);
    }
    job.depths.push_back(static_cast<std::uint32_t>(last.size() - 1));
  }
  return job;
}

std::uint64_t Search::bytes() const {
  return seen_.size() * sizeof(std::uint64_t) + origins_.size() * block * sizeof(Origin) +
         waiting() * sizeof(std::uint32_t) + looks_.size() * sizeof(std::uint64_t);
}

void Search::save(const std::function<void(std::span<const std::byte>)>& write) const {
  const auto put = [&](const auto& list) {
    const std::uint64_t size = list.size();
    write(std::as_bytes(std::span(&size, 1)));
    write(std::as_bytes(std::span(list)));
  };
  write(std::as_bytes(std::span(&counts_, 1)));
  put(seen_);
  put(costs_);
  for (const auto& origins : origins_) put(origins);
  for (const auto& queue : waiting_) put(std::vector<std::uint32_t>(queue.begin(), queue.end()));
  put(looks_);
  put(levels_);
}

void Search::load(const std::function<void(std::span<std::byte>)>& read) {
  const auto get = [&](auto& list) {
    std::uint64_t size = 0;
    read(std::as_writable_bytes(std::span(&size, 1)));
    list.resize(static_cast<std::size_t>(size));
    read(std::as_writable_bytes(std::span(list)));
  };
  read(std::as_writable_bytes(std::span(&counts_, 1)));
  get(seen_);
  get(costs_);
  places_of_costs_ = {};
  for (std::uint32_t i = 0; i < costs_.size(); ++i) places_of_costs_.add(costs_[i].word(), i);
  origins_.resize(static_cast<std::size_t>((counts_.states + block - 1) / block));
  for (auto& origins : origins_) get(origins);
  for (auto& queue : waiting_) {
    std::vector<std::uint32_t> states;
    get(states);
    queue.assign(states.begin(), states.end());
  }
  get(looks_);
  get(levels_);
}

std::uint64_t whole_depth(std::span<const std::uint64_t> levels, std::uint64_t waiting) {
  std::size_t depth = levels.size();
  while (waiting > 0) waiting -= std::min(waiting, levels[--depth]);
  return depth;
}

}  // namespace orrery::explore
