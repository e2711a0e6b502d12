// The event log is a set of append-only lists with small entries, so a run of 100,000 events is kept in full.
#include "sim/trace/account.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <utility>
#include <variant>

#include "sim/trace/reading.hpp"

namespace orrery::trace {
namespace {

Intervals intervals_with_waits(const TraceHeader& header) {
  std::vector<TraceInterval> kinds = header.intervals;
  if (header.waits)
    for (const TraceInterval& kind : {header.waits->has, header.waits->waits})
      if (std::none_of(kinds.begin(), kinds.end(), [&](const auto& each) { return each.begins == kind.begins; }))
        kinds.push_back(kind);
  return {std::move(kinds), header.nodes};
}

}  // namespace

Account::Account(const TraceHeader& header)
    : intervals_(intervals_with_waits(header)),
      ring_type_(header.ring ? header.ring->shown : ""),
      last_(header.nodes.size(), nowhere) {
  for (const TraceMessageType& kind : header.messages) kinds_.emplace(kind.type, kind);
}

Index Account::happening_at(std::uint64_t event) const {
  return static_cast<Index>(std::min<std::uint64_t>(event, happenings_.size())) - 1;
}

std::span<const Told> Account::told_in(Index happening) const {
  const auto before = [](const Told& told, Index in) { return told.in < in; };
  const auto first = std::lower_bound(told_.begin(), told_.end(), happening, before);
  const auto last = std::lower_bound(first, told_.end(), happening + 1, before);
  return std::span(told_).subspan(static_cast<std::size_t>(first - told_.begin()),
                                  static_cast<std::size_t>(last - first));
}

const JsonText* Account::ring_at(Index happening) const {
  const auto after = rings_.upper_bound(happening);
  return after == rings_.begin() ? nullptr : &std::prev(after)->second;
}

std::span<const Flight> Account::sent_in(Index happening) const {
  const std::size_t end = happening + 1 < happenings_.size() ? happenings_[happening + 1].sends : sent_.size();
  const std::size_t begin = happenings_[happening].sends;
  return std::span(sent_).subspan(begin, end - begin);
}

void Account::add(const TraceRecord& record) {
  intervals_.add(record);
  if (begin_with(record)) return;
  const Duration now(record.time);
  pass_to(record.event, now);
  // A boot or a request is recorded before the event that handles it.
  if (const auto* sent = std::get_if<Sent>(&record.what))
    take(record, *sent);
  else if (const auto* lost = std::get_if<Lost>(&record.what))
    take(record, *lost);
  else if (const auto* fact = std::get_if<FactObserved>(&record.what))
    take(*fact);
  else if (const auto* changed = std::get_if<StatusChanged>(&record.what); changed != nullptr && is_boot(*changed))
    begin(EventKind::start, node_id(record.node), now);
  else if (const auto* step = std::get_if<OperationStep>(&record.what); step != nullptr && is_request(*step))
    begin(EventKind::arrival, node_id(record.node), now);
}

void Account::pass_to(std::uint64_t event, Duration now) {
  while (happenings_.size() < event) begin(EventKind::fault, no_node, now);
}

Happening& Account::begin(EventKind kind, NodeId node, Duration now) {
  end_round();
  const Index before = node == no_node ? nowhere : std::exchange(last_[node.value], present() + 1);
  return happenings_.emplace_back(Happening{happenings_.size() + 1, now, kind, node, before, sent_.size()});
}

bool Account::begin_with(const TraceRecord& record) {
  const auto* delivered = std::get_if<Delivered>(&record.what);
  const auto* fired = std::get_if<TimerFired>(&record.what);
  if (delivered == nullptr && fired == nullptr && !std::holds_alternative<Durable>(record.what)) return false;
  const Duration now(record.time);
  pass_to(record.event - 1, now);
  if (delivered != nullptr) {
    begin(EventKind::deliver, node_id(record.node), now).message = delivered->message;
    take_away(delivered->message, now).arrived = present();
  } else if (fired != nullptr) {
    begin(EventKind::timer, node_id(record.node), now).timer = kept(fired->timer);
  } else {
    begin(EventKind::durable, node_id(record.node), now);
  }
  return true;
}

void Account::take(const TraceRecord& record, const Sent& sent) {
  const auto [kind, is_new] = kinds_.try_emplace(sent.type);
  if (is_new) kind->second.type = sent.type;  // the system does not declare it
  if (sent_.size() <= sent.message) sent_.resize(sent.message + 1);
  Flight& flight = sent_[sent.message];
  flight = {present(), {node_id(record.node), node_id(sent.to)}, Duration(record.time), &kind->second, sent.label};
  flight.round = round_ + 1;
  ++following_;
}

void Account::take(const TraceRecord& record, const Lost& lost) {
  Flight& flight = take_away(lost.message, Duration(record.time));
  flight.lost = kept(lost.why);
  // A cut link drops a message either when it is sent or when it arrives.
  flight.at_receiver = lost.where == LossPlace::cut ? flight.gone > flight.at : lost.where == LossPlace::receiver;
}

void Account::take(const FactObserved& fact) {
  told_.push_back({present(), kept(fact.type), fact.label});
  if (fact.type == ring_type_) rings_[present()] = fact.body;
}

Flight& Account::take_away(std::uint64_t message, Duration now) {
  Flight& sent = sent_.at(message);
  if (sent.by == nowhere || sent.gone != Duration::max()) return sent;
  sent.gone = now;
  std::uint64_t& left = sent.round == round_ ? open_ : following_;
  if (left > 0) --left;
  return sent;
}

void Account::end_round() {
  if (open_ > 0 || following_ == 0 || happenings_.empty()) return;
  rounds_.push_back(happenings_.back().event);
  ++round_;
  open_ = std::exchange(following_, 0);
}

std::string_view Account::kept(const std::string& word) { return *words_.insert(word).first; }

}  // namespace orrery::trace
