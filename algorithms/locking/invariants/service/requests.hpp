// Tells checkers which lock a client's request is about, and whether it releases that lock.
#pragma once

#include <string>

#include "algorithms/process/message.hpp"

namespace orrery::locking {

/// The lock that the command acquires, waits for or releases; null if there is none.
[[nodiscard]] const std::string* lock_of(const Message& command);
/// Whether the command releases a lock or leaves its queue.
[[nodiscard]] bool gives_back(const Message& command);

}  // namespace orrery::locking
