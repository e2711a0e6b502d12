// One pass over the messages, which keeps the requests that each node has not answered yet.
#include "tools/render/diagrams/requests/calls.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace orrery::diagrams::requests {
namespace {

using MessageKind = traffic::Message::Kind;

/// A reply takes at most this long, in nanoseconds. Later parts belong to a stream, and start calls of their own.
constexpr TraceTime reply_time_max = 20'000'000;
/// A longer call is split, so that its parts fit on a page.
constexpr std::size_t call_size_max = 24;
constexpr std::size_t listed_identifiers_max = 12;
/// A request without any reply counts as being handled for this long, in nanoseconds.
constexpr TraceTime unanswered_time_max = 2'000'000'000;

traffic::Instant readable_at(const RunModel& model, const traffic::Message& message) {
  const auto covers = [&](NodeStatus status, TraceTime time) {
    return std::ranges::find_if(model.statuses, [&](const StatusSpan& span) {
      return span.node == message.to && span.status == status && span.from <= time && time < span.to;
    });
  };
  const auto pause = covers(NodeStatus::paused, message.arrived.time);
  if (pause == model.statuses.end()) return message.arrived;
  const bool ends_in_crash = covers(NodeStatus::crashed, pause->to) != model.statuses.end();
  return ends_in_crash ? traffic::Instant() : traffic::Instant{pause->to, message.arrived.event};
}

TraceTime median_latency(const std::vector<traffic::Message>& messages) {
  std::vector<TraceTime> latencies;
  for (const traffic::Message& message : messages)
    if (message.arrived.happens()) latencies.push_back(message.arrived.time - message.sent.time);
  std::ranges::sort(latencies);
  return latencies.empty() ? 0 : latencies[latencies.size() / 2];
}

/// The number of identifiers that the words share with the call, minus those of which the call has another one.
int affinity(const Call& call, const std::vector<std::string_view>& words) {
  int result = 0;
  for (const std::string_view word : words) {
    if (!looks_like_identifier(word)) continue;
    const std::string shape = without_digits(word);
    if (call.words.contains(word))
      ++result;
    else if (std::ranges::any_of(call.words, [&](const std::string& own) { return without_digits(own) == shape; }))
      --result;
  }
  return result;
}

class CallGrouper {
 public:
  explicit CallGrouper(const Activity& activity)
      : activity_(activity), messages_(activity.messages), handled_until_(messages_.size(), kNever) {
    for (const traffic::Message& message : messages_)
      if (message.from == messages_[message.request].to)
        handled_until_[message.request] = std::min(handled_until_[message.request], message.sent.time);
    for (std::size_t i = 0; i < messages_.size(); ++i)
      if (handled_until_[i] == kNever)
        handled_until_[i] = std::min(activity.readable[i].time, kNever - unanswered_time_max) + unanswered_time_max;
  }

  std::vector<Call> group() {
    for (std::size_t i = 0; i < messages_.size(); ++i) add(i);
    return std::move(calls_);
  }

 private:
  void add(std::size_t index) {
    const traffic::Message& message = messages_[index];
    std::vector<std::string_view> words = words_in(message.text);
    if (std::cmp_greater(std::ranges::count_if(words, looks_like_identifier), listed_identifiers_max)) words.clear();
    const bool is_streamed =
        message.kind == MessageKind::reply && message.sent.time - reply_time_max > handled_until_[message.request];
    std::optional<std::size_t> call = message.request == index || is_streamed
                                          ? enclosing_call(message, words)
                                          : std::optional(call_of_[message.request]);
    if (!call || calls_[*call].messages.size() == call_size_max) {
      call = calls_.size();
      calls_.push_back({{}, message.sent.time, message.sent.time, {}});
      if (message.request != index && !is_streamed) call_of_[message.request] = *call;
    }
    call_of_.push_back(*call);
    Call& own = calls_[*call];
    const traffic::Instant readable = activity_.readable[index];
    own.messages.push_back(index);
    if (message.kind != MessageKind::reset)
      own.to = std::max(own.to, readable.happens() && !message.is_unread ? readable.time : message.sent.time);
    for (const std::string_view word : words) own.words.emplace(word);
    if (message.kind == MessageKind::request && readable.happens()) unanswered_[message.to].push_back(index);
  }

  /// Whether the node still waits for an earlier request that it made in this call.
  [[nodiscard]] bool is_waiting(const Call& call, std::size_t node, TraceTime now) const {
    std::optional<std::size_t> awaited;
    for (const std::size_t index : call.messages) {
      const traffic::Message& message = messages_[index];
      if (message.request == index && message.from == node)
        awaited = index;
      else if (message.request == awaited && (message.from == node || activity_.readable[index].time <= now))
        awaited.reset();
    }
    return awaited && messages_[*awaited].kind == MessageKind::request;
  }

  /// Among the requests that the sender is handling, prefers shared identifiers, then one that is not waiting, then the
  /// most recent activity, and then the oldest.
  std::optional<std::size_t> enclosing_call(const traffic::Message& nested,
                                            const std::vector<std::string_view>& words) {
    const TraceTime now = nested.sent.time;
    std::vector<std::size_t>& open = unanswered_[nested.from];
    std::erase_if(open, [&](std::size_t request) { return handled_until_[request] < now; });
    std::optional<std::size_t> best;
    std::tuple<int, bool, TraceTime> best_rank(0, false, -1);
    for (const std::size_t request : open) {
      if (activity_.readable[request].time > now) continue;
      const Call& call = calls_[call_of_[request]];
      const std::tuple rank(affinity(call, words), !is_waiting(call, nested.from, now), std::min(call.to, now));
      if (rank <= best_rank) continue;
      best = call_of_[request];
      best_rank = rank;
    }
    return best;
  }

  const Activity& activity_;
  const std::vector<traffic::Message>& messages_;
  std::vector<TraceTime> handled_until_;  // by message: when its receiver first replied
  std::vector<Call> calls_;
  std::vector<std::size_t> call_of_;                            // by message
  std::map<std::size_t, std::vector<std::size_t>> unanswered_;  // by receiving node
};

}  // namespace

bool Activity::is_held_up(std::size_t message) const {
  constexpr TraceTime delay_min = 20'000'000;
  constexpr TraceTime times_usual = 10;
  if (!messages[message].lost.empty()) return true;
  if (!readable[message].happens()) return messages[message].arrived.happens();
  const TraceTime delay = readable[message].time - messages[message].sent.time;
  return delay > delay_min && delay / times_usual > usual_latency;
}

Activity activity_of(const Recording& recording) {
  Activity activity{&recording, traffic::messages_of(traffic::packets_of(recording.trace)), {}, {}, {}};
  for (const traffic::Message& message : activity.messages)
    activity.readable.push_back(readable_at(recording.model, message));
  activity.usual_latency = median_latency(activity.messages);
  activity.calls = CallGrouper(activity).group();
  activity.output = output_of(recording.trace);
  return activity;
}

}  // namespace orrery::diagrams::requests
