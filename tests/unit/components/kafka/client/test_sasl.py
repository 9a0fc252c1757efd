"""SASL authentication, and the requests and errors of token endpoints."""

from __future__ import annotations

import base64
import json
import struct
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path
from socket import socket

import pytest
from kafka.protocol.metadata import ApiVersionsResponse
from kafka.protocol.sasl import (
    SaslAuthenticateRequest,
    SaslAuthenticateResponse,
    SaslHandshakeRequest,
    SaslHandshakeResponse,
)

from bdops.components.kafka.client import connection
from bdops.components.kafka.client.connection import Endpoint, connect
from bdops.components.kafka.client.sasl import mechanism, token
from bdops.components.kafka.collect.collector import read_state
from bdops.components.kafka.settings import Sasl, Security, Settings
from bdops.components.zk.client import login
from bdops.components.zk.settings import Sasl as ZkSasl
from bdops.core.model import Deployment, Host, Instance, SecretRef
from bdops.errors import ConfigError, NotAuthorised
from bdops.transport.kerberos.login import SERVER_REJECTED_HINT
from tests.support.servers import Handler, serving, silent


@pytest.fixture
def client(tmp_path: Path) -> Sasl:
    secret = tmp_path / "secret"
    secret.touch(mode=0o600)
    secret.write_text("canary\n")
    return Sasl(mechanism="OAUTHBEARER", user="bdops", password=SecretRef(file=str(secret)))


def endpoint(status: str, body: object, *, read: bool = True) -> Handler:
    def answer(connection: socket) -> None:
        if read:
            connection.recv(65536)
        data = json.dumps(body).encode()
        head = f"HTTP/1.1 {status}\r\nConnection: close\r\nContent-Length: {len(data)}\r\n\r\n"
        connection.sendall(head.encode() + data)

    return answer


@pytest.mark.parametrize(
    ("status", "body", "why"),
    [
        ("401 Unauthorized", {"error": "invalid_client", "error_description": "no such client"}, "no such client"),
        ("400 Bad Request", {"error": "invalid_scope"}, "HTTP 400, invalid_scope"),
        ("200 OK", {"token": "x"}, "contains no token"),
        ("200 OK", ["x"], "contains no token"),
    ],
)
def test_token_errors_give_the_reason(client: Sasl, status: str, body: object, why: str) -> None:
    with serving(endpoint(status, body)) as port:
        sasl = Sasl(user="bdops", password=client.password, token_url=f"http://127.0.0.1:{port}/t")
        with pytest.raises(NotAuthorised, match=why) as raised:
            token(sasl, timeout_s=5)
    assert "canary" not in str(raised.value) + str(raised.value.hint)


def test_without_an_endpoint_or_a_secret_it_reports_what_is_missing(
    client: Sasl, monkeypatch: pytest.MonkeyPatch
) -> None:
    with pytest.raises(ConfigError, match=r"sasl\.token_url"):
        mechanism(client, "SASL_SSL", "kafka1", deadline=time.monotonic() + 5)
    with pytest.raises(ConfigError, match=r"no sasl\.password"):
        mechanism(Sasl(user="bdops"), "SASL_SSL", "kafka1", deadline=1e12)
    monkeypatch.setitem(sys.modules, "botocore", None)
    monkeypatch.setitem(sys.modules, "botocore.session", None)
    with pytest.raises(ConfigError, match="botocore"):
        mechanism(Sasl(mechanism="AWS_MSK_IAM"), "SASL_SSL", "kafka1", deadline=1e12)


def kafka(connection: socket) -> None:
    """A listener that takes any login of one message."""
    stream = connection.makefile("rb")
    while head := stream.read(4):
        frame = stream.read(int.from_bytes(head))
        key, version, correlation = struct.unpack_from(">hhi", frame)
        known = [
            ApiVersionsResponse.ApiVersion(
                api_key=request_type.API_KEY, min_version=0, max_version=request_type.max_version
            )
            for request_type in (SaslHandshakeRequest, SaslAuthenticateRequest)
        ]
        answer = {
            18: lambda known=known: ApiVersionsResponse(error_code=0, api_keys=known),
            17: lambda: SaslHandshakeResponse(error_code=0, mechanisms=["PLAIN"]),
            36: lambda: SaslAuthenticateResponse(error_code=0, auth_bytes=b""),
        }[key]()
        answer.API_VERSION = version
        answer.with_header(correlation_id=correlation)
        connection.sendall(answer.encode(framed=True, header=True))


def tokens(asked: list[bytes], **more: object) -> Handler:
    def answer(connection: socket) -> None:
        asked.append(connection.recv(65536))
        endpoint("200 OK", {"access_token": f"t{len(asked)}", **more}, read=False)(connection)

    return answer


def test_a_login(client: Sasl) -> None:
    security = Security(protocol="SASL_PLAINTEXT", sasl=replace(client, mechanism="PLAIN"))
    with serving(kafka) as port:
        connect(Endpoint("kafka1", "127.0.0.1", port), security, deadline=time.monotonic() + 5).close()


def test_connections_of_one_moment_share_a_token(client: Sasl) -> None:
    asked: list[bytes] = []
    with serving(tokens(asked, expires_in=300)) as port, ThreadPoolExecutor(8) as pool:
        sasl = replace(client, token_url=f"http://127.0.0.1:{port}/t")
        assert set(pool.map(lambda _: token(sasl, timeout_s=5), range(8))) == {"t1"}
        assert token(replace(sasl, scope="other"), timeout_s=5) == "t2"
    assert len(asked) == 2


def test_a_token_that_is_about_to_expire_is_not_used_again(client: Sasl) -> None:
    asked: list[bytes] = []
    with serving(tokens(asked, expires_in="0")) as port:
        sasl = replace(client, token_url=f"http://127.0.0.1:{port}/t")
        assert [token(sasl, timeout_s=5) for _ in range(2)] == ["t1", "t2"]


def test_the_client_and_its_secret_are_encoded(client: Sasl, tmp_path: Path) -> None:
    """RFC 6749, 2.3.1: else a server decodes what was never encoded, and a colon ends the name."""
    (tmp_path / "secret").write_text("a+b%20/c\n")
    asked: list[bytes] = []
    with serving(tokens(asked)) as port:
        token(replace(client, user="urn:bdops", token_url=f"http://127.0.0.1:{port}/t?a=b"), timeout_s=5)
    assert asked[0].startswith(b"POST /t?a=b ")
    assert base64.b64encode(b"urn%3Abdops:a%2Bb%2520%2Fc") in asked[0]


@pytest.mark.parametrize("url", ["idp/token", "idp:8443/token", "https://idp:x/token", "https:///token"])
def test_an_endpoint_that_is_no_url_gets_no_secret(client: Sasl, url: str) -> None:
    with pytest.raises(ConfigError, match="token_url"):
        token(replace(client, token_url=url), timeout_s=1)


def test_a_refusal_does_not_reveal_secrets_in_the_url(client: Sasl) -> None:
    with serving(endpoint("401 Unauthorized", {})) as port:
        sasl = replace(client, token_url=f"http://me:hush@127.0.0.1:{port}/t?key=hush")
        with pytest.raises(NotAuthorised) as raised:
            token(sasl, timeout_s=5)
    assert "hush" not in str(raised.value.where)


def test_a_ticket_that_a_server_does_not_take_has_one_hint_everywhere() -> None:
    """Kafka's `invalid credentials` and ZooKeeper's silence both mean a wrong clock or keytab on the server."""
    by_kafka = connection.authentication_error(Sasl(mechanism="GSSAPI"), "invalid credentials", "node1:9092")
    by_zk = login.refusal(ZkSasl(), 1, "prod/zk/node1")
    for error in (by_kafka, by_zk):
        assert (error.hint or "").startswith(SERVER_REJECTED_HINT)


def test_aws_without_a_login_is_reported(no_aws: None) -> None:
    with pytest.raises(ConfigError, match="no AWS credentials"):
        mechanism(Sasl(mechanism="AWS_MSK_IAM"), "SASL_SSL", "kafka1", deadline=1e12)


@pytest.mark.parametrize("listens", [True, False])
def test_without_tokens_it_is_not_known_whether_a_server_is_down(client: Sasl, listens: bool) -> None:
    with serving(silent) as tokens_port, serving(kafka) as port:
        sasl = replace(client, token_url=f"http://127.0.0.1:{tokens_port if listens else 1}/t")
        settings = Settings(port=port, security=Security(protocol="SASL_PLAINTEXT", sasl=sasl))
        host = Host(name="kafka1", address="127.0.0.1")
        of = {"cluster": "c", "component": "kafka", "settings": settings}
        instance = Instance(host=host, roles=frozenset({"broker"}), **of)  # type: ignore[arg-type]
        state = read_state(
            Deployment(instances=(instance,), **of),  # type: ignore[arg-type]
            timeout_s=2,
            readings=frozenset({"servers"}),
        )
    assert [s.error_code for s in state.servers or ()] == ["KAFKA_NO_TOKEN"]
