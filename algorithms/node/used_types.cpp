// The lists are sorted, so that the order of static initialization cannot affect a run.
#include "algorithms/node/used_types.hpp"

#include <algorithm>
#include <array>

namespace orrery::detail {
namespace {

std::vector<const Type*>& list_for(Use use) {
  static std::array<std::vector<const Type*>, enum_names<Use>.size()> lists;
  return lists[static_cast<std::size_t>(use)];
}

}  // namespace

bool add_used_type(Use use, const Type& type) noexcept {
  std::vector<const Type*>& list = list_for(use);
  list.insert(std::ranges::upper_bound(list, type.name, {}, &Type::name), &type);
  return true;
}

const std::vector<const Type*>& used_types(Use use) { return list_for(use); }

}  // namespace orrery::detail
