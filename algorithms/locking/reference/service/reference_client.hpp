// The reference model of the lock service's client, including the recipes by which it acquires locks.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/kv/wire.hpp"
#include "algorithms/locking/protocol/service/lock_options.hpp"
#include "algorithms/locking/reference/followed.hpp"

namespace orrery::locking::reference {

struct Client {
  static constexpr std::array<std::string_view, 4> timers{"retry", "end", "lapse", "beat"};

  /// A request that has no answer yet.
  struct Question {
    kv::Request request;
    Monotonic asked{};  ///< when it was first sent
    std::uint64_t redirections = 0;
  };
  /// A lock acquired in the latest session, with the number of acquisitions minus releases.
  struct Holding {
    std::string lock;
    Token token{};
    std::uint64_t count = 1;
  };
  /// The operation that is under way.
  struct Task {
    OperationId operation{};
    Message command;               ///< empty: there is none
    std::optional<Take> wanted{};  ///< if it takes a lock
    Token key{};                   ///< the key created for it, if known
    bool may_have_key = false;     ///< it has asked for a sequential key
    bool leaving = false;          ///< it has timed out
    std::optional<std::uint64_t> write{};
    std::optional<Question> call{};
  };

  kv::SessionId session{};  ///< its latest session
  bool open = false;        ///< it has not given the session up
  Monotonic until{};        ///< the session is valid until then, and in jeopardy afterward
  kv::Serial calls{};
  kv::Serial beats{};
  std::uint64_t writes = 0;
  NodeId server = no_node;
  NodeId leader = no_node;    ///< as learned since the last keepalive
  std::vector<Holding> held;  ///< in the order in which they were taken
  std::optional<Question> beat;
  Task task;
};

/// The configuration that a client knows.
struct Setting {
  const LockConfig& config;
  LockService service;
};

void step(const Setting& setting, Client& client, const Event& event, Duties& must);
void compare_fields(const Client& model, const Step& step, const FieldCheck& same);

}  // namespace orrery::locking::reference
