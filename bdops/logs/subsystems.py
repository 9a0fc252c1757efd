"""What an error tells although no message knows it: which part of its system threw it, and where to look first. Pure.

Nothing here is the cause. Each system has its table in `parts.yaml`: the fields of `Parts`, with `Part`s in its lists.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import takewhile

from bdops.core.shell import command
from bdops.logs.entries import EXIT_CODE
from bdops.logs.java_libraries import THAT_METHOD, is_foreign_call, meaning_of, reading_of, thrower_of
from bdops.logs.stack_traces import ThrownException, parse_trace, trace_frames, without_frames
from bdops.logs.text import shorten_line

DO_AS_TOLD = "The message says what to do: begin with its own words"
A_BUG = "Such an exception in its own code is often a bug: search its tracker for its first method in the stack"
FEW_WORDS = 4
"""Fewer are a class or a number, and no reason."""

_CHARS, _CALLS, _HEAD_CHARS = 4000, 300, 250
_NEVER = "(?!)"
_HELPER = re.compile(
    r"(?!sun\.security\.|com\.sun\.(?:security|jndi)\.)"
    r"(?:javax?|jdk|sun|com\.sun|scala|com\.google\.common|org\.apache\.commons)\."
)
_CRASH = "the stack is at the end of its .out file, or in hs_err_pid*.log"
_SIGNALS = {
    "132": "an instruction that its CPU lacks (SIGILL): take a build for that CPU",
    "134": f"that it gave up (SIGABRT): {_CRASH}",
    "137": "a kill (SIGKILL), most often for memory: see `dmesg -T`, and the limit of its container",
    "139": f"a crash (SIGSEGV): {_CRASH}",
    "143": "that it was told to stop (SIGTERM): by a person, a timeout or a liveness probe",
}
_PLACE = re.compile(r" at ((?:[a-z]\w*\.){2,20}[\w$]+\.[\w$<>]+)$")
"""How a state keeps the call that threw."""
_HOST_OR_FILE = re.compile(r"\.(?:com|net|org|io|cn|de|lan|local|internal|test|svc|xml|ya?ml|jar|conf|keytab|jks|log)$")
_ADVISES = re.compile(
    r"(?i:\bplease (?!file|report|open|contact|see|refer|check (?:your|(?:the )?logs))|\bmake sure|did you forget"
    r"|\byou (?:can|should|need|may)\b|you'd better|\btry (?:to )?increas|avoided by |must be (?:enabled|set)\b)"
    r"|\b(?:Set|Use|Try|Consider|Increase) |\bCheck (?:for|that|if|the)"
)
_OF_THE_HOST = re.compile(
    r"(?<!\w)(?:NoClassDefFound|NoSuch\w+|Linkage|UnsatisfiedLink|OutOf\w*Memory|StackOverflow|Verify|IllegalAccess"
    r"|UnsupportedClassVersion|ServiceConfiguration)Error|ClassNotFound|No space left|Input/output error|Read-only file"
)
"""A missing jar or a full disk is no matter of the part that met it."""
_SAYS_LITTLE = re.compile(
    r"(?:Illegal(?:State|Argument)|EOF|Corrupt\w*|NullPointer|OutOfBounds|ClassCast|Validation|Verify|Meta"
    r"|UnsupportedOperation|NumberFormat|Parse|(?<!Socket)(?<!Connect)Timeout|Remote\w*)Exception"
)
"""Classes whose meaning depends on who throws them: the part says more."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Subsystem:
    """Errors with the same first `look`. `name` says whose they are, or `means` what kind of trouble.

    Patterns tell it, in this order: `words` in the deepest cause; `code` in a call, a class or a logger; `weak` in the
    whole error or a call, where nothing else tells. The error or a call must have `needs`, and none may have `unless`.
    outer: its words count in what wraps the cause too, and its code anywhere in the stack.
    foreign: it is all code that bdops does not know.
    outside: the ports and ids in its errors are those of another system.
    """

    look: str
    name: str = ""
    means: str = ""
    words: str = _NEVER
    code: str = _NEVER
    weak: str = _NEVER
    needs: str = ""
    unless: str = _NEVER
    outer: bool = False
    foreign: bool = False
    outside: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class SubsystemTable:
    """What bdops knows of the parts of one system. In each list the first that fits counts.

    leads, notes: lists of what is said before the part, and after it. `\\1` in their looks is a group of their words.
    ids: the same, of what the system has numbered. ports: what listens at each by default.
    settings: where those are set whose names begin so. `setting` finds such names, in its group if it has one.
    own: how its calls begin; `depth` of these classes are asked, as those further out are in every stack.
    helpers: calls that throw for their callers. others: calls that are of no part, whatever their names.
    logger: finds the code that logged an entry. spelled: the code's names count as words, all in small letters.
    noise: what is no evidence. names: the same, but shown with the cause, as names that users chose.
    before: what comes before the cause in a line.
    passed_on: errors whose class and stack are a client's. surroundings: causes that are no matter of any part.
    """

    system: str
    parts: tuple[Subsystem, ...]
    leads: tuple[tuple[Subsystem, ...], ...] = ()
    notes: tuple[tuple[Subsystem, ...], ...] = ()
    ids: tuple[tuple[Subsystem, ...], ...] = ()
    ports: Mapping[int, str] = field(default_factory=dict)
    settings: Mapping[str, str] = field(default_factory=dict)
    setting: str = r"(?<![\w./@$-])[a-z][\w-]*(?:\.[a-z][\w-]*){1,12}(?![\w(/-]|\.\w|:\d)"
    own: str = _NEVER
    depth: int = 3
    helpers: str = _NEVER
    others: str = _NEVER
    logger: str = _NEVER
    spelled: bool = False
    noise: str = _NEVER
    names: str = _NEVER
    before: str = _NEVER
    passed_on: str = _NEVER
    surroundings: str = _NEVER


@dataclass(frozen=True, slots=True, kw_only=True)
class Interpretation:
    """What is `said` of an error, the most useful first. `cause`: the words of its deepest one.

    is_placed: a part, a library or a setting was found, and not only what its class means.
    has_lead: one of the table's `leads` fits. means: as of its part.
    general: what any Java server's error tells, where nothing is `said`.
    """

    said: tuple[str, ...] = ()
    general: tuple[str, ...] = ()
    cause: str = ""
    means: str = ""
    is_placed: bool = False
    has_lead: bool = False

    @property
    def sentences(self) -> tuple[str, ...]:
        """For where nothing else says what it means."""
        return (f"It seems that {self.means}", *self.said) if self.means else self.said or self.general

    def beneath(self, marks: Sequence[str], advice: str) -> tuple[str, ...]:
        """With the advice of a wrapper that has these marks. That sends for the cause, which may be here already."""
        if self.means:
            return self.said
        # The wrapper and the part in it may give the same warning.
        advice = ". ".join(one for one in advice.split(". ") if one not in self.said)
        cause = shorten_line(self.cause).rstrip(". ")
        says_little = not cause or (len(cause.split()) < FEW_WORDS and not self.is_placed)
        if says_little or any(mark in self.cause for mark in marks):
            return (*self.said, advice)
        if self.is_placed:
            return (*self.said, f"Its deepest cause: {cause}", advice)
        return (f"bdops does not know its deepest cause, so go by its words: {cause}", *self.said, advice)


@dataclass(frozen=True, slots=True, kw_only=True)
class _Error:
    """`words` are all of it without stacks and noise, `whole` these and its calls. `messages`: the deepest first."""

    trace: Sequence[ThrownException]
    calls: Sequence[str]
    logger: str
    messages: Sequence[str]
    cause: str
    words: str
    whole: str

    def allows(self, part: Subsystem) -> bool:
        return bool(re.search(part.needs, self.whole)) and not re.search(part.unless, self.whole)


def read(text: str, table: SubsystemTable, trace: Sequence[ThrownException] | None = None) -> Interpretation:
    """Of an error with all its lines. `trace`: what was thrown, where that is known better than from the text."""
    trace = _trace(text) if trace is None else trace
    error = _error(text, trace, table)
    part, whose, meant = _origin(error, table)
    settings = _setting(error, table)
    is_placed = bool(part or whose or settings)
    leads = [*_notes(table.leads, error, is_explained=is_placed or bool(meant))]
    named = [] if part and part.outside else [*_port(text, table), *_notes(table.ids, error)]
    means = part.means if part else ""
    told = [DO_AS_TOLD] if says_what_to_do(error.cause) and not means else []
    first = (*whose, *settings) if means else (*settings, *whose)
    said = (*leads, *told, *first, *meant, *named[:2], *_notes(table.notes, error))
    return Interpretation(
        said=(*dict.fromkeys(said), *_how_it_ended(text)) if said else (),
        general=() if said else read_any(text, table.system, error.trace).said,
        cause=_error(text, trace, replace(table, names=_NEVER)).cause,
        means=means,
        is_placed=is_placed,
        has_lead=bool(leads),
    )


def read_any(text: str, system: str, trace: Sequence[ThrownException] | None = None) -> Interpretation:
    """Of a system that has no table: what any Java server's error tells."""
    read = reading_of(_trace(text) if trace is None else trace, system=system)
    return Interpretation(said=(*read, *_how_it_ended(text)))


def _how_it_ended(text: str) -> Iterator[str]:
    yield from _dead_thread(text)
    if (code := re.search(EXIT_CODE, text)) and code[1] in _SIGNALS:
        yield f"Exit code {code[1]} means {_SIGNALS[code[1]]}"


def _dead_thread(text: str) -> Iterator[str]:
    """A pool replaces its threads, and the end of `main` is the end of the program."""
    found = re.search(r'Exception in thread "(?!main")([^"\n]+)"', text)
    if found and "pool" not in found[1].lower() and not re.search("ThreadPool|ForkJoin", text):
        yield (
            f"This ended the thread `{found[1]}`. Does `jstack PID` show none of that name? Then its work is not done "
            "until the server is restarted"
        )


def says_what_to_do(message: str) -> bool:
    """Whether a server has put its own advice into a message."""
    return bool(_ADVISES.search(message))


def _trace(text: str) -> list[ThrownException]:
    if place := _PLACE.search(text[-_CHARS:]):
        return [ThrownException(text.removesuffix(place[0]).rpartition(" ... ")[2], (place[1],))]
    lines = text.split("\n")
    return parse_trace(lines[1:]) or parse_trace(lines)


def _error(text: str, trace: Sequence[ThrownException], table: SubsystemTable) -> _Error:
    def clean(said: str) -> str:
        return re.sub(f"{table.noise}|{table.names}", " ", without_frames(_ends(said)), flags=re.MULTILINE)

    head = _ends(text.strip().partition("\n")[0])
    logger = re.search(table.logger, head[:_HEAD_CHARS])
    # What comes before the class in a line was written before the error, and names settings that are not its own.
    messages = [_ends(one.text[max(0, one.text.find(one.kind)) :]) for one in reversed(trace)][:_CALLS]
    messages += [] if parse_trace([head]) else [head[logger.end() if logger else 0 :] if trace else _ends(text)]
    words = clean("\n".join(line for line in text.split("\n") if not line.lstrip().startswith("at ")))
    cause = next((clean(one.text) for one in reversed(trace) if not one.is_bare), words)
    bare = trace[-1].kind if trace and trace[-1].is_bare else ""
    cause = re.split(table.before, cause)[-1].strip()
    trace = [] if re.search(table.passed_on, text) else trace
    calls = [call.replace(".lambda$", ".") for call in dict.fromkeys(trace_frames(trace))][:_CALLS]
    return _Error(
        trace=trace,
        calls=calls,
        logger="".join(logger.groups("")) if logger else "",
        messages=messages,
        cause=cause if bare in cause else f"{cause} {bare}",
        words=words,
        whole="\n".join((words, *calls)),
    )


def _ends(text: str) -> str:
    return text if len(text) <= 2 * _CHARS else f"{text[:_CHARS]}\n{text[-_CHARS:]}"


def _origin(error: _Error, table: SubsystemTable) -> tuple[Subsystem | None, tuple[str, ...], tuple[str, ...]]:
    """The part; sentences on whose error it is, with the looks; and one on what its class means."""
    parts = [part for part in table.parts if error.allows(part)]
    above, by_code = _by_calls(error, parts, table)
    deepest = [replace(one, frames=above) for one in error.trace[-1:] if above or not _is_plain(one.kind, table)]
    library, its_look = thrower_of(deepest, table.system)
    library = library if its_look and (above or not by_code) else ""
    found = _by_words(error, parts, table) or by_code or (None if library else _by_the_rest(error, parts, table))
    part, call = found or (None, "")
    texts = [one.text for one in reversed(error.trace)] or [error.cause]
    texts = [_SAYS_LITTLE.sub("", _ends(text)) for text in texts] if part else texts
    meant = tuple(filter(None, map(meaning_of, texts)))[:1]
    is_of_host = meant and (_OF_THE_HOST.search(error.cause) or re.search(table.surroundings, error.cause))
    if part and part.means and (not is_of_host or not call):
        return part, (part.look,), ()
    whose = [(library, its_look)] if library else []
    if part and not part.means:
        inner = takewhile(lambda one: one != call, error.calls if call in error.calls else ())
        is_caller = bool(library) or any(re.match(table.own, one) and not re.match(table.helpers, one) for one in inner)
        whose.insert(len(whose) if call else 0, (_whose(part, call, is_caller=is_caller), part.look))
    if is_of_host:
        return None, (*meant, *(who for who, _ in whose if who)), ()
    if part and not part.foreign and not meant and _is_own_bug(error, table):
        meant = (A_BUG,)
    if meant and not whose and (own := next((call for call in error.calls if re.match(table.own, call)), None)):
        meant = (meant[0].replace(THAT_METHOD, ".".join(own.split(".")[-2:])),)
    return part, tuple(said for each in whose for said in each if said), meant


def _is_own_bug(error: _Error, table: SubsystemTable) -> bool:
    """A null, or a failed check that has no words for a user."""
    for one in error.trace[-1:]:
        if re.search(r"NullPointerException|IllegalStateException(?:: null)?\s*$", one.text):
            return bool(re.match(table.own, next((call for call in one.frames if not _HELPER.match(call)), "")))
    return False


def _whose(part: Subsystem, call: str, *, is_caller: bool) -> str:
    if not part.name or not call:
        return part.name and f"It seems to be about {part.name}"
    where = call if part.foreign else ".".join(call.split(".")[-2:])
    return f"It {'was called by' if is_caller else 'comes from'} {part.name} ({where})"


def _by_words(error: _Error, parts: Sequence[Subsystem], table: SubsystemTable) -> tuple[Subsystem, str] | None:
    if table.spelled:
        own = [re.sub(table.own, "", call) for call in error.calls if re.match(table.own, call)]
        native = re.findall(r"\d+# +\w+::([\w:]+)", error.whole)
        code = " ".join((error.logger, *[*own, *native][: table.depth])).replace("_", " ")
        words = re.sub(r"(?m)^\s*\d+# .*", "", error.words)
        said = re.sub(r"(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", " ", f"{words} {code}").lower()
        return next(((part, "") for part in parts if re.search(rf"\b(?:{part.words})\b", said)), None)
    fits = (part for part in parts if re.search(part.words, error.words if part.outer else error.cause, re.MULTILINE))
    return next(((part, "") for part in fits), None)


def _by_calls(
    error: _Error, parts: Sequence[Subsystem], table: SubsystemTable
) -> tuple[tuple[str, ...], tuple[Subsystem, str] | None]:
    """The calls of other code that threw it, and the innermost call that is of a part, with that."""
    above: list[str] = []
    asked: set[str] = set()
    for call in error.calls:
        is_near = len(asked) < table.depth
        # What kind of trouble it is cannot be told by who called the library that has it.
        fit = [part for part in parts if part.outer or (is_near and not (above and part.means))]
        if part := _by_code(call, fit, table):
            return tuple(above), (part, call)
        if _HELPER.match(call) or re.match(table.helpers, call):
            continue
        if re.match(table.own, call):
            asked.add(call.rpartition(".")[0].partition("$")[0])
        elif is_foreign_call(call) and (part := next((part for part in fit if part.foreign), None)):
            return tuple(above), (part, call)
        elif not asked:
            above.append(call)
    return tuple(above), None


def _by_the_rest(error: _Error, parts: Sequence[Subsystem], table: SubsystemTable) -> tuple[Subsystem, str] | None:
    for name in (*(one.kind for one in error.trace[-1:]), error.logger):
        if part := _by_code(name, parts, table):
            return part, name
    weak = ((part, found[0]) for part in parts if (found := re.search(part.weak, error.whole, re.MULTILINE)))
    return next(((part, said if said in error.calls else "") for part, said in weak), None)


def _by_code(name: str, parts: Sequence[Subsystem], table: SubsystemTable) -> Subsystem | None:
    return None if re.match(table.others, name) else next((p for p in parts if re.search(p.code, name)), None)


def _is_plain(name: str, table: SubsystemTable) -> bool:
    return bool(re.match(table.helpers, name) or re.match(table.own, name))


def _setting(error: _Error, table: SubsystemTable) -> tuple[str, ...]:
    """Where the first setting is set that its messages name, from the deepest on."""
    names = (name for text in error.messages for name in re.findall(table.setting, text))
    for name in (name for name in names if not _HOST_OR_FILE.search(name)):
        if where := next((where for starts, where in table.settings.items() if re.match(starts, name)), None):
            return (f"It names `{name}`: begin with what it says of that. {where}",)
    return ()


def _port(text: str, table: SubsystemTable) -> Iterator[str]:
    ports = "|".join(map(str, table.ports)) or _NEVER
    named = re.finditer(rf"\b([\w.-]{{0,80}}\w)(?::|, ?port[:=] ?)({ports})\b", _ends(text))
    # `be_port:9060` is a field of something that is printed, and no address.
    if at := next((one for one in named if not re.search(r"[_.]port$|[a-z]Port$", one[1])), None):
        step = ", try the port from the caller, and read its log at that time"
        if re.search(r"(?i)\bread time(?:d )?out\b(?! ?[=:] ?\d+(?![\d.]))", _ends(text)):
            step = (
                ", and read its log at that time. The caller was connected, and its answer came too late. "
                "Is the server well, and the answer large? Then raise the caller's timeout"
            )
        status = command("bdops", table.system, "status", "-v")
        yield f"{at[1]}:{at[2]} is by default {table.ports[int(at[2])]}: see that server in `{status}`{step}"


def _notes(lists: Sequence[Sequence[Subsystem]], error: _Error, *, is_explained: bool = True) -> Iterator[str]:
    """Of each list the first that fits. What only leads to the error is `weak`, and left out once that is there."""
    for notes in lists:
        for note in filter(error.allows, notes):
            found = re.search(note.words, error.words) or (not is_explained and re.search(note.weak, error.words))
            if found or any(re.search(note.code, call) for call in error.calls):
                yield note.look.replace(r"\1", shorten_line(found[1])) if found and found.lastindex else note.look
                break
