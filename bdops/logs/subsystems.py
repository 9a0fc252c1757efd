"""Attributes an error that no log rule matches to the subsystem that threw it.

The result says where to look, and never claims to be the cause. A system's `log_rules.yaml` may have these sections:

- `subsystems` lists `Subsystem` entries, narrow ones first.
- `subsystem_leads`, `subsystem_ids` and `subsystem_notes` have entries of the same form, whose advice is added before
  or after that of the subsystem. Of each `tag`, the first match applies. `\\1` in the advice is the pattern's group.
- `subsystem_table` has the other fields of `SubsystemTable`, and `defaults` for all subsystems.

In `frames`, `weak_pattern` and `helpers`, `~` stands for the system's `own` packages.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from itertools import takewhile
from typing import Any

from bdops.core.shell import command
from bdops.logs.entries import EXIT_CODE
from bdops.logs.libraries import (
    THROWING_METHOD,
    describe_exception,
    describe_trace,
    find_thrower,
    is_third_party,
)
from bdops.logs.loader import join_patterns, read_system_file
from bdops.logs.rules import LogRule
from bdops.logs.stack_traces import ThrownException, parse_trace, trace_frames, without_frames
from bdops.logs.text import shorten_line

UNMATCHED = "log.unmatched_error"
"""The ID of an error that is attributed to no subsystem."""
FOLLOW_THE_MESSAGE = "The message contains instructions. Follow them first."
LIKELY_BUG = "This exception in the server's own code is often a bug. Search the issue tracker for the top stack frame."

_MIN_CAUSE_WORDS = 4
_MAX_CHARS, _MAX_FRAMES, _HEAD_CHARS = 4000, 300, 250
_MAX_IDENTIFIERS = 2
_NEVER = "(?!)"
_JAVA_HELPER = re.compile(
    r"(?!sun\.security\.|com\.sun\.(?:security|jndi)\.)"
    r"(?:javax?|jdk|sun|com\.sun|scala|com\.google\.common|org\.apache\.commons)\."
)
_CRASH_STACK = "The stack is at the end of the .out file, or in hs_err_pid*.log."
_EXIT_CODES = {
    "132": "an instruction that the CPU lacks (SIGILL). Install a build for this CPU.",
    "134": f"that the process aborted (SIGABRT). {_CRASH_STACK}",
    "137": "that the process was killed (SIGKILL), usually for memory. Check `dmesg -T` and the container's limit.",
    "139": f"a crash (SIGSEGV). {_CRASH_STACK}",
    "143": "that a person, a timeout or a liveness probe stopped the process (SIGTERM).",
}
_TRAILING_FRAME = re.compile(r" at ((?:[a-z]\w*\.){2,20}[\w$]+\.[\w$<>]+)$")
"""The form in which a state records the method that threw an error."""
_HOST_OR_FILE = re.compile(r"\.(?:com|net|org|io|cn|de|lan|local|internal|test|svc|xml|ya?ml|jar|conf|keytab|jks|log)$")
_INSTRUCTION = re.compile(
    r"(?i:\bplease (?!file|report|open|contact|see|refer|check (?:your|(?:the )?logs))|\bmake sure|did you forget"
    r"|\byou (?:can|should|need|may)\b|you'd better|\btry (?:to )?increas|avoided by |must be (?:enabled|set)\b)"
    r"|\b(?:Set|Use|Try|Consider|Increase) |\bCheck (?:for|that|if|the)"
)
_ENVIRONMENT_ERROR = re.compile(
    r"(?<!\w)(?:NoClassDefFound|NoSuch\w+|Linkage|UnsatisfiedLink|OutOf\w*Memory|StackOverflow|Verify|IllegalAccess"
    r"|UnsupportedClassVersion|ServiceConfiguration)Error|ClassNotFound|No space left|Input/output error|Read-only file"
)
"""Errors such as a missing jar or a full disk, which are not the fault of the subsystem that met them."""
_AMBIGUOUS_CLASS = re.compile(
    r"(?:Illegal(?:State|Argument)|EOF|Corrupt\w*|NullPointer|OutOfBounds|ClassCast|Validation|Verify|Meta"
    r"|UnsupportedOperation|NumberFormat|Parse|(?<!Socket)(?<!Connect)Timeout|Remote\w*)Exception"
)
"""Exception classes whose meaning depends on the subsystem that throws them."""
_READ_TIMEOUT = re.compile(r"(?i)\bread time(?:d )?out\b(?! ?[=:] ?\d+(?![\d.]))")


@dataclass(frozen=True, slots=True, kw_only=True)
class Subsystem:
    """A family of errors with the same first step. It has the `name` of a subsystem, or the `meaning` of a failure."""

    id: str
    advice: str
    name: str = ""
    meaning: str = ""
    tag: str = ""
    pattern: str = _NEVER
    """A pattern for the deepest cause. It is tried first."""
    frames: str = _NEVER
    """A pattern for a stack frame, an exception class or a logger."""
    weak_pattern: str = _NEVER
    """A pattern for the whole error. It is tried last."""
    requires: str = ""
    unless: str = _NEVER
    outer: bool = False
    """`pattern` also applies to wrapping exceptions, and `frames` to the whole stack."""
    foreign: bool = False
    """The entry stands for all third-party code."""
    outside: bool = False
    """Ports and IDs in these errors belong to another system."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SubsystemTable:
    """The subsystems of one system, and the patterns that its errors are parsed with."""

    system: str
    subsystems: tuple[Subsystem, ...]
    leads: tuple[Subsystem, ...] = ()
    notes: tuple[Subsystem, ...] = ()
    ids: tuple[Subsystem, ...] = ()
    ports: Mapping[int, str] = field(default_factory=dict)
    """What listens on each port by default."""
    settings: Mapping[str, str] = field(default_factory=dict)
    """Where a setting is configured, by a pattern for the start of its name."""
    setting: str = r"(?<![\w./@$-])[a-z][\w-]*(?:\.[a-z][\w-]*){1,12}(?![\w(/-]|\.\w|:\d)"
    """Finds the names of settings in a message."""
    own: str = _NEVER
    """Matches the packages of the system's own code."""
    depth: int = 3
    """How many of the system's own classes are examined. Those further out occur in every stack."""
    helpers: str = _NEVER
    """Matches frames that throw on behalf of their callers."""
    others: str = _NEVER
    """Matches frames that belong to no subsystem, whatever their names."""
    logger: str = _NEVER
    """Finds the name of the logger in an entry's first line."""
    spelled: bool = False
    """Class and method names are split into lowercase words, and searched with `pattern`."""
    noise: str = _NEVER
    """Matches text that is ignored."""
    names: str = _NEVER
    """Matches names that users chose. They are ignored in matching, but shown with the cause."""
    before: str = _NEVER
    """Matches what precedes the cause in a line."""
    passed_on: str = _NEVER
    """Matches errors whose class and stack are a client's, and not the server's."""
    surroundings: str = _NEVER
    """Matches causes that are the fault of no subsystem."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Interpretation:
    """What an error reveals without a rule. All texts are complete sentences, except `cause`."""

    id: str = UNMATCHED
    advice: tuple[str, ...] = ()
    """The most useful sentence is first."""
    fallback_advice: tuple[str, ...] = ()
    """What the error would mean in any Java server. It is filled only if `advice` is empty."""
    cause: str = ""
    """The message of the deepest exception."""
    meaning: str = ""
    is_attributed: bool = False
    """A subsystem, library or setting was identified, and not only the exception's class."""
    has_lead: bool = False

    @property
    def sentences(self) -> tuple[str, ...]:
        """The meaning and the advice, for an error that has no other description."""
        if self.meaning:
            return (f"Probable meaning: {self.meaning}", *self.advice)
        return self.advice or self.fallback_advice

    def advice_for_wrapper(self, wrapper: LogRule) -> tuple[str, ...]:
        """Return this advice, combined with that of a rule that matched only the wrapper of the error."""
        if self.meaning:
            return self.advice
        general = " ".join(
            sentence for sentence in re.split(r"(?<=\.) ", wrapper.advice) if sentence not in self.advice
        )
        cause = shorten_line(self.cause).rstrip(". ")
        is_uninformative = not cause or (len(cause.split()) < _MIN_CAUSE_WORDS and not self.is_attributed)
        if is_uninformative or any(text in self.cause for text in wrapper.contains):
            return (*self.advice, general)
        if self.is_attributed:
            return (*self.advice, f"Deepest cause: {cause}.", general)
        return (f"No rule matches the deepest cause: {cause}.", *self.advice, general)


@dataclass(frozen=True, slots=True, kw_only=True)
class _ParsedError:
    trace: Sequence[ThrownException]
    frames: Sequence[str]
    logger: str
    messages: Sequence[str]
    """The messages of the exceptions, deepest first."""
    cause: str
    text: str
    """The whole error without stack frames and noise."""
    text_with_frames: str

    def allows(self, subsystem: Subsystem) -> bool:
        text = self.text_with_frames
        return bool(re.search(subsystem.requires, text)) and not re.search(subsystem.unless, text)


@dataclass(frozen=True, slots=True)
class _Origin:
    """The subsystem of an error, with sentences about who threw it and about its exception class."""

    subsystem: Subsystem | None
    attribution: tuple[str, ...] = ()
    class_advice: tuple[str, ...] = ()


_Hit = tuple[Subsystem, str]
"""A subsystem, and the frame that identified it. The frame is empty if the message did."""


@cache
def load_subsystems(system: str) -> SubsystemTable | None:
    """Return the subsystem table of a system, if it has one."""
    sections = read_system_file(system)
    if "subsystems" not in sections:
        return None
    table = dict(sections["subsystem_table"])
    defaults = table.pop("defaults", {})

    def with_joined_patterns(entry: Mapping[str, Any]) -> dict[str, Any]:
        fields = {key: join_patterns(value) if isinstance(value, list) else value for key, value in entry.items()}
        for key in fields.keys() & {"frames", "weak_pattern", "helpers"}:
            fields[key] = fields[key].replace("~", f"^{table['own']}")
        return fields

    def entries(section: str, common: Mapping[str, Any]) -> tuple[Subsystem, ...]:
        return tuple(Subsystem(**with_joined_patterns({**common, **entry})) for entry in sections.get(section, ()))

    return SubsystemTable(
        system=system,
        subsystems=entries("subsystems", defaults),
        leads=entries("subsystem_leads", {}),
        notes=entries("subsystem_notes", {}),
        ids=entries("subsystem_ids", {}),
        **with_joined_patterns(table),
    )


def interpret(text: str, system: str, trace: Sequence[ThrownException] | None = None) -> Interpretation:
    """Return what the text, class and stack of an error reveal."""
    trace = _parse_trace(text) if trace is None else trace
    table = load_subsystems(system)
    if table is None:
        return Interpretation(advice=_general_advice(text, system, trace))
    error = _parse_error(text, trace, table)
    origin = _find_origin(error, table)
    subsystem = origin.subsystem
    settings = _setting_advice(error, table)
    is_attributed = bool(subsystem or origin.attribution or settings)
    leads = tuple(_matching_notes(table.leads, error, use_weak=not is_attributed and not origin.class_advice))
    advice = (*leads, *_main_advice(error, origin, settings), *_closing_notes(text, error, subsystem, table))
    return Interpretation(
        id=subsystem.id if subsystem else UNMATCHED,
        advice=(*dict.fromkeys(advice), *_exit_advice(text)) if advice else (),
        fallback_advice=() if advice else _general_advice(text, system, error.trace),
        cause=_parse_error(text, trace, replace(table, names=_NEVER)).cause,
        meaning=subsystem.meaning if subsystem else "",
        is_attributed=is_attributed,
        has_lead=bool(leads),
    )


def has_instructions(message: str) -> bool:
    """Return whether a server's message contains its own advice."""
    return bool(_INSTRUCTION.search(message))


def _main_advice(error: _ParsedError, origin: _Origin, settings: Sequence[str]) -> tuple[str, ...]:
    if origin.subsystem and origin.subsystem.meaning:
        return (*origin.attribution, *settings, *origin.class_advice)
    instructions = [FOLLOW_THE_MESSAGE] if has_instructions(error.cause) else []
    return (*instructions, *settings, *origin.attribution, *origin.class_advice)


def _closing_notes(text: str, error: _ParsedError, subsystem: Subsystem | None, table: SubsystemTable) -> list[str]:
    notes = list(_matching_notes(table.notes, error))
    if subsystem and subsystem.outside:
        return notes
    identifiers = [*_port_advice(text, table), *_matching_notes(table.ids, error)]
    return [*identifiers[:_MAX_IDENTIFIERS], *notes]


def _general_advice(text: str, system: str, trace: Sequence[ThrownException]) -> tuple[str, ...]:
    return (*describe_trace(trace, system), *_exit_advice(text))


def _exit_advice(text: str) -> Iterator[str]:
    # A pool replaces its threads, and the death of `main` ends the process.
    thread = re.search(r'Exception in thread "(?!main")([^"\n]+)"', text)
    if thread and "pool" not in thread[1].lower() and not re.search("ThreadPool|ForkJoin", text):
        yield (
            f"This killed the thread `{thread[1]}`. If `jstack PID` shows no thread of that name, its work is not "
            "done until the server is restarted."
        )
    if (code := re.search(EXIT_CODE, text)) and code[1] in _EXIT_CODES:
        yield f"Exit code {code[1]} means {_EXIT_CODES[code[1]]}"


def _parse_trace(text: str) -> list[ThrownException]:
    if frame := _TRAILING_FRAME.search(text[-_MAX_CHARS:]):
        return [ThrownException(text.removesuffix(frame[0]).rpartition(" ... ")[2], (frame[1],))]
    lines = text.split("\n")
    return parse_trace(lines[1:]) or parse_trace(lines)


def _parse_error(text: str, trace: Sequence[ThrownException], table: SubsystemTable) -> _ParsedError:
    head = _clip(text.strip().partition("\n")[0])
    logger = re.search(table.logger, head[:_HEAD_CHARS])
    # Text before the exception's class was logged before the error, and may name unrelated settings.
    messages = [_clip(thrown.text[max(0, thrown.text.find(thrown.kind)) :]) for thrown in reversed(trace)][:_MAX_FRAMES]
    if not parse_trace([head]):
        messages.append(head[logger.end() if logger else 0 :] if trace else _clip(text))
    cleaned = _clean("\n".join(line for line in text.split("\n") if not line.lstrip().startswith("at ")), table)
    own_trace = [] if re.search(table.passed_on, text) else trace
    frames = [frame.replace(".lambda$", ".") for frame in dict.fromkeys(trace_frames(own_trace))][:_MAX_FRAMES]
    return _ParsedError(
        trace=own_trace,
        frames=frames,
        logger="".join(logger.groups("")) if logger else "",
        messages=messages,
        cause=_deepest_cause(trace, cleaned, table),
        text=cleaned,
        text_with_frames="\n".join((cleaned, *frames)),
    )


def _deepest_cause(trace: Sequence[ThrownException], whole: str, table: SubsystemTable) -> str:
    """Return the deepest message, followed by the class of a deeper exception that has no message."""
    message = next((_clean(thrown.text, table) for thrown in reversed(trace) if not thrown.is_bare), whole)
    message = re.split(table.before, message)[-1].strip()
    bare_class = trace[-1].kind if trace and trace[-1].is_bare else ""
    return message if bare_class in message else f"{message} {bare_class}"


def _clean(text: str, table: SubsystemTable) -> str:
    return re.sub(f"{table.noise}|{table.names}", " ", without_frames(_clip(text)), flags=re.MULTILINE)


def _clip(text: str) -> str:
    return text if len(text) <= 2 * _MAX_CHARS else f"{text[:_MAX_CHARS]}\n{text[-_MAX_CHARS:]}"


def _find_origin(error: _ParsedError, table: SubsystemTable) -> _Origin:
    hit, library = _identify(error, table)
    subsystem, frame = hit or (None, "")
    class_advice = _class_advice(error, ignore_ambiguous=subsystem is not None)
    is_environment = bool(class_advice) and any(
        re.search(pattern, error.cause) for pattern in (_ENVIRONMENT_ERROR, table.surroundings)
    )
    if subsystem and subsystem.meaning and not (is_environment and frame):
        return _Origin(subsystem, (subsystem.advice,))
    throwers = _throwers(error, hit, library, table)
    if is_environment:
        return _Origin(None, (class_advice, *(who for who, _ in throwers if who)))
    if not class_advice and subsystem and not subsystem.foreign and _looks_like_bug(error, table):
        class_advice = LIKELY_BUG
    if not throwers:
        class_advice = _with_own_method(class_advice, error, table)
    attribution = tuple(sentence for thrower in throwers for sentence in thrower if sentence)
    return _Origin(subsystem, attribution, (class_advice,) if class_advice else ())


def _identify(error: _ParsedError, table: SubsystemTable) -> tuple[_Hit | None, tuple[str, str] | None]:
    """Return the subsystem of an error, and the attribution and advice for a library that threw it."""
    allowed = [subsystem for subsystem in table.subsystems if error.allows(subsystem)]
    library_frames, by_frames = _match_frames(error, allowed, table)
    deepest = [
        replace(thrown, frames=library_frames)
        for thrown in error.trace[-1:]
        if library_frames or not _is_own_or_helper(thrown.kind, table)
    ]
    who, advice = find_thrower(deepest, table.system)
    library = (who, advice) if who and advice and (library_frames or not by_frames) else None
    hit = _match_message(error, allowed, table) or by_frames
    return hit or (None if library else _match_weakly(error, allowed, table)), library


def _class_advice(error: _ParsedError, *, ignore_ambiguous: bool) -> str:
    texts = [thrown.text for thrown in reversed(error.trace)] or [error.cause]
    if ignore_ambiguous:
        texts = [_AMBIGUOUS_CLASS.sub("", _clip(text)) for text in texts]
    return next(filter(None, map(describe_exception, texts)), "")


def _throwers(
    error: _ParsedError, hit: _Hit | None, library: tuple[str, str] | None, table: SubsystemTable
) -> list[tuple[str, str]]:
    """Return the attribution and the advice for the library and the subsystem, innermost first."""
    libraries = [library] if library else []
    if hit is None or hit[0].meaning:
        return libraries
    subsystem, frame = hit
    if not frame:
        return [(subsystem.name and f"The error seems to concern {subsystem.name}.", subsystem.advice), *libraries]
    inner = takewhile(lambda other: other != frame, error.frames if frame in error.frames else ())
    is_caller = library or any(re.match(table.own, other) and not re.match(table.helpers, other) for other in inner)
    verb = "The failing code was called by" if is_caller else "The error comes from"
    place = frame if subsystem.foreign else _class_and_method(frame)
    return [*libraries, (subsystem.name and f"{verb} {subsystem.name} ({place}).", subsystem.advice)]


def _with_own_method(advice: str, error: _ParsedError, table: SubsystemTable) -> str:
    own = next((frame for frame in error.frames if re.match(table.own, frame)), None)
    return advice.replace(THROWING_METHOD, _class_and_method(own)) if own else advice


def _class_and_method(frame: str) -> str:
    return ".".join(frame.split(".")[-2:])


def _looks_like_bug(error: _ParsedError, table: SubsystemTable) -> bool:
    """Return whether the system's own code met a null, or failed a check that has no message."""
    if not error.trace:
        return False
    deepest = error.trace[-1]
    thrower = next((frame for frame in deepest.frames if not _JAVA_HELPER.match(frame)), "")
    is_unexpected = re.search(r"NullPointerException|IllegalStateException(?:: null)?\s*$", deepest.text)
    return bool(is_unexpected and re.match(table.own, thrower))


def _match_message(error: _ParsedError, subsystems: Sequence[Subsystem], table: SubsystemTable) -> _Hit | None:
    words = _as_lowercase_words(error, table) if table.spelled else ""
    for subsystem in subsystems:
        if table.spelled:
            match = re.search(rf"\b(?:{subsystem.pattern})\b", words)
        else:
            match = re.search(subsystem.pattern, error.text if subsystem.outer else error.cause, re.MULTILINE)
        if match:
            return subsystem, ""
    return None


def _as_lowercase_words(error: _ParsedError, table: SubsystemTable) -> str:
    own = [re.sub(table.own, "", frame) for frame in error.frames if re.match(table.own, frame)]
    native = re.findall(r"\d+# +\w+::([\w:]+)", error.text_with_frames)
    code = " ".join((error.logger, *[*own, *native][: table.depth])).replace("_", " ")
    message = re.sub(r"(?m)^\s*\d+# .*", "", error.text)
    return re.sub(r"(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", " ", f"{message} {code}").lower()


def _match_frames(
    error: _ParsedError, subsystems: Sequence[Subsystem], table: SubsystemTable
) -> tuple[tuple[str, ...], _Hit | None]:
    """Return the library frames at the top of the stack, and the innermost frame that belongs to a subsystem."""
    library_frames: list[str] = []
    own_classes: set[str] = set()
    for frame in error.frames:
        is_near = len(own_classes) < table.depth
        # The caller of a failing library says where the error arose, but not what it means.
        eligible = [each for each in subsystems if each.outer or (is_near and not (library_frames and each.meaning))]
        if subsystem := _subsystem_of_frame(frame, eligible, table):
            return tuple(library_frames), (subsystem, frame)
        if _JAVA_HELPER.match(frame) or re.match(table.helpers, frame):
            continue
        if re.match(table.own, frame):
            own_classes.add(frame.rpartition(".")[0].partition("$")[0])
        elif is_third_party(frame) and (subsystem := next((each for each in eligible if each.foreign), None)):
            return tuple(library_frames), (subsystem, frame)
        elif not own_classes:
            library_frames.append(frame)
    return tuple(library_frames), None


def _match_weakly(error: _ParsedError, subsystems: Sequence[Subsystem], table: SubsystemTable) -> _Hit | None:
    for name in (*(thrown.kind for thrown in error.trace[-1:]), error.logger):
        if subsystem := _subsystem_of_frame(name, subsystems, table):
            return subsystem, name
    for subsystem in subsystems:
        if match := re.search(subsystem.weak_pattern, error.text_with_frames, re.MULTILINE):
            return subsystem, match[0] if match[0] in error.frames else ""
    return None


def _subsystem_of_frame(frame: str, subsystems: Sequence[Subsystem], table: SubsystemTable) -> Subsystem | None:
    if re.match(table.others, frame):
        return None
    return next((subsystem for subsystem in subsystems if re.search(subsystem.frames, frame)), None)


def _is_own_or_helper(name: str, table: SubsystemTable) -> bool:
    return bool(re.match(table.helpers, name) or re.match(table.own, name))


def _setting_advice(error: _ParsedError, table: SubsystemTable) -> tuple[str, ...]:
    """Say where the first setting that the messages name is configured."""
    names = (name for message in error.messages for name in re.findall(table.setting, message))
    for name in (name for name in names if not _HOST_OR_FILE.search(name)):
        if where := next((where for prefix, where in table.settings.items() if re.match(prefix, name)), None):
            return (f"The message names the setting `{name}`, so start there. {where}",)
    return ()


def _port_advice(text: str, table: SubsystemTable) -> Iterator[str]:
    ports = "|".join(map(str, table.ports)) or _NEVER
    candidates = re.finditer(rf"\b([\w.-]{{0,80}}\w)(?::|, ?port[:=] ?)({ports})\b", _clip(text))
    # `be_port:9060` is a field of a printed object, and not an address.
    address = next((match for match in candidates if not re.search(r"[_.]port$|[a-z]Port$", match[1])), None)
    if address is None:
        return
    step = "Test the port from the caller's host."
    if _READ_TIMEOUT.search(_clip(text)):
        step = "It answered too late. If it is healthy and the response is large, raise the caller's timeout."
    status = command("bdops", table.system, "status", "-v")
    yield (
        f"By default, {address[1]}:{address[2]} is {table.ports[int(address[2])]}. "
        f"Find that server in `{status}`, and read its log at that time. {step}"
    )


def _matching_notes(notes: Sequence[Subsystem], error: _ParsedError, *, use_weak: bool = False) -> Iterator[str]:
    """Yield the advice of the first matching note of each tag."""
    finished: set[str] = set()
    for note in notes:
        if note.tag in finished or not error.allows(note):
            continue
        match = re.search(note.pattern, error.text) or (use_weak and re.search(note.weak_pattern, error.text))
        if match or any(re.search(note.frames, frame) for frame in error.frames):
            finished.add(note.tag)
            yield note.advice.replace(r"\1", shorten_line(match[1])) if match and match.lastindex else note.advice
