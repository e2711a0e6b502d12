// A move changes only one node, so only that node is hashed again.
#include "sim/explore/situations.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <utility>

namespace orrery::explore {
namespace {

enum Topic : std::uint8_t { timer_topic, sync_topic, time_topic, trail_topic, history_topic };

/// The fixed part of what Situations::write() appends.
enum WrittenWord : std::uint8_t {
  written_counts,
  written_local,
  written_trail,
  written_now,
  written_ended,
  written_precedence,
  written_words
};

std::uint64_t word_of_halves(std::uint32_t high, std::uint32_t low) { return std::uint64_t{high} << 32U | low; }
std::uint32_t high_half(std::uint64_t word) { return static_cast<std::uint32_t>(word >> 32U); }
std::uint32_t low_half(std::uint64_t word) { return static_cast<std::uint32_t>(word); }

void add_lanes(Lanes sum, ConstLanes part) {
  for (std::size_t lane = 0; lane < sum.size(); ++lane) sum[lane] += part[lane];
}

/// With so few lanes the sums stay in registers.
template <std::size_t count>
std::uint64_t least_sum(ConstLanes first, ConstLanes of_letters, std::span<const LetterId> letters) {
  return [&]<std::size_t... lane>(std::index_sequence<lane...>) {
    std::array<std::uint64_t, count> sums{first[lane]...};
    for (const LetterId letter : letters) ((sums[lane] += of_letters[letter * count + lane]), ...);
    std::uint64_t least = sums.front();
    ((least = std::min(least, sums[lane])), ...);
    return least;
  }
  (std::make_index_sequence<count>());
}

std::uint64_t number_of(Duration time) { return static_cast<std::uint64_t>(time.count()); }

}  // namespace

std::uint64_t rank_in(const FaceBox& face, std::string_view field) {
  if (face.empty()) return 0;
  const Shape& shape = face.type().shape();
  std::array<const void*, detail::most_fields> fields{};
  shape.locate(face.bytes().data(), fields.data());
  for (std::size_t i = 0; i < shape.fields.size(); ++i) {
    if (shape.fields[i].name != field || shape.fields[i].shape().kind != Shape::Kind::number) continue;
    TextPrinter printer;
    shape.fields[i].shape().visit(fields.at(i), printer);
    std::uint64_t rank = 0;
    for (const char digit : printer.str()) rank = rank * 10 + static_cast<std::uint64_t>(digit - '0');
    return rank;
  }
  return 0;
}

std::uint64_t timers_before(const sim::PendingEvent& timer, std::span<const sim::PendingEvent> timers) {
  return static_cast<std::uint64_t>(std::ranges::count_if(
      timers, [&](const sim::PendingEvent& other) { return other.node == timer.node && other.at < timer.at; }));
}

Situations::Situations(const sim::World& root, const Budget& budget, const StateEquivalence& equivalence)
    : budget_(budget),
      equivalence_(equivalence),
      renamings_(equivalence.exchanged),
      nodes_(root.node_count()),
      history_at_root_(root.history().size()),
      lanes_now_(renamings_.count()),
      trails_now_(equivalence.remembered ? 0 : nodes_) {
  for (std::size_t i = 0; i < root.history().size(); ++i)
    if (!root.history()[i].done) open_at_root_.push_back(i);
  for (std::uint32_t i = 0; i < nodes_; ++i) locals_now_.push_back(local_of(root, {i}));
  for (std::uint32_t from = 0; from < nodes_; ++from)
    for (std::uint32_t to = 0; to < nodes_; ++to) ordered_.push_back(root.network().link({from}, {to}).ordered);
  has_ordered_ = std::find(ordered_.begin(), ordered_.end(), true) != ordered_.end();
  static_cast<void>(situation_of(root, read_checkers(root), 0));
}

LetterId Situations::letter_of(const sim::PendingEvent& delivery) {
  const std::uint64_t link = std::uint64_t{delivery.from.value} * nodes_ + delivery.node.value;
  const std::uint64_t bytes = mix(delivery.message->hash(), link);
  if (const LetterId known = letters_by_bytes_.find(bytes); known != NumberTable::absent) return known;
  const std::vector<std::uint64_t> lanes = equivalence_.timeless ? lanes_of(delivery) : std::vector{bytes};
  const std::uint64_t first = lanes.front();
  LetterId id = letters_by_lane_.find(first);
  if (id == NumberTable::absent) {
    id = static_cast<LetterId>(letters_.size());
    const bool ordered = ordered_[link];
    letters_.push_back({{delivery.from, delivery.node}, *delivery.message, ordered, ordered ? link : first});
    letter_lanes_.insert(letter_lanes_.end(), lanes.begin(), lanes.end());
    letters_by_lane_.add(first, id);
  }
  letters_by_bytes_.add(bytes, id);
  return id;
}

std::vector<std::uint64_t> Situations::lanes_of(const sim::PendingEvent& delivery) const {
  LaneDigest digest(equivalence_, renamings_);
  digest.node(delivery.from);
  digest.node(delivery.node);
  visit(digest, *delivery.message);
  return {digest.lanes().begin(), digest.lanes().end()};
}

bool Situations::ask_if_spent(std::uint32_t local, LetterId letter) {
  const Process* const receiver = locals_[local].process.get();
  const bool spent = receiver != nullptr && !letters_[letter].ordered &&
                     equivalence_.facts->spent(*receiver, letters_[letter].message);
  spent_.add(std::uint64_t{local} << 32U | letter, spent ? 1 : 0);
  return spent;
}

/// Reports the runtime's state for a node, apart from its process, as numbers and as messages with their receivers.
template <class Number, class Whole>
void Situations::visit_runtime_state(const sim::World& world, const sim::Node& node, const Number& number,
                                     const Whole& whole) const {
  const sim::Disk& disk = node.disk;
  number(static_cast<std::uint64_t>(node.status) | std::uint64_t{disk.checkpoint_pending()} << 8U |
         std::uint64_t{disk.lying} << 9U | std::uint64_t{disk.full} << 10U);
  for (const Lsn lsn : {disk.appended(), disk.told(), disk.requested(), disk.truly_durable()}) number(lsn.value);
  number(node.held.size());
  for (const sim::HeldSend& held : node.held) whole(held.after.value, held.to, held.message);
  if (!equivalence_.timeless)
    number(number_of(node.clock.reading(world.now()) - node.clock.monotonic(world.now()).time_since_epoch()));
  if (!equivalence_.journals) return;
  whole(0, no_node, disk.checkpoint());
  if (disk.checkpoint_pending()) {
    sim::Disk synced = disk;
    synced.follow(disk.appended(), true);
    number(synced.base().value);
    whole(0, no_node, synced.checkpoint());
  }
  for (std::size_t i = 0; i < disk.records().size(); ++i) whole(0, no_node, disk.records()[i]);
}

std::uint32_t Situations::local_of(const sim::World& world, NodeId id) {
  const sim::Node& node = world.node(id);
  DigestSink sink;
  encode(sink, id);
  node.process->digest(sink);
  visit_runtime_state(
      world, node, [&](std::uint64_t number) { sink.write(number); },
      [&](std::uint64_t number, NodeId to, const Message& message) {
        sink.write(mix(message.hash(), number << 32U | to.value));
      });
  const std::uint64_t bytes = sink.hash();
  std::uint32_t local = locals_by_bytes_.find(bytes);
  if (local == NumberTable::absent) {
    local = new_local(world, id, equivalence_.timeless ? lanes_of(world, id) : std::vector{bytes});
    locals_by_bytes_.add(bytes, local);
  }
  return local;
}

std::vector<std::uint64_t> Situations::lanes_of(const sim::World& world, NodeId id) const {
  const sim::Node& node = world.node(id);
  LaneDigest digest(equivalence_, renamings_);
  digest.node(id);
  node.process->visit_with(digest);
  // Sends that wait for the disk are sorted by receiver name, and that order must not affect the digest.
  std::vector<std::uint64_t> lanes(renamings_.count());
  std::vector<std::uint32_t> held_for(nodes_);
  visit_runtime_state(
      world, node, [&](std::uint64_t number) { digest.number(number); },
      [&](std::uint64_t after, NodeId to, const Message& message) {
        if (to == no_node) return visit(digest, message);
        LaneDigest held(equivalence_, renamings_);
        held.node(id);
        held.node(to);
        held.number(mix(after, held_for[to.value]++));
        visit(held, message);
        add_lanes(lanes, held.lanes());
      });
  add_lanes(lanes, digest.lanes());
  return lanes;
}

std::uint32_t Situations::new_local(const sim::World& world, NodeId id, ConstLanes lanes) {
  if (const std::uint32_t known = locals_by_lane_.find(lanes.front()); known != NumberTable::absent) return known;
  const sim::Node& node = world.node(id);
  const bool up = node.status == sim::Status::up;
  locals_.push_back({equivalence_.spent && up ? node.process->clone() : nullptr, up,
                     rank_in(node.face, world.setup().system->rank_field)});
  local_lanes_.insert(local_lanes_.end(), lanes.begin(), lanes.end());
  LaneDigest face(equivalence_, renamings_);
  face.node(id);
  if (up) node.face.visit_with(face);
  face_lanes_.insert(face_lanes_.end(), face.lanes().begin(), face.lanes().end());
  const auto local = static_cast<std::uint32_t>(locals_.size() - 1);
  locals_by_lane_.add(lanes.front(), local);
  return local;
}

std::uint64_t Situations::hash_without_others(SituationId id, NodeId node) const {
  std::uint64_t rest = hash(id);
  for (NodeId other{0}; other.value < nodes_; ++other.value)
    if (other != node) rest -= lanes_in(local_lanes_, local_id(id, other)).front();
  return rest;
}

/// Fills `locals_now_` and `trails_now_`.
void Situations::recall(SituationId id) {
  const auto first = static_cast<std::ptrdiff_t>(std::size_t{id} * nodes_);
  std::copy_n(locals_of_.begin() + first, nodes_, locals_now_.begin());
  if (!equivalence_.remembered) std::copy_n(trails_of_.begin() + first, nodes_, trails_now_.begin());
}

SituationId Situations::after(const sim::World& parent, const sim::World& world, SituationId before, const Move& move,
                              std::uint64_t picks) {
  recall(before);
  locals_now_[move.node.value] = local_of(world, move.node);
  const std::uint64_t event = move.is_about_message()
                                  ? letter_hash(move.what)
                                  : mix(word_of_halves(static_cast<std::uint32_t>(move.kind), move.node.value),
                                        word_of_halves(move.what, move.which));
  const std::uint64_t step = mix(event, picks);
  if (!equivalence_.remembered) {
    std::uint64_t& trail = trails_now_[move.node.value];
    trail = mix(mix(trail, step), number_of(world.now()));
  }
  const Situation& earlier = situations_[before];
  std::uint64_t precedence = earlier.precedence + (move.kind == Move::Kind::ask ? mix(move.what, earlier.ended) : 0);
  const CheckerState checkers = read_checkers(world);
  if (checkers.has_opaque_change_since(parent)) {
    has_opaque_checker_ = true;
    if (!equivalence_.ignores_order) precedence = mix(hash(before), step);
  }
  return situation_of(world, checkers, precedence);
}

CheckerState Situations::read_checkers(const sim::World& world) {
  std::ranges::fill(lanes_now_, 0);
  CheckerState checkers(equivalence_, renamings_, lanes_now_);
  world.recall(checkers);
  return checkers;
}

SituationId Situations::situation_of(const sim::World& world, const CheckerState& checkers, std::uint64_t precedence) {
  for (const std::uint32_t local : locals_now_) add_lanes(lanes_now_, lanes_in(local_lanes_, local));
  note_pending(world);
  const Duration now = equivalence_.timeless ? Duration(0) : world.now();
  const std::uint64_t ended = note_operations(world);
  std::uint64_t of_nobody = mix(mix(time_topic, number_of(now)), mix(ended, precedence));
  for (const std::uint64_t trail : trails_now_) of_nobody = mix(of_nobody, trail);
  for (std::uint64_t& lane : lanes_now_) lane += of_nobody + checkers.without_nodes();
  if (const SituationId known = situations_by_lane_.find(lanes_now_.front()); known != NumberTable::absent)
    return known;

  add_asks(world);
  std::ranges::sort(moves_now_, std::less<>(), &Move::order);
  const auto same = [](const Move& a, const Move& b) { return a.order() == b.order(); };
  moves_now_.erase(std::unique(moves_now_.begin(), moves_now_.end(), same), moves_now_.end());
  const SituationId id = add(lanes_now_, {.now = now, .ended = ended, .precedence = precedence});
  situations_.back().look = look_now();
  return id;
}

SituationId Situations::add(ConstLanes lanes, Situation situation) {
  const auto id = static_cast<SituationId>(situations_.size());
  situations_by_lane_.add(lanes.front(), id);
  situation_lanes_.insert(situation_lanes_.end(), lanes.begin(), lanes.end());
  locals_of_.insert(locals_of_.end(), locals_now_.begin(), locals_now_.end());
  trails_of_.insert(trails_of_.end(), trails_now_.begin(), trails_now_.end());
  situation.moves = static_cast<std::uint32_t>(moves_.size());
  situation.move_count = static_cast<std::uint32_t>(moves_now_.size());
  situations_.push_back(situation);
  moves_.insert(moves_.end(), moves_now_.begin(), moves_now_.end());
  return id;
}

/// Writes a fixed part, the lanes, and two words for each move.
void Situations::write(SituationId id, NodeId moved, std::vector<std::uint64_t>& words) const {
  const Situation& situation = situations_[id];
  const std::size_t first = words.size();
  words.resize(first + written_words + renamings_.count() + 2 * std::size_t{situation.move_count});
  std::uint64_t* to = &words[first];
  to[written_counts] = word_of_halves(situation.look, situation.move_count);
  to[written_local] = lanes_in(local_lanes_, local_id(id, moved)).front();
  to[written_trail] = equivalence_.remembered ? 0 : trails_of_[std::size_t{id} * nodes_ + moved.value];
  to[written_now] = number_of(situation.now);
  to[written_ended] = situation.ended;
  to[written_precedence] = situation.precedence;
  to = std::ranges::copy(lanes_in(situation_lanes_, id), to + written_words).out;
  for (const Move& move : moves(id)) {
    *to++ = word_of_halves(static_cast<std::uint32_t>(move.kind), move.node.value);
    *to++ = word_of_halves(move.what, move.which);
  }
}

SituationId Situations::read(SituationId before, NodeId moved, std::span<const std::uint64_t>& words) {
  const std::span<const std::uint64_t> fixed = words.first(written_words);
  const ConstLanes lanes = words.subspan(written_words, renamings_.count());
  const std::span<const std::uint64_t> listed =
      words.subspan(written_words + lanes.size(), 2 * std::size_t{low_half(fixed[written_counts])});
  words = words.subspan(written_words + lanes.size() + listed.size());
  if (const SituationId known = situations_by_lane_.find(lanes.front()); known != NumberTable::absent) return known;
  const std::uint32_t local = locals_by_lane_.find(fixed[written_local]);
  if (local == NumberTable::absent) return NumberTable::absent;
  recall(before);
  locals_now_[moved.value] = local;
  if (!equivalence_.remembered) trails_now_[moved.value] = fixed[written_trail];
  moves_now_.clear();
  for (std::size_t i = 0; i < listed.size(); i += 2)
    moves_now_.push_back({static_cast<Move::Kind>(high_half(listed[i])), NodeId{low_half(listed[i])},
                          high_half(listed[i + 1]), low_half(listed[i + 1])});
  return add(lanes, {.now = Duration(static_cast<std::int64_t>(fixed[written_now])),
                     .ended = fixed[written_ended],
                     .precedence = fixed[written_precedence],
                     .look = high_half(fixed[written_counts])});
}

/// When time matters, a node's timers fire in deadline order, however late they are.
void Situations::note_pending(const sim::World& world) {
  moves_now_.clear();
  timers_now_.clear();
  const auto note = [&](const sim::PendingEvent& event, Topic topic, std::uint64_t earlier) {
    const Duration due = equivalence_.timeless ? Duration(0) : std::max(event.at, world.now());
    renamings_.add(lanes_now_, mix(mix(topic, event.argument), mix(number_of(due), earlier)), event.node);
  };
  world.for_each_pending([&](const sim::PendingEvent& event) {
    if (event.kind == EventKind::timer) timers_now_.push_back(event);
    if (event.kind != EventKind::durable) return;
    note(event, sync_topic, 0);
    moves_now_.push_back({Move::Kind::persist, event.node});
  });
  for (const sim::PendingEvent& timer : timers_now_) {
    const std::uint64_t earlier = equivalence_.timeless ? 0 : timers_before(timer, timers_now_);
    note(timer, timer_topic, earlier);
    if (earlier == 0) moves_now_.push_back({Move::Kind::fire, timer.node, static_cast<std::uint32_t>(timer.argument)});
  }
}

/// Linearizability depends on the results, and on which operations had completed when each one was invoked.
std::uint64_t Situations::note_operations(const sim::World& world) {
  asked_now_.assign(nodes_, 0);
  std::uint64_t ended = 0;
  const auto note = [&](const sim::OperationRecord& record, std::uint32_t nth) {
    const std::uint64_t which = mix(mix(history_topic, record.client.value), nth);
    if (record.done) ended += mix(mix(which, static_cast<std::uint64_t>(record.outcome)), record.result.hash());
  };
  for (const std::uint64_t place : open_at_root_) note(world.history()[place], 0);
  for (std::size_t place = history_at_root_; place < world.history().size(); ++place) {
    const sim::OperationRecord& record = world.history()[place];
    note(record, ++asked_now_[record.client.value]);
  }
  return ended;
}

/// When time is ignored, a client is told which server to contact, and contacts no other.
void Situations::add_asks(const sim::World& world) {
  std::vector<std::uint32_t> before = asked_now_;
  for (std::uint32_t i = 0; i < budget_.asks.size(); ++i) {
    const NodeId client = budget_.asks[i].client;
    if (before[client.value]-- != 0 || !world.up(client) || !world.node(client).outstanding.empty()) continue;
    if (!equivalence_.timeless)
      moves_now_.push_back({Move::Kind::ask, client, i, no_node.value});
    else
      for (const NodeId server : world.setup().system_setup.servers)
        moves_now_.push_back({Move::Kind::ask, client, i, server.value});
  }
}

std::uint32_t Situations::look_now() {
  std::ranges::fill(lanes_now_, 0);
  for (const std::uint32_t local : locals_now_) add_lanes(lanes_now_, lanes_in(face_lanes_, local));
  return static_cast<std::uint32_t>(*std::ranges::min_element(lanes_now_));
}

std::uint64_t Situations::digest(SituationId id, std::span<const LetterId> letters) {
  constexpr std::uint32_t of_three_servers = 6;
  if (!has_ordered_ && renamings_.count() == 1)
    return least_sum<1>(lanes_in(situation_lanes_, id), letter_lanes_, letters);
  if (!has_ordered_ && renamings_.count() == of_three_servers)
    return least_sum<of_three_servers>(lanes_in(situation_lanes_, id), letter_lanes_, letters);
  std::ranges::copy(lanes_in(situation_lanes_, id), lanes_now_.begin());
  std::uint64_t place = 0;  // position on an ordered link
  for (std::size_t i = 0; i < letters.size(); ++i) {
    const ConstLanes lanes = lanes_in(letter_lanes_, letters[i]);
    if (!letters_[letters[i]].ordered) {
      add_lanes(lanes_now_, lanes);
      continue;
    }
    place = i > 0 && letters_[letters[i - 1]].order == letters_[letters[i]].order ? place + 1 : 0;
    for (std::size_t lane = 0; lane < lanes.size(); ++lane) lanes_now_[lane] += mix(place, lanes[lane]);
  }
  return *std::ranges::min_element(lanes_now_);
}

std::uint64_t Situations::bytes() const {
  constexpr std::uint64_t of_message = 200;  // approximate
  constexpr std::uint64_t of_process = 1'000;
  const std::uint64_t words = letter_lanes_.capacity() + local_lanes_.capacity() + face_lanes_.capacity() +
                              situation_lanes_.capacity() + trails_of_.capacity() + locals_of_.capacity() / 2;
  return words * sizeof(std::uint64_t) + situations_.capacity() * sizeof(Situation) + moves_.capacity() * sizeof(Move) +
         letters_.size() * of_message + locals_.size() * (equivalence_.spent ? of_process : sizeof(Local)) +
         letters_by_bytes_.bytes() + letters_by_lane_.bytes() + locals_by_bytes_.bytes() + locals_by_lane_.bytes() +
         situations_by_lane_.bytes() + spent_.bytes();
}

}  // namespace orrery::explore
