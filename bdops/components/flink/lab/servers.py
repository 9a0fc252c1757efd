"""Flink in the lab: two JobManagers with ZooKeeper HA, three TaskManagers with two slots each, and one job."""

from __future__ import annotations

import json
import zipfile
from collections.abc import Mapping, Sequence
from pathlib import Path
from pkgutil import get_data
from typing import Any

from bdops.components.flink.client.rest import Rest
from bdops.components.flink.settings import JOBMANAGER, TASKMANAGER, Settings
from bdops.errors import BdopsError
from bdops.lab import class_data, java
from bdops.lab.lab import Lab
from bdops.lab.model import Program, ProgressCallback

HOSTS = {JOBMANAGER: ("node1", "node2"), TASKMANAGER: ("node2", "node3", "node4")}
PORTS = {JOBMANAGER: (8081, 6123, 6124), TASKMANAGER: (6121, 6122)}
REST_PORT = PORTS[JOBMANAGER][0]
ZOOKEEPER, ZOOKEEPER_HOSTS, ZOOKEEPER_PORT = "zookeeper", ("node1", "node2", "node3"), 2181
SLOTS = 2
JOB, PARALLELISM = "counting", 2
START_S = 300
MAIN = {
    JOBMANAGER: "org.apache.flink.runtime.entrypoint.StandaloneSessionClusterEntrypoint",
    TASKMANAGER: "org.apache.flink.runtime.taskexecutor.TaskManagerRunner",
}
OPENED = ("java.lang", "java.net", "java.io", "java.nio", "java.util", "java.util.concurrent", "sun.nio.ch")
"""The part of Flink's `env.java.opts.all` that the lab needs."""


def shared(lab: Lab, name: str) -> Path:
    """Return a directory that all hosts share, in place of HDFS."""
    folder = lab.folder / "flink-shared" / name
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    return folder


def job_jar(lab: Lab) -> Path:
    return shared(lab, "jars") / f"{JOB}.jar"


def config(lab: Lab, host: str, role: str) -> dict[str, object]:
    """Return a server's config.yaml."""
    address, folder = lab.host(host).address, lab.folder_of("flink", host) / role
    quorum = ",".join(f"{lab.host(h).address}:{ZOOKEEPER_PORT}" for h in ZOOKEEPER_HOSTS)
    common = {
        "high-availability.type": "zookeeper",
        "high-availability.cluster-id": lab.name,
        "high-availability.storageDir": shared(lab, "ha").as_uri(),
        "high-availability.zookeeper.quorum": quorum,
        "high-availability.zookeeper.client.session-timeout": "15 s",
        "high-availability.zookeeper.client.retry-wait": "1 s",
        "high-availability.zookeeper.client.max-retry-attempts": 29,
        "high-availability.zookeeper.ensemble-tracker": False,
        "heartbeat.interval": "2 s",
        "heartbeat.timeout": "20 s",
        "pekko.ask.timeout": "30 s",
        "io.tmp.dirs": str(folder),
    }
    if role == JOBMANAGER:
        return common | {
            **dict.fromkeys(("jobmanager.rpc.address", "jobmanager.bind-host"), address),
            **dict.fromkeys(("rest.address", "rest.bind-address"), address),
            "rest.port": REST_PORT,
            "high-availability.jobmanager.port": PORTS[role][1],
            "blob.server.port": PORTS[role][2],
            "web.tmpdir": str(folder),
            "metrics.fetcher.update-interval": "2 s",
            "execution.checkpointing.interval": "2 s",
            "execution.checkpointing.timeout": "20 s",
            "execution.checkpointing.tolerable-failed-checkpoints": 100000,
            "execution.checkpointing.dir": shared(lab, "checkpoints").as_uri(),
            "execution.checkpointing.savepoint-dir": shared(lab, "savepoints").as_uri(),
            "restart-strategy.type": "fixed-delay",
            "restart-strategy.fixed-delay.attempts": 100000,
            "restart-strategy.fixed-delay.delay": "2 s",
        }
    sizes = {"framework.heap": 64, "framework.off-heap": 64, "task.heap": 64, "task.off-heap": 0, "managed": 16}
    return common | {
        **dict.fromkeys(("taskmanager.host", "taskmanager.bind-host"), address),
        "taskmanager.data.port": PORTS[role][0],
        "taskmanager.rpc.port": PORTS[role][1],
        "taskmanager.numberOfTaskSlots": SLOTS,
        "taskmanager.cpu.cores": 1,
        "taskmanager.registration.timeout": "1 d",
        # Flink's start script works these out; the lab has none.
        **{f"taskmanager.memory.{part}.size": f"{mb}m" for part, mb in sizes.items()},
        **{f"taskmanager.memory.{p}.{end}": "16m" for p in ("network", "jvm-overhead") for end in ("min", "max")},
        "taskmanager.memory.jvm-metaspace.size": "160m",
        # Small buffers are full soon: a slow sink shows within seconds.
        "taskmanager.memory.segment-size": "4kb",
    }


def write_config(lab: Lab, host: str, role: str, changes: Mapping[str, object] | None = None) -> None:
    folder = lab.folder_of("flink", host) / role
    folder.mkdir(mode=0o700, exist_ok=True)
    settings = config(lab, host, role) | dict(changes or {})
    (folder / "config.yaml").write_text("".join(f"{key}: {json.dumps(value)}\n" for key, value in settings.items()))


def prepare(lab: Lab, say: ProgressCallback) -> None:
    """Write the configurations and, once, compile the job."""
    for role, hosts in HOSTS.items():
        for host in hosts:
            write_config(lab, host, role)
    if job_jar(lab).exists():
        return
    classes = shared(lab, "classes")
    source = classes / "Counting.java"
    source.write_bytes(get_data(__package__, source.name) or b"")
    javac = [java.require("javac"), "-J-XX:TieredStopAtLevel=1", "-proc:none", "-nowarn"]
    lab.run_java([*javac, "-cp", lab.class_path("flink"), str(source)])
    with zipfile.ZipFile(classes / "job.jar", "w") as jar:
        jar.writestr("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\nMain-Class: Counting\n")
        for file in classes.glob("*.class"):
            jar.write(file, file.name)
    (classes / "job.jar").replace(job_jar(lab))


def programs(lab: Lab) -> Sequence[Program]:
    return [
        Program(
            name=role,
            host=host,
            instance=f"flink/{host}/{role}",
            argv=lab.java_server(
                heap_mb=256 if role == JOBMANAGER else 128,
                class_path=lab.class_path("flink"),
                main=MAIN[role],
                args=["--configDir", str(lab.folder_of("flink", host) / role)],
                options=[
                    *(f"--add-opens=java.base/{package}=ALL-UNNAMED" for package in OPENED),
                    "-XX:MaxDirectMemorySize=160m",
                    "-Dorg.slf4j.simpleLogger.showDateTime=true",
                    "-Dorg.slf4j.simpleLogger.dateTimeFormat=yyyy-MM-dd HH:mm:ss.SSS",
                    "-Dorg.slf4j.simpleLogger.logFile=System.out",
                ],
            ),
        )
        for role, hosts in HOSTS.items()
        for host in hosts
    ]


def rest(lab: Lab, host: str = "node1", timeout_s: float = 5.0) -> Rest:
    return Rest(lab.host(host).address, REST_PORT, Settings(), timeout_s=timeout_s)


def ask(lab: Lab, target: str, host: str = "node1") -> Any:
    """Query a JobManager. Raises BdopsError."""
    with rest(lab, host) as jobmanager:
        return jobmanager.get(target)


def live_jobs(lab: Lab) -> list[Mapping[str, Any]]:
    """Return the jobs that have not ended, oldest first."""
    jobs = [job for job in ask(lab, "/jobs/overview")["jobs"] if job["state"] not in ("FINISHED", "CANCELED", "FAILED")]
    return sorted(jobs, key=lambda job: job["start-time"])


def counts(lab: Lab) -> bool:
    """Whether there is one job, and it has just written a checkpoint."""
    jobs = live_jobs(lab)
    if len(jobs) != 1 or jobs[0]["tasks"]["running"] != jobs[0]["tasks"]["total"]:
        return False
    latest = ask(lab, f"/jobs/{jobs[0]['jid']}/checkpoints")["latest"]
    newest = latest["completed"] or {"trigger_timestamp": 0}
    return bool(jobs[0]["start-time"] + jobs[0]["duration"] - newest["trigger_timestamp"] < 6000)


def job_args(lab: Lab, folder: str = JOB) -> list[str]:
    return [JOB, str(shared(lab, folder))]


def submit(lab: Lab, args: Sequence[str], parallelism: int = PARALLELISM, savepoint: str | None = None) -> str:
    """Submit the lab's job without bdops, and return its ID."""
    with rest(lab, timeout_s=120) as jobmanager:
        jar = jobmanager.upload(job_jar(lab), "counting.jar")
        request = {"programArgsList": args, "parallelism": parallelism, "savepointPath": savepoint}
        id: str = jobmanager.call("POST", f"/jars/{jar}/run", request)["jobid"]
        jobmanager.call("DELETE", f"/jars/{jar}")
    return id


def start(lab: Lab, say: ProgressCallback) -> None:
    """Start the stopped servers, and the job unless Flink recovers it from ZooKeeper."""
    everybody = [(role, host) for role, hosts in HOSTS.items() for host in hosts]
    for role, host in everybody:
        lab.start(role, host)

    def all_there() -> bool:
        return all(ask(lab, "/overview", h)["taskmanagers"] == len(HOSTS[TASKMANAGER]) for h in HOSTS[JOBMANAGER])

    lab.wait("Flink's TaskManagers to register", all_there, START_S, of=everybody, second_start=True)
    # Archive classes before the job runs, because that pauses a server and may expire its session.
    for role in HOSTS:
        if pid := lab.pid(role, "node2"):
            class_data.archive(lab.program(role, "node2").argv, pid)
    lab.wait("Flink's TaskManagers to register", all_there, START_S, of=everybody)
    if not live_jobs(lab):
        submit(lab, job_args(lab))
    lab.wait("the job to write a checkpoint", lambda: counts(lab), START_S, of=everybody)


def healthy(lab: Lab) -> str | None:
    try:
        seen = [ask(lab, "/overview", host)["taskmanagers"] for host in HOSTS[JOBMANAGER]]
        if set(seen) != {len(HOSTS[TASKMANAGER])}:
            return f"Flink's JobManagers see {seen} TaskManagers"
        return None if counts(lab) else "Flink does not have exactly one job that writes checkpoints"
    except BdopsError as e:
        return f"Flink does not respond: {e}"


def inventory(lab: Lab) -> Mapping[str, Any]:
    job = {
        "jar": str(job_jar(lab)),
        "args": job_args(lab),
        "parallelism": PARALLELISM,
        "drill_args": job_args(lab, "drill"),
    }
    return {
        "restart": {"interval_s": 0.5},
        "roles": {role: {"hosts": list(hosts)} for role, hosts in HOSTS.items()},
        "jobs": {JOB: job},
        "shared_dirs": [str(shared(lab, name)) for name in ("checkpoints", "savepoints", "ha")],
        # Short limits, so that a fault appears and clears quickly.
        "restart_window_s": 20,
        "checks": {
            "FLINK_CHECKPOINT_AGE": {"warning": "25s", "critical": "5m"},
            "FLINK_BACKPRESSURE": {"limits": {"held": {"warning": "5s", "critical": None}}},
        },
        "instances": {
            host: {"log_dir": str(lab.host(host).logs)} for host in sorted({h for of in HOSTS.values() for h in of})
        },
    }
