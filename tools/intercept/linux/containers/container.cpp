// An image without a shell can run only command lines that are plain words.
#include "tools/intercept/linux/containers/container.hpp"

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/input/shell_words.hpp"

namespace orrery::programs {

std::vector<std::string> arguments_for_line(const Container& container, const std::string& line) {
  if (container.has_shell) return {"/bin/sh", "-c", line};
  try {
    std::vector<std::string> words = tools::words_in(line);
    if (words.size() > 1 && words.front() == "exec") words.erase(words.begin());
    if (words.empty()) throw tools::BadText("the command is empty");
    return words;
  } catch (const tools::BadText& bad) {
    throw tools::BadInput(fmt::format("cannot run `{}` in an image that has no /bin/sh: {}", line, bad.what()));
  }
}

}  // namespace orrery::programs
