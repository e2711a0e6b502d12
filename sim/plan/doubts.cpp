// Doubts and obligations. A dismissed doubt keeps its reason, so that reports can say what was accepted.
#include "sim/plan/doubts.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace orrery::sim {

std::vector<DoubtSpec> doubts_of(const System& system) {
  std::vector<DoubtSpec> all(doubts::all.begin(), doubts::all.end());
  all.insert(all.end(), system.doubts.begin(), system.doubts.end());
  return all;
}

std::string obligation_id(std::string_view topic, std::string_view subject) {
  return fmt::format("{}:{}", topic, subject);
}

std::string_view topic_of(std::string_view id) { return id.substr(0, id.find(':')); }

std::string_view subject_of(std::string_view id) { return id.substr(std::min(topic_of(id).size() + 1, id.size())); }

std::string full_remedy(const Doubt& doubt, bool can_dismiss, Audience audience) {
  if (!can_dismiss) return doubt.remedy;
  const std::string first = doubt.remedy.empty() ? "" : doubt.remedy + "; or ";
  if (audience == Audience::test) return fmt::format(R"({}call dismiss("{}") to accept this)", first, doubt.name);
  if (doubt.kind == DoubtKind::suspicion)
    return fmt::format(R"({0}add "{1}" to "check" if this is a bug, or "!{1}" if it is not)", first, doubt.name);
  return fmt::format(R"({}add "!{}" to "check" to accept this)", first, doubt.name);
}

Obligation* ObligationWriter::find(std::string_view id) const {
  for (; indexed_ < list_.size(); ++indexed_) positions_.try_emplace(list_[indexed_].id, indexed_);
  const auto found = positions_.find(id);
  return found == positions_.end() ? nullptr : &list_[found->second];
}

Obligation& ObligationWriter::count(std::string id, std::uint64_t met, const DoubtSpec& spec, std::string reason,
                                    std::string_view remedy) {
  Obligation* found = find(id);
  if (found == nullptr)
    found = &list_.emplace_back(Obligation{
        .id = std::move(id),
        .level = stance_on(spec, stances_) == Stance::open ? ObligationLevel::wanted : ObligationLevel::waived,
        .doubt = {std::string(spec.name), spec.kind, std::move(reason),
                  std::string(remedy.empty() ? spec.remedy : remedy)},
        .can_dismiss = true});
  found->met += met;
  return *found;
}

void ObligationWriter::waive(std::string id, std::uint64_t met, std::string reason) {
  if (Obligation* const found = find(id))
    found->met += met;
  else
    list_.push_back({std::move(id), met, ObligationLevel::waived, {"", DoubtKind::unexercised, std::move(reason)}});
}

Obligation& ObligationWriter::raise(const DoubtSpec& spec, std::string reason, std::string_view remedy) {
  return count(std::string(spec.name), 0, spec, std::move(reason), remedy);
}

void ObligationWriter::replace(Obligation obligation) {
  Obligation* const found = find(obligation.id);
  (found != nullptr ? *found : list_.emplace_back()) = std::move(obligation);
}

bool ObligationWriter::is_open(std::string_view id) const {
  const Obligation* const found = find(id);
  return found != nullptr && found->met == 0 && found->level != ObligationLevel::waived;
}

}  // namespace orrery::sim
