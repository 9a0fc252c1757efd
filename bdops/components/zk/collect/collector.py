"""Collects a ZooKeeper state by querying all servers in parallel.

The AdminServer reports most values over one connection, and the `conf` command adds the configuration's version and the
observers. Without an AdminServer, `srvr`, `mntr` and `isro` replace it. If the members are still unknown, they are read
from `/zookeeper/config` (since 3.5), or else from zoo.cfg on the host.
"""

from __future__ import annotations

import re
import ssl
import time
from collections.abc import Mapping
from contextlib import nullcontext
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from typing import Any

from bdops.collect.parallel import Collected, describe_error, read_all
from bdops.components.zk.client import four_letter
from bdops.components.zk.client.admin import AdminServer
from bdops.components.zk.client.session import LOGIN_FAILED, ensemble_config
from bdops.components.zk.client.wire import tls_context
from bdops.components.zk.collect import parse
from bdops.components.zk.collect.host_files import ServerProcess, read_process
from bdops.components.zk.facts import ensemble
from bdops.components.zk.settings import Settings
from bdops.components.zk.state import ExpectedServer, Server, ZkState, Zxid
from bdops.core.model import Deployment, Instance, Tls
from bdops.errors import BdopsError
from bdops.transport.ssh.pool import SshPool

# A hung AdminServer gets only this share of the timeout, so that the four-letter commands get the rest.
_ADMIN_SHARE = 0.5
# A server that seems behind is polled again, because the leader's transactions need a moment to arrive.
_POLL_INTERVAL_S = 0.1
_POLL_S = 0.5

# These versions may stop listening on their election port (ZOOKEEPER-3320). The hosts of 3.4 are queried anyway.
_ELECTION_PORT_BUG = re.compile(r"3\.5\.[0-5]\b")

# With less time left, the hosts are not queried.
_HOSTS_S = 0.5
_CONFIGURATION = {"members", "config_version", "weighted"}

_NO_CONNECTION = {"ZK_REFUSED", "ZK_CONNECT_TIMEOUT", "ZK_NO_ROUTE", "ZK_NO_POD"}
_NOT_SERVING = _NO_CONNECTION | {"ZK_SILENT", "ZK_NOT_SERVING"}

# Nothing listens on the port, or another program does, as is common on 8080.
_NO_ADMIN = {"ZK_REFUSED", "ZK_GARBAGE"}

# These errors occur after the session was granted.
_AFTER_SESSION_ERRORS = LOGIN_FAILED | {"ZK_NO_AUTH"}

# The clients are listed only when all connections together reach this share of one client's limit.
_NEAR_LIMIT = 0.8

# With less time, a failure to open a session says nothing about the server.
_SESSION_S = 1.0

# A text that identifies each command's response as ZooKeeper's.
_MARKERS = {"srvr": "Zookeeper version", "mntr": "zk_version", "conf": "clientPort", "isro": "r"}


def read_state(deployment: Deployment, *, timeout_s: float, pool: SshPool | None = None) -> ZkState:
    """Collect the servers within `timeout_s`. Errors are recorded in the state.

    `pool` has existing SSH connections, which are needed for old servers and for servers without a quorum.
    """
    began = time.monotonic()
    end = began + timeout_s
    # Each server gets less, so that its own error arrives before the overall deadline.
    each_s = timeout_s * 0.7
    read = read_all(
        {i.name: partial(read_server, i, timeout_s=each_s) for i in deployment.instances}, timeout_s=each_s * 1.1
    )
    servers = {i.name: read.values.get(i.name) or _unread(i, read) for i in deployment.instances}
    # A slow server needs as long for the second response as for the first.
    again_s = _POLL_S if read.late else max(_POLL_S, time.monotonic() - began)
    if not read.late and again_s > _POLL_S:
        servers |= _reread_leader(deployment, servers, timeout_s=min(end - time.monotonic(), again_s))
    servers |= _poll_lagging(deployment, servers, until=min(end, time.monotonic() + again_s))
    servers |= _recheck_znode_counts(deployment, servers, until=min(end, time.monotonic() + again_s))
    state = ZkState(
        cluster=deployment.cluster,
        taken_at=datetime.now(UTC),
        unread={f"servers/{i.host.name}": s.error for i in deployment.instances if (s := servers[i.name]).error},
        expected=tuple(_expected(i) for i in deployment.instances),
        servers=tuple(servers[i.name] for i in deployment.instances),
        max_behind=deployment.settings.restart.max_behind,
    )
    # Infer the leader before, to avoid querying its host, and after, because only the hosts know the members of 3.4.
    state = ensemble.with_non_serving_leader(state)
    from_hosts = _query_hosts(deployment, state, pool, until=end)
    return ensemble.with_non_serving_leader(
        replace(state, servers=tuple(from_hosts.get(s.name, s) for s in state.servers or ())) if from_hosts else state
    )


def read_server(instance: Instance, *, timeout_s: float) -> Server:
    """Query one server through whichever interfaces respond. Errors are recorded in the result."""
    settings: Settings = instance.settings
    end = time.monotonic() + timeout_s
    try:
        tls = tls_context(settings.tls) if settings.tls else None
    except BdopsError as e:
        return Server(name=instance.name, error=describe_error(e), error_code=e.code)
    admin: dict[str, Any] = {}
    admin_error: BdopsError | None = None
    if settings.admin_port is not None:
        admin, admin_error = _query_admin(instance, settings.admin_port, tls, timeout_s=timeout_s * _ADMIN_SHARE)
    words: dict[str, Any] = {}
    words_error: BdopsError | None = None
    if _code(admin_error) != "ZK_NOT_SERVING" and (settings.four_letter_words or not admin):
        words, words_error = query_words(
            instance, ("conf",) if admin else ("srvr", "mntr", "conf", "isro"), tls, until=end
        )
    # Either source will do, except that only the members from `conf` include the observers.
    fields = {**admin, **words, "observers_known": True} if "members" in words else {**words, **admin}
    fields |= _from_session(instance, fields, has_words=bool(words), all_words=words_error is None, until=end)
    fields |= _near_limits(instance, fields, tls, with_admin=bool(admin), until=end)
    if "mode" in fields:
        no_admin = settings.admin_port is None or _code(admin_error) in _NO_ADMIN
        fields["closed"] = ("admin",) * no_admin + ("words",) * (_code(words_error) == "ZK_WORD_NOT_WHITELISTED")
    return _server(instance, fields, admin_error, words_error)


def _code(error: BdopsError | None) -> str | None:
    return error.code if error else None


def _from_session(
    instance: Instance, fields: Mapping[str, Any], *, has_words: bool, all_words: bool, until: float
) -> dict[str, Any]:
    """Open a session if it can supply missing fields, or show whether an empty epoch accepts writes."""
    # ZooKeeper 3.4 has no znode with the members, so a session adds nothing to the four-letter commands.
    is_exhausted = all_words and str(fields.get("version")).startswith("3.4.")
    left_s = until - time.monotonic()
    if _may_have_members(fields) and not is_exhausted and not fields.keys() >= _CONFIGURATION | {"zxid"}:
        return _query_session(instance, timeout_s=left_s) | ({"zxid": fields["zxid"]} if "zxid" in fields else {})
    if has_words and _epoch_is_empty(fields) and left_s >= _SESSION_S:
        return {"session": _query_session(instance, timeout_s=left_s).get("session")}
    return {}


def _may_have_members(fields: Mapping[str, Any]) -> bool:
    return fields.get("mode") not in (None, "standalone", "read-only")


def _epoch_is_empty(fields: Mapping[str, Any]) -> bool:
    """Return whether nothing was written since the election, because the ensemble is idle or cannot commit."""
    return fields.get("mode") in ("leader", "follower") and "zxid" in fields and not Zxid.of(fields["zxid"]).counter


def _query_session(instance: Instance, *, timeout_s: float) -> dict[str, Any]:
    """Read the configuration and the last zxid as a client. `session` is false if none was granted.

    If writes do not commit, closing the session outlasts `timeout_s`. That is not awaited, as the server's other
    responses would be lost.
    """
    left_s = max(0.1, timeout_s)
    read = read_all({instance.name: partial(_session_fields, instance, timeout_s=left_s)}, timeout_s=left_s)
    return read.values.get(instance.name) or ({"session": False} if read.late else {})


def _session_fields(instance: Instance, *, timeout_s: float) -> dict[str, Any]:
    try:
        text, zxid = ensemble_config(instance, timeout_s=timeout_s)
    except BdopsError as e:
        # A lost session had been granted, which shows neither that writes commit now nor that they do not.
        if e.code in ("ZK_SESSION_LOST", "ZK_LOGIN_CUT"):
            return {}
        return (
            {"session": True, "session_error": describe_error(e)}
            if e.code in _AFTER_SESSION_ERRORS
            else {"session": False}
        )
    config = parse.conf_fields(text)
    if "members" in config:
        config["observers_known"] = True
    return {"session": True, **config, **({"zxid": hex(zxid)} if zxid else {})}


def _query_hosts(deployment: Deployment, state: ZkState, pool: SshPool | None, *, until: float) -> dict[str, Server]:
    """Read from the hosts what the servers do not report: their members, their ID, and their election port.

    A server without a quorum reports none of these, and a wrong line or ID may be why it has no quorum.
    """
    servers = {s.name: s for s in state.servers or ()}
    without_members = {name for name, server in servers.items() if _lacks_members(server)}
    names = without_members.union(
        ensemble.unidentified_servers(state), (s.name for s in servers.values() if _may_stop_listening(s))
    )
    instances = [i for i in deployment.instances if i.name in names]
    left_s = until - time.monotonic()
    if not instances or left_s < _HOSTS_S:
        return {}
    with nullcontext(pool) if pool else SshPool([i.host for i in instances]) as hosts:
        query = partial(read_process, hosts, known=(), timeout_s=left_s)
        processes = read_all({i.name: partial(query, i) for i in instances}, timeout_s=left_s).values
    return {name: _with_host(servers[name], p, members=name in without_members) for name, p in processes.items()}


def _lacks_members(server: Server) -> bool:
    return server.error_code == "ZK_NOT_SERVING" or bool(
        server.serving and not server.members and server.mode != "standalone"
    )


def _may_stop_listening(server: Server) -> bool:
    return bool(server.serving and server.mode != "standalone" and _ELECTION_PORT_BUG.match(server.version or ""))


def _with_host(server: Server, running: ServerProcess, *, members: bool) -> Server:
    """Add the ID from the host and, with `members`, the members too."""
    server = replace(server, election_port=running.election_port)
    if fields := running.membership() if members else {}:
        return replace(server, **fields)
    changed = running.changed_members_file if members and running.text else None
    if not members or not server.serving:
        return replace(server, myid=running.myid if server.myid is None else server.myid, changed_file=changed)
    if changed is None:
        return server
    why = f"{changed} was changed after the server's start, so it may differ from the running configuration"
    return replace(server, words_error=why, changed_file=changed)


def _server(
    instance: Instance, fields: dict[str, Any], admin_error: BdopsError | None, words_error: BdopsError | None
) -> Server:
    """Build the Server, and decide whether it serves."""
    if fields.get("mode") == "leader" and words_error and words_error.code == "ZK_NOT_SERVING":
        words_error = None  # It leads, and serves no clients on purpose: leaderServes=no.
    server = Server(
        name=instance.name,
        admin_error=describe_error(admin_error) if admin_error else None,
        words_error=describe_error(words_error) if words_error else None,
        **fields,
    )
    if "mode" in fields:
        return replace(server, serving=True)
    # The client port's error matters more, because clients connect there.
    error = words_error or admin_error
    serving = False if error and error.code in _NOT_SERVING else None
    why, code = (describe_error(error), error.code) if error else ("no response reported its mode", None)
    return replace(server, serving=serving, error=why, error_code=code)


def _query_admin(
    instance: Instance, port: int, tls: ssl.SSLContext | None, *, timeout_s: float
) -> tuple[dict[str, Any], BdopsError | None]:
    fields: dict[str, Any] = {}
    try:
        with admin_server(instance, port, tls, timeout_s=timeout_s) as admin:
            # `server_stats` comes first, because it reports a server that does not serve, where `monitor` fails with a
            # 500. Its znode count wins too: after a restore, `monitor` counts the old tree until a restart.
            fields = parse.stats_fields(admin.ask("server_stats"))
            fields = parse.monitor_fields(admin.ask("monitor")) | fields
            if fields.get("mode") != "standalone":
                fields |= parse.voting_view_fields(_optional_command(admin, "voting_view"))
                fields |= parse.leader_fields(_optional_command(admin, "leader"))
            fields |= parse.configuration_fields(_optional_command(admin, "configuration"))
    except BdopsError as e:
        return fields, e
    return fields, None


def _optional_command(admin: AdminServer, command: str) -> dict[str, Any]:
    """Return the response to a command that some versions lack, or {} if it is unknown or fails.

    ZooKeeper 3.5 has no `leader` and `voting_view`, and its `configuration` fails if the only client port is the secure
    one (ZOOKEEPER-3633).
    """
    try:
        return admin.ask(command)
    except BdopsError as e:
        if e.code not in ("ZK_COMMAND_FAILED", "ZK_GARBAGE"):
            raise
        return {}


def _near_limits(
    instance: Instance, fields: Mapping[str, Any], tls: ssl.SSLContext | None, *, with_admin: bool, until: float
) -> dict[str, Any]:
    """Fetch the long responses that are needed only for a server near a limit."""
    result: dict[str, Any] = {}
    if fields.get("connections_limit") and fields.get("connections", 0) >= _NEAR_LIMIT * fields["connections_limit"]:
        result |= _clients(instance, tls, with_admin=with_admin, timeout_s=until - time.monotonic())
    if with_admin and fields.get("largest_write_bytes", 0) >= parse.LARGE_WRITE_BYTES:
        result |= _write_limit(instance, tls, timeout_s=until - time.monotonic())
    return result


def _clients(instance: Instance, tls: ssl.SSLContext | None, *, with_admin: bool, timeout_s: float) -> dict[str, Any]:
    """Return the client with the most connections, if the server reports it."""
    settings: Settings = instance.settings
    try:
        if with_admin and settings.admin_port is not None:
            with admin_server(instance, settings.admin_port, tls, timeout_s=max(0.01, timeout_s)) as admin:
                return parse.connections_fields(admin.ask("connections"))
        address = (instance.host.address, settings.client_port)
        return parse.cons_fields(four_letter.send_command("cons", address, timeout_s=max(0.01, timeout_s), tls=tls))
    except BdopsError:
        return {}


def _write_limit(instance: Instance, tls: ssl.SSLContext | None, *, timeout_s: float) -> dict[str, Any]:
    """Return the server's `jute.maxbuffer`, if it reports it."""
    settings: Settings = instance.settings
    try:
        with admin_server(instance, settings.admin_port or 0, tls, timeout_s=max(0.01, timeout_s)) as admin:
            return parse.properties_fields(admin.ask("system_properties"))
    except BdopsError:
        return {}


def admin_server(instance: Instance, port: int, tls: ssl.SSLContext | None, *, timeout_s: float) -> AdminServer:
    settings: Settings = instance.settings
    admin_tls = (tls or tls_context(Tls())) if settings.admin_tls else None
    return AdminServer((instance.host.address, port), settings.admin_path, timeout_s=timeout_s, tls=admin_tls)


def query_words(
    instance: Instance, words: tuple[str, ...], tls: ssl.SSLContext | None, *, until: float
) -> tuple[dict[str, Any], BdopsError | None]:
    """Send each four-letter command. Continue after one that is not whitelisted, but stop at any other error."""
    settings: Settings = instance.settings
    address = (instance.host.address, settings.client_port)
    where = f"{address[0]}:{address[1]}"
    fields: dict[str, Any] = {}
    refused: list[BdopsError] = []
    refused_words: list[str] = []
    for word in words:
        try:
            text = four_letter.send_command(word, address, timeout_s=max(0.01, until - time.monotonic()), tls=tls)
            four_letter.expect(text, _MARKERS[word], word=word, where=where)
        except BdopsError as e:
            if e.code != "ZK_WORD_NOT_WHITELISTED":
                return fields, e
            refused.append(e)
            refused_words.append(word)
            continue
        if word == "isro":
            fields["read_only"] = text.strip() == "ro"
        else:
            parser = {"srvr": parse.srvr_fields, "mntr": parse.mntr_fields, "conf": parse.conf_fields}[word]
            fields = parser(text) | fields  # The znode count of `mntr` may be stale.
    if not refused:
        return fields, None
    error = refused[0]
    if len(refused) > 1:
        error.message = f"the four-letter commands {', '.join(refused_words)} are not in the whitelist"
    return fields, error


def _reread_leader(deployment: Deployment, servers: dict[str, Server], *, timeout_s: float) -> dict[str, Server]:
    """Update the leader's zxid after a slow round of queries. Even a lagging server has reached the old one by now."""
    leaders = [i for i in deployment.instances if servers[i.name].mode == "leader"]
    if timeout_s <= 0 or len({server.zxid for server in servers.values()} - {None}) < 2:
        return {}
    read = read_all({i.name: partial(_position, i, timeout_s=timeout_s) for i in leaders}, timeout_s=timeout_s)
    return {name: replace(servers[name], **fields) for name, fields in read.values.items() if fields}


def _poll_lagging(deployment: Deployment, servers: dict[str, Server], *, until: float) -> dict[str, Server]:
    """Poll the zxids of servers behind the leader until they reach the leader's zxid, for `_POLL_S`.

    `until` is the deadline for a response. A slow response does not give a server more time to catch up.
    """
    leader = next((s for s in servers.values() if s.mode == "leader" and s.zxid), None)
    if leader is None or leader.zxid is None:
        return {}
    goal = Zxid.of(leader.zxid)
    behind = {i.name: i for i in deployment.instances if (z := servers[i.name].zxid) and Zxid.of(z).behind(goal)}
    again: dict[str, Server] = {}
    last_poll = min(until, time.monotonic() + _POLL_S)
    while behind and time.monotonic() < last_poll:
        left_s = until - time.monotonic()
        read = read_all({n: partial(_position, i, timeout_s=left_s) for n, i in behind.items()}, timeout_s=left_s)
        for name, fields in read.values.items():
            if zxid := fields.get("zxid"):
                again[name] = replace(servers[name], **fields)
                if not Zxid.of(zxid).behind(goal):
                    del behind[name]
        time.sleep(min(_POLL_INTERVAL_S, max(0.0, last_poll - time.monotonic())))
    return again


def _recheck_znode_counts(deployment: Deployment, servers: dict[str, Server], *, until: float) -> dict[str, Server]:
    """Query again the servers whose znode counts differ at the same zxid.

    A write can fall between the two numbers of one response, but hardly twice in a row.
    """
    numbers: dict[str | None, set[int | None]] = {}
    for server in servers.values():
        numbers.setdefault(server.zxid, set()).add(server.znodes)
    differing = [i for i in deployment.instances if (z := servers[i.name].zxid) and len(numbers[z] - {None}) > 1]
    left_s = until - time.monotonic()
    if not differing or left_s <= 0:
        return {}
    read = read_all({i.name: partial(_position, i, timeout_s=left_s) for i in differing}, timeout_s=left_s)
    return {name: replace(servers[name], **fields) for name, fields in read.values.items() if fields}


def _position(instance: Instance, *, timeout_s: float) -> dict[str, Any]:
    """Return a server's last zxid and its znode count."""
    settings: Settings = instance.settings
    tls = tls_context(settings.tls) if settings.tls else None
    fields: dict[str, Any] = {}
    if settings.admin_port is not None:
        try:
            with admin_server(instance, settings.admin_port, tls, timeout_s=timeout_s) as admin:
                fields = parse.stats_fields(admin.ask("server_stats"))
                if "znodes" not in fields:
                    fields = parse.monitor_fields(admin.ask("monitor")) | fields
        except BdopsError:
            pass  # The four-letter commands may work.
    if "zxid" not in fields:
        end = time.monotonic() + timeout_s
        fields, error = query_words(instance, ("srvr",), tls, until=end)
        if error and error.code == "ZK_WORD_NOT_WHITELISTED":
            fields = query_words(instance, ("mntr",), tls, until=end)[0]
            fields |= _query_session(instance, timeout_s=end - time.monotonic())
    return {name: fields[name] for name in ("zxid", "znodes") if name in fields}


def _expected(instance: Instance) -> ExpectedServer:
    settings: Settings = instance.settings
    return ExpectedServer(
        name=instance.name,
        host=instance.host.name,
        address=instance.host.address,
        client_port=settings.client_port,
        myid=settings.myid,
        role="observer" if "observer" in instance.roles else "participant",
        rack=instance.host.rack,
    )


def _unread(instance: Instance, read: Collected) -> Server:
    """A timeout means that the server does not serve. After any other error, that is unknown."""
    why = read.unread[instance.name]
    if instance.name in read.late:
        return Server(name=instance.name, serving=False, error=why, error_code="ZK_SILENT")
    return Server(name=instance.name, error=why)
