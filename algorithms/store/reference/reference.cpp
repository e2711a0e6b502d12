// The data path of the store's reference model: key placement, storage nodes and routers. Each key is a majority
// register (Attiya, Bar-Noy and Dolev). A new epoch seals the old configuration, and a handoff moves its data.
#include "algorithms/store/reference/reference.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "algorithms/hashing/ring.hpp"
#include "algorithms/kv/commands.hpp"

namespace orrery::store::reference {

// --- where a key is

const Group& Ring::at(std::uint64_t place) const {
  const auto next = std::ranges::lower_bound(points, place, {}, &Point::place);
  return (next == points.end() ? points.front() : *next).group;
}

std::uint64_t Atlas::place(const std::string& key) const { return hashing::circle_hash(config->options.hash, 0, key); }

namespace {

using enum Rule;

Ring ring_from(const Configuration& configuration, const Config& config) {
  std::vector<hashing::Member> members;
  members.reserve(configuration.members.size());
  for (const auto& [identity, weight] : configuration.members)
    members.push_back({config.names[identity.node.value], config.zones[identity.node.value],
                       static_cast<double>(weight.parts_per_billion) / 1e9});
  const hashing::Ring circle(members, {config.options.vnodes, config.options.hash});
  Ring ring{configuration, {}};
  std::vector<hashing::Slot> slots(config.options.replicas);
  for (const hashing::RingPoint& point : circle.points()) {
    Group group(circle.lookup_hash(point.hash, slots));
    for (std::size_t i = 0; i < group.size(); ++i) group[i] = configuration.members[slots[i]].identity;
    std::ranges::sort(group);
    ring.points.push_back({point.hash, std::move(group)});
  }
  return ring;
}

bool has(const Group& group, Identity identity) { return std::ranges::find(group, identity) != group.end(); }
/// A disk and a router's boot are identified by wall-clock time.
std::uint64_t name_by_time(const Event& event) {
  return std::max<std::uint64_t>(static_cast<std::uint64_t>(event.wall.time_since_epoch().count()), 1);
}

// --- a storage node

struct StorageRules {
  static constexpr TimerId beat_timer{0};
  static constexpr TimerId pull_timer{1};
  Atlas& atlas;
  Storage& me;
  const Event& event;
  Duties& owed;
  const Options& options = atlas.config->of(event.self);
  const Stamp& stamp = me.chart.stamp;
  const NodeId from = event.from;

  [[nodiscard]] Identity self() const { return {event.self, me.disk}; }

  void start() {
    owed.under(starts_from_its_disk);
    me = {};
    const JournalCut cut = inspect(*event.journal);
    if (!cut.broken.empty()) return owed.halt(starts_from_its_disk);
    const View* view = nullptr;
    for (const auto& [lsn, record] : std::span(event.journal->records).first(cut.usable)) {
      if (const auto* born = record.as<Born>()) me.disk = born->incarnation;
      if (const auto* adopted = record.as<ViewAdopted>()) view = &adopted->view;
      if (const auto* stored = record.as<EntryStored>()) me.entries.write()[stored->entry.key] = stored->entry;
      if (const auto* forgotten = record.as<KeysForgotten>())
        for (const std::string& key : forgotten->keys) me.entries.write().erase(key);
    }
    if (me.disk == Incarnation{}) {
      me.disk = {name_by_time(event)};
      owed.write(starts_from_its_disk, Born{me.disk});
    }
    if (view != nullptr) me.chart = atlas.chart(*view);
    if (view != nullptr) take_over();
    beat_again();
  }

  void timer() {
    owed.under(event.timer == beat_timer ? reports_its_state : takes_over);
    event.timer == beat_timer ? beat_again() : pull_from_all();
  }
  void beat() { owed.send(reports_its_state, atlas.config->coordinator, Heartbeat{me.disk, stamp, me.synced}); }
  void beat_again() {
    beat();
    owed.wake(reports_its_state, beat_timer, event.now + options.heartbeat);
  }

  void message() {
    owed.under(follows_newest_view);
    if (const auto* read = event.brings<Read>()) {
      if (!serves(read->epoch, read->oldest, replica_keeps_newest)) return;
      const auto found = me.entries->find(read->key);
      owed.send(replica_keeps_newest, from,
                ReadReply{stamp.epoch, read->round, me.disk,
                          found == me.entries->end() ? Entry{read->key, {}, {}} : found->second});
    } else if (const auto* write = event.brings<Write>()) {
      if (!serves(write->epoch, stamp.oldest, replica_keeps_newest)) return;
      keep(write->entry);
      owed.send(replica_keeps_newest, from, WriteReply{stamp.epoch, write->round, me.disk});
    } else if (const auto* pull = event.brings<Pull>()) {
      if (serves(pull->epoch, pull->oldest, hands_off)) owed.send(hands_off, from, part_for(*pull));
    } else if (const auto* part = event.brings<HandOff>()) {
      take(*part);
    } else if (const auto* update = event.brings<RingUpdate>()) {
      adopt(update->view);
    } else if (const auto* stale = event.brings<Stale>()) {
      adopt(stale->view);
    } else if (const auto* request = event.brings<GetRing>()) {
      if (request->stamp < stamp) owed.send(follows_newest_view, from, RingUpdate{me.chart.view});
    } else if (const auto* ask = event.brings<Ask>()) {
      owed.send_now(serves_its_epoch, from, Answer{ask->session, ask->serial, AnswerStatus::rejected, ask->boot, {}});
    }
  }

  /// Serves only senders in its own epoch that rely on no configuration it has dropped. A stale sender is sent the
  /// view.
  bool serves(Epoch epoch, Epoch oldest, Rule then) {
    owed.under(serves_its_epoch);
    if (epoch > stamp.epoch) {
      owed.send_now(serves_its_epoch, from, GetRing{stamp});
      return false;
    }
    if (epoch < stamp.epoch || oldest < stamp.oldest || me.chart.view.empty()) {
      owed.send(serves_its_epoch, from, Stale{me.chart.view});
      return false;
    }
    owed.under(then);
    return true;
  }

  void keep(const Entry& entry) {
    const auto [own, is_new] = me.entries.write().try_emplace(entry.key);
    if (!is_new && own->second.version >= entry.version) return;
    own->second = entry;
    owed.write(replica_keeps_newest, EntryStored{entry});
  }

  /// On a newer view, it deletes the keys that no active configuration assigns to it.
  void adopt(const View& view) {
    if (view.stamp() <= stamp)
      return owed.under(follows_newest_view, "the view of the ring that it received is not newer than its own");
    me.chart = atlas.chart(view);
    owed.write(follows_newest_view, ViewAdopted{view});
    owed.under(keeps_its_share);
    KeysForgotten others;
    for (const auto& [key, entry] : *me.entries) {
      const std::uint64_t place = atlas.place(key);
      if (std::ranges::none_of(me.chart.rings, [&](const auto& ring) { return has(ring->at(place), self()); }))
        others.keys.push_back(key);
    }
    for (const std::string& key : others.keys) me.entries.write().erase(key);
    if (!others.keys.empty()) owed.write(keeps_its_share, others);
    if (me.synced != stamp.epoch) take_over();
  }

  /// Calls `each` with the previous replica groups of a position, if the newest group includes the receiver and
  /// differs.
  template <class Each>
  void for_each_source(std::uint64_t place, Identity taker, const Each& each) const {
    const Group& now = me.chart.rings.back()->at(place);
    if (!has(now, taker)) return;
    for (const auto& ring : std::span(me.chart.rings).first(me.chart.rings.size() - 1))
      if (const Group& before = ring->at(place); before != now) each(before);
  }

  void take_over() {
    me.sources.clear();
    me.pulls.clear();
    for (const auto& ring : me.chart.rings)
      for (const auto& [point, group] : ring->points)
        for_each_source(point, self(), [&](const Group& source) {
          if (std::ranges::find(me.sources, source) == me.sources.end()) me.sources.push_back(source);
        });
    for (const Group& source : me.sources)
      for (const Identity& giver : source)
        if (giver != self()) me.pulls[giver] = {};
    end_if_all_is_here();
    pull_from_all();
  }
  void pull(const Identity& giver) {
    owed.send_now(takes_over, giver.node, Pull{stamp.epoch, stamp.oldest, me.disk, me.pulls.at(giver)});
  }
  void pull_from_all() {
    for (const auto& [giver, after] : me.pulls) pull(giver);
    if (!me.pulls.empty()) owed.wake(takes_over, pull_timer, event.now + options.retry);
  }
  void end_if_all_is_here() {
    const auto gave = [&](const Identity& giver) { return !me.pulls.contains(giver); };
    if (!std::ranges::all_of(me.sources, [&](const Group& source) { return most_of(source, gave); })) return;
    me.pulls.clear();
    me.synced = stamp.epoch;
    owed.release(pull_timer);
    owed.send(takes_over, atlas.config->coordinator, Heartbeat{me.disk, stamp, me.synced});
  }

  /// Accepts only the batch that it expects: from this epoch and that disk, starting where the previous one ended.
  void take(const HandOff& part) {
    owed.under(answer_fits_question, "it is not waiting for this batch: the epoch, sender or starting key differs");
    const auto giver = me.pulls.find({from, part.incarnation});
    if (part.epoch != stamp.epoch || giver == me.pulls.end() || giver->second != part.after) return;
    owed.under(takes_over,
               "a node stores only entries that are newer than its own, and finishes a handoff only when a majority of "
               "each group of previous replicas has sent everything");
    for (const Entry& entry : part.entries) keep(entry);
    if (!part.entries.empty()) giver->second = part.entries.back().key;
    if (!part.last) return pull(giver->first);
    me.pulls.erase(giver);
    end_if_all_is_here();
  }

  [[nodiscard]] HandOff part_for(const Pull& pull) const {
    HandOff part{stamp.epoch, me.disk, pull.after, {}, true};
    for (auto each = me.entries->upper_bound(pull.after); each != me.entries->end() && part.last; ++each) {
      bool due = false;
      for_each_source(atlas.place(each->first), {from, pull.incarnation},
                      [&](const Group& source) { due |= has(source, self()); });
      if (due && part.entries.size() == options.batch) part.last = false;
      if (due && part.last) part.entries.push_back(each->second);
    }
    return part;
  }
};

// --- a router

struct RouterRules {
  static constexpr TimerId retry_timer{0};
  static constexpr TimerId refresh_timer{1};
  Atlas& atlas;
  Router& me;
  const Event& event;
  Duties& owed;
  const Options& options = atlas.config->of(event.self);
  const Stamp& stamp = me.chart.stamp;
  const NodeId from = event.from;

  void start() {
    owed.under(follows_newest_view);
    me = {};
    me.boot = me.rounds = name_by_time(event);
    refresh();
    owed.wake(asks_the_replicas, retry_timer, event.now + options.retry);
  }
  void refresh() {
    owed.send_now(follows_newest_view, atlas.config->coordinator, GetRing{stamp});
    owed.wake(follows_newest_view, refresh_timer, event.now + options.suspect_after);
  }
  void timer() {
    owed.under(event.timer == retry_timer ? asks_the_replicas : follows_newest_view);
    if (event.timer == refresh_timer) return refresh();
    std::erase_if(me.tasks, [&](const Task& task) { return event.now >= task.deadline; });
    for (const Task& task : me.tasks) ask(asks_the_replicas, task);
    if (me.chart.view.empty()) owed.send_now(follows_newest_view, atlas.config->coordinator, GetRing{});
    owed.wake(asks_the_replicas, retry_timer, event.now + options.retry);
  }

  void message() {
    owed.under(follows_newest_view);
    if (const auto* read = event.brings<ReadReply>()) {
      Task* task = accept_reply(false, read->round, read->incarnation, read->entry.version);
      if (task != nullptr && !task->put && read->entry.version > task->entry.version) task->entry = read->entry;
      if (task != nullptr) end_reading(*task);
    } else if (const auto* written = event.brings<WriteReply>()) {
      const Task* task = accept_reply(true, written->round, written->incarnation, {});
      if (task != nullptr && most_have(*task, *me.chart.rings.back(), {})) answer(*task);
    } else if (const auto* asked = event.brings<Ask>()) {
      take(*asked);
    } else if (const auto* update = event.brings<RingUpdate>()) {
      adopt(update->view);
    } else if (const auto* stale = event.brings<Stale>()) {
      adopt(stale->view);
    } else if (const auto* request = event.brings<GetRing>()) {
      if (request->stamp < stamp) owed.send_now(follows_newest_view, from, RingUpdate{me.chart.view});
    }
  }

  /// A newer view restarts all rounds, except writes in the same epoch, whose replicas are unchanged.
  void adopt(const View& view) {
    if (view.stamp() <= stamp)
      return owed.under(follows_newest_view, "the view of the ring that it received is not newer than its own");
    const bool same_epoch = view.stamp().epoch == stamp.epoch;
    me.chart = atlas.chart(view);
    for (Task& task : me.tasks) {
      if (same_epoch && task.writing) continue;
      if (!task.put) task.entry = {task.entry.key, {}, {}};
      begin_round(follows_newest_view, task, false);
    }
  }

  Question& question_of(kv::SessionId session) {
    const auto found = std::ranges::find(me.questions, session, &Question::session);
    return found != me.questions.end() ? *found : me.questions.emplace_back(Question{session.client, session});
  }
  /// A request is executed once: in the boot that it names, and only while it is its session's latest.
  void take(const Ask& asked) {
    owed.under(carries_out_once);
    const auto refuse = [&](AnswerStatus why) {
      owed.send_now(carries_out_once, from, Answer{asked.session, asked.serial, why, me.boot, {}});
    };
    if (asked.boot != me.boot) return refuse(AnswerStatus::other_boot);
    Question& newest = question_of(asked.session);
    if (asked.serial == newest.serial && newest.answer) owed.send_now(carries_out_once, from, *newest.answer);
    if (asked.serial <= newest.serial)
      return owed.under(carries_out_once, "it has already received this request or a later one");
    newest = {from, asked.session, asked.serial};
    std::erase_if(me.tasks, [&](const Task& task) { return task.session == asked.session; });
    ++me.begun;
    const auto* put = asked.command.as<kv::Put>();
    const auto* get = asked.command.as<kv::Get>();
    if (put == nullptr && get == nullptr) return refuse(AnswerStatus::rejected);
    const Entry entry = put != nullptr ? Entry{put->key, {}, put->value} : Entry{get->key, {}, {}};
    me.tasks.push_back(
        {asked.session, me.begun, put != nullptr, entry, atlas.place(entry.key), event.now + asked.patience});
    begin_round(asks_the_replicas, me.tasks.back(), false);
  }

  void begin_round(Rule rule, Task& task, bool writing) {
    task.writing = writing;
    task.round = ++me.rounds;
    task.heard.clear();
    task.heard.reserve(atlas.config->options.replicas);
    ask(rule, task);
  }
  [[nodiscard]] static bool has_answered(const Task& task, NodeId node) {
    return std::ranges::any_of(task.heard, [&](const auto& heard) { return heard.first.node == node; });
  }
  /// Sends to replicas that have not replied: those of every active configuration for a read, of the newest for a
  /// write.
  void ask(Rule rule, const Task& task) {
    if (me.chart.view.empty()) return;
    std::vector<NodeId> replicas;
    replicas.reserve(atlas.config->options.replicas * me.chart.rings.size());
    for (const auto& ring : std::span(me.chart.rings).last(task.writing ? 1 : me.chart.rings.size()))
      for (const Identity& replica : ring->at(task.place))
        if (!has_answered(task, replica.node) && std::ranges::count(replicas, replica.node) == 0)
          replicas.push_back(replica.node);
    std::ranges::sort(replicas);
    const auto send = [&](const auto& question) {
      for (const NodeId node : replicas) owed.send_now(rule, node, question);
    };
    task.writing ? send(Write{stamp.epoch, task.round, task.entry})
                 : send(Read{stamp.epoch, stamp.oldest, task.round, task.entry.key});
  }
  /// Records a reply, and returns the task that was waiting for it, or null.
  Task* accept_reply(bool writing, std::uint64_t round, Incarnation disk, const Version& version) {
    owed.under(answer_fits_question,
               "no read or write phase with this number is waiting for a reply from this replica");
    const auto task = std::ranges::find(me.tasks, round, &Task::round);
    if (task == me.tasks.end() || task->writing != writing || me.chart.view.empty()) return nullptr;
    if (has_answered(*task, from)) return nullptr;
    owed.under(waits_for_majority,
               "a read or write phase ends only when a majority has replied in each ring configuration that it needs");
    task->heard.emplace_back(Identity{from, disk}, version);
    return &*task;
  }
  /// Whether a majority of the key's replicas in that ring have replied with this version or a newer one.
  [[nodiscard]] static bool most_have(const Task& task, const Ring& ring, const Version& version) {
    return most_of(ring.at(task.place), [&](const Identity& replica) {
      return std::ranges::any_of(task.heard,
                                 [&](const auto& one) { return one.first == replica && one.second >= version; });
    });
  }

  /// A put chooses its version once, above all that were found. A get writes back if too few new replicas have the
  /// value.
  void end_reading(Task& task) {
    for (const auto& ring : me.chart.rings)
      if (!most_have(task, *ring, {})) return;
    owed.also(picks_newest_version);
    if (!task.put && most_have(task, *me.chart.rings.back(), task.entry.version)) return answer(task);
    if (task.put && task.entry.version == Version{}) {
      const Version newest = std::ranges::max(task.heard, {}, &std::pair<Identity, Version>::second).second;
      task.entry.version = {newest.counter + 1, event.self, me.boot, task.number};
    }
    begin_round(task.put ? waits_for_majority : picks_newest_version, task, true);
  }
  void answer(const Task& task) {
    Question& question = question_of(task.session);
    const kv::Value value{task.entry.version != Version{}, task.entry.value};
    question.answer = {question.session, question.serial, AnswerStatus::ok, me.boot,
                       task.put ? Message::of(kv::Done{}) : Message::of(value)};
    owed.send_now(waits_for_majority, question.client, *question.answer);
    std::erase_if(me.tasks, [&](const Task& each) { return each.session == question.session; });
  }
};

template <class Rules>
void take_through(Rules rules, const Event& event) {
  if (event.kind == EventKind::start) rules.start();
  if (event.kind == EventKind::timer) rules.timer();
  if (event.kind == EventKind::deliver) rules.message();
}

}  // namespace

Chart Atlas::chart(const View& view) {
  constexpr std::size_t remembered = 12;
  Chart chart{view, view.stamp(), {}};
  for (const Configuration& configuration : view.active) {
    const auto known =
        std::ranges::find_if(recent, [&](const auto& ring) { return ring->configuration == configuration; });
    const bool is_new = known == recent.end();
    chart.rings.push_back(is_new ? std::make_shared<const Ring>(ring_from(configuration, *config)) : *known);
    if (is_new) recent.push_back(chart.rings.back());
    if (recent.size() > remembered) recent.erase(recent.begin());
  }
  return chart;
}

void step(Atlas& atlas, Storage& node, const Event& event, Duties& duties) {
  take_through(StorageRules{atlas, node, event, duties}, event);
}

void step(Atlas& atlas, Router& router, const Event& event, Duties& duties) {
  take_through(RouterRules{atlas, router, event, duties}, event);
}

}  // namespace orrery::store::reference
