"""Which names of settings stand for a secret, and which values are none."""

from __future__ import annotations

import re
from functools import lru_cache

HIDDEN = "***"

_LONGEST_NAME = 200
_WORD = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])")
_PASSWORD = r"\w*(?:pass ?(?:word|wd|phrase)s?|secrets?)|\w*(?:store|key|bind|root)(?:pass|pw)|pwd|creds|credentials?"
_KEY = (
    r"(?:api|private|secret|access|account|master|encryption|keystore|truststore|json|shared|signing|session|license"
    r"|routing|sas) ?key"
)
_OTHER = (
    r"pass|pw|\w*token|token (?:value|hmac)|super ?digest|(?:zookeeper|zk|basic|http|cloud) auth|user ?info"
    r"|authorization|secure url"
)
_AT_THE_END = re.compile(rf"\b(?:{_PASSWORD}|{_KEY}|{_OTHER})$|^fs azure (?:account key|sas) (?!.*provider)")
_ANYWHERE = re.compile(rf"\b(?:{_PASSWORD}|{_KEY})\b")
_ATTRIBUTE = re.compile(
    r"\b(?:files?|filename|paths?|dir|location|url|uri|endpoint|providers?|class|classname|impl|type|name|alias|source"
    r"|enabled?|disabled|required|algorithm|length|size|bits|iterations|ms|seconds|secs?|interval|timeout|lifetime|ttl"
    r"|policy|format|mode|count|version|command|script|env|fallback|authentication|manager|user|username|id|prompt)$"
)
"""The last word of a setting that describes a secret without holding it."""
_NO_SECRET = re.compile(
    r"null|none|true|false|yes|no|~|\*+|\.\.\.|\[(?:hidden|redacted)\]|<[\w -]+>|::es_redacted::"
    r"|(?-i:PASSWORD|SECRET|HASH)|\$\{(?:[\w.]+|(?:file|env|dir|vault):[^}]*)\}|\{(?:file|env|keyring|command)(?::.*)?",
    re.IGNORECASE,
)


@lru_cache(maxsize=8192)
def is_secret_name(name: str) -> bool:
    """Whether a name ends in a word for a secret: `ssl.key.password` does, `delegation.token.max.lifetime.ms` not."""
    return bool(_AT_THE_END.search(_words(name)))


@lru_cache(maxsize=8192)
def may_name_secret(name: str) -> bool:
    """Like `is_secret_name`, and also true for `DB_PASSWORD_PROD`. For names of settings, not of topics or indices."""
    words = _words(name)
    return bool(_AT_THE_END.search(words) or (_ANYWHERE.search(words) and not _ATTRIBUTE.search(words)))


def is_placeholder(value: str) -> bool:
    """Whether a value is empty, a switch, already hidden, or a reference to a secret that is kept elsewhere."""
    bare = value.strip().strip("\\\"'")
    return not bare or bool(_NO_SECRET.fullmatch(bare))


def _words(name: str) -> str:
    return " ".join(_WORD.findall(name[-_LONGEST_NAME:])).lower()
