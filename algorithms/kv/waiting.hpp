// The clients that are waiting for a reply from this server. This is not replicated state. The log records who sent a
// request but not to which server, so no client is waiting after a restart or at a new leader.
#pragma once

#include <algorithm>
#include <vector>

#include "algorithms/kv/sessions.hpp"
#include "algorithms/kv/state_machine.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::kv {

/// A session has one outstanding request, so it can wait only for its latest. A client may have several sessions: for
/// example, one for keepalives while another waits for a lock.
struct Waiting {
  struct Request {
    SessionId session{};
    Serial serial{};
    ORRERY_DESCRIBE_AS("WaitingRequest", Request, session, serial);
  };
  Cow<std::vector<Request>> requests;  ///< by session

  /// Returns false, and changes nothing, if its session already waits for this request or a later one.
  bool add(const Asker& asker) {
    const auto at = place(asker.session);
    const bool known = at != requests->end() && at->session == asker.session;
    if (known && at->serial >= asker.serial) return false;
    const auto offset = at - requests->begin();
    auto& list = requests.write();
    if (known)
      list[static_cast<std::size_t>(offset)].serial = asker.serial;
    else
      list.insert(list.begin() + offset, Request{asker.session, asker.serial});
    return true;
  }
  [[nodiscard]] bool has(const Asker& asker) const {
    const auto at = place(asker.session);
    return at != requests->end() && *at == Request{asker.session, asker.serial};
  }
  /// Removes the request, and returns whether it was waiting.
  bool remove(const Asker& asker) {
    if (!has(asker)) return false;
    const auto offset = place(asker.session) - requests->begin();
    auto& list = requests.write();
    list.erase(list.begin() + offset);
    return true;
  }

  ORRERY_DESCRIBE(Waiting, requests);

 private:
  [[nodiscard]] std::vector<Request>::const_iterator place(SessionId session) const {
    return std::lower_bound(requests->begin(), requests->end(), session,
                            [](const Request& each, SessionId wanted) { return each.session < wanted; });
  }
};

}  // namespace orrery::kv
