"""Sends the changes since the last run to an Apprise URL: mail, chat, pager or webhook."""

from __future__ import annotations

import io
import logging
import platform

from bdops.core.extras import install_hint
from bdops.core.redaction import redact
from bdops.diagnosis.history_summary import HistorySummary
from bdops.diagnosis.survey import Survey
from bdops.errors import ConfigError, OperationFailed
from bdops.render.checks import show_survey
from bdops.render.history import show_past
from bdops.render.summary import summary_line

MAX_BODY = 8000
"""Chat services truncate or reject longer messages."""


def news_text(survey: Survey, news: HistorySummary) -> tuple[str, str]:
    """Return the title and the body: the changes, or all problems if no earlier run is recorded."""
    out = io.StringIO()
    if news.first_at is None:
        show_survey(survey, "table", command="check", verbose=0, stream=out)
    else:
        show_past(survey, news, "table", command="check", verbose=0, stream=out)
    body = out.getvalue()
    if len(body) > MAX_BODY:
        body = f"{body[:MAX_BODY]}\n... and more: bdops check"
    return f"bdops on {platform.node()}: {summary_line(survey)}", body


def send(url: str, title: str, body: str, *, where: str) -> None:
    """Deliver a notification. Errors name `where` and never the URL, which contains a password.

    Raises ConfigError for a missing library or an invalid URL, and OperationFailed if the delivery fails.
    """
    try:
        import apprise
    except ImportError:
        raise ConfigError(
            "notifications need the library apprise", hint=install_hint("notify"), code="NOTIFY_MISSING"
        ) from None
    # Apprise logs failures, and some of those lines contain the URL.
    logger = logging.getLogger("apprise")
    logger.addHandler(logging.NullHandler())
    logger.propagate = False
    sender = apprise.Apprise()
    if not sender.add(url.strip()):
        raise ConfigError(
            "the notification URL is not valid",
            where=where,
            hint="See the list of URL formats in the Apprise documentation.",
        )
    if not sender.notify(title=redact(title), body=redact(body), body_format=apprise.NotifyFormat.TEXT):
        raise OperationFailed(
            "the notification was not delivered",
            where=where,
            hint="Test the URL with `apprise -vv -b test URL`.",
            code="NOTIFY_FAILED",
        )
