// Values are shared and never copied, because copying a deeply nested one would overflow the stack.
#include "tools/intercept/images/documents.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/intercept/images/sha256.hpp"

namespace orrery::programs::image_store {

Document::Document(std::string_view text, const std::string& name)
    : value_(std::make_shared<const nlohmann::json>(nlohmann::json::parse(text, nullptr, false))),
      name_(tools::visible(name)) {
  if (value_->is_discarded()) throw tools::BadInput(name_ + " is corrupt: expected JSON");
}

bool Document::is_null() const { return value_->is_null(); }

bool Document::is_list() const { return value_->is_array(); }

Document Document::part(const nlohmann::json& value, std::string_view step) const {
  Document inner = *this;
  inner.value_ = {value_, &value};
  inner.pointer_.append("/").append(step);
  return inner;
}

Document Document::operator[](const std::string& key) const {
  static const nlohmann::json missing;
  if (!is_null() && !value_->is_object()) fail("an object");
  const auto found = value_->find(key);
  return part(found == value_->end() ? missing : *found, key);
}

std::vector<std::string> Document::keys() const {
  if (!is_null() && !value_->is_object()) fail("an object");
  std::vector<std::string> all;
  for (auto member = value_->begin(); member != value_->end(); ++member) {
    if (member.key().contains('\0')) fail("keys without a zero byte");
    all.push_back(member.key());
  }
  return all;
}

std::vector<Document> Document::items() const {
  if (!is_null() && !is_list()) fail("a list");
  std::vector<Document> all;
  for (const nlohmann::json& item : *value_) all.push_back(part(item, std::to_string(all.size())));
  return all;
}

std::string Document::text() const {
  if (is_null()) return {};
  if (!value_->is_string()) fail("a string");
  std::string result = value_->get<std::string>();
  if (result.contains('\0')) fail("a string without a zero byte");
  return result;
}

std::vector<std::string> Document::texts() const {
  std::vector<std::string> all;
  for (const Document& item : items()) all.push_back(item.text());
  return all;
}

std::uint64_t Document::number() const {
  if (is_null()) return 0;
  if (!value_->is_number_unsigned()) fail("a whole number");
  return value_->get<std::uint64_t>();
}

std::string Document::digest() const {
  std::string result = text();
  if (!is_digest(result)) fail("a digest: sha256: and 64 hexadecimal digits");
  return result;
}

void Document::fail(std::string_view expected) const {
  throw tools::BadInput(fmt::format("{}{}{}: expected {}", name_, pointer_.empty() ? "" : ", at ", pointer_, expected));
}

}  // namespace orrery::programs::image_store
