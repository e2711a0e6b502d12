// A grant is binding even if it never reaches the client, so a violation is reported at the offending response, before
// any damage is done. No property says who gets a free lock or how soon: a server may keep a queue, respond once the
// lock is free, and wait after a restart until every lease that it forgot has expired.
#include "tools/teach/labs/lock/referee.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <variant>

#include "algorithms/process/citing_checker.hpp"
#include "algorithms/spec/lock_rules.hpp"
#include "tools/teach/labs/lock/client.hpp"
#include "tools/teach/labs/world/referee.hpp"

namespace orrery::labs::lock {
namespace {

using maelstrom::in_short;
using maelstrom::text_in;
using std::chrono::milliseconds;

enum class Claim : std::uint8_t {
  answers_requests,
  one_holder,
  knows_holder,
  stays_released,
  renews_own,
  tokens_rise,
  refuses_old_tokens,
  accepts_newest,
  reads_last_write,
  serves,
};

constexpr std::array infos{
    always("lock.answers_requests", "every response matches a request from that client"),
    always("lock.one_holder", "a lock is not granted while another client holds it"),
    always("lock.knows_holder", "the server does not deny a request from the current holder"),
    always("lock.stays_released",
           "once a client has released a ticket (one attempt to acquire a lock), that ticket is never granted the lock "
           "again"),
    always("lock.renews_own", "a lease is renewed only for the most recent holder"),
    always("lock.tokens_rise", "a new holder's fencing token is greater than all earlier ones"),
    always("lock.refuses_old_tokens",
           "the storage service never accepts a fencing token after it has accepted a greater one"),
    always("lock.accepts_newest", "the storage service accepts the newest fencing token of a lock"),
    always("lock.reads_last_write", "a read returns the last accepted write"),
    ClaimInfo{"lock.serves", ClaimKind::eventually,
              "a client eventually acquires a lock, does its work, and releases the lock", std::chrono::seconds(3)},
};
static_assert(infos.size() == static_cast<std::size_t>(Claim::serves) + 1);

struct Ticket {
  NodeId client = no_node;
  std::uint64_t number = 0;
  // NOLINTNEXTLINE(modernize-use-nullptr): the comparison has a 0 in it that nobody writes
  auto operator<=>(const Ticket&) const = default;
};

std::string text_of(const WorldView& world, const Ticket& ticket) {
  return ticket.client == no_node ? "nobody" : fmt::format("{} (ticket {})", world.name(ticket.client), ticket.number);
}

std::string text_of(Duration time) { return print_duration(std::chrono::floor<milliseconds>(time)); }

class LockReferee final : public Referee, public CitingChecker {
 public:
  explicit LockReferee(std::shared_ptr<const Config> config) : config_(std::move(config)) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return infos; }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<LockReferee>(*this); }

  [[nodiscard]] std::string why_not(std::size_t, const WorldView& world, Duration) const override {
    return obstacle(world).text;
  }
  void cite(std::string_view property, const WorldView& world, ViolationCitations& cites) const override {
    if (property == infos.back().name) cites = obstacle(world).cites;
  }

 private:
  /// Why no client gets its work done.
  [[nodiscard]] CitedEvidence obstacle(const WorldView& world) const {
    const auto ignored = std::ranges::max_element(unanswered_, {}, [](const auto& each) { return each.second.count; });
    constexpr std::uint64_t many = 3;
    if (ignored != unanswered_.end() && ignored->second.count >= many)
      return {fmt::format("{} has not responded to the last {} requests of type {}", world.name(ignored->second.node),
                          ignored->second.count, ignored->first),
              {.reason = "no_response"}};
    if (last_refused_.client == no_node) return {};
    const Lock& lock = locks_.at(last_refused_lock_);
    const std::string refusal = fmt::format("at {}, {} was denied {}", text_of(last_refusal_),
                                            text_of(world, last_refused_), last_refused_lock_);
    if (lock.holder.client == no_node) return {refusal + ", which nobody has ever held", {.reason = "never_held"}};
    const std::string holder = fmt::format("{}; its last holder is {}", refusal, text_of(world, lock.holder));
    if (lock.until < last_refusal_)
      return {fmt::format("{}, whose lease expired at {}", holder, text_of(lock.until)), {.reason = "lease_expired"}};
    if (is_given_up(lock.holder)) return {holder + ", which has released it", {.reason = "released"}};
    return {fmt::format("{}, whose lease lasts until {}", holder, text_of(lock.until)), {.reason = "still_held"}};
  }

  struct Request {
    NodeId node;
    std::string type;
    std::string lock;
    std::uint64_t number;  // its ticket, or its token
    Duration lease_end;    // counted from when the request was first received
    std::string value;
  };
  /// With its last holder.
  struct Lock : spec::Tenure<Ticket> {
    Duration promised{};  // when the holder was last granted the lease
    spec::Fence<Ticket> tokens;
    Ticket other_released;  // the last other ticket released since the holder got the lock
  };
  /// The write made with a fencing token; each token is used for only one write.
  struct Write {
    std::string value;
    Duration heard{};  // when it was first received
  };
  struct Stored {
    spec::Fence<NodeId> fence;
    Duration fenced{};                        // when the fencing token last rose
    std::uint64_t written = 0;                // the token of `value`
    std::string value = "null";               // as JSON
    std::map<std::uint64_t, Write> in_doubt;  // by token: writes that may have been applied
  };
  struct Client {
    std::uint64_t first_open = 0;    // it has given up all tickets before this
    std::uint64_t last_request = 0;  // the highest `msg_id` that the server has received
  };
  struct Unanswered {
    NodeId node;
    std::uint64_t count = 0;  // since the last answer
  };

  /// Whether the server knows that the ticket was given up, from a release or a later ticket.
  [[nodiscard]] bool is_given_up(const Ticket& ticket) const {
    return ticket.number < clients_.at(ticket.client).first_open;
  }
  [[nodiscard]] bool is_held(const Lock& lock, Duration now) const {
    return lock.holder.client != no_node && !is_given_up(lock.holder) && lock.is_running(now + spec::lease_slack);
  }
  [[nodiscard]] bool has_restarted(const Scene& scene, Duration since) const {
    return booted_.at(scene.step.node) > since;
  }
  [[nodiscard]] std::string restart_since(const Scene& scene, Duration since) const {
    return has_restarted(scene, since) ? fmt::format("; {} has restarted since then", scene.name(scene.step.node)) : "";
  }

  void follow(const Scene& scene, const Deed& deed) override {
    if (deed.kind == Deed::Kind::boots) booted_[scene.step.node] = scene.step.now;
    if (!config_->is_client(deed.other)) return;
    if (deed.kind == Deed::Kind::hears) return hear(scene, deed);
    if (std::ranges::find(config_->protocol->messages, deed.type, &Form::type) == config_->protocol->messages.end())
      return;
    const std::uint64_t id = number_in(deed.body, "in_reply_to");
    const auto found = requests_.find({deed.other, id});
    if (found == requests_.end() || found->second.node != scene.step.node)
      return scene.expect(Claim::answers_requests, false,
                          "sends {} to {}, but has not received request {} from that client", deed.type,
                          scene.name(deed.other), id);
    const Request& request = found->second;
    const bool fits = deed.type == request.type + "_ok";
    scene.expect(Claim::answers_requests, fits, "responds to {} from {} with {}", request.type, scene.name(deed.other),
                 deed.type);
    if (!fits) return;
    unanswered_.erase(request.type);
    if (request.type == "read" || request.type == "write") return judge_storage(scene, request, deed);
    const Ticket ticket{deed.other, request.number};
    if (request.type == "release")
      released_[ticket] = scene.step.now;
    else if (deed.body.at("granted") == true)
      judge_grant(scene, ticket, request, deed.body);
    else
      judge_refusal(scene, ticket, request, id);
  }

  void hear(const Scene& scene, const Deed& deed) {
    const Value& body = deed.body;
    const bool is_for_storage = body.contains("token");
    const std::uint64_t id = number_in(body, "msg_id");
    const Request request{scene.step.node,
                          deed.type,
                          text_in(body, "lock"),
                          number_in(body, is_for_storage ? "token" : "ticket"),
                          scene.step.now + milliseconds(body.value("lease", std::int64_t{0})),
                          body.value("value", Value()).dump()};
    requests_.try_emplace({deed.other, id}, request);
    ++unanswered_.try_emplace(deed.type, Unanswered{scene.step.node}).first->second.count;
    if (deed.type == "write")
      stored_[request.lock].in_doubt.try_emplace(request.number, Write{request.value, scene.step.now});
    if (is_for_storage) return;
    Client& client = clients_[deed.other];
    client.first_open = std::max(client.first_open, request.number + (deed.type == "release" ? 1 : 0));
    client.last_request = std::max(client.last_request, id);
    Lock& lock = locks_[request.lock];
    if (const Ticket ticket{deed.other, request.number}; deed.type == "release" && ticket != lock.holder)
      lock.other_released = ticket;
  }

  void judge_grant(const Scene& scene, const Ticket& ticket, const Request& request, const Value& answer) {
    Lock& lock = locks_[request.lock];
    const bool is_new = ticket != lock.holder;
    const std::string grantee = text_of(scene.step.world, ticket);
    const std::string holder = text_of(scene.step.world, lock.holder);
    if (request.type == "renew")
      scene.expect(Claim::renews_own, !is_new, "renews {} for {}, but last granted it to {}{}", request.lock, grantee,
                   holder, restart_since(scene, lock.promised));
    const auto release = released_.find(ticket);
    const bool is_released = release != released_.end() && !has_restarted(scene, release->second);
    scene.expect(Claim::stays_released, !is_released,
                 "grants {} {} from {}, but already acknowledged the release of that ticket at {}", request.type,
                 request.lock, grantee, is_released ? text_of(release->second) : "");
    if (request.type == "acquire") {
      scene.expect(Claim::one_holder, !is_new || !is_held(lock, scene.step.now),
                   "grants {} to {}, but at {} it granted the lock to {} until {}{}", request.lock, grantee,
                   text_of(lock.promised), holder, text_of(lock.until), since_promise(scene, lock));
      judge_token(scene, ticket, request.lock, answer);
    }
    if (is_new) lock = {{ticket, {}}, {}, lock.tokens, {}};
    lock.until = std::max(lock.until, request.lease_end);
    lock.promised = scene.step.now;
  }

  /// Describes what may have made the server forget its grant.
  [[nodiscard]] std::string since_promise(const Scene& scene, const Lock& lock) const {
    if (has_restarted(scene, lock.promised) || lock.other_released.client == no_node)
      return restart_since(scene, lock.promised);
    return fmt::format("; a release from {} arrived in between", text_of(scene.step.world, lock.other_released));
  }

  void judge_token(const Scene& scene, const Ticket& ticket, const std::string& name, const Value& answer) {
    const std::string grantee = text_of(scene.step.world, ticket);
    if (!is_of_kind(answer.value("token", Value()), Kind::number))
      return scene.expect(Claim::tokens_rise, false,
                          "grants {} to {}, but the response has no integer fencing token in \"token\"", name, grantee);
    Lock& lock = locks_[name];
    const std::uint64_t token = number_in(answer, "token");
    scene.expect(Claim::tokens_rise, lock.tokens.admits_grant(token, ticket),
                 "grants {} to {} with token {}, but earlier granted it to {} with token {}{}", name, grantee, token,
                 text_of(scene.step.world, lock.holder), lock.tokens.token(), restart_since(scene, lock.promised));
    lock.tokens.raise(token, ticket, scene.step.event);
  }

  /// A request that a later one has overtaken may be refused, and so may a lease from before a restart.
  void judge_refusal(const Scene& scene, const Ticket& ticket, const Request& request, std::uint64_t id) {
    const Lock& lock = locks_[request.lock];
    const bool is_owed = ticket == lock.holder && is_held(lock, scene.step.now) &&
                         id == clients_[ticket.client].last_request && !has_restarted(scene, lock.promised);
    scene.expect(Claim::knows_holder, !is_owed,
                 "denies {} {} from {}, but at {} it granted that client the lock until {}", request.type, request.lock,
                 text_of(scene.step.world, ticket), text_of(lock.promised), text_of(lock.until));
    last_refused_ = ticket;
    last_refused_lock_ = request.lock;
    last_refusal_ = scene.step.now;
  }

  void judge_storage(const Scene& scene, const Request& request, const Deed& deed) {
    Stored& stored = stored_[request.lock];
    const std::uint64_t token = request.number;
    if (deed.body.at("accepted") == false) {
      scene.expect(Claim::accepts_newest, token < locks_[request.lock].tokens.token(),
                   "rejects a {} from {} with token {}, which is the newest token of {}", request.type,
                   scene.name(deed.other), token, request.lock);
      const auto write = stored.in_doubt.find(token);  // a duplicate may have been applied before a crash
      if (request.type == "write" && write != stored.in_doubt.end() && !has_restarted(scene, write->second.heard))
        stored.in_doubt.erase(write);
      return;
    }
    scene.expect(Claim::refuses_old_tokens, stored.fence.admits_write(token),
                 "accepts a {} from {} with token {} for lock {}, but already accepted token {} at {}{}", request.type,
                 scene.name(deed.other), token, request.lock, stored.fence.token(), text_of(stored.fenced),
                 restart_since(scene, stored.fenced));
    if (token > stored.fence.token()) stored.fenced = scene.step.now;
    stored.fence.raise(token, deed.other, scene.step.event);
    if (request.type == "write") return settle(stored, token, request.value);
    const std::string value = deed.body.at("value").dump();
    const auto done = std::find_if(stored.in_doubt.lower_bound(stored.written), stored.in_doubt.end(),
                                   [&](const auto& each) { return each.second.value == value; });
    if (done != stored.in_doubt.end()) settle(stored, done->first, value);
    scene.expect(Claim::reads_last_write, value == stored.value,
                 "returns to {} the value {} for {}, but the last write was {}", scene.name(deed.other),
                 in_short(value), request.lock, stored.value == "null" ? "none" : stored.value);
  }

  static void settle(Stored& stored, std::uint64_t token, const std::string& value) {
    stored.written = token;
    stored.value = value;
    stored.in_doubt.erase(token);
  }

  /// False if no client is waiting or there is no storage to read from, as can happen during minimization.
  [[nodiscard]] bool is_service_owed(const WorldView& world) const {
    if (config_->servers.size() == 1 && unanswered_.contains("read")) return false;
    return has_last_failed_ || std::ranges::any_of(waiting_, [&](NodeId client) { return world.up(client); });
  }

  /// Progress is required again after every event: earlier progress does not satisfy the liveness property.
  void conclude(const Scene& scene) override {
    bool is_served = false;
    for (const Effect& effect : scene.step.effects)
      if (const auto* const finish = std::get_if<Finish>(&effect)) {
        is_served = finish->outcome == Outcome::ok;
        has_last_failed_ = !is_served;
      }
    if (const auto* const face = scene.step.after.get<ClientFace>()) {
      waiting_.erase(scene.step.node);
      if (face->phase != Phase::idle && face->phase != Phase::working) waiting_.insert(scene.step.node);
    }
    if (is_served || is_service_owed(scene.step.world))
      scene.verdicts.hold(Claim::serves, is_served);
    else
      scene.verdicts.excuse(Claim::serves);
  }

  std::shared_ptr<const Config> config_;
  std::map<NodeId, Duration> booted_;
  std::map<NodeId, Client> clients_;
  std::map<std::pair<NodeId, std::uint64_t>, Request> requests_;  // by client and `msg_id`
  std::map<std::string, Unanswered> unanswered_;                  // by type
  std::map<Ticket, Duration> released_;                           // when that was last answered
  std::map<std::string, Lock> locks_;
  std::map<std::string, Stored> stored_;
  std::set<NodeId> waiting_;      // for an answer
  bool has_last_failed_ = false;  // whether the most recent operation failed
  Ticket last_refused_;
  std::string last_refused_lock_;
  Duration last_refusal_{};
};

}  // namespace

std::span<const ClaimInfo> claim_infos() { return infos; }

std::unique_ptr<Judge> make_referee(std::shared_ptr<const Config> config) {
  return std::make_unique<LockReferee>(std::move(config));
}

}  // namespace orrery::labs::lock
