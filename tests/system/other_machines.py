#!/usr/bin/env python3
"""Packs failures of shipped scenarios here, and replays them where none of their programs is installed.

Usage: other_machines.py ORRERY [NAME...]

One place is a minimal Debian 13 root. The other is that root in QEMU, with an AMD processor and Debian 12's Linux 6.1,
where an ordinary user replays them and also changes a container image. This needs root, and keeps its downloads in
build-machines/. `.ci/run machines` runs this; tools/test does not.
"""

import functools
import json
import pathlib
import re
import shutil
import sys
import tempfile

sys.dont_write_bytecode = True
ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tests/layout"), str(ROOT / "tests/support")]
import needs  # noqa: E402
import test_images  # noqa: E402
from images_build import debian_root, run  # noqa: E402
from unittest_summary import run_and_summarise, suite_of  # noqa: E402

DOWNLOADS = ROOT / "build-machines"
FAILURES = {
    "python": "scenarios/applications/wallet.json#buggy",
    "node": "scenarios/applications/orders.json#buggy",
    "go": "scenarios/programs/etcd-lease.json#lock",
    "redis": "scenarios/programs/redis-failover.json",
}
REPLACE_DIRECTORY = {
    "orrery": 1, "name": "Replace a directory of the image", "duration": "2s", "check": ["programs"],
    "system": {"kind": "programs", "images": {"d": "./image.tar"}, "nodes": {"a": "sleep 99"},
               "drivers": {"d": "sh -ec 'rm -r /etc/old; mkdir /etc/old; test ! -e /etc/old/f'"}},
}
RUN_ALL = """#!/bin/sh
mount -t proc none /proc; mount -t sysfs none /sys; mkdir -p /dev/shm; mount -t tmpfs none /dev/shm
cd /cases
for file in *.pack *.json; do
  echo "result $file $(HOME=/tmp LD_LIBRARY_PATH=/opt "$@" /opt/orrery run "$file" --json | tr -d '\\n')"
done
"""
INIT = """#!/bin/sh
export PATH=/usr/sbin:/usr/bin
/opt/busybox insmod /opt/overlay.ko; mount -t devtmpfs none /dev
/run_all setpriv --reuid=1000 --regid=1000 --clear-groups
/opt/busybox poweroff -f
"""


@functools.cache
def downloads():
    """The directory with Debian 13 as debian.tar, and the files of the kernel's package."""
    if not DOWNLOADS.exists():
        with tempfile.TemporaryDirectory(dir=ROOT, prefix="build-") as temporary:
            work = pathlib.Path(temporary) / "downloads"
            work.mkdir()
            debian_root(work / "debian.tar", "trixie")
            package = re.search(r"linux-image-6\.1\.\S+", run("apt-cache", "depends", "linux-image-cloud-amd64"))
            needs.that(package, "the package lists of Debian 12")
            run("apt-get", "download", package[0], cwd=temporary)
            run("dpkg", "--extract", *work.parent.glob("*.deb"), work)
            work.rename(DOWNLOADS)
    return DOWNLOADS


def install_orrery(root):
    """Debian 13 provides the libraries that it has, the C library among them, but its libstdc++ is too old."""
    for library in re.findall(r"=> (/\S+)", run("ldd", ORRERY)):
        name = pathlib.Path(library).name
        if name.startswith("libstdc++") or not (root / "usr/lib/x86_64-linux-gnu" / name).exists():
            shutil.copy(library, root / "opt")
    for path in (ORRERY, shutil.which("busybox"), *downloads().rglob("overlay.ko")):
        shutil.copy(path, root / "opt")
    for name, text in {"run_all": RUN_ALL, "init": INIT}.items():
        (root / name).write_text(text)
        (root / name).chmod(0o755)


def write_cases(cases):
    cases.mkdir()
    for name in NAMES:
        run(ORRERY, "pack", FAILURES[name], "-o", cases / f"{name}.pack", cwd=ROOT)
    layer = [test_images.directory("/etc/old"), test_images.file("/etc/old/f")]
    test_images.Image([test_images.busybox(), layer], {}).write_docker_archive(cases / "image.tar")
    (cases / "image.json").write_text(json.dumps(REPLACE_DIRECTORY))


@functools.cache
def prepared_root():
    needs.root()
    needs.program("busybox")
    root = pathlib.Path(tempfile.mkdtemp(dir=WORK))
    run("tar", "--extract", "--file", downloads() / "debian.tar", cwd=root)
    install_orrery(root)
    write_cases(root / "cases")
    return root


@functools.cache
def debian_13():
    script = ('mount --bind "$0" "$0"; mount --rbind /dev "$0/dev"; mount -t tmpfs none "$0/tmp"; '
              'exec chroot "$0" /run_all')
    return run("unshare", "--mount", "--net", "sh", "-ec", script, prepared_root(), env={"PATH": test_images.PATH})


@functools.cache
def qemu():
    needs.program("qemu-system-x86_64")
    run("mkfs.ext4", "-d", prepared_root(), WORK / "disk", "4G")
    # With -icount the guest's clock counts instructions, so that slow emulation does not look like a hang. While
    # the guest is idle its clock must follow the host's: with sleep=off, a wait for the disk would time out at once.
    return run("qemu-system-x86_64", "-cpu", "EPYC", "-icount", "shift=0,sleep=on", "-m", "4G", "-nographic",
               "-no-reboot", "-nic", "none", "-drive", f"file={WORK}/disk,format=raw,if=none,id=disk",
               "-device", "nvme,drive=disk,serial=1", "-kernel", *downloads().glob("boot/vmlinuz*"),
               "-append", "root=/dev/nvme0n1 rootwait rw console=ttyS0 quiet panic=-1 mitigations=off init=/init",
               errors="replace")


def check(machine, file):
    line = re.search(rf"result {re.escape(file)} (\{{.*)", machine())
    assert line, machine()
    (result,) = json.loads(line[1])["results"]
    if file.endswith(".pack"):
        print(machine.__name__, file, result["replay"], flush=True)
        # Another kernel places mappings differently, so there the run itself may differ.
        assert result["replay"]["result"] in ("same_run", "same_failure" if machine is qemu else "same_run"), result
    else:
        assert result["outcome"] == "pass", result


if __name__ == "__main__":
    ORRERY = pathlib.Path(sys.argv[1]).resolve()
    NAMES = sys.argv[2:] or list(FAILURES)
    with tempfile.TemporaryDirectory() as directory:
        WORK = pathlib.Path(directory)
        sys.exit(run_and_summarise(suite_of({
            f"{file} in {machine.__name__}": functools.partial(check, machine, file)
            for machine in (debian_13, qemu) for file in (*(f"{name}.pack" for name in NAMES), "image.json")})))
