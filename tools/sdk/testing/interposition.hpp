// Orrery's library defines some functions of the C library, and the dynamic linker prefers those definitions. Inside a
// node they are simulated or refused (c_library.cpp, waits.cpp, file_changes.cpp). Everywhere else they call the real
// function.
#pragma once

namespace orrery::detail {

/// The function that Orrery's own definition of `name` hides. Ends the program if there is none.
[[nodiscard]] void* real_function_address(const char* name) noexcept;

/// Whether the code at this return address read the clock for a node. Memory allocators read it for themselves.
[[nodiscard]] bool reads_clock_for_node(const void* caller) noexcept;

/// Makes calls as a node would, and throws BadInput unless Orrery's definitions receive them.
void require_interposition();

/// Defined beside the replacements, so that a static link includes them.
void link_c_library() noexcept;

}  // namespace orrery::detail
