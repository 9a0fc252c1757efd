"""Logins by Kerberos: who we are, with a deadline around the library, and words for what it refuses."""

from __future__ import annotations

import base64
import os
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import TypeVar

from bdops.core.model import Kerberos, is_ip
from bdops.core.units import format_duration
from bdops.errors import BdopsError, ConfigError, NotAuthorised, Unreachable
from bdops.plugin.driver import Ticket
from bdops.plugin.endpoints import Endpoint
from bdops.transport.dns import call_with_deadline, full_name, reverse_lookup
from bdops.transport.kerberos import gssapi, keytab

T = TypeVar("T")

FIRST_CODE = 2529638912
"""Kerberos' own errors begin there (krb5_err.et)."""
CLIENT_EXPIRED, CLIENT_UNKNOWN, NO_ENCRYPTION, CLIENT_REVOKED, WRONG_KEY, NOT_OUR_KEY, TICKET_EXPIRED = (
    1,
    6,
    14,
    18,
    24,
    31,
    32,
)
SERVER_UNKNOWN, CLOCKS_DIFFER, NO_TICKET, NO_KDC_KNOWN, NO_KDC, NO_CACHE = 7, 37, 141, 154, 156, 195
BAD_CONF, NO_KEY, NOT_PROVED = 136, 181, 210
SYSTEM_CONF = "/etc/krb5.conf"
REMEDY = "run `kinit`, or set `kerberos.keytab`"
SERVER_REJECTED_HINT = (
    "compare the server's clock with the KDC's, and its keytab with the newest key of its principal: its log says which"
)
"""What to do where the KDC gave us a ticket, and a server does not take it: it does not tell why."""
RENEWAL_S = 0.3
"""Whoever renews a ticket empties its cache for a moment."""
MOST_KDC_S = 10.0
"""A KDC answers at once, or not at all."""
_lock = threading.Lock()


def host_name(address: str, told: str | None, otherwise: str | None = None) -> str:
    """A host's name in its servers' principals: as the inventory says, else as the address is looked up.

    `otherwise`: what it is called where no name is found.
    """
    if told or not is_ip(address):
        return told or address
    return reverse_lookup(address) or otherwise or address


def host_names(address: str, told: str | None, otherwise: str | None = None) -> Iterator[str]:
    """The names that a host may have in its servers' principals: `host_name`, then what DNS says that one is.

    So do Java's clients find a host by its short name, or by an alias.
    """
    yield host_name(address, told, otherwise)
    if told or is_ip(address):
        return
    found = full_name(address)
    if found and found != address:
        yield found


class KerberosLogin:
    """What proves to servers who we are; `timeout_s` is for each answer of a KDC, and no more than MOST_KDC_S."""

    def __init__(self, settings: Kerberos, *, timeout_s: float) -> None:
        self._settings, self._timeout_s = settings, min(timeout_s, MOST_KDC_S)

    def context(self, service: str, host: str, *, spnego: bool = False) -> tuple[gssapi.Context, bytes]:
        """A login to `service/host`, and the first thing to tell that server.

        Raises NotAuthorised, ConfigError and Unreachable in words that say what to do.
        """
        who = self._principal()
        realm = self._settings.realm or (who or "").partition("@")[2]
        server = f"{service}/{host}" + (f"@{realm}" if realm else "")
        return self._begin(
            server,
            lambda mechanism: gssapi.Context(gssapi.Name(server), self._credential(who), mechanism=mechanism),
            gssapi.SPNEGO if spnego else gssapi.KERBEROS,
        )

    def host_context(self, name: Callable[[], str], *, delegate: bool = False) -> tuple[gssapi.Context, bytes]:
        """A login to a host itself, and the first thing to tell its sshd. Raises as `context`.

        As with ssh, krb5.conf says how the full name and the realm of `host/name` are found, unless `realm` is told.
        """
        who, realm = self._principal(), self._settings.realm

        def login(mechanism: gssapi.Mechanism) -> gssapi.Context:
            server = gssapi.Name(f"host/{name()}@{realm}") if realm else gssapi.Name(f"host@{name()}", gssapi.SERVICE)
            return gssapi.Context(server, self._credential(who), mechanism=mechanism, delegate=delegate)

        return self._begin("principal of this host", login, gssapi.KERBEROS)

    def _begin(
        self, server: str, login: Callable[[gssapi.Mechanism], gssapi.Context], mechanism: gssapi.Mechanism
    ) -> tuple[gssapi.Context, bytes]:
        def begun(mechanism: gssapi.Mechanism) -> tuple[gssapi.Context, bytes]:
            context = login(mechanism)
            return context, context.step()

        def again() -> tuple[gssapi.Context, bytes]:
            try:
                return begun(mechanism)
            except gssapi.GssError as e:
                if e.code >= FIRST_CODE and e.code != FIRST_CODE + NO_TICKET:
                    raise  # a wrong key is not tried twice: KDCs lock accounts
                # Another thread may just have put a new ticket in place of the old one. If it is no such thing,
                # Kerberos itself has the number that says why: SPNEGO's errors have others.
                begun(gssapi.KERBEROS)
                return begun(mechanism)

        return self._in_words(again, server)

    def ticket(self) -> Ticket | None:
        """The ticket of a cache, which ends by itself; None with a keytab, from which a new one is fetched.

        Raises as `context` does.
        """
        s = self._settings
        if s.keytab:
            return None

        def left_s() -> float | None:
            with suppress(gssapi.GssError):
                if (found := self._credential(s.principal).left_s) != 0:
                    return found
            time.sleep(RENEWAL_S)
            return self._credential(s.principal).left_s

        left = self._in_words(left_s, "")
        what = f"the Kerberos ticket of {s.principal or 'whoever ran kinit'}"
        return None if left is None else Ticket(what=what, left_s=left, remedy=REMEDY)

    def first_known(self, service: str, hosts: Iterable[str]) -> tuple[gssapi.Context, bytes]:
        """A login to the first of these hosts that the KDC knows. Raises as `context`, of the first one.

        All of it has `timeout_s`, with what it takes to look the names up.
        """
        try:
            return call_with_deadline(partial(self._first_known, service, hosts), self._timeout_s)
        except TimeoutError:
            raise Unreachable(
                f"no Kerberos login within {format_duration(self._timeout_s)}: DNS does not answer",
                hint="`getent hosts` with the server's address would wait as well; `server_name` does without DNS",
                code="KERBEROS_NO_DNS",
            ) from None

    def _first_known(self, service: str, hosts: Iterable[str]) -> tuple[gssapi.Context, bytes]:
        until, unknown = time.monotonic() + self._timeout_s, None
        for host in hosts:
            # Not all that is left: where the KDC is silent, who waits is to hear that.
            left_s = (until - time.monotonic()) * 0.95
            try:
                return KerberosLogin(self._settings, timeout_s=left_s).context(service, host)
            except NotAuthorised as e:
                if e.code != "KERBEROS_NO_SERVER":
                    raise
                unknown = unknown or e
        assert unknown, "there is one host at least"
        raise unknown

    def negotiate(self, host: str) -> tuple[str, str]:
        """The header `Authorization` for a web server (RFC 4559), and the name that it is for. Raises as `context`."""
        _, token = self.context("HTTP", host, spnego=True)
        return f"Negotiate {base64.b64encode(token).decode()}", host

    def ask_kdc(self) -> None:
        """Get a ticket from the KDC that is for no server. Raises as `context`."""
        realm = (self._principal() or "").partition("@")[2] or self._settings.realm
        try:
            self.context("krbtgt", realm or "")
        except NotAuthorised as e:
            # Of whoever ran `kinit` the library alone knows the realm. A KDC that knows no such server took our ticket.
            if realm or e.code != "KERBEROS_NO_SERVER":
                raise

    def _credential(self, who: str | None) -> gssapi.Credential:
        s = self._settings
        _use(s.krb5_conf)
        # In memory, as a ticket is fetched once and nothing is to be left on the disk; a cache is for one principal.
        cache = f"MEMORY:bdops{hash(s)}" if s.keytab else None
        return gssapi.Credential(who, keytab=s.keytab, cache=cache)

    def _in_words(self, call: Callable[[], T], server: str) -> T:
        try:
            return call_with_deadline(call, self._timeout_s)
        except TimeoutError:
            raise Unreachable(
                f"no KDC has answered within {format_duration(self._timeout_s)}",
                hint="`kinit` would wait as well; see the KDCs in krb5.conf",
                code="KERBEROS_NO_KDC",
            ) from None
        except gssapi.GssError as e:
            raise refusal(e.code - FIRST_CODE, str(e), self._settings, server) from None
        except OSError:
            raise ConfigError(
                f"Kerberos needs MIT's library {gssapi.LIBRARY}, which is not there",
                hint="apt-get install libgssapi-krb5-2 (Fedora: dnf install krb5-libs)",
                code="KERBEROS_NO_LIBRARY",
            ) from None

    def _principal(self) -> str | None:
        """Who we are, with the realm that the keytab has: krb5.conf's own may be that of another cluster.

        Raises ConfigError for a keytab that cannot serve: the library only finds nobody.
        """
        s = self._settings
        if s.keytab is None:
            return s.principal
        try:
            names = keytab.principals(Path(s.keytab))
        except (OSError, ValueError) as e:
            why = getattr(e, "strerror", None) or e
            raise ConfigError(f"the keytab cannot be used: {why}", where=s.keytab, code="KERBEROS_KEYTAB") from None
        wanted = s.principal or (names[0] if names else "anybody")
        for name in names:
            if wanted in (name, name.partition("@")[0]):
                return name
        raise ConfigError(
            f"the keytab has keys of {', '.join(names) or 'nobody'}, and not of {wanted}",
            where=s.keytab,
            hint="`kerberos.principal` in the inventory names one of them",
            code="KERBEROS_KEYTAB",
        )


def kdc_endpoint(settings: Kerberos | None) -> Endpoint:
    """The KDC that gives us our tickets. Where it is only the library knows."""
    own = settings or Kerberos()

    def enter(timeout_s: float) -> str:
        KerberosLogin(own, timeout_s=timeout_s).ask_kdc()
        return "there is a ticket"

    return Endpoint(name="KDC", probe=enter, login=own.principal or "whoever ran kinit", shared=True)


def _use(krb5_conf: str | None) -> None:
    """Have the library read this file too. It takes a list of them, from the environment alone.

    The system's stays in it: other clusters, and ssh, want that one.
    """
    if krb5_conf is None:
        return
    with _lock:
        known = os.environ.get("KRB5_CONFIG") or SYSTEM_CONF
        if krb5_conf not in known.split(":"):
            os.environ["KRB5_CONFIG"] = f"{krb5_conf}:{known}"


_EXPORT_ALL = (
    "`klist -ekt KEYTAB` shows which it has: export all (`ktadd -norandkey` of kadmin.local). `ktadd` alone and "
    "`ktpass /crypto All` make a new key: then replace the keytab wherever else it is used"
)


def refusal(code: int, said: str, settings: Kerberos, server: str) -> BdopsError:
    """The error that a code of Kerberos is (krb5_err.et, RFC 4120 7.5.9). Pure."""
    who = settings.principal or "whoever ran kinit"
    again = "the keytab gets it anew: are the clocks right?" if settings.keytab else REMEDY
    words: dict[int, tuple[str, str]] = {
        NO_TICKET: (f"there is no Kerberos ticket of {who} ({said})", REMEDY),
        NO_CACHE: (f"there is no Kerberos ticket of {who}", REMEDY),
        TICKET_EXPIRED: ("the Kerberos ticket has expired", again),
        **dict.fromkeys(
            (WRONG_KEY, NOT_OUR_KEY),
            ("the KDC does not take the key: the principal has a newer one", f"export the keytab of {who} again"),
        ),
        CLIENT_UNKNOWN: (f"the KDC does not know {who}: {said}", "ask who runs the KDC"),
        CLIENT_REVOKED: (f"the KDC has locked {who}: {said}", "ask who runs the KDC"),
        CLIENT_EXPIRED: (f"the account of {who} has expired", "ask who runs the KDC"),
        CLOCKS_DIFFER: ("the clocks of this machine and of the KDC differ too much", "chronyc tracking, on both"),
        # Whose keys there are has been looked at before.
        **dict.fromkeys(
            (NO_KEY, NOT_PROVED) if settings.keytab else (),
            (
                f"the keytab has no key of {who} with an encryption type that the KDC takes",
                _EXPORT_ALL,
            ),
        ),
        NO_ENCRYPTION: ("the KDC has no encryption type in common with us", "permitted_enctypes in krb5.conf"),
    }
    conf = settings.krb5_conf or os.environ.get("KRB5_CONFIG") or SYSTEM_CONF
    if code == BAD_CONF:
        return ConfigError(said, where=conf, code="KERBEROS_CONF")
    if code in (NO_KDC, NO_KDC_KNOWN):
        return Unreachable(said, hint=f"see the realm's KDCs in {conf}", code="KERBEROS_NO_KDC")
    if code == SERVER_UNKNOWN:
        return NotAuthorised(
            f"the KDC knows no {server}" + ("" if server in said else f" ({said})"),
            hint="`klist -kt KEYTAB` on the server shows its principal, SERVICE/HOST@REALM. HOST must be the host's "
            "`address` or `server_name`, REALM `kerberos.realm`, and SERVICE `sasl.kerberos_service` (Kafka, "
            "ZooKeeper): the servers', never ours",
            code="KERBEROS_NO_SERVER",
        )
    message, hint = words.get(code, (f"Kerberos refuses: {said}", "the KDC's log says more"))
    return NotAuthorised(message, hint=hint, code="KERBEROS_REFUSED")
