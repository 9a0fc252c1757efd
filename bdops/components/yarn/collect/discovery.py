"""Discovers a YARN cluster from one of its ResourceManagers."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from bdops.components.yarn import client
from bdops.components.yarn.collect import parse
from bdops.components.yarn.facts import REGISTERED, RM
from bdops.components.yarn.settings import MANAGER, NODE
from bdops.core.model import Instance
from bdops.errors import BdopsError
from bdops.plugin.discovery import DiscoveredServer, Discovery, reachable_address
from bdops.transport.hadoop import connections
from bdops.transport.http_errors import BadStatus, LoginRefused


def discover(instance: Instance, timeout_s: float) -> Discovery:
    """Find the ResourceManagers in the server's configuration, and the nodes in the active one's list."""
    try:
        with connections.web(instance, timeout_s=timeout_s) as web:
            # Any Hadoop server has /conf, so first verify that this is a ResourceManager.
            client.request_json(web, f"{client.CLUSTER}/info")
            conf = web.configuration()
    except BadStatus as e:
        e.hint = "Use a ResourceManager's web port: 8088, or 8090 with TLS."
        raise
    except LoginRefused as e:
        e.hint = e.hint or "Run `kinit`, and add `--setting yarn.security=kerberos`."
        raise
    managers = list(_managers(conf, instance))
    settings = {"security": "kerberos"} if conf.get("hadoop.security.authentication") == "kerberos" else {}
    for candidate in (instance, *(_as_instance(manager, instance) for manager in managers)):
        try:
            with connections.web(candidate, timeout_s=timeout_s) as web:
                nodes = parse.items(client.request_json(web, f"{client.CLUSTER}/nodes"), "nodes", "node")
        except BdopsError:
            continue
        return Discovery(servers=[*managers, *_nodes(nodes, instance)], settings=settings)
    note = "no active ResourceManager listed the nodes; add them with the role nodemanager"
    return Discovery(servers=managers, settings=settings, notes=(note,))


def _managers(conf: Mapping[str, str], seed: Instance) -> Iterator[DiscoveredServer]:
    named = conf.get(f"{RM}.ha.rm-ids", "") if conf.get(f"{RM}.ha.enabled", "").lower() == "true" else ""
    web, usual = ("webapp.https.address", 8090) if seed.settings.tls else ("webapp.address", 8088)
    ids = [f".{id.strip()}" for id in named.split(",") if id.strip()]
    for id in ids or [""]:
        # With HA, a missing address defaults to the host name and the usual port (HAUtil).
        host, port = _split_address(conf.get(f"{RM}.{web}{id}", ""), usual)
        admin_host, admin_port = _split_address(conf.get(f"{RM}.admin.address{id}", ""), 8033)
        names = (conf.get(f"{RM}.hostname{id}", ""), host, admin_host)
        yield DiscoveredServer(
            address=reachable_address((name for name in names if "${" not in name), seed.host.address),
            roles=(MANAGER,),
            settings={"http_port": port if ids else seed.settings.http_port, "admin_port": admin_port},
        )


def _nodes(nodes: Sequence[parse.Json], seed: Instance) -> Iterator[DiscoveredServer]:
    for node in (node for node in nodes if node["state"] in REGISTERED):
        host, port = _split_address(node["nodeHTTPAddress"], 8042)
        rack = node.get("rack", "").strip("/")
        yield DiscoveredServer(
            address=reachable_address((host,), seed.host.address),
            roles=(NODE,),
            settings={"http_port": port},
            rack=None if rack in ("", "default-rack") else rack,
        )


def _split_address(text: str, usual: int) -> tuple[str, int]:
    host, _, port = text.strip().rpartition(":")
    return (host.strip("[]"), int(port)) if host and port.isdigit() else (text.strip(), usual)


def _as_instance(manager: DiscoveredServer, seed: Instance) -> Instance:
    settings = replace(seed.settings, server_name=None, **manager.settings)
    return replace(seed, host=replace(seed.host, address=manager.address), settings=settings)
