"""Kerberos authentication, with deadlines and with errors that say what to do."""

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
"""The base of the Kerberos error codes (krb5_err.et)."""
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
    "Compare the server's clock with the KDC's, and its keytab with its principal's newest key. Its log shows which."
)
"""The advice if a server rejects a valid ticket without giving a reason."""
RENEWAL_S = 0.3
"""A ticket cache is empty for a moment while its ticket is renewed."""
MAX_KDC_S = 10.0
"""A KDC answers immediately or not at all."""
_lock = threading.Lock()


def host_name(address: str, configured: str | None, otherwise: str | None = None) -> str:
    """Return a host's name in its service principals: the configured one, or else the reverse lookup of its address.

    `otherwise` is used if the address has no name.
    """
    if configured or not is_ip(address):
        return configured or address
    return reverse_lookup(address) or otherwise or address


def host_names(address: str, configured: str | None, otherwise: str | None = None) -> Iterator[str]:
    """Yield `host_name`, and then its canonical DNS name.

    Java clients find a host by a short name or an alias in the same way.
    """
    yield host_name(address, configured, otherwise)
    if configured or is_ip(address):
        return
    canonical = full_name(address)
    if canonical and canonical != address:
        yield canonical


class KerberosLogin:
    """Obtains tickets for servers. `timeout_s` applies to each KDC response, up to MAX_KDC_S."""

    def __init__(self, settings: Kerberos, *, timeout_s: float) -> None:
        self._settings, self._timeout_s = settings, min(timeout_s, MAX_KDC_S)

    def context(self, service: str, host: str, *, spnego: bool = False) -> tuple[gssapi.Context, bytes]:
        """Return a context for `service/host`, and the first token to send.

        Raises NotAuthorised, ConfigError or Unreachable.
        """
        principal = self._principal()
        realm = self._settings.realm or (principal or "").partition("@")[2]
        server = f"{service}/{host}" + (f"@{realm}" if realm else "")
        return self._begin(
            server,
            lambda mechanism: gssapi.Context(gssapi.Name(server), self._credential(principal), mechanism=mechanism),
            gssapi.SPNEGO if spnego else gssapi.KERBEROS,
        )

    def host_context(self, name: Callable[[], str], *, delegate: bool = False) -> tuple[gssapi.Context, bytes]:
        """Return a context for a host's sshd, and the first token to send. Errors are those of `context`.

        As with ssh, krb5.conf determines the full name and realm of `host/name`, unless `realm` is configured.
        """
        principal, realm = self._principal(), self._settings.realm

        def login(mechanism: gssapi.Mechanism) -> gssapi.Context:
            server = gssapi.Name(f"host/{name()}@{realm}") if realm else gssapi.Name(f"host@{name()}", gssapi.SERVICE)
            return gssapi.Context(server, self._credential(principal), mechanism=mechanism, delegate=delegate)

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
                    raise  # A wrong key is not retried, because KDCs lock accounts.
                # Another thread may just have replaced the ticket. If not, plain Kerberos returns the specific
                # error code, which SPNEGO hides.
                begun(gssapi.KERBEROS)
                return begun(mechanism)

        return self._translating_errors(again, server)

    def ticket(self) -> Ticket | None:
        """Return the cached ticket with its lifetime, or None with a keytab, which renews it automatically."""
        settings = self._settings
        if settings.keytab:
            return None

        def left_s() -> float | None:
            with suppress(gssapi.GssError):
                if (lifetime_s := self._credential(settings.principal).left_s) != 0:
                    return lifetime_s
            time.sleep(RENEWAL_S)
            return self._credential(settings.principal).left_s

        left = self._translating_errors(left_s, "")
        description = f"the Kerberos ticket of {settings.principal or 'the user who ran kinit'}"
        return None if left is None else Ticket(what=description, left_s=left, remedy=REMEDY)

    def first_known(self, service: str, hosts: Iterable[str]) -> tuple[gssapi.Context, bytes]:
        """Return a context for the first of these hosts that the KDC knows, or raise the first host's error.

        `timeout_s` covers all attempts, including DNS lookups.
        """
        try:
            return call_with_deadline(partial(self._first_known, service, hosts), self._timeout_s)
        except TimeoutError:
            raise Unreachable(
                f"no Kerberos login within {format_duration(self._timeout_s)}: DNS does not answer",
                hint="Test DNS with `getent hosts` and the server's address, or set `server_name`, which needs no DNS.",
                code="KERBEROS_NO_DNS",
            ) from None

    def _first_known(self, service: str, hosts: Iterable[str]) -> tuple[gssapi.Context, bytes]:
        until, unknown = time.monotonic() + self._timeout_s, None
        for host in hosts:
            # Use slightly less than the remaining time, so that a KDC timeout is reported as such.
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
        """Return the `Authorization` header for a web server (RFC 4559), and the host name that it is for."""
        _, token = self.context("HTTP", host, spnego=True)
        return f"Negotiate {base64.b64encode(token).decode()}", host

    def ask_kdc(self) -> None:
        """Request a ticket-granting ticket, to test the KDC. Errors are those of `context`."""
        realm = (self._principal() or "").partition("@")[2] or self._settings.realm
        try:
            self.context("krbtgt", realm or "")
        except NotAuthorised as e:
            # After `kinit`, only the library knows the realm. "Unknown server" shows that the KDC took the ticket.
            if realm or e.code != "KERBEROS_NO_SERVER":
                raise

    def _credential(self, principal: str | None) -> gssapi.Credential:
        settings = self._settings
        _add_config(settings.krb5_conf)
        # The cache is in memory so that nothing is left on disk. Each principal needs its own.
        cache = f"MEMORY:bdops{hash(settings)}" if settings.keytab else None
        return gssapi.Credential(principal, keytab=settings.keytab, cache=cache)

    def _translating_errors(self, call: Callable[[], T], server: str) -> T:
        try:
            return call_with_deadline(call, self._timeout_s)
        except TimeoutError:
            raise Unreachable(
                f"no KDC has answered within {format_duration(self._timeout_s)}",
                hint="Check the KDCs in krb5.conf, and test them with `kinit`.",
                code="KERBEROS_NO_KDC",
            ) from None
        except gssapi.GssError as e:
            raise kerberos_error(e.code - FIRST_CODE, str(e), self._settings, server) from None
        except OSError:
            raise ConfigError(
                f"Kerberos needs MIT's library {gssapi.LIBRARY}, which is not installed",
                hint="apt-get install libgssapi-krb5-2 (Fedora: dnf install krb5-libs)",
                code="KERBEROS_NO_LIBRARY",
            ) from None

    def _principal(self) -> str | None:
        """Return the client principal with the keytab's realm, because the default realm may be another cluster's.

        Raises ConfigError for an unusable keytab, for which the library gives no useful error.
        """
        settings = self._settings
        if settings.keytab is None:
            return settings.principal
        try:
            names = keytab.principals(Path(settings.keytab))
        except (OSError, ValueError) as e:
            why = getattr(e, "strerror", None) or e
            raise ConfigError(
                f"the keytab cannot be used: {why}", where=settings.keytab, code="KERBEROS_KEYTAB"
            ) from None
        wanted = settings.principal or (names[0] if names else "anybody")
        for name in names:
            if wanted in (name, name.partition("@")[0]):
                return name
        raise ConfigError(
            f"the keytab has keys of {', '.join(names) or 'nobody'}, and not of {wanted}",
            where=settings.keytab,
            hint="Set `kerberos.principal` in the inventory to one of them.",
            code="KERBEROS_KEYTAB",
        )


def kdc_endpoint(settings: Kerberos | None) -> Endpoint:
    """Return the endpoint of the KDC, whose address only the library knows."""
    own = settings or Kerberos()

    def enter(timeout_s: float) -> str:
        KerberosLogin(own, timeout_s=timeout_s).ask_kdc()
        return "there is a ticket"

    return Endpoint(name="KDC", probe=enter, login=own.principal or "the user who ran kinit", shared=True)


def _add_config(krb5_conf: str | None) -> None:
    """Add a file to the library's configuration, which it takes only from the environment.

    The system's file stays in the list, because other clusters and ssh need it.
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


def kerberos_error(code: int, text: str, settings: Kerberos, server: str) -> BdopsError:
    """Return the error for a Kerberos error code (krb5_err.et; RFC 4120, section 7.5.9)."""
    principal = settings.principal or "the user who ran kinit"
    expiry_hint = "The keytab should have renewed it, so check the clocks." if settings.keytab else REMEDY
    messages: dict[int, tuple[str, str]] = {
        NO_TICKET: (f"there is no Kerberos ticket of {principal} ({text})", REMEDY),
        NO_CACHE: (f"there is no Kerberos ticket of {principal}", REMEDY),
        TICKET_EXPIRED: ("the Kerberos ticket has expired", expiry_hint),
        **dict.fromkeys(
            (WRONG_KEY, NOT_OUR_KEY),
            (
                "the KDC rejects the key, because the principal has a newer one",
                f"export the keytab of {principal} again",
            ),
        ),
        CLIENT_UNKNOWN: (f"the KDC does not know {principal}: {text}", "Contact the KDC's administrator."),
        CLIENT_REVOKED: (f"the KDC has locked {principal}: {text}", "Contact the KDC's administrator."),
        CLIENT_EXPIRED: (f"the account of {principal} has expired", "Contact the KDC's administrator."),
        CLOCKS_DIFFER: ("the clocks of this machine and of the KDC differ too much", "Run `chronyc tracking` on both."),
        # The keytab's principals have already been checked.
        **dict.fromkeys(
            (NO_KEY, NOT_PROVED) if settings.keytab else (),
            (
                f"the keytab has no key of {principal} with an encryption type that the KDC accepts",
                _EXPORT_ALL,
            ),
        ),
        NO_ENCRYPTION: (
            "the KDC has no encryption type in common with this machine",
            "Check permitted_enctypes in krb5.conf.",
        ),
    }
    conf = settings.krb5_conf or os.environ.get("KRB5_CONFIG") or SYSTEM_CONF
    if code == BAD_CONF:
        return ConfigError(text, where=conf, code="KERBEROS_CONF")
    if code in (NO_KDC, NO_KDC_KNOWN):
        return Unreachable(text, hint=f"see the realm's KDCs in {conf}", code="KERBEROS_NO_KDC")
    if code == SERVER_UNKNOWN:
        return NotAuthorised(
            f"the KDC knows no {server}" + ("" if server in text else f" ({text})"),
            hint="`klist -kt KEYTAB` on the server shows its principal, SERVICE/HOST@REALM. HOST must be the host's "
            "`address` or `server_name`, REALM `kerberos.realm`, and SERVICE `sasl.kerberos_service` (Kafka, "
            "ZooKeeper). These describe the server, and not the client.",
            code="KERBEROS_NO_SERVER",
        )
    message, hint = messages.get(code, (f"Kerberos refuses: {text}", "Read the KDC's log."))
    return NotAuthorised(message, hint=hint, code="KERBEROS_REFUSED")
