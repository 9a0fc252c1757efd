"""Flink on the lab's YARN, started by Flink's own client: a session, or an application with the counting job."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from bdops.components.flink.client.rest import Rest
from bdops.components.flink.lab import servers as flink
from bdops.components.flink.settings import JOBMANAGER, Settings
from bdops.components.yarn.lab import applications, config
from bdops.components.yarn.lab import servers as yarn
from bdops.lab import jars, java, kdc
from bdops.lab.lab import Lab

CLUSTER, PREFIX = "on-yarn", "counting-on-yarn-"
FLINK_YARN = "org.apache.flink:flink-yarn:2.3.0 -org.apache.hadoop"
CLI = "org.apache.flink.client.cli.CliFrontend"
START_S = 300
OF_STANDALONE = ("high-availability.cluster-id", "high-availability.jobmanager.", "jobmanager.", "rest.", "blob.")


def _id_in(printed: str) -> str:
    return str(re.findall(r"application_\d+_\d+", printed)[0])


@dataclass(frozen=True)
class OnYarn:
    """`folder` has all that the applications write, and bdops' inventory and state."""

    lab: Lab
    folder: Path

    def shared(self, name: str) -> Path:
        (self.folder / name).mkdir(exist_ok=True)
        return self.folder / name

    def session(self, name: str) -> str:
        """Start a session; its id."""
        return _id_in(
            self._client(name, "org.apache.flink.yarn.cli.FlinkYarnSessionCli", ["--detached"], by_name=False)
        )

    def application(self, name: str, job: str, *, by_name: bool = False) -> str:
        """Start a job in application mode; the application's id. `by_name`: only YARN's proxy finds its port."""
        args = ["run", "-t", "yarn-application", str(flink.job_jar(self.lab)), job, str(self.shared(job))]
        return _id_in(self._client(name, CLI, args, by_name=by_name))

    def flink(self, name: str, args: list[str]) -> str:
        """What Flink's own `flink` command prints."""
        return self._client(name, CLI, args, by_name=False)

    def waiting(self, name: str) -> None:
        """An application of Flink's type whose JobManager never comes up."""
        manager = yarn.active(yarn.managers_of(self.lab))
        applications.submit(manager, PREFIX + name, applications.FOR_EVER, kind="Apache Flink")

    def _client(self, name: str, main: str, args: list[str], *, by_name: bool) -> str:
        lab, conf = self.lab, self.shared(f"conf-{name}")
        own = jars.resolve("flink-yarn", [FLINK_YARN], cache=lab.cache, say=lab.say) / "flink-yarn-2.3.0.jar"
        hadoop = yarn.conf_dir(lab, "node1")
        class_path = [f"{lab.jar_directory('flink')}/*", str(hadoop), f"{lab.jar_directory('yarn')}/*"]
        options = [
            f"-Djdk.net.hosts.file={hadoop / 'hosts'}",
            *(f"--add-opens=java.base/{package}=ALL-UNNAMED" for package in flink.OPENED),
        ]
        settings = self._config(options, by_name=by_name) | {
            "yarn.application.name": PREFIX + name,
            # With one such file for all, the next application would take the HA of the last session for its own.
            "yarn.properties-file.location": str(conf),
            "yarn.flink-dist-jar": own.as_uri(),
            # The hosts have these jars already: nothing else is shipped.
            "flink.yarn.application.classpath": ",".join(class_path),
        }
        (conf / "config.yaml").write_text("".join(f"{key}: {json.dumps(value)}\n" for key, value in settings.items()))
        argv = lab.java(
            heap_mb=192, class_path=":".join([str(own), *class_path]), main=main, args=args, options=options
        )
        env = {"FLINK_CONF_DIR": str(conf), "HADOOP_CONF_DIR": str(hadoop), "HADOOP_USER_NAME": config.USER}
        return lab.run_java(argv, timeout_s=START_S, env=env).stdout

    def _config(self, options: list[str], *, by_name: bool) -> dict[str, object]:
        standalone = flink.config(self.lab, "node1", JOBMANAGER)
        small = {"jvm-metaspace.size": "160m", "jvm-overhead.min": "32m", "jvm-overhead.max": "32m"}
        # No DNS knows the lab's hosts: a JobManager registers with the address of its host, and not the name.
        address = f"NM_HOST=`grep -wF $NM_HOST {yarn.conf_dir(self.lab, 'node1') / 'hosts'} | cut -d' ' -f1`"
        start = ("" if by_name else f"{address} ") + shlex.join([java.require(), *java.SMALL, *options])
        return {
            **{k: v for k, v in standalone.items() if not k.startswith(OF_STANDALONE) and "tmp" not in k},
            **{f"{role}.memory.{k}": v for role in ("jobmanager", "taskmanager") for k, v in small.items()},
            "high-availability.storageDir": self.shared("ha").as_uri(),
            "high-availability.zookeeper.path.root": f"/flink-{CLUSTER}",
            "execution.checkpointing.dir": self.shared("checkpoints").as_uri(),
            "execution.checkpointing.savepoint-dir": self.shared("savepoints").as_uri(),
            "heartbeat.timeout": "60 s",
            "jobmanager.memory.process.size": "512m",
            "jobmanager.memory.off-heap.size": "64m",
            "taskmanager.memory.process.size": "512m",
            "taskmanager.memory.framework.heap.size": "64m",
            "taskmanager.memory.framework.off-heap.size": "64m",
            "taskmanager.memory.managed.size": "16m",
            **{f"taskmanager.memory.network.{end}": "16m" for end in ("min", "max")},
            "taskmanager.numberOfTaskSlots": 4,
            "resourcemanager.taskmanager-timeout": "10 min",
            "yarn.application-attempts": 2,
            "yarn.staging-directory": self.shared("staging").as_uri(),
            "yarn.container-start-command-template": f"{start} %jvmmem% %class% %args% %redirects%",
        }

    def application_info(self, id: str) -> Mapping[str, Any]:
        """Return the ResourceManager's report on an application."""
        response: Mapping[str, Any] = yarn.request(yarn.active(yarn.managers_of(self.lab)), f"/ws/v1/cluster/apps/{id}")
        return dict(response["app"])

    def rest(self, id: str) -> Rest:
        host, _, port = self.application_info(id)["amRPCAddress"].partition(":")
        return Rest(host, int(port), Settings(), timeout_s=60)

    def live_jobs(self, id: str) -> list[Mapping[str, Any]]:
        with self.rest(id) as rest:
            return [job for job in rest.get("/jobs/overview")["jobs"] if job["end-time"] < 0]

    def kill(self, name: str = "") -> None:
        """End the application of this name, or all."""
        applications.kill(self.lab, PREFIX + name)

    def inventory(self, jobs: Mapping[str, Mapping[str, Any]]) -> Path:
        """One with these jobs, each of which counts into the folder of its name."""
        lab = yaml.safe_load(self.lab.inventory.read_text())
        declared = {
            name: {
                "jar": str(flink.job_jar(self.lab)),
                "args": [name, str(self.shared(name))],
                "drill_args": [name, str(self.shared("drill"))],
                **more,
            }
            for name, more in jobs.items()
        }
        managers = list(config.MANAGERS.values())
        component = {
            "roles": {"resourcemanager": {"hosts": managers}},
            "instances": {host: {"server_name": kdc.host_name(host)} for host in managers},
            "applications": f"{PREFIX}*",
            "jobs": declared,
            "shared_dirs": [str(self.folder)],
            "restart": {"interval_s": 0.5},
            "restart_window_s": 20,
        }
        cluster = lab["clusters"][self.lab.name] | {"components": {"flink": component}}
        file = self.folder / "inventory.yaml"
        file.write_text(yaml.safe_dump(lab | {"clusters": {CLUSTER: cluster}}))
        return file
