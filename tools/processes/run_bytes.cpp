// Both processes are one program, so a number is its bytes. A text that lives as long as the program of the child does
// not live in this one: here it is kept for good, each once. Every member is named here: a new one does not compile
// until it is, too.
#include "tools/processes/run_bytes.hpp"

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

namespace orrery::tools {
namespace {

auto parts(ClaimInfo& x) {
  auto& [name, kind, about, within, needs, early, reached_by, title] = x;
  return std::tie(name, kind, about, within, needs, early, reached_by, title);
}
auto parts(sim::ClaimReport& x) {
  auto& [info, checks, ignored, holds, broken] = x;
  return std::tie(info, checks, ignored, holds, broken);
}
auto parts(sim::Violation& x) {
  auto& [claim, node, at, event, evidence, shown] = x;
  return std::tie(claim, node, at, event, evidence, shown);
}
auto parts(sim::FaultReport& x) {
  auto& [id, fired, skipped, must_fire, recurs, over_all_runs, started, counted_before] = x;
  return std::tie(id, fired, skipped, must_fire, recurs, over_all_runs, started, counted_before);
}
auto parts(sim::ExpectationReport& x) {
  auto& [what, expected, actual, ok, published, source, advice] = x;
  return std::tie(what, expected, actual, ok, published, source, advice);
}
auto parts(sim::Measurement& x) {
  auto& [kind, unit, by_node, occurrences] = x;
  return std::tie(kind, unit, by_node, occurrences);
}
auto parts(sim::QuestionReport& x) {
  auto& [question, options, right, explain, asked, judged] = x;
  return std::tie(question, options, right, explain, asked, judged);
}
auto parts(sim::RunResult& x) {
  auto& [seed, outcome, as_expected, violation, failure, claims, faults, expectations, statistics, measurements,
         operations, questions, events, simulated, digest, cut_short, interrupted, delivered, observed] = x;
  return std::tie(seed, outcome, as_expected, violation, failure, claims, faults, expectations, statistics,
                  measurements, operations, questions, events, simulated, digest, cut_short, interrupted, delivered,
                  observed);
}
auto parts(sim::Attempted& x) {
  auto& [result, pct, features] = x;
  return std::tie(result, pct, features);
}

template <class T>
concept HasParts = requires(T& value) {
  parts(value);
};

class Writer {
 public:
  std::string take() { return std::move(bytes_); }

  template <HasParts T>
  void put(T& value) {
    std::apply([this](auto&... each) { (this->put(each), ...); }, parts(value));
  }
  template <class T>
  requires(std::is_trivially_copyable_v<T> && !HasParts<T>) void put(T& value) {
    bytes_.append(reinterpret_cast<const char*>(&value), sizeof value);
  }
  void put(std::string_view& text) { put_text(text); }
  void put(std::string& text) { put_text(text); }
  template <class T>
  void put(std::vector<T>& values) {
    put_size(values.size());
    for (T& each : values) put(each);
  }
  template <class T>
  requires(!std::is_trivially_copyable_v<T>) void put(std::optional<T>& value) {
    put_size(value ? 1 : 0);
    if (value) put(*value);
  }
  template <class Value>
  void put(std::map<std::string, Value>& values) {
    put_size(values.size());
    for (auto& [name, value] : values) {
      put_text(name);
      put(value);
    }
  }

 private:
  void put_size(std::uint64_t size) { put(size); }
  void put_text(std::string_view text) {
    put_size(text.size());
    bytes_.append(text);
  }

  std::string bytes_;
};

class Reader {
 public:
  explicit Reader(std::string_view bytes) : bytes_(bytes) {}

  template <HasParts T>
  void take(T& value) {
    std::apply([this](auto&... each) { (this->take(each), ...); }, parts(value));
  }
  template <class T>
  requires(std::is_trivially_copyable_v<T> && !HasParts<T>) void take(T& value) {
    std::memcpy(&value, next(sizeof value).data(), sizeof value);
  }
  void take(std::string_view& text) {
    static std::set<std::string, std::less<>> kept;
    text = *kept.emplace(next(size())).first;
  }
  void take(std::string& text) { text = next(size()); }
  template <class T>
  void take(std::vector<T>& values) {
    values.resize(size());
    for (T& each : values) take(each);
  }
  template <class T>
  requires(!std::is_trivially_copyable_v<T>) void take(std::optional<T>& value) {
    if (size() != 0) take(value.emplace());
  }
  template <class Value>
  void take(std::map<std::string, Value>& values) {
    for (std::uint64_t left = size(); left > 0; --left) {
      std::string name;
      take(name);
      take(values[std::move(name)]);
    }
  }

 private:
  std::uint64_t size() {
    std::uint64_t size = 0;
    take(size);
    return size;
  }
  std::string_view next(std::uint64_t count) {
    const std::string_view part = bytes_.substr(0, count);
    bytes_.remove_prefix(count);
    return part;
  }

  std::string_view bytes_;
};

}  // namespace

std::string bytes_of(sim::Attempted made) {
  Writer writer;
  writer.put(made);
  return writer.take();
}

sim::Attempted made_from(std::string_view bytes) {
  Reader reader(bytes);
  sim::Attempted made;
  reader.take(made);
  return made;
}

}  // namespace orrery::tools
