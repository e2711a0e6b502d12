// From what ended a search to a finding: the sentence, and the few requests that it speaks of.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/history/etcd_check.hpp"
#include "sim/history/etcd_search.hpp"

namespace orrery::history::etcd {

[[nodiscard]] Finding explain(const Survey& survey, const Objection& objection);

/// `others`: shown beside the offending request; nobody among them is left out.
[[nodiscard]] Finding finding_of(const Record& record, std::uint32_t offending, std::vector<std::uint32_t> others,
                                 std::string why);
/// `client-5's range`.
[[nodiscard]] std::string who(const Record& record, std::uint32_t request);

}  // namespace orrery::history::etcd
