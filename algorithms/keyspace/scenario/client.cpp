// The inner client finishes the operation, so the reply that it is given already holds Redis replies.
#include "algorithms/keyspace/scenario/client.hpp"

#include <algorithm>
#include <chrono>

#include "algorithms/keyspace/protocol/keyspace.hpp"
#include "algorithms/keyspace/protocol/resp_replies.hpp"
#include "algorithms/keyspace/scenario/workload.hpp"

namespace orrery::keyspace {

Translation::Translation(const RedisRequest& request) {
  for (Words words : request.commands) {
    if (request.kind == RedisRequest::Kind::watch) {
      for (const std::string& key : std::span(words).subspan(1)) transaction.commands.push_back({Verb::revision, key});
      forms.push_back({ReplyForm::Kind::ok, static_cast<std::uint32_t>(transaction.commands.size())});
      continue;
    }
    try {
      forms.push_back(translate_request(words, transaction.commands));
    } catch (const Refusal& refusal) {
      forms.push_back({ReplyForm::Kind::fixed, 0, resp::error(refusal.what())});
    }
  }
}

RedisReplies Translation::replies_to(const Answer& answer) const {
  if (answer.aborted) return {true};
  RedisReplies all;
  std::span<const Result> results = answer.results;
  for (const ReplyForm& form : forms) put_reply(all.replies.emplace_back(), form, results);
  return all;
}

void Client::on_operation(Context& context, const Operation& operation) {
  const auto* given = operation.command.as<RedisLine>();
  state.request.reset();
  if (given == nullptr) return inner_.on_operation(context, operation);

  // Whole milliseconds make it likely that some request arrives exactly at an expiration time. A simulated
  // clock starts near 1970 and can jump to before it, where a time would look like the codes -1 and -2.
  const auto now = std::chrono::floor<std::chrono::milliseconds>(std::max(context.wall(), Wall{}).time_since_epoch());
  RedisRequest& request = state.request.emplace(request_in(given->text));
  for (Words& words : request.commands)
    for (std::string& word : words) {
      if (word == "cursor") word = state.cursor.empty() ? "0" : state.cursor;
      if (!word.starts_with("now+")) continue;
      std::int64_t time = 0;
      const std::optional<std::int64_t> offset = integer_in(std::string_view(word).substr(4));
      if (offset && !__builtin_add_overflow(now.count(), *offset, &time)) word = std::to_string(time);
    }
  Transaction transaction = Translation(request).transaction;
  if (request.kind == RedisRequest::Kind::exec) transaction.watched = std::exchange(state.watched, {});
  Operation batch = operation;
  batch.command = Message::of(Batch{Wall(now), {std::move(transaction)}});
  inner_.on_operation(context, batch);
}

void Client::on_message(Context& context, NodeId from, const Message& message) {
  const auto* reply = message.as<kv::Reply>();
  const auto* answers = reply != nullptr ? reply->result.as<Answers>() : nullptr;
  if (answers == nullptr || !state.request || !inner_.state.pending || reply->session != inner_.state.session ||
      reply->serial != inner_.state.serial)
    return inner_.on_message(context, from, message);

  const Answer& answer = answers->answers.at(0);
  const Translation translation(*state.request);
  for (std::size_t at = 0; at < answer.results.size() && !answer.aborted; ++at) {
    const Command& command = translation.transaction.commands[at];
    const Result& result = answer.results[at];
    if (command.verb == Verb::revision)
      state.watched.push_back({command.key, {static_cast<std::uint64_t>(result.number)}});
    if (std::string_view page = result.text; command.verb == Verb::scan && resp::take_element(page).type == '*')
      state.cursor = resp::take_element(page).text;
  }
  kv::Reply translated = *reply;
  translated.result = Message::of(translation.replies_to(answer));
  inner_.on(context, from, translated);
}

bool Client::digest(DigestSink& sink) const {
  if (state != ConnectionState{}) encode(sink, state);
  return inner_.digest(sink);
}

}  // namespace orrery::keyspace
