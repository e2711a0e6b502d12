// A single reference model applies each entry when the first server does, and stores every reply with the entry that
// produced it. A server that received the request must reply once it has applied that entry as the leader.
// That first server's table is also compared with the model.
#include "algorithms/locking/reference/service/reference_judge.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/locking/invariants/service/requests.hpp"
#include "algorithms/locking/reference/followed.hpp"
#include "algorithms/locking/reference/reference_storage.hpp"
#include "algorithms/locking/reference/service/reference.hpp"
#include "algorithms/locking/reference/service/reference_client.hpp"
#include "algorithms/locking/reference/service/reference_leader.hpp"
#include "algorithms/locking/reference/service/reference_state.hpp"
#include "algorithms/raft/backlog.hpp"
#include "algorithms/raft/records.hpp"
#include "algorithms/raft/server.hpp"
#include "algorithms/raft/state.hpp"

namespace orrery::locking {

std::span<const Rule> service_rules(LockService service) {
  using enum Rule;
  // The last rule applies only to the table of keys.
  static constexpr std::array all{
      grants_what_is_free,  frees_what_is_owned,  expires_on_time,       sessions_follow_log,   wakes_who_waits,
      request_served,       delay_ends_on_time,   time_left_noted,       fences_older_tokens,   writes_kept,
      answer_fits_question, asks_again,           follows_recipe,        failed_attempt_undone, renews_what_it_holds,
      belief_ends_on_time,  release_seen_through, writes_under_own_lock, stale_answer,          late_renewal,
      woken_unheard,        keys_follow_log};
  return std::span<const Rule>(all).first(all.size() - (service == LockService::table ? 1 : 0));
}

namespace {

using raft::LogIndex;

/// A request that has taken effect.
struct Carried {
  kv::Serial serial{};
  LogIndex at{};
  LogIndex answered{};  ///< the entry that produced its result; 0: none yet
  Message cause;        ///< the command of that entry, or its own
  Message result;
  Rule rule{};

  [[nodiscard]] bool is_answered(LogIndex by) const { return answered != LogIndex{} && answered <= by; }
};

/// The state that results from the committed log.
struct Truth {
  reference::Service service;
  std::map<kv::SessionId, Chunked<Carried>> requests;  ///< for each requester, in order
  LogIndex applied{};
  bool astray = false;  ///< a server has violated a rule, so its table has diverged from the model

  /// The requester's last request that satisfies `is`, or null.
  template <class Is>
  [[nodiscard]] const Carried* last(kv::SessionId asker, Is is) const {
    const auto all = requests.find(asker);
    for (std::size_t i = all == requests.end() ? 0 : all->second.size(); i > 0; --i)
      if (is(all->second[i - 1])) return &all->second[i - 1];
    return nullptr;
  }
  [[nodiscard]] const Carried* find(kv::SessionId asker, kv::Serial serial) const {
    const Carried* found = last(asker, [&](const Carried& each) { return each.serial <= serial; });
    return found != nullptr && found->serial == serial ? found : nullptr;
  }
};

/// What is tracked about a server since its last start.
struct SeenServer {
  std::vector<std::pair<LogIndex, Message>> entries;  ///< log entries that no server has applied yet
  std::vector<kv::Asker> asked;                       ///< unanswered requests: the last of each requester
  LogIndex applied{};
  raft::Term leads{};  ///< the term that it leads; 0: not the leader
  reference::Leader clock;
};

/// One step of one server.
class ServerStep {
 public:
  ServerStep(const LockOptions& options, const Rules& rules, const Step& step, Verdicts& verdicts, Truth& truth,
             SeenServer& server)
      : options_(options), rules_(rules), step_(step), verdicts_(verdicts), truth_(truth), server_(server) {}

  void run(const raft::Face& raft) {
    if (step_.kind == EventKind::start) start();
    const LogIndex before = std::exchange(server_.applied, raft.applied_index);
    const raft::Term led = std::exchange(server_.leads, raft.role == raft::Role::leader ? raft.term : raft::Term{});
    const bool leads = server_.leads != raft::Term{};
    for (const Effect& effect : step_.effects)
      if (const auto* append = std::get_if<Append>(&effect)) read(append->record);
    // Causes are checked before their consequences: sessions, lock-delays and keys decide who is granted a lock. About
    // a grant or a release itself, a wrong reply says more than the table does.
    const LockServer* first = server_.applied > truth_.applied ? step_.process.as<LockServer>() : nullptr;
    if (server_.applied > truth_.applied) carry_out();
    if (first != nullptr) check_causes(*first);
    if (const auto* request = step_.message == nullptr ? nullptr : step_.message->as<kv::Request>())
      leads ? judge_request(*request) : forget(request->session, request->serial);
    for (const Effect& effect : step_.effects)
      if (const auto* send = std::get_if<Send>(&effect))
        if (const auto* reply = send->message.as<kv::Reply>()) judge_reply(send->to, *reply);
    if (leads && server_.applied > before) judge_unanswered(before);
    if (first != nullptr) check_locks(*first);
    if (!leads) return;
    if (server_.leads != led) server_.clock = {{}, {}, server_.clock.noted};
    if (server_.leads != led || (step_.kind == EventKind::timer && step_.inputs.timer == watch_timer)) judge_look();
  }

 private:
  static constexpr TimerId watch_timer{2};

  template <class Evidence>
  void check(Rule rule, bool holds, Evidence&& evidence) {
    if (truth_.astray) return;
    truth_.astray = !holds;
    rules_.check(verdicts_, rule, holds, step_.node,
                 [&] { return fmt::format("{} {}", name(step_.node), evidence()); });
  }
  [[nodiscard]] std::string_view name(NodeId node) const { return step_.world.name(node); }
  template <class T>
  [[nodiscard]] std::string text(const T& value) const {
    return conformance::field_text(value, step_.world);
  }

  /// If the scenario does not check that rule, the model goes on, so that the other rules are still checked.
  void report(const std::optional<reference::Departure>& departure) {
    if (!departure || truth_.astray) return;
    check(departure->rule, false,
          [&] { return fmt::format("{} (after applying log entry {})", departure->how, server_.applied.value); });
    truth_.astray = verdicts_.broken().has_value();
  }
  static bool is_cause(Rule rule) { return rule == Rule::sessions_follow_log || rule == Rule::keys_follow_log; }
  void check_causes(const LockServer& server) {
    report(reference::compare_sessions(truth_.service, server, step_.world));
    for (const auto& [lock, rule] : touched_) {
      report(reference::compare_delay(truth_.service, server, lock));
      if (is_cause(rule)) report(reference::compare_lock(truth_.service, server, lock, rule, step_.world));
    }
  }
  void check_locks(const LockServer& server) {
    for (const auto& each : touched_)
      report(reference::compare_lock(truth_.service, server, each.first, each.second, step_.world));
    if (truth_.astray) return;
    const FieldCheck same(step_, rules_, verdicts_);
    reference::compare_counters(options_, truth_.service, server, same);
    for (const auto& each : touched_) reference::compare_bookkeeping(truth_.service, server, each.first, same);
  }
  /// Call this before the model applies the command, which makes it forget what the session had.
  void note_locks_of_expiry(const Message& command) {
    const auto* expire = command.as<Expire>();
    if (expire == nullptr) return;
    for (const reference::Service::Ticket& ticket : truth_.service.tickets)
      if (ticket.asker.session == expire->session) touched_[ticket.take.lock] = Rule::sessions_follow_log;
    for (const std::string& parent : truth_.service.recent) touched_[parent] = Rule::keys_follow_log;
  }

  void start() {
    server_ = {};
    rules_.reach(verdicts_, Rule::late_renewal, false);
    rules_.reach(verdicts_, Rule::woken_unheard, false);
    for (const JournalRecord& record : step_.inputs.journal->records) read(record.content);
  }
  /// An entry takes the place of those at its index and after it.
  void read(const Message& record) {
    const auto* appended = record.as<raft::EntryAppended>();
    if (appended == nullptr) return;
    auto& entries = server_.entries;
    std::erase_if(entries,
                  [&](const auto& each) { return each.first >= appended->index || each.first <= truth_.applied; });
    if (appended->index > truth_.applied) entries.emplace_back(appended->index, appended->entry.command);
  }
  void carry_out() {
    for (const auto& [index, entry] : server_.entries)
      if (const auto* request = entry.as<kv::Request>(); request && index > truth_.applied && index <= server_.applied)
        carry_out(index, *request);
    truth_.applied = server_.applied;
  }
  void carry_out(LogIndex index, const kv::Request& request) {
    Chunked<Carried>& earlier = truth_.requests[request.session];
    if (!earlier.empty() && earlier.back().serial >= request.serial) return;
    std::vector<reference::Answer> woken;
    note_locks_of_expiry(request.command);
    reference::Answer own = reference::apply(options_, truth_.service, index, request, woken);
    const auto* over = request.command.as<EndDelay>();
    if (const std::string* lock = over != nullptr ? &over->lock : lock_of(request.command)) {
      Rule& rule = touched_.try_emplace(*lock, own.rule).first->second;
      if (!is_cause(rule)) rule = own.rule;
    }
    if (own.result.as<Denied>() != nullptr && request.command.as<KeepAlive>() != nullptr)
      rules_.reach(verdicts_, Rule::late_renewal, true);
    const LogIndex answered = own.result.empty() ? LogIndex{} : index;
    earlier.push_back({request.serial, index, answered, request.command, std::move(own.result), own.rule});
    for (reference::Answer& late : woken) {
      Chunked<Carried>& all = truth_.requests[late.to.session];
      std::size_t place = all.size() - 1;
      while (all[place].serial != late.to.serial) --place;
      all.write(place) = {late.to.serial, all[place].at, index, request.command, std::move(late.result), late.rule};
      rules_.reach(verdicts_, Rule::woken_unheard, asked_by(late.to.session) == nullptr);
    }
  }

  [[nodiscard]] kv::Asker* asked_by(kv::SessionId session) {
    const auto at = std::ranges::find(server_.asked, session, &kv::Asker::session);
    return at == server_.asked.end() ? nullptr : &*at;
  }
  void forget(kv::SessionId session, kv::Serial serial) {
    std::erase_if(server_.asked,
                  [&](const kv::Asker& each) { return each.session == session && each.serial == serial; });
  }
  /// Whether the step has an effect of this kind that satisfies `is`.
  template <class E, class Is>
  [[nodiscard]] bool does(Is is) const {
    return std::ranges::any_of(step_.effects, [&](const Effect& effect) {
      const auto* own = std::get_if<E>(&effect);
      return own != nullptr && is(*own);
    });
  }
  static const kv::Request* request_in(const Append& append) {
    const auto* appended = append.record.as<raft::EntryAppended>();
    return appended == nullptr ? nullptr : appended->entry.command.as<kv::Request>();
  }

  /// According to the server's own table, the request is old, answered, waiting or new.
  void judge_request(const kv::Request& request) {
    const Carried* last = truth_.last(request.session, [&](const Carried& each) { return each.at <= server_.applied; });
    if (last != nullptr && last->serial > request.serial) return;
    const bool again = last != nullptr && last->serial == request.serial;
    if (again && last->is_answered(server_.applied)) {
      const bool answers = does<Send>([](const Send& send) { return send.message.as<kv::Reply>() != nullptr; });
      return check(last->answered > last->at ? last->rule : Rule::request_served, answers, [&] {
        return fmt::format("receives a retry of {}, but does not reply {}", text(request), text(last->result));
      });
    }
    if (kv::Asker* earlier = asked_by(request.session))
      earlier->serial = std::max(earlier->serial, request.serial);
    else
      server_.asked.push_back({request.session, request.serial});
    if (again) return;
    const bool logs =
        does<Append>([&](const Append& each) { return request_in(each) && *request_in(each) == request; });
    check(Rule::request_served, logs || raft::is_in_backlog(step_.process.as<raft::Server>()->state, request),
          [&] { return fmt::format("is the leader, but does not append {} to its log", text(request)); });
  }
  void judge_reply(NodeId to, const kv::Reply& reply) {
    if (reply.status == kv::Status::not_leader) return;
    const Carried* carried = truth_.find(reply.session, reply.serial);
    const auto tells = [&] {
      return fmt::format("answers request {} from {} with {}", reply.serial.value, name(to), text(reply.result));
    };
    check(Rule::answer_fits_question, carried != nullptr && to == reply.session.client,
          [&] { return tells() + ", but the log has no such request"; });
    if (carried == nullptr) return;
    const bool answered = carried->is_answered(server_.applied);
    check(carried->rule, answered && carried->result == reply.result, [&] {
      return fmt::format("{}; according to the log, {} {}", tells(), text(carried->cause),
                         answered ? "returns " + text(carried->result) : "must wait");
    });
    forget(reply.session, reply.serial);
  }
  void judge_unanswered(LogIndex before) {
    std::erase_if(server_.asked, [&](const kv::Asker& asker) {
      const Carried* carried = truth_.find(asker.session, asker.serial);
      if (carried == nullptr) return false;
      check(carried->rule, !carried->is_answered(server_.applied) || carried->is_answered(before), [&] {
        return fmt::format("applies {}, but does not answer request {} from {} with {}", text(carried->cause),
                           asker.serial.value, name(asker.session.client), text(carried->result));
      });
      // No later entry answers a waiter whose session has ended.
      return carried->answered == LogIndex{} && !truth_.service.sessions.contains(asker.session);
    });
  }
  void judge_look() {
    std::vector<Message> said;
    for (const Effect& effect : step_.effects)
      if (const auto* append = std::get_if<Append>(&effect); append != nullptr && request_in(*append) != nullptr)
        said.push_back(request_in(*append)->command);
    const auto breach =
        reference::look(options_, truth_.service, server_.clock,
                        {step_.inputs.now, server_.applied, server_.applied < truth_.applied, said, step_.world});
    for (const Rule rule : {Rule::expires_on_time, Rule::time_left_noted, Rule::delay_ends_on_time})
      check(rule, !breach || breach->rule != rule, [&] {
        const NodeId whose = breach->session.client;
        return whose == no_node ? breach->how : fmt::format("{} (the session of {})", breach->how, name(whose));
      });
    const Duration period = std::max(options_.ttl / 16, Duration(1));
    check(Rule::expires_on_time,
          does<SetTimer>([&](const SetTimer& set) { return set.timer == watch_timer && set.after <= period; }), [&] {
            return fmt::format("is the leader, but has no timer to check its sessions within {}",
                               print_duration(period));
          });
    const auto* server = step_.process.as<LockServer>();
    if (server == nullptr || truth_.astray) return;
    const FieldCheck same(step_, rules_, verdicts_);
    same(Rule::expires_on_time, "watch.term", server->watch_state().term, server_.leads);
    same(Rule::time_left_noted, "watch.noted", server->watch_state().noted, server_.clock.noted);
  }

  const LockOptions& options_;
  const Rules& rules_;
  const Step& step_;
  Verdicts& verdicts_;
  Truth& truth_;
  SeenServer& server_;
  std::map<std::string, Rule> touched_;  // the locks that this step's entries concern, each with the rule to blame
};

class ServiceReferenceJudge final : public Judge {
 public:
  ServiceReferenceJudge(std::shared_ptr<const NodeConfigs<LockConfig>> configs, LockService service)
      : configs_(std::move(configs)),
        rules_(std::make_shared<const Rules>(rule_infos(), service_rules(service))),
        service_(service) {}
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return rules_->infos(); }
  [[nodiscard]] bool concerns(const Step& step) const override { return step.kind != EventKind::fault; }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<ServiceReferenceJudge>(*this); }

  void judge(const Step& step, Verdicts& verdicts) override {
    const LockConfig& config = *configs_->at(step.node.value);
    if (const auto* raft = step.after.get<raft::Face>()) {
      if (truth_->astray) return;
      if (servers_.size() <= step.node.value) servers_.resize(step.node.value + 1);
      SeenServer& server = servers_[step.node.value].write();
      ServerStep(config.options, *rules_, step, verdicts, truth_.write(), server).run(*raft);
    } else if (step.node == config.storage) {
      storage_.judge(step, *rules_, verdicts, config.options.fencing);
    } else {
      clients_.judge(step, *rules_, verdicts, reference::Setting{config, service_});
    }
  }

 private:
  std::shared_ptr<const NodeConfigs<LockConfig>> configs_;
  std::shared_ptr<const Rules> rules_;
  LockService service_;
  Cow<Truth> truth_;
  std::vector<Cow<SeenServer>> servers_;  // by NodeId
  Followed<reference::Client> clients_;
  Followed<reference::Store> storage_;
};

}  // namespace

std::unique_ptr<Judge> make_service_reference_judge(std::shared_ptr<const NodeConfigs<LockConfig>> configs,
                                                    LockService service) {
  return std::make_unique<ServiceReferenceJudge>(std::move(configs), service);
}

}  // namespace orrery::locking
