// A message belongs to a change if it leaves or reaches the node at the very time of the change.
#include "tools/render/diagrams/lock_messages.hpp"

#include <map>

#include "tools/render/diagrams/thinning.hpp"

namespace orrery::diagrams {
namespace {

bool is_at_lock_change(const Flight& flight, const LockChanges& changes) {
  return changes.contains({flight.to, flight.ended}) || changes.contains({flight.from, flight.sent});
}

std::set<std::size_t> essential_lock_messages(const Story& story, const std::vector<std::size_t>& candidates,
                                              const LockChanges& changes) {
  using SenderAndReceiver = std::pair<std::size_t, std::size_t>;
  std::set<std::size_t> kept;
  std::set<SenderAndReceiver> lossy;
  std::map<SenderAndReceiver, std::size_t> last_requests;
  for (const std::size_t i : candidates) {
    const Flight& flight = story.flights[i];
    if (story.is_client(flight.from)) last_requests[{flight.from, flight.to}] = i;
    if (flight.fate == Fate::lost && lossy.emplace(flight.from, flight.to).second) kept.insert(i);
    if (!is_at_lock_change(flight, changes)) continue;
    kept.insert(i);
    if (const auto request = last_requests.find({flight.to, flight.from}); request != last_requests.end())
      kept.insert(request->second);
  }
  return kept;
}

}  // namespace

LockMessages choose_lock_messages(const Story& story, const std::vector<std::size_t>& candidates,
                                  const LockChanges& changes, std::size_t most) {
  const std::vector<std::size_t> distinct = thin(story, candidates, candidates.size()).drawn;
  std::set<std::size_t> drawn(distinct.begin(), distinct.end());
  for (const std::size_t i : candidates)
    if (is_at_lock_change(story.flights[i], changes)) drawn.insert(i);
  if (drawn.size() <= most) return {std::move(drawn), true};
  drawn = essential_lock_messages(story, candidates, changes);
  if (drawn.size() > kLockMessagesMost) drawn.clear();
  return {std::move(drawn), false};
}

}  // namespace orrery::diagrams
