// /usr/lib/libvoidstar.so, the library through which Antithesis' SDKs report assertions and draw random numbers.
#pragma once

#include <string>
#include <string_view>

namespace orrery::programs {

inline constexpr std::string_view voidstar_path = "/usr/lib/libvoidstar.so";
/// The library passes each message to write() with this descriptor, which is beyond any that a process can have.
inline constexpr int voidstar_descriptor = 0x7fff'5d4b;

/// The content of the shared object.
[[nodiscard]] const std::string& voidstar_library();

}  // namespace orrery::programs
