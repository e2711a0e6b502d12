// Only a few requests are in flight at a time. The longer they take, the more connections share the next batch.
#include "tools/real/serve/store_service.hpp"

#include <algorithm>
#include <iterator>
#include <span>

#include <fmt/format.h>

#include "algorithms/keyspace/protocol/keyspace.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/raft/commands.hpp"
#include "algorithms/raft/server.hpp"
#include "sim/language/words.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::serving {
namespace {

// The roles of the node's internal clients.
constexpr std::uint32_t writers = 2;
constexpr std::uint32_t readers = 2;
constexpr std::uint32_t changer = writers + readers;

/// A batch accepts no more runs of commands once it reaches this size.
constexpr std::size_t batch_bytes = 1U << 18U;

/// A run is executed in parts whose replies have about this size, so that back-pressure can stop it in between.
constexpr std::size_t part_reply_bytes = 1U << 20U;
/// A batch accepts no more runs once its replies are expected to reach this size.
constexpr std::size_t batch_reply_bytes = 4U << 20U;

constexpr std::string_view not_begun = "TRYAGAIN no leader with a majority answers; this has taken no effect";
constexpr std::string_view not_known = "UNKNOWN no leader with a majority has answered; this may still take effect";

const raft::Server& server_of(const host::Host& host) { return *host.node().process().as<raft::Server>(); }

const raft::Options& options_of(const host::Host& host) { return server_of(host).config().options; }

struct RunPart {
  std::size_t transactions = 0;
  std::size_t reply_bytes = 0;
};

/// The transactions at the front of a run that are executed together: at least one. Their replies are estimated from
/// this member's copy of the keys, and from the longest value that the run has written before. KEYS and SCAN count as
/// returning every key, because they look at every key, and a pipeline of them must not block the member.
RunPart first_part_of(std::span<const keyspace::Transaction> run, const host::Host& host) {
  constexpr std::size_t bytes_of_a_key = 16;
  const auto& keys = *server_of(host).state.machine.state.as<keyspace::Keyspace>();
  RunPart part;
  std::size_t written = 0;
  for (; part.transactions < run.size() && part.reply_bytes < part_reply_bytes; ++part.transactions)
    for (const keyspace::Command& command : run[part.transactions].commands) {
      written = std::max(written, command.value.size());
      if (command.verb == keyspace::Verb::keys || command.verb == keyspace::Verb::scan)
        part.reply_bytes += bytes_of_a_key * keys.items.size();
      if (command.verb != keyspace::Verb::get) continue;
      const keyspace::Item* const item = keys.items.find(command.key);
      part.reply_bytes += std::max(written, item == nullptr ? 0 : item->value.size());
    }
  return part;
}

std::string_view standing_of(const raft::Member* member) {
  if (member == nullptr) return "none";
  if (member->voter) return "voter";
  if (member->outgoing) return "leaving";
  return member->joining ? "joining" : "learner";
}

}  // namespace

std::shared_ptr<Dialogue> StoreService::open(Dialogue::Reply reply) {
  return std::make_shared<StoreDialogue>(std::move(reply), static_cast<Store&>(*this));
}

void StoreService::enlist(std::shared_ptr<StoreDialogue> dialogue) { begun_.push_back(std::move(dialogue)); }

bool StoreService::turn() {
  const Duration now = host::steady_now();
  for (std::shared_ptr<StoreDialogue>& dialogue : std::exchange(begun_, {})) {
    if (dialogue->is_congested()) {
      dialogue->after_congestion([this, dialogue] { enlist(dialogue); });
      continue;
    }
    const bool reads = dialogue->only_reads();
    if (reads) static_cast<void>(dialogue->close_run());
    (reads ? reads_ : writes_).push_back({std::move(dialogue), now});
  }
  give_up_late(writes_, now);
  give_up_late(reads_, now);
  if (const auto client = writes_.empty() ? std::nullopt : idle_among(0, writers))
    write(*client);
  else if (const auto other = reads_.empty() ? std::nullopt : idle_among(writers, readers))
    read(*other);
  else if (!changes_.empty() && host_.is_idle(changer))
    change_members();
  else
    return false;
  return true;
}

/// Commands of a disconnected client are skipped if they have not started.
void StoreService::give_up_late(std::deque<Waiting>& line, Duration now) const {
  const Duration patience = options_of(host_).client_timeout;
  for (; !line.empty() && (line.front().dialogue->has_hung_up() || now - line.front().since > patience);
       line.pop_front())
    line.front().dialogue->fail(not_begun);
}

std::optional<std::uint32_t> StoreService::idle_among(std::uint32_t first, std::uint32_t count) const {
  for (std::uint32_t client = first; client < first + count; ++client)
    if (host_.is_idle(client)) return client;
  return std::nullopt;
}

/// Every retry adds an entry to the log, so the retry delay grows with the size of the batch and with the duration of
/// the previous write.
void StoreService::write(std::uint32_t client) {
  constexpr Duration for_a_byte = std::chrono::nanoseconds(100);
  keyspace::Batch batch{host::wall_now(), {}};
  std::vector<Submitted> runs;
  std::size_t bytes = 0;
  std::size_t reply_bytes = 0;
  for (; !writes_.empty() && bytes < batch_bytes && reply_bytes < batch_reply_bytes; writes_.pop_front()) {
    std::shared_ptr<StoreDialogue>& dialogue = writes_.front().dialogue;
    const std::span<keyspace::Transaction> run = dialogue->close_run();
    const RunPart part = first_part_of(run, host_);
    bytes += dialogue->bytes();
    reply_bytes += part.reply_bytes;
    std::ranges::move(run.first(part.transactions), std::back_inserter(batch.transactions));
    runs.push_back({std::move(dialogue), part.transactions});
  }
  const Message command = Message::of(std::move(batch));
  const Duration backoff = 2 * last_write_ + for_a_byte * static_cast<std::int64_t>(bytes);
  host_.ask(client, {.command = command, .retry = {.backoff = std::min(backoff, options_of(host_).client_timeout / 4)}},
            [this, runs = std::move(runs), command, begun = host::steady_now()](Outcome, const Message& result) {
              last_write_ = host::steady_now() - begun;
              hand_out(runs, *command.as<keyspace::Batch>(), result.as<keyspace::Answers>());
            });
}

/// A batch may have ended early. The runs that it did not reach are then resubmitted first, or else a pipeline of
/// costly scripts would hold them up until its end.
void StoreService::hand_out(std::span<const Submitted> runs, const keyspace::Batch& batch,
                            const keyspace::Answers* all) {
  if (all == nullptr) {
    for (const Submitted& run : runs) run.dialogue->fail(not_known);
    return;
  }
  const std::span<const keyspace::Transaction> asked = batch.transactions;
  const std::span<const keyspace::Answer> answers = all->answers;
  for (const bool reached : {false, true}) {
    std::size_t first = 0;
    for (const auto& [dialogue, calls] : runs) {
      const std::span<const keyspace::Answer> rest = answers.subspan(std::min(first, answers.size()));
      if (rest.empty() != reached) {
        if (rest.size() < calls) std::ranges::copy(asked.subspan(first, calls), dialogue->close_run().begin());
        dialogue->answer(rest.first(std::min(calls, rest.size())));
      }
      first += calls;
    }
  }
}

/// A retried read starts over, so a barrier is sent only once. If it times out, the next one gets twice the timeout, so
/// one eventually succeeds however far away the leader is.
void StoreService::read(std::uint32_t client) {
  const raft::Options& options = options_of(host_);
  const Message command = Message::of(kv::Get{});
  // A client's first request opens its session, and only the leader can answer it, so it cannot serve as a barrier.
  if (!in_session_.test(client))
    return host_.ask(client, {.command = command, .retry = {.backoff = read_patience_}},
                     [this, client](Outcome outcome, const Message&) {
                       in_session_[client] = outcome == Outcome::ok;
                       if (outcome != Outcome::ok) read_patience_ = options_of(host_).client_timeout / 4;
                     });
  const Duration timeout =
      std::clamp(read_patience_, std::min(options.client_retry, options.client_timeout), options.client_timeout);
  host_.ask(client,
            {.command = command, .timeout = timeout, .to = host_.settings().self, .retry = {.backoff = timeout}},
            [this, line = std::exchange(reads_, {}), begun = host::steady_now()](Outcome outcome, const Message&) {
              read_patience_ = 2 * (host::steady_now() - begun);
              if (outcome != Outcome::ok)
                return static_cast<void>(reads_.insert(reads_.begin(), line.begin(), line.end()));
              for (const Waiting& each : line) read_here(each);
            });
}

/// A key that has expired by the local clock must be expired through the log.
void StoreService::read_here(const Waiting& reader) {
  const auto& keys = *server_of(host_).state.machine.state.as<keyspace::Keyspace>();
  std::span<const keyspace::Transaction> run = reader.dialogue->close_run();
  if (run.size() > 1) run = run.first(first_part_of(run, host_).transactions);
  if (const std::optional<keyspace::Answers> all = keys.read(run, host::wall_now()))
    reader.dialogue->answer(all->answers);
  else
    writes_.push_back({reader.dialogue, host::steady_now()});
}

void StoreService::tend_members(const Words& words, Dialogue::Reply done) {
  try {
    if (!host_.has_booted()) throw Refusal("TRYAGAIN this node waits for the other nodes");
    if (words.size() == 2 && sim::lower_case(words[1]) == "list") return done(list_members());
    Message command = change_of(words);
    changes_.push_back({std::move(command), done});
  } catch (const Refusal& refusal) {
    done(error_reply(refusal.what()));
  }
}

Message StoreService::change_of(const Words& words) const {
  const std::string verb = words.size() == 3 ? sim::lower_case(words[1]) : "";
  if (verb != "add" && verb != "remove" && verb != "lead")
    throw Refusal("ERR expected MEMBER LIST, or MEMBER with ADD, REMOVE or LEAD and a node");
  const raft::Server& server = server_of(host_);
  const std::string& name = words[2];
  const NodeId node = server.config().server_called(name);
  if (node == no_node)
    throw Refusal(fmt::format("ERR {} is not among this node's --nodes{}", name.substr(0, 64),
                              tools::did_you_mean(name, server.config().names)));
  if (verb == "remove") return Message::of(raft::RemoveServer{name});
  if (verb == "lead") {
    if (standing_of(server.configuration().find(node)) != "voter")
      throw Refusal(fmt::format("ERR {} is no voter", name));
    return Message::of(raft::TransferLeadership{name});
  }
  for (const raft::Member& member : server.configuration().members)
    if (const std::uint64_t known = host_.peers().standing(member.server).members_known;
        known > 0 && known <= node.value)
      throw Refusal(fmt::format("ERR {} is not among the --nodes of {}: start that again with the longer list", name,
                                server.config().names.at(member.server.value)));
  return Message::of(raft::AddServer{name});
}

void StoreService::change_members() {
  Change change = std::move(changes_.front());
  changes_.pop_front();
  host_.ask(changer, {.command = change.command}, [done = std::move(change.done)](Outcome outcome, const Message&) {
    if (outcome == Outcome::ok)
      done(ok_reply);
    else if (outcome == Outcome::fail)
      done(error_reply("ERR refused: too few voters would be left"));
    else
      done(error_reply("UNKNOWN it is not done yet, and may still be: ask again"));
  });
}

std::string StoreService::list_members() const {
  const raft::Server& server = server_of(host_);
  const std::vector<host::Member>& members = host_.settings().cluster.members;
  std::string reply;
  put_array(reply, members.size());
  for (NodeId node{}; node.value < members.size(); ++node.value)
    put_text(reply,
             fmt::format("{} {} {}{}", members[node.value].name, members[node.value].address.text(),
                         standing_of(server.configuration().find(node)), server.state.leader == node ? " leader" : ""));
  return reply;
}

}  // namespace orrery::serving
