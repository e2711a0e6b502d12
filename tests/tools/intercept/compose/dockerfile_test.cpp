// Tests Dockerfile paths: copied files are resolved to their source directory, and the command runs there.
#include "tools/intercept/compose/dockerfile.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>

#include "tests/tools/program.hpp"
#include "tools/intercept/compose/compose.hpp"
#include "tools/intercept/compose/host_node.hpp"

namespace orrery::tools::dockerfile_test {
namespace {

using Words = std::vector<std::string>;

/// The command of a service that is built from this Dockerfile and has the extra settings `more`.
std::string command_of(const Folder& folder, std::string_view dockerfile, const std::string& more = "") {
  folder.write("Dockerfile", dockerfile);
  const std::string file = "{\"services\": {\"x\": {\"build\": " + (more.empty() ? "\".\"" : more) + "}}}";
  const HostService host = host_service(read_compose({{{"x.json", file}}, folder.str()}).services.at(0), {});
  ProgramNode node;
  ProgramNodes project;
  if (host.obstacle.empty()) configure_on_host(host, folder.str(), node, project);
  return node.command;
}

TEST_CASE("the last stage determines the command, its directory and its variables") {
  const Folder folder;
  folder.write("src/app.py", "");
  CHECK(command_of(folder, R"(# syntax=docker/dockerfile:1
ARG VERSION=3.12
FROM python:${VERSION} AS tools
RUN pip install flask && \
    # no instruction:
    echo CMD no
CMD ["no"]
FROM --platform=linux/amd64 python:3.12 as app
ENV A="x y" B=$HOME \
    C=1
env OLD some text
WORKDIR /srv
WORKDIR app
COPY --chown=me src/ ./
CMD ["python", "app.py", "/srv/app/x"]
)") == "exec env -C '{cwd}/src' 'A=x y' B= C=1 'OLD=some text' python3 app.py '{cwd}/src'/x");
}

TEST_CASE("a file that is copied to an existing directory does not take that directory's place") {
  const Folder folder;
  folder.write("requirements.txt", "");
  for (const char* dockerfile : {"FROM x\nCOPY requirements.txt /srv\nCOPY . /srv\nWORKDIR /srv\nCMD python3 main.py",
                                 "FROM x\nWORKDIR /app\nCOPY requirements.txt /app\nCOPY . /app\nCMD python3 main.py"})
    CHECK(command_of(folder, dockerfile) == "exec env -C '{cwd}' python3 main.py");
}

TEST_CASE("EXPOSE gives each port that it lists, and nothing for other words") {
  const Folder folder;
  folder.write("Dockerfile", "FROM x\nEXPOSE 80/tcp 6379\nEXPOSE $UNSET 70000\nCMD server");
  Service service = read_compose({{{"x.json", R"({"services": {"x": {"build": "."}}})"}}, folder.str()}).services.at(0);
  CHECK(add_dockerfile(service).empty());
  CHECK(service.ports == std::vector<std::uint16_t>{80, 6379});
}

TEST_CASE("a shell is used for commands that need one") {
  const Folder folder;
  CHECK(command_of(folder, "FROM x\nCMD flask run --port 80") == "exec env -C '{cwd}' flask run --port 80");
  CHECK(command_of(folder, "FROM x\nCMD flask run --port $PORT") ==
        "exec env -C '{cwd}' sh -c 'flask run --port $PORT'");
  CHECK(command_of(folder, "FROM x\nENTRYPOINT [\"a\"]\nCMD [\"b c\"]") == "exec env -C '{cwd}' a 'b c'");
}

TEST_CASE("a service's own settings override those of its image") {
  const Folder folder;
  const std::string file = "FROM x AS one\nCMD one\nFROM one AS two\nENTRYPOINT [\"two\"]";
  CHECK(command_of(folder, file) == "exec env -C '{cwd}' two one");
  CHECK(command_of(folder, file, "{\"context\": \".\", \"target\": \"one\"}") == "exec env -C '{cwd}' one");
  CHECK(command_of(folder, file, "\".\", \"command\": \"mine\"") == "exec env -C '{cwd}' two mine");
  CHECK(command_of(folder, file, "\".\", \"entrypoint\": \"mine\"") == "exec env -C '{cwd}' mine");
}

TEST_CASE("build arguments apply, and the image's PATH does not") {
  const Folder folder;
  CHECK(command_of(folder, "ARG BASE=memcached\nFROM $BASE\nARG N=1\nENV N=$N PATH=/venv/bin",
                   R"({"args": ["N=2"]})") == "exec env -C '{cwd}' N=2 memcached -u root");
}

TEST_CASE("files that a build would produce are not available") {
  const Folder folder;
  folder.write("server.go", "");
  CHECK(command_of(folder,
                   "FROM go AS make\nRUN go build\nFROM scratch\nCOPY --from=make /server /server\nCMD [\"/server\"]")
            .empty());
  CHECK(command_of(folder, "FROM x\nRUN make").empty());
}

}  // namespace
}  // namespace orrery::tools::dockerfile_test
