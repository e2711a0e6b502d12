// Properties of a distributed hash table. They are checked against the clients' requests and replies and against which
// peers were sent a value, not against what the library reports about itself.
#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <fmt/format.h>

#include "algorithms/guest/dht.hpp"
#include "algorithms/kv/client.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/process/cited_evidence.hpp"

namespace orrery::guest {
namespace {

enum class DhtClaim : std::uint8_t { was_put, stored_elsewhere, expires, found_again, serves, hands_on };
constexpr std::array<ClaimInfo, 6> dht_infos{{
    titled("A get returns a value that was put",
           {"opendht.was_put", ClaimKind::step, "A get returns only values that a client has put under that key."}),
    titled("An acknowledged put has reached another peer",
           {"opendht.stored_elsewhere", ClaimKind::step,
            "When a put is acknowledged, the value has been sent to a peer other than the one that the client "
            "contacted (dht.h: the callback comes \"when the first announce succeeds\")."}),
    titled(
        "Values expire",
        {"opendht.expires", ClaimKind::step,
         "A get never returns an expired value (value.h: values live 10 minutes unless their type says otherwise)."}),
    titled("A value is found as long as a peer has it",
           {"opendht.found_again", ClaimKind::eventually,
            "After faults stop, gets find every acknowledged value that was sent to a peer that is still up, until the "
            "value expires.",
            std::chrono::minutes(2)}),
    sometimes_claim("opendht.serves", "A get finds a value.", "clients that put and get the same keys"),
    titled("A peer forwards a value that it did not get from a client",
           sometimes_claim("opendht.hands_on",
                           "A peer forwards to another peer a value that it did not receive from a client.",
                           "turn on the option `maintain_storage`, and let a peer leave")),
}};

/// One get may happen to find a value that the next one misses, so the table counts as settled only after this long
/// without a miss or a new peer.
constexpr Duration settled_after = std::chrono::seconds(30);

class DhtJudge final : public Judge {
 public:
  explicit DhtJudge(std::shared_ptr<const DhtConfig> config) : config_(std::move(config)) {}
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return dht_infos; }
  [[nodiscard]] DeadlineTerms deadline_terms(std::size_t, const ScenarioDelays& delays) const override {
    return {{2, "client_timeout", std::max(config_->options.client_timeout, delays.request_timeout)},
            {10, "time between requests", delays.request_interval}};
  }
  [[nodiscard]] bool concerns(const Step& step) const override {
    return step.kind != EventKind::timer || step.process.as<kv::Client>() != nullptr;
  }
  void judge(const Step& step, Verdicts& verdicts) override {
    if (step.kind == EventKind::start) forget(step.node, step.now);
    if (step.kind == EventKind::deliver) hear(step, verdicts);
    if (step.process.as<kv::Client>() != nullptr) judge_client(step, verdicts);
    verdicts.hold(DhtClaim::found_again, step.now - unsettled_ >= settled_after);
  }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<DhtJudge>(*this); }
  [[nodiscard]] std::string why_not(std::size_t, const WorldView&, Duration) const override { return missed_; }

 private:
  /// One value under one key.
  struct Stored {
    std::string value;
    Duration put{};  ///< when a peer was last asked to put it
    bool acknowledged = false;
    std::set<NodeId> askers;   ///< peers that clients gave it to
    std::set<NodeId> holders;  ///< peers that were sent it by others
  };
  struct Asking {
    Message command;
    Duration since{};
  };

  Stored& stored(const std::string& key, const std::string& value) {
    std::vector<Stored>& values = values_[key];
    const auto found =
        std::find_if(values.begin(), values.end(), [&](const Stored& each) { return each.value == value; });
    return found != values.end() ? *found : values.emplace_back(Stored{value, {}, false, {}, {}});
  }
  void forget(NodeId node, Duration now) {
    unsettled_ = now;
    for (auto& [key, values] : values_)
      for (Stored& each : values) {
        each.askers.erase(node);
        each.holders.erase(node);
      }
  }
  void hear(const Step& step, Verdicts& verdicts) {
    if (const auto* request = step.message->as<kv::Request>()) {
      if (const auto* put = request->command.as<kv::Put>()) {
        Stored& value = stored(put->key, put->value);
        value.put = step.now;
        value.askers.insert(step.node);
      }
    } else if (const auto* sent = step.message->as<DhtRequest>();
               sent != nullptr && sent->content.word == DhtWord::put) {
      for (const std::string& text : sent->content.values) {
        Stored& value = stored(sent->content.key, text);
        verdicts.reach(DhtClaim::hands_on, !value.askers.contains(step.from));
        value.holders.insert(step.node);
      }
    }
  }

  void judge_client(const Step& step, Verdicts& verdicts) {
    for (const Effect& effect : step.effects) {
      if (const auto* send = std::get_if<Send>(&effect)) {
        const auto* request = send->message.as<kv::Request>();
        Asking& asking = asking_[step.node];
        if (request != nullptr && !(asking.command == request->command)) asking = {request->command, step.now};
      } else if (const auto* finish = std::get_if<Finish>(&effect)) {
        const Asking asking = std::exchange(asking_[step.node], {});
        if (finish->outcome == Outcome::ok) judge_answer(step, asking, finish->result, verdicts);
      }
    }
  }

  void judge_answer(const Step& step, const Asking& asking, const Message& result, Verdicts& verdicts) {
    if (const auto* put = asking.command.as<kv::Put>()) {
      Stored& value = stored(put->key, put->value);
      value.acknowledged = true;
      verdicts.check(DhtClaim::stored_elsewhere, !value.holders.empty(), step.node, [&] {
        return cited(step.world, "{}={} was acknowledged, but was not sent to any other peer", CitedKey{put->key},
                     put->value);
      });
    }
    const auto* get = asking.command.as<kv::Get>();
    const auto* found = result.as<kv::Value>();
    if (get == nullptr || found == nullptr) return;
    verdicts.reach(DhtClaim::serves, found->found);
    if (!found->found) return judge_miss(step, get->key, asking.since);
    const std::vector<Stored>& values = values_[get->key];
    const auto put =
        std::find_if(values.begin(), values.end(), [&](const Stored& each) { return each.value == found->value; });
    verdicts.check(DhtClaim::was_put, put != values.end() && put->put > Duration(0), step.node, [&] {
      return cited(step.world, "a get of {} returned {}, which no client put under that key", CitedKey{get->key},
                   found->value);
    });
    if (put == values.end() || (config_->options.permanent && !verdicts.is_named(DhtClaim::expires))) return;
    // The library counts in whole seconds.
    const Duration over = asking.since - put->put - config_->options.expiration - std::chrono::seconds(2);
    verdicts.check(DhtClaim::expires, over <= Duration(0), step.node, [&] {
      return cited(step.world, "a get of {} returned {}, {} s after the value should have expired", CitedKey{get->key},
                   found->value, over / std::chrono::seconds(1) + 2);
    });
  }

  void judge_miss(const Step& step, const std::string& key, Duration since) {
    for (const Stored& each : values_[key]) {
      if (!each.acknowledged || step.now >= each.put + config_->options.expiration) continue;
      if (each.put > since) continue;
      const auto holder =
          std::find_if(each.holders.begin(), each.holders.end(), [&](NodeId node) { return step.world.up(node); });
      if (holder == each.holders.end()) continue;
      missed_ = fmt::format("{} did not find {}={}, which was sent to {}", step.world.name(step.node), key, each.value,
                            step.world.name(*holder));
      unsettled_ = step.now;
      return;
    }
  }

  std::shared_ptr<const DhtConfig> config_;
  std::map<std::string, std::vector<Stored>, std::less<>> values_;  // by key
  std::map<NodeId, Asking> asking_;                                 // by client
  std::string missed_;                                              // describes the last get that missed a value
  Duration unsettled_{};                                            // time of that miss, or of the last peer's arrival
};

}  // namespace

std::span<const ClaimInfo> dht_claim_infos() { return dht_infos; }
std::unique_ptr<Judge> make_dht_judge(std::shared_ptr<const DhtConfig> config) {
  return std::make_unique<DhtJudge>(std::move(config));
}

}  // namespace orrery::guest
