// Tests the grader: its feedback and output formats, its sandbox, and its errors for bad input.
#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include <arpa/inet.h>
#include <doctest/doctest.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <poll.h>
#include <sys/socket.h>

#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"

namespace orrery::tools::grader_test {
namespace {

using Json = nlohmann::json;
using Words = std::vector<std::string>;

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

/// A lecturer's folder of Raft, and a student's beside it.
struct Class {
  Class() {
    // Nodes do not see the paths that this process has written as outputs, so the labs are moved.
    const Folder written;
    REQUIRE(orrery({"lab", "new", "raft", "--for", "lecturers", "-o", written.at("lab")}).status == 0);
    REQUIRE(orrery({"lab", "new", "raft", "-o", written.at("ann")}).status == 0);
    std::filesystem::rename(written.str(), folder.str());
  }
  /// Of the first stage.
  [[nodiscard]] Ran grade(const std::string& submission, const Words& more = {"--no-shrink"}) const {
    Words words{"lab", "grade", folder.at(submission), "--tests", folder.at("lab"), "--unconfined", "--stage", "1"};
    words.insert(words.end(), more.begin(), more.end());
    return orrery(words);
  }
  [[nodiscard]] Json grade_of_ann() const {
    return Json::parse(grade("ann", {"--no-shrink", "--json", "--seeds", "1"}).out).at("submissions").at(0);
  }
  /// Ann's node does this before all else.
  [[nodiscard]] Json failure_of(const std::string& python) const {
    folder.write("ann/node.py", python + "\n");
    return grade_of_ann().at("stages").at(0).at("failure");
  }
  Folder folder;
};

TEST_CASE("grader: a failure comes with its seed, a hint, a minimized run and a diagram" * tier::slow()) {
  NEEDS(need::seccomp());
  const Class course;
  const std::string mistake = "lab/mistakes/no-vote-for-itself";
  const Ran ran = course.grade(mistake, {"--shrink-time", "5s"});
  CHECK(ran.status == 1);
  for (const char* part :
       {"0 of 20 points", "raft.one_vote", ", seed ", "hint: When does a node forget its vote?", "small.svg"})
    CHECK_MESSAGE(has(ran.out, part), part, ran.out, ran.err);
  CHECK(has(read_file(course.folder.at(mistake + "/results/election/small.svg")).value_or(""), "VIOLATED"));
  CHECK(has(read_file(course.folder.at(mistake + "/results/election/run.log")).value_or(""),
            R"(> n2 {"last_log_index":0,"last_log_term":0,"term":1,"type":"request_vote"})"));
  const Ran again = orrery({"run", course.folder.at(mistake + "/results/election/small.json"), "--set",
                            "system.command=python3 " + course.folder.at(mistake + "/node.py")});
  CHECK_MESSAGE(again.status == 1, again.out, again.err);

  std::filesystem::copy(course.folder.at("lab/solutions/python/node.py"), course.folder.at(mistake + "/node.py"),
                        std::filesystem::copy_options::overwrite_existing);
  CHECK(course.grade(mistake, {"--seeds", "2"}).status == 0);
  CHECK_FALSE(course.folder.has(mistake + "/results/election"));
}

TEST_CASE("grader: the grade is independent of jobs and directory, and the digest depends only on the tests" *
          tier::nightly()) {
  NEEDS(need::seccomp());
  const Class course;
  std::filesystem::copy(course.folder.at("lab/mistakes/old-votes"), course.folder.at("a b's"));
  const auto grade = [&](const std::string& submission, const char* jobs) {
    Json json = Json::parse(course.grade(submission, {"--no-shrink", "--json", "--jobs", jobs}).out)["submissions"][0];
    json.erase("folder");
    return json;
  };
  const Json first = grade("lab/mistakes/old-votes", "1");
  CHECK(first.at("stages").at(0).at("failure").at("seed") > 1);
  CHECK(grade("a b's", "5") == first);
  const Words own{"lab",     "grade", course.folder.at("ann"), "--tests", course.folder.at("ann"), "--unconfined",
                  "--stage", "1",     "--no-shrink",           "--json"};
  const auto digest_in = [](const Ran& ran) { return Json::parse(ran.out).at("submissions").at(0).at("tests"); };
  CHECK(digest_in(orrery(own)) == first.at("tests"));
  course.folder.write("ann/tests/1-election.json",
                      R"({"extends": "_raft.json", "name": "easy", "check": ["!defaults", "lab"]})");
  const Ran easy = orrery(own);
  CHECK(easy.status == 0);
  CHECK(digest_in(easy) != first.at("tests"));
  CHECK(course.grade("ann").status == 1);
}

TEST_CASE("grader: a submission's output is escaped in every format" * tier::slow()) {
  NEEDS(need::seccomp());
  const Class course;
  course.folder.write("ann/node.py", R"(import os; os.write(2, b'\x1b[2J</failure>\xff\r::error::x\n'); os._exit(3))");
  const auto in_form = [&](const char* form) {
    const Ran ran = course.grade("ann", {"--no-shrink", "--as", form});
    CHECK(ran.status == 1);
    CHECK_FALSE(has(ran.out, "\x1b"));
    CHECK_FALSE(has(ran.out, "\n::"));
    return ran.out;
  };
  const std::string table = in_form("table");
  CHECK(has(table, "exited with status 3"));
  CHECK(has(in_form("junit"), "&lt;/failure&gt;"));
  const Json report = Json::parse(in_form("json"));
  CHECK(report.at("schema") == "orrery.grade/1");
  CHECK(has(table, report.at("submissions").at(0).at("tests").get<std::string>()));
  const Json gradescope = Json::parse(in_form("gradescope"));
  CHECK(gradescope.at("score") == 0);
  CHECK(gradescope.at("tests").at(0).at("max_score") == 20);
  CHECK(gradescope.at("tests").at(0).at("output_format") == "text");
  const Ran right =
      course.grade("lab/solutions/python", {"--seeds", "1", "--as", "classroom", "-o", course.folder.at("g")});
  CHECK(has(right.out, "20 of 20 points"));
  const Json classroom = Json::parse(read_file(course.folder.at("g")).value_or(""));
  CHECK(classroom.at("status") == "pass");
  CHECK(classroom.at("max_score") == 20);
  CHECK(classroom.at("tests").at(0).at("score") == 20);
}

TEST_CASE("grader: one broken submission does not block the grading of the others") {
  NEEDS(need::seccomp());
  const Class course;
  course.folder.write("bob/program.json", "{\"rnu\": 1");
  course.folder.write("cy/program.json", R"({"build": "echo no such type; false", "run": "x"})");
  const Ran ran =
      course.grade("bob", {course.folder.at("cy"), course.folder.at("lab/solutions/python"), "--seeds", "1", "--json"});
  CHECK(ran.status == 1);
  const Json all = Json::parse(ran.out).at("submissions");
  CHECK(has(all.at(0).at("trouble"), "program.json:1:"));
  CHECK(has(all.at(1).at("trouble"), "no such type"));
  CHECK(all.at(1).at("stages").at(0).at("passed") == false);
  CHECK(all.at(2).at("points") == 20);
}

TEST_CASE("grader: a node that breaks the protocol is told how" * tier::slow()) {
  NEEDS(need::seccomp());
  const Class course;
  const auto evidence = [&](const char* deed) {
    const Json failure =
        course.failure_of(fmt::format("from frame import Node\nn = Node()\nn.run(lambda _: {})", deed));
    CHECK(failure.at("claim") == "lab.well_formed");
    return failure.at("evidence").get<std::string>();
  };
  CHECK(has(evidence("print('hello')"), "write logs to standard error"));
  CHECK(has(evidence("n.send('n9', {'type': 'x'})"), "the destination is not a known node or client"));
  CHECK(has(evidence("n.send('n2', {'type': 'request_vote', 'term': -1})"),
            "needs a non-negative integer in the field \"term\""));
  CHECK(has(evidence("n.report({'type': 'aply'})"), "did you mean \"apply\"?"));
  CHECK(course.failure_of("import time; time.sleep(5)").at("claim") == "lab.initialises");
}

TEST_CASE("grader: a node that sleeps in a handler gets nothing else meanwhile" * tier::slow()) {
  NEEDS(need::seccomp());
  const Class course;
  const std::string right = read_file(course.folder.at("lab/solutions/python/node.py")).value_or("");
  const std::string handler = "        getattr(self, ";
  course.folder.write("ann/node.py",
                      std::string(right).insert(right.find(handler), "        __import__('time').sleep(0.02)\n"));
  const Ran ran = course.grade("ann", {"--no-shrink", "--seeds", "4,8"});
  CHECK_MESSAGE(ran.status == 0, ran.out);
}

TEST_CASE("grader: a node has limits" * tier::slow()) {
  NEEDS(need::seccomp());
  const Class course;
  CHECK(has(course.failure_of("bytearray(2 << 30)").at("evidence"), "MemoryError"));
  CHECK(has(course.failure_of("import sys\nfor _ in range(20): sys.stderr.write('x' * 1000000)\ninput(); input()")
                .at("evidence"),
            "more than 16 MB"));
  CHECK(has(course.failure_of("import _thread, time\nfor _ in range(60): _thread.start_new_thread(time.sleep, (9,))")
                .at("evidence"),
            "can't start new thread"));
  CHECK(has(course.failure_of("from frame import Node\nn = Node()\ndef f(_=0): n.after(0, f)\nn.run(f)").at("evidence"),
            "messages in one second"));
}

TEST_CASE("grader: a node that computes forever is stopped" * tier::slow()) {
  NEEDS(need::seccomp());
  NEEDS(need::no_sanitizer());  // ten seconds, for nothing that a sanitizer sees
  const Class course;
  course.folder.write("ann/node.py",
                      "import json\nif json.loads(input())['dest'] == 'n1':\n  for n in range(10**15): pass\ninput()");
  CHECK(has(course.grade_of_ann().at("stages").at(0).at("failure").at("evidence"), "used 10 s of CPU time"));
}

TEST_CASE("grader: neither a build nor a node can reach the solutions, other directories or the network") {
  NEEDS(need::seccomp());
  NEEDS(need::mounts());
  // /tmp is covered whatever is in it: the folders lie beside this program.
  const std::filesystem::path here = std::filesystem::canonical("/proc/self/exe").parent_path();
  const Folder lab(here);
  const Folder elsewhere(here);
  const Folder ann;
  REQUIRE(orrery({"lab", "new", "raft", "--for", "lecturers", "-o", lab.str()}).status == 0);
  const Descriptor listener(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  sockaddr_in address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
  socklen_t size = sizeof address;
  auto* const any = reinterpret_cast<sockaddr*>(&address);
  REQUIRE((bind(listener.number(), any, size) == 0 && listen(listener.number(), 8) == 0 &&
           getsockname(listener.number(), any, &size) == 0));
  ann.write("try.py", fmt::format(R"(import os, socket, sys
def can(deed):
    try:
        deed()
        return 'yes'
    except OSError:
        return 'no'
sys.exit(' '.join(['can:', can(lambda: open('own', 'w')), can(lambda: open('{0}/lab.json')),
                   can(lambda: socket.socket().connect(('127.0.0.1', {2}))), can(lambda: open('{1}/new', 'w'))]))
)",
                                  lab.str(), elsewhere.str(), ntohs(address.sin_port)));
  std::filesystem::create_directory_symlink(elsewhere.str(), ann.at("results"));
  const Words grade{"lab", "grade", ann.str(), "--tests", lab.str(), "--stage", "1", "--no-shrink"};
  ann.write("program.json", R"({"build": "python3 try.py", "run": "true"})");
  const Ran built = orrery(grade);
  CHECK_MESSAGE(has(built.out, "can: yes no no no"), built.out, built.err);
  ann.write("program.json", R"({"run": "python3 try.py"})");
  const Ran run = orrery(grade);
  CHECK_MESSAGE(has(run.out, "can: yes no no no"), run.out, run.err);
  CHECK(elsewhere.files() == 0);
  pollfd reached{listener.number(), POLLIN, 0};
  CHECK(poll(&reached, 1, 0) == 0);
}

TEST_CASE("grader: bad input is reported with the closest match") {
  const Class course;
  const std::string ann = course.folder.at("ann");
  const auto refusal = [](const Words& words) {
    const Ran ran = orrery(words);
    CHECK_MESSAGE(ran.status == 2, ran.out, ran.err);
    return ran.err;
  };
  CHECK(has(refusal({"lab"}), "expected one of new, grade"));
  CHECK(has(refusal({"lab", "new", "rafd"}), "did you mean \"raft\"?"));
  CHECK(has(refusal({"lab", "new", "raft", "--language", "pyton"}), "did you mean \"python\"?"));
  CHECK(has(refusal({"lab", "new", "raft", "-o", ann}), "already exists"));
  CHECK(has(refusal({"lab", "grade", ann, "--tests", course.folder.str()}), "lab.json: no such file"));
  CHECK(has(refusal({"lab", "grade", ann}), "expected --tests"));
  const std::filesystem::path before = std::filesystem::current_path();
  std::filesystem::current_path(ann);
  CHECK(has(refusal({"lab", "grade", ann + "x"}), "did you mean"));
  CHECK(has(refusal({"lab", "grade", ann, "--stage", "elction"}), "did you mean \"election\"?"));
  CHECK(has(refusal({"lab", "grade", ann, "--seeds", "5.."}), "expected a bounded range"));
  CHECK(has(refusal({"lab", "grade", ann, ann, "--as", "gradescope"}), "expected one submission"));
  CHECK(has(refusal({"lab", "grade", ann, "--language", "go"}), "--language applies only to lab new"));
  CHECK(has(refusal({"lab", "new", "raft", "--stage", "1"}), "--stage applies only to lab grade"));
  course.folder.write("ann/program.json", R"({"run": "x", "needs": {"no-such-compiler": "its-package"}})");
  CHECK(has(refusal({"lab", "grade", ann}), "on Debian, install the package its-package"));
  course.folder.write("ann/lab.json", R"({"title": "x", "stages": [{"name": "../a", "title": "a", "point": 1}]})");
  const std::string errors = refusal({"lab", "grade", ann});
  for (const char* part :
       {"lab.json:1:", "did you mean \"points\"?", "expected the key \"seeds\"", "letters, digits and dashes"})
    CHECK_MESSAGE(has(errors, part), errors);
  std::filesystem::current_path(before);
}

}  // namespace
}  // namespace orrery::tools::grader_test
