// Parses failure signatures in the format that SignatureObserver writes.
#include "tools/engine/signature/deduplication.hpp"

#include "sim/language/words.hpp"
#include "tools/engine/signature/cause.hpp"
#include "tools/engine/signature/failure_signature.hpp"

namespace orrery::campaign {
namespace {

struct SignatureParts {
  std::string_view came;   // how the node got its role; empty: it always had it
  std::string_view event;  // the event at the violation, such as "deliver AppendEntries"
  std::string_view role;   // the node's role; empty if it had none
};

SignatureParts way_of(const std::vector<std::string>& signature) {
  static constexpr std::string_view mark = " at ";
  SignatureParts way;
  if (signature.empty()) return way;
  if (signature.size() > 1) way.came = signature.front();
  way.event = signature.back();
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
  const std::optional<FailureCause> cause = cause_in_signature(given);
  if (const std::optional<FailureCause> other = cause_in_signature(with); cause && other && cause != other)
    return false;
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
  const std::optional<FailureCause> cause = cause_in_signature(bug);
  const std::optional<FailureCause> other = cause_in_signature(failure);
  return cause && other && cause->explains(*other) && look_alike(claim, without_cause(bug), without_cause(failure));
}

}  // namespace orrery::campaign
