// Shape: what a type looks like, without a value of it: the names and kinds of its fields, down to the leaves. The one
// declaration of fields gives it, so that a path such as `progress.next_index` can be checked before anything runs, and
// so that visitors walk a value by this table: no type has code of its own for that.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <span>
#include <string_view>

#include "algorithms/process/codec.hpp"

namespace orrery {

class Visitor;
struct Shape;

struct FieldShape {
  std::string_view name;
  const Shape& (*shape)();
};

struct Shape {
  enum class Kind : std::uint8_t { number, boolean, duration, node, text, word, object, list, unknown };

  Kind kind = Kind::unknown;                ///< unknown: a message of any type, or a type that walks itself
  bool optional = false;                    ///< may be absent
  std::string_view type_name;               ///< of objects
  std::span<const FieldShape> fields;       ///< of objects, in the order of their declaration
  std::span<const std::string_view> words;  ///< of words: the names of the enum's values
  const Shape& (*element)() = nullptr;      ///< of lists
  /// Writes the addresses of an object's fields, in their order. Null for what is visited by `visit_value`.
  void (*locate)(const void* object, const void** fields) = nullptr;
  void (*visit_value)(Visitor& visitor, const void* value) = nullptr;

  /// Walks the value at this address. REQUIRES: it has this shape.
  void visit(const void* value, Visitor& visitor) const;
  /// Walks one field of the object at this address. REQUIRES: it has this shape, and the shape has that field.
  void visit_field(const void* object, std::string_view name, Visitor& visitor) const;

  /// The shape of the field, or null.
  [[nodiscard]] const Shape* find(std::string_view name) const {
    for (const FieldShape& each : fields)
      if (each.name == name) return &each.shape();
    return nullptr;
  }
};
inline constexpr std::array<std::string_view, 9> shape_kind_names{
    "number", "true or false", "duration", "node", "text", "word", "object", "list", "unknown"};
constexpr std::span<const std::string_view> names_of(Shape::Kind) { return shape_kind_names; }

template <class T>
[[nodiscard]] constexpr const Shape& shape_of();

namespace detail {
template <class T>
inline constexpr bool is_time_point = false;
template <class Clock>
inline constexpr bool is_time_point<std::chrono::time_point<Clock, Duration>> = true;
template <class T>
inline constexpr bool is_ordinal = false;
template <class Tag>
inline constexpr bool is_ordinal<Ordinal<Tag>> = true;

/// More fields than any described type has.
inline constexpr std::size_t most_fields = 64;

template <Described T>
inline constexpr auto field_shapes = declared<T>.all([]<class... Members>(const FieldName<Members>&... each) {
  static_assert(sizeof...(each) <= most_fields);
  return std::array<FieldShape, sizeof...(each)>{FieldShape{each.name, &shape_of<Members>}...};
});

template <class T>
constexpr Shape make_shape() {
  using Kind = Shape::Kind;
  Shape shape;
  if constexpr (Described<T>) {
    shape.kind = Kind::object;
    shape.type_name = T::type_name;
    shape.fields = field_shapes<T>;
    shape.locate = [](const void* object, const void** fields) {
      for_each_field(*static_cast<const T*>(object),
                     [&](std::string_view, const auto& member) { *fields++ = &member; });
    };
    return shape;
  } else if constexpr (Holds<T>::how == Holding::list) {
    shape.kind = Kind::list;
    shape.element = &shape_of<typename Holds<T>::Element>;
  } else if constexpr (Holds<T>::how != Holding::nothing) {
    shape = shape_of<typename Holds<T>::Element>();
    shape.optional = shape.optional || Holds<T>::how == Holding::perhaps;
    shape.locate = nullptr;
  } else if constexpr (std::same_as<T, bool>) {
    shape.kind = Kind::boolean;
  } else if constexpr (FixedInteger<T> || (RawScalar<T> && !Real<T>) || is_ordinal<T> || std::same_as<T, Ratio>) {
    shape.kind = Kind::number;
  } else if constexpr (NamedEnum<T>) {
    shape.kind = Kind::word;
    shape.words = names_of(T{});
  } else if constexpr (is_instance<T, std::chrono::duration> || is_time_point<T>) {
    shape.kind = Kind::duration;
  } else if constexpr (std::same_as<T, NodeId>) {
    shape.kind = Kind::node;
  } else if constexpr (std::same_as<T, std::string>) {
    shape.kind = Kind::text;
  }
  if constexpr (Encodable<T>)
    shape.visit_value = [](Visitor& visitor, const void* value) { visit(visitor, *static_cast<const T*>(value)); };
  return shape;
}
template <class T>
inline constexpr Shape shape_record = make_shape<T>();
}  // namespace detail

template <class T>
constexpr const Shape& shape_of() {
  return detail::shape_record<T>;
}

}  // namespace orrery
