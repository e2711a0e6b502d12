// The three palettes, spelled out: a theme is data, and changing one moves nothing on the page. A family of messages
// has the same arrow head in all of them.
#include "tools/render/diagrams/output/theme.hpp"

#include <fmt/format.h>

namespace orrery::diagrams {
namespace {

Theme light() {
  Theme t;
  t.background = "#FFFFFF", t.ink = "#1F2933", t.muted = "#6B7785", t.grid = "#E4E7EB";
  t.header_fill = "#F5F7FA", t.header_stroke = "#7B8794";
  t.cut = "#7C5CBF", t.cut_text = "#5E3FA3";
  t.down_stroke = "#7B8794", t.paused_fill = "#FFFFFFB0", t.paused_stroke = "#8A94A0";
  t.fact = "#00704F", t.operation = "#3E4C59";
  t.violation = "#C8102E", t.violation_fill = "#FFF0F1", t.violation_text = "#FFFFFF";
  t.roles = {{{"#8C9BAB", "#8C9BAB", 0, 5, "#7A8896", "#FFFFFF"},
              {"#E6A400", "#E6A400", 0, 9, "#E6A400", "#1F2933"},
              {"#009E73", "#009E73", 0, 10, "#00835F", "#FFFFFF"},
              {"#5B7FA6", "#5B7FA6", 0, 7, "#4F7196", "#FFFFFF"}}};
  t.families = {{{"#B07800", "#855B00", "onormal"},
                 {"#0072B2", "#005F96", "normal"},
                 {"#9B3F7C", "#85316A", "vee"},
                 {"#4B5C6B", "#3E4C59", "diamond"},
                 {"#7A5C1E", "#674D17", "odiamond"},
                 {"#12807A", "#0C6A65", "dot"}}};
  t.owners = {{{"#0072B2", "#005F96"},
               {"#E69F00", "#8F6300"},
               {"#CC79A7", "#A14E7C"},
               {"#009E73", "#00704F"},
               {"#7C5CBF", "#5E3FA3"},
               {"#7A5C1E", "#674D17"},
               {"#94A3B0", "#5F6E7A"},
               {"#D55E00", "#B34F00"},
               {"#D8C93A", "#7A6F00"},
               {"#56B4E9", "#1F6E9E"},
               {"#66B8B2", "#2E8680"},
               {"#3E4C59", "#2B3640"}}};
  return t;
}

Theme dark() {
  Theme t = light();
  t.background = "#14181D", t.ink = "#E6EBF0", t.muted = "#9AA7B4", t.grid = "#2A323B";
  t.header_fill = "#1F262E", t.header_stroke = "#6B7785";
  t.cut = "#A68CE0", t.cut_text = "#C3B0EE";
  t.down_stroke = "#9AA7B4", t.paused_fill = "#14181DB0", t.paused_stroke = "#9AA7B4";
  t.fact = "#3FD0A2", t.operation = "#C5CED6";
  t.violation = "#FF4D67", t.violation_fill = "#3A161C", t.violation_text = "#14181D";
  t.roles = {{{"#7A8896", "#7A8896", 0, 5, "#5C6975", "#FFFFFF"},
              {"#E6A400", "#E6A400", 0, 9, "#E6A400", "#14181D"},
              {"#14B58A", "#14B58A", 0, 10, "#14B58A", "#14181D"},
              {"#7FA3CC", "#7FA3CC", 0, 7, "#7FA3CC", "#14181D"}}};
  t.families = {{{"#F07A28", "#F79A5B", "onormal"},
                 {"#3AA0E0", "#6CBBEE", "normal"},
                 {"#D06BAE", "#DE8FC3", "vee"},
                 {"#A7B4C0", "#BAC5CF", "diamond"},
                 {"#C29A4A", "#D2B06B", "odiamond"},
                 {"#35B8B0", "#62CCC5", "dot"}}};
  t.owners = {{{"#3AA0E0", "#6CBBEE"},
               {"#E6A400", "#E6B84D"},
               {"#D88BB6", "#E3A6CC"},
               {"#14B58A", "#3FD0A2"},
               {"#A68CE0", "#C3B0EE"},
               {"#C29A4A", "#D2B06B"},
               {"#73818E", "#A7B4C0"},
               {"#F07A28", "#F79A5B"},
               {"#F0E442", "#F0E442"},
               {"#8CC8EA", "#8CC8EA"},
               {"#8AD5CF", "#8AD5CF"},
               {"#BAC5CF", "#BAC5CF"}}};
  return t;
}

Theme print() {
  Theme t = light();
  t.background = "#FFFFFF", t.ink = "#000000", t.muted = "#555555", t.grid = "#DDDDDD";
  t.header_fill = "#FFFFFF", t.header_stroke = "#000000";
  t.cut = "#000000", t.cut_text = "#000000";
  t.down_stroke = "#333333", t.paused_fill = "#FFFFFFB0", t.paused_stroke = "#555555";
  t.fact = "#000000", t.operation = "#222222";
  t.violation = "#000000", t.violation_fill = "#FFFFFF", t.violation_text = "#FFFFFF";
  t.roles = {{{"#AAAAAA", "#AAAAAA", 0, 4, "#E6E6E6", "#222222"},
              {"#FFFFFF", "#000000", 1.4, 9, "#8A8A8A", "#000000"},
              {"#000000", "#000000", 0, 10, "#000000", "#FFFFFF"},
              {"#777777", "#777777", 0, 7, "#777777", "#FFFFFF"}}};
  t.families = {{{"#000000", "#000000", "onormal"},
                 {"#000000", "#000000", "normal"},
                 {"#333333", "#222222", "vee"},
                 {"#333333", "#222222", "diamond"},
                 {"#333333", "#222222", "odiamond"},
                 {"#333333", "#222222", "dot"}}};
  t.owners = {{{"#3A3A3A", "#000000"},
               {"#A8A8A8", "#000000"},
               {"#6A6A6A", "#000000"},
               {"#D4D4D4", "#000000"},
               {"#222222", "#000000"},
               {"#909090", "#000000"},
               {"#C0C0C0", "#000000"},
               {"#525252", "#000000"},
               {"#E2E2E2", "#000000"},
               {"#7C7C7C", "#000000"},
               {"#B4B4B4", "#000000"},
               {"#000000", "#000000"}}};
  return t;
}

}  // namespace

const Theme& theme(ThemeName name) {
  static const Theme kLight = light();
  static const Theme kDark = dark();
  static const Theme kPrint = print();
  switch (name) {
    case ThemeName::dark:
      return kDark;
    case ThemeName::print:
      return kPrint;
    case ThemeName::light:
      break;
  }
  return kLight;
}

Color mixed_with_page(const Color& color, std::size_t percent, const Theme& theme) {
  Color mixed = "#";
  for (const std::size_t at : {1U, 3U, 5U}) {
    const auto channel = [&](const Color& of) { return std::stoul(of.substr(at, 2), nullptr, 16); };
    mixed += fmt::format("{:02X}", (channel(color) * percent + channel(theme.background) * (100 - percent)) / 100);
  }
  return mixed;
}

const Color& readable_on(const Color& fill, const Theme& theme) {
  const auto part = [&](std::size_t at) { return std::stoi(fill.substr(at, 2), nullptr, 16); };
  const auto brightness = [&] { return part(1) * 299 + part(3) * 587 + part(5) * 114; };
  const bool dark_page = theme.background.substr(0, 2) == "#0" || theme.background.substr(0, 2) == "#1";
  return (dark_page ? brightness() < 115'000 : brightness() > 150'000) ? theme.ink : theme.background;
}

}  // namespace orrery::diagrams
