// The ring's words: a token goes round between stations, and whoever has it hands numbered tickets to the clients that
// asked. The records of the journal are the facts that are observed.
#pragma once

#include <cstdint>
#include <string_view>
#include <variant>

#include "algorithms/process/message.hpp"

namespace orrery::ring {

/// The token, on its way to the next station. Each hop has its own number, so that a copy is known for one.
struct Token {
  std::uint64_t hop = 0;
  std::uint64_t next = 0;  ///< the number of the next ticket
  ORRERY_DESCRIBE(Token, hop, next);
};
/// The promise that the token of this hop is written down where it arrived.
struct Thanks {
  std::uint64_t hop = 0;
  ORRERY_DESCRIBE(Thanks, hop);
};
/// A client wants a ticket.
struct Ask {
  OperationId request{};
  ORRERY_DESCRIBE(Ask, request);
};
/// The promise that nobody else gets this number.
struct Ticket {
  OperationId request{};
  std::uint64_t number = 0;
  ORRERY_DESCRIBE(Ticket, request, number);
};

/// What a client's operation asks for.
struct Draw {
  ORRERY_DESCRIBE(Draw);
};

/// The token came.
struct Took {
  std::uint64_t hop = 0;
  std::uint64_t next = 0;
  ORRERY_DESCRIBE(Took, hop, next);
};
/// A ticket was handed out.
struct Sold {
  std::uint64_t number = 0;
  ORRERY_DESCRIBE(Sold, number);
};
/// The token of this hop was given away.
struct Passed {
  std::uint64_t hop = 0;
  ORRERY_DESCRIBE(Passed, hop);
};

}  // namespace orrery::ring
