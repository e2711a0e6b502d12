// Whether this machine lets the calls of programs be caught; a container may not.
#pragma once

#include <doctest/doctest.h>
#include <unistd.h>

#include "tools/programs/start.hpp"

namespace orrery::tools::programs_test {

[[nodiscard]] inline bool can_run() {
  static const bool can = [] {
    try {
      programs::Folders folders;
      const programs::Started started = programs::start({"true", folders.of("n1"), {}});
      programs::stop(started);
      close(started.listener);
      close(started.output);
      return access("/usr/bin/python3", X_OK) == 0;
    } catch (const programs::NotAllowed& error) {
      MESSAGE(error.what());
      return false;
    }
  }();
  return can;
}

}  // namespace orrery::tools::programs_test
