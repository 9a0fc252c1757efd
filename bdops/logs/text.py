"""Unpacks log lines from JSON and from the prefixes of log shippers, and shortens them for display."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator

from bdops.core.redaction import redact
from bdops.logs.stack_traces import without_frames

_SHIPPED = re.compile(
    r"(?:[\w.-]++ +\| ?|\[pod/\S+\] |\w{3} [ \d]\d [\d:]{8} (?:\S+ )?\S+\[\d+\]: "
    r"|(?:\[\d{4}-[^]]+\] \{+\w+\.py:\d+\}+|\d\d-\d\d-\d{4} [\d:]{8} [A-Z]{3,4} \S+) INFO - "
    r"|[\d-]{10} [\d:,]{12} ERROR [^[]{0,200}\[Throwable\$WrappedPrintStream\.println\(\):\d+\] (?=\s|Caused by: ))"
)
"""The prefixes that Compose, `kubectl logs --prefix`, journalctl, syslog, Airflow and Azkaban add to a line.

Since 2.1, Doris logs each line of a printed stack as a separate error.
"""
_JSON_TEXT = re.compile(r'"(?:message|error\.stack_trace)": ?("(?>[^"\\]+|\\.)*+")')
_QUOTED = re.compile(r'"(?>[^"\\]+|\\.)*+"')
_JSON_ERROR = re.compile(r'"error\.type": ?"([\w.$]+)", ?"error\.message": ?("(?>[^"\\]+|\\.)*+"?)')
"""The exception in an ECS entry. It is needed if the entry's stack trace is cut off."""
_JSON_LEVEL = re.compile(r'"(?:log\.)?level": ?"(\w+)')
_THRIFT_FRAME = re.compile(r"u?'[a-z][\w.$]+:[\w$<>]+:\w+\.(?:java|scala):-?\d+',? ?")
_THRIFT_COUNTS = re.compile(r""":\d+:\d+(?=['"][,\]])""")
"""HiveServer2 sends a stack as a list of strings, which Python clients print (HiveSQLException.toString)."""
_PACKAGE = re.compile(r"\b(?:[a-z]\w*\.){3,20}(?=[A-Z])")
_CLASS_ERROR = re.compile(
    r"(?:ClassNotFound|ClassCast|InvalidClass|NoSuchMethod)Exception|(?:NoClassDefFound|NoSuch\w+|AbstractMethod|"
    r"Linkage|IncompatibleClassChange|IllegalAccess|UnsupportedClassVersion|ServiceConfiguration)Error"
    r"|loading storage handler|Cannot find class|cannot be cast to"
)
"""These errors are followed by a class name, whose package identifies the jar and must be kept."""
_LINE_HEAD = re.compile(
    r"^[IWEF]\d{4,8} [\d:.]+ +\d+ \S+:\d+\] "
    r"|^(?:ERROR|WARN|FATAL|INFO) +(?!\d+ \(\w{5}\))(?:(?:\d+|\([^)]*\|\d+\)|\[[^]]*[a-z][^]]*\]:?) +)*"
)
"""The level, thread and source position that glog and Log4j put before a message."""
_LONG_IDS = re.compile(
    r"(?:,? \w+ ?[=:] ?)?\b[\w.-]{0,40}?(?:(?=\d*[a-f])[\da-f]{16}|[\da-f]{8}-[\da-f]{4}-[\da-f]{4})[\w.-]*"
)
_JOB_DATA = re.compile(
    r"(?:(?<=while processing row)|(?<=while processing writable)|(?<=processing vector batch)|(?<=src line))\b"
    r"(?! \[Error getting row).*?(?=Caused by: |$)"
    r"|(?:\bAttemptID:)?\b(?:attempt|task|vertex|dag|application|container)_(?:e\d+_)?\d{13}_[\w.]*"
)
"""The row on which Hive or Doris failed, and the IDs of YARN and Tez."""
_CAUSE = re.compile(r"\b[A-Z][\w$]*(?:Exception|Error)(?:: |\(message:)")
_MAX_LINE_CHARS = 32_000
"""The middle of a longer line is skipped, because some patterns take quadratic time."""
MAX_SHOWN_CHARS = 240
"""A line of up to this many characters is shown in full."""
_HEAD, _BEFORE, _AFTER, _END, _CAUSE_CHARS, _GAP = 70, 30, 110, 120, 500, 20
"""How many characters of a long line are kept at its start, around a phrase, at its end and of its deepest cause."""


CLASS_SHARING = re.compile(r"\[[\d.,]+s\]\[(?:warning|info|debug) *\]\[cds\b")
"""With `-XX:ArchiveClassesAtExit`, Java lists the classes that it leaves out. Exceptions among them were not thrown."""
_THRIFT_LIST = re.compile(r"""['"]\*""")
_PACKED = re.compile(rf'[{{"]|{_SHIPPED.pattern}|{CLASS_SHARING.pattern}|{_THRIFT_FRAME.pattern}')


def plain(line: str) -> Iterator[str]:
    """Yield the plain lines of one raw line. A JSON entry with a stack becomes several lines."""
    if is_plain(line):
        yield line
    elif not CLASS_SHARING.match(line):
        for unpacked in _unpacked(line):
            yield (
                unpacked
                if len(unpacked) <= _MAX_LINE_CHARS
                else f"{unpacked[: _MAX_LINE_CHARS // 2]} ... {unpacked[-_MAX_LINE_CHARS // 2 :]}"
            )


def is_plain(line: str) -> bool:
    """Return True if `plain` would leave the line as it is."""
    return len(line) <= _MAX_LINE_CHARS and not _PACKED.match(line) and not ("*" in line and _THRIFT_LIST.search(line))


def _unpacked(line: str) -> Iterator[str]:
    text = line[shipped.end() :] if (shipped := _SHIPPED.match(line)) else line
    if text.startswith("{") and (texts := _JSON_TEXT.findall(text)):
        level = level_match[1] if (level_match := _JSON_LEVEL.search(text)) else ""
        yield from f"{level} {_unescaped(texts[0])}".strip().splitlines()
        if len(texts) == 1 and (thrown := _JSON_ERROR.search(text)):
            yield f"{thrown[1]}: {_unescaped(thrown[2])}"
        # Hadoop has the stack in a list, at the end.
        for quoted in (*texts[1:], *_QUOTED.findall(text.partition('"stack":')[2])):
            yield from _unescaped(quoted).splitlines()
    elif text.startswith('"'):
        # Elasticsearch 7 logs a stack as a JSON list, with one frame per line.
        yield text.removeprefix('"stacktrace": [').strip('", ]}')
    elif _THRIFT_LIST.search(text) or _THRIFT_FRAME.match(text):
        yield _THRIFT_COUNTS.sub("", _THRIFT_FRAME.sub("", text))
    else:
        yield text


def _unescaped(quoted: str) -> str:
    try:
        return str(json.loads(quoted, strict=False))
    except ValueError:  # The line is truncated or has an invalid escape.
        return quoted.strip('"')


def shorten_line(line: str, phrases: Iterable[str] = ()) -> str:
    """Remove the time, the thread, package names and secrets from a line.

    Of a long line, only the start, the text around the first of `phrases`, and the deepest cause or the end remain.
    """
    text = re.sub(r"^\[[^]]*\]\[(\w+) *\]\[[^]]*\] *(?:\[[^]]*\] )?", r"\1 ", redact(line.strip()))
    text = re.sub(r"^\W*(?:\d{4}-\d\d-\d\d|\d\d/\d\d/\d\d)[T ][\d:,.]+\S*\s*", "", text)
    text = re.sub(r"^\[myid:[^]]*\]\s*-?\s*(\w+)\s+(?:\[.*?\]\s+-\s+)?", r"\1 ", text)
    names = class_error.start() if (class_error := _CLASS_ERROR.search(text)) else len(text)
    text = _PACKAGE.sub("", text[: names + 1]) + text[names + 1 :]
    if len(text) > MAX_SHOWN_CHARS:
        text = without_frames(text)
    if len(text) <= MAX_SHOWN_CHARS:
        return text
    kept = [(0, _HEAD), (len(text) - _END, len(text))]
    if positions := [at for phrase in phrases if (at := text.find(phrase)) >= 0]:
        kept.append((max(0, min(positions) - _BEFORE), min(positions) + _AFTER))
    if causes := [cause.start() for cause in _CAUSE.finditer(text)]:
        kept.append((causes[-1], causes[-1] + _CAUSE_CHARS - _END))
    elif not positions:
        kept.append((0, MAX_SHOWN_CHARS - _END))
    return _join_spans(text, kept)


def searchable(text: str) -> str:
    """Return a shortened line as a search query, without its header, long IDs and row data."""
    words = " ".join(_LONG_IDS.sub("", _JOB_DATA.sub(" ", _LINE_HEAD.sub("", text))).split())
    return re.sub(r"""['"],$""", "", words) or text  # The message may be an item of a list.


def _join_spans(text: str, spans: Iterable[tuple[int, int]]) -> str:
    """Return these spans of a text, with dots in place of the gaps."""
    shown, at = "", 0
    for start, end in sorted(spans):
        if end > at:
            shown += f"...{text[start:end]}" if start > at + _GAP else text[at:end]
            at = end
    return shown
