// Messages: immutable values of described types behind a body that copies share. The same value serves as a message on
// the wire, a record in the journal, a command in a log and a fact that was observed; bytes exist only at the edges.
#pragma once

#include <concepts>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "algorithms/process/codec.hpp"
#include "algorithms/process/digest.hpp"
#include "algorithms/process/ensure.hpp"
#include "algorithms/process/fields.hpp"
#include "algorithms/process/recycled.hpp"
#include "algorithms/process/shape.hpp"
#include "algorithms/process/visit.hpp"

namespace orrery {

class Message;

/// What can be done with a described type when only a pointer to its value is at hand. One per type; compared by
/// address, ordered and digested by `id`.
struct Type {
  std::string_view name;
  std::uint64_t id;  ///< name_hash(name)
  const Shape& (*shape)();
  void (*encode)(const void* value, Sink& sink);
  bool (*equal)(const void* a, const void* b);
  Message (*decode)(ByteSource& source);
  void (*drop)(void* body);  ///< deletes the body of a message of this type
  /// Tells apart the types of a C++ test that have the same name, and so the same `id`. Set before main() starts.
  std::uint64_t* namesake_rank = nullptr;
  /// The result of the type's own `label()`; empty if it has none.
  std::string (*label)(const void* value) = nullptr;

  void visit(const void* value, Visitor& visitor) const { shape().visit(value, visitor); }
};

/// An immutable value of any described type, or nothing. Copying costs one increment.
class Message {
 public:
  Message() = default;
  Message(const Message& other) noexcept : body_(other.body_) {
    if (body_ != nullptr) ++body_->references;
  }
  Message(Message&& other) noexcept : body_(std::exchange(other.body_, nullptr)) {}
  Message& operator=(Message other) noexcept {
    std::swap(body_, other.body_);
    return *this;
  }
  [[gnu::always_inline]] ~Message() {
    if (body_ != nullptr && --body_->references == 0) body_->type->drop(body_);
  }

  template <Described T>
  [[nodiscard]] static Message of(T value);
  /// A request or a reply. `call_id` pairs them, and travels with the message without being one of its fields.
  template <Described T>
  [[nodiscard]] static Message of_call(T value, std::uint64_t call_id) {
    Message message = of(std::move(value));
    message.body_->call_id = call_id;
    return message;
  }
  /// For Type::drop.
  template <Described T>
  static void drop(void* body);

  [[nodiscard]] bool empty() const { return body_ == nullptr; }
  /// REQUIRES: !empty().
  [[nodiscard]] const Type& type() const { return *body_->type; }
  /// The value, or null if it is of another type or there is none. Valid as long as any copy of this message lives.
  template <Described T>
  [[nodiscard]] const T* as() const;
  /// REQUIRES: !empty(). The value's address, for the functions of type().
  [[nodiscard]] const void* value() const { return body_ + 1; }
  /// 0 unless the message was made by of_call(). REQUIRES: !empty().
  [[nodiscard]] std::uint64_t call_id() const { return body_->call_id; }
  /// A hash of type and content, 0 for nothing; computed once for all copies.
  [[nodiscard]] std::uint64_t hash() const {
    if (body_ == nullptr) return 0;
    if (body_->hash == 0) body_->hash = compute_hash();
    return body_->hash;
  }
  bool operator==(const Message& other) const;

 private:
  friend void decode(ByteSource& source, Message& message);

  // The value follows at once: there are many messages, and most are small.
  struct Body {
    const Type* type;
    std::uint64_t references = 1;
    std::uint64_t hash = 0;
    std::uint64_t call_id = 0;
  };
  template <Described T>
  struct BodyOf;
  explicit Message(Body* body) : body_(body) {}
  [[nodiscard]] std::uint64_t compute_hash() const;

  Body* body_ = nullptr;
};

/// The Type of T.
template <Described T>
[[nodiscard]] constexpr const Type& type_of();

void visit(Visitor& visitor, const Message& message);
/// A few words for a diagram: the value's own `label()`, or else its type and fields, as in `Vote tx=1 yes=true`.
/// `node_names` is indexed by NodeId.
[[nodiscard]] std::string default_label(const Message& message, std::span<const std::string> node_names);

inline void encode(Sink& sink, const Message& message) { sink.write(message); }
/// Writes the prefix of a message that has a call ID.
void encode_call_id(Sink& sink, std::uint64_t call_id);
/// Its type and content, whatever the sink: for a digest cheaper than its hash, if nobody else asks for that.
inline void encode_whole(Sink& sink, const Message& message) {
  if (message.empty()) return sink.write(std::uint64_t{0});
  if (message.call_id() != 0) encode_call_id(sink, message.call_id());
  sink.write(message.type().id);
  message.type().encode(message.value(), sink);
}

/// A source that also knows which types a message in it may have. Reading a message of another type is a DecodeError.
class MessageSource : public ByteSource {
 public:
  MessageSource(std::span<const std::uint8_t> bytes, std::span<const Type* const> types)
      : ByteSource(bytes), types_(types) {}
  [[nodiscard]] const Type& find(std::uint64_t id) const;

 private:
  std::span<const Type* const> types_;
};
/// REQUIRES: `source` is a MessageSource, as every source is that was opened for messages.
void decode(ByteSource& source, Message& message);

template <Described T>
struct Message::BodyOf : Message::Body, Recycled {
  static_assert(alignof(T) <= alignof(Body));
  T content;
  explicit BodyOf(T&& from) : Body{&type_of<T>()}, content(std::move(from)) {}
};

template <Described T>
void Message::drop(void* body) {
  delete static_cast<BodyOf<T>*>(static_cast<Body*>(body));
}
template <Described T>
Message Message::of(T value) {
  return Message(new BodyOf<T>(std::move(value)));
}
template <Described T>
[[gnu::always_inline]] inline const T* Message::as() const {
  return body_ != nullptr && body_->type == &type_of<T>() ? &static_cast<const BodyOf<T>*>(body_)->content : nullptr;
}

namespace detail {
template <class T>
concept HasLabel = requires(const T& value) {
  std::string(value.label());
};

template <class T>
[[gnu::visibility("default")]] inline std::uint64_t namesake_rank = 0;

// Types are compared by address, so a program and the shared library need one record even with -fvisibility=hidden.
template <Described T>
[[gnu::visibility("default")]] inline constexpr Type type_record{
    T::type_name,
    name_hash(T::type_name),
    &shape_of<T>,
    [](const void* value, Sink& sink) { encode(sink, *static_cast<const T*>(value)); },
    [](const void* a, const void* b) {
      static_assert(std::equality_comparable<T>,
                    "messages, records, facts and observable states must be comparable: declare `bool operator==(const "
                    "T&) const = default;`");
      if constexpr (std::equality_comparable<T>)
        return *static_cast<const T*>(a) == *static_cast<const T*>(b);
      else
        return false;
    },
    [](ByteSource& source) {
      T value{};
      decode(source, value);
      return Message::of(std::move(value));
    },
    &Message::drop<T>,
    &namesake_rank<T>,
    []([[maybe_unused]] const void* value) {
      if constexpr (HasLabel<T>) return std::string(static_cast<const T*>(value)->label());
      return std::string();
    },
};
}  // namespace detail

template <Described T>
constexpr const Type& type_of() {
  return detail::type_record<T>;
}

}  // namespace orrery
