// Recognizes trace files by their first bytes, and reads them in chunks, because a long run writes gigabytes.
#pragma once

#include <string>

#include "sim/trace/record.hpp"

namespace orrery::tools {

/// Whether the file begins like a trace, with a key that scenarios never have.
[[nodiscard]] bool is_trace(const std::string& path);

/// Reads a trace in any encoding that plain_text.hpp supports. An uncompressed trace that is truncated is read up to
/// its last complete record. Throws trace::TraceError, with line 0 if the file cannot be read.
[[nodiscard]] trace::TraceFile read_trace_file(const std::string& path);

}  // namespace orrery::tools
