// The observable state of an unmodified binary, and the facts that its node emits.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "algorithms/process/message.hpp"
#include "tools/intercept/linux/syscalls/facts.hpp"

namespace orrery::programs {

/// A program's role, from its state records or the scenario's patterns.
enum class Role : std::uint8_t { none, follower, candidate, leader };

struct Face {
  bool runs = false;
  Role role{};
  std::optional<std::uint64_t> rank{};  ///< the term in the line that set the role
  bool holds_lock = false;
  ORRERY_DESCRIBE_AS("Program", Face, runs, role, rank, holds_lock);
};

/// A program has written a line.
struct Printed {
  std::string line;
  ORRERY_DESCRIBE(Printed, line);
};
/// An output line matches a pattern.
struct Logged {
  std::string what;          ///< the name of the pattern
  std::uint64_t number = 0;  ///< its first numeric capture group
  std::string index{};       ///< `index` and `value` are the capture groups with those names
  std::string value{};
  std::string line{};
  ORRERY_DESCRIBE(Logged, what, number, index, value, line);
};
/// A record or a line has changed more than routine progress.
struct StateChanged {
  /// role, term, vote, voters, snapshot, truncation, lock, members, or the name of a pattern or a field
  std::string what;
  ORRERY_DESCRIBE(StateChanged, what);
};
/// Fields that no specification knows have new values.
struct FieldsChanged {
  std::map<std::string, std::string> values{};  ///< a text, or else JSON
  ORRERY_DESCRIBE(FieldsChanged, values);
};
/// A program has printed an entry of a history.
struct Operated {
  std::string process;
  std::string type;  ///< invoke, ok, fail, info; or `unreadable`
  std::string op;
  std::string key;
  std::string value;  ///< as JSON; empty if the entry has no value
  std::string result;
  std::string entry{};  ///< all of it as JSON; if it is unreadable, as it was printed
  ORRERY_DESCRIBE(Operated, process, type, op, key, value, result, entry);
};
struct PrintedResult {
  std::string value;
  ORRERY_DESCRIBE(PrintedResult, value);
};
/// According to its output, a program now believes that it holds a lock.
struct Holds {
  std::string lock;
  ORRERY_DESCRIBE(Holds, lock);
};
struct LetsGo {
  std::string lock;
  ORRERY_DESCRIBE(LetsGo, lock);
};
/// A program exited on its own.
struct Ended {
  std::int32_t status = 0;
  std::string last;      ///< its last lines of output
  std::string reason{};  ///< the line that best says why
  ORRERY_DESCRIBE(Ended, status, last, reason);
};
/// A program has exited because of the fault `terminate`, has a restart policy, or was expected to exit.
struct Stopped {
  std::int32_t status = 0;
  std::string reason;  ///< as in Ended
  ORRERY_DESCRIBE(Stopped, status, reason);
};
/// Such a program starts again.
struct Restarted {
  std::uint32_t count = 0;  ///< since the node's last crash
  ORRERY_DESCRIBE(Restarted, count);
};
/// A job or a test command has started.
struct JobStarted {
  std::string job;
  ORRERY_DESCRIBE(JobStarted, job);
};
struct JobEnded {
  std::string job;
  std::int32_t status = 0;
  std::string last;  ///< these two as in Ended
  std::string reason;
  ORRERY_DESCRIBE(JobEnded, job, status, last, reason);
};
/// One run of a probe or a suite has ended.
struct Probed {
  enum class Stage : std::uint8_t { before, during, after };
  std::string job;
  Stage stage{};  ///< when it started, relative to the faults
  bool succeeded = false;
  std::uint32_t checks = 0;   ///< how many tests its success stands for
  std::string intolerable{};  ///< a failure during the faults that the scenario makes a violation
  std::string reason{};       ///< the same, for a signature
  ORRERY_DESCRIBE(Probed, job, stage, succeeded, checks, intolerable, reason);
};

/// The command of an exec fault has exited.
struct Executed {
  std::string fault;
  std::int32_t status = 0;
  std::string last;  ///< its last lines of output
  ORRERY_DESCRIBE(Executed, fault, status, last);
};
/// A server has been found to be ready.
struct Ready {
  std::string how;
  ORRERY_DESCRIBE(Ready, how);
};
/// A program has evaluated or declared an assertion.
struct Asserted {
  enum class Kind : std::uint8_t { always, always_or_unreachable, sometimes, reachable, unreachable, malformed };
  Kind kind{};
  std::string name{};
  bool holds = false;     ///< false for `unreachable`
  bool evaluated = true;  ///< false: it is only declared, and `holds` means nothing
  std::string details{};  ///< for `malformed`, what is wrong with it
  std::string location{};
  ORRERY_DESCRIBE(Asserted, kind, name, holds, evaluated, details, location);
};
/// A program has printed an uncaught exception.
struct Uncaught {
  std::string line;  ///< its type and message
  std::string location;
  ORRERY_DESCRIBE(Uncaught, line, location);
};
/// A process has printed a panic or a sanitizer report, or was killed by a signal such as SIGSEGV.
struct ProcessCrashed {
  std::string line;  ///< the report's first line, or `nginx was killed by SIGSEGV`
  bool was_printed = false;
  ORRERY_DESCRIBE(ProcessCrashed, line, was_printed);
};

/// Threads wait for each other, and nothing can wake any thread of the node.
struct Deadlocked {
  std::string threads;  ///< what each waits for
  ORRERY_DESCRIBE(Deadlocked, threads);
};
/// A thread has started a sync and is waiting for the disk.
struct Syncing {
  std::string file;  ///< empty if all files are being synced
  ORRERY_DESCRIBE(Syncing, file);
};
/// A power failure or disk fault lost data. Emitted the next time that the program runs.
struct DiskLost {
  std::string what;  ///< descriptions, separated by semicolons
  std::string disk;  ///< for diagrams: `disk n1`
  ORRERY_DESCRIBE(DiskLost, what, disk);
};
/// A TCP fault has hit one of the node's connections.
struct ConnectionBroken {
  std::string what;  ///< such as `loses a connection with db: reset`
  ORRERY_DESCRIBE(ConnectionBroken, what);
};

}  // namespace orrery::programs
