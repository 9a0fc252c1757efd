"""Operators whose tool did not get into their cluster: its login, its certificates, its versions.

What each of them had written is tried against a small server that answers as theirs did.
"""

from __future__ import annotations

import socket
import ssl
import struct
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from kafka.protocol.metadata import ApiVersionsResponse, MetadataResponse
from kafka.protocol.sasl import SaslAuthenticateResponse, SaslHandshakeResponse

from bdops.checks.model import CheckResult, Severity
from bdops.components.kafka.client.sasl import aws_region
from bdops.components.kafka.collect.endpoints import DOORS
from bdops.core.model import Deployment, Host, Kerberos, Ssh
from bdops.errors import ConfigError, Unreachable
from bdops.inventory.discovered import SeedAddress, discover_from_seed, seed_instance
from bdops.registry import component
from bdops.transport.kerberos.login import SERVER_UNKNOWN, kerberos_error
from bdops.transport.ssh.config import settings_of
from bdops.transport.ssh.pool import SshPool
from tests.support.answers import checks_of
from tests.support.hdfs.servers import error, hadoop
from tests.support.servers import Handler, answers, certificate, serving
from tests.unit.collect.test_doors import doors_of, unused_port, visit, visits


def listener(mechanisms: Sequence[str], refusal: str = "", also: Sequence[int] = ()) -> Handler:
    """A Kafka broker's: without mechanisms it takes no login, and with a `refusal` none of ours.

    It is alone, and tells where it is. `also`: keys of more requests that it says to know.
    """

    def handle(connection: socket.socket) -> None:
        stream, let_in = connection.makefile("rb"), not mechanisms
        while head := stream.read(4):
            frame = stream.read(int.from_bytes(head))
            key, version, number = struct.unpack(">hhi", frame[:8].ljust(8))
            if key not in (3, 17, 18, 36) or (key == 3 and not let_in):
                return  # that was no Kafka client, or one that must log in first
            let_in = let_in or key == 36
            of = ApiVersionsResponse.ApiVersion
            known = [of(api_key=k, min_version=0, max_version=n) for k, n in ((3, 5), (17, 1), (18, 3), (36, 2))]
            known += [of(api_key=k, min_version=0, max_version=1) for k in also]
            host, port = connection.getsockname()
            here = MetadataResponse.MetadataResponseBroker(node_id=0, host=host, port=port, rack=None)
            taken = any(m.encode() in frame for m in mechanisms)
            answer: Any = {
                3: MetadataResponse(brokers=[here], controller_id=0, cluster_id="c", topics=[]),
                17: SaslHandshakeResponse(error_code=0 if taken else 33 if mechanisms else 34, mechanisms=mechanisms),
                18: ApiVersionsResponse(error_code=0, api_keys=known),
                36: SaslAuthenticateResponse(error_code=58 if refusal else 0, error_message=refusal, auth_bytes=b""),
            }[key]
            answer.API_VERSION = version
            answer.with_header(correlation_id=number)
            connection.sendall(answer.encode(framed=True, header=True))

    return handle


def with_file(folder: Path, text: str) -> dict[str, Any]:
    """Kafka's settings, with the client's properties of a report."""
    file = folder / "client.properties"
    file.write_text(text)
    file.chmod(0o600)
    return {"security": {"client_properties": str(file)}}


def checked(name: str, port: int, **settings: Any) -> dict[str, CheckResult]:
    """What `bdops check` says of one server, by code."""
    one = seed_instance(SeedAddress.of(name, f"127.0.0.1:{port}"), settings)
    deployment = Deployment(cluster="prod", component=name, instances=(one,), settings=one.settings)
    return checks_of(component(name).read_state(deployment, timeout_s=5))


def wanting_certificates(folder: Path) -> tuple[Path, ssl.SSLContext]:
    """The authority's file, and a server's side of TLS that lets in nobody without a certificate of it."""
    ca, context = certificate(folder)
    context.load_verify_locations(ca)
    context.verify_mode = ssl.CERT_REQUIRED
    return ca, context


def test_a_login_where_the_listener_takes_none(tmp_path: Path) -> None:
    """SCRAM was set up, and the port was that of the listener with TLS alone. The password was looked at for long.

    https://github.com/strimzi/strimzi-kafka-operator/issues/4190
    """
    ca, context = certificate(tmp_path)
    given = f"""security.protocol=SASL_SSL
sasl.mechanism=SCRAM-SHA-512
ssl.truststore.type=PEM
ssl.truststore.location={ca}
ssl.endpoint.identification.algorithm=
sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=ops password=x1;
"""
    with serving(listener([]), tls=context) as port:
        found = visit("kafka", port, **with_file(tmp_path, given))
    assert "does not ask for SASL" in found.said
    assert "security.protocol: SSL" in (found.change or "")
    assert "or the port of the listener that takes SASL" in (found.change or "")


class TestTheLoginOfAws:
    """Java's client knows the region by the broker's name. `Access denied` was about the role's policy.

    https://github.com/aws/aws-msk-iam-auth/issues/40
    """

    def test_the_region_is_that_of_the_broker(self) -> None:
        assert aws_region("b-1.msk-sandbox-1.dsq8ap.c3.kafka.ap-southeast-2.amazonaws.com") == "ap-southeast-2"
        assert aws_region("boot-x1.c1.kafka-serverless.us-east-2.amazonaws.com") == "us-east-2"
        assert aws_region("broker1.corp.example") is None

    def test_a_refusal_names_the_permission(
        self, tmp_path: Path, no_aws: None, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        for name, value in (("ACCESS_KEY_ID", "a"), ("SECRET_ACCESS_KEY", "s"), ("DEFAULT_REGION", "eu-west-1")):
            monkeypatch.setenv(f"AWS_{name}", value)
        ca, context = certificate(tmp_path)
        given = f"""security.protocol=SASL_SSL
sasl.mechanism=AWS_MSK_IAM
sasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required;
sasl.client.callback.handler.class=software.amazon.msk.auth.iam.IAMClientCallbackHandler
ssl.truststore.location={ca}
"""
        with serving(listener(["AWS_MSK_IAM"], "[d4c3]: Access denied"), tls=context) as port:
            found = visit("kafka", port, **with_file(tmp_path, given))
        assert "Access denied" in found.said
        assert "kafka-cluster:Connect" in (found.hint or "")


def test_brokers_alone() -> None:
    """A managed service shows no controllers. Their port was said to be one where something must run.

    https://github.com/provectus/kafka-ui/issues/2184
    """
    with serving(listener([])) as port:
        one = seed_instance(SeedAddress.of("kafka", f"127.0.0.1:{port}"), {"controller_port": unused_port()})
        clients, controllers = visits(DOORS.of(replace(one, roles=frozenset({"broker", "controller"}))))
    assert (clients.state, controllers.state) == ("open", "shut")
    assert "without `controller`" in (controllers.change or "")


def test_a_service_that_is_the_clients_own() -> None:
    """The client's principal was given as the service's, and the broker by its IP address.

    https://github.com/edenhill/kcat/issues/410
    """
    found = kerberos_error(SERVER_UNKNOWN, "not found", Kerberos(), "kafka-client/192.168.0.96")
    assert "kafka-client/192.168.0.96" in found.message
    for word in ("klist -kt", "sasl.kerberos_service", "server_name", "address"):
        assert word in (found.hint or "")


@pytest.mark.parametrize("given", [{}, {"protocol": "SSL"}])
def test_a_broker_that_wants_a_certificate(tmp_path: Path, given: dict[str, str]) -> None:
    """Mutual TLS, and the client had shown none. It was told that the port spoke no TLS, or of a setting `tls`.

    https://github.com/dpkp/kafka-python/issues/2052
    """
    ca, context = wanting_certificates(tmp_path)
    with serving(listener([]), tls=context) as port:
        found = visit("kafka", port, security={**given, **({"ca": str(ca)} if given else {})})
        state = checked("kafka", port, security={"protocol": "SSL", "ca": str(ca)})
    assert "plaintext" not in found.said
    assert (found.change or "").startswith("security.cert and security.key")
    assert state["KAFKA_SERVER_UNREACHABLE"].severity is Severity.UNKNOWN


def test_a_zookeeper_that_wants_a_certificate(tmp_path: Path) -> None:
    """Its only port has TLS, with certificates on both sides. One of two answers said to take `tls` out.

    https://github.com/provectus/kafka-ui/issues/683
    """
    ca, context = wanting_certificates(tmp_path)
    with serving(answers("Zookeeper version: 3.9.5-x\n"), tls=context) as port:
        found = doors_of("zk", port, tls={"ca": str(ca)})
    for door in ("clients", "four-letter words"):
        assert "client certificate" in found[door].said + (found[door].hint or "")
        assert "remove" not in (found[door].hint or "")


class TestAnAuthorityThatWeDoNotHave:
    """Elasticsearch makes its own since version 8. To a check the nodes were missing, and were to be started.

    https://github.com/elastic/elasticsearch-py/issues/1238
    """

    def test_nobody_knows_whether_the_server_is_down(self, tmp_path: Path) -> None:
        _, context = certificate(tmp_path)
        with serving(answers(""), tls=context) as port:
            nodes = checked("es", port, scheme="https")["ES_NODES"]
            brokers = checked("kafka", port, security={"protocol": "SSL"})["KAFKA_SERVER_UNREACHABLE"]
        assert (nodes.severity, brokers.severity) == (Severity.UNKNOWN, Severity.UNKNOWN)
        assert "doctor connect" in (nodes.hint or "")

    def test_the_file_is_named(self, tmp_path: Path) -> None:
        _, context = certificate(tmp_path)
        with serving(answers(""), tls=context) as port:
            assert "http_ca.crt" in (visit("es", port, scheme="https").hint or "")


def demands_kerberos(connection: socket.socket) -> None:
    text = "SIMPLE authentication is not enabled.  Available:[TOKEN, KERBEROS]"
    with suppress(AssertionError):  # who asks for something else is not answered
        hadoop(lambda *_: error("org.apache.hadoop.security.AccessControlException", text))(connection)


def denies(connection: socket.socket) -> None:
    text = "Access denied for user tester. Superuser privilege is required"
    with suppress(AssertionError):
        hadoop(lambda *_: error("org.apache.hadoop.security.AccessControlException", text))(connection)


@pytest.mark.parametrize("handler", [demands_kerberos, denies])
def test_a_namenode_that_does_not_let_us_in_is_not_down(handler: Handler) -> None:
    """Without a ticket, or as nobody in particular. A check said that no NameNode was active, and to see the failover
    controllers.

    https://github.com/mtth/hdfs/issues/137, https://github.com/colinmarc/hdfs/issues/183
    """
    with serving(handler) as port:
        found = checked("hdfs", unused_port(), rpc_port=port, user="tester")
    for code in ("HDFS_ACTIVE_NAMENODE", "HDFS_NAMENODE_DOWN"):
        assert found[code].severity is Severity.UNKNOWN, found[code]
        assert "doctor connect" in (found[code].hint or "")


def old_sshd(connection: socket.socket) -> None:
    """What OpenSSH 5.3 offers (RFC 4253, 7.1): keys by SHA-1 alone."""
    ciphers, macs = b"aes128-ctr", b"hmac-sha1"
    kex = b"diffie-hellman-group-exchange-sha256,diffie-hellman-group14-sha1"
    lists = (kex, b"ssh-rsa,ssh-dss", ciphers, ciphers, macs, macs, b"none", b"none", b"", b"")
    offer = b"\x14" + bytes(16) + b"".join(struct.pack(">I", len(each)) + each for each in lists) + bytes(5)
    padding = 8 - (len(offer) + 5) % 8 + 8
    connection.sendall(b"SSH-2.0-OpenSSH_5.3\r\n" + struct.pack(">IB", len(offer) + padding + 1, padding))
    connection.sendall(offer + bytes(padding))
    while connection.recv(4096):
        pass


def test_a_host_with_an_old_sshd() -> None:
    """Red Hat 6 offers `ssh-rsa` and `ssh-dss`. The options that ssh has for that only led to the next error.

    https://github.com/ansible/awx/issues/15840
    """
    with serving(old_sshd) as port, SshPool() as pool, pytest.raises(Unreachable) as caught:
        pool.run(Host(name="old1", address="127.0.0.1", ssh=Ssh(port=port, agent=False)), ["true"], timeout_s=5)
    assert "no acceptable host key" in caught.value.message
    for word in ("7.2", "openssh-server", "ssh: none"):
        assert word in (caught.value.hint or "")


def test_a_first_inventory_of_a_cluster_with_its_own_authority(tmp_path: Path) -> None:
    """There is no inventory yet in which `tls.ca` could be set.

    https://github.com/elastic/elasticsearch-py/issues/1006
    """
    _, context = certificate(tmp_path)
    with serving(answers(""), tls=context) as port, pytest.raises(Unreachable) as caught:
        discover_from_seed(SeedAddress.of("es", f"https://127.0.0.1:{port}"), {"tls": {}}, timeout_s=5)
    assert "--setting es.KEY=VALUE" in (caught.value.hint or "")


class TestStrimzi:
    """Its login handler has names of its own for the client, the secret and the endpoint.

    https://github.com/strimzi/strimzi-kafka-oauth/issues/252
    """

    GIVEN = """security.protocol=SASL_PLAINTEXT
sasl.mechanism=OAUTHBEARER
sasl.login.callback.handler.class=io.strimzi.kafka.oauth.client.JaasClientOauthLoginCallbackHandler
sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required \\
  oauth.client.id="ui" oauth.client.secret="s3" oauth.token.endpoint.uri="http://127.0.0.1:{}/token"{};
"""

    def test_the_client_properties_work_as_they_are(self, tmp_path: Path) -> None:
        """And a token that the brokers do not take is no wrong password: strimzi-kafka-oauth#41."""
        body = '{"access_token": "t", "expires_in": 60}'
        tokens = answers(f"HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: {len(body)}\r\n\r\n{body}")
        with serving(tokens) as idp, serving(listener(["OAUTHBEARER"], '{"status":"invalid_token"}')) as port:
            found = visit("kafka", port, **with_file(tmp_path, self.GIVEN.format(idp, "")))
        assert "invalid_token" in found.said
        assert "expected.issuer" in (found.hint or "")

    def test_what_is_wrong_in_the_file_is_told(self, tmp_path: Path) -> None:
        """And not what the port may be."""
        with serving(listener(["OAUTHBEARER"])) as port:
            found = visit("kafka", port, **with_file(tmp_path, self.GIVEN.format(1, ' oauth.audience="kafka"')))
        assert "cannot follow the option oauth.audience" in found.said
        assert found.change is None


def test_an_api_key_in_its_two_parts(tmp_path: Path) -> None:
    """`id:api_key`, as the server tells them. It wants them encoded, and says no more than 401.

    https://github.com/domainaware/parsedmarc/issues/582
    """
    heard = []

    def node(connection: socket.socket) -> None:
        heard.append(connection.recv(4096).lower())
        connection.sendall(b"HTTP/1.1 401 Unauthorized\r\nContent-Length: 2\r\n\r\n{}")

    key = tmp_path / "key"
    key.touch(mode=0o600)
    key.write_text("an-id:a-key\n")
    with serving(node) as port:
        found = visit("es", port, api_key={"file": str(key)})
    assert any(b"apikey yw4tawq6ys1rzxk=" in each for each in heard)
    assert "`encoded`" in (found.hint or "")


def test_a_way_through_a_bastion_as_it_was_written_before_proxyjump(tmp_path: Path) -> None:
    """`ssh -W` as the ProxyCommand. Tools that ran it themselves waited for a banner that did not come.

    https://github.com/pahaz/sshtunnel/issues/109
    """
    config = tmp_path / "config"
    config.write_text("Host 10.0.*\n  ProxyCommand ssh -W %h:%p ops@bastion\n")
    with pytest.raises(ConfigError) as caught:
        settings_of(config, "10.0.0.1")
    assert "ProxyJump" in (caught.value.hint or "")
    assert "`jump`" in (caught.value.hint or "")
