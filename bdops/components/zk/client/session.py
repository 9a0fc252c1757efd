"""Opens client sessions, for what only the ZooKeeper protocol provides."""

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
WRONG_PORT = "Check that the server runs, and that this is its `clientPort`."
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
"""The error codes of a session that was granted, but is useless without authentication."""


@contextmanager
def session(instances: Sequence[Instance], *, timeout_s: float) -> Iterator[KazooClient]:
    """Open a session with any of the servers, authenticated if the inventory has `sasl`.

    Raises Unreachable if none grants one in time, and NotAuthorised or ConfigError if authentication fails.
    """
    from kazoo.exceptions import AuthFailedError, SessionClosedRequireSaslError

    settings: Settings = instances[0].settings
    login = None
    if settings.sasl:
        from bdops.components.zk.client.login import Login

        # Authentication gets less time, so that its error arrives before the session's timeout.
        login = Login(instances, timeout_s=timeout_s * 0.8)
    tls = tls_context(settings.tls) if settings.tls else None
    client = zookeeper_client(_hosts(instances), timeout_s=timeout_s, tls=tls, auth_data=_identity(settings))
    if login:
        login.take_over(client)
    try:
        connected = client.start_async()
        if not (login.wait(timeout_s) if login else connected.wait(timeout_s)):
            raise _no_session(instances, timeout_s)
        try:
            yield client
        except (AuthFailedError, SessionClosedRequireSaslError):
            # The login has an error if the ticket expired before a reconnect.
            raise (login and login.error) or _authentication_required() from None
    finally:
        client.stop()
        client.close()


def _no_session(instances: Sequence[Instance], timeout_s: float) -> Unreachable:
    message, cause = f"no server granted a session within {format_duration(timeout_s)}", _diagnose_no_session(instances)
    hint: str | None = "See which servers are serving with `bdops zk status`."
    if cause:
        message += f": {cause.message}"
        hint = cause.hint or (WRONG_PORT if cause.code in ("ZK_REFUSED", "ZK_CONNECT_TIMEOUT") else None)
    return Unreachable(message, where=_hosts(instances), hint=hint, code="ZK_NO_SESSION")


def ensemble_config(instance: Instance, *, timeout_s: float) -> tuple[str, int | None]:
    """Return this server's `/zookeeper/config`, and its last zxid from the reply header.

    The text is empty for a standalone server, and before 3.5 (ZOOKEEPER-107).
    """
    from kazoo.exceptions import NoNodeError

    with session([instance], timeout_s=timeout_s) as client:
        try:
            data, _ = result_of(client.get_async(CONFIG_NODE), CONFIG_NODE, timeout_s)
        except NoNodeError:
            data = b""
        return bytes(data).decode(errors="replace"), client.last_zxid or None


def _diagnose_no_session(instances: Sequence[Instance]) -> BdopsError | None:
    """Find out why no session was granted, which kazoo hides. Return None if a server serves; raise a TLS error."""
    from bdops.components.zk.client import four_letter

    errors: list[BdopsError] = []
    for instance in instances:
        settings: Settings = instance.settings
        address = (instance.host.address, settings.client_port)
        tls = tls_context(settings.tls) if settings.tls else None
        try:
            response = four_letter.send_command("srvr", address, timeout_s=request_timeout(TLS_PROBE_S), tls=tls)
            four_letter.expect(response, "Zookeeper version", word="srvr", where=":".join(map(str, address)))
        except BdopsError as e:
            errors.append(e)
        else:
            return None
    for error in errors:
        if error.code == "ZK_TLS":
            raise error
    return next((e for e in errors if e.code != "ZK_WORD_NOT_WHITELISTED"), None)


def result_of(response: Any, path: str, timeout_s: float) -> Any:
    """Wait for the result of a read. Raises NotAuthorised and Unreachable."""
    from kazoo.exceptions import ConnectionLoss, NoAuthError, SessionExpiredError
    from kazoo.handlers.threading import KazooTimeoutError

    try:
        return response.get(timeout=timeout_s)
    except NoAuthError:
        raise NotAuthorised(
            f"the ACL of {path} does not allow reading it",
            hint="Set `user` and `password`, or `sasl`, to an identity that the ACL allows.",
            code="ZK_NO_AUTH",
        ) from None
    except (KazooTimeoutError, ConnectionLoss, SessionExpiredError) as e:
        raise Unreachable(
            f"the connection was lost while reading {path}: {type(e).__name__}", code="ZK_SESSION_LOST"
        ) from None


def _authentication_required() -> BdopsError:

    return Unreachable(
        "the server requires authentication (sessionRequireClientSASLAuth, enforce.auth.enabled)",
        hint="Set `sasl` in the zk settings. To restart without a session, set `restart: {verify_write: false}`.",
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
