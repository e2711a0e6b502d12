// Renders DOT text to an image file. This is the only part of the diagram code that runs programs: Graphviz's `neato`
// and `dot`, and Poppler's `pdfunite`.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "tools/base/console/failure.hpp"
#include "tools/render/diagrams/output/figure.hpp"

namespace orrery::diagrams {

// The diagram could not be written; what() says why and, if a program is missing, which package has it.
class RenderError : public tools::BadInput {
 public:
  using BadInput::BadInput;
};

// Graphviz ran but rejected this diagram. Other diagrams can still be drawn.
class RefusedDiagram : public RenderError {
 public:
  RefusedDiagram(const std::string& path, const std::string& reason)
      : RenderError(path + ": " + reason), reason_(reason) {}
  [[nodiscard]] const std::string& reason() const { return reason_; }

 private:
  std::string reason_;
};

// Throws RenderError if the path's extension is not a format that render() supports.
void check_ending(const std::string& path);

// The bytes that render() would write to `path`. Throws as render() does, except for disk errors.
[[nodiscard]] std::string drawn(const Figure& figure, const std::string& path);

// The output of `dot -Tplain` for the graphs in this DOT text. Throws RenderError if dot is missing or fails.
[[nodiscard]] std::string plain_layout(const std::string& graphs);

// A diagram to be rendered as SVG.
struct WantedSvg {
  std::string dot, alt;
  std::string path;  // for errors
};

// The result of drawn() for each diagram, from a single Graphviz process, since startup dominates its time. Throws as
// drawn() does if any of them is rejected.
[[nodiscard]] std::vector<std::string> drawn_together(const std::vector<WantedSvg>& pictures);

// Writes the diagram to `path`, in the format of its extension: .svg, .png or .pdf rendered by `neato -n2`, or .dot as
// is. The write is atomic: a temporary file is renamed into place. Throws RenderError for an unknown extension, a
// missing neato or an unwritable directory, and RefusedDiagram if Graphviz reports an error on stderr (it may exit with
// 0 even though the diagram is incomplete).
void render(const std::string& dot, const std::string& path);

// The same for a figure. An .svg also gets its text description, for screen readers.
void render(const Figure& figure, const std::string& path);

struct CombineOptions {
  bool animated = false;  // the figures are steps of one diagram, so an .svg shows them in turn
  // If set, a failure to write the combined file is reported here instead of thrown.
  std::function<void(const std::string& message)> warn{};
};

// Writes the figures to `path`: as the pages of a PDF, or combined into one image (combine.hpp). If there are several,
// each also gets its own file, FILE-1.ENDING and so on. Returns the paths written. Throws as render() does.
std::vector<std::string> render_all(const std::vector<Figure>& figures, const std::string& path,
                                    const CombineOptions& options = {});

// Where the figures of render_all() go.
[[nodiscard]] std::vector<std::string> page_paths(const std::string& path, std::size_t pages);

}  // namespace orrery::diagrams
