"""Reads metrics, settings, sessions and queries from a HiveServer2's web port."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import partial
from typing import Any

from bdops.collect.parallel import describe_error
from bdops.components.hive.client.html_status import FrontPage
from bdops.components.hive.client.transport import negotiation
from bdops.components.hive.collect import parse
from bdops.components.hive.facts.cluster import SERVER_CONF
from bdops.components.hive.settings import Settings
from bdops.components.hive.state import Metrics
from bdops.core.model import Instance, Tls
from bdops.errors import BdopsError
from bdops.transport.http import CHALLENGE, Http, Response
from bdops.transport.http_errors import NotHttp, TimedOut, short_reason

WATCH_GC_S, STARTED_S = 2.0, 60
PAGES: dict[str, tuple[str, Callable[[Any], Any]]] = {
    "metrics": ("/jmx", parse.metrics),
    "conf": ("/conf", partial(parse.conf, keys=SERVER_CONF)),
    "sessions": ("/api/v1/sessions", parse.sessions),
    "queries": ("/api/v1/queries/active", parse.queries),
    "history": ("/api/v1/queries/historical", parse.queries),
}
"""The page and parser for each Server field. Before Hive 4, FrontPage replaces /api."""


def read_web(
    instance: Instance, timeout_s: float, fields: tuple[str, ...] = tuple(PAGES), pages: Mapping[str, Any] = PAGES
) -> dict[str, Any]:
    """Return these Server fields from the web port. `web_error` explains a missing one."""
    settings: Settings = instance.settings
    if settings.web_port is None:
        return {"web_error": "the inventory names no `web_port`"}
    result_fields: dict[str, Any] = {}
    began = time.monotonic()
    with Http(
        instance.host.address,
        settings.web_port,
        timeout_s=timeout_s,
        until=began + timeout_s,
        tls=(settings.tls or Tls()) if settings.web_tls else None,
        negotiate=negotiation(instance, timeout_s),
    ) as web:
        front_page = FrontPage(web)
        for field in fields:
            page, read = pages[field]
            try:
                answer = web.ask(page)
                if answer.status == 404 and (entries := front_page.entries(field)) is not None:
                    result_fields[field] = read(entries)
                elif answer.status == 404:
                    result_fields.setdefault("web_error", f"the server does not know {page}")
                elif answer.status in (401, 403):
                    result_fields.setdefault("web_error", _web_refusal(settings, page, answer))
                else:
                    text = answer.expect().body.decode(errors="replace")
                    reported: Any = text if field == "conf" else json.loads(text)
                    result_fields[field] = read(front_page.with_stages(reported) if read is parse.queries else reported)
            except NotHttp as e:
                result_fields.setdefault(
                    "web_error", describe_error(e) + ("" if settings.web_tls else ": it may require `web_tls`")
                )
            except TimedOut as e:
                result_fields.setdefault("web_error", describe_error(e))
                result_fields["web_timed_out"] = True
            except (BdopsError, ValueError, KeyError, TypeError, RecursionError) as e:
                result_fields.setdefault("web_error", describe_error(e))
        if "metrics" in result_fields and fields == tuple(PAGES) and not web.is_overloaded:
            result_fields["metrics"] = _with_gc_now(web, result_fields["metrics"], began, began + timeout_s)
    return result_fields


def _with_gc_now(web: Http, first: Metrics, began: float, until: float) -> Metrics:
    """Sample the JVM again if it has just run a full collection and is not still starting.

    This runs last, so that it takes no time from the other pages.
    """
    if first.since_full_s is None or first.since_full_s > WATCH_GC_S or (first.uptime_s or 0) < STARTED_S:
        return first
    time.sleep(max(0, min(began + WATCH_GC_S, (began + until) / 2) - time.monotonic()))
    with suppress(BdopsError, ValueError, KeyError):
        return parse.with_gc_now(first, parse.metrics(json.loads(web.ask("/jmx?qry=java.lang:*").expect().body)))
    return first


def _web_refusal(settings: Settings, page: str, answer: Response) -> str:
    challenge = answer.headers.get(CHALLENGE, "")
    if "Negotiate" in challenge and not settings.has_kerberos:
        why = "it requires Kerberos: set `kerberos`"
    elif "Negotiate" in challenge or "GSS" in answer.reason:
        why = f"it rejects our Kerberos ticket: check `server_name` ({short_reason(answer.reason)})"
    elif challenge:
        why = "it requires a password, which bdops does not send to this port"
    else:
        why = "check that bdops' user is in `hive.users.in.admin.role`"
    return f"the web port refuses {page} (HTTP {answer.status}): {why}"
