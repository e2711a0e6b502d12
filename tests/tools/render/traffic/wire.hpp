// Builds protocol messages and the traces of unmodified binaries by hand.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/trace/record.hpp"

namespace orrery::traffic::tests {

inline constexpr trace::TraceTime ms = 1'000'000;

inline std::string resp_command(std::initializer_list<std::string_view> words) {
  std::string bytes = fmt::format("*{}\r\n", words.size());
  for (const std::string_view word : words) bytes += fmt::format("${}\r\n{}\r\n", word.size(), word);
  return bytes;
}

inline std::string http_post(std::string_view path, std::string_view body = "") {
  return fmt::format("POST {} HTTP/1.1\r\nContent-Length: {}\r\n\r\n{}", path, body.size(), body);
}

inline std::string http_reply(int status, std::string_view body = "") {
  return fmt::format("HTTP/1.1 {} X\r\ncontent-length: {}\r\n\r\n{}", status, body.size(), body);
}

/// A run of the nodes `client`, `api` and `db`. Records may be added in any order.
class HandmadeRun {
 public:
  static constexpr std::size_t client = 0;
  static constexpr std::size_t api = 1;
  static constexpr std::size_t db = 2;

  struct Connection {
    std::size_t client = 0;
    std::size_t server = 0;
    std::uint64_t number = 0;
  };

  /// Sends a segment with these fields. It arrives 1 ms later, unless `lost` says why it does not.
  void segment(trace::TraceTime at, const Connection& on, bool by_client, nlohmann::json fields,
               const std::string& lost = "") {
    fields["number"] = on.number;
    fields["by_opener"] = by_client;
    const std::size_t from = by_client ? on.client : on.server;
    const std::size_t to = by_client ? on.server : on.client;
    add(at, from, trace::Sent{++packets_, to, "Segment", "segment", trace::JsonText(fields.dump()), {}});
    if (lost.empty())
      add(at + ms, to, trace::Delivered{packets_, from});
    else
      add(at + ms, to, trace::Lost{packets_, trace::LossPlace::cut, lost});
  }

  /// Sends the next bytes of a stream. If they are lost, the next call retransmits from the same place.
  void data(trace::TraceTime at, const Connection& on, bool by_client, const std::string& bytes,
            const std::string& lost = "") {
    std::uint64_t& sent = sent_[{on.client, on.server, on.number, by_client}];
    segment(at, on, by_client, {{"kind", "data"}, {"first", sent}, {"bytes", bytes}}, lost);
    if (lost.empty()) sent += bytes.size();
  }

  void close(trace::TraceTime at, const Connection& on, bool by_client) {
    const std::uint64_t sent = sent_[{on.client, on.server, on.number, by_client}];
    segment(at, on, by_client, {{"kind", "data"}, {"first", sent}, {"ends", true}});
  }

  void print(trace::TraceTime at, std::size_t node, const std::string& line) {
    add(at, node, trace::FactObserved{"Printed", "", trace::JsonText(nlohmann::json{{"line", line}}.dump())});
  }

  void pause(trace::TraceTime from, trace::TraceTime to, std::size_t node) {
    const std::string label = "pause " + header_.nodes[node].name;
    add(from, node, trace::FaultPhase{"p", "pause", label, "", true, {node}, {}});
    add(from, node, trace::StatusChanged{trace::NodeStatus::paused, ""});
    add(to, node, trace::StatusChanged{trace::NodeStatus::up, "resume"});
    add(to, node, trace::FaultPhase{"p", "pause", label, "", false, {node}, {}});
  }

  void violate(trace::TraceTime at, const std::string& property, const std::string& evidence) {
    add(at, client, trace::ClaimViolated{property, evidence});
  }

  /// Records at the same time belong to one event.
  [[nodiscard]] trace::TraceFile trace() const {
    trace::TraceFile file{header_, records_, {}};
    std::ranges::stable_sort(file.records, {}, &trace::TraceRecord::time);
    for (std::size_t i = 1; i < file.records.size(); ++i)
      file.records[i].event = file.records[i - 1].event + (file.records[i].time > file.records[i - 1].time ? 1 : 0);
    return file;
  }

 private:
  template <class What>
  void add(trace::TraceTime at, std::size_t node, What what) {
    records_.push_back({0, at, node, {}, std::move(what)});
  }

  static trace::TraceHeader make_header() {
    trace::TraceHeader header;
    header.scenario = "handmade";
    header.nodes = {{"client", "server"}, {"api", "server"}, {"db", "server"}};
    header.messages = {{"Segment", 0, false}, {"Datagram", 1, false}};
    return header;
  }

  trace::TraceHeader header_ = make_header();
  std::vector<trace::TraceRecord> records_;
  std::map<std::tuple<std::size_t, std::size_t, std::uint64_t, bool>, std::uint64_t> sent_;
  std::uint64_t packets_ = 0;
};

}  // namespace orrery::traffic::tests
