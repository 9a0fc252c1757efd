"""Kerberos logins against a real KDC, and the errors when they fail."""

from __future__ import annotations

import os
import signal
import socket
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path
from threading import Event
from time import monotonic

import pytest

from bdops.components.zk.client.session import LOGIN_FAILED
from bdops.core.model import Kerberos
from bdops.errors import BdopsError, ConfigError, NotAuthorised, Unreachable
from bdops.lab import kdc
from bdops.lab.lab import Lab
from bdops.transport.kerberos import gssapi
from bdops.transport.kerberos import login as kerberos
from bdops.transport.kerberos.keytab import principals
from bdops.transport.kerberos.login import KerberosLogin, host_names, kdc_endpoint, kerberos_error
from tests.support.labs import kinit
from tests.support.realm import running_realm


@pytest.fixture(scope="module")
def realm(tmp_path_factory: pytest.TempPathFactory, eventually: Callable[..., object]) -> Iterator[Lab]:
    with running_realm(tmp_path_factory.mktemp("kdc"), ["hdfs"], [kdc.OPERATOR, "old"], eventually) as running:
        yield running


def settings(of: Lab, **changes: object) -> Kerberos:
    return replace(Kerberos(**kdc.inventory(of)), **changes)  # type: ignore[arg-type]


def login(of: Lab, timeout_s: float = 10, **changes: object) -> KerberosLogin:
    return KerberosLogin(settings(of, **changes), timeout_s=timeout_s)


def test_a_keytab_gets_a_ticket_for_a_server(realm: Lab) -> None:
    context, token = login(realm).context("hdfs", "node1.lab.test")
    assert token.startswith(b"\x60")  # RFC 2743: a mechanism's first token
    assert not context.complete


@pytest.mark.parametrize(
    ("changes", "server", "error", "message", "hint"),
    [
        ({}, "nn9", NotAuthorised, "the KDC knows no hdfs/nn9@LAB.TEST", "server_name"),
        ({"realm": "OTHER"}, "node1.lab.test", NotAuthorised, "hdfs/node1.lab.test@OTHER", "kerberos.realm"),
        ({"keytab": "/nowhere"}, "node1.lab.test", ConfigError, "No such file", ""),
        (
            {"principal": "somebody@LAB.TEST"},
            "node1.lab.test",
            ConfigError,
            "the keytab has keys of operator@LAB.TEST, and not of somebody@LAB.TEST",
            "to one of them",
        ),
        (
            {"keytab": None},
            "node1.lab.test",
            NotAuthorised,
            "there is no Kerberos ticket of operator@LAB.TEST",
            "kinit",
        ),
    ],
)
def test_a_refusal_has_a_hint(
    realm: Lab,
    monkeypatch: pytest.MonkeyPatch,
    changes: dict[str, str],
    server: str,
    error: type,
    message: str,
    hint: str,
) -> None:
    monkeypatch.setenv("KRB5CCNAME", f"FILE:{realm.folder}/no-cache")
    with pytest.raises(error) as raised:
        login(realm, **changes).context("hdfs", server)
    assert isinstance(raised.value, BdopsError)
    assert message in raised.value.message
    assert hint in (raised.value.hint or "")


def test_a_cached_ticket_expires_and_a_keytab_ticket_is_renewed(
    realm: Lab, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, eventually: Callable[..., object]
) -> None:
    assert login(realm).ticket() is None
    monkeypatch.setenv("KRB5CCNAME", f"FILE:{tmp_path}/cache")
    kinit(realm, f"FILE:{tmp_path}/cache", lifetime_s=2)
    own = login(realm, keytab=None)

    def left_s() -> float:
        ticket = own.ticket()
        assert ticket is not None
        assert (ticket.what, "kinit" in ticket.remedy) == ("the Kerberos ticket of operator@LAB.TEST", True)
        return ticket.left_s

    assert 0 < left_s() <= 2
    eventually(lambda: left_s() == 0, 10)


def test_the_first_name_that_the_kdc_knows_is_used(realm: Lab) -> None:
    assert login(realm).first_known("hdfs", ["node1", "node1.lab.test"])[1]
    with pytest.raises(NotAuthorised, match="the KDC knows no hdfs/node1@LAB"):
        login(realm).first_known("hdfs", ["node1", "node9"])


def test_the_kdc_endpoint(realm: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    """The KDC is probed without a server, because no other endpoint works without a ticket."""
    enter = kdc_endpoint(settings(realm)).probe
    assert enter
    assert enter(10) == "there is a ticket"
    monkeypatch.setenv("KRB5CCNAME", f"FILE:{realm.folder}/no-cache")
    for changes, why in (({"keytab": None}, "no Kerberos ticket"), ({"keytab": "/nowhere"}, "keytab cannot be used")):
        enter = kdc_endpoint(settings(realm, **changes)).probe
        assert enter
        with pytest.raises(BdopsError, match=why):
            enter(10)


def test_the_kdc_endpoint_after_kinit(realm: Lab, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Only the library knows the realm."""
    cache = f"FILE:{tmp_path}/cache"
    monkeypatch.setenv("KRB5CCNAME", cache)
    kinit(realm, cache, lifetime_s=60)
    enter = kdc_endpoint(settings(realm, principal=None, keytab=None)).probe
    assert enter
    assert enter(10) == "there is a ticket"
    server = int((kdc.folder(realm) / "kdc.pid").read_text())
    os.kill(server, signal.SIGSTOP)
    try:
        with pytest.raises(Unreachable, match="no KDC has answered"):
            enter(1)
    finally:
        os.kill(server, signal.SIGCONT)


def test_a_web_server_that_the_kdc_does_not_know(realm: Lab) -> None:
    """SPNEGO has its own error numbers."""
    for _ in range(2):
        with pytest.raises(NotAuthorised, match="the KDC knows no HTTP/nn9@LAB"):
            login(realm).negotiate("nn9")


def test_another_clusters_krb5_conf_comes_first(realm: Lab, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    other = tmp_path / "krb5.conf"
    other.write_text("[libdefaults]\n  default_realm = OTHER.TEST\n  dns_lookup_kdc = false\n")
    monkeypatch.setenv("KRB5_CONFIG", f"{other}:{kdc.config_file(realm)}")
    for principal in (None, kdc.OPERATOR):
        assert login(realm, principal=principal).context("hdfs", "node1.lab.test")[1]


def test_the_systems_krb5_conf_is_still_read(monkeypatch: pytest.MonkeyPatch) -> None:
    """Clusters without their own file use it, and so does ssh."""
    monkeypatch.setenv("KRB5_CONFIG", "")
    kerberos._add_config("/one")
    kerberos._add_config("/two")
    assert os.environ["KRB5_CONFIG"] == "/two:/one:/etc/krb5.conf"


def test_a_ticket_that_another_thread_is_renewing(realm: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    """The cache is empty for a moment."""
    missing, step = [gssapi.GssError(13 << 16, kerberos.FIRST_CODE + kerberos.NO_TICKET)], gssapi.Context.step

    def once(self: gssapi.Context, token: bytes = b"") -> bytes:
        if missing:
            raise missing.pop()
        return step(self, token)

    monkeypatch.setattr(gssapi.Context, "step", once)
    assert login(realm).context("hdfs", "node1.lab.test")[1]


def test_a_key_that_the_kdc_has_changed(realm: Lab) -> None:
    kdc.administer(realm, "change_password -randkey old")
    old = login(realm, principal="old@LAB.TEST", keytab=str(kdc.keytab(realm, "old")))
    for spnego in (False, True):
        with pytest.raises(NotAuthorised, match="the principal has a newer one"):
            old.context("hdfs", "node1.lab.test", spnego=spnego)
    log = (kdc.folder(realm) / "kdc.log").read_text()
    assert log.count("old@LAB.TEST for krbtgt") == 4, (
        "by the library, once for each mechanism; a KDC may lock the account"
    )


def test_a_silent_kdc_times_out(realm: Lab) -> None:
    """The library itself would wait for a minute."""
    server = int((kdc.folder(realm) / "kdc.pid").read_text())
    os.kill(server, signal.SIGSTOP)
    try:
        with pytest.raises(Unreachable, match="no KDC has answered within 1 s"):
            login(realm, timeout_s=1).context("hdfs", "node4.lab.test")
    finally:
        os.kill(server, signal.SIGCONT)


def test_a_hung_resolver_stays_within_the_login_timeout(realm: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    """Otherwise a server whose login is late would be reported as down."""
    gone = Event()
    monkeypatch.setattr(socket, "gethostbyaddr", lambda _: gone.wait(20))
    began = monotonic()
    with pytest.raises(Unreachable, match="no Kerberos login within 1 s") as raised:
        login(realm, timeout_s=1).first_known("hdfs", host_names("127.0.0.9", None))
    assert monotonic() - began < 2.5
    assert raised.value.code in LOGIN_FAILED
    gone.set()


def test_the_principals_of_a_keytab(realm: Lab, tmp_path: Path) -> None:
    assert principals(kdc.keytab(realm, "node1")) == ("hdfs/node1.lab.test@LAB.TEST",)
    (tmp_path / "none").write_bytes(b"ticket?")
    with pytest.raises(ValueError, match="not a keytab"):
        principals(tmp_path / "none")


@pytest.mark.parametrize(
    ("code", "words"), [(32, "expired"), (18, "locked"), (37, "clocks"), (999, "Kerberos refuses: said")]
)
def test_every_code_has_a_message(code: int, words: str) -> None:
    assert words in kerberos_error(code, "said", Kerberos(), "hdfs/x").message


def test_a_realm_from_an_older_bdops_gets_the_new_services(realm: Lab) -> None:
    def keys(name: str) -> tuple[str, ...]:
        return tuple(principals(kdc.keytab(realm, name)))

    assert keys("node1") == ("hdfs/node1.lab.test@LAB.TEST",)
    (kdc.folder(realm) / "made").write_text("")
    before = kdc.keytab(realm, kdc.OPERATOR).read_bytes()
    kdc.prepare(realm, ["hdfs", "kafka"], [kdc.OPERATOR, "old"])
    assert set(keys("node1")) == {"hdfs/node1.lab.test@LAB.TEST", "kafka/node1.lab.test@LAB.TEST"}
    KerberosLogin(settings(realm), timeout_s=10).context("kafka", "node1.lab.test")
    assert kdc.keytab(realm, kdc.OPERATOR).read_bytes()[-36:] == before[-36:], "who runs has the old keys"
