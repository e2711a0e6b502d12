"""Stands in for tests that a meson.build can't build here, and reports them as one skip.

Usage: report_skip.py NAME MISSING
"""

import sys

if __name__ == "__main__":
    print(f"skipped: {sys.argv[1]}: needs {sys.argv[2]}\n0 passed, 0 failed, 1 skipped")
