"""The ports of ZooKeeper's servers through which bdops goes in."""

from __future__ import annotations

import time
from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from bdops.components.zk.client.wire import tls_context
from bdops.components.zk.collect.collector import admin_server, by_words
from bdops.components.zk.collect.parse import short_version
from bdops.components.zk.settings import Settings
from bdops.core.model import Instance, Tls
from bdops.errors import BdopsError
from bdops.plugin.endpoints import Endpoint, Endpoints, Signature

CLIENT_PORT, ADMIN_SERVER = "ZooKeeper's client port", "ZooKeeper's AdminServer"
SIGNS = (
    Signature(system=CLIENT_PORT, ask=b"srvr", answer=rb"Zookeeper version|in the whitelist|not currently serving"),
    Signature(
        system=ADMIN_SERVER,
        ask=b"GET /commands/ruok HTTP/1.0\r\nHost: bdops\r\n\r\n",
        answer=rb'"command"\s*:\s*"ruok"',
    ),
)


def ports(instance: Instance) -> Sequence[Endpoint]:
    """The client port, by a session and by its words, and the AdminServer."""
    s: Settings = instance.settings
    client = Endpoint(
        name="clients",
        probe=partial(_session, instance),
        address=instance.host.address,
        port=s.client_port,
        port_key="client_port",
        usual_ports=(2181, 2281),
        system=CLIENT_PORT,
        login=s.user,
        tls=s.tls,
    )
    found = [client]
    if s.four_letter_words:
        found.append(_words(instance, client))
    if s.admin_port is not None:
        found.append(_admin(instance, s.admin_port))
    return found


def _session(instance: Instance, timeout_s: float) -> str:
    from bdops.components.zk.client.session import ensemble_config

    ensemble_config(instance, timeout_s=timeout_s)
    return "gives sessions"


def _words(instance: Instance, client: Endpoint) -> Endpoint:
    """The words of the client port. Where some are not whitelisted, the AdminServer tells as much."""

    def enter(timeout_s: float) -> str:
        until = time.monotonic() + timeout_s
        tls = tls_context(client.tls) if client.tls else None
        fields, error = by_words(instance, ("srvr", "mntr", "conf", "isro"), tls, until=until)
        if error and not fields and error.code != "ZK_NOT_SERVING":
            raise error
        return error.message if error else f"ZooKeeper {fields.get('version')}"

    return replace(client, name="four-letter words", probe=enter, login=None, suggest_fix=_unlisted)


def _unlisted(code: str, tls: bool, timeout_s: float) -> str | None:
    return "four_letter_words: false" if code == "ZK_WORD_NOT_WHITELISTED" else None


def _admin(instance: Instance, port: int) -> Endpoint:
    s: Settings = instance.settings

    def enter(timeout_s: float) -> str:
        tls = tls_context(s.tls) if s.tls else None
        try:
            with admin_server(instance, port, tls, timeout_s=timeout_s) as admin:
                version = admin.ask("server_stats").get("version")
                return f"ZooKeeper {short_version(str(version))}" if version else "answers"
        except BdopsError as e:
            if e.code != "ZK_NOT_SERVING":
                raise
            return e.message

    return Endpoint(
        name="AdminServer",
        probe=enter,
        address=instance.host.address,
        port=port,
        port_key="admin_port",
        is_http=True,
        usual_ports=(8080,),
        system=ADMIN_SERVER,
        tls=(s.tls or Tls()) if s.admin_tls else None,
        with_tls="admin_tls: true",
        without_tls="admin_tls: false",
        disable_setting="admin_port: null",
    )


DOORS = Endpoints(of=ports, signatures=SIGNS)
