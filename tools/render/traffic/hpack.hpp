// Decompresses the headers of HTTP/2 (HPACK, RFC 7541). The work is done by libnghttp2. In WebAssembly, which lacks it,
// no header block can be decoded.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace orrery::traffic {

using Headers = std::map<std::string, std::string>;

/// Takes the header blocks of one direction of a connection, in order. Returns nothing if a block cannot be decoded,
/// and for all blocks after that.
using HeaderInflater = std::function<std::optional<Headers>(std::string_view block)>;

[[nodiscard]] HeaderInflater header_inflater();

}  // namespace orrery::traffic
