// Applies each request in the log to its lock's wait queue, independently of the real table.
#include "algorithms/locking/invariants/service/lines.hpp"

#include <algorithm>

#include "algorithms/locking/invariants/find_where.hpp"
#include "algorithms/locking/invariants/service/requests.hpp"
#include "algorithms/locking/protocol/service/key_commands.hpp"
#include "algorithms/locking/protocol/service/lock_commands.hpp"
#include "algorithms/raft/state.hpp"

namespace orrery::locking {

void Lines::read_log(const raft::State& server) {
  if (server.applied_index <= read) return;
  for (raft::LogIndex index = std::max(read + 1, server.log.first_index()); index <= server.applied_index; ++index)
    if (const auto* request = server.log.at(index).entry.command.as<kv::Request>()) take_in(*request, index);
  read = server.applied_index;
}

Asked* Lines::find_asked(kv::SessionId session) { return find_value(asked, session); }

Lines::Found Lines::find_waiting(kv::SessionId session, kv::Serial serial) {
  for (Line& line : lines)
    for (Place& place : line.places)
      if (place.waits && place.session == session && place.serial == serial) return {&line, &place};
  return {};
}

void Lines::refuse(const Found& found) {
  found.place->waits = false;
  if (found.place->count == 0) leave(*found.line, *found.place);
}

void Lines::end(kv::SessionId session) {
  for (Line& line : lines) std::erase_if(line.places, [&](const Place& place) { return place.session == session; });
  std::erase_if(lines, [](const Line& line) { return line.places.empty(); });
  if (Asked* last = find_asked(session)) last->left = 0;
}

void Lines::take_in(const kv::Request& request, raft::LogIndex index) {
  const std::string* lock = lock_of(request.command);
  if (lock == nullptr) return;
  Asked& last = asked[request.session];
  last.session = request.session;
  if (request.serial >= last.serial) last.index = index;
  if (request.serial <= last.serial) return;  // a duplicate
  last.serial = request.serial;
  last.lock = *lock;
  last.answered = false;
  last.left = 0;
  if (const auto* create = request.command.as<Create>()) last.mode = create->mode;

  const auto* take = request.command.as<Take>();
  if (take == nullptr && request.command.as<Drop>() == nullptr) return;
  Line* line = find_where(lines, [&](const Line& each) { return each.lock == *lock; });
  Place* own = line == nullptr
                   ? nullptr
                   : find_where(line->places, [&](const Place& place) { return place.session == request.session; });
  if (take != nullptr) {
    last.mode = take->mode;
    if (line == nullptr) line = &lines.emplace_back(Line{*lock, {}});
    if (own == nullptr) {
      line->places.push_back({request.session, request.serial, take->mode, take->permits, true, 0, 0});
    } else if (own->count > 0) {
      own->serial = request.serial;
      own->waits = true;
    }
  } else if (own != nullptr) {
    last.left = own->dropped > 0 ? own->count : 0;
    ++own->dropped;
    if (own->count <= 1)
      leave(*line, *own);
    else
      --own->count;
  }
}

void Lines::leave(Line& line, const Place& place) {
  line.places.erase(line.places.begin() + (&place - line.places.data()));
  if (line.places.empty()) lines.erase(lines.begin() + (&line - lines.data()));
}

}  // namespace orrery::locking
