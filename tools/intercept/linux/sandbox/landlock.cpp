// What <linux/landlock.h> has gained since Linux 6.1 is declared here, because the build machine's may be that old.
#include "tools/intercept/linux/sandbox/landlock.hpp"

#include <fcntl.h>
#include <linux/landlock.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace orrery::programs {
namespace {

/// struct landlock_ruleset_attr. An older kernel accepts the fields that it does not know if they are 0.
struct LandlockAttributes {
  std::uint64_t handled_access_fs;
  std::uint64_t handled_access_net;
  std::uint64_t scoped;
};

constexpr std::uint64_t landlock_truncate = 1U << 14U;  // ABI 3
constexpr std::uint64_t landlock_tcp = 0b11;            // ABI 4: bind() and connect()
constexpr std::uint64_t landlock_scopes = 0b11;         // ABI 6: abstract Unix sockets and signals
constexpr std::uint64_t landlock_all_files = 2 * landlock_truncate - 1;

long landlock_version() { return syscall(SYS_landlock_create_ruleset, nullptr, 0, LANDLOCK_CREATE_RULESET_VERSION); }

}  // namespace

bool LandlockRuleset::is_available() { return landlock_version() >= 3; }

LandlockRuleset::LandlockRuleset() {
  const long version = landlock_version();
  const LandlockAttributes denied{landlock_all_files, version >= 4 ? landlock_tcp : 0,
                                  version >= 6 ? landlock_scopes : 0};
  ruleset_ = Descriptor(static_cast<int>(syscall(SYS_landlock_create_ruleset, &denied, sizeof denied, 0)));
}

void LandlockRuleset::allow(const std::filesystem::path& path, Access access) {
  constexpr std::uint64_t reading = LANDLOCK_ACCESS_FS_EXECUTE | LANDLOCK_ACCESS_FS_READ_FILE;
  constexpr std::uint64_t devices = LANDLOCK_ACCESS_FS_MAKE_BLOCK | LANDLOCK_ACCESS_FS_MAKE_CHAR;
  const Descriptor file(open(path.c_str(), O_PATH | O_CLOEXEC));
  std::uint64_t rights = access == Access::read ? reading | LANDLOCK_ACCESS_FS_READ_DIR : landlock_all_files & ~devices;
  if (std::error_code failed; !is_directory(path, failed))
    rights &= reading | LANDLOCK_ACCESS_FS_WRITE_FILE | landlock_truncate;
  const landlock_path_beneath_attr rule{rights, file.get()};
  syscall(SYS_landlock_add_rule, ruleset_.get(), LANDLOCK_RULE_PATH_BENEATH, &rule, 0);
}

bool LandlockRuleset::enforce() const {
  return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 && syscall(SYS_landlock_restrict_self, ruleset_.get(), 0) == 0;
}

}  // namespace orrery::programs
