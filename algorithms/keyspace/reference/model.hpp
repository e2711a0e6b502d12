// A sequential model of the store's Redis commands, written from their documentation. It works on the words of a
// request and on plain maps, and shares neither the parser nor the data structures of the keyspace.
//
// Clocks are skewed, so the time of successive requests may go backward. A key expires for good with the first request
// whose time has reached its deadline.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/keyspace/scenario/client.hpp"

namespace orrery::keyspace {

/// The keyspace may postpone the removal of expired keys beyond this many, and the model does not predict that.
inline constexpr std::uint32_t modeled_keys_max = 16;

class Model {
 public:
  struct Watch {
    std::string key;
    std::uint64_t since = 0;  ///< requests() after the WATCH
  };

  /// Starts the next request, at the Unix time `now_ms`. Without a time, no key expires.
  void begin_request(std::optional<std::int64_t> now_ms);
  [[nodiscard]] std::uint64_t requests() const { return requests_; }

  [[nodiscard]] bool must_abort(const std::vector<Watch>& watches) const;
  /// The store may abort a transaction that watches an absent key after the removal of any other key.
  [[nodiscard]] bool may_abort(const std::vector<Watch>& watches) const;
  /// Whether a watched key has expired in this request.
  [[nodiscard]] bool has_just_expired(const std::vector<Watch>& watches) const;

  /// Returns the right reply. Where several are right (a fencing token, a page of SCAN), it adopts `actual` if that is
  /// one of them. REQUIRES: the syntax is valid, and a script is one of sample_scripts.
  std::string execute(const Words& words, std::string_view actual = {});

 private:
  struct Entry {
    std::string value;
    std::optional<std::int64_t> deadline{};
    std::int64_t token = 0;  ///< 0: it is not a lock
  };

  [[nodiscard]] const Entry* find(const std::string& key) const;
  [[nodiscard]] std::string value_reply(const std::string& key) const;
  [[nodiscard]] std::set<std::string> matching(std::string_view glob) const;
  /// Returns nothing on overflow.
  [[nodiscard]] std::optional<std::int64_t> deadline_from(std::string_view unit, const std::string& amount) const;
  Entry& change(const std::string& key);
  bool remove(const std::string& key);
  void set_deadline(const std::string& key, std::optional<std::int64_t> deadline);

  [[nodiscard]] std::optional<std::string> read(const Words& words) const;
  [[nodiscard]] std::string time_to_live(const std::string& name, const std::string& key) const;
  std::string set(const std::string& name, const Words& words);
  std::string get_and_expire(const Words& words);
  std::string expire(const Words& words);
  std::string increment(const Words& words);
  std::string lock(const Words& words, std::string_view actual);
  std::string scan(const Words& words, std::string_view actual);
  std::string script(const Words& words);
  std::string eval(const Words& words);

  std::map<std::string, Entry> entries_;
  std::map<std::string, std::uint64_t> changed_by_;  // the request that last wrote or removed each key
  std::set<std::string> just_expired_;
  std::set<std::string> scripts_;  // digests
  /// By pattern and cursor: the keys that an iteration from there must still return.
  std::map<std::pair<std::string, std::string>, std::set<std::string>> unscanned_;
  std::uint64_t requests_ = 0;
  std::uint64_t last_removal_ = 0;  // a request
  std::int64_t last_token_ = 0;
  std::int64_t now_ = 0;
};

}  // namespace orrery::keyspace
