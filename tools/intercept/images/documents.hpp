// Reads the JSON documents of an image. Go writes null for an empty list or map, so null and a missing key both mean
// "empty". A value of the wrong type throws BadInput, which names the document and the place.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json_fwd.hpp>

namespace orrery::programs::image_store {

/// A value within a document. It keeps the document alive.
class Document {
 public:
  Document(std::string_view text, const std::string& name);

  [[nodiscard]] bool is_null() const;
  [[nodiscard]] bool is_list() const;
  [[nodiscard]] Document operator[](const std::string& key) const;
  /// Sorted.
  [[nodiscard]] std::vector<std::string> keys() const;
  [[nodiscard]] std::vector<Document> items() const;
  /// Has no zero byte.
  [[nodiscard]] std::string text() const;
  [[nodiscard]] std::vector<std::string> texts() const;
  [[nodiscard]] std::uint64_t number() const;
  /// A text for which is_digest() holds.
  [[nodiscard]] std::string digest() const;

  [[noreturn]] void fail(std::string_view expected) const;

 private:
  [[nodiscard]] Document part(const nlohmann::json& value, std::string_view step) const;

  std::shared_ptr<const nlohmann::json> value_;
  std::string name_;
  std::string pointer_;
};

}  // namespace orrery::programs::image_store
