// Favors being obviously right over being fast.
#include "algorithms/keyspace/reference/model.hpp"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "algorithms/keyspace/protocol/keyspace.hpp"
#include "algorithms/keyspace/protocol/resp_replies.hpp"
#include "algorithms/keyspace/scenario/workload.hpp"

namespace orrery::keyspace {
namespace {

std::int64_t valid_integer(const std::string& word) { return integer_in(word).value_or(0); }

std::string flag_reply(bool flag) { return resp::integer(flag ? 1 : 0); }

std::string bad_expiry_reply(const std::string& name) {
  return resp::error(fmt::format("ERR invalid expire time in '{}' command", name));
}

std::string keys_reply(const std::set<std::string>& keys) {
  std::string reply = resp::array(keys.size());
  for (const std::string& key : keys) reply += resp::bulk(key);
  return reply;
}

/// The options of a command from `first` on, in lower case, each with its value if it takes one.
std::map<std::string, std::string> options_from(const Words& words, std::size_t first) {
  static const std::set<std::string> with_value{"ex", "px", "exat", "pxat", "ifeq", "match", "count", "type"};
  std::map<std::string, std::string> options;
  for (std::size_t at = first; at < words.size(); ++at) {
    std::string& value = options[lowered(words[at])];
    if (with_value.contains(lowered(words[at]))) value = words.at(++at);
  }
  return options;
}

bool fits_glob(std::string_view glob, std::string_view key) {
  if (glob.empty()) return key.empty();
  if (glob.front() == '*') return fits_glob(glob.substr(1), key) || (!key.empty() && fits_glob(glob, key.substr(1)));
  if (key.empty()) return false;
  std::size_t size = 1;
  bool fits = glob.front() == '?' || glob.front() == key.front();
  if (glob.front() == '\\' && glob.size() > 1) {
    fits = glob[size++] == key.front();
  } else if (glob.front() == '[') {
    const bool negated = glob.starts_with("[^");
    fits = false;
    for (size += negated ? 1U : 0U; size < glob.size() && glob[size] != ']'; ++size) {
      const char first = glob[size];
      if (size + 2 < glob.size() && glob[size + 1] == '-') size += 2;
      fits = fits || (key.front() >= first && key.front() <= glob[size]);
    }
    fits = fits != negated;
    size = std::min(size + 1, glob.size());
  }
  return fits && fits_glob(glob.substr(size), key.substr(1));
}

}  // namespace

void Model::begin_request(std::optional<std::int64_t> now_ms) {
  ++requests_;
  just_expired_.clear();
  if (!now_ms) return;
  now_ = *now_ms;
  for (const auto& [key, entry] : entries_)
    if (entry.deadline && *entry.deadline <= now_) just_expired_.insert(key);
  for (const std::string& key : just_expired_) remove(key);
}

bool Model::must_abort(const std::vector<Watch>& watches) const {
  return std::ranges::any_of(watches, [&](const Watch& watch) {
    return changed_by_.contains(watch.key) && changed_by_.at(watch.key) > watch.since;
  });
}

bool Model::may_abort(const std::vector<Watch>& watches) const {
  return must_abort(watches) || std::ranges::any_of(watches, [&](const Watch& watch) {
           return find(watch.key) == nullptr && last_removal_ >= watch.since;
         });
}

bool Model::has_just_expired(const std::vector<Watch>& watches) const {
  return std::ranges::any_of(watches, [&](const Watch& watch) { return just_expired_.contains(watch.key); });
}

const Model::Entry* Model::find(const std::string& key) const {
  const auto found = entries_.find(key);
  return found == entries_.end() ? nullptr : &found->second;
}

std::string Model::value_reply(const std::string& key) const {
  return find(key) != nullptr ? resp::bulk(entries_.at(key).value) : std::string(resp::nil);
}

std::set<std::string> Model::matching(std::string_view glob) const {
  std::set<std::string> keys;
  for (const auto& [key, entry] : entries_)
    if (fits_glob(glob, key)) keys.insert(key);
  return keys;
}

std::optional<std::int64_t> Model::deadline_from(std::string_view unit, const std::string& amount) const {
  std::int64_t deadline = valid_integer(amount) * (unit.starts_with('p') ? 1 : 1000);
  if (!unit.ends_with("at") && __builtin_add_overflow(deadline, now_, &deadline)) return std::nullopt;
  return deadline;
}

Model::Entry& Model::change(const std::string& key) {
  changed_by_[key] = requests_;
  Entry& entry = entries_[key];
  entry.token = 0;
  return entry;
}

bool Model::remove(const std::string& key) {
  if (entries_.erase(key) == 0) return false;
  changed_by_[key] = last_removal_ = requests_;
  for (auto& [cursor, keys] : unscanned_) keys.erase(key);
  return true;
}

void Model::set_deadline(const std::string& key, std::optional<std::int64_t> deadline) {
  change(key).deadline = deadline;
  if (deadline && *deadline <= now_) remove(key);
}

std::string Model::execute(const Words& words, std::string_view actual) {
  if (std::optional<std::string> reply = read(words)) return std::move(*reply);
  const std::string& name = words[0];
  if (name == "flushdb" || name == "flushall") {
    for (const std::string& key : matching("*")) remove(key);
    last_removal_ = requests_;
    return std::string(resp::ok);
  }
  if (name == "scan") return scan(words, actual);
  if (name == "script") return script(words);
  if (name == "eval" || name == "evalsha") return eval(words);

  const std::string& key = words.at(1);
  if (name == "set") return set(name, words);
  if (name == "setnx") return flag_reply(set(name, {"set", key, words[2], "nx"}) == resp::ok);
  if (name == "getset") return set(name, {"set", key, words[2], "get"});
  if (name == "setex" || name == "psetex")
    return set(name, {"set", key, words[3], name == "setex" ? "ex" : "px", words[2]});
  if (name == "mset") {
    for (std::size_t at = 1; at < words.size(); at += 2) change(words[at]) = {words[at + 1]};
    return std::string(resp::ok);
  }
  if (name == "append") return resp::integer(std::ssize(change(key).value += words[2]));
  if (name == "del" || name == "unlink") {
    std::int64_t removed = 0;
    for (const std::string& each : std::span(words).subspan(1)) removed += remove(each) ? 1 : 0;
    return resp::integer(removed);
  }
  if (name == "getdel") {
    std::string value = value_reply(key);
    remove(key);
    return value;
  }
  if (name == "persist") {
    const bool expires = find(key) != nullptr && entries_.at(key).deadline;
    if (expires) set_deadline(key, std::nullopt);
    return flag_reply(expires);
  }
  if (name == "getex") return get_and_expire(words);
  if (name.starts_with("incr") || name.starts_with("decr")) return increment(words);
  if (name == "lock") return lock(words, actual);
  if (name == "unlock") return flag_reply(value_reply(key) == resp::bulk(words[2]) && remove(key));
  ENSURE(name.starts_with("expire") || name.starts_with("pexpire"));
  return expire(words);
}

std::optional<std::string> Model::read(const Words& words) const {
  const std::string& name = words[0];
  const std::span<const std::string> keys = std::span(words).subspan(1);
  if (name == "watch") return std::string(resp::ok);
  if (name == "dbsize") return resp::integer(std::ssize(entries_));
  if (name == "keys") return keys_reply(matching(words[1]));
  if (name == "get") return value_reply(words[1]);
  if (name == "type") return resp::status(find(words[1]) != nullptr ? "string" : "none");
  if (name == "strlen") return resp::integer(find(words[1]) != nullptr ? std::ssize(entries_.at(words[1]).value) : 0);
  if (name == "exists")
    return resp::integer(std::ranges::count_if(keys, [&](const std::string& key) { return find(key) != nullptr; }));
  if (name.ends_with("ttl") || name.ends_with("expiretime")) return time_to_live(name, words[1]);
  if (name == "time") {
    const std::int64_t milliseconds = (now_ % 1000 + 1000) % 1000;
    return resp::array(2) + resp::bulk(std::to_string((now_ - milliseconds) / 1000)) +
           resp::bulk(std::to_string(milliseconds * 1000));
  }
  if (name != "mget") return std::nullopt;
  std::string reply = resp::array(keys.size());
  for (const std::string& key : keys) reply += value_reply(key);
  return reply;
}

std::string Model::time_to_live(const std::string& name, const std::string& key) const {
  const Entry* const entry = find(key);
  if (entry == nullptr) return resp::integer(-2);
  if (!entry->deadline) return resp::integer(-1);
  const std::int64_t time = *entry->deadline - (name.ends_with("ttl") ? now_ : 0);
  return resp::integer(name.starts_with('p') ? time : time / 1000 + (time % 1000 >= 500 ? 1 : 0));
}

std::string Model::set(const std::string& name, const Words& words) {
  const std::string& key = words[1];
  const std::map<std::string, std::string> options = options_from(words, 3);
  const Entry* const old = find(key);
  std::optional<std::int64_t> deadline = old != nullptr && options.contains("keepttl") ? old->deadline : std::nullopt;
  for (const char* unit : {"ex", "px", "exat", "pxat"}) {
    if (!options.contains(unit)) continue;
    deadline = deadline_from(unit, options.at(unit));
    if (!deadline) return bad_expiry_reply(name);
  }
  std::string old_value = value_reply(key);
  const bool refused = options.contains(old != nullptr ? "nx" : "xx") ||
                       (options.contains("ifeq") && old_value != resp::bulk(options.at("ifeq")));
  if (!refused) {
    change(key).value = words[2];
    set_deadline(key, deadline);
  }
  if (options.contains("get")) return old_value;
  return std::string(refused ? resp::nil : resp::ok);
}

std::string Model::get_and_expire(const Words& words) {
  const std::string& key = words[1];
  std::string value = value_reply(key);
  for (const auto& [option, amount] : options_from(words, 2)) {
    if (option == "persist") {
      execute({"persist", key});
      continue;
    }
    const std::optional<std::int64_t> deadline = deadline_from(option, amount);
    if (!deadline) return bad_expiry_reply("getex");
    if (find(key) != nullptr) set_deadline(key, deadline);
  }
  return value;
}

std::string Model::expire(const Words& words) {
  const std::optional<std::int64_t> wanted = deadline_from(words[0], words[2]);
  if (!wanted) return bad_expiry_reply(words[0]);
  const Entry* const entry = find(words[1]);
  if (entry == nullptr) return flag_reply(false);
  const std::optional<std::int64_t> current = entry->deadline;
  const std::map<std::string, std::string> options = options_from(words, 3);
  if (options.contains(current ? "nx" : "xx")) return flag_reply(false);
  if (options.contains("gt") && (!current || *wanted <= *current)) return flag_reply(false);
  if (options.contains("lt") && current && *wanted >= *current) return flag_reply(false);
  set_deadline(words[1], wanted);
  return flag_reply(true);
}

std::string Model::increment(const Words& words) {
  const Entry* const entry = find(words[1]);
  const std::optional<std::int64_t> old = entry != nullptr ? integer_in(entry->value) : 0;
  if (!old) return resp::error("ERR value is not an integer or out of range");
  const std::int64_t amount = words.size() > 2 ? valid_integer(words[2]) : 1;
  std::int64_t result = 0;
  if (words[0].starts_with("incr") ? __builtin_add_overflow(*old, amount, &result)
                                   : __builtin_sub_overflow(*old, amount, &result))
    return resp::error("ERR increment or decrement would overflow");
  change(words[1]).value = std::to_string(result);
  return resp::integer(result);
}

std::string Model::lock(const Words& words, std::string_view actual) {
  const Entry* const entry = find(words[1]);
  if (entry != nullptr && entry->value != words[2]) return std::string(resp::nil);
  std::int64_t token = entry != nullptr ? entry->token : 0;
  if (token == 0) {
    token = resp::take_element(actual).number;
    if (token <= last_token_) return resp::status(fmt::format("a fencing token above {}", last_token_));
    last_token_ = token;
  }
  change(words[1]) = {words[2], now_ + valid_integer(words[3]), token};
  return resp::integer(token);
}

/// A page may have any existing keys that match. A complete iteration must return each that existed throughout.
std::string Model::scan(const Words& words, std::string_view actual) {
  std::map<std::string, std::string> options = options_from(words, 2);
  options.try_emplace("match", "*");
  options.try_emplace("type", "string");
  const std::string glob = lowered(options["type"]) == "string" ? options["match"] : "[]";
  if (resp::take_element(actual).type != '*') return resp::status("a cursor and a list of keys");
  const std::string cursor(resp::take_element(actual).text);

  const std::set<std::string> existing = matching(glob);
  std::set<std::string> owed = words[1] == "0" ? existing : unscanned_[{glob, words[1]}];
  std::set<std::string> page;
  for (std::int64_t left = resp::take_element(actual).number; left > 0; --left) {
    const std::string key(resp::take_element(actual).text);
    if (existing.contains(key)) page.insert(key);
    owed.erase(key);
  }
  (cursor == "0" ? page : unscanned_[{glob, cursor}]).merge(owed);
  return resp::array(2) + resp::bulk(cursor) + keys_reply(page);
}

std::string Model::script(const Words& words) {
  if (words[1] == "exists") return resp::array(1) + flag_reply(scripts_.contains(words[2]));
  if (words[1] == "load") return resp::bulk(*scripts_.insert(script_digest(words[2])).first);
  scripts_.clear();
  return std::string(resp::ok);
}

std::string Model::eval(const Words& words) {
  const std::string digest = words[0] == "eval" ? *scripts_.insert(script_digest(words[1])).first : words[1];
  if (!scripts_.contains(digest)) return resp::error(no_such_script);
  const std::string_view name = std::ranges::find_if(sample_scripts, [&](const SampleScript& each) {
                                  return script_digest(each.source) == digest;
                                })->name;
  const std::string& key = words[3];
  const std::string& argument = words[5];
  if (name == "acquire") return execute({"set", key, argument, "nx", "px", "80"});
  if (name == "release") return execute({"unlock", key, argument});
  if (name == "extend") {
    const std::optional<std::int64_t> deadline = find(key) != nullptr ? entries_.at(key).deadline : std::nullopt;
    if (!deadline) return std::string(resp::nil);
    return execute({"pexpire", key, std::to_string(std::min<std::int64_t>(*deadline - now_, 500) + 50)});
  }
  if (name == "exceed_limit") {
    last_removal_ = requests_;
    return resp::error(too_many_steps);
  }
  execute({"set", key, argument});
  const std::string reply = execute({"incr", words[4]});
  std::string_view unread = reply;
  const resp::Element result = resp::take_element(unread);
  if (result.type == '-') return resp::error(fmt::format("{} script: {}, on @user_script:1.", result.text, digest));
  const auto in_lua = static_cast<double>(result.number);  // Lua's numbers have 53 bits
  return resp::integer(in_lua < 0x1p63 ? static_cast<std::int64_t>(in_lua) : INT64_MIN);
}

}  // namespace orrery::keyspace
