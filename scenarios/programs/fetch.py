#!/usr/bin/env python3
"""Fetches versions of servers, such as postgresql=17, from Debian or conda-forge into Orrery's cache.

Each becomes a container image with the server, Python and the client library that its driver uses. Packages are only
unpacked: none of their scripts runs, no service is installed, and root is not needed. recipes/ says what goes in.
The version "testing" is whatever Debian testing has today. packages.txt next to each image has the exact versions.
"""

import argparse
import dataclasses
import fcntl
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import tomllib
import urllib.parse

RECIPES = pathlib.Path(__file__).resolve().parent / "recipes"
BASE_PACKAGES = ["bash", "coreutils", "dash", "findutils", "grep", "hostname", "libc-bin", "mawk", "netbase", "procps",
                 "python3", "sed"]
CONDA_PREFIX = "/opt/conda"
USER = 1000
FILES = {
    "etc/passwd": f"root:x:0:0::/root:/bin/sh\nserver:x:{USER}:{USER}::/node:/bin/sh\n",
    "etc/group": f"root:x:0:\nserver:x:{USER}:\n",
    "etc/nsswitch.conf": "passwd: files\ngroup: files\nhosts: files dns\n",
}


class Failure(Exception):
    pass


@dataclasses.dataclass
class Recipe:
    debian: str = "bookworm"
    packages: list[str] = dataclasses.field(default_factory=list)  # of that Debian release
    conda: list[str] = dataclasses.field(default_factory=list)
    path: list[str] = dataclasses.field(default_factory=list)  # directories to put first on PATH; * is a wildcard


def read_recipe(name: str, version: str) -> Recipe:
    """A recipe's top-level keys apply to all versions. The version "*" stands for any that is not listed."""
    known = sorted(path.stem for path in RECIPES.glob("*.toml"))
    if name not in known:
        raise Failure(f"expected one of {', '.join(known)}, found {name}")
    common = tomllib.loads((RECIPES / f"{name}.toml").read_text(encoding="utf-8"))
    versions = common.pop("versions")
    if version not in versions.keys() - {"*"} and not ("*" in versions and re.fullmatch(r"\d[\w.]*", version)):
        choices = ", ".join("any version of conda-forge" if each == "*" else each for each in versions)
        raise Failure(f"expected {name}=VERSION with one of: {choices}")
    own = versions.get(version, versions.get("*"))
    lists = {key: [each.replace("{version}", version) for each in common.get(key, []) + own.get(key, [])]
             for key in ("packages", "conda", "path")}
    return Recipe(own.get("debian", common.get("debian", Recipe.debian)), **lists)


def run(*command: str | pathlib.Path, directory: pathlib.Path | None = None) -> str:
    try:
        done = subprocess.run(command, cwd=directory, capture_output=True, text=True, errors="replace", check=False,
                              env={**os.environ, "LC_ALL": "C"})
    except FileNotFoundError:
        raise Failure(f"this needs the program {command[0]}") from None
    if done.returncode != 0:
        raise Failure(f"{command[0]} failed:\n{(done.stdout + done.stderr)[-2000:]}")
    return done.stdout


def debian_mirror() -> str:
    used = run("apt-get", "indextargets", "--format", "$(REPO_URI)", "Origin: Debian", "Label: Debian").split()
    return used[0] if used else "https://deb.debian.org/debian"


def download_packages(recipe: Recipe, state: pathlib.Path) -> list[pathlib.Path]:
    """Uses apt with lists of its own and an empty status file, so the result has all dependencies."""
    for directory in ("lists/partial", "archives/partial"):
        (state / directory).mkdir(parents=True)
    keyring = pathlib.Path("/usr/share/keyrings/debian-archive-keyring.gpg")
    if not keyring.exists():
        raise Failure("this needs the package debian-archive-keyring")
    source = f"deb [arch=amd64 signed-by={keyring}] {debian_mirror()} {recipe.debian} main\n"
    (state / "sources.list").write_text(source)
    (state / "status").touch()
    settings = {"Dir::State": state, "Dir::State::status": state / "status", "Dir::Cache": state,
                "Dir::Etc::SourceList": state / "sources.list", "Dir::Etc::SourceParts": "/dev/null",
                "Dir::Etc::PreferencesParts": "/dev/null", "Debug::NoLocking": 1, "Acquire::Languages": "none",
                "APT::Sandbox::User": "root", "APT::Install-Recommends": 0}
    (state / "apt.conf").write_text("#clear APT::Update;\n#clear DPkg;\n"  # the machine's hooks are for its own lists
                                    + "".join(f'{key} "{value}";\n' for key, value in settings.items()))
    apt = ["apt-get", "--quiet", "--config-file", str(state / "apt.conf")]
    run(*apt, "update", "--error-on=any")
    run(*apt, "install", "--yes", "--download-only", *BASE_PACKAGES, *recipe.packages)
    return sorted((state / "archives").glob("*.deb"))


def unpack_packages(packages: list[pathlib.Path], root: pathlib.Path) -> None:
    for name in ("bin", "lib", "lib64", "sbin"):
        (root / "usr" / name).mkdir(parents=True)
        (root / name).symlink_to(f"usr/{name}")
    unused = [f"--exclude=./usr/share/{name}" for name in ("doc", "info", "locale", "man")]
    for package in packages:
        run("bash", "-c", 'set -o pipefail; dpkg-deb --fsys-tarfile "$0" | tar "$@"', package, "--extract", "--file=-",
            "--no-same-owner", "--no-same-permissions", "--keep-directory-symlink", "--directory", root, *unused)


def configure(root: pathlib.Path) -> None:
    """Does the little of the packages' scripts that servers need. Without .pyc files every job would start slowly."""
    for name, text in FILES.items():
        (root / name).write_text(text)
    for name in ("run", "tmp"):
        (root / name).mkdir(exist_ok=True)
    (root / "tmp").chmod(0o1777)
    (root / "usr/bin/awk").symlink_to("mawk")
    for java in root.glob("usr/lib/jvm/java-*-openjdk-amd64/bin/java"):
        (root / "usr/bin/java").unlink(missing_ok=True)
        (root / "usr/bin/java").symlink_to(f"/{java.relative_to(root)}")
    libraries = root / "usr/lib/x86_64-linux-gnu"
    run(libraries / "ld-linux-x86-64.so.2", "--library-path", libraries, root / "usr/bin/python3", "-I", "-S", "-c",
        "import compileall, py_compile, sys\n"
        "for each in sys.argv[2:]: compileall.compile_dir(each, quiet=2, force=True, "
        "stripdir=sys.argv[1], prependdir='/', invalidation_mode=py_compile.PycInvalidationMode.UNCHECKED_HASH)",
        root, *sorted(root.glob("usr/lib/python3*")))
    for compiled in root.glob("usr/lib/python3*/**/*.pyc"):
        os.utime(compiled, (0, 0))


def build_image(recipe: Recipe, work: pathlib.Path) -> pathlib.Path:
    """Returns a runtime bundle: rootfs/ and config.json."""
    bundle, root = work / "bundle", work / "bundle/rootfs"
    packages = download_packages(recipe, work / "apt")
    unpack_packages(packages, root)
    configure(root)
    if recipe.conda:
        run("micromamba", "create", "--yes", "--quiet", "--always-copy", "--no-pyc", "--override-channels", "--channel",
            "conda-forge", "--prefix", f"{root}{CONDA_PREFIX}", "--relocate-prefix", CONDA_PREFIX, *recipe.conda)
    packages += sorted(root.glob(f".{CONDA_PREFIX}/conda-meta/*.json"))
    (bundle / "packages.txt").write_text("".join(f"{urllib.parse.unquote(each.stem)}\n" for each in packages))
    first = [f"/{each.relative_to(root)}" for pattern in recipe.path for each in sorted(root.glob(f".{pattern}"))]
    # Debian's python3 has the client library, so it comes before one that a conda package may have brought.
    path = [*first, "/usr/sbin", "/usr/bin", f"{CONDA_PREFIX}/bin"]
    process = {"args": ["sh"], "cwd": "/node", "user": {"uid": USER, "gid": USER},
               "env": [f"PATH={':'.join(path)}", "LANG=C.UTF-8"]}
    configuration = {"ociVersion": "1.0.2", "root": {"path": "rootfs"}, "process": process}
    (bundle / "config.json").write_text(json.dumps(configuration))
    return bundle


def cache_directory() -> pathlib.Path:
    if own := os.environ.get("ORRERY_CACHE"):
        return pathlib.Path(own).absolute()
    return pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "orrery"


def fetch(server: str, again: bool) -> None:
    name, _, version = server.partition("=")
    recipe = read_recipe(name, version)
    target = cache_directory() / "servers" / server
    cache_directory().mkdir(mode=0o700, parents=True, exist_ok=True)
    target.parent.mkdir(exist_ok=True)
    with open(target.with_name(f"{server}.lock"), "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        for leftover in target.parent.glob(f".{server}-*"):
            shutil.rmtree(leftover)
        if again or not target.exists():
            print(f"fetching {server}", file=sys.stderr)
            with tempfile.TemporaryDirectory(prefix=f".{server}-", dir=target.parent) as work:
                bundle = build_image(recipe, pathlib.Path(work))
                if target.exists():
                    target.rename(pathlib.Path(work) / "old")
                bundle.rename(target)
    print(f"{server} is in {target}")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("servers", nargs="+", metavar="NAME=VERSION")
    parser.add_argument("--again", action="store_true", help="replace what is in the cache")
    arguments = parser.parse_args()
    os.umask(0o022)
    for server in arguments.servers:
        try:
            fetch(server, arguments.again)
        except (Failure, OSError) as failure:
            print(f"{parser.prog}: {server}: {failure}", file=sys.stderr)
            return 2
    return 0


if __name__ == "__main__":
    sys.exit(main())
