"""Hive with Kerberos, with TLS and a password, over HTTP and without SASL; and an inventory that has it wrong."""

from __future__ import annotations

import os
import socket
from collections.abc import Callable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.components.hive.client.server import Server, StatementFailed
from bdops.components.hive.facts import cluster
from bdops.components.hive.lab import logins, servers
from bdops.components.hive.lab.releases import RELEASES, release_of
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.lab import kdc, security
from bdops.lab.lab import Lab
from tests.conftest import Ran
from tests.support.labs import UP_TIMEOUT_S, against, own_lab

# Six labs, one after the other, and many restarts: half an hour. Hive 2 and 3 need Java 8.
pytestmark = [pytest.mark.thorough, pytest.mark.timeout(UP_TIMEOUT_S)]

HOST = "node4"
"""Its HiveServer2 is the one that tests change."""
TABLE = "default.with_login"


@dataclass(frozen=True, slots=True)
class Site:
    """bdops against a lab, with other settings of Hive in the inventory: for all servers, or for that on HOST."""

    lab: Lab
    home: Path
    file: Path

    def bdops(self, *argv: str, every: Mapping[str, Any] = {}, overrides: Mapping[str, Any] = {}) -> Ran:
        inventory = yaml.safe_load(self.lab.inventory.read_text())
        hive = inventory["clusters"][self.lab.name]["components"]["hive"]
        hive.update(every)
        hive["instances"][HOST].update(overrides)
        self.file.write_text(yaml.safe_dump(inventory))
        return against(self.lab, *argv, "--timeout", "20s", home=self.home, BDOPS_INVENTORY=str(self.file))

    def server(self, **overrides: Any) -> dict[str, Any]:
        rows = self.bdops("hive", "status", "-o", "json", overrides=overrides).json["data"]["servers"]
        return next(row for row in rows if row["server"].startswith(HOST))

    def all_works(self, **overrides: Any) -> None:
        for argv in (
            ("hive", "check"),
            ("hive", "status"),
            ("hive", "sessions"),
            ("hive", "tables", TABLE, "--problems"),
            ("hive", "advise", f"SELECT max(id) FROM {TABLE}"),
            ("hive", "can-stop", "node3"),
            ("doctor", "connect", f"{self.lab.name}/hive"),
        ):
            # The first HiveServer2 that answers gives the advice.
            first = {"roles": {"metastore": {"hosts": ["node1"]}, SERVER: {"hosts": [HOST]}}, "instances": self._two()}
            done = self.bdops(*argv, every=first if "advise" in argv else {}, overrides=overrides)
            assert done.returncode == 0, (argv, done.stdout, done.stderr)

    def _two(self) -> dict[str, Any]:
        return {host: own for host, own in servers.inventory(self.lab)["instances"].items() if host in ("node1", HOST)}

    def expect_error(self, text: str, **overrides: Any) -> None:
        row = self.server(**overrides)
        assert (row["state"], text in row["why"]) == ("unknown", True), row

    @contextmanager
    def changed(
        self, settings: Mapping[str, object], eventually: Callable[..., Any], **overrides: Any
    ) -> Iterator[None]:
        """The HiveServer2 on HOST with these settings too; `one` is what the inventory must then say."""
        self.restart(settings)
        try:
            eventually(lambda: _is_ready(self.server(**overrides), overrides), servers.START_S)
            yield
        finally:
            self.restart({})
            eventually(lambda: _is_ready(self.server(), {}), servers.START_S)

    def restart(self, settings: Mapping[str, object]) -> None:
        servers.write_site(self.lab, SERVER, HOST, settings)
        self.lab.kill(SERVER, HOST)
        self.lab.start(SERVER, HOST)


def _is_ready(row: Mapping[str, Any], overrides: Mapping[str, Any]) -> bool:
    has_web = overrides.get("web_port", True) is not None
    return row["state"] == "serves" and row["registered"] is not False and not (has_web and row["why"])


@pytest.fixture(
    scope="module",
    params=[(release.name, login) for release in RELEASES for login in ("--secure", "--kerberos")],
    ids="".join,
)
def secured(request: pytest.FixtureRequest, home: Path, new_state_dir: Callable[[], Path]) -> Iterator[Lab]:
    version, login = request.param
    if attach := os.environ.get("BDOPS_TEST_LAB"):
        lab = Lab.open(attach)
        has = "--kerberos" if lab.kerberos else "--secure" if lab.secure else None
        if (version, login) != (release_of(lab).name, has):
            pytest.skip("the lab has another version, or another kind of login")
        yield lab
        return
    with own_lab("secured", [f"hive={version}", login], ["zk"], home=home, state_dir=new_state_dir()) as lab:
        yield lab


@pytest.fixture
def site(secured: Lab, home: Path, tmp_path: Path) -> Site:
    with Server(servers.instance(secured, SERVER, "node3"), timeout_s=120) as server:
        server.execute(f"CREATE EXTERNAL TABLE IF NOT EXISTS {TABLE} (id int) STORED AS ORC")
    return Site(secured, home, tmp_path / "inventory.yaml")


def test_every_command_gets_in(site: Site) -> None:
    site.all_works()


def test_a_long_statement_and_a_task_go_through(site: Site) -> None:
    with Server(servers.instance(site.lab, SERVER, "node3"), timeout_s=120) as server:
        server.execute(f"INSERT OVERWRITE TABLE {TABLE} VALUES (1)")
        assert server.execute(f"SELECT logged_in_user(), '{'x' * 200_000}'").rows == (
            (security.OPERATOR, "x" * 200_000),
        )


def test_a_proof_and_a_compaction_go_through(site: Site) -> None:
    if site.lab.kerberos and release_of(site.lab).before_4:
        pytest.skip("with Kerberos a reducer of these versions needs Hadoop's native code, which the lab lacks")
    with Server(servers.instance(site.lab, SERVER, "node3"), timeout_s=180) as server:
        server.execute("DROP TABLE IF EXISTS deltas")
        server.execute(
            "CREATE TABLE deltas (id int) CLUSTERED BY (id) INTO 1 BUCKETS STORED AS ORC "
            "TBLPROPERTIES ('transactional'='true')"
        )
        for id in (1, 2):
            server.execute(f"INSERT INTO deltas VALUES ({id})")
        server.execute("CREATE EXTERNAL TABLE IF NOT EXISTS many (id int, kind int) STORED AS ORC")
        server.execute(
            "INSERT OVERWRITE TABLE many SELECT pos, pos % 7 FROM (SELECT posexplode(split(space(200000), ''))) t"
        )
    for argv, text in (
        (("advise", "SELECT sum(kind) FROM many WHERE id + 1 = 6", "--prove"), "results equal"),
        (("compact", "deltas"), "is compacted"),
    ):
        done = against(site.lab, "hive", *argv, "--yes", "--timeout", "30s", home=site.home, timeout_s=300)
        print(done.stdout)
        assert text in done.stdout + done.stderr, (argv, done.stdout, done.stderr)


def test_a_query_is_killed(site: Site, eventually: Callable[..., Any]) -> None:
    def sleepers() -> list[str]:
        rows = site.bdops("hive", "queries", "-o", "json").json["data"]["queries"]
        return [row["query"] for row in rows if "sleep" in row["sql"] and row["state"] == "RUNNING"]

    sql = (
        "SELECT count(reflect('java.lang.Thread', 'sleep', 2L + pos % 2)) "
        "FROM (SELECT posexplode(split(space(40000), ''))) t"
    )
    with Server(servers.instance(site.lab, SERVER, "node3"), timeout_s=180) as server, ThreadPoolExecutor(1) as beside:
        # A kill during a server's first query would leave half of Hive's jar behind.
        server.execute(f"INSERT OVERWRITE TABLE {TABLE} VALUES (1)")
        running = beside.submit(server.execute, sql, deadline_s=150)
        (query,) = eventually(lambda: sleepers() or (running.done() and running.result()), 90)
        done = site.bdops("hive", "kill", query, "--yes")
        if release_of(site.lab).before_3:
            assert (done.returncode != 0, "KILL QUERY" in done.stderr) == (True, True), done.stderr
            return
        assert done.returncode == 0, done.stderr
        with pytest.raises(StatementFailed, match=r"(?i)cancel|kill"):
            running.result()


def test_a_metastore_stays_whose_tokens_are_in_its_memory(site: Site) -> None:
    if not site.lab.kerberos:
        pytest.skip("it gives out no tokens")

    def restart(settings: Mapping[str, object]) -> None:
        servers.write_site(site.lab, METASTORE, "node2", settings)
        site.lab.kill(METASTORE, "node2")
        site.lab.start(METASTORE, "node2")
        servers.await_serving(site.lab, METASTORE, ["node2"])

    assert "HIVE_TOKENS" not in site.bdops("hive", "can-stop", "node2").stdout
    usual = "org.apache.hadoop.hive.thrift.MemoryTokenStore" if release_of(site.lab).before_3 else ""
    restart({cluster.TOKEN_STORE: usual})
    try:
        answer = site.bdops("hive", "can-stop", "node2")
    finally:
        restart({})
    assert (answer.returncode, "HIVE_TOKENS" in answer.stdout) == (2, True), answer.stdout


def wrong_logins(lab: Lab) -> list[tuple[dict[str, Any], str]]:
    """What an inventory may have wrong, and what bdops must say to it."""
    if not lab.kerberos:
        return [
            ({"password": {"file": str(security.password_file(lab, security.READER))}}, "the login of operator failed"),
            ({"auth": "nosasl"}, "it wants a login"),
            ({"http_path": "cliservice"}, "`http_path: null`"),
            ({"tls": None}, "set `tls`"),
            ({"tls": {}}, "certificate is not accepted"),
        ]
    other = {"principal": f"hdfs@{kdc.REALM}", "keytab": str(kdc.keytab(lab, "hdfs"))}
    return [
        ({"auth": "plain"}, "set `auth: kerberos`"),
        ({"auth": "nosasl"}, "it wants a login"),
        ({"kerberos_service": "kafka"}, "rejects our Kerberos ticket"),
        ({"kerberos": {"krb5_conf": str(kdc.config_file(lab))}}, "there is no Kerberos ticket"),
        ({"kerberos": kdc.inventory(lab) | other}, "`hadoop.proxyuser.*`"),
        ({"tls": {}}, "no TLS"),
    ]


def test_a_wrong_login_is_reported_and_no_server_counts_as_down(site: Site) -> None:
    for wrong, text in wrong_logins(site.lab):
        checked = site.bdops("hive", "check", "-v", every=wrong)
        assert (checked.returncode, text in " ".join(checked.stdout.split())) == (3, True), (wrong, checked.stdout)
        assert "/rack:" not in checked.stdout
        assert "UNKNOWN" in site.bdops("hive", "can-stop", "node3", every=wrong).stdout


def test_no_server_is_down_because_the_kdc_is(site: Site) -> None:
    if not site.lab.kerberos:
        pytest.skip("it has no KDC")
    site.lab.kill(kdc.PROGRAM, kdc.HOST)
    try:
        checked = site.bdops("hive", "check")
    finally:
        site.lab.start(kdc.PROGRAM, kdc.HOST)
        site.lab.wait("the KDC", lambda: kdc.answers(site.lab), 30)
    assert (checked.returncode, "KDC" in checked.stdout) == (3, True), checked.stdout


def test_over_http(site: Site, eventually: Callable[..., Any]) -> None:
    with socket.create_server(("", 0)) as free:  # in this mode Hive listens on all addresses
        port = free.getsockname()[1]
    settings = {"hive.server2.transport.mode": "http", "hive.server2.thrift.http.port": port}
    with site.changed(settings, eventually, port=port, http_path="cliservice"):
        site.all_works(port=port, http_path="cliservice")
        site.expect_error("set `http_path`", port=port)
        site.expect_error("set `http_path`", port=port, auth="nosasl")
        site.expect_error("see `http_path`", port=port, http_path="other")
        site.expect_error("HTTP 401", port=port, http_path="cliservice", auth="plain", user="nobody")


def test_without_sasl_and_without_a_web_port(site: Site, eventually: Callable[..., Any]) -> None:
    if site.lab.kerberos:
        pytest.skip("its metastores would let no such server in")
    settings = {"hive.server2.authentication": "NOSASL", "hive.server2.webui.port": 0}
    with site.changed(settings, eventually, auth="nosasl", web_port=None):
        checked = site.bdops("hive", "check", overrides={"auth": "nosasl", "web_port": None})
        assert (checked.returncode, "names no `web_port`" in checked.stdout) == (3, True), checked.stdout
        assert site.server(auth="nosasl")["state"] == "serves"
        site.expect_error("set `auth: nosasl`")
        site.expect_error("set `auth: nosasl`", http_path="cliservice")


def test_a_password_with_do_as(site: Site, eventually: Callable[..., Any]) -> None:
    settings = {**logins.BY_PASSWORD, "hive.server2.enable.doAs": True}
    if site.lab.kerberos and release_of(site.lab).before_4:
        pytest.skip("Hive 2.3 and 3.1 fail at any password where their Hadoop has Kerberos: docs/hive.md")
    if site.lab.kerberos:
        # This makes Hive load its SASL PLAIN provider. Unsafe in production: hosts of that domain need no password.
        settings["hive.server2.trusted.domain"] = "nowhere.invalid"
    password = {"file": str(security.password_file(site.lab, security.OPERATOR))}
    with site.changed(settings, eventually, auth="plain", user=security.OPERATOR, password=password):
        site.all_works(auth="plain", user=security.OPERATOR, password=password)
        site.expect_error("the login of nobody failed", auth="plain", user="nobody")


@pytest.mark.parametrize("qop", ["auth", "auth-int"])
def test_the_lesser_protections_of_kerberos(site: Site, eventually: Callable[..., Any], qop: str) -> None:
    if not site.lab.kerberos:
        pytest.skip("only Kerberos has them")
    with site.changed({"hive.server2.thrift.sasl.qop": qop}, eventually):
        assert site.server()["state"] == "serves"


def test_a_page_that_may_hide_rows_is_not_trusted(site: Site, eventually: Callable[..., Any]) -> None:
    if not site.lab.kerberos or not release_of(site.lab).before_4:
        pytest.skip("that page is read only before Hive 4, and only the labs with Kerberos restrict it")
    site.restart({"hive.users.in.admin.role": "hive"})
    try:
        eventually(lambda: "cannot tell that operator is one" in (site.server()["why"] or ""), servers.START_S)
        assert site.server()["queries"] is None
    finally:
        site.restart({})
        eventually(lambda: _is_ready(site.server(), {}), servers.START_S)
