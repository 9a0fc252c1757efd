"""Reading an ensemble: every server at once, each by its AdminServer and its four-letter words.

The AdminServer tells most on one connection; the word `conf` adds the configuration's version and the
observers. Where the AdminServer does not answer, the words `srvr`, `mntr` and `isro` stand in for it. What neither
tells of the ensemble's configuration is in a znode that any client may read (from 3.5 on), else in zoo.cfg on the host.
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
from bdops.components.zk.collect.host_files import Running, read_running
from bdops.components.zk.facts import ensemble
from bdops.components.zk.settings import Settings
from bdops.components.zk.state import ExpectedServer, Server, ZkState, Zxid
from bdops.core.model import Deployment, Instance, Tls
from bdops.errors import BdopsError
from bdops.transport.ssh.pool import SshPool

# Of a hung AdminServer's time, so that the words still get theirs.
_ADMIN_SHARE = 0.5
# How often a server that seems behind is asked again: the leader's transactions need a moment to arrive.
_AGAIN_EVERY_S = 0.1
_AGAIN_FOR_S = 0.5

# They may stop listening at their election port (ZOOKEEPER-3320), as 3.4 does, whose hosts are asked anyway.
_MAY_BE_DEAF = re.compile(r"3\.5\.[0-5]\b")

# The least time in which it is worth while to ask the hosts.
_HOSTS_S = 0.5
_CONFIGURATION = {"members", "config_version", "weighted"}

_NO_CONNECTION = {"ZK_REFUSED", "ZK_CONNECT_TIMEOUT", "ZK_NO_ROUTE", "ZK_NO_POD"}
_NOT_SERVING = _NO_CONNECTION | {"ZK_SILENT", "ZK_NOT_SERVING"}

# Nothing listens at its port, or another program does: 8080 is everybody's.
_NO_ADMIN = {"ZK_REFUSED", "ZK_GARBAGE"}

# What is wrong with a client that has a session: an ACL, or its login, which comes after it.
_SESSION_HAD = LOGIN_FAILED | {"ZK_NO_AUTH"}

# Where all connections together are this share of what one client may have, it is asked who has them.
_NEAR_LIMIT = 0.8

# The least time in which a session that is not had says something of the server.
_SESSION_S = 1.0

# What each word's answer has in it when it is ZooKeeper's.
_MARKERS = {"srvr": "Zookeeper version", "mntr": "zk_version", "conf": "clientPort", "isro": "r"}


def read_state(deployment: Deployment, *, timeout_s: float, pool: SshPool | None = None) -> ZkState:
    """The ensemble's servers as they are now. Never raises for one that does not answer; back by `timeout_s`.

    `pool` has connections to the hosts, where there are some already; they are needed for old servers, and for those
    without a quorum.
    """
    began = time.monotonic()
    end = began + timeout_s
    # A little less, so that a server's own reason arrives before the deadline of all does.
    each_s = timeout_s * 0.7
    read = read_all(
        {i.name: partial(read_server, i, timeout_s=each_s) for i in deployment.instances}, timeout_s=each_s * 1.1
    )
    servers = {i.name: read.values.get(i.name) or _unread(i, read) for i in deployment.instances}
    # Slow servers need as long for a second answer as for the first.
    again_s = _AGAIN_FOR_S if read.late else max(_AGAIN_FOR_S, time.monotonic() - began)
    servers |= _read_again(deployment, servers, until=min(end, time.monotonic() + again_s))
    servers |= _compared_again(deployment, servers, until=min(end, time.monotonic() + again_s))
    state = ZkState(
        cluster=deployment.cluster,
        taken_at=datetime.now(UTC),
        unread={f"servers/{i.host.name}": s.error for i in deployment.instances if (s := servers[i.name]).error},
        expected=tuple(_expected(i) for i in deployment.instances),
        servers=tuple(servers[i.name] for i in deployment.instances),
        max_behind=deployment.settings.restart.max_behind,
    )
    # Before, as its host need not be asked then; after, as only the hosts know the membership of ZooKeeper 3.4.
    state = ensemble.with_leader_apart(state)
    told = _by_hosts(deployment, state, pool, until=end)
    return ensemble.with_leader_apart(
        replace(state, servers=tuple(told.get(s.name, s) for s in state.servers or ())) if told else state
    )


def read_server(instance: Instance, *, timeout_s: float) -> Server:
    """One server, by whichever of its interfaces answer. What fails is told in the Server's errors."""
    settings: Settings = instance.settings
    end = time.monotonic() + timeout_s
    try:
        tls = tls_context(settings.tls) if settings.tls else None
    except BdopsError as e:
        return Server(name=instance.name, error=describe_error(e), error_code=e.code)
    admin: dict[str, Any] = {}
    admin_error: BdopsError | None = None
    if settings.admin_port is not None:
        admin, admin_error = _by_admin(instance, settings.admin_port, tls, timeout_s=timeout_s * _ADMIN_SHARE)
    words: dict[str, Any] = {}
    words_error: BdopsError | None = None
    if admin_error is None or admin_error.code != "ZK_NOT_SERVING":
        wanted = ("conf",) if admin else ("srvr", "mntr", "conf", "isro")
        if settings.four_letter_words or not admin:
            words, words_error = by_words(instance, wanted, tls, until=end)
    # Where both know a value the words' is as good; but `members` of `conf` has the observers too.
    fields = {**admin, **words} if "members" in words else {**words, **admin}
    if "members" in words:
        fields["observers_known"] = True
    # ZooKeeper 3.4 has no znode with the members: where all words are open, a client learns no more.
    told_all = words_error is None and str(fields.get("version")).startswith("3.4.")
    if _may_have_members(fields) and not told_all and not fields.keys() >= _CONFIGURATION | {"zxid"}:
        told = _by_session(instance, timeout_s=end - time.monotonic())
        fields |= told | ({"zxid": fields["zxid"]} if "zxid" in fields else {})
    elif words and _epoch_is_empty(fields) and (left_s := end - time.monotonic()) >= _SESSION_S:
        fields["session"] = _by_session(instance, timeout_s=left_s).get("session")
    fields |= _near_limits(instance, fields, tls, with_admin=bool(admin), until=end)
    if "mode" in fields:
        no_admin = settings.admin_port is None or (admin_error is not None and admin_error.code in _NO_ADMIN)
        no_words = words_error is not None and words_error.code == "ZK_WORD_NOT_WHITELISTED"
        fields["closed"] = ("admin",) * no_admin + ("words",) * no_words
    return _server(instance, fields, admin_error, words_error)


def _may_have_members(fields: Mapping[str, Any]) -> bool:
    return fields.get("mode") not in (None, "standalone", "read-only")


def _epoch_is_empty(fields: Mapping[str, Any]) -> bool:
    """Whether nothing was written since the election: nobody wants to, or nothing is committed."""
    return fields.get("mode") in ("leader", "follower") and "zxid" in fields and not Zxid.of(fields["zxid"]).counter


def _by_session(instance: Instance, *, timeout_s: float) -> dict[str, Any]:
    """The configuration and the last zxid as a client reads them; `session` is false where none was to be had.

    A session is a write, so it is opened only for what no word tells. Where nothing is committed, its end takes longer
    than `timeout_s`: that is not waited for, as the server's other answers would be lost with it.
    """
    left_s = max(0.1, timeout_s)
    read = read_all({instance.name: partial(_session_fields, instance, timeout_s=left_s)}, timeout_s=left_s)
    return read.values.get(instance.name) or ({"session": False} if read.late else {})


def _session_fields(instance: Instance, *, timeout_s: float) -> dict[str, Any]:
    try:
        text, zxid = ensemble_config(instance, timeout_s=timeout_s)
    except BdopsError as e:
        # One that was cut had been given: that proves neither that writes are committed now, nor that they are not.
        if e.code in ("ZK_SESSION_LOST", "ZK_LOGIN_CUT"):
            return {}
        return {"session": True, "session_error": describe_error(e)} if e.code in _SESSION_HAD else {"session": False}
    told = parse.conf_fields(text)
    if "members" in told:
        told["observers_known"] = True
    return {"session": True, **told, **({"zxid": hex(zxid)} if zxid else {})}


def _by_hosts(deployment: Deployment, state: ZkState, pool: SshPool | None, *, until: float) -> dict[str, Server]:
    """What some servers do not tell, from their hosts: the membership (ZooKeeper 3.4 has no other way), or their id.

    One without a quorum tells neither, and a wrong line or a wrong id may be why it has none. Of some versions it is
    asked whether the others can call them: a gate has to know.
    """
    servers = {s.name: s for s in state.servers or ()}
    untold = {s.name for s in servers.values() if s.serving and not s.members and s.mode != "standalone"}
    untold |= {s.name for s in servers.values() if s.error_code == "ZK_NOT_SERVING"}
    deaf = {s.name for s in servers.values() if s.serving and _MAY_BE_DEAF.match(s.version or "")}
    deaf -= {s.name for s in servers.values() if s.mode == "standalone"}
    wanted = [i for i in deployment.instances if i.name in untold.union(deaf, ensemble.unplaced(state))]
    left_s = until - time.monotonic()
    if not wanted or left_s < _HOSTS_S:
        return {}
    with nullcontext(pool) if pool else SshPool([i.host for i in wanted]) as hosts:
        ask = partial(read_running, hosts, known=(), timeout_s=left_s)  # nobody wants their logs here
        read = read_all({i.name: partial(ask, i) for i in wanted}, timeout_s=left_s)
    return {name: _with_host(servers[name], running, members=name in untold) for name, running in read.values.items()}


def _with_host(server: Server, running: Running, *, members: bool) -> Server:
    """A server with what its host tells: its id, and its members where nothing else told them."""
    server = replace(server, election_port=running.election_port)
    if fields := running.membership() if members else {}:
        return replace(server, **fields)
    changed = running.unsure if members and running.text else None
    if not members or not server.serving:
        return replace(server, myid=running.myid if server.myid is None else server.myid, changed_file=changed)
    if changed is None:
        return server
    why = f"{changed} was changed after the server's start, so that it may not be what runs"
    return replace(server, words_error=why, changed_file=changed)


def _server(
    instance: Instance, fields: dict[str, Any], admin_error: BdopsError | None, words_error: BdopsError | None
) -> Server:
    """Put together what was read, and decide whether the server serves."""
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
    # The client port's own words count more: that is where clients go.
    telling = words_error or admin_error
    serving = False if telling and telling.code in _NOT_SERVING else None
    why, code = (describe_error(telling), telling.code) if telling else ("no answer told its mode", None)
    return replace(server, serving=serving, error=why, error_code=code)


def _by_admin(
    instance: Instance, port: int, tls: ssl.SSLContext | None, *, timeout_s: float
) -> tuple[dict[str, Any], BdopsError | None]:
    fields: dict[str, Any] = {}
    try:
        with admin_server(instance, port, tls, timeout_s=timeout_s) as admin:
            # First: it says so when the server does not serve, where `monitor` breaks with a 500. And it counts today's
            # znodes: after a restore the metrics have those of the old tree until a restart.
            fields = parse.stats_fields(admin.ask("server_stats"))
            fields = parse.monitor_fields(admin.ask("monitor")) | fields
            if fields.get("mode") != "standalone":
                fields |= parse.voting_view_fields(_if_had(admin, "voting_view"))
                fields |= parse.leader_fields(_if_had(admin, "leader"))
            fields |= parse.configuration_fields(_if_had(admin, "configuration"))
    except BdopsError as e:
        return fields, e
    return fields, None


def _if_had(admin: AdminServer, command: str) -> dict[str, Any]:
    """The answer to a command that not every version has: nothing where it is unknown, or breaks.

    ZooKeeper 3.5 has no `leader` and no `voting_view`, and its `configuration` breaks where the only client port is the
    secure one (ZOOKEEPER-3633). Neither is a fault of the server.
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
    """What is asked only of a server that may be near a limit: few are, and the answers are long."""
    found: dict[str, Any] = {}
    if fields.get("connections_limit") and fields.get("connections", 0) >= _NEAR_LIMIT * fields["connections_limit"]:
        found |= _clients(instance, tls, with_admin=with_admin, timeout_s=until - time.monotonic())
    if with_admin and fields.get("largest_write_bytes", 0) >= parse.LARGE_WRITE_BYTES:
        found |= _write_limit(instance, tls, timeout_s=until - time.monotonic())
    return found


def _clients(instance: Instance, tls: ssl.SSLContext | None, *, with_admin: bool, timeout_s: float) -> dict[str, Any]:
    """Which client has most connections; nothing where the server does not tell."""
    settings: Settings = instance.settings
    try:
        if with_admin and settings.admin_port is not None:
            with admin_server(instance, settings.admin_port, tls, timeout_s=max(0.01, timeout_s)) as admin:
                return parse.connections_fields(admin.ask("connections"))
        address = (instance.host.address, settings.client_port)
        return parse.cons_fields(four_letter.ask("cons", address, timeout_s=max(0.01, timeout_s), tls=tls))
    except BdopsError:
        return {}


def _write_limit(instance: Instance, tls: ssl.SSLContext | None, *, timeout_s: float) -> dict[str, Any]:
    """`jute.maxbuffer` of a server, which may have been raised; nothing where it does not tell."""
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


def by_words(
    instance: Instance, words: tuple[str, ...], tls: ssl.SSLContext | None, *, until: float
) -> tuple[dict[str, Any], BdopsError | None]:
    """Ask each word; a word that is not whitelisted does not end it, a server that does not answer does."""
    settings: Settings = instance.settings
    address = (instance.host.address, settings.client_port)
    where = f"{address[0]}:{address[1]}"
    fields: dict[str, Any] = {}
    refused: list[BdopsError] = []
    refused_words: list[str] = []
    for word in words:
        try:
            text = four_letter.ask(word, address, timeout_s=max(0.01, until - time.monotonic()), tls=tls)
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
            fields = parser(text) | fields  # `srvr` counts today's znodes too, and `mntr` may not
    if not refused:
        return fields, None
    error = refused[0]
    if len(refused) > 1:
        error.message = f"the words {', '.join(refused_words)} are not executed because they are not in the whitelist"
    return fields, error


def _read_again(deployment: Deployment, servers: dict[str, Server], *, until: float) -> dict[str, Server]:
    """Zxids once more of those behind the leader, until they have reached what the leader had, or `until`."""
    leader = next((s for s in servers.values() if s.mode == "leader" and s.zxid), None)
    if leader is None or leader.zxid is None:
        return {}
    goal = Zxid.of(leader.zxid)
    behind = {i.name: i for i in deployment.instances if (z := servers[i.name].zxid) and Zxid.of(z).behind(goal)}
    again: dict[str, Server] = {}
    while behind and time.monotonic() < until:
        left_s = until - time.monotonic()
        read = read_all({n: partial(_position, i, timeout_s=left_s) for n, i in behind.items()}, timeout_s=left_s)
        for name, fields in read.values.items():
            if zxid := fields.get("zxid"):
                again[name] = replace(servers[name], **fields)
                if not Zxid.of(zxid).behind(goal):
                    del behind[name]
        time.sleep(min(_AGAIN_EVERY_S, max(0.0, until - time.monotonic())))
    return again


def _compared_again(deployment: Deployment, servers: dict[str, Server], *, until: float) -> dict[str, Server]:
    """Once more the zxid and the znodes of those that have other trees at the same zxid.

    A write may have come between the two numbers of one answer. Twice in a row that is no chance.
    """
    numbers: dict[str | None, set[int | None]] = {}
    for server in servers.values():
        numbers.setdefault(server.zxid, set()).add(server.znodes)
    odd = [i for i in deployment.instances if (z := servers[i.name].zxid) and len(numbers[z] - {None}) > 1]
    left_s = until - time.monotonic()
    if not odd or left_s <= 0:
        return {}
    read = read_all({i.name: partial(_position, i, timeout_s=left_s) for i in odd}, timeout_s=left_s)
    return {name: replace(servers[name], **fields) for name, fields in read.values.items() if fields}


def _position(instance: Instance, *, timeout_s: float) -> dict[str, Any]:
    """The last zxid of a server, and how many znodes it has then."""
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
            pass  # the words may answer
    if "zxid" not in fields:
        end = time.monotonic() + timeout_s
        fields, error = by_words(instance, ("srvr",), tls, until=end)
        if error and error.code == "ZK_WORD_NOT_WHITELISTED":
            fields = by_words(instance, ("mntr",), tls, until=end)[0]
            fields |= _by_session(instance, timeout_s=end - time.monotonic())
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
    """One that did not answer in time, which is its fault, or that we could not read, which need not be."""
    why = read.unread[instance.name]
    if instance.name in read.late:
        return Server(name=instance.name, serving=False, error=why, error_code="ZK_SILENT")
    return Server(name=instance.name, error=why)
