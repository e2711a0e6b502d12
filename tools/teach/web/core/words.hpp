// Describes an event in one sentence from the system's declarations: the facts that it emitted, or else the message or
// timer that was handled.
#pragma once

#include <string>
#include <vector>

#include "tools/teach/web/core/timeline.hpp"

namespace orrery::web {

/// `n3's timer "election" fired: started an election`.
[[nodiscard]] std::string sentence_of(const Timeline& timeline, Index happening);

/// Why a message was lost: `n3 was isolated`, `the receiver was down`. REQUIRES: it was lost.
[[nodiscard]] std::string why_lost(const Timeline& timeline, const Flight& sent);

/// The causal past of an event, back to `since`: the event itself, earlier events on its node, and the events that sent
/// the messages it received. Returns at most `most`, newest first. Indexes are in chronological order.
[[nodiscard]] std::vector<Index> causes_of(const Account& account, Index happening, Duration since, std::size_t most);

}  // namespace orrery::web
