// Pages: plain HTML and CSS that work from a folder, without a network and without a script. Dark where the reader's
// system is, readable on paper.
#pragma once

#include <string>
#include <string_view>

namespace orrery::tools {

/// A picture's description as the value of `alt`: the first thousand bytes of it, to the end of a part; nobody listens
/// to more, and a long run has megabytes.
[[nodiscard]] std::string alt_html(std::string_view alt);

/// A whole page around `body`, which is HTML. `title` is text. `style`: further rules after those of every page.
[[nodiscard]] std::string html_page(std::string_view title, const std::string& body, std::string_view style = {});

/// What stands in the place of a picture that is not there: `alt`, its description in words.
[[nodiscard]] std::string undrawn_figure(std::string_view alt);

/// Bytes as the address of a picture or a file that is part of its page. `type`: `image/svg+xml`.
[[nodiscard]] std::string data_uri(std::string_view type, std::string_view bytes);

}  // namespace orrery::tools
