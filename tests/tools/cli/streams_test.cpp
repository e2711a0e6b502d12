// Tests I/O on special files: pipes are read like regular files, and write errors give the path and the cause.
#include <array>
#include <filesystem>
#include <new>
#include <streambuf>
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/output/output_file.hpp"

namespace orrery::tools::streams_test {
namespace {

bool has(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

/// Like a shell's `<(...)`: the path of a pipe that has been written to.
class Pipe {
 public:
  explicit Pipe(std::string_view text) {
    REQUIRE(pipe(ends_.data()) == 0);
    REQUIRE(write(ends_[1], text.data(), text.size()) == static_cast<ssize_t>(text.size()));
    close(ends_[1]);
  }
  Pipe(const Pipe&) = delete;
  Pipe& operator=(const Pipe&) = delete;
  ~Pipe() { close(ends_[0]); }
  [[nodiscard]] std::string path() const { return fmt::format("/dev/fd/{}", ends_[0]); }

 private:
  std::array<int, 2> ends_{};
};

std::string text_of(const std::string& file) { return read_file(file).value(); }

/// A stream that runs out of memory when written to.
class NoMemory : public std::streambuf {
  int overflow(int) override { throw std::bad_alloc(); }
};

}  // namespace

TEST_CASE("a pipe is read by every command that reads a file" * tier::components()) {
  const std::string trace = text_of("tests/data/people/whole.jsonl");
  const Folder folder;
  const Pipe drawn(trace);
  CHECK(orrery({"draw", drawn.path(), "-o", folder.at("a.dot")}).status == 0);
  CHECK(has(text_of(folder.at("a.dot")), "digraph"));
  const Pipe one(trace);
  const Pipe other(trace);
  CHECK(nlohmann::json::parse(orrery({"diff", one.path(), other.path(), "--json"}).out).at("differ") == false);
  const Pipe history(
      "{\"process\": 0, \"op\": \"write\", \"key\": \"x\", \"value\": 1, \"start\": 10, \"end\": 20}\n"
      "{\"process\": 1, \"op\": \"read\", \"key\": \"x\", \"result\": 1, \"start\": 30, \"end\": 40}\n");
  const Ran checked = orrery({"check", history.path(), "--json"});
  CHECK(nlohmann::json::parse(checked.out).at("results").at(0).at("linearizable") == true);
  for (const char* command : {"run", "validate", "show", "list"}) {
    CAPTURE(command);
    const Pipe scenario(echo_scenario);
    std::vector<std::string> words{command, scenario.path()};
    if (words[0] == "show") words.insert(words.end(), {"--at", "100ms"});
    if (words[0] == "list") words = {"list", "scenarios", scenario.path()};
    const Ran ran = orrery(words);
    CHECK_MESSAGE(ran.status == 0, ran.err);
  }
  const Pipe keys("user:1\nuser:2\n");
  const Pipe nodes("a\nb\n");
  CHECK(orrery({"hash", "--nodes", "@" + nodes.path(), "--keys", keys.path()}).out ==
        orrery({"hash", "--nodes", "a,b", "user:1", "user:2"}).out);
  const Pipe nothing("");
  CHECK(has(orrery({"run", nothing.path()}).err, "is an empty pipe"));
}

TEST_CASE("a full disk is reported with the file name" * tier::components()) {
  const Folder folder;
  const std::string scenario = folder.write("echo.json", echo_scenario);
  const auto full = [&](const std::string& name) {
    std::filesystem::create_symlink("/dev/full", folder.at(name));
    return folder.at(name);
  };
  for (std::vector<std::string> words : std::vector<std::vector<std::string>>{
           {"run", scenario, "--trace", full("t.jsonl")},
           {"run", "scenarios/raft/happy-election.json", "--history", full("h.jsonl")},
           {"run", scenario, "--junit", full("j.xml")},
           {"run", scenario, "--diagram", full("d.dot")},
           {"draw", scenario, "-o", full("x.dot")},
           {"draw", scenario, "--as", "mermaid", "-o", full("x.mmd")},
           {"fuzz", scenario, "--seeds", "2", "--jobs", "1", "--summary", full("s.md")}}) {
    const std::string file = words.back();
    CAPTURE(file);
    const Ran ran = orrery(std::move(words));
    CHECK(ran.status == 2);
    CHECK_MESSAGE(has(ran.err, "/dev/full: cannot be written: No space left on device"), ran.err);
  }
}

TEST_CASE("a failed write leaves the existing file intact") {
  const Folder folder;
  const std::string file = folder.write("a.txt", "before");
  {
    OutputFile pending(file, OutputKind::any);
    pending.write(std::string(1'000'000, 'x'));
  }
  CHECK(text_of(file) == "before");
  CHECK(folder.files() == 1);
  CHECK_THROWS_WITH(OutputFile(folder.at("no/such"), OutputKind::trace),
                    doctest::Contains("cannot be written: No such file or directory"));
}

TEST_CASE("the reader of a named pipe sees no EOF before the data") {
  const Folder folder;
  const std::string pipe = folder.at("pipe");
  REQUIRE(mkfifo(pipe.c_str(), 0600) == 0);
  const Descriptor reader(open(pipe.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC));
  REQUIRE(reader);
  pollfd end{reader.number(), POLLIN, 0};
  check_output(pipe, OutputKind::trace);
  CHECK(poll(&end, 1, 0) == 0);
  static_cast<void>(OutputFile(pipe, OutputKind::trace));
  CHECK(poll(&end, 1, 0) == 1);  // so would it have been told
  CHECK_THROWS_WITH(check_output(folder.at("no/such"), OutputKind::trace), doctest::Contains("cannot be written"));
}

TEST_CASE("running out of memory is not reported as an internal error") {
  const Folder folder;
  const std::string scenario = folder.write("echo.json", echo_scenario);
  std::istringstream in;
  std::ostringstream err;
  NoMemory none;
  std::ostream out(&none);
  out.exceptions(std::ios::badbit);
  Console console{in, out, err, {catalog().begin(), catalog().end()}};
  CHECK(run_program({"validate", "--json", scenario}, console) == 2);
  CHECK_MESSAGE(err.str().starts_with("orrery: not enough memory for "), err.str());
}

}  // namespace orrery::tools::streams_test
