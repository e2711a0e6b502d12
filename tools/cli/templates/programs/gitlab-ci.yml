# Runs @FOLDER@/ci.sh. Orrery is unpacked from ORRERY_URL below, or else from the CI/CD variable ORRERY_ARCHIVE.@GITLAB_PRIVILEGES@
# The job is in the stage `test`. If your pipeline's `stages` lack it, give the job a `stage`.
fuzz-@NAME@:
  image: @RELEASE@
  timeout: 60 minutes
  variables:
    RUNNER_SCRIPT_TIMEOUT: 55m  # a job that reaches its own limit uploads nothing
    WORKING_DIRECTORY: @WHERE@
    ORRERY_URL: ""  # of Orrery's Linux archive; merge requests from forks need it, because they get no variables
  before_script:
    - |
      cd "$CI_PROJECT_DIR/$WORKING_DIRECTORY"
      apt-get update
      apt-get install -y --no-install-recommends @INSTALLED@
      url=${ORRERY_URL:-$ORRERY_ARCHIVE}
      curl -fsSL -o /tmp/orrery.tar.gz "${url:?set ORRERY_URL in this job, or the variable ORRERY_ARCHIVE, which forks do not get}"
      @GITLAB_COMMANDS@
  script:
    - |
      sh @FOLDER@/ci.sh
  artifacts:
    when: always
    expose_as: Orrery summary and failures
    paths:
      - @FOUND@
    reports:
      junit: @JUNIT@
