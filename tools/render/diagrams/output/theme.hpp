// The palettes of the diagrams. Colours are those of Okabe and Ito, which colour-blind readers can tell apart, and
// shape always repeats colour: a role has a width, a reply is dashed, a loss has a cross. The print
// theme uses greys alone: fill, outline, arrow head and darkness carry what colour carries elsewhere.
#pragma once

#include <array>
#include <cstddef>
#include <string>
#include <string_view>

#include "tools/render/diagrams/scene/options.hpp"

namespace orrery::diagrams {

// A colour as Graphviz writes it: "#RRGGBB" or "#RRGGBBAA".
using Color = std::string;

[[nodiscard]] inline bool is_opaque(const Color& color) { return color.size() == std::string_view("#RRGGBB").size(); }

struct RoleLook {
  Color fill;
  Color stroke;
  double stroke_width = 0;
  double width = 6;  // of the lifeline, in points
  Color pill_fill;
  Color pill_text;
};

struct MessageLook {
  Color line;
  Color text;
  std::string head = "normal";  // a Graphviz arrow shape
};

// What belongs to one of many nodes.
struct OwnerLook {
  Color fill;  // opaque
  Color text;
};

struct Theme {
  Color background, ink, muted, grid;
  Color header_fill, header_stroke;
  Color cut, cut_text;
  Color down_stroke, paused_fill, paused_stroke;
  Color fact, operation;
  Color violation, violation_fill, violation_text;
  std::array<RoleLook, 4> roles;                       // in the order of RoleStyle
  std::array<MessageLook, 6> families;
  std::array<OwnerLook, 12> owners;                    // neighbours in this list differ in darkness too

  [[nodiscard]] const RoleLook& role(RoleStyle style) const { return roles.at(static_cast<std::size_t>(style)); }
  [[nodiscard]] const MessageLook& message(std::size_t family) const { return families.at(family % families.size()); }
  [[nodiscard]] const OwnerLook& owner(std::size_t rank) const { return owners.at(rank % owners.size()); }
};

[[nodiscard]] const Theme& theme(ThemeName name);

// What can be read on a fill: the ink or the background of the page. REQUIRES: "#RRGGBB".
[[nodiscard]] const Color& readable_on(const Color& fill, const Theme& theme);

// The opaque color that results from laying so many percent of `color` over the page. REQUIRES: "#RRGGBB".
[[nodiscard]] Color mixed_with_page(const Color& color, std::size_t percent, const Theme& theme);

}  // namespace orrery::diagrams
