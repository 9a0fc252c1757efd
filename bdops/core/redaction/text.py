"""Secrets in running text: error messages, log lines, command lines, URLs and SQL.

Such text also speaks of tokens and passwords (`InvalidToken: expired`), and of topics with such words in their names.
Those words are the diagnosis, so they stay.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import reduce

from bdops.core.redaction.formats import QUOTED, Span, hide, redact_jaas, redact_properties, redact_xml
from bdops.core.redaction.known import without_known
from bdops.core.redaction.names import HIDDEN, is_placeholder, is_secret_name, may_name_secret


class Verbatim(str):
    """Text that the user asked for byte for byte. Printing or showing it does not redact it."""

    __slots__ = ()

    def __str__(self) -> str:
        return self


_SIGNS = re.compile(
    r"pass|k(?:ey|init)|pw|sec(?:ret|ure_url)|token|cred|identified|user[_.]?info|user_|://|jdbc:|auth|aes_|eyj"
    r"""|d(?:igest|elegation=)|sig(?:nature)?=|sas[._]|\$(?:2[abxy]|[56y])\$|loginmodule|[ "'-]-[puw]"""
)
"""Lower-case text without any of these has no secret that can be recognized. Most text is done after this search."""

_ASSIGNMENT = r"""(?<![\w.-])(?P<name>[\w.-]++)(?P<quote>\\*+["'])? {0,20}+(?P<sign>=>?|:) {0,20}+"""
_BARE = r"""(?>[^\s,;&"'<`]|[,;&]++(?![\w.-]{1,80}+=|amp;|[\s"'<`]|\Z)|["'<`](?=\w))++"""
"""An unquoted value. A `;`, `,` or `&` belongs to it, unless another assignment or a space follows."""
_VALUE = rf"""(?:-- [^'"]{{0,200}})?(?:{QUOTED})|\{{[^\s}}]{{1,200}}\}}[^\s,;&"'<]*|(?:<(?=\w++[^\w>]))?{_BARE}"""
_CLAUSE_ENDS = ":)]}"
_MORE_WORDS = rf"""(?>(?<![:)\]}}]) (?![-(\[{{"'<`]|[\w.-]{{1,80}}+=){_BARE})*+"""
"""A password may have spaces. It ends at the next assignment, option, quote or bracket, or with its clause."""
_THEN = r"""(?: {1,20}+|["'], ?+)(?!-)"""
"""Between an option and its value, in a command line or in a printed list."""
_OPTION = rf"""(?<![^\s"'])(?P<name>--?[A-Za-z][\w.-]*+){_THEN}"""
_NAME_AND_VALUE = rf"""\bname"?[=:] ?["']?([\w.-]++)["']?,[^(){{}}\n]{{0,60}}?\bvalue"?[=:] ?({QUOTED}|[^,()\n]++)"""
_WORD = rf"(?:{QUOTED}|[^\s`]+)"
_ARGUMENTS = reduce(lambda inner, _: rf"(?>{QUOTED}|`[^`]*`|[^()]|\({inner}\)?)*+", range(6), "")
"""Everything up to the bracket that closes a call."""

_PATTERNS = (
    ("identified", rf"\b(?<!unique index )identified (?:with \w+ )?(?:by|as) (?:password )?({QUOTED})"),
    ("password", rf"(?:\bpassword ?\( ?|\b(?:with|encrypted|login|(?:role|user) \S{{1,80}}) password )({QUOTED})"),
    ("set password", rf"\bset password for \S{{1,200}} ?= ?({QUOTED})"),
    ("machine", r"\bmachine \S{1,200} login \S{1,200} password (\S+)"),  # .netrc
    ("echo", rf"\b(?:echo|printf) (?:-\w )?({QUOTED}|[^\s|]{{1,200}}+) ?\| ?(?:sudo )?[\w/]{{0,40}}(?:kinit|passwd)\b"),
    ("aes_", rf"\baes_(?:en|de)crypt\s{{0,20}}\(({_ARGUMENTS})"),
    *(
        (sign, rf"""\b{program}[ "'][^\n]{{0,500}}?(?<=[ "'])(?-i:{option}){_THEN}({_WORD})""")
        for sign, program, option in (
            ("beeline", "beeline", "-p"),
            ("sshpass", "sshpass", "-p"),
            ("ldap", "ldap[a-z]{3,6}", "-w"),
            ("ipmitool", "ipmitool", "-P"),
            ("login", "(?:docker|podman) login", "-p"),
            ("elasticsearch-users", "elasticsearch-users", "-p"),
            ("credential", "credential", "-value"),
        )
    ),
    (" -p", rf"\b(?:mysql|mariadb)\w{{0,20}} [^\n]{{0,500}}?(?<= )(?-i:-p(?!assWord ))(?!-)({_WORD})"),
    ("curl", rf"""\bcurl[ "'][^\n]{{0,500}}?(?<=[ "'])(?:-u|--user)(?:{_THEN})?[^\s:]{{1,200}}:([^\s`]+)"""),
    (
        "digest",
        r"""(?:\b(?:addauth|authorization:) digest |\bdigest:)[^\s:]{1,200}:([^\s:"'<`]+)""",
    ),
    ("sshpass", rf"\bsshpass {{1,20}}-p({_WORD})"),
    ("$2", r"(\$2[abxy]\$\d\d\$[./a-z0-9]++)"),  # A bcrypt hash.
    ("$", r"(\$[56y]\$[./\w=$]{20,200}+)"),  # A hash of /etc/shadow.
    ("eyj", r"\b(eyj[\w-]{8,2000}+\.eyj[\w-]++\.[\w-]*+)"),  # A JSON Web Token.
    ("hadoop.auth", r"""\bhadoop\.auth=\S{0,500}?&s=([^\s&"';]+)"""),  # The signature of Hadoop's login cookie.
    ("delegation=", r"[?&]delegation=([\w%=-]+)"),
    (" pass:", r" -pass\w{0,4} pass:(\S+)"),
    ("@", r"(?:://[^/\s:@]{0,200}:(?!\d{1,5}[;,]\w{1,40}=)|\bjdbc:oracle:\w{1,10}:[^/\s@]{1,200}/)([^/\s]{1,500})@"),
    ("s3", r"\bs3[an]?://[^/\s:@]{1,200}:(?!\d{1,5}/)([\w/+=%]{1,200})@"),  # An AWS secret may contain a slash.
    ("sig", r"""[?&](?:sig|[\w-]{0,20}signature)=([^\s&"']+)"""),
    ("@", r"\bhttps?://([\w-]{20,500}+)@"),  # An access token in place of the user name.
    ("webhook", r"\bhttps://(?:[\w.-]{1,200}\.office\.com/webhook\w{0,2}|discord\.com/api/webhooks)/([\w@/-]+)"),
    ("hooks.slack", r"hooks\.slack\.com/services/([\w/]+)"),
    (
        "authorization",
        r"""\bauthorization[\\"']{0,2} ?[:=] {0,20}[\\"'\[]{0,3}(?:basic|bearer|negotiate|apikey) {1,20}([^\s"'\]]+)""",
    ),
    ("private key", r"-----BEGIN [A-Z ]{0,40}PRIVATE KEY(?: BLOCK)?-----((?>[^-]|-(?!----))*+)"),
)
"""A word that must be in the lower-case text, and a pattern whose group is the secret."""

_LONGEST_STATEMENT = 20_000
_IN_QUOTES = r"""(?<=['"])[^'"]{4,500}+(?=['"])"""
"""Between any two quotes: an apostrophe in a comment would upset their pairs."""


def redact(text: str) -> str:
    """Return the text with `***` for each secret. Call it before shortening a text, which may cut off the name."""
    if type(text) is Verbatim:
        return text
    text = without_known(text)
    lower = text.lower()
    if not _SIGNS.search(lower):
        return text
    if "<" in text:
        text = redact_xml(text)
    if "=" in text:
        text = redact_jaas(redact_properties(text, _is_secret_property))
    for sign, pattern in _PATTERNS:
        if sign in lower:
            text = hide(text, (match.span(1) for match in re.finditer(pattern, text, re.IGNORECASE)))
    if "] from [" in text:
        text = hide(text, _changed_settings(text))
    if "value" in text:
        text = hide(text, _named_values(text))
    text = hide(text, _assigned_values(text))
    return hide(text, _option_values(text)) if "-" in text else text


def may_have_secret(text: str) -> bool:
    """A quick test. If it is false for serialized data, the data need no redaction."""
    return bool(_SIGNS.search(text.lower())) or without_known(text) != text


def redact_as_in(error: str, statement: str) -> str:
    """Hide each quoted text in an error that `redact` hides in its statement. The error quotes it without its name."""
    statement = statement[:_LONGEST_STATEMENT]
    if not error or (redacted := redact(statement)) == statement:
        return error
    hidden = {quoted for quoted in re.findall(_IN_QUOTES, statement) if quoted not in redacted}
    return re.sub(_IN_QUOTES, lambda match: HIDDEN if match[0] in hidden else match[0], error)


def _is_secret_property(name: str, sign: str) -> bool:
    return sign == "=" and "." in name and is_secret_name(name)


def _changed_settings(text: str) -> Iterator[Span]:
    """Elasticsearch logs `updating [NAME] from [OLD] to [NEW]`. The values may have brackets of their own."""
    for change in re.finditer(r"\[([\w.-]++)\] from \[([^\r\n]*+)", text):
        if may_name_secret(change[1]):
            old, to, new = change[2].removesuffix("]").partition("] to [")
            start = change.start(2)
            yield start, start + len(old)
            yield start + len(old + to), start + len(old + to + new)


def _named_values(text: str) -> Iterator[Span]:
    """Kafka prints a setting as `ConfigEntry(name=NAME, value=VALUE, ...)`, and as JSON in its request log."""
    return (entry.span(2) for entry in re.finditer(_NAME_AND_VALUE, text) if is_secret_name(entry[1]))


def _assigned_values(text: str) -> Iterator[Span]:
    done, values = 0, re.compile(_VALUE)
    for key in re.finditer(_ASSIGNMENT, text):
        if key.start() < done or not _may_assign_secret(key):
            continue
        value = _rest_of_quoted_variable(key) or values.match(text, key.end())
        if value and value[0].rstrip(_CLAUSE_ENDS) != HIDDEN and _is_secret_value(key, value):
            done = _end_of_value(key["name"], value)
            yield value.start(), done


def _end_of_value(name: str, value: re.Match[str]) -> int:
    """Return where a secret ends. Tokens and keys are generated, so only an unquoted password can have more words."""
    if not re.search(r"(?i)pass|pw|secret", name) or is_placeholder(value[0]) or re.match(QUOTED, value[0]):
        return value.end()
    words = re.compile(_MORE_WORDS).match(value.string, value.end())
    assert words is not None
    return value.end() + len(words[0].rstrip(_CLAUSE_ENDS))


def _rest_of_quoted_variable(key: re.Match[str]) -> re.Match[str] | None:
    """In systemd's `Environment="DB_PASSWORD=two words"` the value runs to the closing quote."""
    quote = key.string[key.start() - 1 : key.start()]
    if quote not in ('"', "'") or key["quote"] or key["sign"] != "=" or not key["name"].isupper():
        return None
    return re.compile(rf"(?>[^{quote}\\\n]|\\.){{1,500}}+(?={quote})").match(key.string, key.end())


def _may_assign_secret(key: re.Match[str]) -> bool:
    name = key["name"]
    if name.lower() == "authorization" or (name == "PWD" and key.string.startswith("/", key.end())):
        return False
    if _is_prose(key):
        return is_secret_name(name) and key[0].endswith(" ")  # Without the space it is a host and its port.
    return may_name_secret(name)


def _is_prose(key: re.Match[str]) -> bool:
    """After an unquoted name and a colon there may be a sentence, such as one about the topic `reset-password`."""
    return key["sign"] == ":" and not key["quote"]


def _is_secret_value(key: re.Match[str], value: re.Match[str]) -> bool:
    name, word = key["name"], value[0]
    if not _is_prose(key):
        return is_secret_name(name) or not word.rstrip(")]}.").isdecimal()
    if word.rstrip(")") in ("YES", "NO"):
        return False
    is_quoted, is_mixed = word[0] in "\"'", bool(re.search(r"[A-Za-z]\d|\d[A-Za-z]{3}|\w[!$%^*#]", word))
    if name.lower().endswith(("token", "credential", "credentials")):
        return is_quoted or (is_mixed and len(word) >= 16)
    if name.lower().endswith("s") and not name.lower().endswith("pass"):  # "new passwords: alice, bob"
        return is_quoted
    is_last = value.string[value.end() : value.end() + 1] in ("", "\n", "\r", ",")
    return is_quoted or is_mixed or (is_last and ("." in name or name.isalpha()))


def _option_values(text: str) -> Iterator[Span]:
    done = 0
    for option in re.finditer(_OPTION, text):
        name = option["name"]
        is_secret = is_secret_name(name) and (name.startswith("--") or "pass" in name.lower())
        if is_secret and option.start() >= done and (value := re.compile(_WORD).match(text, option.end())):
            done = value.end()
            if not value[0].startswith("pass:"):
                yield value.span()
