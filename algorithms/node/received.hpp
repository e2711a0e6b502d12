// Received<M>: a message with its sender, or nothing after a timeout. It can be a field, to be replied to later.
#pragma once

#include <concepts>
#include <string_view>

#include "algorithms/process/message.hpp"

namespace orrery {
namespace detail {
/// Throws NodeFailure.
[[noreturn]] void no_message_to_read();
}  // namespace detail

/// With `Others`, it holds a message of any one of these types.
template <class M, class... Others>
struct Received {
  NodeId from = no_node;
  Message message{};
  ORRERY_DESCRIBE(Received, from, message);

  explicit operator bool() const { return !message.empty(); }
  /// Reading an empty one fails the run.
  const M& operator*() const {
    static_assert(sizeof...(Others) == 0, "this message can have several types: choose one with as<M>()");
    const M* const value = message.template as<M>();
    if (value == nullptr) detail::no_message_to_read();
    return *value;
  }
  const M* operator->() const { return &**this; }

  /// Empty if the message has another type.
  template <class One>
  [[nodiscard]] Received<One> as() const {
    static_assert((std::same_as<One, M> || ... || std::same_as<One, Others>), "receive<...>() did not list this type");
    return message.template as<One>() != nullptr ? Received<One>{from, message} : Received<One>{};
  }
};

}  // namespace orrery
