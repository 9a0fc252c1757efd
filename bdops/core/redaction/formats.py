"""Parsers for configuration formats: properties, JAAS, XML and YAML. Each returns its text without the secret values.

They keep the layout and the comments, and they read what a strict parser rejects or skips: a file that is cut short,
a setting that is commented out, the output of grep or diff, a fragment in a log. Each makes one pass.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator

from bdops.core.redaction.names import HIDDEN, is_placeholder, may_name_secret

Span = tuple[int, int]

QUOTED = (
    r"""\\++"(?>[^"\\\n]|\\++(?!"))*+(?:\\++")?|\\'[^'\n]*+'?|&quot;(?>(?!&quot;).)*+(?:&quot;)?"""
    r"""|"(?>[^"\\\n]|\\[\s\S])*+"?|'(?>''|\\'(?![\s,;)]|\Z)|[^'\n])*+'?"""
)
"""A quoted string, also one inside another string or in XML, and one whose end is missing."""

_PREFIX = r"^(?:[\w./-]*/[\w.-]++:)?(?:\d++:)?[ \t#!+<>-]*+(?:export +|set +)?"
"""What comes before a key: the file and line of grep, the mark of diff, a comment sign."""
_REST = r"(?P<value>(?>\\\r?\n|\\.|[^\r\n])*+)"
_PROPERTY = _PREFIX + r"(?P<name>(?>[\w.-]|\\\S)++)(?P<sign>[ \t]*+=[ \t]*+|:(?=\S)|[ \t]++(?=\S++[ \t\r]*$))"

_GAP = r"(?>\s|\\[nrt]?|//[^\r\n]*+|/\*(?>[^*]|\*(?!/))*+(?:\*/)?)*+"
_JAAS_MODULE = r"(?i)(?:LoginModule|\.\w++)(?>\s|\\)++(?:required|requisite|sufficient|optional)\b"
_JAAS_OPTION = rf"""{_GAP}(?P<name>[\w.@$-]++|"[^"\n]*+")\s*+=\s*+(?P<value>{QUOTED}|[^\s;]++)"""
_JAAS_USER = rf"""(?m){_PREFIX}(?://\s*+)?user_[\w.@-]++[ \t]*+=[ \t]*+(?P<value>(?=["']){QUOTED})"""

_XML_TEXT = r"(?><!\[CDATA\[(?>[^\]]|\](?!\]>))*+(?:\]\]>)?|<!--(?>[^-]|-(?!->))*+(?:-->)?|[^<])*+"
_XML_LEAF = rf"</?property\b|<(?P<tag>[\w.:-]++)(?:\s[^<>]*+)?(?<!/)>(?P<text>(?:(?<=<value>){_XML_TEXT}|[^<]*+))"
_XML_ATTRIBUTE = r"""(?<=\s)(name|key|value)\s*+=\s*+("[^"]*+"|'[^']*+')"""

_YAML_KEY = r"""(?:[\w./-]*/[\w.-]++:)?[ \t#+-]*+(?P<name>[\w.-]++|"[^"]*+"|'[^']*+')[ \t]*+:(?:[ \t]++|$)"""
_YAML_FLOW_ENTRY = rf"[{{,] *+(?P<name>[\w.-]++): ++(?P<value>{QUOTED}|[^,{{}}\[\r\n]++)"


def hide(text: str, spans: Iterable[Span]) -> str:
    """Replace each span of the text, unless it holds a placeholder."""
    pieces, done = [], 0
    for start, end in sorted(spans):
        if start >= done and not is_placeholder(text[start:end]):
            pieces += [text[done:start], HIDDEN]
            done = end
    return "".join((*pieces, text[done:]))


def redact_properties(text: str, is_secret: Callable[[str, str], bool]) -> str:
    """Redact Java properties, INI and environment files. A value runs to the end of its last continuation line.

    `is_secret` gets a key and its separator.
    """
    return hide(text, _property_values(text, is_secret))


def _property_values(text: str, is_secret: Callable[[str, str], bool]) -> Iterator[Span]:
    done, rest = 0, re.compile(_REST)
    for key in re.finditer(_PROPERTY, text, re.MULTILINE):
        if key.start() >= done and is_secret(key["name"], key["sign"].strip()):
            value = rest.match(text, key.end())
            assert value is not None
            done = value.end()
            yield value.span()


def redact_jaas(text: str) -> str:
    """Redact the options of JAAS login modules. The value of `user_NAME` is that user's password."""
    return hide(text, (*_jaas_values(text), *(user.span("value") for user in re.finditer(_JAAS_USER, text))))


def _jaas_values(text: str) -> Iterator[Span]:
    at, modules, options = 0, re.compile(_JAAS_MODULE), re.compile(_JAAS_OPTION)
    while module := modules.search(text, at):
        at = module.end()
        while option := options.match(text, at):
            at, name = option.end(), option["name"].strip('"')
            if name.startswith("user_") or may_name_secret(name):
                yield option.span("value")
        at = next(re.compile(_GAP).finditer(text, at)).end()  # A comment without an end is read only once.


def redact_xml(text: str) -> str:
    """Redact Hadoop's `<property>` elements in any order, `<password>` elements, and name and value attributes."""
    return hide(text, (*_xml_elements(text), *_xml_attributes(text)))


def _xml_elements(text: str) -> Iterator[Span]:
    name: str | None = None
    value: Span | None = None
    for leaf in re.finditer(_XML_LEAF, text):
        tag = leaf["tag"]
        if tag is None:
            name = value = None
        elif tag in ("name", "key"):
            name = leaf["text"].strip()
        elif tag == "value":
            value = leaf.span("text")
        elif may_name_secret(tag) and text.startswith(f"</{tag}", leaf.end()):
            yield leaf.span("text")
        if name is not None and value is not None:
            if may_name_secret(name):
                yield value
            value = None


def _xml_attributes(text: str) -> Iterator[Span]:
    for tag in re.finditer(r"<\w++\s[^<]*+", text):
        attributes = {match[1]: match for match in re.compile(_XML_ATTRIBUTE).finditer(text, *tag.span())}
        name = attributes.get("name") or attributes.get("key")
        if name and "value" in attributes and may_name_secret(name[2]):
            yield attributes["value"].start(2) + 1, attributes["value"].end(2) - 1


def redact_yaml(text: str) -> str:
    """Redact YAML. A nested key is matched by its whole path, and a value may span several lines."""
    return hide(text, (*_yaml_values(text), *_yaml_flow_values(text)))


def _yaml_flow_values(text: str) -> Iterator[Span]:
    for line in re.finditer(r"\{[^\n]*+", text):
        for entry in re.compile(_YAML_FLOW_ENTRY).finditer(text, *line.span()):
            if may_name_secret(entry["name"]):
                yield entry.span("value")


def _yaml_values(text: str) -> Iterator[Span]:
    lines = [(line.start(), content) for line in re.finditer(r"[^\r\n]+", text) if (content := line[0].rstrip())]
    parents: list[tuple[int, str]] = []
    named, at = "", 0  # `named` is the last name in a list of `name` and `value` pairs.
    while at < len(lines):
        start, line = lines[at]
        at += 1
        if not (key := re.match(_YAML_KEY, line)):
            continue
        column, name, value = key.start("name"), key["name"].strip("\"'"), line[key.end() :]
        while parents and parents[-1][0] >= column:
            parents.pop()
        path = named if name == "value" and named else ".".join((*(parent for _, parent in parents[-2:]), name))
        named = value if name in ("name", "key") else ""
        if not value and (at == len(lines) or re.match(_YAML_KEY, lines[at][1])):
            parents.append((column, name))
        elif may_name_secret(path) and not name.endswith("InvalidToken"):
            first, at = at, _end_of_value(lines, at, column, may_be_list=not value)
            end = lines[at - 1][0] + len(lines[at - 1][1])
            yield (start + key.end() if value or at == first else lines[first][0] + _indent(lines[first][1])), end


def _end_of_value(lines: list[tuple[int, str]], at: int, column: int, *, may_be_list: bool) -> int:
    """Return the first line that is no part of the value of a key in this column."""
    while at < len(lines):
        line = lines[at][1]
        if _indent(line) <= column and not (may_be_list and line.startswith("- ", column)):
            break
        at += 1
    return at


def _indent(line: str) -> int:
    return len(line) - len(line.lstrip())
