"""The parts of the test runner, tools/dev/run_tests.py."""
