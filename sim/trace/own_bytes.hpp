// Serializes values between two processes of the same program, so numbers are copied as raw bytes. For a compound
// value, `Parts::of(value)` ties its members.
#pragma once

#include <cstdint>
#include <cstring>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

namespace orrery::trace {

template <class Parts>
class ByteWriter {
 public:
  /// Appends to `bytes`, which outlives it.
  explicit ByteWriter(std::string& bytes) : bytes_(bytes) {}

  template <class T>
  void put(T& value) {
    if constexpr (requires { Parts::of(value); }) {
      std::apply([this](auto&... each) { (this->put(each), ...); }, Parts::of(value));
    } else if constexpr (std::is_convertible_v<T, std::string_view>) {
      put_size(value.size());
      bytes_.append(value);
    } else if constexpr (std::is_trivially_copyable_v<T>) {
      bytes_.append(reinterpret_cast<const char*>(&value), sizeof value);
    } else if constexpr (requires { value.has_value(); }) {
      put_size(value ? 1 : 0);
      if (value) put(*value);
    } else if constexpr (requires { value.second; }) {
      put(value.first);
      put(value.second);
    } else {
      put_size(value.size());
      for (auto& each : value) put(each);
    }
  }

 private:
  void put_size(std::uint64_t size) { put(size); }

  std::string& bytes_;
};

template <class Parts>
class ByteReader {
 public:
  /// REQUIRES: a ByteWriter of this same program wrote the bytes, with the same types in the same order.
  explicit ByteReader(std::string_view bytes) : bytes_(bytes) {}

  template <class T>
  void take(T& value) {
    if constexpr (requires { Parts::of(value); })
      std::apply([this](auto&... each) { (this->take(each), ...); }, Parts::of(value));
    else if constexpr (std::is_trivially_copyable_v<T>)
      std::memcpy(&value, next(sizeof value).data(), sizeof value);
    else if (size() != 0)  // an optional
      take(value.emplace());
  }
  /// The view pointed to static storage in the other process. Here the string is interned and never freed.
  void take(std::string_view& text) {
    static std::set<std::string, std::less<>> kept;
    text = *kept.emplace(next(size())).first;
  }
  void take(std::string& text) { text = next(size()); }
  template <class T>
  void take(std::vector<T>& values) {
    values.resize(size());
    for (T& each : values) take(each);
  }
  template <class Value>
  void take(std::map<std::string, Value>& values) {
    for (std::uint64_t left = size(); left > 0; --left) take(values[std::string(next(size()))]);
  }

 private:
  std::uint64_t size() {
    std::uint64_t size = 0;
    take(size);
    return size;
  }
  std::string_view next(std::uint64_t count) {
    const std::string_view part = bytes_.substr(0, count);
    bytes_.remove_prefix(count);
    return part;
  }

  std::string_view bytes_;
};

template <class Parts, class T>
[[nodiscard]] std::string to_bytes(T value) {
  std::string bytes;
  ByteWriter<Parts>(bytes).put(value);
  return bytes;
}

template <class Parts, class T>
[[nodiscard]] T from_bytes(std::string_view bytes) {
  T value;
  ByteReader<Parts>(bytes).take(value);
  return value;
}

}  // namespace orrery::trace
