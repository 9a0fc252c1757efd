"""How a client proves to Kafka who it is: the mechanisms of SASL, each as a sequence of messages.

PLAIN and SCRAM are kafka-python's, and so is AWS_MSK_IAM's signature. GSSAPI is by the system's Kerberos library,
as its own one needs a package that has to be compiled; OAUTHBEARER asks the token's endpoint itself (KIP-768).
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
TOKEN_HELD_S = 60.0
"""So long a token serves new connections too, or for half of its life: not each of hundreds asks the endpoint."""

_tokens: dict[Sasl, tuple[str, float]] = {}
"""Each with the moment until which it is held."""
_asking: dict[Sasl, threading.Lock] = {}


def mechanism(sasl: Sasl, protocol: str, address: str, *, deadline: float) -> Mechanism:
    """The client's side for a server at an address. Raises ConfigError, NotAuthorised and Unreachable."""
    if sasl.mechanism in WITH_PASSWORD and sasl.password is None:
        raise ConfigError(f"no sasl.password for user {sasl.user!r}")
    # Not all of it: who waits for the connection is to hear why there is none.
    left_s = max(0.1, (deadline - time.monotonic()) * 0.9)
    if sasl.mechanism == "GSSAPI":
        login = KerberosLogin(sasl.kerberos or Kerberos(), timeout_s=left_s)
        return Gssapi(login, sasl.kerberos_service, host_names(address, sasl.server_name))
    if sasl.mechanism == "OAUTHBEARER":
        return _Bearer(token(sasl, timeout_s=left_s), sasl.extensions)
    if sasl.mechanism == "AWS_MSK_IAM":
        return _Signed(_signed_by_aws(address, protocol))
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


def refusal_hint(sasl: Sasl, said: str) -> str | None:
    """Where to look when a server refuses a login that it was shown, and what it `said`."""
    if sasl.mechanism == "GSSAPI":
        return SERVER_REJECTED_HINT
    if sasl.mechanism == "AWS_MSK_IAM":
        return (
            "`aws sts get-caller-identity` says who we are; a policy must allow that role kafka-cluster:Connect on "
            "this cluster, and what docs/security.md names"
        )
    if sasl.mechanism == "OAUTHBEARER" and "extension" in said:
        return "`security.sasl.extensions: [NAME=VALUE, ...]` tells them, as `extension_NAME` of a login module does"
    if sasl.mechanism == "OAUTHBEARER":
        return (
            "there is a token, and the brokers do not take it: hold its `iss`, `aud` and `exp` against "
            "sasl.oauthbearer.expected.issuer, expected.audience and jwks.endpoint.url of the brokers"
        )
    return f"check security.sasl.user, and the password in {sasl.password}" if sasl.password else None


def aws_region(address: str) -> str | None:
    """The region of a broker of MSK, which is in its name; None where that is another one."""
    found = re.search(r"\.kafka(?:-serverless)?\.([a-z0-9-]+)\.amazonaws\.com", address)
    return found[1] if found else None


def _signed_by_aws(address: str, protocol: str) -> bytes:
    """A request to connect to a broker, signed with the login of AWS's own tools. Raises ConfigError."""
    from kafka.net.sasl.msk import AwsMskIamClient

    if protocol != "SASL_SSL":
        raise ConfigError("AWS_MSK_IAM goes over TLS alone", hint="set security.protocol to SASL_SSL")
    try:
        from botocore.session import Session
    except ImportError:
        raise ConfigError("SASL AWS_MSK_IAM needs the package botocore", hint=install_hint("aws")) from None
    try:
        session = Session()
        held = session.get_credentials()
        login = held.get_frozen_credentials() if held else None
        # The cluster's comes first: that of the environment may be another one's.
        region = aws_region(address) or session.get_config_variable("region")
    except Exception as e:  # botocore has errors of many kinds
        raise ConfigError(f"the login of AWS fails: {e}", hint="aws sts get-caller-identity") from None
    if not login:
        raise ConfigError("there is no login of AWS", hint="aws sts get-caller-identity")
    if not region:
        raise ConfigError(
            f"the region of {address} is not known",
            hint="let `address` be the broker's own name, as `aws kafka get-bootstrap-brokers` tells it",
        )
    return AwsMskIamClient(address, login.access_key, login.secret_key, region, login.token).first_message()


def ticket_of(security: Security, *, timeout_s: float) -> Ticket | None:
    """What ends by itself of that which proves who we are. Raises BdopsError when there is no ticket."""
    sasl = security.sasl
    if sasl.mechanism != "GSSAPI" or not security.protocol.startswith("SASL"):
        return None
    return KerberosLogin(sasl.kerberos or Kerberos(), timeout_s=timeout_s).ticket()


class _Signed:
    """One message, which the server takes or refuses."""

    def __init__(self, message: bytes) -> None:
        self._message = message
        self._done = False

    def auth_bytes(self) -> bytes:
        return self._message

    def receive(self, answer: bytes, /) -> None:
        self._done = True

    def is_done(self) -> bool:
        return self._done


class _Bearer:
    """A token, as in RFC 7628. A server that refuses it says why, and wants to hear that it was heard."""

    def __init__(self, token: str, extensions: Iterable[str]) -> None:
        self._next = "\x01".join(("n,,", f"auth=Bearer {token}", *extensions, "", "")).encode()
        self._done = False

    def auth_bytes(self) -> bytes:
        return self._next

    def receive(self, answer: bytes, /) -> None:
        if answer:
            self._next = b"\x01"
        else:
            self._done = True

    def is_done(self) -> bool:
        return self._done


def token(sasl: Sasl, *, timeout_s: float) -> str:
    """An access token, which connections of the same moment share. Raises ConfigError, NotAuthorised, Unreachable."""
    deadline = time.monotonic() + timeout_s
    lock = _asking.setdefault(sasl, threading.Lock())
    if not lock.acquire(timeout=timeout_s):
        raise Unreachable("no token in time: another connection still waits for it", code="KAFKA_NO_TOKEN")
    try:
        held, until = _tokens.get(sasl, ("", 0.0))
        if time.monotonic() >= until:
            held, life_s = _new_token(sasl, timeout_s=max(0.1, deadline - time.monotonic()))
            _tokens[sasl] = held, time.monotonic() + min(TOKEN_HELD_S, life_s / 2)
        return held
    finally:
        lock.release()


def token_server(sasl: Sasl) -> tuple[str, int, Tls | None]:
    """Host, port and TLS of the tokens' endpoint. Raises ConfigError."""
    try:
        to = urlsplit(sasl.token_url or "")
        port = to.port or {"https": 443, "http": 80}[to.scheme]
    except (KeyError, ValueError):
        port = 0
    if not port or not to.hostname:
        raise ConfigError("sasl.token_url is no URL of http or https")
    tls = Tls(ca=sasl.token_ca, ca_password=sasl.token_ca_password) if to.scheme == "https" else None
    return to.hostname, port, tls


def _new_token(sasl: Sasl, *, timeout_s: float) -> tuple[str, float]:
    """A token for a client with its secret (RFC 6749, 4.4), and for how many seconds it is good."""
    from bdops.transport.secrets import reveal

    if sasl.token_url is None or sasl.password is None:
        raise ConfigError(
            "SASL OAUTHBEARER needs sasl.token_url, and the client's id and secret in sasl.user and sasl.password"
        )
    host, port, tls = token_server(sasl)
    to = urlsplit(sasl.token_url)
    body = {"grant_type": "client_credentials", **({"scope": sasl.scope} if sasl.scope else {})}
    target = (to.path or "/") + (f"?{to.query}" if to.query else "")
    # Both are encoded before they are put together (RFC 6749, 2.3.1).
    login = f"{quote_plus(sasl.user)}:{quote_plus(reveal(sasl.password))}"
    headers = {
        "Authorization": f"Basic {base64.b64encode(login.encode()).decode()}",
        "Content-Type": "application/x-www-form-urlencoded",
        "Accept": "application/json",
    }
    with Http(host, port, timeout_s=timeout_s, tls=tls) as server:
        try:
            answer = server.ask(target, method="POST", body=urlencode(body).encode(), headers=headers)
        except Unreachable as e:  # by its code nobody takes the Kafka server for one that is down
            raise Unreachable(f"no token: {e.message}", where=e.where, hint=e.hint, code="KAFKA_NO_TOKEN") from None
    try:
        told: Any = json.loads(answer.body)
        if answer.status == 200:
            return str(told["access_token"]), float(told.get("expires_in") or 2 * TOKEN_HELD_S)
        why = ": ".join(str(told[key]) for key in ("error", "error_description") if told.get(key))
    except (ValueError, KeyError, TypeError, AttributeError):
        why = "its answer is no token"
    raise NotAuthorised(
        f"there is no token for client {sasl.user!r}: HTTP {answer.status}{f', {why}' if why else ''}",
        where=server.where + to.path,
        hint=f"check sasl.user, sasl.scope, and the secret in {sasl.password}",
    )
