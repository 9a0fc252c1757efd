"""Configure, start and probe the lab's HDFS: three JournalNodes, two NameNodes with failover controllers, four
DataNodes.
"""

from __future__ import annotations

import secrets
import shlex
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from bdops.components.hdfs.client.namenode import NameNode, Nameservice
from bdops.components.hdfs.client.servers import FailoverController, JournalServer
from bdops.components.hdfs.collect import parse
from bdops.components.hdfs.collect.server_settings import MAIN_CLASSES
from bdops.components.hdfs.lab import config
from bdops.components.hdfs.lab.releases import release_of
from bdops.errors import BdopsError, NotAuthorised
from bdops.lab import kdc, security
from bdops.lab.model import Program, ProgressCallback
from bdops.lab.security import OPERATOR
from bdops.lab.supervision import start_with_arguments
from bdops.transport.hadoop import connections
from bdops.transport.hadoop.rpc import Connection
from bdops.transport.hadoop.server_files import WEBAPPS

if TYPE_CHECKING:
    from bdops.lab.lab import Lab

NAMENODES = {"nn1": "node1", "nn2": "node2"}
JOURNALS = ("node1", "node2", "node3")
DATANODES = ("node1", "node2", "node3", "node4")
SMALL_VOLUME_HOST = "node3"
SMALL_VOLUME_MB = 128
START_S = 600
"""This allows for a busy machine. An idle one needs 25 s."""
CALL_TIMEOUT_S = 3.0
HEAPS_MB = {"namenode": 128, "zkfc": 48, "journalnode": 64, "datanode": 80}
PORTS = {"namenode": (8020, 9870), "zkfc": (8019,), "journalnode": (8485, 8480), "datanode": (9866, 9867, 9864)}
ENV = {"HADOOP_USER_NAME": config.USER}


def node(lab: Lab, host: str) -> config.Node:
    lab_host = lab.host(host)
    return config.Node(
        name=lab_host.name,
        address=lab_host.address,
        rack=lab_host.rack,
        folder=lab.folder_of("hdfs", host),
        data_dirs=data_dirs(lab, host),
    )


def data_dirs(lab: Lab, host: str) -> tuple[Path, Path]:
    """Return the two data directories of a host's DataNode. One directory in the lab is on a small volume."""
    folder = lab.folder_of("hdfs", host)
    second = lab.host(host).folder / "hdfs-volume" / "data" if host == SMALL_VOLUME_HOST else folder / "data2"
    return folder / "data1", second


def connection(lab: Lab, host: str, port: int, timeout_s: float = CALL_TIMEOUT_S) -> Connection:
    """Return a connection to one of a host's RPC ports."""
    instance = next(i for i in lab.deployment("hdfs").instances if i.host.name == host)
    return connections.rpc(instance, port, timeout_s=timeout_s)


def namenode(lab: Lab, nn: str) -> NameNode:
    """Return a client of the NameNode with this ID."""
    return NameNode(connection(lab, NAMENODES[nn], 8020))


def nameservice(lab: Lab) -> Nameservice:
    """Return a client that follows the active NameNode."""
    return Nameservice({nn: namenode(lab, nn) for nn in NAMENODES})


def roles_of(host: str) -> list[str]:
    """Return the roles of a host in their start order."""
    parts = {"journalnode": JOURNALS, "namenode": NAMENODES.values(), "zkfc": NAMENODES.values(), "datanode": DATANODES}
    return [role for role, hosts in parts.items() if host in hosts]


def prepare(lab: Lab, say: ProgressCallback) -> None:
    """Write every host's configuration, and compile the socket factory. A formatted namespace is kept."""
    lab.small_volume("hdfs", SMALL_VOLUME_HOST, SMALL_VOLUME_MB)
    if lab.kerberos:
        security.write_secret(kdc.folder(lab) / "cookies", secrets.token_urlsafe(18))
    nodes = [node(lab, host.name) for host in lab.hosts]
    by_name = {n.name: n for n in nodes}
    for hadoop_node in nodes:
        for folder in (hadoop_node.conf_dir, hadoop_node.folder / "tmp", *hadoop_node.data_dirs):
            folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        texts = config.files(
            hadoop_node,
            namenodes={nn: by_name[host] for nn, host in NAMENODES.items()},
            journals=[by_name[host] for host in JOURNALS],
            nodes=nodes,
            zk=",".join(f"{by_name[host].address}:2181" for host in JOURNALS),
            units=release_of(lab).units,
            login=_login(lab, hadoop_node.name) if lab.kerberos else None,
        )
        for name, text in texts.items():
            file = hadoop_node.conf_dir / name
            # Rewriting an unchanged file would mark the running servers as stale.
            if not file.exists() or file.read_text() != text:
                file.write_text(text)
        exclude_file(lab, hadoop_node.name).touch()
        install(lab, hadoop_node.name)
    _classes(lab, say)


def _login(lab: Lab, host: str) -> config.Login:
    return config.Login(
        name=kdc.host_name(host),
        realm=kdc.REALM,
        keytab=str(kdc.keytab(lab, host)),
        secret=str(kdc.folder(lab) / "cookies"),
        admins=(OPERATOR, config.USER),
    )


def program_file(lab: Lab, host: str) -> Path:
    """Return the path of a host's `hadoop` script."""
    return node(lab, host).folder / "hadoop"


def install(lab: Lab, host: str) -> None:
    """Write a host's `hadoop` script, for the version that it has installed."""
    java = shlex.join(argv(lab, host, heap_mb=64, main="MAIN")).replace(" MAIN", ' "$main"')
    file = program_file(lab, host)
    login = ""
    if lab.kerberos:
        login = f"export KRB5PRINCIPAL={OPERATOR}@{kdc.REALM} KRB5KEYTAB={kdc.keytab(lab, OPERATOR)}\n"
    file.write_text(f"""\
#!/bin/sh
{login}case $1 in
  fs) main=org.apache.hadoop.fs.FsShell ;;
  org.*) main=$1 ;;
  *) echo "the lab supports only fs and class names, not $1" >&2; exit 2 ;;
esac
shift
exec {java} "$@"
""")
    file.chmod(0o755)


def exclude_file(lab: Lab, host: str) -> Path:
    """Return the `dfs.hosts.exclude` file of a host's NameNode."""
    return node(lab, host).conf_dir / "exclude"


def _classes(lab: Lab, say: ProgressCallback) -> Path:
    """Build the class path directory that complements the jars, once per lab."""
    folder = lab.folder / "hdfs-classes"
    if not (folder / f"{config.SOCKET_FACTORY}.class").exists():
        from bdops.lab import java

        say("compiling the socket factory of the lab's Hadoop")
        for name in WEBAPPS:
            (folder / "webapps" / name).mkdir(parents=True, exist_ok=True)
        source = folder / f"{config.SOCKET_FACTORY}.java"
        source.write_text(config.SOCKET_FACTORY_SOURCE)
        argv = [java.require("javac"), "-proc:none", "-cp", lab.class_path("hdfs"), "-d", str(folder), str(source)]
        lab.run_java(argv, timeout_s=60)
    return folder


def argv(lab: Lab, host: str, *, heap_mb: int, main: str, args: Sequence[str] = ()) -> list[str]:
    """Return the command of a Hadoop Java program with a host's configuration and address."""
    hadoop_node = node(lab, host)
    return lab.java(
        heap_mb=heap_mb,
        class_path=f"{hadoop_node.conf_dir}:{lab.folder / 'hdfs-classes'}:{lab.class_path('hdfs', host)}",
        main=main,
        args=args,
        options=[
            f"-Dbdops.address={hadoop_node.address}",
            f"-Dhadoop.log.dir={hadoop_node.folder / 'tmp'}",
            *release_of(lab, host).options,
            *(kdc.java_options(lab, host) if lab.kerberos else ()),
        ],
    )


def programs(lab: Lab) -> list[Program]:
    """Return all server processes, each host's in their start order."""
    return [
        Program(
            name=role,
            host=host.name,
            instance=f"hdfs/{host.name}/{role}",
            argv=argv(lab, host.name, heap_mb=HEAPS_MB[role], main=MAIN_CLASSES[role]),
            env=ENV,
            stop_wait_s=15,
        )
        for host in lab.hosts
        for role in roles_of(host.name)
    ]


def start(lab: Lab, say: ProgressCallback) -> None:
    """Start all servers, formatting a new namespace if needed. Return when a NameNode is active with all DataNodes."""
    journals = [("journalnode", host) for host in JOURNALS]
    _start(lab, journals)
    lab.wait(
        "the JournalNodes",
        lambda: all(_journal_answers(lab, host) for host in JOURNALS),
        START_S,
        of=journals,
        second_start=True,
    )
    if not _is_formatted(lab):
        say("formatting the namespace")
        _format(lab)
    rest = [
        (role, host.name)
        for role in ("namenode", "zkfc", "datanode")
        for host in lab.hosts
        if role in roles_of(host.name)
    ]
    _start(lab, rest)
    lab.wait("HDFS to serve", lambda: serves(lab), START_S, of=rest, second_start=True)


def _start(lab: Lab, servers: Sequence[tuple[str, str]]) -> None:
    for name, host in servers:
        lab.start(name, host)


def _is_formatted(lab: Lab) -> bool:
    return all((node(lab, host).name_dir / "current" / "VERSION").exists() for host in NAMENODES.values())


def _journal_answers(lab: Lab, host: str) -> bool:
    with connection(lab, host, 8485) as journal, suppress(NotAuthorised):  # With Kerberos it accepts only NameNodes.
        JournalServer(journal).versions()
    return True


def _format(lab: Lab) -> None:
    """Format the first NameNode, the journal and the failover znode, and copy the name directory to the standby.

    The copy is what `-bootstrapStandby` would fetch, without another JVM.
    """
    import shutil

    first, second = (node(lab, host) for host in NAMENODES.values())
    for hadoop_node in (first, second):
        shutil.rmtree(hadoop_node.name_dir, ignore_errors=True)

    def tool(main: str, *args: str) -> None:
        lab.run_java(argv(lab, first.name, heap_mb=128, main=main, args=args), timeout_s=90, env=ENV)

    with ThreadPoolExecutor(2) as pool:
        tasks: list[Callable[[], Any]] = [
            lambda: tool(MAIN_CLASSES["namenode"], "-format", "-force", "-nonInteractive"),
            lambda: tool(MAIN_CLASSES["zkfc"], "-formatZK", "-force", "-nonInteractive"),
        ]
        for done in [pool.submit(task) for task in tasks]:
            done.result()
    # Copy under another name, so that an interrupted copy does not pass for a formatted directory.
    partial = second.folder / "name.partial"
    shutil.rmtree(partial, ignore_errors=True)
    shutil.copytree(first.name_dir, partial)
    partial.rename(second.name_dir)


def serves(lab: Lab) -> bool:
    """Return whether one NameNode is active and one standby, and both are out of safe mode and know every DataNode."""
    states = []
    for nn in NAMENODES:
        server = namenode(lab, nn)
        try:
            status = server.service_status()
            states.append(status.state)
            if server.in_safe_mode():
                return False
            live = [d for d in server.datanode_reports("live") if d.capacity_bytes]
            if len(live) < len(DATANODES):
                return False
        finally:
            server.close()
    return sorted(states) == ["active", "standby"]


def unhealthy(lab: Lab) -> str | None:
    """Describe what is wrong with the lab's HDFS, or return None if all servers are in service and no block is
    degraded.
    """
    for program in programs(lab):
        if lab.pid(program.name, program.host) is None:
            return f"{program.instance} does not run"
    try:
        for host in JOURNALS:
            _journal_answers(lab, host)
        for host in NAMENODES.values():
            with connection(lab, host, 8019) as controller:
                FailoverController(controller).versions()
        if not serves(lab):
            return "HDFS does not serve with all its DataNodes"
        service = nameservice(lab)
        try:
            reports = service.on_active(lambda n: n.datanode_reports())
            counts = (
                service.on_active(lambda n: n.replicated_blocks()),
                service.on_active(lambda n: n.ec_block_groups()),
            )
            failed = failed_volumes(lab)
        finally:
            service.close()
    except BdopsError as e:
        return e.message
    if any(d.admin_state != "normal" for d in reports):
        return "a DataNode is leaving"
    if any(failed.values()):
        return "a DataNode has a failed volume"
    for kind, c in zip(("blocks", "erasure-coded groups"), counts, strict=True):
        if c and (c.low_redundancy or c.missing or c.corrupt):
            return f"{kind}: {c.low_redundancy} under-replicated, {c.missing} missing, {c.corrupt} corrupt"
    return None


def failed_volumes(lab: Lab) -> dict[str, int]:
    """Return the number of failed volumes by DataNode address, as the active NameNode reports it."""
    service = nameservice(lab)
    try:
        host = NAMENODES[service.active()]
        reports = service.on_active(lambda n: n.datanode_reports("live"))
    finally:
        service.close()
    instance = next(i for i in lab.deployment("hdfs").instances if i.host.name == host and "namenode" in i.roles)
    with connections.web(instance, timeout_s=CALL_TIMEOUT_S) as http:
        facts = parse.live_nodes(http.bean(parse.NAMENODE_INFO)[0])
    return {r.address: facts[r.address].failed_volume_count for r in reports if r.address in facts}


def inventory(lab: Lab) -> Mapping[str, Any]:
    return {
        "restart": {"interval_s": 0.4},
        "nameservice": config.NAMESERVICE,
        "user": config.USER,
        **({"security": "kerberos", "kerberos": kdc.inventory(lab)} if lab.kerberos else {}),
        "roles": {
            "namenode": {"hosts": list(NAMENODES.values())},
            "zkfc": {"hosts": list(NAMENODES.values())},
            "journalnode": {"hosts": list(JOURNALS)},
            "datanode": {"hosts": list(DATANODES)},
        },
        "instances": {
            f"{host}/{role}": {
                **_settings(lab, host, role),
                "site_file": str(node(lab, host).conf_dir / "hdfs-site.xml"),
                **({"server_name": kdc.host_name(host)} if lab.kerberos else {}),
                "service": _service(lab, host, role),
            }
            for host in DATANODES
            for role in roles_of(host)
        },
    }


def _settings(lab: Lab, host: str, role: str) -> dict[str, Any]:
    """Return the instance settings of one server."""
    if role == "namenode":
        return {"nn_id": next(nn for nn, namenode_host in NAMENODES.items() if namenode_host == host)}
    if role == "datanode":
        return {
            "data_dirs": [str(d) for d in data_dirs(lab, host)],
            "hadoop_command": str(program_file(lab, host)),
        }
    return {}


def _service(lab: Lab, host: str, role: str) -> dict[str, list[str]]:
    """Return the files whose change makes a server stale, and a NameNode's first start after an upgrade."""
    service = {"files": [str(node(lab, host).conf_dir / name) for name in ("core-site.xml", "hdfs-site.xml")]}
    if role == "namenode":
        service["start_upgraded"] = start_with_arguments(lab.host(host), role, "-rollingUpgrade started")
    return service
