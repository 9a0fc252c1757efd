"""The secrets that this process has resolved. They are removed wherever they appear, also without a name."""

from __future__ import annotations

import re
import threading

from bdops.core.redaction.names import HIDDEN

MIN_LENGTH = 6
WHOLE_WORD_BELOW = 12
"""A shorter secret may be part of another word by chance, so it is only removed where it stands alone."""
_COMMON_WORDS = re.compile(
    r"password|secret|default|elastic(?:search)?|opensearch|zookeeper|hadoop|metastore|postgres|broker|cluster"
    r"|operator|reader|monitor(?:ing)?|unknown",
    re.IGNORECASE,
)
"""Hiding one of these everywhere would damage the output, and the gaps would give the password away."""

_lock = threading.Lock()
_patterns: dict[str, re.Pattern[str]] = {}


def remember_secret(value: str) -> None:
    """Remove this value from all later output, as it is and as URLs, JSON, XML and Python quote it."""
    global _patterns
    value = value.strip()
    if len(value) < MIN_LENGTH or value in _patterns or _COMMON_WORDS.fullmatch(value):
        return
    with _lock:
        patterns = {**_patterns, **{spelling: _pattern(spelling) for spelling in _spellings(value)}}
        # A new dictionary, because other threads read the old one. One secret may contain another: longest first.
        _patterns = dict(sorted(patterns.items(), key=lambda item: -len(item[0])))


def without_known(text: str) -> str:
    """Return the text without the remembered secrets."""
    for spelling, pattern in _patterns.items():
        if spelling in text:
            text = pattern.sub(HIDDEN, text)
    return text


def _spellings(value: str) -> set[str]:
    import html
    import json
    from urllib.parse import quote, quote_plus

    raw = value.encode(errors="surrogateescape")
    in_quotes = (json.dumps(value), json.dumps(value, ensure_ascii=False), repr(value))
    return {value, quote(raw, safe=""), quote_plus(raw), *(text[1:-1] for text in in_quotes), html.escape(value)}


def _pattern(spelling: str) -> re.Pattern[str]:
    exact = re.escape(spelling)
    return re.compile(exact if len(spelling) >= WHOLE_WORD_BELOW else rf"(?<![A-Za-z0-9]){exact}(?![A-Za-z0-9])")
