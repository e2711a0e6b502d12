"""Writes container images for tests, without a container engine and without root.

An image is a list of layers and a configuration, and a layer is a list of entries. Owners and modes exist only in the
tar headers, and equal input gives equal bytes:

    image = Image([busybox(), [file("/greeting", "hello", owner=(1000, 1000))]], {"Cmd": ["cat", "/greeting"]})
    image.write_docker_archive(directory / "hello.tar")
"""

import dataclasses
import gzip
import hashlib
import io
import json
import os
import pathlib
import re
import shutil
import subprocess
import tarfile

import needs

ROOT = (0, 0)
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
MODIFICATION_TIME = 1_700_000_000
OCI = "application/vnd.oci.image"
PASSWD = """\
root:x:0:0:root:/root:/bin/sh
postgres:x:999:999::/var/lib/postgresql:/bin/sh
app:x:1000:1000::/app:/bin/sh
nobody:x:65534:65534::/nonexistent:/bin/false
"""
GROUP = """\
root:x:0:
staff:x:50:app
postgres:x:999:
app:x:1000:
nogroup:x:65534:
"""


@dataclasses.dataclass(frozen=True)
class Entry:
    """One member of a layer. Parent directories are not added for it."""

    path: str
    type: bytes  # tarfile.REGTYPE and so on
    mode: int
    owner: tuple[int, int] = ROOT
    content: bytes = b""
    target: str = ""


def file(path, content="", mode=0o644, owner=ROOT):
    return Entry(path, tarfile.REGTYPE, mode, owner, content.encode() if isinstance(content, str) else content)


def script(path, body, owner=ROOT):
    """An executable file for /bin/sh."""
    return file(path, f"#!/bin/sh\n{body}\n", 0o755, owner)


def directory(path, mode=0o755, owner=ROOT):
    return Entry(path, tarfile.DIRTYPE, mode, owner)


def symlink(path, target, owner=ROOT):
    return Entry(path, tarfile.SYMTYPE, 0o777, owner, target=target)


def hard_link(path, target, mode=0o644, owner=ROOT):
    return Entry(path, tarfile.LNKTYPE, mode, owner, target=target.lstrip("/"))


def whiteout(path):
    """Removes `path` of the lower layers."""
    parent, name = os.path.split(path)
    return file(os.path.join(parent, f".wh.{name}"))


def opaque(path):
    """Removes what the lower layers have in the directory `path`."""
    return file(os.path.join(path, ".wh..wh..opq"))


def is_dynamic(program):
    return subprocess.run(["ldd", program], capture_output=True, check=False).returncode == 0


def busybox():
    """A base layer: the host's static busybox with its applets in /bin, the users of PASSWD, and usual directories."""
    program = shutil.which("busybox")
    needs.that(program and not is_dynamic(program), "the program busybox, statically linked")
    applets = subprocess.run([program, "--list"], capture_output=True, text=True, check=True).stdout.split()
    return [
        *map(directory, "/bin /dev /etc /home /proc /run /sys /usr /usr/bin /usr/local /usr/local/bin /var".split()),
        directory("/app", owner=(1000, 1000)),
        directory("/root", 0o700),
        directory("/tmp", 0o1777),
        symlink("/var/run", "/run"),
        file("/etc/passwd", PASSWD),
        file("/etc/group", GROUP),
        file("/bin/busybox", pathlib.Path(program).read_bytes(), 0o755),
        *(symlink(f"/bin/{applet}", "busybox") for applet in applets if applet != "busybox"),
        symlink("/usr/bin/env", "/bin/busybox"),
    ]


def host_program(name, path=None):
    """A layer with a program of the host, at `path` or in /usr/local/bin, and with its loader and shared libraries."""
    needs.program(os.fspath(name))
    program = pathlib.Path(shutil.which(name))
    listed = subprocess.run(["ldd", program], capture_output=True, text=True, check=False).stdout
    sources = {library: pathlib.Path(library) for library in re.findall(r"(/\S+) \(0x", listed)}
    sources[path or f"/usr/local/bin/{program.name}"] = program
    parents = {str(parent) for place in sources for parent in pathlib.PurePath(place).parents} - {"/"}
    return [*map(directory, sorted(parents)),
            *(file(place, source.read_bytes(), 0o755) for place, source in sorted(sources.items()))]


def tar_of(entries):
    """The uncompressed tar archive of a layer."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w", format=tarfile.PAX_FORMAT) as archive:
        for entry in entries:
            header = tarfile.TarInfo(entry.path.lstrip("/") or ".")
            header.type, header.mode, header.linkname = entry.type, entry.mode, entry.target
            header.uid, header.gid = entry.owner
            header.size, header.mtime = len(entry.content), MODIFICATION_TIME
            archive.addfile(header, io.BytesIO(entry.content))
    return buffer.getvalue()


def sha256(content):
    return hashlib.sha256(content).hexdigest()


def json_of(value):
    return json.dumps(value, sort_keys=True).encode()


class Image:
    """`config` has the keys of the OCI image configuration: Entrypoint, Cmd, Env, User, WorkingDir, Volumes and so on.

    Env gets a PATH if it has none. A layer is a list of entries, or the bytes of a tar archive.
    """

    def __init__(self, layers, config=None, architecture="amd64"):
        self.layers = [layer if isinstance(layer, bytes) else tar_of(layer) for layer in layers]
        config = dict(config or {})
        if not any(variable.startswith("PATH=") for variable in config.get("Env", [])):
            config["Env"] = [f"PATH={PATH}", *config.get("Env", [])]
        self.configuration = json_of({
            "architecture": architecture, "os": "linux", "config": config,
            "rootfs": {"type": "layers", "diff_ids": [f"sha256:{sha256(layer)}" for layer in self.layers]},
        })
        self.id = f"sha256:{sha256(self.configuration)}"

    def write_docker_archive(self, path, tag="localhost/test:latest"):
        """Writes what `docker save` writes, and returns `path`."""
        layer_names = [f"{sha256(layer)}/layer.tar" for layer in self.layers]
        configuration_name = f"{sha256(self.configuration)}.json"
        members = {
            **dict(zip(layer_names, self.layers)),
            configuration_name: self.configuration,
            "manifest.json": json_of([{"Config": configuration_name, "RepoTags": [tag], "Layers": layer_names}]),
        }
        pathlib.Path(path).write_bytes(tar_of(file(name, content) for name, content in members.items()))
        return path

    def write_oci_layout(self, path, tag="latest"):
        """Writes an OCI image layout with gzip layers into the directory `path`, and returns `path`."""
        layout = pathlib.Path(path)
        (layout / "blobs/sha256").mkdir(parents=True, exist_ok=True)

        def add_blob(kind, content):
            (layout / "blobs/sha256" / sha256(content)).write_bytes(content)
            return {"mediaType": f"{OCI}.{kind}", "digest": f"sha256:{sha256(content)}", "size": len(content)}

        manifest = add_blob("manifest.v1+json", json_of({
            "schemaVersion": 2,
            "mediaType": f"{OCI}.manifest.v1+json",
            "config": add_blob("config.v1+json", self.configuration),
            "layers": [add_blob("layer.v1.tar+gzip", gzip.compress(layer, 1, mtime=0)) for layer in self.layers],
        }))
        manifest["annotations"] = {"org.opencontainers.image.ref.name": tag}
        (layout / "index.json").write_bytes(json_of({"schemaVersion": 2, "manifests": [manifest]}))
        (layout / "oci-layout").write_bytes(json_of({"imageLayoutVersion": "1.0.0"}))
        return path
