"""ZooKeeper with TLS on every port and digest identities: bdops against a real ensemble."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from kazoo.security import make_acl, make_digest_acl

from bdops.components.zk.client.session import session
from bdops.components.zk.lab import servers as zk
from bdops.lab import security
from tests.support import stores
from tests.support.labs import UP_TIMEOUT_S
from tests.support.secured import Secured, secured_lab

# test_kerberos.py has a secured ensemble too; the TLS is that of the secured labs of Kafka and Elasticsearch.
pytestmark = [pytest.mark.timeout(UP_TIMEOUT_S), pytest.mark.thorough]

WRONG = "wrong-canary"
APP = "/app"


@pytest.fixture(scope="module")
def secured(home: Path, new_state_dir, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Secured]:
    scratch = tmp_path_factory.mktemp("secured")
    with secured_lab("zk", home=home, state_dir=new_state_dir(), scratch=scratch) as lab:
        yield lab


@pytest.fixture
def app(secured: Secured) -> Iterator[str]:
    """Create a znode that only its application may read, with an ephemeral child of a live session."""
    with session(secured.lab.deployment("zk").instances, timeout_s=30) as client:
        client.create(APP, b"1", acl=[make_digest_acl("shop", "shop-canary", all=True)])
        client.create(f"{APP}/alive", b"me", ephemeral=True)
        yield APP
        client.delete(APP, recursive=True)


def test_the_checks_pass_without_an_identity(secured: Secured) -> None:
    """A certificate is all that `check` and `status` need."""
    nobody = secured.with_settings(user=None, password=None)
    checks = secured.run("zk", "check", "-o", "json", code=None, inventory=nobody).json["data"]["checks"]
    # Latency depends on this machine's disk.
    assert {c["code"] for c in checks if c["severity"] != "ok"} <= {"ZK_LATENCY"}
    assert "ZK_CERTIFICATES" in {c["code"] for c in checks}
    assert secured.run("zk", "status", "-o", "json", inventory=nobody).json["status"] == "ok"


def test_java_key_stores_work_for_all_three_interfaces(secured: Secured, app: str) -> None:
    """The servers want a certificate on both ports, and the session is kazoo's."""
    own = security.pem(secured.lab, security.CLIENT).both
    tls = {
        "ca": str(stores.jks_truststore(secured.scratch / "trust.jks", security.ca_file(secured.lab))),
        "cert": str(stores.pkcs12_keystore(secured.scratch / "own.p12", own, "client")),
        "key_password": secured.secret(stores.PASSWORD),
    }
    inventory = secured.with_settings(tls=tls)
    assert secured.run("zk", "status", "-o", "json", inventory=inventory).json["status"] == "ok"
    assert set(znodes(secured, inventory)) == {APP, f"{APP}/alive"}


def logged_in(secured: Secured, **changes: Any) -> Path:
    """Return an inventory whose only identity is a DIGEST-MD5 login."""
    password = {"file": str(security.password_file(secured.lab, security.OPERATOR))}
    sasl = {"mechanism": "DIGEST-MD5", "user": security.OPERATOR, "password": password, **changes}
    return secured.with_settings(sasl=sasl, user=None, password=None)


def test_a_restart_with_a_write_on_the_server_that_was_restarted(secured: Secured) -> None:
    assert secured.run("zk", "can-stop", "node3", "-o", "json").json["data"]
    done = secured.run("zk", "restart", "node3", "--yes", "--reason", "new certificate", "-o", "json")
    assert done.json["data"]["done"] == 1


def test_a_login_by_password_counts_in_acls(secured: Secured) -> None:
    with session(secured.lab.deployment("zk").instances, timeout_s=30) as client:
        client.create(APP, b"1", acl=[make_acl("sasl", security.OPERATOR, all=True)])
    try:
        assert not znodes(secured, logged_in(secured))[APP]["hidden"]
        nobody = secured.with_settings(user=None, password=None)
        assert znodes(secured, nobody)[APP]["hidden"]
    finally:
        with session(secured.lab.deployment("zk").instances, timeout_s=30) as client:
            client.delete(APP)


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"user": "nobody"}, "the server does not know user 'nobody' with this password"),
        ({"mechanism": "GSSAPI", "kerberos": {"keytab": "/nowhere"}}, "the keytab cannot be used"),
    ],
)
def test_a_failed_login_is_explained(secured: Secured, changes: dict[str, Any], words: str) -> None:
    done = secured.run("zk", "tree", "--depth", "0", code=None, inventory=logged_in(secured, **changes))
    assert done.returncode in (3, 4)
    assert words in done.stderr


def znodes(secured: Secured, inventory: Path | None = None) -> dict[str, dict[str, Any]]:
    done = secured.run("zk", "tree", "--root", APP, "-o", "json", inventory=inventory)
    return {row["path"]: row for row in done.json["data"]["znodes"]}


def test_the_super_user_sees_what_an_acl_hides_from_others(secured: Secured, app: str) -> None:
    seen = znodes(secured)
    assert set(seen) == {APP, f"{APP}/alive"}
    assert seen[f"{APP}/alive"]["owner"]
    others = secured.with_settings(user="others", password=secured.secret("others-canary"))
    assert set(znodes(secured, others)) == {APP}
    assert znodes(secured, others)[APP]["hidden"]


def without_certificate(secured: Secured) -> Path:
    return secured.inventory(lambda zk, hosts: [zk["tls"].pop("cert"), zk["tls"].pop("key")])


def other_authority(secured: Secured) -> Path:
    file = secured.scratch / "other-ca.crt"
    file.write_bytes(security.CertificateAuthority.make("somebody else").pem)
    return secured.inventory(lambda zk, hosts: zk["tls"].update(ca=str(file)))


def certificate_of_another(secured: Secured) -> Path:
    own = security.CertificateAuthority.make("somebody else").issue(secured.scratch, "stranger", ("stranger",))
    return secured.inventory(lambda zk, hosts: zk["tls"].update(cert=str(own.certificate), key=str(own.key)))


REFUSED: dict[str, tuple[Callable[[Secured], Path], str]] = {
    "another authority": (other_authority, "the server's certificate is not accepted"),
    "a name that is in no certificate": (Secured.by_another_name, "the server's certificate is not accepted"),
    "no certificate of our own": (without_certificate, "a client certificate"),
    "a certificate of another authority": (certificate_of_another, "a client certificate"),
    "plaintext": (lambda s: s.with_settings(tls=None, admin_tls=False), "the client port uses TLS"),
}


@pytest.mark.parametrize("name", REFUSED)
def test_a_tls_mismatch_is_explained(name: str, secured: Secured) -> None:
    change, words = REFUSED[name]
    inventory = change(secured)
    check = secured.run("zk", "check", "--timeout", "4", "-o", "json", code=3, inventory=inventory)
    assert words in check.stdout
    tree = secured.run("zk", "tree", "--timeout", "4", "-o", "json", code=4, inventory=inventory)
    assert words in tree.stdout + tree.stderr


def test_a_wrong_password_is_refused_where_the_identity_counts(secured: Secured) -> None:
    wrong = secured.with_settings(password=secured.secret(WRONG), snapshot_dir=str(secured.scratch / "wrong"))
    done = secured.run("zk", "snapshot", "create", "--name", "no", "--yes", code=7, inventory=wrong)
    assert "does not allow a snapshot" in done.stderr
    assert "all permissions on the root znode" in done.stderr
    secured.run("jobs", "abort", "--yes", inventory=wrong)


def test_snapshots_go_over_tls_with_a_certificate_and_a_digest_identity(secured: Secured) -> None:
    inventory = secured.with_settings(snapshot_dir=str(secured.scratch / "snapshots"))

    def run(*argv: str) -> str:
        return secured.run("zk", *argv, inventory=inventory).stdout

    tree = secured.scratch / "tree.json"
    run("snapshot", "create", "--name", "base", "--yes")
    run("snapshot", "drill", "base", "--yes")
    run("snapshot", "export", str(tree), "--root", "/services/service-000")
    run("snapshot", "import", str(tree), "--under", "/copy", "--yes")
    changed = json.loads(run("snapshot", "diff", "base", "-o", "json"))["data"]["differences"]
    assert "/copy" in {c["path"] for c in changed if c["change"] == "added"}
    run("snapshot", "restore", "base", "--into-place", "--yes")
    with session(secured.lab.deployment("zk").instances, timeout_s=30) as client:
        assert client.exists("/copy") is None
        assert client.exists("/services/service-000")


def test_lab_up_keeps_running_servers(secured: Secured) -> None:
    before = secured.secrets()
    assert "is up" in secured.run("lab", "up", "zk", "--name", secured.lab.name).stdout
    assert secured.secrets() == before
    assert zk.healthy(secured.lab) is None


def test_no_secret_is_printed_or_written(secured: Secured) -> None:
    secured.run("zk", "check", "-vv", code=None)
    assert "ZK_" in secured.notified(without_certificate(secured))
    secured.assert_no_secret_got_out()
    secured.assert_only_the_owner_may_look()
