#!/usr/bin/env python3
"""Imports Compose projects with `orrery new`, and runs them: in small images, and without their images."""

import json
import os
import pathlib
import re
import shlex
import shutil
import sys
from unittest import mock

sys.dont_write_bytecode = True
TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "layout"), str(TESTS / "support")]
import needs  # noqa: E402
import test_images  # noqa: E402
from image_runs import ImageRuns  # noqa: E402
from unittest_summary import run_and_summarise, slow  # noqa: E402

DRIVER = ("--driver", "idle=true")
COMPLETED = {"condition": "service_completed_successfully"}


def shell(script: str) -> list[str]:
    return ["sh", "-c", script.replace("$", "$$")]


class Projects(ImageRuns):
    def setUp(self) -> None:
        super().setUp()
        for engine in ("docker", "podman"):
            self.save(f"programs/{engine}", "#!/bin/sh\nexit 1\n")
        path = mock.patch.dict(os.environ, PATH=f"{self.directory}/programs:{os.environ['PATH']}")
        path.start()
        self.addCleanup(path.stop)

    def save(self, name: str, text: str) -> None:
        path = self.directory / name
        path.parent.mkdir(exist_ok=True)
        path.write_text(text)
        path.chmod(0o755)

    def new(self, services: dict, *arguments: str, status: int = 0, **rest: object) -> str:
        self.save("c.json", json.dumps({"name": "shop", "services": services, **rest}))
        shutil.rmtree(self.directory / "x", ignore_errors=True)
        printed = self.call("new", "x", "--programs", "c.json", *arguments, status=status)
        self.assertEqual((self.directory / "x").exists(), status == 0)
        return printed

    def new_in_image(self, services: dict, *arguments: str, **rest: object) -> str:
        """Every service gets an image with a web server, whose home page is its host name."""
        files = [test_images.script(f"/bin/{name}", "hostname > /tmp/index.html; exec httpd -f -h /tmp")
                 for name in ("serve", "valkey-server")]  # the host need not have the second
        image = self.image(files, Cmd=["serve"], ExposedPorts={"80/tcp": {}}, Volumes={"/own": {}})
        services = {name: {"image": "app", **service} for name, service in services.items()}
        return self.new(services, f"--image=docker.io/library/app:latest={image}", *arguments, **rest)

    def scenario(self) -> dict:
        return json.loads((self.directory / "x/scenario.json").read_text())

    def run_without_faults(self, status: int = 0) -> str:
        return self.call("run", "x", "--set", "faults=[]", "--log", "s.log", status=status)


class WithImages(Projects):
    @slow
    def test_a_project_is_fuzzed_as_generated(self) -> None:
        needs.program("curl")
        self.new_in_image({"web": {}, "other": {"command": "valkey-server"}})
        self.assertIn("http://web:80/", self.scenario()["system"]["drivers"]["visitor"])
        few_seeds = '--set=check+=["!unchecked.fault"]'  # one seed leaves some faults out
        report = self.call("fuzz", "x", "--seeds", "1", "--jobs", "1", "--json", few_seeds, status=0)
        self.assertEqual(json.JSONDecoder().raw_decode(report)[0]["results"][0]["outcomes"]["pass"], 1)

    def test_settings_reach_the_container(self) -> None:
        self.save("a.env", "A=file\r\nB=file\r\n")
        self.save("raw.env", "C='$raw'\n")
        self.save(".env", "SHOP_TOKEN: token")
        self.save("key.txt", "key")
        script = """echo "$A $B $C ${EMPTY-unset}$note"; echo $(id -un) $PWD $(hostname) $(($$ > 1)) "$0"
            echo $(cat /run/secrets/key /run/secrets/t /text); touch /source/new 2>/dev/null || echo read-only
            touch /created/new /memory/new"""
        job = {
            "entrypoint": shell(script), "command": ["it's {node}"], "user": "app", "working_dir": "/var",
            "hostname": "my-host", "init": True, "env_file": ["a.env", {"path": "raw.env", "format": "raw"}],
            "environment": {"B": "{ip}", "EMPTY": "", "note": "n"},
            "volumes": ["./programs:/source:ro", "./no:/created"],
            "tmpfs": "/memory", "secrets": ["key", {"source": "token", "target": "t"}], "configs": ["text"],
        }
        self.new_in_image({"web": {}, "job": job}, "--final", "job", *DRIVER, configs={"text": {"content": "text"}},
                          secrets={"key": {"file": "key.txt"}, "token": {"environment": "SHOP_TOKEN"}})
        self.run_without_faults()
        self.assertEqual(self.printed("job"),
                         ["file {ip} '$raw' n", "app /var my-host 1 it's {node}", "keytokentext", "read-only"])

    def test_every_name_of_a_service_resolves(self) -> None:
        hosts = "my-web my_web box alias.test linked pool shop-pool-2 shop-setup-1 setup clock all".split()
        script = f"for host in {' '.join(hosts)}; do wget -qO- $host; done; nslookup -type=a pool"
        self.new_in_image({
            "my-web": {"container_name": "box", "networks": {"default": {"aliases": ["alias.test"]}}},
            "my_web": {}, "pool": {"deploy": {"replicas": 2}, "user": "root"}, "setup": {}, "clock": {}, "all": {},
            "e2e": {"command": shell(script), "links": ["my_web:linked"]},
        })
        self.run_without_faults()
        self.assertEqual(self.printed("e2e")[:len(hosts)],
                         "my_web_ my_web my_web_ my_web_ my_web pool pool_2 setup_ setup_ clock all_".split())
        self.assertLessEqual({"Address: 10.0.0.3", "Address: 10.0.0.4"}, set(self.printed("e2e")))

    def test_services_start_in_order_and_share_volumes(self) -> None:
        def step(script: str, **settings: object) -> dict:
            return {"command": shell(script), "volumes": ["log:/log"], **settings}

        self.new_in_image({
            "audit": step("cat /log/all /own/file", depends_on={"load": COMPLETED}, volumes_from=["web"]),
            "load": step("sleep 1; echo load >> /log/all", depends_on=["web"]),
            "db-seed": step("sleep 2; echo seed >> /log/all", depends_on=["web"]),
            "web": step("echo web >> /log/all; echo own > /own/file; httpd -f", ports=[80],
                        depends_on={"schema": COMPLETED}),
            "schema": step("sleep 1; echo schema >> /log/all", depends_on={"db": {"condition": "service_healthy"}}),
            "db": step("sleep 2; echo db >> /log/all; sleep 999", healthcheck={"test": "grep db /log/all"}),
        }, volumes={"log": {}})
        self.run_without_faults()
        self.assertEqual(self.printed("audit"), ["db", "schema", "web", "seed", "load", "own"])
        system = self.scenario()["system"]
        self.assertEqual((list(system["drivers"]), list(system["final"])), (["load"], ["audit"]))

    def test_a_health_check_waits_for_a_slow_database(self) -> None:
        """The check passes at once, as it does on a database's temporary server, but the port opens after 6 s."""
        slow = [test_images.script("/bin/serve", "echo up > /tmp/index.html; sleep 6; exec httpd -f -h /tmp")]
        image = self.image(slow, Cmd=["serve"], ExposedPorts={"80/tcp": {}})
        self.new({"db": {"image": "app", "healthcheck": {"test": "true", "interval": "30s"}},
                  "e2e": {"image": "app", "command": "wget -qO- db",
                          "depends_on": {"db": {"condition": "service_healthy"}}}}, f"--image=app={image}")
        self.run_without_faults()
        self.assertEqual(self.printed("e2e"), ["up"])

    def test_dev_null_hides_a_file(self) -> None:
        job = {"command": shell("wc -c < /bin/serve"), "volumes": ["/dev/null:/bin/serve"]}
        self.new_in_image({"web": {}, "e2e": job}, "--driver", "e2e")
        self.run_without_faults()
        self.assertEqual(self.printed("e2e"), ["0"])

    def test_a_health_check_may_need_a_dependent(self) -> None:
        first = {"healthcheck": {"test": ["CMD", "wget", "-qO-", "second"]}}
        for others in ({}, {"third": {"depends_on": {"first": {"condition": "service_healthy"}}}}):
            self.new_in_image({"first": first, "second": {"depends_on": ["first"]}, **others}, *DRIVER)
            self.run_without_faults()

    def test_a_health_check_may_take_as_long_as_its_timeout(self) -> None:
        for timing, status in (({}, 0), ({"timeout": "7s"}, 0), ({"timeout": "5500ms"}, 1)):
            self.new_in_image({"web": {"healthcheck": {"test": "sleep 6", **timing}}}, *DRIVER)
            self.run_without_faults(status)

    @slow
    def test_the_visitor_waits_for_a_slow_home_page(self) -> None:
        reply = r"head -n 1 >/dev/null; sleep 2; printf 'HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n'; sleep 1"
        self.new_in_image({"web": {"command": ["nc", "-ll", "-p", "80", "-e", *shell(reply)], "expose": [80]}})
        self.run_without_faults()

    def test_a_server_restarts_only_with_a_policy(self) -> None:
        command = shell("test -e /ran && exec httpd -f; touch /ran; exit 1")
        for policy, status in (({"restart": "on-failure:3"}, 0), ({"restart": "no"}, 1),
                               ({"deploy": {"restart_policy": {"delay": "1s"}}}, 0)):
            self.new_in_image({"web": {"command": command, "stop_grace_period": "1m1.5s", **policy}}, *DRIVER)
            self.run_without_faults(status)
        self.assertEqual(self.scenario()["per_node"]["web"]["stop_timeout"], "61.5s")

    def test_a_store_is_recognized_behind_its_entry_point(self) -> None:
        image = self.image(Entrypoint=["/entrypoint.sh"], Cmd=["/run.sh"], ExposedPorts={"6379/tcp": {}})
        self.save("replica.conf", "requirepass word\nreplicaof the-first 6379\n")
        first = {"image": "bitnami/redis", "environment": ["REDIS_PASSWORD=word"]}
        variables = ["REDIS_PASSWORD=word", "REDIS_REPLICATION_MODE=slave", "REDIS_MASTER_HOST=the-first"]
        for second in ({"environment": variables}, {"command": "redis-server /c/replica.conf", "volumes": [".:/c"]}):
            self.new({"the-first": first, "second": {**first, **second}}, f"--image=bitnami/redis={image}")
            scenario = self.scenario()
            self.assertEqual((scenario["system"]["client"], scenario["system"]["password"]), ("redis_primary", "word"))
            self.assertIn("linearizable", scenario["check"])
            self.assertNotIn("crash", json.dumps(scenario["faults"]))

    def test_an_image_is_built_once_with_the_engine(self) -> None:
        image = test_images.Image([test_images.busybox()], {"Cmd": ["sh", "-c", "echo built; httpd -f"]})
        image.write_docker_archive(self.directory / "built.tar")
        self.save("web/Other", "FROM scratch")
        self.save("programs/docker", f"""#!/bin/sh
            case $1 in
              build) echo "$@" >> builds;;
              image) test -e builds && echo {image.id};;
              save) cat built.tar;;
            esac""")
        build = {"context": "web", "dockerfile": "Other", "args": ["A=1"], "target": "last"}
        services = {"worker": {"image": "shop-web"}, "web": {"build": build}}
        self.new(services, *DRIVER)
        self.assertEqual((self.directory / "builds").read_text().replace(f"{self.directory}/", ""),
                         "build --platform linux/amd64 -t shop-web -f web/Other --build-arg A=1 --target last web\n")
        self.run_without_faults()
        self.assertEqual(self.printed("worker"), ["built"])
        self.assertIn("docker compose -f c.json build web", (self.directory / "x/ci.yml").read_text())
        self.save("programs/docker", '#!/bin/sh\ntest "$1" = version')
        self.assertIn("building the image shop-web failed", self.new(services, status=2))

    def test_what_cannot_be_simulated_is_refused(self) -> None:
        web = {"networks": {"default": {"ipv4_address": "192.0.2.5"}}}
        for service, reason in (({"volumes": ["./engine.sock:/run/engine.sock"]}, "outside the simulation"),
                                ({"network_mode": "service:web"}, "`network_mode: service:web`"),
                                ({"network_mode": "host"}, "`network_mode: host`"),
                                ({"environment": ["PEER=192.0.2.5:80"]}, "use the name web"),
                                ({"secrets": ["key"]}, "the secret key is external")):
            printed = self.new_in_image({"web": web, "odd": service}, status=2, secrets={"key": {"external": True}})
            self.assertIn(reason, printed)
            self.assertIn("--without odd", printed)
        self.new_in_image({"web": {"depends_on": ["odd"]}, "odd": {"network_mode": "host"}}, "--without", "odd")

    def test_a_lone_image_needs_a_client(self) -> None:
        image = self.image(Cmd=["sleep", "999"])
        self.assertIn("--driver", self.new({"a": {"image": "a"}}, f"--image=a={image}", status=2))

    def test_a_wrong_image_option_is_refused(self) -> None:
        for option, message in (("web", "expected a service or an image"), ("wep=a.tar", 'did you mean "web"'),
                                ("web=a.tar", "a.tar: no such file")):
            self.assertIn(message, self.new({"web": {"image": "redis"}}, "--image", option, status=2))


class WithoutImages(Projects):
    def test_following_the_instructions_gives_a_project(self) -> None:
        services = {"db": {"image": "postgres:18"}, "other": {"image": "postgres"}, "api": {"build": "."}}
        printed = self.new(services, status=2)
        self.assertIn("pull --platform linux/amd64 postgres:18 && docker save -o postgres.tar postgres:18", printed)
        self.assertIn("docker compose -f c.json build api && docker save -o shop-api.tar shop-api:latest", printed)
        for archive in re.findall(r"save -o (\S+)", printed):
            self.image(name=archive, Cmd=["sleep", "999"], ExposedPorts={"5432/tcp": {}})
        (options,) = re.findall(r"(?m)^ +(--image .*)", printed)
        self.assertIn("nothing would send requests", self.new(services, *shlex.split(options), status=2))
        self.new(services, *shlex.split(options), *DRIVER)
        self.assertEqual(len(set(self.scenario()["system"]["images"].values())), 3)

    def test_an_unfaithful_imitation_needs_consent(self) -> None:
        self.save("Dockerfile", "FROM node\nRUN <<END\nnpm ci\nnpm run build\nEND\nCMD node main.js")
        self.save("Staged", "FROM nginx\nCOPY --from=site /out /usr/share/nginx/html")
        for service, reason in (
                ({"build": "."}, "`RUN npm run build`"),
                ({"build": {"dockerfile": "Staged"}}, "`COPY --from=site"),
                ({"image": "nginx", "volumes": [".:/etc/nginx/templates"]}, "/etc/nginx/templates would be missing"),
                ({"image": "mongo", "command": "mongod", "environment": ["MONGO_INITDB_DATABASE=a"]}, "MONGO_INITDB"),
                ({"image": "redis", "secrets": ["key"]}, "/run/secrets/key would be missing"),
                ({"image": "redis", "volumes": ["data:/data"], "scale": 2}, "would not be shared")):
            for arguments, status in (((), 2), (("--no-images",), 0)):
                self.assertIn(reason, self.new({"a": service}, *DRIVER, *arguments, status=status,
                                               secrets={"key": {"file": "Staged"}}, volumes={"data": {}}))

    def system_for(self, commands: dict[str, str]) -> dict:
        self.new({name: {"image": "debian", "command": command} for name, command in commands.items()})
        return self.scenario()["system"]

    def test_the_address_of_another_service_is_not_a_port_to_listen_on(self) -> None:
        for option in ("--cache my-cache:6379", "--cache=my-cache:6379", "--cache user@shop-my-cache-1:6379"):
            system = self.system_for({"my-cache": "python3 cache.py --port 6379",
                                      "api": f"python3 api.py {option} --bind api:8000",
                                      "migrate": f"python3 migrate.py {option}"})
            self.assertEqual(list(system.get("setup", {})), ["migrate"])
            self.assertIn("http://api:8000/", system["drivers"]["visitor"])

    def test_each_member_of_a_cluster_has_its_own_port(self) -> None:
        system = self.system_for({"a": "python3 s.py --peers b:8002,c:8003 --port 8001",
                                  "b": "python3 s.py --peers a:8001,b:8002,c:8003",
                                  "c": "python3 s.py --peers a:8001,b:8002",
                                  "replica": "python3 s.py --follow a:8001"})
        self.assertEqual(set(re.findall(r"http://(\w+:\d+)/", system["drivers"]["visitor"])),
                         {"a:8001", "b:8002", "c:8003", "replica:8001"})

    def test_peers_may_have_each_others_urls_in_their_environment(self) -> None:
        peers = {"orders": "http://test:1234@stock:8001/v1", "stock": "http://orders:8000", "test": "orders:8000"}
        self.new({name: {"image": "debian", "command": f"python3 {name}.py", "environment": {"PEER": peer}}
                  for name, peer in peers.items()} | {"probe": {"image": "debian", "command": "python3 probe.py",
                                                                "depends_on": ["stock"]}})
        system = self.scenario()["system"]
        self.assertEqual((set(system["nodes"]), set(system["drivers"])), ({"orders", "stock"}, {"test", "probe"}))

    def test_shared_addresses_leave_a_test_and_a_scheduler_in_their_roles(self) -> None:
        shared = {"image": "debian", "environment": {"API": "http://api:8000", "HOOK": "http://tests:9090/h"}}
        self.new({name: {**shared, "command": f"python3 {name}.py", "depends_on": [] if name == "api" else ["api"]}
                  for name in ("api", "tests", "scheduler")})
        self.assertEqual(set(self.scenario()["system"]["nodes"]), {"api", "scheduler"})

    def test_a_port_option_belongs_to_the_host_option(self) -> None:
        for options in ("--host api --port 8000", "--port=8000 --host=api", "-h api -p 8000"):
            system = self.system_for({"api": "python3 api.py --host 0.0.0.0 --port 8000",
                                      "migrate": f"python3 migrate.py {options}"})
            self.assertEqual(list(system.get("setup", {})), ["migrate"])
            self.assertIn("http://api:8000/", system["drivers"]["visitor"])

    def test_the_report_names_the_fallback(self) -> None:
        printed = self.new({"a": {"image": "debian", "command": "sleep 999"}}, *DRIVER)
        self.assertIn("no image (a): this machine's programs run instead", printed)
        self.assertIn("a ran this machine's programs instead of", self.run_without_faults(status=4))

    def test_a_fallback_that_does_not_start_is_no_violation(self) -> None:
        late_import = "sleep 2; echo \"ModuleNotFoundError: No module named 'flask'\"; sleep 999"
        for script, policy in (("exit 1", "no"), ("exit 1", "always"), ("no-program", "always"), (late_import, "no")):
            self.new({"a": {"image": "debian:12", "command": shell(script), "restart": policy}}, *DRIVER)
            self.assertIn("docker save -o debian.tar debian:12", self.run_without_faults(status=2))
        self.assertIn("docker save", self.call("fuzz", "x", "--seeds", "1", "--jobs", "1", status=2))
        self.new({"a": {"image": "debian:12", "command": shell("sleep 2; exit 1")}}, *DRIVER)
        self.assertIn("programs.runs_on", self.run_without_faults(status=1))


if __name__ == "__main__":
    sys.exit(run_and_summarise())
