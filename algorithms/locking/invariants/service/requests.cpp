// Classifies the commands of both the lock table and the key table.
#include "algorithms/locking/invariants/service/requests.hpp"

#include "algorithms/locking/protocol/service/key_commands.hpp"
#include "algorithms/locking/protocol/service/lock_commands.hpp"

namespace orrery::locking {

const std::string* lock_of(const Message& command) {
  if (const auto* take = command.as<Take>()) return &take->lock;
  if (const auto* drop = command.as<Drop>()) return &drop->lock;
  if (const auto* create = command.as<Create>()) return &create->parent;
  if (const auto* list = command.as<List>()) return &list->parent;
  if (const auto* gone = command.as<AwaitGone>()) return &gone->parent;
  if (const auto* remove = command.as<Remove>()) return &remove->parent;
  if (const auto* own = command.as<Own>()) return &own->parent;
  if (const auto* disown = command.as<Disown>()) return &disown->parent;
  if (const auto* change = command.as<AwaitChange>()) return &change->parent;
  if (const auto* raise = command.as<RaiseFlag>()) return &raise->parent;
  if (const auto* flag = command.as<AwaitFlag>()) return &flag->parent;
  return nullptr;
}

bool gives_back(const Message& command) {
  return command.as<Drop>() != nullptr || command.as<Remove>() != nullptr || command.as<Disown>() != nullptr;
}

}  // namespace orrery::locking
