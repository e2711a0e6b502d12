// What routers, storage nodes, the coordinator and clients say to each other. Whatever depends on who holds the data
// bears the epoch that its sender believes in; whoever knows better answers with the newer view.
#pragma once

#include <variant>

#include "algorithms/kv/sessions.hpp"
#include "algorithms/store/protocol/types.hpp"

namespace orrery::store {

/// A storage node to the coordinator: it lives, with this disk, and this is how far it is.
struct Heartbeat {
  Incarnation incarnation{};
  Stamp stamp{};   ///< of its view
  Epoch synced{};  ///< it has all the data that is its own in this epoch
  ORRERY_DESCRIBE(Heartbeat, incarnation, stamp, synced);
};
/// Who holds the data from now on. From the coordinator, or from anybody to one who knows less.
struct RingUpdate {
  View view;
  ORRERY_DESCRIBE(RingUpdate, view);
};
/// Asks for a view newer than this one. Answered by RingUpdate if there is one.
struct GetRing {
  Stamp stamp{};
  ORRERY_DESCRIBE(GetRing, stamp);
};

/// A router to a storage node: what do you have of this key? Answered by ReadReply, or by Stale.
struct Read {
  Epoch epoch{};
  Epoch oldest{};  ///< of the configurations that the router takes for active: a replica that has left it behind has
                   ///< forgotten what it held there
  std::uint64_t round = 0;  ///< of the router: each round of each operation has another, in all its boots
  std::string key;
  ORRERY_DESCRIBE(Read, epoch, oldest, round, key);
};
struct ReadReply {
  Epoch epoch{};
  std::uint64_t round = 0;
  Incarnation incarnation{};
  Entry entry;  ///< of version 0: it has none
  ORRERY_DESCRIBE(ReadReply, epoch, round, incarnation, entry);
};
/// A router to a storage node: keep this, unless you have something newer. Answered by WriteReply, or by Stale.
struct Write {
  Epoch epoch{};
  std::uint64_t round = 0;
  Entry entry;
  ORRERY_DESCRIBE(Write, epoch, round, entry);
};
/// It is on disk, or something newer is.
struct WriteReply {
  Epoch epoch{};
  std::uint64_t round = 0;
  Incarnation incarnation{};
  ORRERY_DESCRIBE(WriteReply, epoch, round, incarnation);
};
/// Your epoch is over: nothing was done. With the view that ended it.
struct Stale {
  View view;
  ORRERY_DESCRIBE(Stale, view);
};

/// A storage node to one that held data before: what of yours is mine in this epoch? Answered by HandOff.
struct Pull {
  Epoch epoch{};
  Epoch oldest{};  ///< as in Read
  Incarnation incarnation{};
  std::string after;  ///< goes on behind this key; empty: from the beginning
  ORRERY_DESCRIBE(Pull, epoch, oldest, incarnation, after);
};
/// Some of it, in the order of keys.
struct HandOff {
  Epoch epoch{};
  Incarnation incarnation{};  ///< of the giver
  std::string after;          ///< as asked
  std::vector<Entry> entries;
  bool last = false;  ///< there is no more
  ORRERY_DESCRIBE(HandOff, epoch, incarnation, after, entries, last);
};

/// A client to a router, or to the coordinator for what concerns the ring.
struct Ask {
  kv::SessionId session{};
  kv::Serial serial{};
  std::uint64_t boot = 0;  ///< of the router, as the client knows it; 0: it does not
  Duration patience{};     ///< the client waits no longer than this
  Message command;
  ORRERY_DESCRIBE(Ask, session, serial, boot, patience, command);
};
enum class AnswerStatus : std::uint8_t {
  ok,
  other_boot,  ///< nothing was done now: the router has started anew since
  rejected,    ///< this can't be done; nothing was
};

struct Answer {
  kv::SessionId session{};
  kv::Serial serial{};
  AnswerStatus status{};
  std::uint64_t boot = 0;  ///< of the router
  Message result;
  ORRERY_DESCRIBE(Answer, session, serial, status, boot, result);
};

using StorageWire = std::variant<RingUpdate, GetRing, Read, Write, Stale, Pull, HandOff, Ask>;
using RouterWire = std::variant<RingUpdate, GetRing, ReadReply, WriteReply, Stale, Ask>;
using CoordinatorWire = std::variant<Heartbeat, GetRing, Ask>;
using ClientWire = std::variant<Answer>;

}  // namespace orrery::store
