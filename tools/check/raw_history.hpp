// The entries of a history file, before they are interpreted as a whole. The parsers fill a RawHistory, and
// interpret.hpp turns it into a History.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "tools/check/cursor.hpp"
#include "tools/check/entry.hpp"
#include "tools/check/members.hpp"
#include "tools/check/micro_ops.hpp"
#include "tools/check/strangers.hpp"

namespace orrery::tools {

class RawHistory {
 public:
  /// Errors are reported through `cursor`, which must outlive this object. `meanings` overrides the meaning of members
  /// by name.
  explicit RawHistory(const Cursor& cursor, const std::map<std::string, Member>& meanings = {})
      : meanings_(meanings), cursor_(cursor) {}

  /// Adds one member to `entry`. An unknown name is recorded and reported at the end; a misspelling of a member that
  /// the entry lacks is an error.
  void member(Entry& entry, std::string_view name, Place name_place, history::ValueId value, Place value_place);
  /// Parses a member's value directly from the text if it is a transaction of the usual form; otherwise returns false.
  bool take_micro_ops(Entry& entry, std::string_view name, Cursor& cursor) const {
    if (micro_ops == nullptr || name != "value" || !meanings_.empty()) return false;
    entry.micro_ops = micro_ops->take_from(cursor).value_or(absent);
    return entry.micro_ops != absent;
  }
  /// Adds a complete entry. Fails if it cannot be interpreted.
  void add(Entry entry);
  /// Discards the current entry, which turned out to be the container of the entries.
  void forget_entry() { at_hand_.clear(); }

  /// Reports that the file ends inside its last entry, which starts at `place`. Fails if there is no earlier entry.
  void cut_off(Place place, const std::string& why);

  /// A hint for errors about a missing member, which may be present under an unknown name. Empty if there is no such
  /// name.
  [[nodiscard]] std::string hint(std::string_view meaning) const;

  [[nodiscard]] const Cursor& cursor() const { return cursor_; }

  history::Values values;
  std::vector<Entry> entries;
  MicroOps* micro_ops = nullptr;  ///< not null: it is read as transactions, which need no process
  std::string_view format;        ///< as ReadHistory has it
  bool is_own = false;            ///< the file declares Orrery's own format
  bool is_truncated = false;
  std::string model;  ///< the model that the file names; empty: none
  Place model_place;
  history::ValueId initial = absent;
  std::int64_t time_unit = 0;  ///< as Clock has it
  std::vector<Stranger> strangers;
  std::vector<std::string> passed_over;  ///< the names of unknown members
  std::vector<std::string> remarks;

 private:
  struct Known {
    MemberName name;
    std::string meant;  ///< the name that an unknown name may be a misspelling of, or empty
    std::size_t stranger = ~std::size_t{0};
    bool is_passed_over = false;
  };
  struct Unknown {
    Known* known;
    std::string_view name;
    history::ValueId value;
    Place place;
  };
  Known& known(std::string_view name);
  void set(Entry& entry, const Known& known, std::string_view name, history::ValueId value, Place place);
  void set_type(Entry& entry, history::ValueId value, Place place);
  bool set_step(Entry& entry, history::ValueId value, Place place, Step& step);
  void set_status(Entry& entry, std::string_view name, history::ValueId value, Place place);
  void add_outer_key(Entry& entry, std::string_view name, history::ValueId value);
  void set_time(history::ValueId Entry::*slot, Entry& entry, const Known& known, std::string_view name,
                history::ValueId value, Place place);
  void set_one(history::ValueId Entry::*slot, unsigned bit, Entry& entry, const Known& known, std::string_view name,
               history::ValueId value, Place place) const;
  void members_of(Entry& entry, history::ValueId map, Place place, bool is_answer);
  void pass_over(std::string_view name, Known& known, history::ValueId value, Place place);
  void note_passed_over(std::string_view name);
  void check_version(history::ValueId value, Place place);
  static void settle_type(Entry& entry);
  void settle_times(Entry& entry) const;
  void settle_unknown(const Entry& entry);

  const std::map<std::string, Member> meanings_;
  const Cursor& cursor_;
  std::map<std::string, history::ValueId> outer_keys_;  // of the current entry, by member name
  std::map<std::string, Known, std::less<>> known_;
  std::vector<Unknown> at_hand_;  // unknown members of the current entry
  std::unordered_map<history::ValueId, std::optional<Step>> steps_;
  std::string_view unit_name_;  // the member that gave the time unit
  bool is_head_ = false;        // the current entry is the file's header
};

}  // namespace orrery::tools
