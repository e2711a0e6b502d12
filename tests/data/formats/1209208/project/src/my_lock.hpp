// MyLock: a small system to begin with. Each server keeps its own durable list of what it heard; a client
// says things to one server and waits for the answer. The one idea: an answer is a promise, so it leaves when the
// record is durable.
#pragma once

#include <cstdint>

#include "messages.hpp"
#include "algorithms/process/process.hpp"
#include "algorithms/process/system.hpp"

namespace my_lock {

/// `kind: "my_lock"` of a scenario.
[[nodiscard]] const System& system();

enum class Mutant : std::uint8_t { answer_before_durable };

struct Options {
  Duration retry = std::chrono::milliseconds(200);  ///< a client asks again after this
};

enum class Role : std::uint8_t { quiet, busy };

/// What a server shows: `busy` while something it heard is not yet durable.
struct ServerFace {
  Role role{};
  std::uint64_t heard = 0;
  std::uint64_t durable = 0;
  ORRERY_DESCRIBE_AS("MyLockServer", ServerFace, role, heard, durable);
};

class Server final : public ProcessOf<Server, std::variant<Say>> {
 public:
  struct State {
    std::uint64_t heard = 0;
    std::uint64_t durable = 0;
    ORRERY_DESCRIBE_AS("MyLockServerState", State, heard, durable);
  };

  explicit Server(Mutants<Mutant> mutants) : mutants_(mutants) {}
  void on_start(Context& context, const Durable& durable) override;
  void on(Context& context, NodeId from, const Say& say);
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context& context, Lsn upto) override;
  [[nodiscard]] ServerFace face() const {
    return {state.durable < state.heard ? Role::busy : Role::quiet, state.heard, state.durable};
  }

  State state;

 private:
  Mutants<Mutant> mutants_;
};

struct ClientFace {
  std::uint64_t said = 0;      ///< operations begun
  std::uint64_t promised = 0;  ///< the highest count that was answered
  ORRERY_DESCRIBE_AS("MyLockClient", ClientFace, said, promised);
};

/// Says one thing at a time to its server, and again until it is answered.
class Client final : public ProcessOf<Client, std::variant<Heard>> {
 public:
  struct State {
    std::uint64_t said = 0;
    std::uint64_t promised = 0;
    OperationId operation{};  ///< 0: none
    Message pending;
    ORRERY_DESCRIBE_AS("MyLockClientState", State, said, promised, operation, pending);
  };

  Client(NodeId server, Options options) : server_(server), options_(options) {}
  void on_start(Context& context, const Durable& durable) override;
  void on_operation(Context& context, const Operation& operation) override;
  void on(Context& context, NodeId from, const Heard& heard);
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context& context, Lsn upto) override;
  [[nodiscard]] ClientFace face() const { return {state.said, state.promised}; }

  State state;

 private:
  NodeId server_;
  Options options_;
};

}  // namespace my_lock
