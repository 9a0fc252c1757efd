"""Stand-ins for `docker` and `kubectl`, whose containers and pods are the programs of a lab's supervisords.

python container_tools.py DIRECTORY docker|kubectl ARGUMENT...

They accept only the command lines that bdops uses. DIRECTORY has a subdirectory for each server, with `server.json`
(its socket, program and log) and these files:

- `pod.json`: the pod's metadata, and where its log begins. It is missing between two pods.
- `acts`: a line for each restart, stop, start and accepted eviction.
- `closed`: if it exists, a disruption budget refuses evictions.
- `broken`: if it exists, the server does not start.

This module imports only the standard library, because it is started for every query.
"""

from __future__ import annotations

import http.client
import json
import os
import socket
import sys
import time
import uuid
import xmlrpc.client
from pathlib import Path
from typing import Any

CONTEXT, NAMESPACE = "lab", "data"
CRASH = "ERROR the stand-in's server cannot start"


class Server:
    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.name = directory.name
        self.spec = json.loads((directory / "server.json").read_text())
        self.log = Path(self.spec["log"])

    def call(self, method: str, *args: Any) -> Any:
        connection = http.client.HTTPConnection("localhost")
        connection.sock = socket.socket(socket.AF_UNIX)
        connection.sock.connect(self.spec["socket"])
        connection.request("POST", "/RPC2", xmlrpc.client.dumps((self.spec["program"], *args), f"supervisor.{method}"))
        return xmlrpc.client.loads(connection.getresponse().read())[0][0]

    def started_at(self) -> str | None:
        info = self.call("getProcessInfo")
        return time.strftime("%FT%TZ", time.gmtime(info["start"])) if info["pid"] else None

    def stop(self) -> None:
        if self.started_at():
            self.call("stopProcess", True)

    def start(self) -> None:
        if (self.directory / "broken").exists():
            with self.log.open("a") as log:
                print(CRASH, file=log)
        elif not self.started_at():
            self.call("startProcess", False)

    def record(self, act: str) -> None:
        with (self.directory / "acts").open("a") as acts:
            print(act, file=acts)

    def print_log(self, option: str, start: int = 0) -> None:
        lines = self.log.read_bytes()[start:].splitlines(keepends=True)
        sys.stdout.buffer.writelines(lines[-int(option.removeprefix("--tail=")) :])

    def pod(self) -> dict[str, Any] | None:
        try:
            return dict(json.loads((self.directory / "pod.json").read_text()))
        except FileNotFoundError:
            return None

    def write_pod(self, pod: dict[str, Any]) -> None:
        (self.directory / "pod.new").write_text(json.dumps(pod))
        (self.directory / "pod.new").replace(self.directory / "pod.json")

    def create_pod(self, log_start: int = 0, **metadata: Any) -> None:
        owner = {"kind": "StatefulSet", "controller": True}
        self.write_pod({"uid": str(uuid.uuid4()), "ownerReferences": [owner], "log_start": log_start, **metadata})


def docker(root: Path, argv: list[str]) -> None:
    if not (root / argv[-1]).is_dir():
        sys.exit(f"Error response from daemon: No such container: {argv[-1]}")
    server = Server(root / argv[-1])
    match argv[:-1]:
        case ["container", "inspect", "--format={{json .}}", "--"]:
            at = server.started_at()
            state = {"Status": "running" if at else "exited", "StartedAt": at, "ExitCode": 0 if at else 1}
            print(json.dumps({"Id": "c0ffee" * 10, "State": state, "Config": {}, "HostConfig": {"AutoRemove": False}}))
        case ["container", "restart" | "stop" as verb, "-t", _, "--"] | ["container", "start" as verb, "--"]:
            server.record(verb)
            if verb != "start":
                server.stop()
            if verb != "stop":
                server.start()
        case ["container", "logs", tail, "--"]:
            server.print_log(tail)
        case _:
            sys.exit(f"unknown docker command: {argv}")


def kubectl(root: Path, argv: list[str]) -> None:
    if argv[:2] != [f"--context={CONTEXT}", f"--namespace={NAMESPACE}"]:
        sys.exit(f"error: unknown context or namespace: {argv[:2]}")
    match argv[2:]:
        case ["get", "pod", "--ignore-not-found", "--output=json", "--", name]:
            if (root / name).is_dir() and (pod := (server := Server(root / name)).pod()):
                print(json.dumps(_pod_object(server, pod)))
        case ["create", raw, "--filename=-"]:
            eviction = json.load(sys.stdin)
            name = eviction["metadata"]["name"]
            assert raw == f"--raw=/api/v1/namespaces/{NAMESPACE}/pods/{name}/eviction"
            _evict(Server(root / name), eviction["deleteOptions"]["preconditions"]["uid"])
        case ["logs", "--container=server", tail, *previous, "--", name]:
            server = Server(root / name)
            if bool(previous) == bool(server.started_at()):
                sys.exit("Error from server (BadRequest): the container has no such log")
            server.print_log(tail, (server.pod() or {})["log_start"])
        case _:
            sys.exit(f"unknown kubectl command: {argv}")


def _pod_object(server: Server, metadata: dict[str, Any]) -> dict[str, Any]:
    if at := server.started_at():
        status: dict[str, Any] = {"state": {"running": {"startedAt": at}}, "restartCount": 0}
    else:
        crashed = {"terminated": {"exitCode": 1, "reason": "Error"}}
        status = {"state": {"waiting": {"reason": "CrashLoopBackOff"}}, "lastState": crashed, "restartCount": 3}
    return {
        "metadata": {"name": server.name, **metadata},
        "spec": {
            "containers": [{"name": "server", "volumeMounts": [{"name": "data"}]}],
            "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": server.name}}],
        },
        "status": {"phase": "Running", "containerStatuses": [{"name": "server", **status}]},
    }


def _evict(server: Server, uid: str) -> None:
    if (pod := server.pod()) is None:
        sys.exit(f'Error from server (NotFound): pods "{server.name}" not found')
    if (server.directory / "closed").exists():
        sys.exit(
            "Error from server (TooManyRequests): Cannot evict pod as it would violate the pod's disruption budget."
        )
    if pod["uid"] != uid:
        sys.exit("Error from server (Conflict): the UID in the precondition does not match the UID in record")
    if "deletionTimestamp" in pod:
        return
    server.record("evict")
    server.write_pod({**pod, "deletionTimestamp": time.strftime("%FT%TZ", time.gmtime())})
    if os.fork():
        return
    # This is the kubelet and the StatefulSet's controller, which work after the request has returned.
    os.setsid()
    server.stop()
    (server.directory / "pod.json").unlink()
    time.sleep(1)
    log_start = server.log.stat().st_size
    server.start()
    server.create_pod(log_start)


if __name__ == "__main__":
    {"docker": docker, "kubectl": kubectl}[sys.argv[2]](Path(sys.argv[1]), sys.argv[3:])
