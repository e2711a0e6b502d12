// A failure is noted instead of thrown, because hooks are called from noexcept functions and from frameworks' locks.
#include "algorithms/node/user_code.hpp"

#include <exception>
#include <new>
#include <utility>

#include <fmt/format.h>

#include "algorithms/node/runtime.hpp"

namespace orrery::detail {
namespace {

// layout: allow threads, a program may run real nodes in several
thread_local UserCode* innermost_user_code = nullptr;

}  // namespace

UserCode::UserCode(std::string_view name, Context* context, NodeRuntime* runtime)
    : name_(name), context_(context), runtime_(runtime), outer_(std::exchange(innermost_user_code, this)) {}

UserCode::~UserCode() { innermost_user_code = outer_; }

UserCode* UserCode::current() { return innermost_user_code; }

Duration UserCode::now() const {
  const Duration reading = context_->now().time_since_epoch();
  return runtime_ != nullptr ? runtime_->read_clock(reading) : reading;
}

Duration UserCode::wall_clock() const {
  const Duration reading = context_->wall().time_since_epoch();
  return runtime_ != nullptr ? runtime_->read_clock(reading) : reading;
}

LibraryRandom& UserCode::library_random() { return runtime_ != nullptr ? runtime_->library_random : own_random_; }

std::uint64_t UserCode::entropy() {
  static constexpr Site site("entropy");
  constexpr std::uint32_t choices = 0xffff'ffffU;
  LibraryRandom& random = library_random();
  if (!random.boot) random.boot = runtime_ != nullptr ? context_->boot_number() : 0;
  if (!entropy_choice_)
    entropy_choice_ = runtime_ != nullptr ? runtime_->pick(site, choices) : context_->pick(site, choices);
  return mix(mix(mix(context_->self().value, *random.boot), *entropy_choice_), ++random.drawn);
}

std::uint64_t UserCode::next_of_generator() {
  std::optional<std::uint64_t>& state = library_random().seeded;
  return state ? *(state = mix(*state, 1)) : entropy();
}

std::string UserCode::subject() const {
  return is_node() ? std::string(name_) : fmt::format("the property \"{}\"", name_);
}

void UserCode::fail(std::string predicate) {
  if (failures_++ == 0) failure_ = std::move(predicate);
}

void UserCode::finish() const {
  if (after_each != nullptr) after_each();
  if (failure_) throw_failure(*failure_);
}

void UserCode::fail_with_current_exception() const {
  finish();  // a framework's fatal assertion throws too
  try {
    throw;
  } catch (const EnsureFailure&) {
    throw;
  } catch (const std::bad_alloc&) {  // depends on the machine
    throw;
  } catch (const std::exception& error) {
    throw_failure(fmt::format("threw an exception: {}", error.what()));
  } catch (...) {
    throw_failure("threw an exception");
  }
}

void UserCode::throw_failure(std::string_view predicate) const {
  throw EnsureFailure(fmt::format("{} {}", subject(), predicate));
}

}  // namespace orrery::detail
