"""The lab's YARN: ResourceManagers on node1 and node2, whose state is in ZooKeeper, and NodeManagers on all."""

from __future__ import annotations

import socket
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

from bdops.components.yarn import client
from bdops.components.yarn.lab import config
from bdops.components.yarn.settings import MANAGER, NODE
from bdops.core.model import Instance
from bdops.errors import BdopsError, StateUnknown
from bdops.lab import kdc
from bdops.lab.model import Program, ProgressCallback
from bdops.transport.hadoop import connections

if TYPE_CHECKING:
    from bdops.lab.lab import Lab

HOSTS = ("node1", "node2", "node3", "node4")
ZK_HOSTS = HOSTS[:3]
START_S = 600
"""The timeout is long enough for a busy machine."""
CALL_S = 20.0
"""A server's first response is slow, because it loads Jersey."""
WAITED_S, PENDING, FAILURES_WINDOW_S = 20, 5, 40
HEAPS_MB = {MANAGER: 192, NODE: 128}
MAINS = {
    MANAGER: "org.apache.hadoop.yarn.server.resourcemanager.ResourceManager",
    NODE: "org.apache.hadoop.yarn.server.nodemanager.NodeManager",
}
PORTS = {MANAGER: tuple(config.MANAGER_PORTS.values()), NODE: tuple(config.NODE_PORTS.values())}


def roles_of(host: str) -> list[str]:
    return [MANAGER, NODE] if host in config.MANAGERS.values() else [NODE]


def conf_dir(lab: Lab, host: str) -> Path:
    return lab.folder_of("yarn", host) / "conf"


def disks(lab: Lab, host: str) -> list[Path]:
    """Return a NodeManager's local directories."""
    return [lab.folder_of("yarn", host) / disk for disk in config.DISKS]


def instance(lab: Lab, role: str, host: str) -> Instance:
    return next(i for i in lab.deployment("yarn").instances if i.host.name == host and role in i.roles)


def active(managers: Sequence[Instance]) -> Instance:
    """Return the active ResourceManager. Raises StateUnknown if there is none."""
    for manager in managers:
        if _ha_state(manager) == "ACTIVE":
            return manager
    raise StateUnknown("no ResourceManager is active")


def managers_of(lab: Lab) -> list[Instance]:
    return [i for i in lab.deployment("yarn").instances if MANAGER in i.roles]


def request(server: Instance, path: str, **options: Any) -> Any:

    with connections.web(server, timeout_s=CALL_S) as web:
        return client.request_json(web, path, **options)


def _ha_state(manager: Instance) -> str | None:
    try:
        return str(request(manager, f"{client.CLUSTER}/info")["clusterInfo"]["haState"])
    except BdopsError:
        return None


def prepare(lab: Lab, say: ProgressCallback) -> None:
    """Write every host's configuration, keeping the servers' data."""
    for host in HOSTS:
        configure(lab, host)
        (conf_dir(lab, host) / "exclude").touch()


def configure(lab: Lab, host: str, *, recovery: bool = True) -> None:
    """Write one host's files."""
    texts = config.files(
        host,
        lab.folder_of("yarn", host),
        racks={name: h.rack for h in lab.hosts for name in (h.address, kdc.host_name(h.name))},
        zk=",".join(f"{lab.host(host).address}:2181" for host in ZK_HOSTS),
        keytab=kdc.keytab(lab, host) if lab.kerberos else None,
        recovery=recovery,
    )
    # DNS does not know the lab's hosts, so Java gets a hosts file. Servers also resolve this machine's name.
    texts["hosts"] = "127.0.0.1 localhost\n" + "".join(
        f"{h.address} {kdc.host_name(h.name)} {socket.gethostname() if h.name == host else ''}\n" for h in lab.hosts
    )
    conf_dir(lab, host).mkdir(mode=0o700, exist_ok=True)
    for name, text in texts.items():
        file = conf_dir(lab, host) / name
        # Rewriting an unchanged file would mark the running servers as stale.
        if not file.exists() or file.read_text() != text:
            file.write_text(text)


def argv(lab: Lab, host: str, *, heap_mb: int, main: str, classes: Sequence[Path] = ()) -> list[str]:
    """Return the command line of a Java program that uses a host's configuration."""
    return lab.java(
        heap_mb=heap_mb,
        class_path=":".join([str(conf_dir(lab, host)), *map(str, classes), f"{lab.jar_directory('yarn')}/*"]),
        main=main,
        options=[
            f"-Djdk.net.hosts.file={conf_dir(lab, host) / 'hosts'}",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            *([f"-Djava.security.krb5.conf={kdc.config_file(lab)}"] if lab.kerberos else []),
        ],
    )


def programs(lab: Lab) -> list[Program]:
    return [
        Program(
            name=role,
            host=host,
            instance=f"yarn/{host}/{role}",
            argv=argv(lab, host, heap_mb=HEAPS_MB[role], main=MAINS[role]),
            env={} if lab.kerberos else {"HADOOP_USER_NAME": config.USER},
            stop_children=False,
        )
        for host in HOSTS
        for role in roles_of(host)
    ]


def start(lab: Lab, say: ProgressCallback) -> None:
    """Returns when one ResourceManager is active, the other standby, and all nodes run."""
    everything = [(program.name, program.host) for program in programs(lab)]
    for name, host in everything:
        lab.start(name, host)
    instances = lab.deployment("yarn").instances
    lab.wait("YARN to serve", lambda: _find_problem(instances) is None, START_S, of=everything, second_start=True)


def _find_problem(instances: Sequence[Instance]) -> str | None:
    managers = [i for i in instances if MANAGER in i.roles]
    if {_ha_state(manager) for manager in managers} != {"ACTIVE", "STANDBY"}:
        return "YARN does not have one active ResourceManager and one standby"
    nodes = (request(active(managers), f"{client.CLUSTER}/nodes")["nodes"] or {}).get("node", [])
    if sum(n["state"] == "RUNNING" and not n["healthReport"] for n in nodes) != len(HOSTS):
        return "not all YARN nodes are running with healthy disks"
    for node in (i for i in instances if NODE in i.roles):
        request(node, f"{client.NODE}/info")
    return None


def unhealthy(lab: Lab) -> str | None:
    """Return what is wrong with the lab's YARN, or None if all servers serve."""
    try:
        return _find_problem(lab.deployment("yarn").instances)
    except BdopsError as e:
        return e.message


def inventory(lab: Lab) -> Mapping[str, Any]:

    return {
        "restart": {"interval_s": 0.5},
        "user": config.USER,
        # Nobody wants to wait ten minutes for a fault to show, or to be forgotten.
        "failures_window_s": FAILURES_WINDOW_S,
        "checks": {
            "YARN_APPS_WAITING": {"warning": f"{WAITED_S}s", "critical": "1h"},
            "YARN_PENDING": {"warning": PENDING, "critical": None},
        },
        **({"security": "kerberos", "kerberos": kdc.inventory(lab)} if lab.kerberos else {}),
        "roles": {MANAGER: {"hosts": list(config.MANAGERS.values())}, NODE: {"hosts": list(HOSTS)}},
        "instances": {
            f"{host}/{role}": {
                **({"server_name": kdc.host_name(host)} if lab.kerberos else {}),
                "site_file": str(conf_dir(lab, host) / "yarn-site.xml"),
                "service": {"files": [str(conf_dir(lab, host) / "yarn-site.xml")]},
            }
            for host in HOSTS
            for role in roles_of(host)
        },
    }
