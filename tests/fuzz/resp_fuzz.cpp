// Fuzzes what the store does with the bytes of a Redis client: the parser, the connection commands, transactions and
// the keyspace. Every request must get exactly one well-formed reply, and a request cut short must only be incomplete.
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "algorithms/keyspace/protocol/keyspace.hpp"
#include "algorithms/process/ensure.hpp"
#include "sim/language/words.hpp"
#include "tools/real/serve/connection_commands.hpp"
#include "tools/real/serve/store_dialogue.hpp"

namespace {

using namespace orrery;
using namespace orrery::serving;

constexpr std::size_t request_bytes_max = 4096;

/// Applies each run directly to a keyspace, without replication.
class LocalStore final : public StoreDialogue::Store {
 public:
  void enlist(std::shared_ptr<StoreDialogue> dialogue) override { waiting_ = std::move(dialogue); }
  void tend_members(const Words&, Dialogue::Reply done) override { done(ok_reply); }
  void finish_runs() {
    while (const std::shared_ptr<StoreDialogue> dialogue = std::exchange(waiting_, nullptr)) {
      now_ += std::chrono::milliseconds(300);
      const Message result = keys_.apply(Message::of(keyspace::Batch{now_, dialogue->close_run()}));
      dialogue->answer(result.as<keyspace::Answers>()->answers);
    }
  }

 private:
  std::shared_ptr<StoreDialogue> waiting_;
  keyspace::Keyspace keys_;
  Wall now_{std::chrono::seconds(1'700'000'000)};
};

/// Removes one reply from the front.
void take_reply(std::string_view& replies, Protocol protocol) {
  const std::size_t end = replies.find("\r\n");
  ENSURE(end != std::string_view::npos && end > 0);
  const char type = replies.front();
  const std::string_view rest = replies.substr(1, end - 1);
  replies.remove_prefix(end + 2);
  ENSURE(rest.find_first_of("\r\n") == std::string_view::npos);
  ENSURE(std::string_view(protocol == Protocol::resp3 ? "+-:$*_%=,(~" : "+-:$*").find(type) != std::string_view::npos);
  if (std::string_view("+-_,(").contains(type)) return;
  const std::int64_t number = sim::number_in<std::int64_t>(rest).value_or(-2);
  if (type == ':' || (number == -1 && protocol == Protocol::resp2)) return;
  ENSURE(number >= 0);
  const auto count = static_cast<std::size_t>(number);
  if (type == '$' || type == '=') {
    ENSURE(count <= replies.size() && replies.substr(count).starts_with("\r\n"));
    return replies.remove_prefix(count + 2);
  }
  for (std::size_t left = type == '%' ? 2 * count : count; left > 0; --left) take_reply(replies, protocol);
}

void take_replies(std::string_view replies, Protocol protocol, std::size_t& unanswered) {
  for (; !replies.empty(); --unanswered) {
    ENSURE(unanswered > 0);
    take_reply(replies, protocol);
  }
}

void check_incomplete(std::string_view start) {
  const std::size_t size = start.size();
  ENSURE(!take_request(start, request_bytes_max) && start.size() == size);
}

std::optional<Words> next_request(std::string_view& input) {
  const std::string_view before = input;
  std::optional<Words> words;
  try {
    words = take_request(input, request_bytes_max);
  } catch (const ProtocolError&) {
    return std::nullopt;
  }
  if (!words) return std::nullopt;
  const std::size_t size = before.size() - input.size();
  for (const std::size_t cut : {size / 3, size / 2, size - 1}) check_incomplete(before.substr(0, cut));
  return words;
}

void serve(std::string_view input, std::string_view secret) {
  ClientState client{.authenticated = secret.empty()};
  std::size_t unanswered = 0;
  const auto receive = [&](std::string_view replies) { take_replies(replies, client.protocol, unanswered); };
  LocalStore store;
  const auto dialogue = std::make_shared<StoreDialogue>(
      [&](std::string_view resp2) {
        std::string replies;
        put_in_protocol(replies, resp2, client.protocol);
        receive(replies);
      },
      store);
  while (std::optional<Words> request = next_request(input)) {
    Words& words = *request;
    if (words.empty()) continue;
    ++unanswered;
    words.front() = sim::lower_case(words.front());
    if (!client.authenticated || (is_connection_command(words.front()) && !dialogue->takes_all())) {
      store.finish_runs();
      receive(connection_reply(client, words, secret, [] { return std::string("# Server\r\n"); }));
    } else if (!dialogue->take(words)) {
      store.finish_runs();
      ENSURE(dialogue->take(words));
    }
  }
  store.finish_runs();
  ENSURE(unanswered == 0);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  for (const std::string_view secret : {"", "secret"}) serve({reinterpret_cast<const char*>(data), size}, secret);
  return 0;
}
