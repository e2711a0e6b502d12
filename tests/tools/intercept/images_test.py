"""Getting, unpacking and caching container images.

Usage: images_test.py ORRERY
"""

import gzip
import json
import lzma
import pathlib
import shutil
import signal
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from image_loads import ImageLoads, contents  # noqa: E402
from test_images import Image, directory, file, hard_link, opaque, symlink, whiteout  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

FILES = {"/greeting": "hello", "/large": "x" * 300_000}
GOOD = Image([[file(path, text)] for path, text in FILES.items()], {"Cmd": ["greet"]})
REFERENCE = "localhost:5000/app:1"


class Forms(ImageLoads):
    def test_archives_and_layouts_are_the_same_image(self) -> None:
        archive = GOOD.write_docker_archive(self.directory / "a.tar").read_bytes()
        (self.directory / "a.tar.gz").write_bytes(gzip.compress(archive))
        (self.directory / "a.tar.xz").write_bytes(lzma.compress(archive))
        shutil.make_archive(self.directory / "oci", "tar", GOOD.write_oci_layout(self.directory / "layout"))
        for source in ("a.tar", "a.tar.gz", "a.tar.xz", "layout", "layout:latest", "oci.tar"):
            image = self.load(source, ORRERY_CACHE=f"cache of {source}")
            self.assertEqual((image["digest"], image["command"], contents(image)), (GOOD.id, ["greet"], FILES), source)

    def test_a_directory_is_copied_again_when_it_changes(self) -> None:
        (self.directory / "tree").mkdir()
        (self.directory / "tree/a").write_text("old")
        old = self.load("./tree")
        (self.directory / "tree/a").write_text("newer")
        new = self.load("./tree")
        self.assertEqual((contents(old), contents(new)), ({"/a": "old"}, {"/a": "newer"}))
        self.assertNotEqual(old["digest"], new["digest"])

    def test_a_tag_chooses_among_several_images(self) -> None:
        index = GOOD.write_oci_layout(self.directory / "all", "one") / "index.json"
        first = json.loads(index.read_text())["manifests"]
        Image([[file("/other")]]).write_oci_layout(self.directory / "all", "two")
        index.write_text(json.dumps({"manifests": first + json.loads(index.read_text())["manifests"]}))
        self.refuses("all", "choose one as PATH:TAG (its tags are one, two)")
        self.refuses("all:three", "no image with the tag three")
        self.assertEqual(self.load("all:one")["digest"], GOOD.id)


class Layers(ImageLoads):
    def archive(self, *layers: list) -> str:
        return Image(layers).write_docker_archive(self.directory / "a.tar").name

    def test_whiteouts_hide_only_lower_layers(self) -> None:
        lower = [file("/gone"), file("/kept"), file("/tree/a"), file("/emptied/old"), file("/replaced/a")]
        upper = [whiteout("/gone"), whiteout("/tree"), file("/emptied/new"), opaque("/emptied"), file("/replaced")]
        self.assertEqual(set(contents(self.load(self.archive(lower, upper)))), {"/kept", "/emptied/new", "/replaced"})

    def test_a_hard_link_keeps_its_contents_when_the_other_name_is_replaced(self) -> None:
        source = self.archive([file("/a", "old"), hard_link("/b", "/a")], [file("/a", "new")])
        self.assertEqual(contents(self.load(source)), {"/a": "new", "/b": "old"})

    def test_symbolic_links_are_resolved_inside_the_image(self) -> None:
        outside = self.directory / "outside"
        outside.mkdir()
        (outside / "mine").touch()
        links = [directory(str(outside)), symlink("/absolute", str(outside)), symlink("/up", "../" * 20 + str(outside))]
        image = self.load(self.archive(links, [file("/absolute/a"), file("/up/b"), whiteout("/absolute/mine")]))
        self.assertEqual(set(contents(image)), {f"{outside}/a", f"{outside}/b"})
        self.assertEqual(list(outside.iterdir()), [outside / "mine"])

    def test_entries_that_name_the_outside_are_refused(self) -> None:
        self.refuses(self.archive([file("../escaped")]), "is outside the image's root")
        self.refuses(self.archive([hard_link("/a", str(self.directory / "a.tar"))]), "not a file of the image")

    def test_the_cache_has_no_setuid_file(self) -> None:
        image = self.load(self.archive([file("/tool", mode=0o4755, owner=(7, 8))]))
        self.assertEqual(pathlib.Path(image["root"], "tool").stat().st_mode & 0o7777, 0o755)
        self.assertIn({"path": "/tool", "user": 7, "group": 8, "permissions": "4755"}, image["owners"])


class BadImages(ImageLoads):
    def setUp(self) -> None:
        super().setUp()
        self.good = GOOD.write_docker_archive(self.directory / "good.tar").read_bytes()

    def tearDown(self) -> None:
        self.assertEqual(contents(self.load("good.tar")), FILES, "the cache is still usable")

    def test_truncated(self) -> None:
        for whole in (self.good, gzip.compress(self.good)):
            (self.directory / "bad.tar").write_bytes(whole[:len(whole) // 2])
            self.refuses("bad.tar", "truncated")

    def test_corrupt_also_if_the_intact_image_is_cached(self) -> None:
        (self.directory / "bad.tar").write_bytes(self.good.replace(b"hello", b"jello"))
        self.refuses("bad.tar", "corrupt: its digest is")
        self.load("good.tar")
        self.refuses("bad.tar", "layer 1 of 2")

    def test_not_an_image(self) -> None:
        for content, message in ((b"text" * 500, "not a tar archive"), (GOOD.layers[0], "docker export")):
            (self.directory / "bad.tar").write_bytes(content)
            self.refuses("bad.tar", message)

    def test_another_architecture(self) -> None:
        Image(GOOD.layers, architecture="arm64").write_docker_archive(self.directory / "bad.tar")
        self.refuses("bad.tar", "is for linux/arm64, but only linux/amd64 can run")

    def test_missing_layer(self) -> None:
        blobs = GOOD.write_oci_layout(self.directory / "layout").glob("blobs/*/*")
        max(blobs, key=lambda blob: blob.stat().st_size).unlink()
        self.refuses("layout", "is missing; save or copy the image again")

    def test_limits(self) -> None:
        self.refuses("good.tar", "100,000 bytes; set ORRERY_IMAGE_MAX_SIZE", ORRERY_IMAGE_MAX_SIZE="100k")
        self.refuses("good.tar", "set ORRERY_IMAGE_MAX_FILES", ORRERY_IMAGE_MAX_FILES="1")
        self.refuses("good.tar", "expected a positive number", ORRERY_IMAGE_MAX_SIZE="large")

    def test_full_disk(self) -> None:
        needs.program("unshare")
        self.cache.parent.mkdir()
        script = """/bin/mount -t tmpfs -o size=100k none cache
            "$@"; status=$?
            /bin/mount -o remount,size=10m cache && "$@" >/dev/null && exit $status"""
        wrapper = (shutil.which("unshare"), "--map-root-user", "--mount", "/bin/sh", "-c", f"{script}; exit 9", "sh")
        self.refuses("good.tar", "No space left on device; free some space", wrapper=wrapper)


class Cache(ImageLoads):
    def setUp(self) -> None:
        super().setUp()
        GOOD.write_docker_archive(self.directory / "a.tar")

    def test_parallel_processes_unpack_once(self) -> None:
        unpacked = 0
        for process in [self.start("--json", "--image", "a.tar") for _ in range(4)]:
            self.assertEqual(contents(json.loads(self.finish(process, 0))["images"][0]), FILES)
            unpacked += self.errors.count("unpacking")
        self.assertEqual(unpacked, 1)

    def test_the_work_of_a_killed_process_is_removed(self) -> None:
        self.provide("skopeo", 'for last; do :; done; echo half >"${last#dir:}/layer"; kill -9 $PPID')
        self.finish(self.start("--image", REFERENCE), -signal.SIGKILL)
        self.assertTrue(list(self.cache.glob("pending/*/layer")))
        self.assertEqual(contents(self.load("a.tar")), FILES)
        self.assertFalse((self.cache / "pending").exists())

    def test_a_tree_that_was_deleted_is_unpacked_again(self) -> None:
        shutil.rmtree(self.load("a.tar")["root"])
        self.assertEqual(contents(self.load("a.tar")), FILES)


class References(ImageLoads):
    def provide_engine(self, engine: str, image: Image) -> None:
        image.write_docker_archive(self.directory / "saved")
        printed = image.id if engine == "docker" else image.id.removeprefix("sha256:")
        self.provide(engine, f"case $1 in image) echo {printed};; save) cat saved;; esac")

    def test_a_local_image_is_saved_again_only_when_its_tag_moves(self) -> None:
        for engine in ("podman", "docker"):
            old, new = (Image([[file(f"/{engine}", text)]]) for text in ("old", "new"))
            for image in (old, old, new):
                self.provide_engine(engine, image)
                self.assertEqual(self.load(REFERENCE)["digest"], image.id)
            self.assertEqual(self.calls(f"{engine} save"), 2)

    def test_an_image_is_pulled_once_and_never_offline(self) -> None:
        GOOD.write_oci_layout(self.directory / "remote")
        self.provide("skopeo", 'for last; do :; done; cp -r remote/. "${last#dir:}"')
        self.refuses(REFERENCE, "ORRERY_OFFLINE forbids", ORRERY_OFFLINE="1")
        for offline in ("", "", "1"):
            self.assertEqual(self.load(REFERENCE, ORRERY_OFFLINE=offline)["digest"], GOOD.id)
        self.assertEqual(self.calls("skopeo"), 1)

    def test_the_message_says_how_to_get_the_image(self) -> None:
        self.refuses(REFERENCE, f"docker save -o app.tar {REFERENCE}")
        self.provide("skopeo", "echo manifest unknown >&2; exit 1")
        self.refuses(REFERENCE, "manifest unknown")
        self.refuses("etcd=3.5", "fetch.py etcd=3.5")

    def test_a_mistyped_path_is_not_pulled(self) -> None:
        GOOD.write_docker_archive(self.directory / "server.tar")
        self.provide("skopeo", "exit 1")
        self.refuses("sever.tar", 'did you mean "server.tar"?')
        self.assertEqual(self.calls("skopeo"), 0)


if __name__ == "__main__":
    sys.exit(run_and_summarise())
