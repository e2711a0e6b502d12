// The Redis commands of the store, as a connection uses them.
// algorithms/keyspace/protocol/redis_commands.cpp defines them.
#pragma once

#include <vector>

#include "algorithms/keyspace/protocol/redis_commands.hpp"
#include "tools/real/serve/resp.hpp"

namespace orrery::serving {

using keyspace::put_reply;
using keyspace::Refusal;
using keyspace::refuse_count;
using keyspace::ReplyForm;

/// Like keyspace::translate_request(), but suggests a similar name for an unknown command.
[[nodiscard]] ReplyForm translate(Words& words, std::vector<keyspace::Command>& commands);

}  // namespace orrery::serving
