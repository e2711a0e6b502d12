#!/usr/bin/env python3
"""Measures how much longer `orrery run` takes for a node in a cached image than for a node without an image.

The node only sleeps, and the image is the largest that images_build.py builds. The runs alternate, so that a change in
the machine's load affects both kinds alike. This is a benchmark: no result makes it fail.
"""

import argparse
import json
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
import images_build  # noqa: E402


def seconds_of_run(orrery, system, cache):
    scenario = {"orrery": 1, "name": "Start", "duration": "2s",
                "system": {"kind": "programs", "nodes": {"n1": "sleep 1000"}, **system}, "check": ["programs"]}
    began = time.perf_counter()
    subprocess.run([orrery, "run", "-"], input=json.dumps(scenario), text=True, stdout=subprocess.DEVNULL,
                   env={**os.environ, "ORRERY_CACHE": cache}, check=True)
    return time.perf_counter() - began


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orrery", type=pathlib.Path, metavar="ORRERY")
    parser.add_argument("--images", type=pathlib.Path, default=images_build.DEFAULT_DIRECTORY, metavar="DIR",
                        help="where the images are built and kept (default: build-images)")
    parser.add_argument("--runs", type=int, default=20, metavar="N", help="runs of each kind (default: 20)")
    arguments = parser.parse_args()
    orrery = arguments.orrery.resolve()
    archive = images_build.archive_of("postgres", arguments.images.resolve())
    with_image = {"images": {"n1": str(archive)}}
    with tempfile.TemporaryDirectory() as cache:
        first = seconds_of_run(orrery, with_image, cache)
        pairs = [(seconds_of_run(orrery, {}, cache), seconds_of_run(orrery, with_image, cache))
                 for _ in range(arguments.runs)]
    without, cached = map(statistics.median, zip(*pairs))
    print(f"an image of {archive.stat().st_size // 1_000_000} MB; the first run, which unpacks it: {first:.2f} s")
    print(f"median of {arguments.runs} runs: {without:.3f} s without an image, {cached:.3f} s with the cached image, "
          f"a difference of {cached - without:.3f} s")


if __name__ == "__main__":
    main()
