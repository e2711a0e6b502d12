// Only as much of JSON's grammar is followed as it takes to find where objects begin and end.
#include "tools/intercept/linux/io/sdk_messages.hpp"

namespace orrery::programs {

void SdkMessages::add(Writer writer, std::string_view bytes) {
  bytes = bytes.substr(0, capacity_);
  capacity_ -= bytes.size();
  Unfinished& object = unfinished_[writer];
  for (const char byte : bytes) add_byte(object, byte);
  if (object.text.empty()) end(writer);
}

void SdkMessages::add_byte(Unfinished& object, char byte) {
  if (object.is_in_string) {
    object.text += byte;
    if (byte == '\n')  // no string contains one, so the object was cut off
      object = {};
    else if (!std::exchange(object.is_escaped, !object.is_escaped && byte == '\\') && byte == '"')
      object.is_in_string = false;
    return;
  }
  const bool expects_value = object.last == ':' || object.brackets.ends_with('[');
  if (byte == '{' && !expects_value) object = {};
  if (byte != '{' && object.text.empty()) return;
  object.text += byte;
  if (std::string_view(" \t\r\n").find(byte) == std::string_view::npos) object.last = byte;
  if (byte == '"') object.is_in_string = true;
  if (byte == '{' || byte == '[') object.brackets += byte;
  if (byte == '}' || byte == ']') object.brackets.pop_back();
  if (object.brackets.empty()) complete_.push_back(std::exchange(object, {}).text);
}

}  // namespace orrery::programs
