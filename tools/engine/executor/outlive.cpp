// The child's console forwards its output to the parent's console.
#include "tools/engine/executor/outlive.hpp"

#include <algorithm>
#include <charconv>
#include <csignal>
#include <optional>
#include <ostream>
#include <streambuf>
#include <string_view>

#include <fmt/format.h>
#include <sys/wait.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/engine/executor/last_words.hpp"
#include "tools/engine/executor/lost_run.hpp"
#include "tools/engine/executor/supervision.hpp"

namespace orrery::tools {
namespace {

enum TextPiece : char { out_piece = 'o', err_piece = 'e', status_piece = 's' };

class PassingOn final : public std::streambuf {
 public:
  PassingOn(Channel& to, char kind) : to_(to), kind_(kind) {}

 protected:
  int_type overflow(int_type c) override {
    const char one = traits_type::to_char_type(c);
    if (!traits_type::eq_int_type(c, traits_type::eof())) to_.send(kind_, {&one, 1});
    return traits_type::not_eof(c);
  }
  std::streamsize xsputn(const char* text, std::streamsize size) override {
    to_.send(kind_, {text, static_cast<std::size_t>(size)});
    return size;
  }
  int sync() override {
    to_.flush();
    return 0;
  }

 private:
  Channel& to_;
  char kind_;
};

}  // namespace

int outlive(Console& console, const sim::Plan& plan, const std::function<int(Console&)>& command) {
  const auto work = [&](Channel& done) {
    PassingOn out(done, out_piece);
    PassingOn err(done, err_piece);
    std::ostream results(&out);
    std::ostream words(&err);
    Console own{console.in,       results,           words,          console.systems, console.terminal, console.color,
                console.progress, console.verbosity, console.program};
    done.send(status_piece, fmt::format("{}", command(own)));
  };
  int status = as_expected;
  const auto take = [&](char kind, std::string_view bytes) {
    if (kind == status_piece)
      std::from_chars(bytes.data(), bytes.data() + bytes.size(), status);
    else
      (kind == out_piece ? console.out : console.err) << bytes << std::flush;
  };
  ProcessLimits limits;
  limits.forwards_signals = true;
  limits.on_output = [&console](std::string_view words) { console.err << words << std::flush; };
  const std::optional<Death> death = supervise(work, take, limits);
  if (!death) return status;
  const bool was_asked = std::any_of(ending_signals.begin(), ending_signals.end(), [&](int number) {
    return death->how == campaign::death_of(W_EXITCODE(0, number));
  });
  if (was_asked) return interrupted;
  const sim::RunResult lost = lost_run(plan, plan.seed, *death);
  console.out << fmt::format("{}: {}: {}\n", visible(label_of(plan)), name_of(lost.outcome), lost.failure);
  return finding;
}

}  // namespace orrery::tools
