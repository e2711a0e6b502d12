// Captures the packets of a run as a pcap file, for `orrery run --pcap`.
#pragma once

#include <optional>
#include <utility>

#include "tools/engine/executor/outputs.hpp"
#include "tools/render/traffic/pcap.hpp"

namespace orrery::tools {

/// Passes the bytes of the file to a sink, piece by piece, starting with the file's header.
class PcapCapture {
 public:
  explicit PcapCapture(LineSink sink) : sink_(std::move(sink)) { sink_(traffic::PcapEncoder::file_header()); }
  PcapCapture(const PcapCapture&) = delete;
  PcapCapture& operator=(const PcapCapture&) = delete;

  /// Give this to the executor.
  [[nodiscard]] Output& output() { return records_; }

 private:
  LineSink sink_;
  traffic::PcapEncoder encoder_;
  RecordOutput records_{[this](const trace::TraceRecord& record) {
    if (const std::optional<traffic::Packet> packet = traffic::packet_sent_in(record))
      sink_(encoder_.records_of(*packet));
  }};
};

}  // namespace orrery::tools
