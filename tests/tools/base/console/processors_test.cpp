// The default of --jobs, under an affinity mask and with the files that Linux shows for cgroups.
#include "tools/base/console/processors.hpp"

#include <map>
#include <string>

#include <doctest/doctest.h>
#include <sched.h>

#include "tests/tools/program.hpp"
#include "tools/base/console/arguments.hpp"

namespace orrery::tools::processors_test {
namespace {

unsigned of_64_with(const std::map<std::string, std::string>& files) {
  const Folder root;
  for (const auto& [path, text] : files) static_cast<void>(root.write(path, text + "\n"));
  return within_cpu_quota(64, root.str());
}

TEST_CASE("the lowest quota of a v2 cgroup and its ancestors limits the processors") {
  const auto with = [](const char* top, const char* parent, const char* own) {
    return of_64_with({{"proc/self/mountinfo", "46 36 0:42 / /cg rw shared:9 - cgroup2 cgroup2 rw"},
                       {"proc/self/cgroup", "0::/pod/cri:job"},
                       {"cg/cpu.max", top},
                       {"cg/pod/cpu.max", parent},
                       {"cg/pod/cri:job/cpu.max", own}});
  };
  CHECK(with("", "max 100000", "max 100000") == 64);
  CHECK(with("", "max 100000", "250000 100000") == 3);
  CHECK(with("", "200000 100000", "800000 100000") == 2);
  CHECK(with("1000 100000", "max 100000", "max 100000") == 1);
  CHECK(with("nonsense", "5 0", "9900000 100000") == 64);
  CHECK(of_64_with({}) == 64);
}

TEST_CASE("a container may mount only its own part of a v1 hierarchy") {
  const auto with = [](const std::string& cgroup, const char* quota) {
    return of_64_with({{"proc/self/mountinfo", "37 36 0:33 /docker/a /cg ro - cgroup cgroup rw,cpu,cpuacct"},
                       {"proc/self/cgroup", "3:cpuset:/\n2:cpu,cpuacct:" + cgroup + "\n0::/"},
                       {"cg/cpu.cfs_quota_us", quota},
                       {"cg/cpu.cfs_period_us", "100000"}});
  };
  CHECK(with("/docker/a", "400000") == 4);
  CHECK(with("/docker/a/child", "400000") == 4);
  CHECK(with("/docker/a", "-1") == 64);
  CHECK(with("/docker/b", "400000") == 64);
}

TEST_CASE("paths have octal escapes in mountinfo, but not in the list of cgroups") {
  const auto with = [](const std::string& mount, const std::string& cgroup, const std::string& directory) {
    return of_64_with({{"proc/self/mountinfo", "30 25 0:26 " + mount + " ro - cgroup cgroup rw,cpu,cpuacct"},
                       {"proc/self/cgroup", "4:cpu,cpuacct:" + cgroup},
                       {directory + "/cpu.cfs_quota_us", "200000"},
                       {directory + "/cpu.cfs_period_us", "100000"}});
  };
  CHECK(with(R"(/ci\134x2djobs.slice/docker-abc.scope /cg)", R"(/ci\x2djobs.slice/docker-abc.scope)", "cg") == 2);
  CHECK(with(R"(/a\040b /my\040c\011g\012)", "/a b/job", "my c\tg\n/job") == 2);
  CHECK(with(R"(/a\134040 /cg)", R"(/a\040)", "cg") == 2);
  CHECK(with(R"(/a\400\18\04 /cg\)", R"(/a\400\18\04)", R"(cg\)") == 2);  // none of these is an escape
}

TEST_CASE("the default number of jobs follows the affinity mask") {
  cpu_set_t before{};
  cpu_set_t one{};
  CPU_SET(static_cast<std::size_t>(sched_getcpu()), &one);
  REQUIRE(sched_getaffinity(0, sizeof before, &before) == 0);
  REQUIRE(sched_setaffinity(0, sizeof one, &one) == 0);
  CHECK(jobs_of(std::nullopt) == 1);
  CHECK(jobs_of(3) == 3);
  REQUIRE(sched_setaffinity(0, sizeof before, &before) == 0);
}

}  // namespace
}  // namespace orrery::tools::processors_test
