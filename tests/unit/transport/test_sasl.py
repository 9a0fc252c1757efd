"""DIGEST-MD5 with the RFC's example, and with servers that violate it."""

from __future__ import annotations

import pytest

from bdops.transport import sasl
from bdops.transport.sasl import DigestMd5

# RFC 2831, section 4.
CHALLENGE = b'realm="elwood.innosoft.com",nonce="OA6MG9tEQGm2hh",qop="auth",algorithm=md5-sess,charset=utf-8'
PROOF = b"rspauth=ea40f60335c427b5527b84dbabcdfffd"


@pytest.fixture
def client(monkeypatch: pytest.MonkeyPatch) -> DigestMd5:
    monkeypatch.setattr(sasl.secrets, "token_hex", lambda _: "OA6MHXh6VqTrRk")
    return DigestMd5("chris", "secret", "imap", "elwood.innosoft.com")


def test_the_example_of_the_rfc(client: DigestMd5) -> None:
    assert client.auth_bytes() == b""
    client.receive(CHALLENGE)
    assert b"response=d388dad90d4bbd760a152321f2143af7" in client.auth_bytes()
    assert not client.is_done()
    client.receive(PROOF)
    assert client.is_done()


def test_a_server_that_does_not_know_the_password_is_rejected(client: DigestMd5) -> None:
    client.receive(CHALLENGE)
    with pytest.raises(ValueError, match="does not know the password"):
        client.receive(PROOF.replace(b"ea", b"00"))


@pytest.mark.parametrize("challenge", [b"", b'realm="x"', CHALLENGE.replace(b'"auth"', b'"auth-conf,auth-int"')])
def test_an_invalid_challenge(client: DigestMd5, challenge: bytes) -> None:
    with pytest.raises(ValueError, match="not valid DIGEST-MD5"):
        client.receive(challenge)


def test_quotes_in_a_user_name_are_escaped(client: DigestMd5) -> None:
    own = DigestMd5('a "b" \\', "secret", "zookeeper", "zk-sasl-md5")
    own.receive(CHALLENGE)
    assert rb'username="a \"b\" \\",' in own.auth_bytes()
