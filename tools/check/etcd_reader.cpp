// One function per Go struct in the report. Go writes every field, used or not, and omits empty ones or writes null. So
// a missing field is read as empty, and the request type decides which fields matter.
#include "tools/check/etcd_reader.hpp"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/nearest.hpp"
#include "sim/language/words.hpp"
#include "tools/base/console/text.hpp"
#include "tools/check/json_values.hpp"

namespace orrery::tools {

namespace etcd = history::etcd;

namespace {

using EtcdNames = std::initializer_list<std::string_view>;

// In the order of etcd::Request::Kind.
const EtcdNames etcd_types{"range", "txn", "leaseGrant", "leaseRevoke", "compact", "defragment"};
constexpr std::array<std::string_view, 6> etcd_bodies{"Range",       "Txn",     "LeaseGrant",
                                                      "LeaseRevoke", "Compact", "Defragment"};
constexpr etcd::Key past_all_keys = history::nobody;
constexpr std::int64_t greatest_count = std::int64_t{1} << 60;  // small enough to add a few without overflow

/// etcd's tests replace a value of this length or more by its 32-bit FNV-1a hash, except in the puts of a transaction.
constexpr std::size_t hashed_from = 20;
std::uint32_t hash_of_value(std::string_view value) {
  std::uint32_t hash = 2'166'136'261U;
  for (const char c : value) hash = (hash ^ static_cast<unsigned char>(c)) * 16'777'619U;
  return hash;
}

}  // namespace

class EtcdReader::File {
 public:
  File(EtcdReader& all, const std::string& file, std::string_view text, const std::string& client)
      : all_(all), client_(client), cursor_(file, text), json_(cursor_, unused_) {}

  void read() {
    for (cursor_.skip_blanks(true); !cursor_.at_end(); cursor_.skip_blanks(true)) {
      if (cursor_.peek() == '[')
        json_.elements([&] { operation(); });
      else
        operation();
    }
  }

 private:
  /// A response that is not yet matched with its request.
  struct Output {
    Place place;
    etcd::Answer answer;
    std::optional<etcd::Result> range;
    bool has_txn = false;
    bool has_error = false;
    bool is_partial = false;
    std::int64_t persisted_revision = 0;
    std::string refusal;
  };
  struct RangeOptions {
    std::string start;
    std::string end;
    std::int64_t limit = 0;
    bool keys_only = false;
    std::int64_t revision = 0;
  };

  void operation() {
    const Place place = cursor_.place();
    std::optional<etcd::Request> request;
    std::optional<Output> told;
    std::optional<std::int64_t> called;
    std::optional<std::int64_t> returned;
    std::int64_t stream = 0;
    if (cursor_.peek() != '{') cursor_.fail_expected(R"(an etcd operation, `{"ClientId": ..., "Input": ...}`)");
    object({"ClientId", "ClientID", "Input", "Call", "Output", "Return", "Metadata"}, [&](std::string_view name) {
      if (name == "Input") request = input();
      if (name == "Output") told = output();
      if (name == "Call") called = number();
      if (name == "Return") returned = number();
      if (name.starts_with("Client")) stream = number();
      if (name == "Metadata") static_cast<void>(json_.value());  // duplicates the output
    });
    if (!request || !called || !told)
      cursor_.fail(place, fmt::format("the operation has no \"{}\"", !request ? "Input" : !called ? "Call" : "Output"));
    request->answer = answer_to(*request, *std::move(told));
    const bool is_answered = request->answer.kind != etcd::Answer::Kind::none;
    if (is_answered && !returned) cursor_.fail(place, R"(the operation has a response but no "Return")");
    if (is_answered && returned.value_or(0) < *called)
      cursor_.fail(place,
                   fmt::format("the operation returns at {}, before its call at {}", returned.value_or(0), *called));
    request->called = Duration(*called);
    request->returned = Duration(returned.value_or(*called));
    request->client = client_of(client_.empty() ? fmt::format("client {}", stream) : client_);
    request->file = static_cast<std::uint32_t>(all_.record_.files.size() - 1);
    request->line = place.line;
    request->end_line = cursor_.place().line;
    all_.record_.requests.push_back(*std::move(request));
  }

  etcd::Request input() {
    const Place place = cursor_.place();
    etcd::Request request;
    std::optional<std::size_t> type;
    std::vector<std::string_view> bodies;
    is_asked_ = true;
    object({"Type", "Range", "Txn", "LeaseGrant", "LeaseRevoke", "Compact", "Defragment"}, [&](std::string_view name) {
      if (name == "Type") {
        type = one_of(etcd_types, "request type");
        return;
      }
      bodies.push_back(name);
      body(name, request);
    });
    is_asked_ = false;
    if (!type) cursor_.fail(place, fmt::format("the request has no \"Type\": {}", fmt::join(etcd_types, ", ")));
    request.kind = static_cast<etcd::Request::Kind>(*type);
    if (request.kind != etcd::Request::Kind::defragment && (bodies.size() != 1 || bodies[0] != etcd_bodies[*type]))
      cursor_.fail(place,
                   fmt::format(R"(a request of type "{}" must have "{}" as its only non-null member; this one has {})",
                               type_of(request), etcd_bodies[*type],
                               bodies.empty() ? "none" : fmt::format("{}", fmt::join(bodies, ", "))));
    return request;
  }

  void body(std::string_view kind, etcd::Request& request) {
    if (kind == "Range") {
      const RangeOptions options = range_options({"Start", "End", "Limit", "KeysOnly", "Revision"});
      request.on_success = {range_of(options)};
      request.revision = std::max<std::int64_t>(options.revision, 0);
    } else if (kind == "Txn") {
      object({"Conditions", "OperationsOnSuccess", "OperationsOnFailure"}, [&](std::string_view name) {
        if (name == "Conditions") return list([&] { request.conditions.push_back(condition()); });
        list([&] { (name.ends_with("Success") ? request.on_success : request.on_failure).push_back(action()); });
      });
    } else if (kind == "Compact") {
      object({"Revision"}, [&](std::string_view) { request.revision = count(); });
    } else {
      object({"LeaseID"}, [&](std::string_view) { request.lease = number(); });
    }
  }

  RangeOptions range_options(EtcdNames names) {
    RangeOptions options;
    object(names, [&](std::string_view name) {
      if (name == "Start") options.start = text();
      if (name == "End") options.end = text();
      if (name == "Limit") options.limit = number();
      if (name == "KeysOnly") options.keys_only = flag();
      if (name == "Revision") options.revision = count(-greatest_count);
    });
    return options;
  }
  /// An empty range end means a single key. A range end of one zero byte means all keys from that key on.
  etcd::Action range_of(const RangeOptions& options) {
    etcd::Action range{etcd::Action::Kind::range, bound(options.start)};
    range.end = options.end == std::string(1, '\0') ? past_all_keys
                : options.end.empty()               ? bound(options.start + '\0')
                                                    : bound(std::max(options.start, options.end));
    range.limit = std::max<std::int64_t>(options.limit, 0);
    range.keys_only = options.keys_only;
    return range;
  }

  etcd::Condition condition() {
    etcd::Condition own;
    std::string name_of_key;
    object({"Key", "ExpectedRevision", "ExpectedVersion"}, [&](std::string_view name) {
      if (name == "Key") name_of_key = text();
      if (name == "ExpectedRevision") own.modified = count();
      if (name == "ExpectedVersion") own.version = count();
    });
    own.key = key(name_of_key);
    return own;
  }

  etcd::Action action() {
    const Place place = cursor_.place();
    const EtcdNames types{"range-operation", "put-operation", "delete-operation"};
    std::optional<std::size_t> type;
    RangeOptions options;
    etcd::Action put{.kind = etcd::Action::Kind::put, .value = all_.record_.values.text("")};
    std::string put_key;
    std::string deleted_key;
    object({"Type", "Range", "Put", "Delete"}, [&](std::string_view name) {
      if (name == "Type") type = one_of(types, "operation type");
      if (name == "Range") options = range_options({"Start", "End", "Limit", "KeysOnly"});
      if (name == "Delete") object({"Key"}, [&](std::string_view) { deleted_key = text(); });
      if (name != "Put") return;
      object({"Key", "Value", "LeaseID"}, [&](std::string_view inner) {
        if (inner == "Key") put_key = text();
        if (inner == "Value") put.value = value();
        if (inner == "LeaseID") put.lease = number();
      });
    });
    if (!type) cursor_.fail(place, fmt::format("the operation has no \"Type\": {}", fmt::join(types, ", ")));
    const auto kind = static_cast<etcd::Action::Kind>(*type);
    if (kind == etcd::Action::Kind::range) return range_of(options);
    if (kind == etcd::Action::Kind::erase) return {kind, key(deleted_key)};
    put.key = key(put_key);
    return put;
  }

  Output output() {
    Output own;
    own.place = cursor_.place();
    object({"Txn", "Range", "LeaseGrant", "LeaseRevoke", "Defragment", "Compact", "Revision", "Error", "ClientError",
            "PartialResponse", "Persisted", "PersistedRevision", "member-id", "MemberID"},
           [&](std::string_view name) { output_member(name, own); });
    return own;
  }
  void output_member(std::string_view name, Output& own) {
    if (name == "Txn") {
      own.has_txn = true;
      object({"Failure", "Results"}, [&](std::string_view inner) {
        if (inner == "Results") return list([&] { own.answer.results.push_back(result()); });
        own.answer.failed = flag();
      });
    } else if (name == "Range") {
      own.range = result();
    } else if (name == "Revision") {
      own.answer.revision = count(-1);
    } else if (name == "Error") {
      own.has_error = !text().empty();
    } else if (name == "ClientError") {
      own.refusal = text();
    } else if (name == "PartialResponse" || name == "Persisted") {
      own.is_partial = flag() || own.is_partial;
    } else if (name == "PersistedRevision") {
      own.persisted_revision = count();
    } else if (name == "member-id" && cursor_.peek() == '"') {
      own.answer.member = text();
    } else {
      static_cast<void>(json_.value());  // only acknowledges the request
    }
  }

  etcd::Answer answer_to(const etcd::Request& request, Output told) {
    using Kind = etcd::Request::Kind;
    using Told = etcd::Answer::Kind;
    if (told.has_error) return {};
    const bool tells_revision = request.kind != Kind::compact && request.kind != Kind::defragment;
    if (told.is_partial) {
      const std::int64_t revision = std::max({told.persisted_revision, told.answer.revision, std::int64_t{0}});
      return {Told::partial, tells_revision ? revision : 0, false, {}, std::move(told.answer.member)};
    }
    if (!told.refusal.empty()) {
      const bool is_future = told.refusal.contains("future rev");
      if (!is_future && !told.refusal.contains("has been compacted"))
        cursor_.fail(told.place, fmt::format("expected a \"ClientError\" about a compacted or future revision, got "
                                             "\"{}\"; other errors belong in \"Error\"",
                                             told.refusal));
      if (request.kind != Kind::compact && request.revision == 0)
        cursor_.fail(told.place, R"(a "ClientError" refers to a revision, but this request has none)");
      return {is_future ? Told::future : Told::compacted, 0, false, {}, std::move(told.answer.member)};
    }
    const bool lacks_body = request.kind == Kind::range ? !told.range : request.kind == Kind::txn && !told.has_txn;
    if (lacks_body || (tells_revision && told.answer.revision < 1))
      cursor_.fail(told.place,
                   fmt::format(R"(the response to a {} needs an "Error" or a "{}"{})", type_of(request),
                               lacks_body ? etcd_bodies[static_cast<std::size_t>(request.kind)] : "Revision",
                               lacks_body ? "" : " of 1 or more"));
    etcd::Answer answer = std::move(told.answer);
    answer.kind = Told::whole;
    if (!tells_revision) answer.revision = 0;
    if (request.kind == Kind::txn) return answer;
    answer.failed = false;
    answer.results.clear();
    if (request.kind == Kind::range && told.range) answer.results.push_back(*std::move(told.range));
    return answer;
  }

  etcd::Result result() {
    etcd::Result own;
    object({"KVs", "Count", "Deleted"}, [&](std::string_view name) {
      if (name == "KVs") list([&] { own.found.push_back(key_value()); });
      if (name == "Count") own.count = number();
      if (name == "Deleted") own.deleted = number();
    });
    return own;
  }
  etcd::KeyValue key_value() {
    etcd::KeyValue own;
    std::string name_of_key;
    object({"Key", "Value", "ModRevision", "Version"}, [&](std::string_view name) {
      if (name == "Key") name_of_key = text();
      if (name == "Value") own.value = value();
      if (name == "ModRevision") own.modified = count();
      if (name == "Version") own.version = count();
    });
    own.key = key(name_of_key);
    if (own.value == history::Values::nil) own.value = all_.record_.values.text("");
    return own;
  }
  history::ValueId value() {
    std::string plain;
    std::int64_t hash = 0;
    object({"Value", "Hash"}, [&](std::string_view name) {
      if (name == "Value") plain = text();
      if (name == "Hash") hash = count();
    });
    if (plain.size() >= hashed_from) hash = hash_of_value(plain);
    history::Values& values = all_.record_.values;
    return hash == 0 ? values.text(plain) : values.word(fmt::format("#{}", hash));
  }

  /// Calls member(name), which must read the value, for each of `names` that is present and not null.
  template <class Member>
  void object(EtcdNames names, Member&& member) {
    if (cursor_.peek() != '{') cursor_.fail_expected(fmt::format("an object with {}", fmt::join(names, ", ")));
    json_.members([&](const std::string& name, Place place) {
      const auto known = std::ranges::find(names, name);
      if (cursor_.peek() == 'n')
        static_cast<void>(json_.value());
      else if (known != names.end())
        member(*known);
      else
        stranger(name, place, names);
    });
  }
  template <class Element>
  void list(Element&& element) {
    if (cursor_.peek() != '[') cursor_.fail_expected("a list, or null");
    json_.elements(element);
  }

  /// Handles an unknown member, which newer tests may write. In a request it may change the meaning, unless it has Go's
  /// zero value.
  void stranger(const std::string& name, Place place, EtcdNames names) {
    const history::ValueId own = json_.value();
    const bool is_zero = own == history::Values::no || own == history::Values::empty_list ||
                         own == unused_.integer(0) || own == unused_.text("") || own == unused_.map_of({});
    if (!is_zero) {
      const std::string meant = did_you_mean(name, std::vector<std::string>(names.begin(), names.end()));
      if (!meant.empty()) cursor_.fail(place, fmt::format("unknown member \"{}\"{}", name, meant));
      if (is_asked_)
        cursor_.fail(
            place, fmt::format("unknown member \"{}\", which may change the meaning of the request; known members: {}",
                               name, fmt::join(names, ", ")));
    }
    if (std::ranges::find(all_.passed_over_, name) == all_.passed_over_.end()) all_.passed_over_.push_back(name);
  }

  std::size_t one_of(EtcdNames names, std::string_view what) {
    const Place place = cursor_.place();
    const std::string given = text();
    const auto at = std::ranges::find(names, given);
    if (at != names.end()) return static_cast<std::size_t>(at - names.begin());
    cursor_.fail(place, fmt::format("unknown {} \"{}\"{}; expected one of: {}", what, given,
                                    did_you_mean(given, std::vector<std::string>(names.begin(), names.end())),
                                    fmt::join(names, ", ")));
  }
  std::string text() {
    if (cursor_.peek() != '"') cursor_.fail_expected("a quoted string");
    return json_.text();
  }
  bool flag() {
    const bool is_true = cursor_.rest().starts_with("true");
    if (!is_true && !cursor_.rest().starts_with("false")) cursor_.fail_expected("true or false");
    cursor_.take_while(sim::is_letter);
    return is_true;
  }
  std::int64_t number() {
    const Cursor before = cursor_;
    const auto whole = sim::number_in<std::int64_t>(
        cursor_.take_while([](char c) { return sim::is_digit(c) || c == '-' || c == '.' || c == 'e'; }));
    if (!whole) before.fail_expected("a 64-bit integer");
    return *whole;
  }
  /// Reads a revision or a version.
  std::int64_t count(std::int64_t least = 0) {
    const Place place = cursor_.place();
    const std::int64_t own = number();
    if (own < least || own > greatest_count)
      cursor_.fail(place, fmt::format("expected a number from {} to {}, got {}", least, greatest_count, own));
    return own;
  }

  etcd::Key bound(const std::string& name) {
    return all_.keys_.try_emplace(name, static_cast<etcd::Key>(all_.keys_.size())).first->second;
  }
  etcd::Key key(const std::string& name) {
    const etcd::Key own = bound(name);
    if (own >= all_.is_closed_.size()) all_.is_closed_.resize(all_.keys_.size(), false);
    if (!all_.is_closed_[own]) bound(name + '\0');
    all_.is_closed_[own] = true;
    return own;
  }
  std::uint32_t client_of(const std::string& name) {
    const auto [at, is_new] = all_.clients_.try_emplace(name, static_cast<std::uint32_t>(all_.clients_.size()));
    if (is_new) all_.record_.clients.push_back(name);
    return at->second;
  }

  EtcdReader& all_;
  const std::string& client_;
  Cursor cursor_;
  history::Values unused_;  // for ignored values
  JsonValues json_;
  bool is_asked_ = false;  // true while reading a request
};

bool is_etcd_record(std::string_view text) {
  const std::string_view head = text.substr(0, 4096);
  const auto has_member = [&](std::string_view name) {
    const std::size_t at = head.find(fmt::format("\"{}\"", name));
    const std::size_t next = at == std::string_view::npos ? at : head.find_first_not_of(" \t\n", at + name.size() + 2);
    return next != std::string_view::npos && head[next] == ':';
  };
  return has_member("Input") && has_member("Type") && std::ranges::any_of(etcd_bodies, has_member);
}

void EtcdReader::read(const std::string& file, std::string_view text, const std::string& client) {
  record_.files.push_back(file);
  File(*this, file, text, client).read();
}

etcd::Record EtcdReader::take() {
  std::vector<etcd::Key> sorted(keys_.size());
  for (const auto& [name, key] : keys_) {
    sorted[key] = static_cast<etcd::Key>(record_.keys.size());
    record_.keys.push_back(name);
  }
  const auto renumber = [&](etcd::Key& key) {
    key = key == past_all_keys ? static_cast<etcd::Key>(sorted.size()) : sorted[key];
  };
  for (etcd::Request& request : record_.requests) {
    for (etcd::Condition& each : request.conditions) renumber(each.key);
    for (std::vector<etcd::Action>* branch : {&request.on_success, &request.on_failure})
      for (etcd::Action& each : *branch) {
        renumber(each.key);
        if (each.kind == etcd::Action::Kind::range) renumber(each.end);
      }
    for (etcd::Result& result : request.answer.results)
      for (etcd::KeyValue& each : result.found) renumber(each.key);
  }
  std::ranges::stable_sort(record_.requests, {}, &etcd::Request::called);
  return std::move(record_);
}

}  // namespace orrery::tools
