"""Runs the Slurm array script and checks that its shards, merged, are the campaign: task by task with Slurm's variables set by hand,
and through a real one-node Slurm made for the test, where Slurm is installed.

Usage: cluster_test.py ORRERY    (from the root of the tree)
"""

import json
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[2] / name) for name in ("layout", "support")]
import needs  # noqa: E402
from unittest_summary import run_and_summarise, suite_of  # noqa: E402

ARGUMENTS = ["scenarios/echo/remembers.json#durable-first", "--mutant", "echo.answer_before_durable", "--seeds", "1..10"]
SCRIPTS = pathlib.Path("tools/cluster")
PROGRAMS = ["munged", "slurmctld", "slurmd", "sbatch"]
FIRST_PROCESS = ["unshare", "--pid", "--fork", "--mount-proc"]
DEADLINE_SECONDS = 300
PATH = os.environ.get("PATH", "") + ":/usr/sbin:/usr/local/sbin"


def steady(text):
    """The report without its timing."""
    report = json.loads(text)
    del report["timing"]
    return report


def whole_campaign(orrery, folder, arguments=None):
    out = folder / "whole"
    command = [orrery, "fuzz", *(arguments or ARGUMENTS), "--jobs", "1", "--out", out]
    subprocess.run(command, stdout=subprocess.DEVNULL, check=False)
    return steady((out / "report.json").read_text())


def merged(environment, out):
    """What merge.sbatch makes of the shards in `out`."""
    done = subprocess.run(["bash", SCRIPTS / "merge.sbatch"], env=environment, check=False)
    assert done.returncode == 1, f"a campaign with findings was merged with status {done.returncode}"
    assert (out / "summary.md").read_text().splitlines()[1].startswith("# failed: ")
    return steady((out / "report.json").read_text())


def environment_of(orrery, out, **more):
    return {**os.environ, "PATH": PATH, "ORRERY": orrery, "OUT": str(out), **more}


def task_by_hand(orrery, out, task, array):
    """One task of an array as Slurm starts it, which of a list says no more than its ends and its length."""
    variables = {"ID": task, "MIN": min(array), "MAX": max(array), "STEP": 1, "COUNT": len(array)}
    set_by_slurm = {f"SLURM_ARRAY_TASK_{name}": str(value) for name, value in variables.items()}
    subprocess.run(["bash", SCRIPTS / "fuzz.sbatch", *ARGUMENTS], env=environment_of(orrery, out, **set_by_slurm),
                   stdout=subprocess.DEVNULL, check=False)


def check_by_hand(orrery, folder, whole):
    """The tasks of an array with gaps, in any order; then one of them again, alone."""
    out = folder / "by-hand"
    array = [1, 4, 5, 9]
    for task in (5, 1, 9, 4):
        task_by_hand(orrery, out, task, array)
    assert merged(environment_of(orrery, out), out) == whole, "the merged report is not that of the whole"
    shard = json.loads((out / "shard-9/report.json").read_text())["shard"]
    shutil.rmtree(out / "shard-9")
    task_by_hand(orrery, out, 9, [9])
    assert json.loads((out / "shard-9/report.json").read_text())["shard"] == shard, "task 9 again is another shard"
    assert merged(environment_of(orrery, out), out) == whole, "with a task done again the merged report is another one"


def wait_for_seeds(out):
    """Until a campaign has done some."""
    journal = out / "journal.jsonl"
    wait_until(lambda: journal.exists() and journal.read_text().count("\n") > 20, "a campaign")


def check_ended(orrery, folder):
    """A task whose time is over ends with a report of what it did; done again, it comes to the same end."""
    arguments = [*ARGUMENTS[:-1], "1..2000", "--no-shrink"]
    home = folder / "ended"
    home.mkdir()
    whole = whole_campaign(orrery, home, arguments)
    out = home / "out"
    variables = {f"SLURM_ARRAY_TASK_{name}": "1" for name in ("ID", "MIN", "MAX", "STEP", "COUNT")}
    command = ["bash", SCRIPTS / "fuzz.sbatch", *arguments]
    environment = environment_of(orrery, out, **variables)
    quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.PIPE, "text": True}
    with subprocess.Popen(command, env=environment, **quiet) as task:
        wait_for_seeds(out / "shard-1")
        task.terminate()
        said = task.communicate()[1]
    assert task.returncode == 130, f"ended by SIGTERM, a task ended with {task.returncode}: {said}"
    assert json.loads((out / "shard-1/report.json").read_text())["interrupted"], "its report does not say so"
    subprocess.run(command, env=environment, stdout=subprocess.DEVNULL, check=False)
    assert steady((out / "shard-1/report.json").read_text()) == whole, "done again, it comes to another end"


def check_container(orrery, folder):
    """The first process of a container is heard, too."""
    needs.program("unshare")
    needs.that(subprocess.run([*FIRST_PROCESS, "true"], stderr=subprocess.DEVNULL, check=False).returncode == 0,
               "PID and mount namespaces")
    out = folder / "container"
    campaign = [orrery, "fuzz", *ARGUMENTS[:-1], "1..1000000", "--jobs", "1", "--out", out]
    quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.PIPE, "text": True}
    with subprocess.Popen([*FIRST_PROCESS, *campaign], **quiet) as around:
        wait_for_seeds(out)
        children = pathlib.Path(f"/proc/{around.pid}/task/{around.pid}/children").read_text().split()
        os.kill(int(children[0]), signal.SIGTERM)
        said = around.communicate()[1]
    assert around.returncode == 130, f"ended by SIGTERM, it ended with {around.returncode}: {said}"
    assert f"continue with --resume {out}" in said, said


def check_manifest():
    """The numbers of the Kubernetes job are one number."""
    text = (SCRIPTS / "fuzz-job.yaml").read_text()
    numbers = re.findall(r"(?:completions:|parallelism:|--shard auto/) ?(\d+)", text)
    assert len(numbers) == 3 and len(set(numbers)) == 1, f"completions, parallelism and shards differ: {numbers}"


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


class OneNodeSlurm:
    """munged, slurmctld and slurmd of this machine alone, with everything they write in one folder."""

    def __init__(self, folder):
        self.folder = folder
        self.started = []

    def __enter__(self):
        host = socket.gethostname().split(".")[0]
        (self.folder / "munge.key").write_bytes(os.urandom(1024))
        (self.folder / "munge.key").chmod(0o400)
        for name in ("state", "spool"):
            (self.folder / name).mkdir()
        cores = os.cpu_count() or 1
        settings = {
            "ClusterName": "orrery", "SlurmctldHost": f"{host}(127.0.0.1)", "SlurmUser": "root",
            "SlurmctldPort": free_port(), "SlurmdPort": free_port(), "AuthType": "auth/munge",
            "AuthInfo": f"socket={self.folder}/munge.socket", "StateSaveLocation": f"{self.folder}/state",
            "SlurmdSpoolDir": f"{self.folder}/spool", "SlurmctldPidFile": f"{self.folder}/slurmctld.pid",
            "SlurmdPidFile": f"{self.folder}/slurmd.pid", "SlurmctldLogFile": f"{self.folder}/slurmctld.log",
            "SlurmdLogFile": f"{self.folder}/slurmd.log", "ProctrackType": "proctrack/linuxproc",
            "TaskPlugin": "task/none", "SelectType": "select/cons_tres", "SelectTypeParameters": "CR_CPU",
            "SwitchType": "switch/none", "MpiDefault": "none", "ReturnToService": "2",
            "SchedulerParameters": "sched_interval=1,batch_sched_delay=1,sched_min_interval=100000",
            "AccountingStorageType": "accounting_storage/none", "JobAcctGatherType": "jobacct_gather/none"}
        lines = [f"{name}={value}" for name, value in settings.items()]
        lines += [f"NodeName={host} NodeAddr=127.0.0.1 CPUs={cores} State=UNKNOWN",
                  f"PartitionName=main Nodes={host} Default=YES State=UP"]
        self.configuration = self.folder / "slurm.conf"
        self.configuration.write_text("\n".join(lines) + "\n")
        self.start("munged", "--foreground", "--force", f"--key-file={self.folder}/munge.key",
                   f"--socket={self.folder}/munge.socket", f"--pid-file={self.folder}/munge.pid",
                   f"--log-file={self.folder}/munge.log", f"--seed-file={self.folder}/munge.seed")
        wait_until(lambda: (self.folder / "munge.socket").exists(), "munged")
        self.start("slurmctld", "-D", "-c", "-f", self.configuration)
        self.start("slurmd", "-D", "-N", host, "-f", self.configuration)
        wait_until(lambda: "idle" in self.run("sinfo", "-h", "-o", "%T").stdout, "an idle node")
        return self

    def __exit__(self, *_):
        for process in reversed(self.started):
            process.send_signal(signal.SIGTERM)
        for process in self.started:
            try:
                process.wait(timeout=10)
            except subprocess.TimeoutExpired:
                process.kill()

    def start(self, *command):
        self.started.append(subprocess.Popen(command, env={**os.environ, "PATH": PATH}, stdin=subprocess.DEVNULL,
                                             stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))

    def run(self, *command, environment=None):
        return subprocess.run(command, env={**(environment or {**os.environ, "PATH": PATH}),
                                            "SLURM_CONF": str(self.configuration)},
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)


def wait_until(holds, what):
    deadline = time.monotonic() + DEADLINE_SECONDS
    while time.monotonic() < deadline:
        if holds():
            return
        time.sleep(0.02)
    raise AssertionError(f"{what} did not come up")


def check_slurm(orrery, folder, whole):
    """A real array of four tasks, with gaps."""
    for name in PROGRAMS:
        needs.program(name, PATH)
    needs.root()  # for slurmd
    out = folder / "slurm"
    state = folder / "daemons"
    state.mkdir(mode=0o755)
    with OneNodeSlurm(state) as slurm:
        done = slurm.run("sbatch", "--wait", "--array=1,3,7,8", f"--output={folder}/task-%a.log", SCRIPTS / "fuzz.sbatch", *ARGUMENTS,
                         environment=environment_of(orrery, out))
        logs = "".join(log.read_text() for log in sorted(folder.glob("task-*.log")))
    assert done.returncode == 1, f"sbatch --wait ended with {done.returncode}\n{done.stdout}{logs}"
    assert sorted(path.name for path in out.glob("shard-*")) == ["shard-1", "shard-3", "shard-7", "shard-8"], logs
    assert merged(environment_of(orrery, out), out) == whole, "the merged report is not that of the whole"


def main(arguments):
    orrery = str(pathlib.Path(arguments[0]).resolve())
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        folder.chmod(0o755)
        whole = whole_campaign(orrery, folder)
        checks = [("by hand", lambda: check_by_hand(orrery, folder, whole)), ("kubernetes manifest", check_manifest),
                  ("ended by its time limit", lambda: check_ended(orrery, folder)),
                  ("first process", lambda: check_container(orrery, folder)),
                  ("slurm", lambda: check_slurm(orrery, folder, whole))]
        return run_and_summarise(suite_of(dict(checks)))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
