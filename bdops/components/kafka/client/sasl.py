"""The SASL mechanisms for Kafka.

PLAIN, SCRAM and the AWS_MSK_IAM signature come from kafka-python. GSSAPI uses the system's Kerberos library, because
kafka-python's needs a compiled package. OAUTHBEARER fetches its token from the endpoint (KIP-768).
"""

from __future__ import annotations

import base64
import json
import re
import threading
import time
from collections.abc import Callable, Iterable
from typing import Any
from urllib.parse import quote_plus, urlencode, urlsplit

from kafka.net.sasl import get_sasl_mechanism

from bdops.components.kafka.settings import Sasl, Security
from bdops.core.extras import install_hint
from bdops.core.model import Kerberos, Tls
from bdops.errors import ConfigError, NotAuthorised, Unreachable
from bdops.plugin.driver import Ticket
from bdops.transport.http import Http
from bdops.transport.kerberos.login import SERVER_REJECTED_HINT, KerberosLogin, host_names
from bdops.transport.sasl import Gssapi, Mechanism

WITH_PASSWORD = ("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER")
TOKEN_CACHE_S = 60.0
"""A token is reused for this long, or half its lifetime, so that hundreds of connections share one request."""

_tokens: dict[Sasl, tuple[str, float]] = {}
"""Each token with the time until which it is reused."""
_token_locks: dict[Sasl, threading.Lock] = {}


def mechanism(sasl: Sasl, protocol: str, address: str, *, deadline: float) -> Mechanism:
    """Return the client side of the configured mechanism. Raises ConfigError, NotAuthorised or Unreachable."""
    if sasl.mechanism in WITH_PASSWORD and sasl.password is None:
        raise ConfigError(f"no sasl.password for user {sasl.user!r}")
    # Leave time to report the error before the caller's deadline.
    left_s = max(0.1, (deadline - time.monotonic()) * 0.9)
    if sasl.mechanism == "GSSAPI":
        login = KerberosLogin(sasl.kerberos or Kerberos(), timeout_s=left_s)
        return Gssapi(login, sasl.kerberos_service, host_names(address, sasl.server_name))
    if sasl.mechanism == "OAUTHBEARER":
        return _Bearer(token(sasl, timeout_s=left_s), sasl.extensions)
    if sasl.mechanism == "AWS_MSK_IAM":
        return _Signed(_aws_signed_request(address, protocol))
    password = ""
    if sasl.password is not None:
        from bdops.transport.secrets import reveal

        password = reveal(sasl.password)
    make: Callable[..., Mechanism] = get_sasl_mechanism(sasl.mechanism)
    return make(
        sasl_plain_username=sasl.user,
        sasl_plain_password=password,
        sasl_mechanism=sasl.mechanism,
        security_protocol=protocol,
        host=address,
    )


def rejection_hint(sasl: Sasl, message: str) -> str | None:
    """Return the hint for credentials that the server rejected with this message."""
    if sasl.mechanism == "GSSAPI":
        return SERVER_REJECTED_HINT
    if sasl.mechanism == "AWS_MSK_IAM":
        return (
            "Check your role with `aws sts get-caller-identity`. It needs kafka-cluster:Connect on this "
            "cluster (docs/security.md)."
        )
    if sasl.mechanism == "OAUTHBEARER" and "extension" in message:
        return "Set `security.sasl.extensions: [NAME=VALUE, ...]`, like `extension_NAME` in a login module."
    if sasl.mechanism == "OAUTHBEARER":
        return (
            "Compare the token's `iss`, `aud` and `exp` with the brokers' sasl.oauthbearer.expected.issuer, "
            "expected.audience and jwks.endpoint.url."
        )
    return f"Check security.sasl.user and the password in {sasl.password}" if sasl.password else None


def aws_region(address: str) -> str | None:
    """Return the region in an MSK broker's name, or None for any other name."""
    match = re.search(r"\.kafka(?:-serverless)?\.([a-z0-9-]+)\.amazonaws\.com", address)
    return match[1] if match else None


def _aws_signed_request(address: str, protocol: str) -> bytes:
    """Sign a connect request with the credentials of the AWS tools. Raises ConfigError."""
    from kafka.net.sasl.msk import AwsMskIamClient

    if protocol != "SASL_SSL":
        raise ConfigError("AWS_MSK_IAM requires TLS", hint="Set security.protocol to SASL_SSL.")
    try:
        from botocore.session import Session
    except ImportError:
        raise ConfigError("SASL AWS_MSK_IAM needs the package botocore", hint=install_hint("aws")) from None
    try:
        session = Session()
        credentials = session.get_credentials()
        login = credentials.get_frozen_credentials() if credentials else None
        # The environment's region may belong to another cluster.
        region = aws_region(address) or session.get_config_variable("region")
    except Exception as e:  # botocore has errors of many kinds
        raise ConfigError(f"cannot load the AWS credentials: {e}", hint="aws sts get-caller-identity") from None
    if not login:
        raise ConfigError("no AWS credentials found", hint="aws sts get-caller-identity")
    if not region:
        raise ConfigError(
            f"the region of {address} is unknown",
            hint="Set `address` to the broker name that `aws kafka get-bootstrap-brokers` shows.",
        )
    return AwsMskIamClient(address, login.access_key, login.secret_key, region, login.token).first_message()


def kerberos_ticket(security: Security, *, timeout_s: float) -> Ticket | None:
    """Return the Kerberos ticket, if one is used. Raises BdopsError if it is missing."""
    sasl = security.sasl
    if sasl.mechanism != "GSSAPI" or not security.protocol.startswith("SASL"):
        return None
    return KerberosLogin(sasl.kerberos or Kerberos(), timeout_s=timeout_s).ticket()


class _Signed:
    """A mechanism that sends a single signed message."""

    def __init__(self, message: bytes) -> None:
        self._message = message
        self._done = False

    def auth_bytes(self) -> bytes:
        return self._message

    def receive(self, response: bytes, /) -> None:
        self._done = True

    def is_done(self) -> bool:
        return self._done


class _Bearer:
    """OAUTHBEARER (RFC 7628). A server that rejects the token sends the reason and expects an acknowledgement."""

    def __init__(self, token: str, extensions: Iterable[str]) -> None:
        self._next = "\x01".join(("n,,", f"auth=Bearer {token}", *extensions, "", "")).encode()
        self._done = False

    def auth_bytes(self) -> bytes:
        return self._next

    def receive(self, response: bytes, /) -> None:
        if response:
            self._next = b"\x01"
        else:
            self._done = True

    def is_done(self) -> bool:
        return self._done


def token(sasl: Sasl, *, timeout_s: float) -> str:
    """Return an access token, shared by concurrent connections. Raises ConfigError, NotAuthorised or Unreachable."""
    deadline = time.monotonic() + timeout_s
    lock = _token_locks.setdefault(sasl, threading.Lock())
    if not lock.acquire(timeout=timeout_s):
        raise Unreachable("timed out waiting for another connection's token request", code="KAFKA_NO_TOKEN")
    try:
        cached, until = _tokens.get(sasl, ("", 0.0))
        if time.monotonic() >= until:
            cached, lifetime_s = _new_token(sasl, timeout_s=max(0.1, deadline - time.monotonic()))
            _tokens[sasl] = cached, time.monotonic() + min(TOKEN_CACHE_S, lifetime_s / 2)
        return cached
    finally:
        lock.release()


def token_server(sasl: Sasl) -> tuple[str, int, Tls | None]:
    """Return the host, port and TLS settings of the token endpoint. Raises ConfigError."""
    try:
        url = urlsplit(sasl.token_url or "")
        port = url.port or {"https": 443, "http": 80}[url.scheme]
    except (KeyError, ValueError):
        port = 0
    if not port or not url.hostname:
        raise ConfigError("sasl.token_url is not an http or https URL")
    tls = Tls(ca=sasl.token_ca, ca_password=sasl.token_ca_password) if url.scheme == "https" else None
    return url.hostname, port, tls


def _new_token(sasl: Sasl, *, timeout_s: float) -> tuple[str, float]:
    """Fetch a token with client credentials (RFC 6749, 4.4), and return it with its lifetime in seconds."""
    from bdops.transport.secrets import reveal

    if sasl.token_url is None or sasl.password is None:
        raise ConfigError(
            "SASL OAUTHBEARER needs sasl.token_url, and the client's id and secret in sasl.user and sasl.password"
        )
    host, port, tls = token_server(sasl)
    url = urlsplit(sasl.token_url)
    body = {"grant_type": "client_credentials", **({"scope": sasl.scope} if sasl.scope else {})}
    target = (url.path or "/") + (f"?{url.query}" if url.query else "")
    # Both parts are encoded before they are joined (RFC 6749, 2.3.1).
    login = f"{quote_plus(sasl.user)}:{quote_plus(reveal(sasl.password))}"
    headers = {
        "Authorization": f"Basic {base64.b64encode(login.encode()).decode()}",
        "Content-Type": "application/x-www-form-urlencoded",
        "Accept": "application/json",
    }
    with Http(host, port, timeout_s=timeout_s, tls=tls) as server:
        try:
            response = server.ask(target, method="POST", body=urlencode(body).encode(), headers=headers)
        except Unreachable as e:  # a separate code, so that the broker is not reported as down
            raise Unreachable(f"no token: {e.message}", where=e.where, hint=e.hint, code="KAFKA_NO_TOKEN") from None
    try:
        payload: Any = json.loads(response.body)
        if response.status == 200:
            return str(payload["access_token"]), float(payload.get("expires_in") or 2 * TOKEN_CACHE_S)
        reason = ": ".join(str(payload[key]) for key in ("error", "error_description") if payload.get(key))
    except (ValueError, KeyError, TypeError, AttributeError):
        reason = "the response contains no token"
    raise NotAuthorised(
        f"cannot get a token for client {sasl.user!r}: HTTP {response.status}{f', {reason}' if reason else ''}",
        where=server.where + url.path,
        hint=f"Check sasl.user, sasl.scope and the secret in {sasl.password}",
    )
