"""Java properties files and the logins (JAAS) that they configure, read as Java and Kafka's own tools do. Pure."""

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
    """The properties of a file: escapes and continued lines as in Java. Raises ConfigError."""
    import javaproperties

    try:
        return javaproperties.load(BytesIO(raw))
    except javaproperties.InvalidUEscapeError:  # it quotes what may be a part of a password
        raise ConfigError(
            r"there is a \u without four hexadecimal digits after it",
            where=where,
            hint="a backslash that is meant as such is written twice",
        ) from None


def login_modules(text: str, where: str) -> list[tuple[str, dict[str, str]]]:
    """The modules of a login as in `sasl.jaas.config`, each with its options. Raises ConfigError, which quotes nothing.

    The grammar is that of Kafka's JaasConfig: `MODULE required name="value" ...;`.
    """
    found: list[tuple[str, dict[str, str]]] = []
    words: list[str] = []
    for kind, value in _tokens(text, where):
        if kind != "end":
            words.append(value)
            continue
        module, *rest = words or [""]
        names, signs, values = rest[1::3], rest[2::3], rest[3::3]
        if not rest or len(names) != len(values) or any(sign != "=" for sign in signs):
            raise _not_understood(where)
        found.append((module, dict(zip(names, values, strict=True))))
        words = []
    if words:
        raise _not_understood(where)
    return found


def _tokens(text: str, where: str) -> list[tuple[str, str]]:
    found, at = [], 0
    while at < len(text):
        match = _TOKEN.match(text, at)
        if match is None:
            raise _not_understood(where)
        at = match.end()
        if kind := match.lastgroup:
            quoted = kind in ("double", "single")
            found.append((kind, _ESCAPE.sub(_meant, match[kind]) if quoted else match[kind]))
    return found


def _meant(escape: re.Match[str]) -> str:
    """What a backslash stands for in Java's StreamTokenizer."""
    return chr(int(escape[1], 8)) if escape[1].isdigit() and escape[1] < "8" else _ESCAPED.get(escape[1], escape[1])


def _not_understood(where: str) -> ConfigError:
    return ConfigError(
        "the login (JAAS) is not understood",
        where=where,
        hint='it is: MODULE required name="value" ...;',
    )
