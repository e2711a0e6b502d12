// The reference model of a lease client, which uses either one primary or all the servers of Redlock.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/locking/protocol/lease/options.hpp"
#include "algorithms/locking/reference/followed.hpp"

namespace orrery::locking::reference {

struct Lessee {
  static constexpr std::array<std::string_view, 5> timers{"answer", "retry", "end", "lapse", "renew"};

  enum class Asks : std::uint8_t { take, extend, free };
  /// A request, and the servers that have granted or refused it.
  struct Question {
    Asks asks{};
    std::string lock;
    Owner owner;
    std::uint64_t round = 0;
    Monotonic asked{};
    NodeId of = no_node;  ///< no_node: sent to all servers
    std::vector<NodeId> answered{};
    std::uint64_t yes = 0;
    Token token{};
  };
  /// A lock that the client has acquired and not released. It is considered valid until `until`, unless it is lost.
  struct Tenure {
    std::string lock;
    Owner owner;
    Token token{};
    Monotonic until{};
    bool lost = false;
  };

  Owner owner;  ///< of its last attempt
  std::uint64_t rounds = 0;
  NodeId primary = no_node;
  std::vector<Tenure> tenures;  ///< in the order in which they began
  std::vector<Question> renewals;
  // The operation that is under way.
  OperationId operation{};
  Message command;  ///< empty: there is none
  std::uint64_t attempts = 0;
  std::optional<Question> question;
  std::optional<std::uint64_t> write;  ///< its round
};

void step(const LeaseConfig& config, Lessee& client, const Event& event, Duties& must);
void compare_fields(const Lessee& model, const Step& step, const FieldCheck& same);

}  // namespace orrery::locking::reference
