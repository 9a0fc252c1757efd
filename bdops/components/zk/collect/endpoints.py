"""The endpoints of ZooKeeper's servers, for `bdops doctor connect`."""

from __future__ import annotations

import time
from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from bdops.components.zk.client.wire import tls_context
from bdops.components.zk.collect.collector import admin_server, query_words
from bdops.components.zk.collect.parse import short_version
from bdops.components.zk.settings import Settings
from bdops.core.model import Instance, Tls
from bdops.errors import BdopsError
from bdops.plugin.endpoints import Endpoint, Endpoints, Signature, http_signature

CLIENT_PORT, ADMIN_SERVER = "ZooKeeper's client port", "ZooKeeper's AdminServer"
SIGNATURES = (
    Signature(system=CLIENT_PORT, ask=b"srvr", answer=rb"Zookeeper version|in the whitelist|not currently serving"),
    http_signature(ADMIN_SERVER, "/commands/ruok", rb'"command"\s*:\s*"ruok"'),
)


def instance_endpoints(instance: Instance) -> Sequence[Endpoint]:
    """Return the client port, probed with a session and with four-letter commands, and the AdminServer."""
    settings: Settings = instance.settings
    client = Endpoint(
        name="clients",
        probe=partial(_session, instance),
        address=instance.host.address,
        port=settings.client_port,
        port_key="client_port",
        usual_ports=(2181, 2281),
        system=CLIENT_PORT,
        login=settings.user,
        tls=settings.tls,
    )
    endpoints = [client]
    if settings.four_letter_words:
        endpoints.append(_words(instance, client))
    if settings.admin_port is not None:
        endpoints.append(_admin(instance, settings.admin_port))
    return endpoints


def _session(instance: Instance, timeout_s: float) -> str:
    from bdops.components.zk.client.session import ensemble_config

    ensemble_config(instance, timeout_s=timeout_s)
    return "grants sessions"


def _words(instance: Instance, client: Endpoint) -> Endpoint:
    """It is no error if only some commands are whitelisted, because the AdminServer reports the same."""

    def enter(timeout_s: float) -> str:
        until = time.monotonic() + timeout_s
        tls = tls_context(client.tls) if client.tls else None
        fields, error = query_words(instance, ("srvr", "mntr", "conf", "isro"), tls, until=until)
        if error and not fields and error.code != "ZK_NOT_SERVING":
            raise error
        return error.message if error else f"ZooKeeper {fields.get('version')}"

    return replace(client, name="four-letter words", probe=enter, login=None, suggest_fix=_suggest_disabling)


def _suggest_disabling(code: str, tls: bool, timeout_s: float) -> str | None:
    return "four_letter_words: false" if code == "ZK_WORD_NOT_WHITELISTED" else None


def _admin(instance: Instance, port: int) -> Endpoint:
    settings: Settings = instance.settings

    def enter(timeout_s: float) -> str:
        tls = tls_context(settings.tls) if settings.tls else None
        try:
            with admin_server(instance, port, tls, timeout_s=timeout_s) as admin:
                version = admin.ask("server_stats").get("version")
                return f"ZooKeeper {short_version(str(version))}" if version else "responds"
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
        tls=(settings.tls or Tls()) if settings.admin_tls else None,
        with_tls="admin_tls: true",
        without_tls="admin_tls: false",
        disable_setting="admin_port: null",
    )


ENDPOINTS = Endpoints(of=instance_endpoints, signatures=SIGNATURES)
