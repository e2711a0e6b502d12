// Once a request has been sent, it may have taken effect. Only a response from the server can show that it did not.
#include "tools/intercept/clients/client.hpp"

#include <algorithm>
#include <chrono>
#include <set>
#include <vector>

#include "algorithms/kv/commands.hpp"
#include "algorithms/locking/commands.hpp"
#include "tools/intercept/nodes/placeholders.hpp"

namespace orrery::programs {
namespace {

constexpr TimerId next_time{0};
constexpr std::uint32_t redirects_max = 5;
constexpr Duration between_attempts = std::chrono::milliseconds(50);  // between tries to acquire a lock that is held

}  // namespace

void Client::on_start(Context& context, const Durable&) {
  tcp_.emplace(context.self(),
               static_cast<std::uint32_t>(context.wall().time_since_epoch() / std::chrono::milliseconds(1)));
}

void Client::on_operation(Context& context, const Operation& operation) {
  operation_ = operation;
  asked_ = false;
  deadline_ = context.now() + (operation.timeout > Duration(0) ? operation.timeout : config_->options.timeout);
  redirects_ = 0;
  if (operation.to != no_node && operation.to != server()) turn_to(context, operation.to);
  const auto* const release = operation.command.as<locking::Release>();
  const bool has_nothing = release != nullptr && !locks_.contains(release->lock);
  if (has_nothing || request_for(config_->options, operation.command, context.self()).empty()) {
    finish(context, Outcome::fail);
  } else if (is_open_) {
    ask(context);
  } else if (!connection_) {
    connect(context, port_of(config_->options));
  }
  flush_and_wait(context);
}

void Client::connect(Context& context, std::uint16_t port) {
  constexpr std::uint16_t own_port = 40'000;
  connection_ = tcp_->connect(server(), port, own_port, context.now());
}

void Client::turn_to(Context& context, NodeId node) {
  hang_up(context);
  server_ = static_cast<std::uint32_t>(std::ranges::find(config_->servers, node) - config_->servers.begin());
}

bool Client::follow(Context& context, const Redirect& redirect) {
  const std::set<NodeId> named = redirect.host.empty() ? std::set{server()} : hosts_of(*config_).named(redirect.host);
  const auto target = std::ranges::find_if(config_->servers, [&](NodeId each) {
    return named.contains(each) || config_->addresses->of(each).text() == redirect.host;
  });
  if (target == config_->servers.end() || ++redirects_ > redirects_max) return false;
  turn_to(context, *target);
  asked_ = false;
  preface_ = redirect.preface;
  connect(context, redirect.port);
  return true;
}

void Client::ask(Context& context) {
  if (!is_greeted_) return;
  asked_ = true;
  tcp_->write(*connection_, preface_ + request_for(config_->options, operation_->command, context.self()),
              context.now());
}

void Client::on_message(Context& context, NodeId from, const Message& message) {
  if (const auto* const segment = message.as<Segment>()) tcp_->receive(from, *segment, context.now());
  handle_tcp_events(context);
  flush_and_wait(context);
}

void Client::on_timer(Context& context, TimerId) {
  tcp_->on_time(context.now());
  handle_tcp_events(context);
  if (operation_ && again_at_ <= context.now()) {
    again_at_ = Monotonic::max();
    if (is_open_)
      ask(context);
    else
      connect(context, port_of(config_->options));
  }
  if (operation_ && deadline_ <= context.now()) {
    const bool asked = asked_;
    switch_server(context);
    if (operation_) finish(context, asked ? Outcome::unknown : Outcome::fail);
  }
  flush_and_wait(context);
}

void Client::handle_tcp_events(Context& context) {
  using Kind = TcpEvent::Kind;
  for (const TcpEvent& event : tcp_->take_events()) {
    if (event.connection != connection_) continue;
    switch (event.kind) {
      case Kind::connected:
        is_open_ = true;
        is_greeted_ = greeting_for(config_->options).empty();
        if (!is_greeted_) tcp_->write(*connection_, greeting_for(config_->options), context.now());
        if (operation_) ask(context);
        break;
      case Kind::data:
        came_ += event.bytes;
        if (!is_greeted_) {
          const std::optional<bool> takes = take_greeting(config_->options, came_);
          if (takes == false) switch_server(context);
          is_greeted_ = takes == true;
          if (is_greeted_ && operation_) ask(context);
          break;
        }
        handle_received(context, false);
        break;
      case Kind::fin:
        handle_received(context, true);
        if (operation_)
          switch_server(context);
        else
          hang_up(context);
        break;
      case Kind::refused:
      case Kind::reset:
      case Kind::timed_out:
        switch_server(context);
        break;
      case Kind::writable:
      case Kind::closed:
        break;
    }
  }
}

void Client::handle_received(Context& context, bool ended) {
  if (!operation_ || !asked_) return;
  std::optional<ServiceAnswer> answer = take_answer(config_->options, operation_->command, came_, ended);
  if (answer && !std::exchange(preface_, {}).empty())
    answer = take_answer(config_->options, operation_->command, came_, ended);
  if (!answer || (answer->redirect && follow(context, *answer->redirect))) return;
  const auto* const release = operation_->command.as<locking::Release>();
  if (answer->result.as<locking::Refused>() == nullptr) {
    finish(context, answer->outcome, answer->result);
  } else if (release != nullptr) {
    // The server does not know this lock, so this client either never held it or has lost it.
    const bool was_held = locks_.extract(release->lock).mapped();
    finish(context, was_held ? Outcome::ok : Outcome::fail, Message::of(kv::Done{}));
  } else {
    asked_ = false;
    again_at_ = context.now() + between_attempts;
  }
  if (answer->outcome != Outcome::ok)
    switch_server(context);  // another server may accept the request
  else if (answer->closes)
    hang_up(context);
}

void Client::hang_up(Context& context) {
  if (connection_) tcp_->close(*connection_, context.now());
  connection_.reset();
  came_.clear();
  preface_.clear();
  is_open_ = false;
}

void Client::switch_server(Context& context) {
  const bool was_open = is_open_;
  hang_up(context);
  ++server_;
  if (operation_ && (was_open || !asked_)) finish(context, asked_ ? Outcome::unknown : Outcome::fail);
}

void Client::finish(Context& context, Outcome outcome, Message result) {
  const bool is_read = operation_->command.as<kv::Get>() != nullptr;
  if (const auto* acquire = operation_->command.as<locking::Acquire>(); acquire != nullptr && outcome != Outcome::fail)
    locks_[acquire->lock] = outcome == Outcome::ok;
  if (const auto* release = operation_->command.as<locking::Release>()) {
    if (outcome == Outcome::unknown) locks_[release->lock] = false;
    if (outcome == Outcome::ok) locks_.erase(release->lock);
  }
  context.finish(operation_->id, is_read && outcome == Outcome::unknown ? Outcome::fail : outcome, std::move(result));
  operation_.reset();
  deadline_ = Monotonic::max();
  again_at_ = Monotonic::max();
}

void Client::flush_and_wait(Context& context) {
  for (Tcp::Sent& sent : tcp_->take_sent()) context.send_now(sent.to, Message::of(std::move(sent.segment)));
  const Monotonic next = std::min({deadline_, again_at_, tcp_->next_time()});
  if (next == Monotonic::max())
    context.cancel_timer(next_time);
  else
    context.set_timer(next_time, std::max(next - context.now(), Duration(1)));
}

}  // namespace orrery::programs
