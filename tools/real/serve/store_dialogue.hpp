// One client connection to the store: its watched keys, its open transaction, and its "run", which is the pipelined
// requests that are waiting for replies. Runs are submitted one at a time, so the requests of a connection
// take effect in order.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "algorithms/keyspace/protocol/commands.hpp"
#include "tools/real/serve/service.hpp"
#include "tools/real/serve/store_commands.hpp"

namespace orrery::serving {

class StoreDialogue final : public Dialogue, public std::enable_shared_from_this<StoreDialogue> {
 public:
  class Store {
   public:
    virtual ~Store() = default;
    /// Registers a connection that has started a run. More requests may join the run until its transactions are taken.
    virtual void enlist(std::shared_ptr<StoreDialogue> dialogue) = 0;
    /// Handles a MEMBER command. The reply may come later.
    virtual void tend_members(const Words& words, Reply done) = 0;
  };

  StoreDialogue(Reply reply, Store& store) : Dialogue(std::move(reply)), store_(store) {}

  bool take(Words& words) override;
  [[nodiscard]] bool waits() const override { return !calls_.empty(); }
  [[nodiscard]] bool takes_all() const override { return multi_.has_value(); }

  /// Returns the run's transactions, one per call. No more calls are added to the run after this.
  [[nodiscard]] std::vector<keyspace::Transaction>& close_run();
  [[nodiscard]] bool only_reads() const { return only_reads_; }
  [[nodiscard]] std::size_t bytes() const { return bytes_; }
  /// Replies to some or all of the run's calls, from the first. The remaining calls and their transactions form a new
  /// run.
  void answer(std::span<const keyspace::Answer> answers);
  /// Ends the run, with the same error reply for every call that has commands.
  void fail(std::string_view error);

 private:
  /// One request, or all the requests between MULTI and EXEC.
  struct Call {
    enum class Kind : std::uint8_t { single, exec, watch };
    Kind kind{};
    std::vector<ReplyForm> forms;
    Words keys{};  ///< watch
  };
  struct Multi {
    Call call{Call::Kind::exec, {}};
    keyspace::Transaction transaction{};
    std::size_t bytes = 0;
    bool spoilt = false;
  };

  void take_request(Words& words);
  void queue(Words& words);
  void execute();
  void watch(Words& words);
  void add(Call call, keyspace::Transaction transaction);
  void say(std::string_view text);
  void end_run(std::string_view replies);

  Store& store_;
  std::vector<keyspace::Watched> watched_;
  bool watch_failed_ = false;  // a WATCH failed, so the next EXEC cannot check its keys
  std::optional<Multi> multi_;
  std::vector<Call> calls_;
  std::vector<keyspace::Transaction> transactions_;
  std::size_t bytes_ = 0;
  bool only_reads_ = true;
  bool closed_ = false;
};

}  // namespace orrery::serving
