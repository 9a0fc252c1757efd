"""Real applications for the lab's YARN: a small application master whose containers sleep, and plain commands."""

from __future__ import annotations

import shlex
from pathlib import Path
from typing import TYPE_CHECKING, Any

from bdops.components.yarn.client import CLUSTER
from bdops.components.yarn.lab.servers import HOSTS, START_S, active, argv, managers_of, request
from bdops.core.model import Instance
from bdops.lab import java
from bdops.lab.model import ProgressCallback

if TYPE_CHECKING:
    from bdops.lab.lab import Lab

MASTER = "LabMaster"
MASTER_SOURCE = """\
import java.util.*;
import org.apache.hadoop.yarn.api.protocolrecords.AllocateResponse;
import org.apache.hadoop.yarn.api.records.*;
import org.apache.hadoop.yarn.client.api.*;
import org.apache.hadoop.yarn.conf.YarnConfiguration;

/** Arguments: how many containers, and their command. It ends when they all have, and replaces none. */
public class LabMaster {
    public static void main(String[] args) throws Exception {
        int wanted = Integer.parseInt(args[0]), started = 0;
        YarnConfiguration conf = new YarnConfiguration();
        AMRMClient<AMRMClient.ContainerRequest> manager = AMRMClient.createAMRMClient();
        NMClient nodes = NMClient.createNMClient();
        manager.init(conf);
        manager.start();
        nodes.init(conf);
        nodes.start();
        manager.registerApplicationMaster("", -1, "");
        Resource size = Resource.newInstance(128, 1);
        Deque<AMRMClient.ContainerRequest> asked = new ArrayDeque<>();
        for (int n = 0; n < wanted; n++) {
            asked.add(new AMRMClient.ContainerRequest(size, null, null, Priority.newInstance(1)));
            manager.addContainerRequest(asked.getLast());
        }
        Set<ContainerId> running = new HashSet<>();
        while (started < wanted || !running.isEmpty()) {
            AllocateResponse answer = manager.allocate(0);
            for (Container given : answer.getAllocatedContainers()) {
                if (asked.isEmpty()) {
                    manager.releaseAssignedContainer(given.getId());
                    continue;
                }
                manager.removeContainerRequest(asked.pop());
                nodes.startContainer(given, ContainerLaunchContext.newInstance(
                    Map.of(), Map.of(), List.of(args[1]), null, null, null));
                running.add(given.getId());
                started++;
            }
            for (ContainerStatus ended : answer.getCompletedContainersStatuses()) {
                System.out.println("ENDED " + ended.getContainerId() + " with " + ended.getExitStatus());
                running.remove(ended.getContainerId());
            }
            Thread.sleep(1000);
        }
        manager.unregisterApplicationMaster(FinalApplicationStatus.SUCCEEDED, "", "");
        System.exit(0);
    }
}
"""
MASTER_MB = 256
FOR_EVER = "exec sleep 1000000"


def master_command(lab: Lab, containers: int, command: str = FOR_EVER) -> str:
    """Return the command of a master that runs `command` in this many containers."""
    start = argv(lab, HOSTS[0], heap_mb=48, main=MASTER, classes=[_classes(lab)])
    # The NodeManager puts the line between double quotation marks.
    return f"{shlex.join([*start, str(containers), command])} > <LOG_DIR>/stdout 2> <LOG_DIR>/stderr"


def _classes(lab: Lab) -> Path:
    folder = lab.folder / "yarn-classes"
    if not (folder / f"{MASTER}.class").exists():
        folder.mkdir(exist_ok=True)
        source = folder / f"{MASTER}.java"
        source.write_text(MASTER_SOURCE)
        compiler = [java.require("javac"), "-J-XX:TieredStopAtLevel=1", "-proc:none", "-cp", lab.class_path("yarn")]
        lab.run_java([*compiler, "-d", str(folder), str(source)])
    return folder


def submit(manager: Instance, name: str, command: str, *, queue: str = "default", kind: str = "LAB") -> str:
    """Submit an application with one attempt, and return its ID."""
    new = request(manager, f"{CLUSTER}/apps/new-application", method="POST")["application-id"]
    body = {
        "application-id": new,
        "application-name": name,
        "application-type": kind,
        "queue": queue,
        "max-app-attempts": 1,
        "resource": {"memory": MASTER_MB, "vCores": 1},
        "am-container-spec": {"commands": {"command": command}},
    }
    request(manager, f"{CLUSTER}/apps", method="POST", body=body)
    return str(new)


def find_applications(
    manager: Instance, name: str, states: str = "NEW,NEW_SAVING,SUBMITTED,ACCEPTED,RUNNING"
) -> list[Any]:
    """Return the applications in these states whose names start with `name`."""
    apps = (request(manager, f"{CLUSTER}/apps", states=states)["apps"] or {}).get("app", [])
    return [app for app in apps if app["name"].startswith(name)]


def kill(lab: Lab, name: str) -> None:
    """Kill the applications whose names start with `name`, and wait for them to end."""
    manager = active(managers_of(lab))
    for app in find_applications(manager, name):
        request(manager, f"{CLUSTER}/apps/{app['id']}/state", method="PUT", body={"state": "KILLED"})
    lab.wait(f"the end of {name}", lambda: not find_applications(manager, name), START_S)


def load(lab: Lab, factor: float, say: ProgressCallback) -> None:
    """Submit three applications that run until they are killed."""
    manager, containers = active(managers_of(lab)), max(1, min(8, round(4 * factor)))
    existing = {app["name"] for app in find_applications(manager, "load-")}
    for name, queue in {"load-orders": "default", "load-clicks": "default", "load-reports": "batch"}.items():
        if name not in existing:
            submit(manager, name, master_command(lab, containers), queue=queue)
    lab.wait(
        "the applications to run",
        lambda: (
            sum(app["runningContainers"] > containers for app in find_applications(manager, "load-", "RUNNING")) == 3
        ),
        START_S,
    )
