// Tests the states that each file system can leave after a power failure. Each sequence of operations runs with many
// seeds, and the resulting states must be exactly those that the file system's rules allow.
#include "tools/intercept/linux/fs/file_system.hpp"

#include <filesystem>
#include <fstream>
#include <functional>
#include <iterator>
#include <set>
#include <string>

#include <doctest/doctest.h>
#include <fcntl.h>
#include <unistd.h>

namespace orrery::programs::file_system_test {
namespace {

namespace fs = std::filesystem;
using Of = PendingSync::Of;
using States = std::set<std::string>;
using enum FileSystemKind;

/// Changes files as a program would, notifying the file system model first. A letter stands for a sector.
class Story {
 public:
  Story(FileSystemKind rules, const Places& places) : files(rules, places), home_(places.home.kept) {}

  void write(const std::string& name, std::size_t sector, const std::string& letters) {
    if (!fs::exists(at(name))) {
      files.will_create(at(name));
      const std::ofstream made(at(name));
    }
    files.will_write(at(name), sector * sector_size, letters.size() * sector_size);
    write_unseen(name, sector, letters);
  }
  void write_unseen(const std::string& name, std::size_t sector, const std::string& letters) {
    std::fstream file(at(name), std::ios::in | std::ios::out);
    file.seekp(static_cast<std::streamoff>(sector * sector_size));
    for (const char letter : letters) file << std::string(sector_size, letter);
  }
  /// It is on the disk from the beginning.
  void given(const std::string& name, const std::string& letters) {
    write(name, 0, letters);
    sync("", Of::everything);
  }
  void cut(const std::string& name) {
    files.will_resize(at(name), 0);
    fs::resize_file(at(name), 0);
  }
  void make_folder(const std::string& name) {
    files.will_create(at(name));
    fs::create_directory(at(name));
  }
  void rename(const std::string& name, const std::string& to) {
    files.will_rename(at(name), at(to));
    fs::rename(at(name), at(to));
  }
  void remove(const std::string& name) {
    files.will_remove(at(name));
    fs::remove(at(name));
  }
  void sync(const std::string& name, Of of = Of::file) { files.end_sync(files.begin_sync(of, at(name))); }
  [[nodiscard]] std::string at(const std::string& name) const { return name.empty() ? home_ : home_ + "/" + name; }

  /// `a=xy. b=`: each file with its sectors; a dot is one of zeros.
  [[nodiscard]] std::string state() const {
    std::set<std::string> all;
    for (const fs::directory_entry& each : fs::recursive_directory_iterator(home_)) {
      if (!each.is_regular_file()) continue;
      std::ifstream file(each.path());
      const std::string bytes(std::istreambuf_iterator<char>(file), {});
      std::string text = each.path().string().substr(home_.size() + 1) + "=";
      for (std::size_t i = 0; i < bytes.size(); i += sector_size) text += bytes[i] == '\0' ? '.' : bytes[i];
      all.insert(text);
    }
    std::string text;
    for (const std::string& each : all) text += (text.empty() ? "" : " ") + each;
    return text;
  }

  FileSystem files;

 private:
  std::string home_;
};

States left_of(FileSystemKind rules, const std::function<void(Story&)>& told, bool tears = false) {
  States states;
  Folders folders;
  for (std::uint64_t luck = 0; luck < 400; ++luck) {
    Story story(rules, folders.of("n" + std::to_string(luck)));
    told(story);
    static_cast<void>(story.files.lose_power({static_cast<Survival::Manner>(luck % 3), 0, tears, mix(luck, 1)}));
    states.insert(story.state());
  }
  return states;
}

TEST_CASE("appends leave a prefix on ext4, holes on XFS, and under POSIX a size without the data") {
  const auto story = [](Story& told) {
    told.given("f", "a");
    told.write("f", 1, "b");
    told.write("f", 2, "c");
  };
  CHECK(left_of(ext4, story) == States{"f=a", "f=ab", "f=abc"});
  CHECK(left_of(xfs, story) == States{"f=a", "f=ab", "f=abc", "f=a.c"});
  CHECK(left_of(posix, story) == States{"f=a", "f=ab", "f=abc", "f=a.c", "f=a.", "f=a..", "f=ab."});
  CHECK(left_of(durable, story) == States{"f=abc"});
}

TEST_CASE("any subset of overwrites may survive") {
  const auto story = [](Story& told) {
    told.given("f", "0000");
    for (std::uint64_t sector = 0; sector < 4; ++sector) told.write("f", sector, "1");
  };
  for (const FileSystemKind rules : {ext4, xfs, posix}) CHECK(left_of(rules, story).size() == 16);
}

TEST_CASE("an in-place write is atomic unless it is torn") {
  const auto story = [](Story& told) {
    told.given("f", "ab");
    told.write("f", 0, "xy");
  };
  CHECK(left_of(ext4, story) == States{"f=ab", "f=xy"});
  CHECK(left_of(ext4, story, true) == States{"f=ab", "f=xb", "f=ay", "f=xy"});
}

TEST_CASE("a sync covers only its own file and writes made before it began") {
  CHECK(left_of(ext4, [](Story& told) {
          told.given("f", "a");
          told.given("g", "a");
          told.write("f", 0, "x");
          told.write("g", 0, "x");
          const PendingSync sync = told.files.begin_sync(Of::file, told.at("f"));
          told.write("f", 0, "y");
          told.files.end_sync(sync);
        }) == States{"f=x g=a", "f=x g=x", "f=y g=a", "f=y g=x"});
}

TEST_CASE("a synced new file keeps its directory entry with a journal, and under POSIX after a directory sync") {
  const auto story = [](Story& told) {
    told.write("f", 0, "a");
    told.sync("f");
  };
  CHECK(left_of(ext4, story) == States{"f=a"});
  CHECK(left_of(xfs, story) == States{"f=a"});
  CHECK(left_of(posix, story) == States{"", "f=a"});
  CHECK(left_of(posix, [](Story& told) {
          told.make_folder("d");
          told.write("d/f", 0, "a");
          told.sync("d/f");
          told.sync("d", Of::folder);
        }) == States{"", "d/f=a"});
}

TEST_CASE("a rename over a file waits for the data only on ext4, and for a directory sync everywhere") {
  const auto replaced = [](bool syncs_file, bool syncs_folder) {
    return [=](Story& told) {
      told.given("f", "a");
      told.write("new", 0, "b");
      if (syncs_file) told.sync("new");
      told.rename("new", "f");
      if (syncs_folder) told.sync("", Of::folder);
    };
  };
  CHECK(left_of(ext4, replaced(false, true)) == States{"f=b"});
  CHECK(left_of(xfs, replaced(false, true)) == States{"f=", "f=b"});
  CHECK(left_of(ext4, replaced(true, false)) == States{"f=a new=b", "f=b"});
  CHECK(left_of(posix, replaced(true, false)) == States{"f=a", "f=a new=b", "f=b"});
  CHECK(left_of(posix, replaced(true, true)) == States{"f=b"});
}

TEST_CASE("directory entries reach the disk in order on a journaling file system") {
  const auto story = [](Story& told) {
    told.given("f", "a");
    told.given("g", "b");
    told.remove("f");
    told.remove("g");
  };
  CHECK(left_of(ext4, story) == States{"f=a g=b", "g=b", ""});
  CHECK(left_of(posix, story) == States{"f=a g=b", "g=b", "f=a", ""});
}

TEST_CASE("a file that is truncated and rewritten is old, empty or new") {
  CHECK(left_of(ext4, [](Story& told) {
          told.given("f", "ab");
          told.cut("f");
          told.write("f", 0, "x");
        }) == States{"f=ab", "f=", "f=x"});
}

TEST_CASE("a write through mmap is as unsafe as any other until it is synced") {
  CHECK(left_of(ext4, [](Story& told) {
          told.given("f", "abc");
          told.files.will_map(told.at("f"));
          told.write_unseen("f", 0, "x");
          told.sync("f", Of::data);
          told.write_unseen("f", 1, "yz");
        }) == States{"f=xbc", "f=xyc", "f=xbz", "f=xyz"});
}

TEST_CASE("data that a failed sync did not write is not written by the next sync either") {
  CHECK(left_of(ext4, [](Story& told) {
          told.given("f", "abc");
          told.write("f", 0, "xy");
          told.files.fail_sync(told.files.begin_sync(Of::file, told.at("f")));
          told.write("f", 1, "z");
          told.sync("f");
          CHECK(told.state() == "f=xzc");
        }) == States{"f=azc"});
}

TEST_CASE("kernel writeback: directory entries after 5 s on ext4, data after 30 s") {
  const auto after = [](int seconds) {
    return [=](Story& told) {
      told.write("f", 0, "a");
      told.files.pass_time(std::chrono::seconds(seconds));
      told.files.write_back();
    };
  };
  CHECK(left_of(ext4, after(4)) == States{"", "f=", "f=a"});
  CHECK(left_of(ext4, after(5)) == States{"f=", "f=a"});
  CHECK(left_of(ext4, after(30)) == States{"f=a"});
}

TEST_CASE("lost data is reported, and a failed system call changes nothing") {
  Folders folders;
  Story story(ext4, folders.of("n1"));
  story.given("f", "a");
  story.given("g", "b");
  story.files.will_rename(story.at("f"), story.at("g"));
  story.write("f", 1, "c");
  story.rename("g", "h");
  CHECK(story.files.lose_power({}) == std::vector<std::string>{"512 bytes written to f", "the renaming of g to h"});
  CHECK(story.state() == "f=a g=b");
}

}  // namespace
}  // namespace orrery::programs::file_system_test
