// Time pays for heartbeats and for the retries of clients. Everything else is paid for by the event that calls for it.
#include "algorithms/store/invariants/work.hpp"

#include <algorithm>
#include <cstdint>

#include "algorithms/store/protocol/coordinator.hpp"
#include "algorithms/store/protocol/router.hpp"
#include "algorithms/store/protocol/storage.hpp"

namespace orrery::store {
namespace {

/// Replies are free, since each duplicated request causes one.
std::uint64_t cost_of_message(const Message& message) {
  const bool is_reply = message.as<ReadReply>() != nullptr || message.as<WriteReply>() != nullptr ||
                        message.as<Answer>() != nullptr || message.as<HandOff>() != nullptr ||
                        message.as<Stale>() != nullptr;
  return is_reply ? 0 : 1;
}

template <class Face>
bool has_new_view(const Step& step, const Face& after) {
  const Face* before = step.face_changed ? step.before.get<Face>() : &after;
  return before == nullptr || before->epoch != after.epoch || before->oldest != after.oldest;
}

/// 1 if the delivered message shows that its sender and its receiver have different views, which they then exchange.
template <class Face>
std::uint64_t earned_by_other_view(const Step& step, const Face& face) {
  if (step.message == nullptr) return 0;
  const Stamp own{face.epoch, face.oldest};
  bool differs = false;
  if (const auto* read = step.message->as<Read>()) differs = read->epoch > own.epoch;
  if (const auto* write = step.message->as<Write>()) differs = write->epoch > own.epoch;
  if (const auto* pull = step.message->as<Pull>()) differs = pull->epoch > own.epoch;
  if (const auto* beat = step.message->as<Heartbeat>()) differs = beat->stamp < own;
  if (const auto* request = step.message->as<GetRing>()) differs = request->stamp < own;
  return differs ? 1 : 0;
}

std::uint64_t earned_at_router(const Step& step, const RouterFace& face, const Config& config) {
  const std::uint64_t read = (face.epoch.value - face.oldest.value + 1) * config.options.replicas;
  const std::uint64_t operation = read + config.options.replicas;
  if (step.kind == EventKind::timer && step.inputs.timer == Router::retry_timer)
    return face.epoch == Epoch{} ? 1 : face.operations * read;
  if (step.message != nullptr && step.message->as<Ask>() != nullptr) return operation;
  return has_new_view(step, face) ? face.operations * operation : earned_by_other_view(step, face);
}

std::uint64_t earned_at_storage(const Step& step, const StorageFace& face, const Config& config) {
  const std::uint64_t givers = (face.epoch.value - face.oldest.value) * (config.servers.size() + config.spares.size());
  // The requests of a handoff, and a heartbeat at its end.
  if (step.kind == EventKind::start || has_new_view(step, face)) return givers + 1;
  if (step.kind == EventKind::timer) return step.inputs.timer == Storage::pull_timer ? givers : 0;
  if (const auto* batch = step.message == nullptr ? nullptr : step.message->as<HandOff>()) return batch->last ? 0 : 1;
  return earned_by_other_view(step, face);
}

std::uint64_t earned_by_step(const Step& step, const Config& config) {
  if (const auto* router = step.after.get<RouterFace>()) return earned_at_router(step, *router, config);
  if (const auto* storage = step.after.get<StorageFace>()) return earned_at_storage(step, *storage, config);
  if (const auto* coordinator = step.after.get<CoordinatorFace>()) {
    const std::uint64_t nodes = config.servers.size() + config.spares.size() + config.routers.size();
    // One step may begin a handoff and end it.
    return (has_new_view(step, *coordinator) ? 2 * nodes : 0) + earned_by_other_view(step, *coordinator);
  }
  const auto* answer = step.message == nullptr ? nullptr : step.message->as<Answer>();
  return answer != nullptr && answer->status == AnswerStatus::other_boot ? 1 : 0;
}

}  // namespace

std::shared_ptr<const MessageBudget> message_budget(const std::shared_ptr<const Config>& config) {
  const Duration client_retry = std::ranges::min(config->per_node, {}, &Options::client_retry).client_retry;
  const auto allowed = [config, client_retry, storage = config->storage()](const Activity& activity) {
    std::uint64_t sum = activity.earned + activity.boots + activity.requests + activity.retries(client_retry);
    for (const NodeId node : storage) sum += activity.ticks(config->of(node).heartbeat);
    for (const NodeId router : config->routers) sum += activity.ticks(config->of(router).suspect_after);
    return sum;
  };
  return std::make_shared<const MessageBudget>(MessageBudget{
      work_claim, allowed, [config](const Step& step) { return earned_by_step(step, *config); }, cost_of_message});
}

}  // namespace orrery::store
