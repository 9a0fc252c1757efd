"""Discover a nameservice from one of its NameNodes."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Any

from bdops.components.hdfs.collect import parse
from bdops.core.model import Instance
from bdops.errors import StateUnknown
from bdops.plugin.discovery import DiscoveredServer, Discovery, reachable_address
from bdops.transport.hadoop import connections
from bdops.transport.http_errors import BadStatus, LoginRefused

WILDCARD = "0.0.0.0"
NO_NAMENODE = (
    "Use a NameNode's web port, which is 9870 (50070 in Hadoop 2). HttpFS, Knox and DataNodes do not describe "
    "the cluster."
)
RPC_PORT = "That is the RPC port of fs.defaultFS. Use the web port, which is 9870 (50070 in Hadoop 2)."


def discover(instance: Instance, timeout_s: float) -> Discovery:
    """Read the servers from the NameNode's configuration and its live DataNodes."""
    try:
        with connections.web(instance, timeout_s=timeout_s) as web:
            conf = web.configuration()
            nodes, _ = web.bean(parse.NAMENODE_INFO)
    except BadStatus as e:
        e.hint = RPC_PORT if "Hadoop IPC port" in e.message else NO_NAMENODE
        raise
    except StateUnknown as e:
        e.hint = NO_NAMENODE
        raise
    except LoginRefused as e:
        e.hint = e.hint or "Run `kinit`, and add `--setting hdfs.security=kerberos`."
        raise
    service = conf.get("dfs.nameservice.id") or conf.get("dfs.nameservices", "").split(",")[0].strip()
    # A federation has one key per nameservice. A NameNode has its own journal under the plain key.
    edits = conf.get("dfs.namenode.shared.edits.dir") or conf.get(f"dfs.namenode.shared.edits.dir.{service}", "")
    journal = edits.partition("qjournal://")[2]
    scheme = "https" if instance.settings.web_tls else "http"
    servers = [
        *_namenodes(conf, service, instance, scheme),
        *_journals(conf, journal, instance, scheme),
        *_datanodes(conf, nodes, instance, scheme),
    ]
    kerberos = conf.get("hadoop.security.authentication") == "kerberos"
    settings: dict[str, Any] = {"nameservice": service} if service else {}
    if kerberos:
        settings["security"] = "kerberos"
    if (name := journal.rpartition("/")[2]) and name != service:
        settings["journal_id"] = name
    notes = (
        ("HDFS has more nameservices. Add each as a separate cluster",)
        if "," in conf.get("dfs.nameservices", "")
        else ()
    )
    return Discovery(servers=servers, settings=settings, notes=notes)


def _host_and_port(text: str, instance: Instance, usual: int = 8020) -> tuple[str, int]:
    """Return the host and port of a configured address.

    A NameNode omits the `usual` port from fs.defaultFS (DFSUtilClient.getNNUri).
    """
    host, colon, port = text.strip().rpartition(":")
    if not colon or port.endswith("]"):
        host, port = text.strip(), str(usual)
    return reachable_address((host.strip("[]"),), instance.host.address), int(port)


def _namenodes(conf: Mapping[str, str], service: str, instance: Instance, scheme: str) -> Iterator[DiscoveredServer]:
    names = [n.strip() for n in conf.get(f"dfs.ha.namenodes.{service}", "").split(",") if n.strip()]
    if not names:
        default = conf["fs.defaultFS"].partition("://")[2].partition("/")[0]
        host, port = _host_and_port(conf.get("dfs.namenode.rpc-address") or default, instance)
        settings = {"rpc_port": port, "http_port": instance.settings.http_port}
        yield DiscoveredServer(address=host, roles=("namenode",), settings=settings)
    for name in names:
        host, port = _host_and_port(conf[f"dfs.namenode.rpc-address.{service}.{name}"], instance)
        at = conf.get(f"dfs.namenode.{scheme}-address.{service}.{name}", WILDCARD)
        _, web = _host_and_port(at, instance, instance.settings.http_port)
        yield DiscoveredServer(
            address=host, roles=("namenode",), settings={"nn_id": name, "rpc_port": port, "http_port": web}
        )
        if (
            conf.get(f"dfs.ha.automatic-failover.enabled.{service}", conf.get("dfs.ha.automatic-failover.enabled"))
            == "true"
        ):
            controller = int(conf.get("dfs.ha.zkfc.port", "8019"))
            yield DiscoveredServer(address=host, roles=("zkfc",), settings={"rpc_port": controller})


def _journals(conf: Mapping[str, str], journal: str, instance: Instance, scheme: str) -> Iterator[DiscoveredServer]:
    usual = 8481 if scheme == "https" else 8480
    _, web = _host_and_port(conf.get(f"dfs.journalnode.{scheme}-address", WILDCARD), instance, usual)
    for place in journal.partition("/")[0].split(";") if journal else ():
        host, port = _host_and_port(place, instance, 8485)
        yield DiscoveredServer(address=host, roles=("journalnode",), settings={"rpc_port": port, "http_port": web})


def _datanodes(
    conf: Mapping[str, str], info: Mapping[str, Any], instance: Instance, scheme: str
) -> Iterator[DiscoveredServer]:
    ipc = int(conf.get("dfs.datanode.ipc.address", f"{WILDCARD}:9867").rpartition(":")[2])
    for name, node in json.loads(info.get("LiveNodes", "{}")).items():
        address, _, data = str(node["xferaddr"]).rpartition(":")
        web = int(str(node["infoSecureAddr" if scheme == "https" else "infoAddr"]).rpartition(":")[2])
        host = name.rpartition(":")[0] or name
        yield DiscoveredServer(
            address=reachable_address((host if "." in host else "", address.strip("[]")), instance.host.address),
            roles=("datanode",),
            settings={"data_port": int(data), "ipc_port": ipc, "http_port": web},
        )
