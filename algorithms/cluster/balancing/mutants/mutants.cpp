// What each mutant does wrong, and the property that it violates first.
#include "algorithms/cluster/balancing/mutants/mutants.hpp"

namespace orrery::balancing {

[[gnu::cold]] std::vector<MutantSpec> mutant_specs() {
  return {
      replacing("Rules::counter_after_choice",
                {"cluster.wrr_total_kept",
                 "smooth weighted round robin chooses the backend with the highest current weight, but does not then "
                 "subtract the total weight from that backend's current weight",
                 "cluster.wrr_exact",
                 "invented for Orrery; it omits the key step of nginx's algorithm (nginx commit 52327e0627f4)"}),
      replacing("Rules::release", {"cluster.active_kept_on_error", "an attempt that fails is still counted as active",
                                   "cluster.active_counts",
                                   "invented for Orrery; a counter that is decremented only on success starves any "
                                   "backend that has failed once"}),
      replacing("Rules::may_eject",
                {"cluster.ejects_everybody", "outlier detection ignores the limit on the fraction of ejected backends",
                 "cluster.ejected_share_capped", "invented for Orrery; Envoy's max_ejection_percent prevents this"}),
      replacing("Rules::is_usable", {"cluster.ejected_still_picked",
                                     "an ejection is recorded, but the backend stays in the list of candidates",
                                     "cluster.healthy_first", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::budget_admits", {"cluster.retries_unbounded",
                                         "every failed attempt is retried, regardless of how many retries are active",
                                         "cluster.retries_in_budget",
                                         "invented for Orrery; see Bronson, Aghayev, Charapko and Zhu, Metastable "
                                         "failures in distributed systems (HotOS 2021)"}),
      replacing(
          "Rules::checks_to_change",
          {"cluster.silence_is_health", "an unanswered health check is ignored, so the previous result stays in effect",
           "cluster.healthy_first", "invented for Orrery; a stale health status is treated as current"}),
      replacing("Rules::is_in_time",
                {"cluster.late_check_counts", "a reply to a health check counts even after the check has timed out",
                 "cluster.healthy_first", "invented for Orrery; slow backends appear healthy"}),
      replacing(
          "Rules::checks_to_change",
          {"cluster.one_good_check", "one successful health check marks a backend up, regardless of the threshold",
           "cluster.healthy_first", "invented for Orrery; it removes the hysteresis of health checks"}),
      replacing("Rules::starts_slowly", {"cluster.slow_start_ignored",
                                         "a recovered backend gets its full weight immediately, without slow start",
                                         "cluster.slow_start", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::panics",
                {"cluster.panic_ignored",
                 "the balancer never falls back to using all backends (panic mode), however few are healthy",
                 "cluster.panic_fails_open", "invented for Orrery; Envoy's panic threshold prevents this"}),
      replacing("Rules::circuit_admits",
                {"cluster.circuit_ignored", "the circuit breaker counts requests but never opens",
                 "cluster.circuit_holds", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::is_below_cap",
                {"cluster.bound_ignored", "consistent hashing with bounded loads ignores the bound",
                 "cluster.load_bounded", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::answers_client",
                {"cluster.answers_twice", "a request whose attempt failed is both answered and retried",
                 "cluster.requests_conserved", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::reject",
                {"cluster.refusal_leaks_server",
                 "a backend counts a request that it refuses as being served, and never frees that request's slot",
                 "cluster.recovers",
                 "invented for Orrery; it models a semaphore permit that leaks when a request is rejected"}),
      replacing(
          "Rules::readmit",
          {"cluster.errors_outlive_ejection",
           "the count of consecutive errors from before and during an ejection is not reset when the ejection ends",
           "cluster.ejection_caused",
           "a bug that Orrery's own balancer once had; Envoy avoids it by resetting a host's counters when the host "
           "returns from ejection"}),
      replacing("Rules::is_ejection_over",
                {"cluster.ejection_cut_short",
                 "every ejected backend returns at the next outlier detection sweep, regardless of how long its "
                 "ejection should last",
                 "cluster.ejection_timed", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::identify", {"cluster.identity_lost",
                                    "a backend calls the store under its own identity instead of the client's, so the "
                                    "store executes a request twice if a balancer retries it",
                                    "linearizable", "invented for Orrery; idempotency keys prevent this"}),
      replacing("Rules::outcome_of_failure",
                {"cluster.refusal_is_final",
                 "a client assumes that its command failed when one copy of it is refused, although a retried copy may "
                 "still succeed",
                 "linearizable", "a real bug that fuzzing found in Orrery's own implementation"}),
      replacing(
          "Rules::attempt_answered",
          {"cluster.answers_in_order", "a backend's response is matched to the oldest active request at that backend",
           "cluster.active_counts",
           "invented for Orrery; it models responses without request IDs, as in HTTP/1.1 pipelining"}),
      replacing("Rules::answers_check",
                {"cluster.check_of_any_round",
                 "a reply to an earlier health check is accepted as the reply to the latest one",
                 "cluster.healthy_first", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::pool", {"cluster.leaver_in_panic",
                                "a balancer that falls back to using all backends (panic mode) also chooses backends "
                                "that an operator has removed",
                                "cluster.left_alone", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::attempt_answered",
                {"cluster.leaver_cut_off", "a balancer ignores responses from a backend that has been removed",
                 "cluster.answer_passed_on",
                 "invented for Orrery; it models removing a backend without draining its connections"}),
      replacing("Rules::confirm_command",
                {"cluster.repeated_command_unanswered",
                 "a balancer does not answer a join or leave that changes nothing, such as a retry",
                 "cluster.commands_end", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::is_failure",
                {"cluster.error_reply_retried",
                 "a balancer that should pass error replies on retries them, and counts them against the backend",
                 "cluster.retries_allowed", "a bug that Orrery's own model of nginx once had"}),
      replacing("Rules::avoided",
                {"cluster.backend_tried_twice",
                 "a balancer that should try each backend once skips only the one that has failed last",
                 "cluster.retries_allowed", "a bug that Orrery's own model of nginx once had"}),
      replacing("Rules::repeats_failed_check",
                {"cluster.failed_check_repeated",
                 "a health check that is refused or answered with an error is repeated at once, without end",
                 "cluster.message_budget", "invented for Orrery; it models reconnecting without a backoff"}),
  };
}

}  // namespace orrery::balancing
