// A simulated Redis connection. It does what a member of `orrery serve` does for a real one: translates the commands,
// stamps them with its own wall clock, remembers the watched keys, and has an inner key-value client send the batch.
// All other operations pass through to the inner client.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/keyspace/protocol/redis_commands.hpp"
#include "algorithms/kv/client.hpp"

namespace orrery::keyspace {

/// A parsed operation. In its words, `now+N` stands for the client's Unix time in milliseconds plus N, and
/// `cursor` for the cursor of its last SCAN.
struct RedisRequest {
  enum class Kind : std::uint8_t {
    single,  ///< one command
    watch,   ///< one WATCH command
    exec,    ///< MULTI, the commands, and EXEC
  };
  Kind kind{};
  std::vector<Words> commands{};  ///< their names are in lower case
  ORRERY_DESCRIBE(RedisRequest, kind, commands);
};

struct RedisReplies {
  bool aborted = false;
  std::vector<std::string> replies{};  ///< one per command, in RESP2
  ORRERY_DESCRIBE(RedisReplies, aborted, replies);
};

/// A request's transaction, without its watched keys, and how to turn its answer into replies.
struct Translation {
  explicit Translation(const RedisRequest& request);
  [[nodiscard]] RedisReplies replies_to(const Answer& answer) const;

  Transaction transaction;
  std::vector<ReplyForm> forms;
};

struct ConnectionState {
  std::optional<RedisRequest> request{};  ///< the last operation, with its placeholders replaced
  std::vector<Watched> watched{};
  std::string cursor{};
  ORRERY_DESCRIBE_AS("KeyConnectionState", ConnectionState, request, watched, cursor);
};

class Client final : public Process {
 public:
  explicit Client(kv::Client inner) : inner_(std::move(inner)) {}

  void on_start(Context& context, const Durable& durable) override { inner_.on_start(context, durable); }
  void on_message(Context& context, NodeId from, const Message& message) override;
  void on_timer(Context& context, TimerId timer) override { inner_.on_timer(context, timer); }
  void on_durable(Context&, Lsn) override {}
  /// REQUIRES: the operation before has ended.
  void on_operation(Context& context, const Operation& operation) override;

  bool show(FaceBox& face) const override { return inner_.show(face); }
  [[nodiscard]] std::unique_ptr<Process> clone() const override { return std::make_unique<Client>(*this); }
  bool digest(DigestSink& sink) const override;
  bool visit_with(Visitor& visitor) const override { return inner_.visit_with(visitor); }
  [[nodiscard]] const void* tag() const override { return &Process::tag_of<Client>; }
  [[nodiscard]] const Process* core() const override { return &inner_; }

  ConnectionState state;

 private:
  kv::Client inner_;
};

}  // namespace orrery::keyspace
