// Labels say which key, which status and why somebody was left out; numbers of attempts stay silent.
#include "algorithms/cluster/balancing/scenario/labels.hpp"

#include <string>
#include <utility>

#include <fmt/format.h>

#include "algorithms/cluster/balancing/protocol/facts.hpp"
#include "algorithms/cluster/balancing/protocol/messages.hpp"
#include "algorithms/cluster/monitoring/scenario/labels.hpp"
#include "algorithms/kv/commands.hpp"

namespace orrery::balancing {
namespace {

std::string word(Status status) {
  if (status == Status::connection_refused) return "connection refused";
  if (status == Status::connection_reset) return "connection reset";
  return status == Status::overloaded ? "rejected: overloaded" : std::string(name_of(status));
}

/// With a command, `key` is only a hash for choosing a backend, and means nothing to a reader.
template <class Asked>
std::string request_text(const Asked& request) {
  const Message& command = request.command;
  if (command.empty()) return fmt::format("fetch {}", request.key);
  if (const auto* join = command.as<JoinPool>()) return "join " + join->backend;
  if (const auto* leave = command.as<LeavePool>()) return "leave " + leave->backend;
  return kv::command_text(command);
}

template <class Reply>
bool is_refused(const Message& m) {
  return m.as<Reply>()->status != Status::ok;
}

std::string label_request(const Message& m) { return request_text(*m.as<Request>()); }
std::string label_response(const Message& m) { return word(m.as<Response>()->status); }
std::string label_serve(const Message& m) { return request_text(*m.as<Serve>()); }
std::string label_served(const Message& m) { return word(m.as<Served>()->status); }
std::string label_check(const Message&) { return "health check"; }
std::string label_healthy(const Message& m) { return fmt::format("healthy, load {}", m.as<Healthy>()->load); }
std::string label_unhealthy(const Message& m) { return word(m.as<Unhealthy>()->status); }
std::string label_cancel(const Message&) { return "cancel"; }

std::string no_label(const Message&) { return {}; }
std::string label_refused(const Message& m) {
  switch (m.as<Refused>()->cause) {
    case RefusalCause::circuit:
      return "refused: circuit open";
    case RefusalCause::no_backend:
      return "refused: no backend";
    case RefusalCause::waited:
      break;
  }
  return "refused: waited too long";
}
std::string label_retry_refused(const Message&) { return "no retry: budget spent"; }
std::string label_health(const Message& m) { return m.as<HealthChanged>()->up ? "backend up" : "backend down"; }
std::string label_skipped(const Message&) { return "backend skipped"; }
std::string label_word(const Message& m) { return m.as<WordChanged>()->out ? "backend excluded" : "backend included"; }
std::string label_ejected(const Message& m) { return fmt::format("backend ejected (#{})", m.as<Ejected>()->times); }
std::string label_readmitted(const Message&) { return "readmitted"; }
std::string label_panic(const Message& m) { return m.as<PanicChanged>()->on ? "panic mode" : "panic mode ends"; }

FactMeaning meaning_of_refusal(const Message& m) {
  switch (m.as<Refused>()->cause) {
    case RefusalCause::circuit:
      return FactMeaning::harm("{@} refuses a request because its circuit breaker is open");
    case RefusalCause::no_backend:
      return FactMeaning::harm("{@} refuses a request because no backend is available");
    case RefusalCause::waited:
      break;
  }
  return FactMeaning::harm("{@} drops a request that has waited too long");
}
FactMeaning meaning_of_health(const Message& m) {
  return FactMeaning::decision(m.as<HealthChanged>()->up ? "health checks mark {backend} up"
                                                         : "health checks mark {backend} down");
}
FactMeaning meaning_of_exclusion(const Message& m) {
  return FactMeaning::decision(m.as<WordChanged>()->out ? "{backend} is taken out of rotation"
                                                        : "{backend} is back in rotation");
}
FactMeaning meaning_of_panic(const Message& m) {
  return FactMeaning::decision(m.as<PanicChanged>()->on ? "{@} enters panic mode and also uses unhealthy backends"
                                                        : "{@} leaves panic mode");
}

}  // namespace

[[gnu::cold]] std::vector<MessageSpec> message_specs() {
  return {
      {&type_of<Request>(), 0, false, label_request, "a client's request to a balancer, for a key or a command"},
      {&type_of<Response>(), 0, true, label_response, "the result, and the backend that produced it",
       is_refused<Response>},
      {&type_of<Serve>(), 1, false, label_serve, "a balancer forwards a request to a backend"},
      {&type_of<Served>(), 1, true, label_served, "the backend's response", is_refused<Served>},
      {&type_of<Check>(), 2, false, label_check, "a balancer's health check of a backend"},
      {&type_of<Healthy>(), 2, true, label_healthy, "the reply to a health check, with the backend's current load"},
      {&type_of<Unhealthy>(), 2, true, label_unhealthy,
       "a health check gets an error, or its connection is refused or reset", is_refused<Unhealthy>},
      {&type_of<Cancel>(), 0, false, label_cancel, "a client stops waiting, and closes its connection"},
  };
}

[[gnu::cold]] std::vector<FactSpec> fact_specs() {
  return {
      {&type_of<Dispatched>(), "a balancer forwards a request to a backend (one attempt)", no_label,
       FactMeaning{.summary = "{@} forwards a request to {backend} ({active} active)"}},
      {&type_of<Concluded>(), "a balancer considers a request that it forwarded to a backend complete", no_label,
       FactMeaning{.summary = "a request to {backend} ends: {status} ({active} active)"}},
      {&type_of<Refused>(), "a balancer refuses a request itself", label_refused, meaning_of_refusal},
      {&type_of<RetryRefused>(), "a failed attempt is not retried because the retry budget is exhausted",
       label_retry_refused, FactMeaning::harm("{@} does not retry because its retry budget is exhausted")},
      {&type_of<Checked>(), "a health check completes", no_label,
       [](const Message& m) {
         return FactMeaning{.summary = m.as<Checked>()->answered ? "{backend} answers a health check"
                                                                 : "{backend} misses a health check"};
       }},
      {&type_of<HealthChanged>(), "consecutive health checks mark a backend down or up", label_health,
       meaning_of_health},
      {&type_of<Skipped>(), "a balancer skips a backend for `fail_timeout`, after `max_fails` failures", label_skipped,
       FactMeaning::decision("{@} skips {backend} because requests to it have failed")},
      {&type_of<WordChanged>(), "a balancer stops or resumes using a backend because its monitor says so", label_word,
       meaning_of_exclusion},
      {&type_of<Ejected>(), "a backend is ejected as an outlier", label_ejected,
       FactMeaning::decision("{@} ejects {backend} as an outlier")},
      {&type_of<Swept>(), "a balancer runs its periodic check for outliers among the backends", no_label},
      {&type_of<Readmitted>(), "an ejection ends", label_readmitted, FactMeaning::decision("{@} readmits {backend}")},
      {&type_of<PanicChanged>(), "a balancer enters or leaves panic mode, in which it also uses unhealthy backends",
       label_panic, meaning_of_panic},
  };
}

const Showing& showing() {
  static const Showing the_showing = [] {
    Showing showing;
    showing.intervals = {
        {"ejected", true, &type_of<Ejected>(), {&type_of<Readmitted>()}, "", "backend"},
    };
    for (IntervalSpec& interval : monitoring::interval_specs()) showing.intervals.push_back(std::move(interval));
    showing.gauges = monitoring::gauges_spec();
    return showing;
  }();
  return the_showing;
}

}  // namespace orrery::balancing
