#include "tools/intercept/checks/record_masking.hpp"

#include <string>
#include <string_view>
#include <utility>

#include <nlohmann/json.hpp>

#include "sim/language/words.hpp"

namespace orrery::programs {
namespace {

/// Such as `follower` or `base_term`. A variable may well have such a value, but Orrery must still understand it.
bool may_be_keyword(std::string_view text) {
  return sim::lower_case(text).find_first_not_of("abcdefghijklmnopqrstuvwxyz_") == std::string::npos;
}

/// `depth`: how many arrays and objects enclose the value. Keywords are in the record, or in its one wrapped object.
trace::Json masked_json(const trace::Json& value, const tools::SecretMask& secrets, int depth) {
  if (value.is_string()) return secrets.masked_distinctly(value.get_ref<const std::string&>());
  if (!value.is_structured()) return value;
  trace::Json result(value.type());
  for (const auto& [key, member] : value.items()) {
    if (value.is_array()) {
      result.push_back(masked_json(member, secrets, depth + 1));
      continue;
    }
    const bool is_name = depth <= 1 && may_be_keyword(key);
    const bool takes_keyword =
        depth == 0 ? sim::has_word("assert f lock op raft type workload", sim::lower_case(key)) : key == "assert_type";
    const bool has_keyword =
        takes_keyword && member.is_string() && may_be_keyword(member.get_ref<const std::string&>());
    result[is_name ? key : secrets.masked_distinctly(key)] =
        has_keyword ? member : masked_json(member, secrets, depth + 1);
  }
  return result;
}

}  // namespace

PrintedRecord masked_record(PrintedRecord record, const tools::SecretMask& secrets) {
  if (!secrets.occurs_in(record.text)) return record;
  record.fields = masked_json(record.fields, secrets, 0);
  record.text = record.fields.is_null() ? secrets.masked(record.text) : trace::line_of(record.fields);
  return record;
}

}  // namespace orrery::programs
