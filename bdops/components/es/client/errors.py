"""Why a node of Elasticsearch gives no answer, or refuses: errors in plain words, each with what to do."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

from urllib3 import exceptions as transport

from bdops.components.es.state import LIFT_READ_ONLY, NO_SECURITY, NOT_INITIALIZED
from bdops.core.units import format_duration
from bdops.errors import BdopsError, NotAuthorised, OperationFailed, Unreachable
from bdops.transport.http_errors import (
    NO_NAME,
    NO_POD,
    PLAIN_TEXT,
    TLS_NOT_AGREED,
    body_excerpt,
    disagreement_hint,
    pod_is_gone,
    untrusted_code,
    untrusted_hint,
    wants_certificate,
)

CONNECTION_REFUSED = "CONNECTION_REFUSED"
"""The error code of a server that is known not to run, as against one that is silent."""
PROXY = "ANOTHER_WEB_SERVER"
"""The error code where something answers in place of Elasticsearch: that says nothing of the node."""


NO_USERS = (
    ". If they are right, the index `.security` may have no primary: log in as a user of the file realm "
    "(`elasticsearch-users useradd NAME -r superuser`), and look"
)

ONE_ADDRESS = "bdops asks each node for itself, so it cannot look after this cluster"
"""What is to be told of a service that hides its nodes behind one address, such as that of AWS."""

_UNSIGNED = "the request signature is missing"
_OF_AWS = re.compile(r"authorized to perform: es:|request signature|security token")
"""`User: anonymous is not authorized to perform: es:ESHttpGet`"""
_DEAD_KEY = re.compile(r"expired|invalidated")
"""Of other keys it says so too when it cannot read its index: a new one would not help."""
_LACKS = re.compile(r"no permissions for \[(.*?)\]")
"""How OpenSearch's security plugin begins a refusal; behind it is all that it knows of the user."""


@dataclass(frozen=True, slots=True, kw_only=True)
class JsonResponse:
    """A JSON answer with its HTTP status."""

    status: int
    body: Any


def reason_of(answer: JsonResponse) -> str:
    """Elasticsearch's own words for an error with those for its first cause, or the status when it has none."""
    error = answer.body.get("error") if isinstance(answer.body, dict) else None
    if isinstance(error, dict):
        text, cause = error.get("reason") or error.get("type"), error
        while isinstance(cause.get("caused_by"), dict):
            cause = cause["caused_by"]
        why = cause.get("reason")
        return f"{text}{f': {why}' if why and why not in str(text) else ''} (HTTP {answer.status})"
    error = error or _said_by_a_service(answer)
    return f"{error} (HTTP {answer.status})" if error else f"HTTP {answer.status}"


def _said_by_a_service(answer: JsonResponse) -> str | None:
    """What AWS, or Elastic's cloud, says before Elasticsearch hears of a request."""
    body = answer.body if isinstance(answer.body, dict) and "error" not in answer.body else {}
    told = body.get("message") or body.get("Message")
    if not isinstance(told, str):
        return None
    # AWS repeats the header that it cannot read, and the password is in it.
    return _UNSIGNED if "uthorization" in told and "header" in told else told


def no_answer(error: transport.HTTPError, where: str, timeout_s: float) -> BdopsError:
    """The error that one of the transport is."""
    text = str(error)
    # NewConnectionError is a subclass of the timeout.
    if isinstance(error, transport.TimeoutError) and not isinstance(error, transport.NewConnectionError):
        return Unreachable(f"no answer within {format_duration(timeout_s)}", where=where)
    if isinstance(error, transport.SSLError):
        return _no_tls(text, where)
    if "refused" in text:
        return Unreachable(
            "connection refused",
            where=where,
            hint="is the node running, and is this its port?",
            code=CONNECTION_REFUSED,
        )
    if any(sign in text for sign in ("BadStatusLine", "LineTooLong", "IncompleteRead", "InvalidChunkLength")):
        return not_elasticsearch(where, "something that is not HTTP")
    if "RemoteDisconnected" in text or "reset by peer" in text.lower():
        tls = "" if where.startswith("https") else " (a server that expects TLS does that)"
        return Unreachable(
            f"the server closed the connection without an answer{tls}",
            where=where,
            hint="set `tls` if the HTTP layer has it" if tls else None,
        )
    if "resolve" in text or "Name or service" in text:
        if pod_is_gone(urlsplit(where).hostname or "", text):
            return Unreachable(NO_POD, where=where)
        return Unreachable("the name does not resolve", where=where, code=NO_NAME)
    return Unreachable(f"no connection: {text}", where=where)


def _no_tls(text: str, where: str) -> BdopsError:
    if any(sign in text.upper().replace(" ", "_") for sign in PLAIN_TEXT):
        return Unreachable(
            "the server does not speak TLS, and the inventory says that it does",
            where=where,
            hint="take `tls` (or `scheme: https`) out, or switch on TLS for the server's HTTP layer",
            code=TLS_NOT_AGREED,
        )
    if "CERTIFICATE_VERIFY_FAILED" in text.upper().replace(" ", "_"):
        why = _after(text, "certificate verify failed:")
        return Unreachable(
            f"the server's certificate is not trusted: {why}",
            where=where,
            hint=trust_hint(why),
            code=untrusted_code(why),
        )
    reason = _after(text, "]")
    if wants_certificate(text):
        return NotAuthorised(
            f"the server wants a client certificate that it trusts ({reason})",
            where=where,
            hint="set `tls.cert` and `tls.key`, or renew that certificate",
        )
    if hint := disagreement_hint(text):
        why = f"the server and we have no TLS in common ({reason})"
        return Unreachable(why, where=where, hint=hint, code=TLS_NOT_AGREED)
    return Unreachable(f"the TLS handshake failed: {reason}", where=where)


def trust_hint(why: str) -> str:
    """What to do about a certificate that is not trusted, by OpenSSL's words for it."""
    if "expired" in why:
        return (
            "renew the certificate of the node's HTTP layer, under the same file name: Elasticsearch needs no restart, "
            "OpenSearch does. Look at those between the nodes too: `GET _ssl/certificates`"
        )
    hint = untrusted_hint(why)
    if "authority" not in hint:
        return hint
    return f"{hint}. Elasticsearch 8 and later make their own on the first node: config/certs/http_ca.crt"


def no_json(status: int, raw: bytes, where: str) -> BdopsError:
    """The error that an answer is which is no JSON."""
    if b"ecurity not initialized" in raw:
        return Unreachable(NOT_INITIALIZED, where=where, hint=NO_SECURITY)
    if raw.lstrip()[:1] != b"<":
        excerpt = repr(raw[:60].decode("utf-8", "replace")) if raw else "an empty body"
        return not_elasticsearch(where, f"HTTP {status} with {excerpt}")
    page = body_excerpt(raw) or f"HTTP {status}"
    if status in (502, 503, 504):
        return Unreachable(f"a proxy answers, and does not reach the node: {page}", where=where)
    return Unreachable(
        f"another web server answers, a proxy perhaps: {page}",
        where=where,
        hint="bdops asks each node for itself: name the nodes' own addresses, or have the proxy pass all paths on",
        code=PROXY,
    )


def not_elasticsearch(where: str, what: str) -> Unreachable:
    """The error of an answer that no node gives."""
    return Unreachable(
        f"the server does not answer as Elasticsearch does: {what}",
        where=where,
        hint="`port` is that of the HTTP layer (9200), not of the transport (9300)",
    )


def blocked(answer: JsonResponse, where: str) -> OperationFailed | None:
    """Return the error for a request that a cluster or index block rejects. Its status is 403, as for a privilege."""
    # By its text: without `http.detailed_errors.enabled`, versions before 9 do not report the type of an error.
    if "blocked by: [" not in (why := reason_of(answer)):
        return None
    of_index = "Find the block with `GET _all/_settings/index.blocks.*`, and set it to null if it is not needed."
    return OperationFailed(
        f"a block rejects the request: {why}",
        where=where,
        hint=LIFT_READ_ONLY if "cluster read-only" in why else of_index,
        code="ES_BLOCKED",
    )


def not_let_in(answer: JsonResponse, who: str | None, where: str, page: str = "") -> NotAuthorised:
    """The error that a status of 401 or 403 is. `who`: as whom we came; `page`: the words of what is no JSON."""
    if (told := _said_by_a_service(answer)) and _OF_AWS.search(told):
        return NotAuthorised(
            f"it is a service, and does not let us in: {told}",
            where=where,
            hint="AWS takes signed requests, which bdops does not make. It also hides the nodes, which bdops asks one "
            "by one: it cannot look after this cluster",
        )
    # Elasticsearch and OpenSearch have no such key: it is what AWS puts before them that answers.
    if isinstance(answer.body, dict) and "Message" in answer.body:
        return NotAuthorised(
            f"a managed service refuses the question: {told or f'HTTP {answer.status}'}", where=where, hint=ONE_ADDRESS
        )
    if page and answer.status == 403:
        return NotAuthorised(
            f"a proxy does not let us through: {page}",
            where=where,
            hint="run bdops where it may pass, or name the nodes' own addresses",
        )
    if who is None:
        return NotAuthorised(
            "the server asks for a login, and the inventory has none",
            where=where,
            hint="set `user` and `password`, or `api_key`",
        )
    if answer.status == 401:
        error = answer.body.get("error") if isinstance(answer.body, dict) else None
        # `API key: api key is expired`
        told = error.get("additional_unsuccessful_credentials") if isinstance(error, dict) else None
        if isinstance(told, str) and _DEAD_KEY.search(told):
            return NotAuthorised(
                f"the server does not accept {who}: {told.rpartition(': ')[2]}", where=where, hint="make a new one"
            )
        return NotAuthorised(
            f"the server does not accept {who}: wrong name, password or key",
            where=where,
            # OpenSearch says it in plain text.
            hint="check what the secret references resolve to"
            + (": an API key is what was told as `encoded`, or `ID:API_KEY`" if who == BY_KEY else "")
            + ("" if answer.body is None else NO_USERS),
        )
    why = reason_of(answer)
    if lacks := _LACKS.search(why):
        return _lacks(who, lacks[1], where)
    if "non-compliant" in why:
        return NotAuthorised(
            f"the licence has run out: {why}", where=where, hint="see ES_LICENSE, or docs/checks.md for it"
        )
    return NotAuthorised(
        f"{who} may not do this: {why}",
        where=where,
        hint="docs/security.md has the privileges that each command needs",
    )


BY_KEY = "the API key"
"""Who we are without a name."""


def _lacks(who: str, permissions: str, where: str) -> NotAuthorised:
    """What OpenSearch's security plugin refuses."""
    if not permissions:
        return NotAuthorised(
            f"{who} may not do this, whatever its permissions: OpenSearch's security plugin lets nobody change its "
            "index, or restore that or the global state, without the administrator's certificate",
            where=where,
            hint="`plugins.security.authcz.admin_dn` names that certificate; `tls.cert` and `tls.key` show it",
        )
    return NotAuthorised(
        f"{who} may not do this: it lacks {permissions}",
        where=where,
        hint="docs/security.md has the permissions that each command needs",
    )


def _after(text: str, mark: str) -> str:
    return text.split(mark, 1)[-1].split("(_ssl")[0].strip() or text
