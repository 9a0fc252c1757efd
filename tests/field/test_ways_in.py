"""Operators before servers that answer otherwise than a Kafka, an Elasticsearch or an sshd by the book.

Beside test_logins.py, whose small servers these are too.
"""

from __future__ import annotations

import json
import socket
import ssl
import subprocess
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from kafka.protocol.api_key import ApiKey
from paramiko import AuthenticationException, SSHException

from bdops.checks.model import Severity
from bdops.components.es.client.errors import BY_KEY, JsonResponse, authorization_error, error_reason
from bdops.components.host.operations.driver import HostDriver
from bdops.components.zk.snapshots.data_directories import DataFolders, tidy
from bdops.core.model import Cluster, Instance
from bdops.errors import NotAuthorised, Unreachable
from bdops.jobs import lease
from bdops.jobs.launch import Site
from bdops.jobs.stale import find_stale_state
from bdops.jobs.store import JobStore
from bdops.lab.hosts import user
from bdops.transport import detached, port_probe
from bdops.transport.http_errors import disagreement_hint, no_connection
from bdops.transport.ssh.auth import why_no_password
from bdops.transport.ssh.command import command_line
from bdops.transport.ssh.pool import SshPool
from tests.field.test_logins import checked, listener, with_file
from tests.support import requirements
from tests.support.cli import Ran, bdops
from tests.support.hdfs.servers import error, hadoop
from tests.support.servers import answers, certificate, http, serving
from tests.support.sshd import own_address, running_sshd
from tests.unit.collect.test_doors import doors_of, elasticsearch, unused_port, visit

UNSUCCESSFUL = "additional_unsuccessful_credentials"


def init(home: Path, *words: str) -> Ran:
    """What `bdops inventory init` says."""
    return bdops("inventory", "init", "--timeout", "5s", *words, home=home)


class TestAShellThatReadsQuotesOtherwise:
    """The script of a tool was read by the user's login shell, which was no sh. fish says 0 for what it did not run.

    https://github.com/microsoft/vscode-remote-release/issues/2509
    """

    ODD = ("a'b", "c\\d", "\\'", "$HOME", "!!", "x\ny", "`id`", '"q"', "100%s", "é", "", "end\\")

    @pytest.mark.parametrize("shell", ["sh", "bash", "zsh", "fish"])
    def test_gets_the_words_as_they_are(self, shell: str) -> None:
        line = command_line(["printf", "%s|", *self.ODD])
        done = subprocess.run([requirements.program(shell), "-c", line], capture_output=True, text=True, check=True)
        assert done.stdout == "".join(f"{word}|" for word in self.ODD)

    def test_a_long_script_is_not_too_long_for_its_quotes(self) -> None:
        line = command_line(["sh", "-c", "echo 'it is' >/dev/null\n" * 2500])
        subprocess.run(["sh", "-c", line], check=True)

    def test_on_a_host(self, tmp_path: Path, eventually: Callable[..., object]) -> None:
        shell = tmp_path / "login"
        shell.write_text(f'#!/bin/sh\nexec {requirements.program("fish")} -c "$SSH_ORIGINAL_COMMAND"\n')
        shell.chmod(0o755)
        with running_sshd(tmp_path, own_address(4), eventually, f"ForceCommand {shell}") as host, SshPool() as pool:
            done = pool.run(host, ["sh", "-c", "echo 'it'\\''s' \"$1\"\n", "sh", "here"], timeout_s=10)
        assert done.stdout == "it's here\n"


class TestOldTls:
    """A newer client refused what the server's Java offers. A check said that the broker was down, and to start it.

    https://github.com/fluent/fluent-plugin-kafka/issues/458
    """

    @pytest.fixture
    def context(self, tmp_path: Path) -> ssl.SSLContext:
        _, context = certificate(tmp_path)
        context.set_ciphers("ALL:@SECLEVEL=0")
        with pytest.warns(DeprecationWarning, match="TLSv1 is deprecated"):
            context.minimum_version = context.maximum_version = ssl.TLSVersion.TLSv1
        return context

    def test_is_no_server_that_is_down(self, tmp_path: Path, context: ssl.SSLContext) -> None:
        tls = {"ca": str(tmp_path / "ca.pem")}
        with serving(listener([]), tls=context) as port:
            kafka = checked("kafka", port, security={"protocol": "SSL", **tls})["KAFKA_SERVER_UNREACHABLE"]
            told = [visit("kafka", port, security={"protocol": "SSL", **tls}), visit("zk", port, tls=tls)]
        with serving(elasticsearch(), tls=context) as port:
            es = checked("es", port, tls=tls)["ES_NODES"]
            told += [visit("es", port, tls=tls)]
        assert (kafka.severity, es.severity) == (Severity.UNKNOWN, Severity.UNKNOWN)
        for one in told:
            assert "no TLS in common" in one.said
            assert "update its Java" in (one.hint or "")

    def test_a_short_key_has_a_setting_of_its_own(self) -> None:
        assert "jdk.tls.ephemeralDHKeySize" in (disagreement_hint("dh key too small") or "")


def of_a_web_server(status: str, body: str) -> str:
    return f"HTTP/1.1 {status}\r\nConnection: close\r\nContent-Length: {len(body)}\r\n\r\n{body}"


@pytest.mark.parametrize(
    ("status", "body", "said", "hint", "severity"),
    [
        ("404 Not Found", "<h1>404 Not Found</h1><hr>nginx/1.18.0", "nginx", "nodes' own addresses", Severity.UNKNOWN),
        ("403 Forbidden", "<h1>403 Forbidden</h1>", "does not let us through", "may pass", Severity.UNKNOWN),
        ("502 Bad Gateway", "<h1>502 Bad Gateway</h1>", "does not reach the node", "start it", Severity.CRITICAL),
    ],
)
def test_a_proxy_in_front_of_elasticsearch(status: str, body: str, said: str, hint: str, severity: Severity) -> None:
    """It passed on `/` alone: curl was happy, and every client found no Elasticsearch. The node was to be started.

    https://github.com/elastic/elasticsearch-py/issues/1476
    """
    with serving(answers(of_a_web_server(status, body))) as port:
        nodes, found = checked("es", port)["ES_NODES"], visit("es", port)
    assert nodes.severity is severity
    assert said in nodes.objects[0].detail
    assert hint in f"{found.hint} {nodes.hint}"


def test_a_service_that_wants_signed_requests() -> None:
    """No user and no password would help.

    https://github.com/kiwigrid/helm-charts/issues/152
    """
    body = json.dumps({"Message": "User: anonymous is not authorized to perform: es:ESHttpGet"})
    with serving(answers(of_a_web_server("403 Forbidden", body))) as port:
        found = visit("es", port)
    assert "es:ESHttpGet" in found.said
    assert "AWS takes signed requests" in (found.hint or "")


@pytest.mark.parametrize("key", ["message", "Message"])
@pytest.mark.parametrize(
    "said",
    [
        "Authorization header requires 'Credential' parameter. Authorization=Basic b3BzOnNlY3JldA==",
        "'b3BzOnNlY3JldA==' not a valid key=value pair (missing equal-sign) in Authorization header: 'Basic b3BzOn'.",
    ],
)
def test_a_service_that_repeats_the_password(key: str, said: str) -> None:
    """AWS says back the header that it cannot read.

    https://github.com/elastic/elasticsearch/issues/39065
    """
    answer = JsonResponse(status=403, body={key: said})
    refused = authorization_error(answer, "the user ops", "es1")
    assert "b3BzOn" not in f"{refused.message} {refused.hint} {error_reason(answer)}"
    assert "the request signature is missing" in refused.message


@pytest.mark.parametrize("body", [{"message": {"a": 1}}, {"Message": ["a"]}, {"error": {UNSUCCESSFUL: ["a"]}}])
def test_a_refusal_in_odd_words_is_still_one(body: dict[str, Any]) -> None:
    assert authorization_error(JsonResponse(status=401, body=body), BY_KEY, "es1").message


class TestNodesInANetworkOfTheirOwn:
    """Behind a forwarded port: they tell addresses that only pods can reach, and clients that believe it find nobody.

    https://github.com/pires/kubernetes-elasticsearch-cluster/issues/128, and brokers behind a tunnel:
    https://github.com/t8y2/dbx/issues/5571, https://github.com/Mongey/terraform-provider-kafka/issues/162
    """

    def told(self, count: int) -> dict[str, str]:
        port = unused_port()
        nodes = {
            str(n): {"name": f"es-{n}", "roles": ["data"], "http": {"publish_address": f"127.48.0.{n}:{port}"}}
            for n in range(count)
        }
        return {"_nodes": json.dumps({"nodes": nodes})}

    def test_one_is_where_it_was_asked(self, tmp_path: Path) -> None:
        with serving(http(self.told(1))) as port:
            done = init(tmp_path, "--es", f"127.0.0.1:{port}")
        assert "127.0.0.1: {}" in done.stdout
        assert f"port: {port}" in done.stdout

    def test_of_several_it_is_said(self, tmp_path: Path) -> None:
        with serving(http(self.told(3))) as port:
            done = init(tmp_path, "--es", f"127.0.0.1:{port}")
        assert "# 3 of 3 servers of es cannot be reached from here" in done.stdout


class TestAPartOfKafka:
    """Event Hubs speak Kafka's protocol, and know nothing of disks, controllers or moves. Redpanda has no controllers.

    https://github.com/redpanda-data/redpanda/issues/18671
    https://github.com/provectus/kafka-ui/issues/2441, https://github.com/Azure/azure-event-hubs-for-kafka/issues/209
    """

    def test_is_told_as_such(self, tmp_path: Path) -> None:
        with serving(listener([])) as port:
            found = visit("kafka", port)
            done = init(tmp_path, "--kafka", f"127.0.0.1:{port}")
        assert "not Apache's Kafka" in found.said
        assert "# kafka is not Apache's here" in done.stdout
        assert "role `controller`" not in done.stdout

    def test_an_old_broker_is_none(self) -> None:
        """Of its disks nobody can tell before Kafka 1.0, whatever is mended."""
        with serving(listener([], also=[ApiKey.LeaderAndIsr])) as port:
            found, disks = visit("kafka", port), checked("kafka", port, node_id=0)["KAFKA_DISK_USE"]
        assert found.said.startswith("Kafka ")
        assert disks.severity is Severity.UNKNOWN
        assert "{KAFKA_DISK_USE: {enabled: false}}" in (disks.hint or "")


class TestTheFirstWordsAreWrong:
    """There is no inventory yet to be mended, and `doctor connect` wants one. A Hadoop with web pages over TLS alone.

    https://github.com/stripe-archive/timberlake/issues/15
    """

    def test_tls(self, tmp_path: Path) -> None:
        _, context = certificate(tmp_path)
        with serving(answers(""), tls=context) as port:
            done = init(tmp_path, "--hdfs", f"127.0.0.1:{port}")
        assert "--setting 'hdfs.tls={ca: FILE}'" in done.stderr

    def test_a_login(self, tmp_path: Path) -> None:
        with serving(listener(["PLAIN"])) as port:
            done = init(tmp_path, "--kafka", f"127.0.0.1:{port}")
        assert "--setting kafka.security.protocol=SASL_PLAINTEXT" in done.stderr

    def test_another_system(self, tmp_path: Path) -> None:
        with serving(elasticsearch()) as port:
            done = init(tmp_path, "--kafka", f"127.0.0.1:{port}")
        assert "this is Elasticsearch's HTTP port: name the listener of a Kafka broker" in done.stderr


def test_a_shell_that_talks(tmp_path: Path, eventually: Callable[..., object]) -> None:
    """`echo` in ~/.bashrc came before each answer. Checks worked, and no job got its lease: `exit status 0`.

    https://github.com/ansible/ansible/issues/2268
    """
    shell = tmp_path / "login"
    shell.write_text('#!/bin/sh\necho "hello from .bashrc: $(date +%N)"\nexec sh -c "$SSH_ORIGINAL_COMMAND"\n')
    shell.chmod(0o755)
    with running_sshd(tmp_path, own_address(4), eventually, f"ForceCommand {shell}") as host, SshPool() as pool:
        host = replace(host, work_dir=str(tmp_path / "work"))
        assert lease.call(pool, host, "prod", "take", token="a") == "taken"
        detached.start_detached(pool, host, "one", ["true"], timeout_s=10)
        assert detached.wait_detached(pool, host, "one", timeout_s=10).exit_status == 0
        cluster = Cluster(name="prod", hosts=(host,), deployments=())
        boots = [HostDriver(cluster, pool).command(host.name, ["true"]).args for _ in range(2)]
        assert boots[0] == boots[1], "it has not restarted"
        (act,) = find_stale_state(Site(cluster=cluster, pool=pool, drivers={}), JobStore(tmp_path / "jobs")).acts
        assert act.id == "one"
        server = Instance(cluster="prod", component="zk", host=host, roles=frozenset(), settings=None)
        tidy(pool, server, DataFolders(data=str(tmp_path), log=str(tmp_path)), "today")


class TestConfluentsCloud:
    """Beside the token it wants to hear the cluster and the pool. Both are in the properties that Kafka's tools take.

    https://github.com/kedacore/keda/issues/5757
    """

    GIVEN = """security.protocol=SASL_PLAINTEXT
sasl.mechanism=OAUTHBEARER
sasl.oauthbearer.token.endpoint.url=http://127.0.0.1:{}/token
sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required \\
  clientId="ui" clientSecret="s3"{};
"""

    @pytest.mark.parametrize("named", [True, False])
    def test_hears_what_the_file_says(self, tmp_path: Path, named: bool) -> None:
        heard: list[bytes] = []

        def broker(connection: socket.socket) -> None:
            listener(["OAUTHBEARER"], "1 extensions are invalid! They are: logicalCluster")(Heard(connection, heard))

        body = '{"access_token": "t", "expires_in": 60}'
        beside = ' extension_logicalCluster="lkc-1" extension_identityPoolId="pool-2"' if named else ""
        with serving(answers(of_a_web_server("200 OK", body))) as idp, serving(broker) as port:
            found = visit("kafka", port, **with_file(tmp_path, self.GIVEN.format(idp, beside)))
        said = b"\x01auth=Bearer t\x01logicalCluster=lkc-1\x01identityPoolId=pool-2\x01\x01"
        assert any(said in frame for frame in heard) == named
        assert "security.sasl.extensions" in (found.hint or "")


class Heard:
    """A connection that notes what comes in."""

    def __init__(self, connection: socket.socket, heard: list[bytes]) -> None:
        self._connection, self._heard = connection, heard

    def __getattr__(self, name: str) -> Any:
        return getattr(self._connection, name)

    def makefile(self, mode: str) -> Any:
        file, heard = self._connection.makefile(mode), self._heard

        class Noting:
            def read(self, size: int) -> bytes:
                heard.append(data := file.read(size))
                return data

        return Noting()


def test_a_bastion_that_forwards_nothing(tmp_path: Path, eventually: Callable[..., object]) -> None:
    """https://github.com/Guimove/terraform-aws-bastion/issues/32"""
    with running_sshd(tmp_path, own_address(4), eventually, "AllowTcpForwarding no") as jump:
        inner = replace(jump, name="inner", address=own_address(5), ssh=replace(jump.ssh, jump="node1"))
        with SshPool([jump, inner]) as pool, pytest.raises(Unreachable) as caught:
            pool.run(inner, ["true"], timeout_s=10)
    assert "`AllowTcpForwarding yes` in sshd_config of node1" in (caught.value.hint or "")


class TestASignedKey:
    """The certificate was named, and not the key. It is public, and `chmod 600` was the advice.

    https://github.com/hashicorp/vault/issues/3392
    """

    def sign(self, folder: Path, until: str) -> Path:
        sign = ["ssh-keygen", "-q", "-s", folder / "authority", "-I", "me", "-n", user(), "-V", until]
        subprocess.run([*sign, folder / "mine.pub"], check=True)
        return folder / "mine-cert.pub"

    def test_is_taken_and_read_again_when_it_was_renewed(
        self, tmp_path: Path, eventually: Callable[..., object]
    ) -> None:
        for name in ("authority", "mine"):
            subprocess.run(["ssh-keygen", "-qt", "ed25519", "-N", "", "-f", tmp_path / name], check=True)
        with running_sshd(tmp_path, own_address(4), eventually, f"TrustedUserCAKeys {tmp_path}/authority.pub") as host:
            host = replace(host, ssh=replace(host.ssh, keys=(str(self.sign(tmp_path, "-2h:-1h")),)))
            with SshPool() as pool, pytest.raises(NotAuthorised, match="with its certificate"):
                pool.run(host, ["true"], timeout_s=10)
            self.sign(tmp_path, "+1h")
            with SshPool() as pool:
                pool.run(host, ["true"], timeout_s=10)


def test_another_web_server_of_hadoop(tmp_path: Path) -> None:
    """HttpFS was named for the NameNode.

    https://github.com/cloudera/hue/issues/666
    """
    with serving(answers(of_a_web_server("404 Not Found", ""))) as port:
        done = init(tmp_path, "--hdfs", f"127.0.0.1:{port}")
    assert "HttpFS (14000)" in done.stderr


def test_a_key_that_has_expired() -> None:
    """Elasticsearch says so, and it was told as a wrong one. Beside https://github.com/elastic/beats/issues/15403"""
    error = {"type": "security_exception", "additional_unsuccessful_credentials": "API key: api key is expired"}
    answer = JsonResponse(status=401, body={"error": error})
    assert "the API key: api key is expired" in authorization_error(answer, BY_KEY, "es1").message


def test_a_key_that_cannot_be_looked_up_is_not_to_be_made_anew() -> None:
    """Its index is away, and so would be that of a new one."""
    told = "API key: apikey authentication for id a encountered a failure"
    refused = authorization_error(JsonResponse(status=401, body={"error": {UNSUCCESSFUL: told}}), BY_KEY, "es1")
    assert "`.security` may have no primary" in (refused.hint or "")


def test_an_ip_address_that_a_certificate_has_as_a_name(tmp_path: Path) -> None:
    """The advice was to write the very address that was there.

    https://github.com/strimzi/strimzi-kafka-operator/issues/873
    """
    key, cert = tmp_path / "key", tmp_path / "cert"
    make = ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=b", "-keyout", key, "-out", cert]
    subprocess.run([*make, "-addext", "subjectAltName=DNS:127.0.0.1"], check=True, capture_output=True)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(cert, key)
    with serving(listener([]), tls=context) as port:
        found = visit("kafka", port, security={"protocol": "SSL", "ca": str(cert)})
    assert found.change is None
    assert "as `IP:`, and not as `DNS:`" in (found.hint or "")


def test_a_url_without_a_port(tmp_path: Path) -> None:
    """A browser takes 80, and clients of Elasticsearch 9200.

    https://github.com/elastic/elasticsearch-js/issues/286
    """
    done = init(tmp_path, "--es", "http://127.0.0.1")
    assert "--es http://127.0.0.1:80" in done.stderr


def test_a_password_that_must_be_changed() -> None:
    """`Illegal info request from server` was all that the client's library said.

    https://github.com/paramiko/paramiko/issues/1876
    """
    assert "has expired" in why_no_password(SSHException("Illegal info request from server"))
    assert why_no_password(AuthenticationException("Authentication failed.")) == "not accepted"


def test_a_proxy_that_only_curl_goes_through(monkeypatch: pytest.MonkeyPatch) -> None:
    """The page was there, and the server could not be reached.

    https://github.com/elastic/kibana/issues/5211
    """
    monkeypatch.setenv("https_proxy", "http://proxy.example:3128")
    monkeypatch.setattr(port_probe, "connected", no_route)
    assert "does not go through the proxy of `https_proxy`" in (visit("es", 9200).hint or "")


def no_route(address: str, port: int, *, timeout_s: float) -> socket.socket:
    raise no_connection(TimeoutError(), where=f"{address}:{port}", timeout_s=timeout_s)


def test_a_principal_of_another_realm() -> None:
    """The advice was to make it a superuser.

    https://github.com/dstreev/hdfs-cli/issues/2
    """
    text = "No rules applied to ops@CORP.EXAMPLE"

    def handle(connection: socket.socket) -> None:
        with suppress(AssertionError):  # who asks for something else is not answered
            hadoop(lambda *_: error("org.apache.hadoop.security.AccessControlException", text))(connection)

    with serving(handle) as port:
        found = doors_of("hdfs", unused_port(), rpc_port=port, user="tester")["RPC"]
    assert "hadoop.security.auth_to_local" in (found.hint or "")
