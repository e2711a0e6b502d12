// Implements the script cache and EVAL. The cache is part of the replicated state, and every member runs each script.
// As in Redis, a script that raises an error keeps the writes that it has made. One that exceeds a limit is stopped at
// a point that its author did not choose, so its writes are rolled back.
#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nettle/sha1.h>

#include "algorithms/keyspace/protocol/keyspace.hpp"
#include "algorithms/keyspace/protocol/redis_commands.hpp"
#include "algorithms/keyspace/protocol/resp_replies.hpp"

namespace orrery::keyspace {

std::string script_digest(std::string_view source) {
  sha1_ctx context{};
  sha1_init(&context);
  sha1_update(&context, source.size(), reinterpret_cast<const std::uint8_t*>(source.data()));
  std::array<std::uint8_t, SHA1_DIGEST_SIZE> digest{};
  sha1_digest(&context, digest.size(), digest.data());
  return fmt::format("{:02x}", fmt::join(digest, ""));
}

Result Keyspace::load_script(const Command& command) {
  std::string digest = script_digest(command.value);
  if (std::optional<std::string> error = cache_script(digest, command.value, false))
    return encoded_result(std::move(*error));
  return {Result::Kind::text, 0, std::move(digest)};
}

std::optional<std::string> Keyspace::cache_script(const std::string& digest, const std::string& source,
                                                  bool evictable) {
  if (scripts.find(digest) != nullptr) {
    if (!evictable) scripts.write(digest).eviction_order = 0;
    return std::nullopt;
  }
  if (std::optional<std::string> error = compile_error(source)) return error;
  std::vector<std::pair<std::uint64_t, std::string>> queue;
  if (evictable)
    scripts.for_each([&](const CachedScript& script) {
      if (script.eviction_order > 0) queue.emplace_back(script.eviction_order, script.key);
    });
  const std::uint64_t last = queue.empty() ? 0 : std::ranges::max_element(queue)->first;
  if (queue.size() >= evaluated_scripts_max) scripts.erase(std::ranges::min_element(queue)->second);
  scripts.write(digest) = {digest, source, evictable ? last + 1 : 0};
  return std::nullopt;
}

Result Keyspace::eval(const Command& command, Wall now, Budget& budget) {
  const std::string digest = command.verb == Verb::eval ? script_digest(command.value) : command.value;
  if (command.verb == Verb::eval)
    if (std::optional<std::string> error = cache_script(digest, command.value, true))
      return encoded_result(std::move(*error));
  const CachedScript* const script = scripts.find(digest);  // stays valid, because scripts cannot call SCRIPT
  if (script == nullptr) return encoded_result(resp::error(no_such_script));

  const Words words = unpack_words(command.expected);
  const std::size_t keys = std::min(words.size(), static_cast<std::size_t>(command.number));
  UndoLog undo;
  ScriptResult result =
      run_script({script->source, digest, std::span(words).first(keys), std::span(words).subspan(keys),
                  [&](Words& request) { return call_from_script(request, now, budget, undo); }},
                 budget.script_steps);
  if (result.exceeded_limit && !mutant(Mutant::stopped_script_keeps_writes)) roll_back(undo);
  return encoded_result(std::move(result.reply));
}

/// Returns early once the script has no steps left. The interpreter then stops it without looking at the reply.
std::string Keyspace::call_from_script(Words& words, Wall now, Budget& budget, UndoLog& undo) {
  constexpr std::int64_t steps_of_a_command = 30;
  std::vector<Command> commands;
  ReplyForm form;
  try {
    form = translate_request(words, commands, Caller::script);
  } catch (const Refusal& refusal) {
    return resp::error(refusal.what());
  }
  std::vector<Result> results;
  for (const Command& command : commands) {
    const Item* const item = items.find(command.key);
    if (!only_reads(command.verb) && !undo.contains(command.key)) {
      Saved& saved = undo[command.key];
      if (item != nullptr) saved.item = *item;
      if (const LongExpiry* const expiry = long_expiries.find(command.key)) saved.long_expiry = *expiry;
      budget.script_steps -= item != nullptr ? steps_for_bytes(item->value.size()) : 0;
    }
    budget.script_steps -= steps_of_a_command;
    if (command.verb == Verb::keys || command.verb == Verb::scan)
      budget.script_steps -= static_cast<std::int64_t>(items.size()) * (1 + steps_for_bytes(command.value.size()));
    if (budget.script_steps < 0) return {};
    results.push_back(execute(command, now, budget));
    budget.script_steps -= steps_for_bytes(results.back().text.size());
  }
  std::string reply;
  std::span<const Result> unread = results;
  put_reply(reply, form, unread);
  return reply;
}

/// `revision` is not rolled back, so fencing tokens still only increase.
void Keyspace::roll_back(UndoLog& undo) {
  for (auto& [key, saved] : undo) {
    if (items.find(key) != nullptr) remove(key);
    if (!saved.item) continue;
    const std::optional<Wall> ends = std::exchange(saved.item->ends, std::nullopt);
    set_end(items.write(key) = std::move(*saved.item), ends);
    if (saved.long_expiry) long_expiries.write(key) = *saved.long_expiry;
  }
}

}  // namespace orrery::keyspace
