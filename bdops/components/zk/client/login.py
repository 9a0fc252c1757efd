"""The login of a session by SASL, on each connection that it makes. ZooKeeper has no say in which mechanism: its
servers have one, by the section `Server` of their JAAS file.

kazoo's own wants the package pure-sasl, and for Kerberos another one that has to be compiled.
"""

from __future__ import annotations

import threading
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any

from kazoo.exceptions import EXCEPTIONS, AuthFailedError, ConnectionDropped, ZookeeperError
from kazoo.protocol.serialization import SASL

from bdops.components.zk.settings import Sasl, Settings
from bdops.core.model import Instance, Kerberos
from bdops.errors import BdopsError, ConfigError, NotAuthorised, Unreachable
from bdops.transport.kerberos.login import SERVER_REJECTED_HINT, KerberosLogin, host_names
from bdops.transport.sasl import DigestMd5, Gssapi, Mechanism
from bdops.transport.zookeeper_connection import LimitedConnection

if TYPE_CHECKING:
    from kazoo.client import KazooClient

DIGEST_SERVICE, DIGEST_HOST = "zookeeper", "zk-sasl-md5"
"""What every server takes itself for with DIGEST-MD5 (ZooKeeper's SecurityUtils)."""
OF_ONE_SERVER = ("ZK_LOGIN_CUT", "ZK_LOGIN_REFUSED", "ZK_NO_SASL", "KERBEROS_NO_SERVER")
"""Another server may take us all the same. Without a ticket, or a password, none does."""
_XID = 1

Ask = Callable[[bytes], bytes | None]


class Login:
    """Who a client is, to each server that it comes to. `error`: why it is nobody."""

    def __init__(self, instances: Sequence[Instance], *, timeout_s: float) -> None:
        # As kazoo has the names: in small letters.
        self._instances = {i.host.address.lower(): i for i in instances}
        self._timeout_s = timeout_s
        self._refused: dict[str, BdopsError] = {}
        self._settled = threading.Event()
        self.error: BdopsError | None = None

    def take_over(self, client: KazooClient) -> None:
        """Have the client, which is not started yet, log in by this one."""
        client._connection = _Connection(self, client, timeout_s=self._timeout_s, sasl_options={})

    def wait(self, timeout_s: float) -> bool:
        """Whether a server has taken the login in time. Raises why none does."""
        in_time = self._settled.wait(timeout_s)
        if error := self.error if in_time else next(iter(self._refused.values()), None):
            raise error
        return in_time

    def on(self, address: str, ask: Ask) -> None:
        """Log in to the server there. Raises kazoo's errors: after AuthFailedError it tries no other server."""
        instance = self._instances[address]
        try:
            _log_in(_mechanism(instance, self._timeout_s), instance, ask)
        except BdopsError as e:
            self._refused[address] = e
            final = [one for one in self._refused.values() if one.code != "ZK_LOGIN_CUT"]
            if e.code in OF_ONE_SERVER and len(final) < len(self._instances):
                raise ConnectionDropped(e.message) from None
            self.error = e
            self._settled.set()
            raise AuthFailedError(e.message) from None
        self._refused.clear()
        self._settled.set()


class _Connection(LimitedConnection):
    def __init__(self, login: Login, *args: Any, **more: Any) -> None:
        super().__init__(*args, **more)
        self._login = login

    def _authenticate_with_sasl(self, host: str, timeout: float) -> None:
        """kazoo calls it on each new connection, before any request."""

        def ask(token: bytes) -> bytes | None:
            self._submit(SASL(token), timeout, _XID)
            header, body, at = self._read_header(timeout)
            if header.err:
                raise EXCEPTIONS[header.err]
            answer, _ = SASL.deserialize(body, at)
            return None if answer is None else bytes(answer)

        self._login.on(host, ask)


def _mechanism(instance: Instance, timeout_s: float) -> Mechanism:
    """The client's side of the login. Raises ConfigError, NotAuthorised and Unreachable."""
    settings: Settings = instance.settings
    sasl = settings.sasl or Sasl()
    if sasl.mechanism == "GSSAPI":
        login = KerberosLogin(sasl.kerberos or Kerberos(), timeout_s=timeout_s)
        names = host_names(instance.host.address, sasl.server_name, instance.host.name)
        return Gssapi(login, sasl.kerberos_service, names)
    if sasl.password is None:
        raise ConfigError(f"no sasl.password for user {sasl.user!r}", where=instance.name, code="ZK_NO_PASSWORD")
    from bdops.transport.secrets import reveal

    return DigestMd5(sasl.user, reveal(sasl.password), DIGEST_SERVICE, DIGEST_HOST)


def _log_in(mechanism: Mechanism, instance: Instance, ask: Ask) -> None:
    """All messages of it. Raises NotAuthorised when the server refuses one, or does not prove who it is."""
    sasl = instance.settings.sasl
    rounds = 0
    while not mechanism.is_done():
        try:
            answer = ask(mechanism.auth_bytes())
        except ConnectionDropped:
            raise Unreachable(
                "the server closes the connection at the login",
                where=instance.name,
                hint="so does one that refuses it, before 3.6, and one that loses its leader: its log says why",
                code="ZK_LOGIN_CUT",
            ) from None
        except ZookeeperError:
            raise refusal(sasl, rounds, instance.name) from None
        if answer is None and rounds == 0:
            raise NotAuthorised(
                "the server has no logins: its JAAS file has no section `Server`, or it was started without that file",
                where=instance.name,
                hint="-Djava.security.auth.login.config=FILE of the server; or leave `sasl` out of the zk settings",
                code="ZK_NO_SASL",
            )
        try:
            mechanism.receive(answer or b"")
        except ValueError as e:
            if answer is None:  # it takes us as nobody (allowSaslFailedClients)
                raise refusal(sasl, rounds, instance.name) from None
            raise NotAuthorised(
                f"the server did not prove who it is: {e}", where=instance.name, code="ZK_LOGIN_REFUSED"
            ) from None
        rounds += 1


def refusal(sasl: Sasl, rounds: int, where: str) -> NotAuthorised:
    """The error that a refused login is: the server says no more than that, and after how many answers. Pure."""
    if sasl.mechanism == "GSSAPI":
        return NotAuthorised(
            "the server refuses the Kerberos login",
            where=where,
            hint=f"{SERVER_REJECTED_HINT}. It may also have no rule for our realm (auth_to_local), or want "
            f"`sasl.mechanism: "
            "DIGEST-MD5`",
            code="ZK_LOGIN_REFUSED",
        )
    if rounds == 0:
        return NotAuthorised(
            "the server takes no logins by DIGEST-MD5",
            where=where,
            hint="Use Kerberos with `sasl: {mechanism: GSSAPI}`. From ZooKeeper 3.9.6 on, DIGEST-MD5 needs "
            "`-Dzookeeper.fips-mode=false` on the servers.",
            code="ZK_LOGIN_REFUSED",
        )
    return NotAuthorised(
        f"the server does not know user {sasl.user!r} with this password",
        where=where,
        hint=f"check sasl.user, and the password in {sasl.password}: the server has both in its JAAS file",
        code="ZK_LOGIN_REFUSED",
    )
