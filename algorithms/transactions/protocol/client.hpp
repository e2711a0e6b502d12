// A client that runs transactions: it reads keys one at a time, buffers its appends, and commits them together. An
// inner key-value client finds the leader and retries.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/kv/client.hpp"
#include "algorithms/transactions/protocol/commands.hpp"
#include "algorithms/transactions/protocol/options.hpp"

namespace orrery::transactions {

struct ClientConfig {
  Options options;
  Mutants<Mutant> mutants;
  std::shared_ptr<const kv::ClientConfig> requests;
};

/// The transaction that a client is running.
struct Running {
  OperationId id{};
  Transaction transaction;
  Duration timeout{};      ///< of each request
  NodeId only = no_node;   ///< if set, the only server to contact
  std::uint32_t done = 0;  ///< the number of completed accesses
  Commit commit;           ///< as far as it is known
  Transacted result;       ///< likewise
  bool has_sent_writes = false;
  ORRERY_DESCRIBE(Running, id, transaction, timeout, only, done, commit, result, has_sent_writes);
};

struct ClientState {
  std::optional<Running> running;
  std::string found;  ///< by the last one that ended ok, as result_text() has it
  // For the mutants that keep a snapshot.
  Version kept{};
  std::uint64_t begun = 0;
  std::vector<KeyAppend> committed_since;
  ORRERY_DESCRIBE_AS("TransactionsClientState", ClientState, running, found, kept, begun, committed_since);
};

class Client final : public Process {
 public:
  /// The inner client's timer comes first.
  static constexpr TimerId think_timer{1};

  explicit Client(std::shared_ptr<const ClientConfig> config)
      : config_(std::move(config)), requests_(config_->requests) {}

  void on_start(Context& context, const Durable& durable) override { requests_.on_start(context, durable); }
  void on_message(Context& context, NodeId from, const Message& message) override;
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context&, Lsn) override {}
  /// REQUIRES: the operation before has ended.
  void on_operation(Context& context, const Operation& operation) override;

  bool show(FaceBox& face) const override { return requests_.show(face); }
  [[nodiscard]] std::unique_ptr<Process> clone() const override { return std::make_unique<Client>(*this); }
  bool digest(DigestSink& sink) const override;
  bool visit_with(Visitor& visitor) const override;
  [[nodiscard]] const void* tag() const override { return &Process::tag_of<Client>; }
  [[nodiscard]] static ProcessSpec spec();

  ClientState state;

 private:
  [[nodiscard]] bool mutant(Mutant which) const { return config_->mutants.on(which); }
  [[nodiscard]] bool keeps_snapshot() const {
    return mutant(Mutant::old_snapshot) || mutant(Mutant::cache_over_old_snapshot);
  }
  [[nodiscard]] bool must_stay_unchanged(const Access& access) const;
  template <class Handle>
  void let_requests(Context& context, Handle&& handle);
  void ask(Context& context, Message command);
  void go_on(Context& context);
  void take_list(Context& context, Listed listed);
  void take_decision(Context& context, bool committed);
  void take_silence(Context& context);
  void finish(Context& context, Outcome outcome);

  std::shared_ptr<const ClientConfig> config_;
  kv::Client requests_;
};

}  // namespace orrery::transactions
