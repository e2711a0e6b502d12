// Reads Jepsen's human-readable output: history.txt, jepsen.log and the console. An operation is located by its type,
// with the process before it; anything before that is the log prefix.
//
// The early etcd tests, whose lines start with `INFO  jepsen.util - `, carry more information than Jepsen guarantees: a
// cas that failed without an error saw a different value, which is a result, and an operation that timed out may have
// taken effect.
#include <array>

#include "tools/check/edn_values.hpp"
#include "tools/check/formats.hpp"

namespace orrery::tools {
namespace {

using history::ValueId;
using history::Values;

constexpr std::string_view old_logger = "jepsen.util";
constexpr std::string_view new_logger = "jepsen.print";
constexpr std::string_view blanks = " \t\r";

/// The offsets of an operation's fields within its line.
struct FoundOperation {
  std::size_t process = std::string_view::npos;
  std::size_t type = 0;
};

bool is_type_at(std::string_view line, std::size_t at) {
  static constexpr std::array types{std::string_view(":invoke"), std::string_view(":ok"), std::string_view(":fail"),
                                    std::string_view(":info")};
  for (const std::string_view type : types) {
    if (!line.substr(at).starts_with(type)) continue;
    const std::size_t end = at + type.size();
    return end == line.size() || blanks.contains(line[end]);
  }
  return false;
}

/// If the line has no operation, `process` is npos.
FoundOperation find_operation(std::string_view line) {
  for (std::size_t at = line.find(':', 1); at != std::string_view::npos; at = line.find(':', at + 1)) {
    if (!blanks.contains(line[at - 1]) || !is_type_at(line, at)) continue;
    const std::size_t last = line.find_last_not_of(blanks, at - 1);
    if (last == std::string_view::npos) return {};
    const std::size_t before = line.find_last_of(blanks, last);
    return {before == std::string_view::npos ? 0 : before + 1, at};
  }
  return {};
}

class JepsenTextReader {
 public:
  JepsenTextReader(Cursor& cursor, RawHistory& raw)
      : cursor_(cursor), raw_(raw), edn_(cursor, raw.values), logger_(jepsen_logger_in(cursor.rest())) {}

  void read() {
    const bool is_log = !logger_.empty();
    bool is_etcd = is_log;
    std::uint64_t strange = 0;
    for (; !cursor_.at_end(); cursor_.take('\n')) {
      cursor_.narrow_to_line();
      const std::string_view line = cursor_.rest();
      const FoundOperation found = find_operation(line);
      const std::string_view head = line.substr(0, found.process == std::string_view::npos ? 0 : found.process);
      if (found.process != std::string_view::npos && (!is_log || head.contains(logger_))) {
        const bool is_of_etcd = is_etcd_head(head);
        is_etcd = is_etcd && is_of_etcd;
        operation(found, is_of_etcd);
      } else if (!is_log && line.find_first_not_of(blanks) != std::string_view::npos) {
        if (raw_.entries.empty()) cursor_.fail_expected("an operation, `PROCESS :TYPE :OPERATION VALUE`");
        if (strange++ == 0) first_strange_ = cursor_.place().line;
      } else if (is_cut_off(line)) {
        raw_.remarks.push_back("the last line of the file is incomplete and was ignored");
      }
      cursor_.take_while([](char) { return true; });
      cursor_.widen();
    }
    raw_.format = is_etcd ? "etcd" : "jepsen";
    if (strange > 0)
      raw_.remarks.push_back(std::to_string(strange) + (strange == 1 ? " line was" : " lines were") +
                             " not recognized as an operation and ignored; the first is line " +
                             std::to_string(first_strange_));
  }

 private:
  static bool is_etcd_head(std::string_view head) {
    if (!head.starts_with("INFO")) return false;
    const std::size_t next = head.find_first_not_of(blanks, 4);
    return next != std::string_view::npos && head.substr(next).starts_with(old_logger);
  }

  /// Whether this is an unterminated last line with only the start of an operation.
  [[nodiscard]] bool is_cut_off(std::string_view line) const {
    const std::size_t at = line.find(logger_);
    return !logger_.empty() && at != std::string_view::npos && cursor_.is_last_line() &&
           line.size() - at < logger_.size() + 16;
  }

  void operation(const FoundOperation& found, bool is_etcd) {
    Entry entry;
    entry.place = cursor_.place();
    const auto go_to = [&](std::size_t column) {
      while (cursor_.place().column <= column) cursor_.take();
    };
    const auto read_member = [&](std::string_view name, const char* expected) {
      cursor_.skip_blanks(false);
      if (cursor_.at_end()) cursor_.fail_expected(expected);
      const Place place = cursor_.place();
      raw_.member(entry, name, place, edn_.value(), place);
    };
    go_to(found.process);
    read_member("process", "a process");
    read_member("type", "a type");
    read_member("f", "an operation, such as :read");
    cursor_.skip_blanks(false);
    if (!cursor_.at_end()) entry.value = edn_.value();
    cursor_.skip_blanks(false);
    entry.has_error = !cursor_.at_end();
    if (is_etcd) mend(entry);
    raw_.add(entry);
  }

  void mend(Entry& entry) {
    if (entry.ending != Ending::fail) return;
    const Values& values = raw_.values;
    if (entry.value != absent && name_of(values, entry.value) == "timed-out") {
      entry.ending = Ending::unknown;
    } else if (!entry.has_error && name_of(values, entry.op) == "cas") {
      entry.ending = Ending::ok;
      entry.result = Values::no;
    }
  }

  Cursor& cursor_;
  RawHistory& raw_;
  EdnValues edn_;
  std::string_view logger_;
  std::uint64_t first_strange_ = 0;
};

}  // namespace

std::string_view jepsen_logger_in(std::string_view text) {
  // Both logger names also appear in stack traces, where more text follows them.
  for (std::size_t at = text.find(new_logger); at != std::string_view::npos; at = text.find(new_logger, at + 1))
    if (text.substr(at + new_logger.size()).find_first_of(": \t") == 0) return new_logger;
  return text.contains(old_logger) ? old_logger : std::string_view();
}

void read_jepsen_text(Cursor& cursor, RawHistory& raw) { JepsenTextReader(cursor, raw).read(); }

}  // namespace orrery::tools
