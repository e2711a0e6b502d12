// Writes the page of a reference model: its source files, without includes, pragmas and namespace lines.
#include <algorithm>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "tools/base/console/encodings.hpp"
#include "tools/render/html/html.hpp"
#include "tools/teach/pages/site_pages.hpp"
#include "tools/teach/pages/site_parts.hpp"

namespace orrery::tools {
namespace {

bool is_for_the_compiler(std::string_view line) {
  return line.starts_with("#include") || line.starts_with("#pragma") || line.starts_with("namespace") ||
         line.starts_with("}  // namespace");
}

/// Comments, which say what the code is for, stand out.
std::string listing_of(std::string_view text) {
  std::string html;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (is_for_the_compiler(line) || (line.empty() && html.ends_with("\n\n"))) continue;
    const std::size_t comment = std::min(line.find("//"), line.size());
    html += escape_xml(line.substr(0, comment));
    if (comment < line.size()) html += fmt::format("<b>{}</b>", escape_xml(line.substr(comment)));
    html += '\n';
  }
  return html;
}

}  // namespace

std::string page_of_reference(const Reference& reference) { return fmt::format("reference-{}.html", reference.name); }

std::string reference_page(const Reference& reference) {
  std::string main;
  for (const auto& [name, text] : reference.files)
    main +=
        fmt::format("<h2>{}</h2>\n<pre style=\"font-size: 0.72rem\">{}</pre>\n", escape_xml(name), listing_of(text));
  return site_page(
      reference.title, "",
      fmt::format("<h1>{}</h1>\n<p>This reference model is a second implementation of the algorithm, written to be "
                  "easy to read rather than fast. Every step of the real code is checked against it.</p>\n",
                  escape_xml(reference.title)),
      main);
}

}  // namespace orrery::tools
