# Builds the project and runs ci.sh. Orrery comes from subprojects/orrery.wrap, or from the package at ORRERY_URL
# below or in the CI/CD variable ORRERY_PACKAGE. That package must be built on the release of this job's image.
# The job is in the stage `test`. If your pipeline's `stages` lack it, give the job a `stage`.
@NAME@:
  image: gcc:16-trixie
  timeout: 90 minutes
  variables:
    RUNNER_SCRIPT_TIMEOUT: 85m  # a job that reaches its own limit uploads nothing
    WORKING_DIRECTORY: @WHERE@
    ORRERY_URL: ""  # merge requests from forks need this or the wrap file, because they get no variables
    CCACHE_DIR: $CI_PROJECT_DIR/.ccache
    CCACHE_BASEDIR: $CI_PROJECT_DIR
  cache:
    key: ccache
    when: always
    paths:
      - .ccache/
  before_script:
    - cd "$CI_PROJECT_DIR/$WORKING_DIRECTORY"
    - apt-get update
    - apt-get install -y --no-install-recommends ca-certificates curl git meson ninja-build pkg-config python3
      ccache doctest-dev libfmt-dev nlohmann-json3-dev libcli11-dev libxxhash-dev nettle-dev zlib1g-dev libpcre2-dev
      libarchive-dev liblua5.1-0-dev libnghttp2-dev libpugixml-dev libunistring-dev libyaml-dev
    - |
      needed="Set ORRERY_URL in this job, or the variable ORRERY_PACKAGE, which forks do not get, to the package"
      needed="$needed that Orrery's tools/package builds on Debian 13. Or put Orrery's Git URL in subprojects/orrery.wrap."
      ORRERY_PACKAGE=${ORRERY_URL:-$ORRERY_PACKAGE}
      if [ -n "$ORRERY_PACKAGE" ]; then
        if ! curl -fsSL -o /tmp/orrery.deb "$ORRERY_PACKAGE" || ! apt-get install -y /tmp/orrery.deb; then
          printf '%s\n' "Orrery could not be installed. $needed" >&2
          exit 1
        fi
      elif [ ! -f subprojects/orrery.wrap ] && [ ! -d subprojects/orrery ] && ! pkg-config --exists orrery; then
        printf '%s\n' "This job lacks Orrery. $needed" >&2
        exit 1
      fi
  script:
    - meson setup build
    - meson compile -C build
    - sh ci.sh
  artifacts:
    when: always
    expose_as: Orrery summary and failures
    paths:
      - @FOUND@
    reports:
      junit: @JUNIT@
