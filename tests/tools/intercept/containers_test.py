"""Nodes that run in container images: the image's configuration, users, PID 1 and volumes.

Usage: containers_test.py ORRERY
"""

import json
import pathlib
import subprocess
import sys

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
from image_runs import ImageRuns  # noqa: E402
from test_images import Image, directory, file, host_program, script, symlink  # noqa: E402
from unittest_summary import run_and_summarise  # noqa: E402

SHOW = script("/bin/show", 'echo "$@"; exec sleep 1000')
POSTGRES = (999, 999)


def power_failure(at: str) -> dict:
    return {"at": at, "crash": "n1", "for": "100ms"}


class Containers(ImageRuns):
    def passes_for_all_users(self, system: dict, **rest: object) -> None:
        """The nodes only print what they see after a fault, and the test checks that."""
        super().passes_for_all_users(system, **{"check": ["programs", "!evidence.checks"], **rest})


class Configuration(Containers):
    def test_a_node_needs_no_command_line(self) -> None:
        entry = script("/entry", 'echo "$$ $PWD $(id) $HOME $COLOR $HOSTNAME $1"; exec sleep 1000')
        image = self.image([entry], Entrypoint=["/entry"], Cmd=["a b"], User="app", WorkingDir="/new",
                           Env=["COLOR=red"])
        self.passes_for_all_users({"images": {"n1": image}})
        self.assertEqual(self.printed(),
                         ["1 /new uid=1000(app) gid=1000(app) groups=50(staff),1000(app) /app red n1 a b"])

    def test_the_command_and_the_entry_point_are_replaced_as_in_docker(self) -> None:
        image = self.image([SHOW], Entrypoint=["show", "entry"], Cmd=["cmd"])
        for command, entry_point, line in [("'$HOME' {node}", None, "entry $HOME n1"), ("''", None, "entry"),
                                           ("", "show other", "other"), ("show alone", "''", "alone")]:
            with self.subTest(line):
                self.passes({"images": {"n1": image}, "nodes": {"n1": command}, "entrypoint": entry_point})
                self.assertEqual(self.printed(), [line])

    def test_options_override_the_image(self) -> None:
        image = self.image(User="app", WorkingDir="/app", Env=["A=1", "B=2", "GODEBUG=x=1"])
        self.expect(image, 'echo "$A$B $PWD $(id -u):$(id -G) $HOME $GODEBUG"',
                    ["13 /etc 77:50 / x=1,asyncpreemptoff=1"], user="77:staff", workdir="/etc", environment={"B": "3"})

    def test_nothing_of_the_host_is_visible(self) -> None:
        self.expect(self.image(), "echo $(ls /); ls /tmp /usr/bin/env /proc/1/root/usr/lib 2>&1 | grep -c 'No such'",
                    ["app bin dev etc home node proc root run script sys tmp usr var", "1"])

    def test_generated_files_have_their_sizes_and_can_be_opened_by_any_path(self) -> None:
        self.expect(self.image([file("/etc/hostname", "builder")]),
                    "cd /etc; cat hostname resolv.conf; stat -c %s hostname", ["n1", "nameserver 10.0.0.1", "3"])

    def test_the_hosts_devices_and_settings_cannot_be_changed(self) -> None:
        commands = ("touch /dev/null", "mknod /disk b 8 0", "echo 1 > /proc/sys/vm/swappiness")
        self.expect(self.image(), "".join(f"({each}) 2> /dev/null || echo refused\n" for each in commands),
                    ["refused"] * 3)

    def test_the_health_check_decides_readiness(self) -> None:
        image = self.image(Cmd=["sh", "-c", "sleep 3; touch /up; sleep 1000"],
                           Healthcheck={"Test": ["CMD", "ls", "/up"]})
        system = {"images": {"n1": image}, "drivers": {"d": "echo begins"}}
        self.passes(system)
        self.assertAlmostEqual(self.times("| begins")[0], 3.05, delta=0.1)
        self.passes({**system, "ready": {"n1": "none"}})
        self.assertAlmostEqual(self.times("| begins")[0], 1, delta=0.1)

    def test_a_temporary_server_on_loopback_is_not_ready(self) -> None:
        image = self.image(Cmd=["sh", "-c", "httpd -p 127.0.0.1:81; sleep 2; exec httpd -f -p 80"],
                           ExposedPorts={"80/tcp": {}}, Healthcheck={"Test": ["CMD-SHELL", "true"]})
        self.passes({"images": {"n1": image}, "drivers": {"d": "echo begins"}})
        self.assertAlmostEqual(self.times("| begins")[0], 2, delta=0.1)

    def test_an_image_needs_no_shell(self) -> None:
        image = Image([host_program("busybox", "/sleep")], {"Cmd": ["/sleep", "1000"]})
        image.write_docker_archive(self.directory / "bare.tar")
        self.passes({"images": {"n1": "bare.tar"}, "ready": {"n1": "/sleep 2"}, "drivers": {"d": "echo begins"}})
        self.assertAlmostEqual(self.times("| begins")[0], 2, delta=0.1)

    def test_jobs_have_images_too(self) -> None:
        image = self.image(Cmd=["sh", "-c", "echo done > /node/result"])
        self.passes({"images": {"job": image}, "nodes": {"n1": "sleep 1000"}, "setup": {"job": ""},
                     "final": {"check": "cat result"}})
        self.assertEqual(self.printed("check"), ["done"])

    def test_what_cannot_start_is_bad_input(self) -> None:
        image = self.image([file("/windows", "#!/bin/sh\r\n", 0o755), file("/text")])
        for options, message in [
            ({}, "has no command"),
            ({"nodes": {"n1": "absent"}}, "n1: cannot execute absent in its image: No such file"),
            ({"nodes": {"n1": "/windows"}}, "Windows line endings"),
            ({"nodes": {"n1": "/text"}}, "Permission denied"),
            ({"nodes": {"n1": "a | b"}}, "sh -c"),
            ({"nodes": {"n1": "true"}, "user": "absent"}, 'the user "absent" is not in /etc/passwd'),
            ({"nodes": {"n1": "true"}, "volumes": {"/data": "./absent"}}, "absent does not exist"),
            ({"nodes": {"n1": "true"}, "volumes": {"data": "x"}}, "expected an absolute path"),
            ({"nodes": {"n1": "true"}, "volumes": {"/etc": "./s.json"}},
             "cannot mount /etc in its image: Is a directory"),
            ({"nodes": {"n1": "true", "n2": "true"}, "workdir": "/"}, 'only to nodes in "images", and n2 is not'),
        ]:
            with self.subTest(message):
                self.assertIn(message, self.refuses({"images": {"n1": image}, **options}))

    def test_a_missing_interpreter_is_named(self) -> None:
        layer = host_program("true", "/bin/dynamic")
        loaders = [entry.path for entry in layer if pathlib.PurePath(entry.path).name.startswith("ld-")]
        needs.that(loaders, "the program true, dynamically linked")
        missing_loader = f"is dynamically linked, and the loader {loaders[0]} is missing"
        scripts = [file("/bin/nested", "#!/bin/dynamic\n", 0o755), file("/bin/bash-script", "#! /bin/bash -e\n", 0o755),
                   file("/bin/windows", "#!/bin/dynamic\r\n", 0o755)]
        (self.directory / "mounted").write_text("#!/bin/perl\n")
        (self.directory / "mounted").chmod(0o755)
        image = Image([[entry for entry in layer if entry.path not in loaders], scripts])
        image.write_docker_archive(self.directory / "bare.tar")
        for program, message in [
            ("/bin/dynamic", f"it {missing_loader}"),
            ("dynamic", f"it {missing_loader}"),
            ("./bin/dynamic", f"it {missing_loader}"),
            ("/bin/nested", f"its interpreter /bin/dynamic {missing_loader}"),
            ("/bin/bash-script", "it needs the interpreter /bin/bash, which is missing"),
            ("/mounted", "it needs the interpreter /bin/perl, which is missing"),
            ("/bin/windows", r'it has Windows line endings, so it needs the interpreter "/bin/dynamic\r"'),
        ]:
            with self.subTest(program):
                system = {"images": {"n1": "bare.tar"}, "nodes": {"n1": program}, "volumes": {"/mounted": "./mounted"}}
                self.assertIn(f"cannot execute {program} in its image: {message}", self.refuses(system))

    def test_a_directory_runs_without_the_servers_that_were_not_fetched(self) -> None:
        self.assertIn("fetch.py etcd=3.5", self.refuses({"image": "etcd=3.5", "nodes": {"n1": "etcd"}}))
        (self.directory / "s.json").rename(self.directory / "etcd.json")
        self.write({"nodes": {"n1": "sleep 1000"}})
        self.assertRegex(self.call("run", ".", status=4), "etcd.json: skipped: .*fetch.py etcd=3.5")

    def test_a_saved_failure_records_the_digest(self) -> None:
        self.write({"images": {"n1": self.image(Cmd=["false"])}})
        self.fuzz("1..1", "--no-shrink", status=1)
        saved = next((self.directory / "out").glob("programs.runs_on*.json"))
        self.assertRegex(json.loads(saved.read_text())["origin"]["programs"][0],
                         "^image image.tar: sha256:[0-9a-f]{64}$")
        self.image(Cmd=["false", "other"])
        self.assertIn("image image.tar was sha256:", self.call("run", str(saved), status=1))

    def test_a_shell_opens_in_the_image_also_after_its_command_has_ended(self) -> None:
        self.write({"images": {"n1": self.image(Cmd=["sh", "-c", "echo kept > /file; sleep 2"])}},
                   check=["!programs.runs_on"])
        for at in ("1s", "3s"):
            self.assertIn("kept",
                          self.call("shell", "s.json", "--at", at, "--node", "n1", "--", "cat", "/file", status=0))
        self.call("run", "s.json", "--keep-files", "files", status=0)
        self.assertEqual((self.directory / "files/n1/file").read_text(), "kept\n")


class Users(Containers):
    def test_ids_change_as_on_linux(self) -> None:
        needs.root()
        image = self.image([self.compiled("credentials")])
        native = subprocess.run([self.directory / "credentials"], capture_output=True, text=True, check=True)
        self.expect(image, "credentials", native.stdout.splitlines())

    def test_files_have_the_owners_of_the_image(self) -> None:
        layer = [directory("/data", 0o2500, POSTGRES), file("/data/f", "", 0o4000, (5, 6)),
                 symlink("/data/l", "f", (7, 8))]
        show = "stat -c '%u:%g %a' /data /data/f /data/l"
        self.expect(self.image(layer), f"{show}; mv /data/f /data/g; mv /data/g /data/f; {show}",
                    ["999:999 2500", "5:6 4000", "7:8 777"] * 2)

    def test_chown_and_new_files(self) -> None:
        self.expect(self.image(), """
            mkdir /data /team; touch /data/old; chown -R postgres: /data; chgrp staff /team; chmod 2775 /team
            su app -c 'touch /tmp/own /team/new; chown 0 /tmp/own; chgrp staff /tmp/own; chmod 0 /data/old'
            stat -c '%U:%G %a' /data/old /tmp/own /team/new""",
                    ["chown: /tmp/own: Operation not permitted", "chmod: /data/old: Operation not permitted",
                     "postgres:postgres 644", "app:staff 644", "app:staff 644"])

    def test_owners_survive_a_power_failure(self) -> None:
        self.expect(self.image(), """
            [ -e /app/f ] || { touch /app/f /other; chown app: /app/f; chown 5:6 /other; sync
                               sleep 1.5; rm /app/f; sleep 1000; }
            stat -c %u:%g /app/f /other""", ["1000:1000", "5:6"], (power_failure("2s"),))

    def test_setpriv_and_chroot_switch_users(self) -> None:
        image = self.image(host_program("setpriv"), host_program("/usr/sbin/chroot", "/usr/local/bin/chroot"))
        self.expect(image, """
            /usr/local/bin/setpriv --reuid 999 --regid 999 --clear-groups --inh-caps=-all id
            /usr/local/bin/chroot --userspec=5:6 / grep Uid /proc/self/status | tr '\t' ' '""",
                    ["uid=999(postgres) gid=999(postgres)", "Uid: 5 5 5 5"])

    def test_a_unix_socket_reports_the_user_of_its_peer(self) -> None:
        self.expect(self.image([self.compiled("container_probe")]), "container_probe peer", ["5:7"])


class ProcessOne(Containers):
    def test_it_adopts_orphans_and_ignores_signals(self) -> None:
        self.expect(self.image(), """
            (sleep 5 & echo $! > /pid); grep PPid /proc/$(cat /pid)/status | cut -f 2
            kill -TERM 1; kill -KILL 1; cat /proc/1/comm""", ["1", "sh"])

    def test_it_is_pid_1_again_after_every_kind_of_restart(self) -> None:
        faults = (power_failure("2s"), {**power_failure("3s"), "lose": "nothing"},
                  {"at": "4s", "terminate": "n1", "for": "1s"})
        self.expect(self.image(), "echo $$ $(ls -d /proc/[0-9]*/cwd | head -n 1); sleep 1000 &", ["1 /proc/1/cwd"] * 4,
                    faults, stop_timeout="100ms")

    def test_init_takes_its_place(self) -> None:
        self.expect(self.image(), "echo $PPID; cat /proc/1/comm", ["1", "init"], init=True)

    def test_the_node_ends_with_it(self) -> None:
        image = self.image(Cmd=["sh", "-c", "sleep 1000 & sleep 1"], Healthcheck={"Test": ["CMD", "sleep", "3"]})
        self.assertIn("status 0", self.violates("programs.runs_on", {"images": {"n1": image}})["evidence"])

    def test_a_fault_ends_it(self) -> None:
        image = self.image([self.compiled("container_probe")], Cmd=["container_probe", "fault"])
        self.assertIn("status 139", self.violates("programs.runs_on", {"images": {"n1": image}})["evidence"])

    def test_it_gets_the_stop_signal_of_the_image(self) -> None:
        self.expect(self.image(StopSignal="SIGQUIT"), "trap 'echo quits; exit' QUIT; echo starts; sleep 1000 & wait",
                    ["starts", "quits", "starts"], ({"at": "2s", "terminate": "n1", "for": "1s"},))


class Files(Containers):
    def test_writes_are_private(self) -> None:
        image = self.image([file("/f", "old\n")], Cmd=["sh", "-c", "cat /f; echo new > /f; rm /bin/ls; sleep 1000"])
        for _ in range(2):
            self.passes({"images": {"n1, n2": image}, "waits_for": {"n2": "n1"}})
            self.assertEqual(self.printed("n1") + self.printed("n2"), ["old", "old"])

    def test_a_power_failure_loses_only_what_was_not_synced(self) -> None:
        (self.directory / "host").mkdir()
        image = self.image([file("/f", "old\n")], Volumes={"/volume": {}})
        self.write({"images": {"n1": image}, "volumes": {"/host": "./host"}, "nodes": {"n1": """sh -c '
            [ -e /synced ] && { echo $(cat /f; ls /new /volume/* /host/* 2> /dev/null); sleep 1000; }
            touch /synced; sleep 1.5; touch /volume/synced /host/synced; sync
            echo more >> /f; touch /new /volume/new /host/new; sleep 1000'"""}},
                   faults=[power_failure("2s")], budget="none", luck="quiet", check=["programs", "!evidence.checks"])
        self.call("run", "s.json", "--log", "s.log", status=0)
        self.assertEqual(self.printed(), ["old /host/synced /volume/synced"])
        self.assertEqual(list((self.directory / "host").iterdir()), [])

    def test_what_was_written_during_the_setup_is_durable(self) -> None:
        self.expect(self.image(), "cat /configured 2> /dev/null || echo once > /configured", ["once"],
                    (power_failure("1ms"),))

    def test_a_variant_may_have_names_with_dots(self) -> None:
        system = {"images": {"n1..n2": self.image()}, "environment": {"a.b": "1"}, "volumes": {"/conf.d": ""},
                  "aliases": {"n1..n2": "web"}, "run": "awk 'BEGIN { print ENVIRON[\"a.b\"]; system(\"sleep 99\") }'"}
        self.passes({}, variants={"one": {"system": system}})
        self.assertEqual(self.printed("n2"), ["1"])

    def test_the_disk_model_follows_chroot(self) -> None:
        self.expect(self.image(), """
            [ -e /jail ] || { mkdir -p /jail/d; cp -a /bin /jail
                chroot /jail sh -c 'cd d; touch synced; chown 5 synced; sleep 1.5; touch lost /lost'; sleep 1000; }
            cd /jail; stat -c %n:%u d/*; ls""", ["d/synced:5", "bin", "d"], (power_failure("2s"),))

    def test_kinds_of_volumes(self) -> None:
        (self.directory / "source").mkdir()
        (self.directory / "source/main").write_text("host\n")
        image = self.image([directory("/app/modules", owner=POSTGRES), file("/app/modules/m", "image\n")])
        volumes = {"/app": "{cwd}/source:ro", "/app/modules": "", "/var/run/conf": "./source/main", "/memory": "tmpfs"}
        self.expect(image, """
            cat /app/main /app/modules/m /run/conf /etc/token; stat -c %u /app/modules
            touch /app/new /app/modules/new; echo changed > /run/conf; stat -f -c %T /memory""",
                    ["host", "image", "host", "n1", "999", "touch: /app/new: Read-only file system", "tmpfs"],
                    volumes=volumes, files={"/etc/token": "{node}\n"})
        self.assertEqual([path.read_text() for path in (self.directory / "source").iterdir()], ["host\n"])

    def test_mount_tables_escape_spaces_and_backslashes(self) -> None:
        self.expect(self.image(), "grep -ho '/my[^ ]*' /proc/mounts /proc/self/mountinfo", [r"/my\040a\134b"] * 3,
                    volumes={"/my a\\b": ""})

    def test_a_shared_volume_has_the_same_files_and_owners(self) -> None:
        (self.directory / "host").mkdir()
        (self.directory / "host/seed").write_text("")
        image = self.image([directory("/data", owner=POSTGRES), file("/data/seed")])
        for source, owner in (("data", 999), ("./host", 0)):
            system = {"images": {"writer, n1": image}, "volumes": {"/data": source}, "waits_for": {"n1": "writer"},
                      "setup": {"writer": "sh -c 'touch /data/new; chown 5 /data/new'"},
                      "nodes": {"n1": "sh -c 'stat -c %n:%u /data /data/*; sleep 1000'"}}
            self.passes_for_all_users(system)
            self.assertEqual(self.printed(), [f"/data:{owner}", "/data/new:5", "/data/seed:0"])
        self.assertFalse((self.directory / "host/new").exists())

    def test_mounted_files_belong_to_the_nodes_user(self) -> None:
        (self.directory / "data").mkdir()
        (self.directory / "data/keep").write_text("")
        (self.directory / "conf").write_text("")
        self.expect(self.image(), "chmod 700 /data; stat -c %u:%g /data /data/keep /conf /etc",
                    ["1000:1000"] * 3 + ["0:0"], user="1000:1000", volumes={"/data": "./data", "/conf": "./conf"})

    def test_a_link_does_not_lead_a_mount_point_to_the_host(self) -> None:
        outside = self.directory / "outside"
        outside.mkdir()
        image = self.image([symlink("/link", str(outside))])
        self.expect(image, f"touch /link/volume/f; ls {outside}/volume", ["f"], volumes={"/link/volume": ""})
        self.assertEqual(list(outside.iterdir()), [])

    def test_a_unix_socket_in_a_shared_volume_is_reported(self) -> None:
        self.promoted = ("unsupported_call",)
        image = self.image([self.compiled("container_probe")], Entrypoint=["container_probe"])
        violation = self.violates("programs.calls_known", {
            "images": {"n1, client": image}, "volumes": {"/sockets": "sockets"}, "nodes": {"n1": "listen /sockets/s"},
            "drivers": {"client": "connect /sockets/s"}})
        self.assertIn("Unix socket of another node", violation["evidence"])


if __name__ == "__main__":
    sys.exit(run_and_summarise())
