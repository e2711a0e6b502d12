// Every guess about unmodified binaries, and every check of them that can stay open. A standby and a dead server send
// the same bytes, and a handled exception prints like an uncaught one, so no rule about output or traffic can be
// right for all programs. The list is closed: for a new case, let the user declare what is meant.
#pragma once

#include <array>
#include <string_view>

#include "algorithms/process/doubt.hpp"

namespace orrery::programs::doubts {

constexpr DoubtSpec suspicion(std::string_view name, std::string_view property, std::string_view about) {
  return {name, DoubtKind::suspicion, about, {}, property};
}

inline constexpr DoubtSpec crash_report =
    suspicion("suspicion.crash_report", "programs.no_report", "output looks like a panic or a sanitizer report");
inline constexpr DoubtSpec exception =
    suspicion("suspicion.exception", "programs.no_report", "output looks like an uncaught exception");
inline constexpr DoubtSpec logged_error =
    suspicion("suspicion.logged_error", "programs.no_report",
              "output mentions a programming error, or an exception at the top of a script");
inline constexpr DoubtSpec new_errors =
    suspicion("suspicion.new_errors", "programs.no_new_errors", "a server keeps logging a new kind of error");
inline constexpr DoubtSpec no_answers =
    suspicion("suspicion.no_answers", "programs.answers",
              "a client's requests clearly fail more often than before the faults, for the whole time limit");
inline constexpr DoubtSpec failing_requests =
    suspicion("suspicion.failing_requests", "programs.answers",
              "the last requests fail, but only for a short time, or only those to one server or of one kind");
inline constexpr DoubtSpec stuck_request =
    suspicion("suspicion.stuck_request", "programs.answers", "a request still waits on a half-open connection");
inline constexpr DoubtSpec test_failure{"suspicion.test_failure", DoubtKind::suspicion,
                                        "a suite failed during the faults, although all of its requests were answered",
                                        R"(list what faults may cause in "system.tolerated_failures")",
                                        "programs.jobs_pass"};
inline constexpr DoubtSpec port_closed =
    suspicion("suspicion.port_closed", "programs.comes_back", "a restarted server does not listen on its first port");
inline constexpr DoubtSpec not_ready = suspicion("suspicion.not_ready", "programs.jobs_finish",
                                                 "the final checks wait for a server that listens on no port");
inline constexpr DoubtSpec invalid_assertion =
    suspicion("suspicion.invalid_assertion", "programs.assertions", "a line resembles an assertion, but is none");
inline constexpr DoubtSpec unchecked_history =
    suspicion("suspicion.unchecked_history", "programs.history_checked",
              "a line resembles a history entry but is none, or a checker gave up");
inline constexpr DoubtSpec invalid_operation =
    suspicion("suspicion.invalid_operation", "programs.history",
              "a history entry is invalid, and `programs.history_checked` is not checked");
inline constexpr DoubtSpec unsupported_call = suspicion("suspicion.unsupported_call", "programs.calls_known",
                                                        "a program got an error from an unsupported system call");

inline constexpr DoubtSpec history{"unchecked.history", DoubtKind::unfinished,
                                   "a part of the printed history is ambiguous or belongs to no checker"};
inline constexpr DoubtSpec network{"unchecked.network", DoubtKind::unexercised, "the nodes exchanged no data"};
inline constexpr DoubtSpec pattern{"unchecked.pattern", DoubtKind::unexercised,
                                   "no line matched the pattern for a leader, or a pattern in `facts`"};
inline constexpr DoubtSpec field{"unchecked.field", DoubtKind::unexercised,
                                 "a condition reads a field that no program printed"};
inline constexpr DoubtSpec record{"unchecked.record", DoubtKind::unfinished,
                                  "a state record, an assertion or a JUnit report is malformed or cut off",
                                  "print each one with an encoder for its format, in one write"};
inline constexpr DoubtSpec probe{"unchecked.probe", DoubtKind::unfinished,
                                 "a probe or suite succeeded without a good reply or a passed test, or not repeatedly",
                                 "correct its command"};
inline constexpr DoubtSpec image{"unchecked.image", DoubtKind::unexercised, "a node ran without its container image",
                                 "import the project again with the image"};
inline constexpr DoubtSpec driver{"unchecked.driver", DoubtKind::unfinished,
                                  "a driver or a test command did not reach its end",
                                  R"(set a longer "duration", or "drivers_must_end": false if the driver is endless)"};
/// Test commands are killed by design, so one run in which a command ends makes up for the others.
inline constexpr DoubtSpec test_command{
    driver.name, DoubtKind::unexercised, {}, R"(run more seeds, or set a longer "duration")"};

inline constexpr std::array all{crash_report,
                                exception,
                                logged_error,
                                new_errors,
                                no_answers,
                                failing_requests,
                                stuck_request,
                                test_failure,
                                port_closed,
                                not_ready,
                                invalid_assertion,
                                unchecked_history,
                                invalid_operation,
                                unsupported_call,
                                history,
                                network,
                                pattern,
                                field,
                                record,
                                probe,
                                image,
                                driver};

}  // namespace orrery::programs::doubts
