"""A YARN cluster as one of its ResourceManagers tells of it."""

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
    """By its configuration, and the nodes of the one that is active. Raises what its web server does."""
    try:
        with connections.web(instance, timeout_s=timeout_s) as web:
            # Every server of Hadoop has a configuration.
            client.answer(web, f"{client.CLUSTER}/info")
            conf = web.configuration()
    except BadStatus as e:
        e.hint = "is it the port of a ResourceManager's web pages? That is 8088, or 8090 with TLS"
        raise
    except LoginRefused as e:
        e.hint = e.hint or "run `kinit`, and add `--setting yarn.security=kerberos`"
        raise
    managers = list(_managers(conf, instance))
    settings = {"security": "kerberos"} if conf.get("hadoop.security.authentication") == "kerberos" else {}
    for one in (instance, *(_as_instance(manager, instance) for manager in managers)):
        try:
            with connections.web(one, timeout_s=timeout_s) as web:
                told = parse.items(client.answer(web, f"{client.CLUSTER}/nodes"), "nodes", "node")
        except BdopsError:
            continue
        return Discovery(servers=[*managers, *_nodes(told, instance)], settings=settings)
    note = "no ResourceManager has told its nodes: is one active? Add them with the role nodemanager"
    return Discovery(servers=managers, settings=settings, notes=(note,))


def _managers(conf: Mapping[str, str], asked: Instance) -> Iterator[DiscoveredServer]:
    named = conf.get(f"{RM}.ha.rm-ids", "") if conf.get(f"{RM}.ha.enabled", "").lower() == "true" else ""
    web, usual = ("webapp.https.address", 8090) if asked.settings.tls else ("webapp.address", 8088)
    ids = [f".{id.strip()}" for id in named.split(",") if id.strip()]
    for id in ids or [""]:
        # Of a pair, an address that is left out is the host's name with the usual port (HAUtil).
        host, port = _place(conf.get(f"{RM}.{web}{id}", ""), usual)
        admin_host, admin_port = _place(conf.get(f"{RM}.admin.address{id}", ""), 8033)
        told = (conf.get(f"{RM}.hostname{id}", ""), host, admin_host)
        yield DiscoveredServer(
            address=reachable_address((name for name in told if "${" not in name), asked.host.address),
            roles=(MANAGER,),
            settings={"http_port": port if ids else asked.settings.http_port, "admin_port": admin_port},
        )


def _nodes(told: Sequence[parse.Json], asked: Instance) -> Iterator[DiscoveredServer]:
    for node in (node for node in told if node["state"] in REGISTERED):
        host, port = _place(node["nodeHTTPAddress"], 8042)
        rack = node.get("rack", "").strip("/")
        yield DiscoveredServer(
            address=reachable_address((host,), asked.host.address),
            roles=(NODE,),
            settings={"http_port": port},
            rack=None if rack in ("", "default-rack") else rack,
        )


def _place(text: str, usual: int) -> tuple[str, int]:
    host, _, port = text.strip().rpartition(":")
    return (host.strip("[]"), int(port)) if host and port.isdigit() else (text.strip(), usual)


def _as_instance(manager: DiscoveredServer, asked: Instance) -> Instance:
    settings = replace(asked.settings, server_name=None, **manager.settings)
    return replace(asked, host=replace(asked.host, address=manager.address), settings=settings)
