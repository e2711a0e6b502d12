#include "sim/world/clients.hpp"

#include <algorithm>
#include <utility>

namespace orrery::sim {
namespace {

constexpr Site site_arrival("workload.arrival");
constexpr std::uint32_t no_stream = 0xffff'ffffU;

/// A workload's random choices depend on the client and the slot, but not on when the operation begins.
class SlotPicker final : public Picker {
 public:
  SlotPicker(const WorldSetup& setup, std::uint32_t stream, std::uint64_t slot)
      : source_(*setup.choices),
        address_{setup.streams[stream].client.value, stream, Duration(static_cast<std::int64_t>(slot))} {}
  std::uint32_t pick(const Site& site, std::uint32_t count) override {
    const std::uint32_t value = source_.pick(site, address_, count);
    ++address_.repetition;
    return value;
  }

 private:
  const ChoiceSource& source_;
  PickAddress address_;
};

void count_outcome(OperationCounts& counts, Outcome outcome, Duration latency) {
  switch (outcome) {
    case Outcome::ok:
      ++counts.ok;
      counts.latency_total += latency;
      counts.latency_max = std::max(counts.latency_max, latency);
      break;
    case Outcome::fail:
      ++counts.fail;
      break;
    case Outcome::unknown:
      ++counts.unknown;
      break;
  }
}

std::vector<Outstanding>::const_iterator find_outstanding(const Node& client, OperationId id) {
  const auto found = std::ranges::find(client.outstanding, id, &Outstanding::id);
  ENSURE(found != client.outstanding.end());
  return found;
}

// With WorkloadShape::job, the schedule is one of jobs. Each takes several slots: the first is due like any operation,
// and the others follow it without a wait.

std::uint64_t slots_per_job(const StreamSetup& setup) { return setup.shape.job ? setup.spec->operations_per_job : 1; }

std::uint64_t jobs_in(const StreamSetup& setup, std::uint64_t slots) {
  return setup.shape.job ? slots / setup.spec->operations_per_job : slots;
}

bool continues_job(const StreamSetup& setup, std::uint64_t slot) {
  return setup.shape.job && slot % setup.spec->operations_per_job != 0;
}

/// The first slot from `slot` on that begins a job.
std::uint64_t next_job(const StreamSetup& setup, std::uint64_t slot) {
  return jobs_in(setup, slot + slots_per_job(setup) - 1) * slots_per_job(setup);
}

Duration end_of_slot(const StreamSetup& setup, const Pace& pace, std::uint64_t slot) {
  return pace.base + static_cast<std::int64_t>(jobs_in(setup, slot - pace.first_slot) + 1) * pace.interval;
}

bool is_left_out(const StreamSetup& setup, std::uint64_t slot) { return std::ranges::contains(setup.left_out, slot); }

/// Whether the next arrival is scheduled when an operation ends, and not when it begins.
bool goes_on_at_finish(const StreamSetup& setup) { return setup.closed || setup.shape.job; }

void push_arrival(EventQueue& queue, NodeId client, std::uint32_t stream, Duration at) {
  queue.push(at, {.kind = EventKind::arrival, .node = client, .argument = stream});
}

}  // namespace

Clients::Clients(const WorldSetup& setup)
    : setup_(&setup), recent_ends_(std::vector<RecentEnds>(setup.streams.size())) {
  for (const StreamSetup& stream : setup.streams)
    streams_.write().push_back({.pace = {stream.from, 0, stream.interval}});
}

// --- Operations

std::optional<Operation> Clients::begin_next(const PartContext& context, Node& client, std::uint32_t stream) {
  const StreamSetup& setup = setup_->streams[stream];
  if (client.status != Status::up || (!setup.overlaps() && !client.outstanding.empty())) {
    client.waiting.push_back(stream);
    return std::nullopt;
  }
  const std::uint64_t slot = streams_.write()[stream].next_slot++;
  if (is_left_out(setup, slot)) {
    schedule_arrival(context, stream);
    return std::nullopt;
  }
  SlotPicker picker(*setup_, stream, slot);
  Message command = setup.spec->generate(picker, setup.shape, client.id, slot);
  Operation operation{{}, std::move(command), setup.timeout, no_node, setup.retry, false};
  ++streams_.write()[stream].counts.invoked;
  record_begin(client, operation, stream, context.now);
  return operation;
}

std::optional<Operation> Clients::begin(const PartContext& context, Node& client, Message command, Duration timeout,
                                        NodeId to) {
  if (client.status != Status::up || !client.outstanding.empty()) return std::nullopt;
  Operation operation{{}, std::move(command), timeout, to, {}, true};
  record_begin(client, operation, no_stream, context.now);
  return operation;
}

void Clients::record_begin(Node& client, Operation& operation, std::uint32_t stream, Duration now) {
  operation.id = ++last_id_;
  client.outstanding.push_back({operation.id, stream, now});
  if (!setup_->keep_history) return;
  const bool has_slot = stream != no_stream && !setup_->streams[stream].closed &&
                        !continues_job(setup_->streams[stream], (*streams_)[stream].next_slot - 1);
  const Duration due = has_slot ? std::min(now, slot_time(stream, (*streams_)[stream].next_slot - 1)) : now;
  history_.push_back(
      {operation.id, client.id, stream, operation.command, now, {}, false, Outcome::unknown, {}, 0, due});
}

Outstanding Clients::finish(const PartContext& context, Node& client, const Finish& finish) {
  const auto found = find_outstanding(client, finish.operation);
  const Outstanding operation = *found;
  client.outstanding.erase(found);
  if (setup_->keep_history) {
    OperationRecord& record = history_.write(operation.id.value - 1);
    record.finished = context.now;
    record.done = true;
    record.outcome = finish.outcome;
    record.result = finish.result;
  }
  const bool is_up = client.status == Status::up;
  if (const std::uint32_t stream = operation.stream; stream != no_stream) {
    const StreamSetup& setup = setup_->streams[stream];
    count_outcome(streams_.write()[stream].counts, finish.outcome, context.now - operation.invoked);
    recent_ends_.write()[setup.first].add(context.now, finish.outcome == Outcome::ok);
    if (setup.shape.job) {  // a job whose lock is refused ends there
      std::uint64_t& slot = streams_.write()[stream].next_slot;
      if (finish.outcome == Outcome::fail && !continues_job(setup, slot - 1)) slot = next_job(setup, slot);
    }
    if (goes_on_at_finish(setup) && is_up) schedule_arrival(context, stream);
    if (goes_on_at_finish(setup) && !is_up) client.waiting.push_back(stream);
  }
  if (is_up) wake_waiting_streams(context, client);
  return operation;
}

void Clients::count_retry(const Node& client, OperationId operation) {
  const std::uint32_t stream = find_outstanding(client, operation)->stream;
  if (setup_->keep_history) ++history_.write(operation.value - 1).retries;
  if (stream != no_stream) ++streams_.write()[stream].counts.retries;
}

// --- The schedule

void Clients::start(const PartContext& context) {
  for (std::uint32_t stream = 0; stream < setup_->streams.size(); ++stream) schedule_arrival(context, stream);
}

void Clients::schedule_next(const PartContext& context, std::uint32_t stream) {
  if (!goes_on_at_finish(setup_->streams[stream])) schedule_arrival(context, stream);
}

void Clients::drop_arrivals(const Node& client, Duration now) {
  for (std::uint32_t stream = 0; stream < setup_->streams.size(); ++stream)
    if (setup_->streams[stream].client == client.id) record_dropped(client, stream, now);
}

void Clients::record_dropped(const Node& client, std::uint32_t stream, Duration now) {
  const StreamSetup& setup = setup_->streams[stream];
  if (!setup_->keep_history || setup.closed || setup.spec->skips || client.is_down()) return;
  const Pace pace = (*streams_)[stream].pace;
  for (std::uint64_t slot = next_job(setup, (*streams_)[stream].next_slot);; slot += slots_per_job(setup)) {
    const Duration due = end_of_slot(setup, pace, slot);
    if (due > std::min(now, setup.until)) return;
    if (!is_left_out(setup, slot)) streams_.write()[stream].dropped.push_back({due, now});
  }
}

void Clients::resume_streams(const PartContext& context, Node& client) {
  for (const std::uint32_t stream : std::exchange(client.waiting, {})) {
    const StreamSetup& setup = setup_->streams[stream];
    if (const std::uint64_t slot = (*streams_)[stream].next_slot; continues_job(setup, slot))
      streams_.write()[stream].next_slot = next_job(setup, slot);  // the client has forgotten its lock
    if (!setup.closed) skip_past_slots(stream, context.now);
    schedule_arrival(context, stream);
  }
}

void Clients::wake_waiting_streams(const PartContext& context, Node& client) {
  for (const std::uint32_t stream : std::exchange(client.waiting, {})) {
    if (const StreamSetup& setup = setup_->streams[stream]; setup.spec->skips && !goes_on_at_finish(setup)) {
      skip_past_slots(stream, context.now);
      schedule_arrival(context, stream);
    } else {
      push_arrival(context.queue, client.id, stream, context.now);
    }
  }
}

void Clients::set_pace(const PartContext& context, const Node& client, std::uint32_t stream,
                       std::optional<Duration> interval) {
  constexpr std::uint64_t slots_per_pace = 1'000'000'000;
  const StreamSetup& setup = setup_->streams[stream];
  ENSURE(!setup.closed && (!interval || *interval > Duration(0)));
  record_dropped(client, stream, context.now);
  Stream& state = streams_.write()[stream];
  const Duration elapsed = std::max(context.now - setup.from, Duration(0));
  if (setup.shape.job) {  // slots keep their numbers, which determine the lock of the job in progress
    state.pace = {setup.from + elapsed, next_job(setup, state.next_slot), interval.value_or(setup.interval)};
    const bool is_working = std::ranges::count(client.outstanding, stream, &Outstanding::stream) > 0;
    if (is_working || continues_job(setup, state.next_slot)) return;
  } else if (interval) {
    const std::uint32_t changes = state.pace.changes + 1;
    state.next_slot = changes * slots_per_pace;
    state.pace = {std::max(context.now, setup.from), state.next_slot, *interval, changes};
  } else {
    state.next_slot = static_cast<std::uint64_t>((elapsed + setup.interval - Duration(1)) / setup.interval);
    state.pace = {setup.from, 0, setup.interval, state.pace.changes};
  }
  // An arrival that is overdue already comes as soon as its client can take it.
  const auto is_own = [&](const Event& event) { return event.kind == EventKind::arrival && event.argument == stream; };
  if (std::ranges::count(client.waiting, stream) > 0 || std::ranges::any_of(client.parked, is_own)) return;
  std::optional<EventId> queued;
  context.queue.for_each([&](Duration, EventId id, const Event& event) {
    if (is_own(event)) queued = id;
  });
  if (queued) context.queue.take(*queued);
  schedule_arrival(context, stream);
}

Duration Clients::slot_time(std::uint32_t stream, std::uint64_t slot) const {
  const Pace& pace = (*streams_)[stream].pace;
  const auto width = static_cast<std::uint64_t>(pace.interval.count());
  const std::uint64_t fraction = SlotPicker(*setup_, stream, slot).pick(site_arrival, full_range);
  const std::uint64_t jitter = (width >> 32U) * fraction + ((width & 0xffff'ffffU) * fraction >> 32U);
  return pace.base +
         Duration(static_cast<std::int64_t>(jobs_in(setup_->streams[stream], slot - pace.first_slot) * width + jitter));
}

void Clients::skip_past_slots(std::uint32_t stream, Duration now) {
  while (slot_time(stream, (*streams_)[stream].next_slot) < now)
    streams_.write()[stream].next_slot += slots_per_job(setup_->streams[stream]);
}

void Clients::schedule_arrival(const PartContext& context, std::uint32_t stream) {
  const StreamSetup& setup = setup_->streams[stream];
  const std::uint64_t slot = (*streams_)[stream].next_slot;
  if (continues_job(setup, slot)) return push_arrival(context.queue, setup.client, stream, context.now);
  Duration at = setup.from;
  if (!setup.closed)
    at = slot_time(stream, slot);
  else if (slot > 0)
    at = context.now + setup.interval;
  if (at <= setup.until) push_arrival(context.queue, setup.client, stream, std::max(at, context.now));
}

// --- Results

std::uint64_t Clients::backlog(const Node& client, std::uint32_t stream, Duration now) const {
  const StreamSetup& setup = setup_->streams[stream];
  const Stream& state = (*streams_)[stream];
  const Duration last = std::min(now, setup.until);
  if (setup.closed || client.is_down() || last < state.pace.base) return 0;
  const auto elapsed_slots = static_cast<std::uint64_t>((last - state.pace.base) / state.pace.interval);
  const std::uint64_t current_slot = state.pace.first_slot + elapsed_slots * slots_per_job(setup);
  const std::uint64_t next_slot = next_job(setup, state.next_slot);
  if (current_slot < next_slot) return 0;
  return jobs_in(setup, current_slot - next_slot) + (slot_time(stream, current_slot) <= last ? 1 : 0);
}

std::vector<Duration> Clients::queued_since(const Node& client, std::uint32_t stream, Duration now) const {
  const StreamSetup& setup = setup_->streams[stream];
  const Stream& state = (*streams_)[stream];
  std::vector<Duration> times;
  std::uint64_t slot = next_job(setup, state.next_slot);
  for (std::uint64_t left = setup.spec->skips ? 0 : backlog(client, stream, now); left > 0; --left) {
    if (!is_left_out(setup, slot)) times.push_back(std::min(now, end_of_slot(setup, state.pace, slot)));
    slot += slots_per_job(setup);
  }
  return times;
}

}  // namespace orrery::sim
