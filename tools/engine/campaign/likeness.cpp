// Parses failure signatures in the format that TrailObserver writes.
#include "tools/engine/campaign/likeness.hpp"

#include <algorithm>

#include "sim/language/words.hpp"
#include "tools/engine/campaign/cause.hpp"
#include "tools/engine/campaign/trail.hpp"

namespace orrery::campaign {
namespace {

struct SignatureParts {
  std::string_view came;   // how the node got its role; empty: it always had it
  std::string_view event;  // the event at the violation, such as "deliver AppendEntries"
  std::string_view role;   // the node's role; empty if it had none
};

SignatureParts way_of(const std::vector<std::string>& trail) {
  static constexpr std::string_view mark = " at ";
  SignatureParts way;
  if (trail.empty()) return way;
  if (trail.size() > 1) way.came = trail.front();
  way.event = trail.back();
  const std::size_t found = way.event.find(mark);
  if (found == std::string_view::npos) return way;
  way.role = way.event.substr(found + mark.size());
  way.event = way.event.substr(0, found);
  return way;
}

bool is_message(const SignatureParts& way) { return way.event.starts_with(name_of(EventKind::deliver)); }

}  // namespace

bool look_alike(std::string_view claim, const std::vector<std::string>& given, const std::vector<std::string>& with) {
  if (given == with) return true;
  if (sim::contains(other_failures, claim)) return false;
  if (quotes_output(given) && quotes_output(with)) return given.back() == with.back();
  const std::optional<FailureCause> cause = cause_in_trail(given);
  if (const std::optional<FailureCause> other = cause_in_trail(with); cause && other && cause != other) return false;
  const std::vector<std::string> a = without_mark(given);
  const std::vector<std::string> b = without_mark(with);
  const SignatureParts one = way_of(a);
  const SignatureParts other = way_of(b);
  if (one.role == client_role && other.role == client_role) return true;
  if (one.event == other.event) return true;
  if (one.role != other.role) return false;
  return (!one.came.empty() && one.came == other.came) || (is_message(one) && is_message(other));
}

bool explains(std::string_view claim, const std::vector<std::string>& bug, const std::vector<std::string>& failure) {
  const std::optional<FailureCause> cause = cause_in_trail(bug);
  const std::optional<FailureCause> other = cause_in_trail(failure);
  return cause && other && cause->explains(*other) && look_alike(claim, without_cause(bug), without_cause(failure));
}

}  // namespace orrery::campaign
