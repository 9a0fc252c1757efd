"""Maps transport failures and error responses to bdops errors with a next step."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

from urllib3 import exceptions as transport

from bdops.checks.advice import Advice
from bdops.components.es.state import LIFT_READ_ONLY, NOT_INITIALIZED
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
"""The error code for a server that is known not to run, unlike one that times out."""
PROXY = "ANOTHER_WEB_SERVER"
"""The error code for a response from something other than Elasticsearch. It says nothing about the node."""
ONE_ADDRESS = "bdops queries each node directly, so it cannot manage a service that hides its nodes behind one address."
BY_KEY = "the API key"
"""The identity that messages name when there is no user name."""

_UNSIGNED = "the request signature is missing"
_AWS_DENIAL = re.compile(r"authorized to perform: es:|request signature|security token")
_DEAD_KEY = re.compile(r"expired|invalidated")
"""Other key errors also occur when the security index is unreadable, where a new key would not help."""
_NO_PERMISSIONS = re.compile(r"no permissions for \[(.*?)\]")
"""The start of a refusal by OpenSearch's security plugin. The rest describes the user."""


class SecurityNotInitializedError(Unreachable):
    """OpenSearch rejects all requests until its security plugin has loaded its users."""


@dataclass(frozen=True, slots=True, kw_only=True)
class JsonResponse:
    status: int
    body: Any


def error_reason(response: JsonResponse) -> str:
    """Return Elasticsearch's error message with its root cause, or the HTTP status if there is none."""
    error = response.body.get("error") if isinstance(response.body, dict) else None
    if isinstance(error, dict):
        text, cause = error.get("reason") or error.get("type"), error
        while isinstance(cause.get("caused_by"), dict):
            cause = cause["caused_by"]
        why = cause.get("reason")
        return f"{text}{f': {why}' if why and why not in str(text) else ''} (HTTP {response.status})"
    error = error or _service_message(response)
    return f"{error} (HTTP {response.status})" if error else f"HTTP {response.status}"


def _service_message(response: JsonResponse) -> str | None:
    """Return the message of AWS or Elastic Cloud for a request that never reached Elasticsearch."""
    body = response.body if isinstance(response.body, dict) and "error" not in response.body else {}
    message = body.get("message") or body.get("Message")
    if not isinstance(message, str):
        return None
    # AWS echoes the header that it cannot parse, and that contains the password.
    return _UNSIGNED if "uthorization" in message and "header" in message else message


def transport_error(error: transport.HTTPError, where: str, timeout_s: float) -> BdopsError:
    """Map an error of the transport."""
    text = str(error)
    # NewConnectionError is a subclass of the timeout.
    if isinstance(error, transport.TimeoutError) and not isinstance(error, transport.NewConnectionError):
        return Unreachable(f"no response within {format_duration(timeout_s)}", where=where)
    if isinstance(error, transport.SSLError):
        return _tls_error(text, where)
    if "refused" in text:
        return Unreachable(
            "connection refused",
            where=where,
            hint="Check that the node is running, and that this is its port.",
            code=CONNECTION_REFUSED,
        )
    if any(sign in text for sign in ("BadStatusLine", "LineTooLong", "IncompleteRead", "InvalidChunkLength")):
        return not_elasticsearch(where, "something that is not HTTP")
    if "RemoteDisconnected" in text or "reset by peer" in text.lower():
        tls = "" if where.startswith("https") else " (a server that expects TLS does that)"
        return Unreachable(
            f"the server closed the connection without a response{tls}",
            where=where,
            hint="Set `tls` if the HTTP layer uses it." if tls else None,
        )
    if "resolve" in text or "Name or service" in text:
        if pod_is_gone(urlsplit(where).hostname or "", text):
            return Unreachable(NO_POD, where=where)
        return Unreachable("the name does not resolve", where=where, code=NO_NAME)
    return Unreachable(f"no connection: {text}", where=where)


def _tls_error(text: str, where: str) -> BdopsError:
    if any(sign in text.upper().replace(" ", "_") for sign in PLAIN_TEXT):
        return Unreachable(
            "the server does not use TLS, but the inventory expects it",
            where=where,
            hint="Remove `tls` (or `scheme: https`), or enable TLS on the server's HTTP layer.",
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
            f"the server requires a trusted client certificate ({reason})",
            where=where,
            hint="Set `tls.cert` and `tls.key`, or renew that certificate.",
        )
    if hint := disagreement_hint(text):
        why = f"the server and bdops share no TLS version or cipher ({reason})"
        return Unreachable(why, where=where, hint=hint, code=TLS_NOT_AGREED)
    return Unreachable(f"the TLS handshake failed: {reason}", where=where)


def trust_hint(reason: str) -> str:
    """Return the next step for an untrusted certificate, by OpenSSL's reason."""
    if "expired" in reason:
        return (
            "Renew the node's HTTP certificate under the same file name. OpenSearch then needs a restart. "
            "Check the transport certificates too, with `GET _ssl/certificates`."
        )
    hint = untrusted_hint(reason)
    if re.search("not yet valid|match|weak|small", reason):
        return hint
    return (
        f"{hint.removesuffix('.')}. Elasticsearch 8 and later create their CA on the first node: "
        f"config/certs/http_ca.crt"
    )


def non_json_error(status: int, raw: bytes, where: str) -> BdopsError:
    """Map a response that is not JSON."""
    if b"ecurity not initialized" in raw:
        return SecurityNotInitializedError(
            NOT_INITIALIZED, where=where, hint=str(Advice("es.nodes.security_not_initialized", nodes=[where]).render())
        )
    if raw.lstrip()[:1] != b"<":
        excerpt = repr(raw[:60].decode("utf-8", "replace")) if raw else "an empty body"
        return not_elasticsearch(where, f"HTTP {status} with {excerpt}")
    page = body_excerpt(raw) or f"HTTP {status}"
    if status in (502, 503, 504):
        return Unreachable(f"a proxy responds, but cannot reach the node: {page}", where=where)
    return Unreachable(
        f"another web server responds, possibly a proxy: {page}",
        where=where,
        hint="Use the nodes' own addresses, or make the proxy forward all paths. bdops queries each node directly.",
        code=PROXY,
    )


def not_elasticsearch(where: str, what: str) -> Unreachable:

    return Unreachable(
        f"the server does not respond like Elasticsearch: {what}",
        where=where,
        hint="Set `port` to the HTTP port (9200), not the transport port (9300).",
    )


def block_error(response: JsonResponse, where: str) -> OperationFailed | None:
    """Return the error for a request that a cluster or index block rejects. Its status is 403, as for a privilege."""
    # Without `http.detailed_errors.enabled`, versions before 9 do not report the error's type, so match its text.
    if "blocked by: [" not in (why := error_reason(response)):
        return None
    of_index = "Find the block with `GET _all/_settings/index.blocks.*`, and set it to null if it is not needed."
    return OperationFailed(
        f"a block rejects the request: {why}",
        where=where,
        hint=LIFT_READ_ONLY if "cluster read-only" in why else of_index,
        code="ES_BLOCKED",
    )


def authorization_error(response: JsonResponse, who: str | None, where: str, page: str = "") -> NotAuthorised:
    """Map a status of 401 or 403. `who` is the identity that was used, and `page` the text of a non-JSON response."""
    if error := _intermediary_refusal(response, where, page):
        return error
    if who is None:
        hint = "Set `user` and `password`, or `api_key`."
        return NotAuthorised("the server requires credentials, and the inventory has none", where=where, hint=hint)
    if response.status == 401:
        return _rejected_credentials(response, who, where)
    reason = error_reason(response)
    if missing := _NO_PERMISSIONS.search(reason):
        return _missing_permissions(who, missing[1], where)
    if "non-compliant" in reason:
        return NotAuthorised(f"the license has expired: {reason}", where=where, hint="bdops docs ES_LICENSE")
    return NotAuthorised(f"{who} is not allowed to do this: {reason}", where=where, hint="bdops docs security")


def _intermediary_refusal(response: JsonResponse, where: str, page: str) -> NotAuthorised | None:
    """Map a refusal by a managed service or a proxy in front of the nodes."""
    if (message := _service_message(response)) and _AWS_DENIAL.search(message):
        hint = f"AWS requires signed requests, which bdops does not send. {ONE_ADDRESS}"
        return NotAuthorised(f"a managed service denies access: {message}", where=where, hint=hint)
    # Only AWS's front end uses this key.
    if isinstance(response.body, dict) and "Message" in response.body:
        reason = message or f"HTTP {response.status}"
        return NotAuthorised(f"a managed service refuses the request: {reason}", where=where, hint=ONE_ADDRESS)
    if page and response.status == 403:
        hint = "Run bdops from a host that the proxy allows, or use the nodes' own addresses."
        return NotAuthorised(f"a proxy denies access: {page}", where=where, hint=hint)
    return None


def _rejected_credentials(response: JsonResponse, who: str, where: str) -> NotAuthorised:
    error = response.body.get("error") if isinstance(response.body, dict) else None
    detail = error.get("additional_unsuccessful_credentials") if isinstance(error, dict) else None
    if isinstance(detail, str) and _DEAD_KEY.search(detail):
        return NotAuthorised(
            f"the server does not accept {who}: {detail.rpartition(': ')[2]}", where=where, hint="Create a new API key."
        )
    hints = ["Check what the secret references resolve to."]
    if who == BY_KEY:
        hints.append("An API key is the `encoded` value, or `ID:API_KEY`.")
    if response.body is not None:  # OpenSearch responds in plain text.
        hints.append(
            "If they are right, the `.security` index may lack a primary. Check that as a user of the file realm."
        )
    return NotAuthorised(
        f"the server does not accept {who}: wrong name, password or key", where=where, hint=" ".join(hints)
    )


def _missing_permissions(who: str, permissions: str, where: str) -> NotAuthorised:
    """Map a refusal by OpenSearch's security plugin."""
    if not permissions:
        return NotAuthorised(
            f"{who} is not allowed to do this with any permissions: OpenSearch requires the admin certificate "
            "to change or restore the security index, and to restore the global state",
            where=where,
            hint="Set `tls.cert` and `tls.key` to the certificate in `plugins.security.authcz.admin_dn`.",
        )
    return NotAuthorised(
        f"{who} is not allowed to do this: it lacks {permissions}",
        where=where,
        hint="bdops docs security",
    )


def _after(text: str, mark: str) -> str:
    return text.split(mark, 1)[-1].split("(_ssl")[0].strip() or text
