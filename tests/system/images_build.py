#!/usr/bin/env python3
"""Builds the images of tests/system/images.py as `docker save` archives, without a registry or a container engine.

The Debian images share a base layer that mmdebstrap makes from this machine's Debian sources. Each adds one layer:
the script install.sh of its recipe runs in a chroot without a network, and umoci records what it changed. That needs
root. A layer is built again only when its recipe or its parent has changed.
"""

import argparse
import dataclasses
import gzip
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path[:0] = [str(TESTS / "support")]
import needs  # noqa: E402
import test_images  # noqa: E402

RECIPES = TESTS / "data/images/recipes"
DEFAULT_DIRECTORY = TESTS.parent / "build-images"
SECOND = 1_000_000_000

# Recipes call this once they have created their users, so that the packages do not choose the IDs.
INSTALL_PACKAGES = """#!/bin/sh
exec apt-get install --yes --quiet --no-install-recommends -o Dpkg::Options::=--force-confold \
  -o Dpkg::Options::=--force-unsafe-io /mnt/packages/*.deb
"""
IN_CHROOT = """mount --rbind /dev "$1/dev" && mount -t proc proc "$1/proc" && mount --bind "$2" "$1/mnt" &&
exec chroot "$1" env --chdir /mnt/recipe ./install.sh"""


@dataclasses.dataclass(frozen=True)
class Recipe:
    config: dict
    parent: str | None = None
    packages: str = ""


IMAGES = {
    "debian": Recipe({"Cmd": ["bash"]}),
    "postgres": Recipe({
        "Entrypoint": ["docker-entrypoint.sh"], "Cmd": ["postgres"], "StopSignal": "SIGINT",
        "Env": [f"PATH={test_images.PATH}:/usr/lib/postgresql/current/bin", "LANG=en_US.utf8",
                "PGDATA=/var/lib/postgresql/data"],
        "Volumes": {"/var/lib/postgresql/data": {}}, "ExposedPorts": {"5432/tcp": {}},
    }, "debian", "postgresql gosu locales"),
    "redis": Recipe({
        "Entrypoint": ["docker-entrypoint.sh"], "Cmd": ["redis-server"], "WorkingDir": "/data",
        "Volumes": {"/data": {}}, "ExposedPorts": {"6379/tcp": {}},
    }, "debian", "redis-server"),
    "nginx": Recipe({
        "Entrypoint": ["/docker-entrypoint.sh"], "Cmd": ["nginx", "-g", "daemon off;"], "StopSignal": "SIGQUIT",
        "ExposedPorts": {"80/tcp": {}},
    }, "debian", "nginx gettext-base curl"),
    "python": Recipe({"Cmd": ["python3"], "Env": ["LANG=C.UTF-8"]},
                     "debian", "gunicorn python3-flask python3-psycopg2 python3-redis"),
    "app": Recipe({
        "Entrypoint": ["tini", "--"], "Cmd": ["gunicorn", "--bind", "0.0.0.0:8000", "--threads", "4", "shop:app"],
        "User": "app", "WorkingDir": "/app", "Env": ["LANG=C.UTF-8", "PYTHONUNBUFFERED=1"],
        "Healthcheck": {"Test": ["CMD", "python", "manage.py", "probe"], "Interval": SECOND, "Timeout": 5 * SECOND},
        "ExposedPorts": {"8000/tcp": {}},
    }, "python", "tini"),
    "musl": Recipe({"Entrypoint": ["docker-entrypoint.sh"], "Cmd": ["greeter", "serve"], "Volumes": {"/data": {}}}),
    "scratch": Recipe({"Entrypoint": ["/greeter"], "Cmd": ["serve"], "User": "65532:65532"}),
}


def run(*command, **options):
    done = subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True, check=False, **options)
    if done.returncode != 0:
        raise RuntimeError(f"{command[0]} exited with status {done.returncode}:\n{done.stdout[-4000:]}")
    return done.stdout


def debian_root(archive, release=None):
    """Writes a minimal Debian as a tar archive. The default is this machine's release."""
    needs.root()
    needs.program("mmdebstrap")
    sources = run("apt-get", "indextargets", "--format", f"deb $(REPO_URI) {release or '$(RELEASE)'} main",
                  "Label: Debian" if release else "Origin: Debian",  # security updates have releases of their own
                  "Created-By: Packages", "Component: main").splitlines()
    needs.that(sources, "Debian's package lists (apt-get update)")
    # The machine's settings for reaching its sources apply to the download, and are removed from the result.
    settings = [line for line in run("apt-config", "dump", "--no-empty", "Acquire").splitlines()
                if line.lower().startswith(("acquire::check-", "acquire::http"))]
    run("mmdebstrap", "--variant=minbase", "--mode=root", "--skip=output/dev",
        *(f"--aptopt={line}" for line in settings),
        *(f"--dpkgopt=path-exclude=/usr/share/{name}/*" for name in ("doc", "info", "locale", "man")),
        "--dpkgopt=path-include=/usr/share/locale/locale.alias",
        '--customize-hook=cd "$1/etc" && rm -f apt/apt.conf.d/99mmdebstrap && '
        "truncate --size 0 apt/sources.list hostname resolv.conf",
        '--customize-hook=printf "#!/bin/sh\\nexit 101\\n" | install /dev/stdin "$1/usr/sbin/policy-rc.d"',
        "", archive, *dict.fromkeys(sources))
    (archive.parent / "dev").mkdir()
    run("tar", "--append", "--file", archive, "./dev", cwd=archive.parent)


def base_layer(work):
    debian_root(work / "base.tar")
    return (work / "base.tar").read_bytes()


def installed_layer(name, parent, work):
    """Runs a recipe on top of the image `parent`, and returns the changes."""
    needs.root()
    needs.program("umoci")
    layout, bundle, inputs = work / "layout", work / "bundle", work / "inputs"
    root = bundle / "rootfs"
    parent.write_oci_layout(layout)
    run("umoci", "unpack", "--image", f"{layout}:latest", bundle)
    shutil.copytree(RECIPES / name, inputs / "recipe")
    (inputs / "install_packages").write_text(INSTALL_PACKAGES)
    (inputs / "install_packages").chmod(0o755)
    (inputs / "packages/partial").mkdir(parents=True)
    run("apt-get", "install", "--yes", "--download-only", "--no-install-recommends",
        "-o", f"Dir::State::status={root}/var/lib/dpkg/status", "-o", f"Dir::Cache={inputs}",
        "-o", f"Dir::State::extended_states={inputs}/states", "-o", "Dir::Cache::archives=packages",
        *IMAGES[name].packages.split())
    run("unshare", "--mount", "--net", "--pid", "--fork", "sh", "-c", IN_CHROOT, "sh", root, inputs,
        env={"PATH": f"{test_images.PATH}:/mnt", "DEBIAN_FRONTEND": "noninteractive"})
    for cache in (root / "var/cache/apt").glob("*.bin"):
        cache.unlink()
    run("umoci", "repack", "--image", f"{layout}:latest", bundle)

    def blob(descriptor):
        return (layout / "blobs" / descriptor["digest"].replace(":", "/")).read_bytes()

    (manifest,) = json.loads((layout / "index.json").read_text())["manifests"]
    return gzip.decompress(blob(json.loads(blob(manifest))["layers"][-1]))


def musl_layers(work):
    needs.program("musl-gcc")
    loader = pathlib.Path("/lib/ld-musl-x86_64.so.1")
    entries = [test_images.directory("/data"), test_images.directory("/lib"),
               test_images.file(str(loader), loader.read_bytes(), 0o755)]
    shutil.copy(RECIPES / "musl/docker-entrypoint.sh", work)
    for source in sorted((RECIPES / "musl").glob("*.c")):
        run("musl-gcc", "-O1", "-o", work / source.stem.replace("_", "-"), source)
    entries += [test_images.file(f"/usr/local/bin/{path.name}", path.read_bytes(), 0o755)
                for path in sorted(work.iterdir())]
    return [test_images.busybox(), entries]


def scratch_layers(work):
    needs.program("go")
    run("go", "build", "-trimpath", "-o", work / "greeter", RECIPES / "scratch/greeter.go",
        env={**os.environ, "CGO_ENABLED": "0"})
    return [[test_images.file("/greeter", (work / "greeter").read_bytes(), 0o755)]]


def fingerprint(name):
    """A hash of everything in the repository that decides an image's layers."""
    recipe = IMAGES[name]
    paths = sorted((RECIPES / name).glob("*"))
    parts = [recipe.packages, recipe.parent and fingerprint(recipe.parent)]
    parts += [[path.name, path.read_text()] for path in paths if path.is_file()]
    return test_images.sha256(test_images.json_of(parts))[:16]


def layers_of(name, directory):
    """Returns the image's layers, building those that are not in `directory` yet."""
    recipe = IMAGES[name]
    below = layers_of(recipe.parent, directory) if recipe.parent else []
    cached = directory / "layers" / f"{name}-{fingerprint(name)}"
    if not cached.exists():
        print(f"building the image {name}", flush=True)
        cached.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=cached.parent) as temporary:
            work = pathlib.Path(temporary)
            if recipe.parent:
                layers = [installed_layer(name, test_images.Image(below), work)]
            else:
                layers = {"debian": lambda work: [base_layer(work)], "musl": musl_layers,
                          "scratch": scratch_layers}[name](work)
            (work / "result").mkdir()
            for number, layer in enumerate(test_images.Image(layers).layers):
                (work / f"result/{number}.tar").write_bytes(layer)
            for outdated in cached.parent.glob(f"{name}-*"):
                shutil.rmtree(outdated)
            (work / "result").rename(cached)
    return below + [path.read_bytes() for path in sorted(cached.iterdir())]


def image_of(name, directory):
    return test_images.Image(layers_of(name, directory), IMAGES[name].config)


def archive_of(name, directory):
    """Returns the path of the image's archive in `directory`, after bringing it up to date."""
    archive, stamp = directory / f"{name}.tar", directory / f"{name}.stamp"
    wanted = f"{fingerprint(name)} {json.dumps(IMAGES[name].config)}"
    if not (archive.exists() and stamp.exists() and stamp.read_text() == wanted):
        partial = archive.with_suffix(".partial")
        image_of(name, directory).write_docker_archive(partial, f"localhost/{name}:latest")
        partial.rename(archive)
        stamp.write_text(wanted)
    return archive


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--directory", type=pathlib.Path, default=DEFAULT_DIRECTORY, help="default: build-images")
    parser.add_argument("names", nargs="*", default=[], metavar="NAME", help=f"default: {', '.join(IMAGES)}")
    arguments = parser.parse_args()
    if unknown := [name for name in arguments.names if name not in IMAGES]:
        parser.error(f"unknown image: {', '.join(unknown)}; expected one of: {', '.join(IMAGES)}")
    for name in arguments.names or IMAGES:
        archive = archive_of(name, arguments.directory.resolve())
        print(f"{archive}: {archive.stat().st_size // 1_000_000} MB", flush=True)


if __name__ == "__main__":
    main()
