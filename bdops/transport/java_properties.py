"""Parses Java properties files and JAAS configurations the way Java and Kafka's tools do."""

from __future__ import annotations

import re
from io import BytesIO

from bdops.errors import ConfigError

_TOKEN = re.compile(
    r"""\s+ | //[^\n]* | /\*.*?\*/        # between the words
      | (?P<end>;) | (?P<is>=)
      | "(?P<double>(?:\\.|[^"\\\n])*)" | '(?P<single>(?:\\.|[^'\\\n])*)'
      | (?P<word>[^\s"'=;/]+)""",
    re.VERBOSE | re.DOTALL,
)
_ESCAPE = re.compile(r"\\([0-3][0-7]{0,2}|[4-7][0-7]?|.)", re.DOTALL)
_ESCAPED = {"a": "\a", "b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v"}


def parse_properties(raw: bytes, where: str) -> dict[str, str]:
    """Parse a properties file with Java's escapes and line continuations. Raises ConfigError."""
    import javaproperties

    try:
        return javaproperties.load(BytesIO(raw))
    except javaproperties.InvalidUEscapeError:  # its message may quote part of a password
        raise ConfigError(
            r"there is a \u without four hexadecimal digits after it",
            where=where,
            hint="Write a literal backslash twice.",
        ) from None


def login_modules(text: str, where: str) -> list[tuple[str, dict[str, str]]]:
    """Parse a `sasl.jaas.config` value into (module, options) pairs. Its ConfigError never quotes the text.

    The grammar is that of Kafka's JaasConfig: `MODULE required name="value" ...;`.
    """
    modules: list[tuple[str, dict[str, str]]] = []
    words: list[str] = []
    for kind, value in _tokens(text, where):
        if kind != "end":
            words.append(value)
            continue
        module, *rest = words or [""]
        names, signs, values = rest[1::3], rest[2::3], rest[3::3]
        if not rest or len(names) != len(values) or any(sign != "=" for sign in signs):
            raise _syntax_error(where)
        modules.append((module, dict(zip(names, values, strict=True))))
        words = []
    if words:
        raise _syntax_error(where)
    return modules


def _tokens(text: str, where: str) -> list[tuple[str, str]]:
    tokens, at = [], 0
    while at < len(text):
        match = _TOKEN.match(text, at)
        if match is None:
            raise _syntax_error(where)
        at = match.end()
        if kind := match.lastgroup:
            quoted = kind in ("double", "single")
            tokens.append((kind, _ESCAPE.sub(_unescape, match[kind]) if quoted else match[kind]))
    return tokens


def _unescape(escape: re.Match[str]) -> str:
    """Decode a backslash escape as Java's StreamTokenizer does."""
    return chr(int(escape[1], 8)) if escape[1].isdigit() and escape[1] < "8" else _ESCAPED.get(escape[1], escape[1])


def _syntax_error(where: str) -> ConfigError:
    return ConfigError(
        "the login (JAAS) is not understood",
        where=where,
        hint='The format is: MODULE required name="value" ...;',
    )
