"""The lines of a log as the server wrote them: without JSON, and without what others put before them. Pure."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise

from bdops.core.redaction import redact
from bdops.logs.stack_traces import without_frames

_SHIPPED = re.compile(
    r"(?:[\w.-]++ +\| ?|\[pod/\S+\] |\w{3} [ \d]\d [\d:]{8} (?:\S+ )?\S+\[\d+\]: "
    r"|(?:\[\d{4}-[^]]+\] \{+\w+\.py:\d+\}+|\d\d-\d\d-\d{4} [\d:]{8} [A-Z]{3,4} \S+) INFO - "
    r"|[\d-]{10} [\d:,]{12} ERROR [^[]{0,200}\[Throwable\$WrappedPrintStream\.println\(\):\d+\] (?=\s|Caused by: ))"
)
"""What Compose, `kubectl logs --prefix`, journalctl, the system's log, Airflow and Azkaban put before a line.

Since 2.1, Doris logs each line of a printed stack as an error of its own.
"""
_JSON_TEXT = re.compile(r'"(?:message|error\.stack_trace)": ?("(?>[^"\\]+|\\.)*+")')
_QUOTED = re.compile(r'"(?>[^"\\]+|\\.)*+"')
_JSON_ERROR = re.compile(r'"error\.type": ?"([\w.$]+)", ?"error\.message": ?("(?>[^"\\]+|\\.)*+"?)')
"""What was thrown: the same is in the stack, which is cut off where somebody pastes the line."""
_JSON_LEVEL = re.compile(r'"(?:log\.)?level": ?"(\w+)')
_THRIFT_FRAME = re.compile(r"u?'[a-z][\w.$]+:[\w$<>]+:\w+\.(?:java|scala):-?\d+',? ?")
_THRIFT_COUNTS = re.compile(r""":\d+:\d+(?=['"][,\]])""")
"""HiveServer2 sends a stack as a list of texts, and Python's clients print it so (HiveSQLException.toString)."""
_PACKAGE = re.compile(r"\b(?:[a-z]\w*\.){3,20}(?=[A-Z])")
_OF_CLASSES = re.compile(
    r"(?:ClassNotFound|ClassCast|InvalidClass|NoSuchMethod)Exception|(?:NoClassDefFound|NoSuch\w+|AbstractMethod|"
    r"Linkage|IncompatibleClassChange|IllegalAccess|UnsupportedClassVersion|ServiceConfiguration)Error"
    r"|loading storage handler|Cannot find class|cannot be cast to"
)
"""What follows these names a class, and its package tells the jar."""
_LINE_HEAD = re.compile(
    r"^[IWEF]\d{4,8} [\d:.]+ +\d+ \S+:\d+\] "
    r"|^(?:ERROR|WARN|FATAL|INFO) +(?!\d+ \(\w{5}\))(?:(?:\d+|\([^)]*\|\d+\)|\[[^]]*[a-z][^]]*\]:?) +)*"
)
"""Of glog, and of log4j: the level, the thread and the place in the code."""
_OWN_IDS = re.compile(
    r"(?:,? \w+ ?[=:] ?)?\b[\w.-]{0,40}?(?:(?=\d*[a-f])[\da-f]{16}|[\da-f]{8}-[\da-f]{4}-[\da-f]{4})[\w.-]*"
)
_OWN_WORK = re.compile(
    r"(?:(?<=while processing row)|(?<=while processing writable)|(?<=processing vector batch)|(?<=src line))\b"
    r"(?! \[Error getting row).*?(?=Caused by: |$)"
    r"|(?:\bAttemptID:)?\b(?:attempt|task|vertex|dag|application|container)_(?:e\d+_)?\d{13}_[\w.]*"
)
"""The row on which Hive or Doris failed, and the ids of YARN and Tez."""
_CAUSE = re.compile(r"\b[A-Z][\w$]*(?:Exception|Error)(?:: |\(message:)")
_WRAPPED_AT, _RAGGED = range(60, 133), 0.75
"""The widths of mails and terminals, and how full a line is at least where its next word did not fit."""
_BEGINS = re.compile(
    r"$|\s|at [\w.$]+[.$]\S+\(|Caused by: |\[?\d{2,4}[-/]\d\d[-/]\d\d|[FEWI]\d{4,8} \d\d:|(?:FATAL|ERROR|WARN|INFO)\b"
    r"|Beeline version \d|(?:hive|mysql|beeline)>"
)
_THROWN = re.compile(r"[\w.$]+(?:Exception|Error)(?::|$)")
_LEADS_ON = re.compile(r"(?:[:,;=-]|\b(?:is|SemanticException)|Task\.)\s*$")
"""The end of a line after which an exception's name is part of the same sentence."""
_LONGEST = 32_000
"""Of a longer line the middle is not read: patterns take time by the square of its length."""
WHOLE = 240
"""A line of so many characters is shown as it is."""
_HEAD, _BEFORE, _AFTER, _END, _CAUSE_CHARS, _GAP = 70, 30, 110, 120, 500, 20
"""Characters that are kept of a longer one: of its start, around a mark, of its end, and of its deepest cause."""


CLASS_SHARING = re.compile(r"\[[\d.,]+s\]\[(?:warning|info|debug) *\]\[cds\b")
"""With `-XX:ArchiveClassesAtExit`, Java lists the classes that it leaves out. Exceptions among them were not thrown."""
_THRIFT_LIST = re.compile(r"""['"]\*""")
_PACKED = re.compile(rf'[{{"]|{_SHIPPED.pattern}|{CLASS_SHARING.pattern}|{_THRIFT_FRAME.pattern}')


def plain(line: str) -> Iterator[str]:
    """The lines of one entry: a stack in JSON is one line there, and many here. None of Java's class sharing."""
    if is_plain(line):
        yield line
    elif not CLASS_SHARING.match(line):
        for one in _unpacked(line):
            yield one if len(one) <= _LONGEST else f"{one[: _LONGEST // 2]} ... {one[-_LONGEST // 2 :]}"


def is_plain(line: str) -> bool:
    """Return True if `plain` would leave the line as it is."""
    return len(line) <= _LONGEST and not _PACKED.match(line) and not ("*" in line and _THRIFT_LIST.search(line))


def unwrapped(lines: Sequence[str]) -> list[str]:
    """A paste in which a mail program or a tracker has broken long lines at blanks, with those lines whole again.

    A guess: a line goes on in the next if that one's first word would not have fitted, and begins nothing of its own.
    """
    width = max((len(line) for line in lines if " " in line.strip()), default=0)
    if width not in _WRAPPED_AT:
        return list(lines)
    whole: list[str] = []
    for above, line in pairwise(("", *lines)):
        fits = len(above) + len(line.partition(" ")[0]) < width * _RAGGED
        is_thrown = _THROWN.match(line) and not _LEADS_ON.search(above)
        if fits or not above.strip() or _BEGINS.match(line) or is_thrown:
            whole.append(line)
        else:
            # Before they meet: a last `password:` would take the name of the next secret for its value.
            whole[-1] = f"{whole[-1].rstrip()} {redact(line)}"
    return whole


def respelled(lines: Sequence[str], phrases: Iterable[str]) -> list[str]:
    """A paste with straight quotes, and with the capitals of these phrases. Short ones would fit by chance."""
    text = "\n".join(lines).translate(str.maketrans("\u2018\u2019\u201c\u201d", "''\"\""))
    small = text.lower()
    for phrase in phrases:
        if phrase.count(" ") >= 3 and phrase.lower() in small:
            text = re.sub(re.escape(phrase), phrase.replace("\\", r"\\"), text, flags=re.IGNORECASE)
    return text.split("\n") if lines else []


def _unpacked(line: str) -> Iterator[str]:
    text = line[shipped.end() :] if (shipped := _SHIPPED.match(line)) else line
    if text.startswith("{") and (texts := _JSON_TEXT.findall(text)):
        level = found[1] if (found := _JSON_LEVEL.search(text)) else ""
        yield from f"{level} {_unescaped(texts[0])}".strip().splitlines()
        if len(texts) == 1 and (thrown := _JSON_ERROR.search(text)):
            yield f"{thrown[1]}: {_unescaped(thrown[2])}"
        # Hadoop has the stack in a list, at the end.
        for more in (*texts[1:], *_QUOTED.findall(text.partition('"stack":')[2])):
            yield from _unescaped(more).splitlines()
    elif text.startswith('"'):
        # Elasticsearch 7 has the stack in a list, one line of the log for each of its own.
        yield text.removeprefix('"stacktrace": [').strip('", ]}')
    elif _THRIFT_LIST.search(text) or _THRIFT_FRAME.match(text):
        yield _THRIFT_COUNTS.sub("", _THRIFT_FRAME.sub("", text))
    else:
        yield text


def _unescaped(quoted: str) -> str:
    try:
        return str(json.loads(quoted, strict=False))
    except ValueError:  # Somebody pasted it through a program that took backslashes away.
        return quoted.strip('"')


def shorten_line(line: str, marks: Iterable[str] = ()) -> str:
    """Without its time, its thread and its packages, which say nothing in a list of findings, and without secrets.

    A long line loses what wraps: its start stays, what is around the first of the marks, and its deepest cause or end.
    """
    text = re.sub(r"^\[[^]]*\]\[(\w+) *\]\[[^]]*\] *(?:\[[^]]*\] )?", r"\1 ", redact(line.strip()))
    text = re.sub(r"^\W*(?:\d{4}-\d\d-\d\d|\d\d/\d\d/\d\d)[T ][\d:,.]+\S*\s*", "", text)
    text = re.sub(r"^\[myid:[^]]*\]\s*-?\s*(\w+)\s+(?:\[.*?\]\s+-\s+)?", r"\1 ", text)
    names = found.start() if (found := _OF_CLASSES.search(text)) else len(text)
    text = _PACKAGE.sub("", text[: names + 1]) + text[names + 1 :]
    if len(text) > WHOLE:
        text = without_frames(text)
    if len(text) <= WHOLE:
        return text
    kept = [(0, _HEAD), (len(text) - _END, len(text))]
    if marked := [at for mark in marks if (at := text.find(mark)) >= 0]:
        kept.append((max(0, min(marked) - _BEFORE), min(marked) + _AFTER))
    if causes := [cause.start() for cause in _CAUSE.finditer(text)]:
        kept.append((causes[-1], causes[-1] + _CAUSE_CHARS - _END))
    elif not marked:
        kept.append((0, WHOLE - _END))
    return _only(text, kept)


def searchable(text: str) -> str:
    """A `shortened` line without what nobody else's report has: its head, long ids, and a row of data."""
    words = " ".join(_OWN_IDS.sub("", _OWN_WORK.sub(" ", _LINE_HEAD.sub("", text))).split())
    return re.sub(r"""['"],$""", "", words) or text  # It may end as an item of a list.


def _only(text: str, spans: Iterable[tuple[int, int]]) -> str:
    """These parts of a text, with dots for what is between them."""
    shown, at = "", 0
    for start, end in sorted(spans):
        if end > at:
            shown += f"...{text[start:end]}" if start > at + _GAP else text[at:end]
            at = end
    return shown
