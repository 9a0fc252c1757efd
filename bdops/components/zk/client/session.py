"""A client session, for what only the ZooKeeper protocol tells: the tree of znodes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from bdops.components.zk.client.wire import tls_context
from bdops.components.zk.settings import Settings
from bdops.core.model import Instance
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_duration
from bdops.errors import BdopsError, NotAuthorised, Unreachable
from bdops.transport.zookeeper import zookeeper_client

if TYPE_CHECKING:
    from kazoo.client import KazooClient

TLS_PROBE_S = 2.0
CONFIG_NODE = "/zookeeper/config"
WRONG_PORT = "does it run? Is this its client port (`clientPort` in zoo.cfg)?"
LOGIN_FAILED = frozenset(
    {
        "ZK_IDENTITY_WANTED",
        "ZK_LOGIN_REFUSED",
        "ZK_NO_SASL",
        "ZK_NO_PASSWORD",
        "KERBEROS_REFUSED",
        "KERBEROS_CONF",
        "KERBEROS_KEYTAB",
        "KERBEROS_NO_KDC",
        "KERBEROS_NO_DNS",
        "KERBEROS_NO_LIBRARY",
        "KERBEROS_NO_SERVER",
    }
)
"""The codes of errors of a session that was given, and is of no use without a login."""


@contextmanager
def session(instances: Sequence[Instance], *, timeout_s: float) -> Iterator[KazooClient]:
    """A session with any of the servers, closed at the end, logged in where the inventory has a login (`sasl`).

    Raises Unreachable when none takes us in time, and what the login is refused for: NotAuthorised, ConfigError.
    """
    from kazoo.exceptions import AuthFailedError, SessionClosedRequireSaslError

    settings: Settings = instances[0].settings
    login = None
    if settings.sasl:
        from bdops.components.zk.client.login import Login

        # Not all of it: who waits for the session is to hear why there is none.
        login = Login(instances, timeout_s=timeout_s * 0.8)
    tls = tls_context(settings.tls) if settings.tls else None
    client = zookeeper_client(_hosts(instances), timeout_s=timeout_s, tls=tls, auth_data=_identity(settings))
    if login:
        login.take_over(client)
    try:
        connected = client.start_async()
        if not (login.wait(timeout_s) if login else connected.wait(timeout_s)):
            why = _why_none(instances)
            raise Unreachable(
                f"no server gave us a session within {format_duration(timeout_s)}"
                + (f": {why.message}" if why else ""),
                where=_hosts(instances),
                hint="`bdops zk status` shows which servers serve, and how they are reached"
                if why is None
                else why.hint or (WRONG_PORT if why.code in ("ZK_REFUSED", "ZK_CONNECT_TIMEOUT") else None),
                code="ZK_NO_SESSION",
            )
        try:
            yield client
        except (AuthFailedError, SessionClosedRequireSaslError):
            # With an error of the login: on a later connection, when a ticket has expired.
            raise (login and login.error) or _identity_wanted() from None
    finally:
        client.stop()
        client.close()


def ensemble_config(instance: Instance, *, timeout_s: float) -> tuple[str, int | None]:
    """What this one server has in `/zookeeper/config`, which every client may read: members, weights, version.

    Nothing where it stands alone, or is older than 3.5 (ZOOKEEPER-107). With it the last transaction that the server
    has applied, which is in the header of each of its answers (ReplyHeader). Raises what `session` does, and
    NotAuthorised.
    """
    from kazoo.exceptions import NoNodeError

    with session([instance], timeout_s=timeout_s) as client:
        try:
            data, _ = result_of(client.get_async(CONFIG_NODE), CONFIG_NODE, timeout_s)
        except NoNodeError:
            data = b""
        return bytes(data).decode(errors="replace"), client.last_zxid or None


def _why_none(instances: Sequence[Instance]) -> BdopsError | None:
    """What a server says that gives no session, which kazoo keeps to itself; None where one of them serves.

    Raises what is wrong with TLS.
    """
    from bdops.components.zk.client import four_letter

    errors: list[BdopsError] = []
    for instance in instances:
        settings: Settings = instance.settings
        address = (instance.host.address, settings.client_port)
        tls = tls_context(settings.tls) if settings.tls else None
        try:
            answer = four_letter.ask("srvr", address, timeout_s=request_timeout(TLS_PROBE_S), tls=tls)
            four_letter.expect(answer, "Zookeeper version", word="srvr", where=":".join(map(str, address)))
        except BdopsError as e:
            errors.append(e)
        else:
            return None
    for error in errors:
        if error.code == "ZK_TLS":
            raise error
    return next((e for e in errors if e.code != "ZK_WORD_NOT_WHITELISTED"), None)


def result_of(answer: Any, path: str, timeout_s: float) -> Any:
    """Wait for the result of a read. Raises NotAuthorised and Unreachable."""
    from kazoo.exceptions import ConnectionLoss, NoAuthError, SessionExpiredError
    from kazoo.handlers.threading import KazooTimeoutError

    try:
        return answer.get(timeout=timeout_s)
    except NoAuthError:
        raise NotAuthorised(
            f"the ACL of {path} does not let us read it",
            hint="`user` and `password`, or `sasl`, of the zk settings must be somebody whom it names",
            code="ZK_NO_AUTH",
        ) from None
    except (KazooTimeoutError, ConnectionLoss, SessionExpiredError) as e:
        raise Unreachable(
            f"the connection was lost while reading {path}: {type(e).__name__}", code="ZK_SESSION_LOST"
        ) from None


def _identity_wanted() -> BdopsError:
    """What a server says to a client that has a session, and not the identity that it must have (SASL, mostly)."""
    return Unreachable(
        "the server answers no client without a login (sessionRequireClientSASLAuth, enforce.auth.enabled)",
        hint="`sasl` of the zk settings: {mechanism: GSSAPI} with Kerberos, {mechanism: DIGEST-MD5, user: ..., "
        "password: ...} without; `restart: {verify_write: false}` lets restarts do without a session",
        code="ZK_IDENTITY_WANTED",
    )


def _identity(settings: Settings) -> list[tuple[str, str]] | None:
    if settings.user is None or settings.password is None:
        return None
    from bdops.transport.secrets import reveal

    return [("digest", f"{settings.user}:{reveal(settings.password)}")]


def _hosts(instances: Sequence[Instance]) -> str:
    addresses = ((f"[{i.host.address}]" if ":" in i.host.address else i.host.address, i) for i in instances)
    return ",".join(f"{address}:{i.settings.client_port}" for address, i in addresses)
