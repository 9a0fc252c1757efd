"""Loads an untrusted playbook file into the frozen model, reporting every error with its file and line."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from itertools import pairwise
from pathlib import Path
from typing import Any

from bdops.core.playbook_step import Wait
from bdops.core.redaction import may_name_secret
from bdops.core.units import parse_duration, parse_size
from bdops.errors import ConfigError
from bdops.inventory.problems import Problems, position, raise_all, spelling_hint
from bdops.inventory.validation import validate_model
from bdops.playbooks import templates
from bdops.playbooks.file_format import ForEachDoc, ParameterDoc, PlaybookDoc, StepDoc, WaitDoc
from bdops.playbooks.model import (
    RESERVED,
    ForEach,
    Operation,
    Option,
    Parameter,
    Phase,
    Playbook,
    PlaybookStep,
)
from bdops.user_files.yaml_data import Key, origin_of, plain
from bdops.user_files.yaml_source import Dialect, parse_yaml, read_text

INVALID = "PLAYBOOK_INVALID"
MAX_BYTES = 256 * 1024
MAX_VALUES = 20_000
_STARTER = "Start with `version: 1`, `help:` and `steps:`. See `bdops docs playbooks`."
_PHASES: dict[Phase, str] = {"": "steps", "failure": "on_failure", "end": "finally"}


def load_playbook(path: Path, operations: Mapping[str, Operation]) -> Playbook:
    """Load and validate a playbook that may call the given `operations`.

    Raises ConfigError, or ConfigErrors for several problems (PLAYBOOK_INVALID).
    """
    errors: list[ConfigError] = []
    try:
        text = read_text(path, "the playbook", MAX_BYTES)
        root = parse_yaml(text, str(path), errors, Dialect(max_nodes=MAX_VALUES))
    except ConfigError as e:
        e.code = INVALID
        raise
    problems = Problems(root, str(path), INVALID)
    doc: PlaybookDoc | None = None
    if not isinstance(root, dict):
        problems.add((), "expected a mapping with version, help and steps", hint=_STARTER)
    else:
        doc = validate_model(PlaybookDoc, plain(root), problems)
    playbook = _Reader(root, str(path), operations, problems).playbook(path.stem, doc) if doc else None
    for error in errors:
        error.code = INVALID
    raise_all(sorted([*errors, *problems.errors()], key=position))
    assert playbook is not None
    return playbook


def read_summary(path: Path) -> str | None:
    """Return the first line of a playbook's help, or None, without validating the file."""
    try:
        root = parse_yaml(read_text(path, "the playbook", MAX_BYTES), str(path), [], Dialect(max_nodes=MAX_VALUES))
    except ConfigError:
        return None
    text = plain(root).get("help") if isinstance(root, dict) else None
    return text.strip().partition("\n")[0] if isinstance(text, str) else None


def parse_value(parameter: Parameter, value: Any) -> Any:
    """Parse a parameter's value from `-e` or YAML. Raises ValueError."""
    parsed = _PARSERS[parameter.type](value)
    if parameter.choices and parsed not in parameter.choices:
        raise ValueError(f"expected one of {', '.join(map(str, parameter.choices))}, found {str(parsed)[:60]!r}")
    return parsed


def _text(value: Any) -> str:
    text = str(value).lower() if isinstance(value, bool) else str(value)
    if len(text) > templates.MAX_TEMPLATE_CHARS or "\0" in text:
        raise ValueError(f"expected text of at most {templates.MAX_TEMPLATE_CHARS} characters")
    return text


def _bool(value: Any) -> bool:
    words = {"true": True, "yes": True, "false": False, "no": False}
    parsed = words.get(str(value).lower())
    if parsed is None:
        raise ValueError(f"expected true or false, found {str(value)[:60]!r}")
    return parsed


def _number(kind: Callable[[Any], Any], what: str) -> Callable[[Any], Any]:
    def parsed(value: Any) -> Any:
        try:
            if isinstance(value, bool) or len(str(value)) > 40:
                raise ValueError
            if not math.isfinite(number := kind(str(value))):
                raise ValueError
            return number
        except ValueError:
            raise ValueError(f"expected {what}, found {str(value)[:60]!r}") from None

    return parsed


def _checked_text(parse: Callable[[str], Any]) -> Callable[[Any], str]:
    """Return a parser that validates a value but keeps it as text, since the operations parse it themselves."""

    def parsed(value: Any) -> str:
        parse(text := _text(value))
        return text

    return parsed


_PARSERS: dict[str, Callable[[Any], Any]] = {
    "text": _text,
    "int": _number(int, "a whole number"),
    "number": _number(float, "a number"),
    "bool": _bool,
    "duration": _checked_text(parse_duration),
    "size": _checked_text(parse_size),
}


class _Reader:
    """Converts one validated file to the model, and checks its operations, options and template variables."""

    def __init__(self, root: Any, file: str, operations: Mapping[str, Operation], problems: Problems) -> None:
        self._root = root
        self._file = file
        self._operations = operations
        self._problems = problems
        self._known: set[str] = set()
        self._registered: set[str] = set()

    def playbook(self, name: str, doc: PlaybookDoc) -> Playbook:
        parameters = tuple(self._parameter(key, each) for key, each in doc.parameters.items())
        self._known = {*doc.parameters, "results", "cluster"}
        if not doc.steps:
            self._problems.add(("steps",), "expected at least one step", hint="Add a step, such as `- do: check`.")
        documents = {"": doc.steps, "failure": doc.on_failure, "end": doc.finally_}
        phases: dict[Phase, tuple[PlaybookStep, ...]] = {}
        for phase, section in _PHASES.items():
            steps = documents[phase]
            phases[phase] = tuple(self._step((section, number), step) for number, step in enumerate(steps))
        return Playbook(name=name, source=self._file, help=doc.help, parameters=parameters, phases=phases)

    def _parameter(self, name: str, doc: ParameterDoc) -> Parameter:
        path: tuple[Key, ...] = ("parameters", name)
        if name in RESERVED:
            self._problems.add(path, "this name is reserved in templates", hint="Choose another name.")
        if may_name_secret(name):
            hint = "Parameters are stored in the job's plan. Use a secret reference in the inventory instead."
            self._problems.add(path, "a playbook takes no secrets", hint=hint)
        try:
            bare = Parameter(name=name, type=doc.type, help=doc.help)
            choices = tuple(parse_value(bare, c) for c in doc.choices)
            parameter = Parameter(name=name, type=doc.type, help=doc.help, choices=choices)
            default = None if doc.default is None else parse_value(parameter, doc.default)
        except ValueError as e:
            self._problems.add(path, str(e))
            return bare
        return Parameter(name=name, type=doc.type, help=doc.help, choices=choices, default=default)

    def _step(self, path: tuple[Key, ...], doc: StepDoc) -> PlaybookStep:
        operation = self._operation(path, doc) if doc.do else None
        item = {"item"} if doc.for_each else set()
        each = self._for_each(path, doc.for_each) if doc.for_each else None
        for key, value in (("name", doc.name), ("approve", doc.approve), ("say", doc.say), ("archive", doc.archive)):
            self._templates((*path, key), value, item)
        if doc.when:
            self._names((*path, "when"), lambda: templates.names_in_condition(doc.when or ""), item)
        wait = self._wait(path, doc.wait_for, item) if doc.wait_for else None
        reads = operation is not None and operation.kind == "reads"
        if not reads and ("exit_codes" in doc.model_fields_set or doc.go_on):
            hint = "A change must succeed before the next step runs. Handle its failure in `on_failure`."
            self._problems.add(path, "exit_codes and go_on are for an operation that only reads, or exec", hint=hint)
        if doc.register_:
            if doc.register_ in self._registered:
                self._problems.add((*path, "register"), f"{doc.register_} is registered twice")
            self._registered.add(doc.register_)
        origin = origin_of(self._root, path)
        return PlaybookStep(
            name=doc.name or doc.do or doc.approve or ("wait" if doc.wait_for else "say" if doc.say else "archive"),
            where=str(origin or self._file),
            do=doc.do,
            given=plain(doc.with_),
            wait=wait,
            approve=doc.approve,
            say=doc.say,
            archive=doc.archive,
            when=doc.when,
            for_each=each,
            register=doc.register_,
            exit_codes=doc.exit_codes,
            go_on=doc.go_on,
            late=doc.plan_late,
        )

    def _for_each(self, path: tuple[Key, ...], doc: ForEachDoc) -> ForEach:
        over = "hosts" if doc.hosts else "instances" if doc.instances else "list"
        value = doc.list_ if over == "list" else getattr(doc, over)
        names = self._templates((*path, "for_each", over), value, set())
        if "results" in names:
            hint = "A job's steps are fixed before it starts. Use parameters here."
            self._problems.add((*path, "for_each"), "the items of a loop cannot depend on results", hint=hint)
        return ForEach(over=over, value=value)  # type: ignore[arg-type]

    def _wait(self, path: tuple[Key, ...], doc: WaitDoc, item: set[str]) -> Wait:
        self._templates((*path, "wait_for", "check"), doc.check, item)
        return Wait(
            selector=doc.check,
            codes=doc.codes,
            at_most=doc.at_most,
            at_least=doc.at_least,
            timeout_s=doc.timeout,
            interval_s=doc.interval,
        )

    def _operation(self, path: tuple[Key, ...], doc: StepDoc) -> Operation | None:
        operation = self._operations.get(doc.do or "")
        if operation is None:
            hint = spelling_hint(doc.do, self._operations, "operations")
            self._problems.add((*path, "do"), f"there is no operation {str(doc.do)[:60]!r}", hint=hint)
            return None
        item = {"item"} if doc.for_each else set()
        for key, value in doc.with_.items():
            at: tuple[Key, ...] = (*path, "with", key)
            option = operation.option(key)
            if option is None:
                hint = spelling_hint(key, (o.key for o in operation.options), "options")
                self._problems.add(at, f"`{operation.name}` has no such option", hint=hint)
            elif problem := _mismatch(option, value):
                self._problems.add(at, problem)
            else:
                self._templates(at, value, item)
        for option in operation.options:
            if option.required and option.key not in doc.with_:
                what = f"`{operation.name}` needs {option.key}: {option.help}"
                self._problems.add((*path, "do"), what, hint=f"Add `with: {{{option.key}: ...}}`.")
        words = [o for o in operation.options if o.flag is None]
        for before, after in pairwise(words):
            if after.key in doc.with_ and before.key not in doc.with_:
                self._problems.add((*path, "with", after.key), f"it comes after {before.key}, which is missing")
        return operation

    def _templates(self, path: tuple[Key, ...], value: Any, item: set[str]) -> frozenset[str]:
        return self._names(path, lambda: templates.names_in(value), item)

    def _names(self, path: tuple[Key, ...], find: Callable[[], frozenset[str]], item: set[str]) -> frozenset[str]:
        try:
            names = find()
        except ValueError as e:
            self._problems.add(path, str(e))
            return frozenset()
        for name in sorted(names - self._known - item):
            hint = spelling_hint(name, self._known | item, "names")
            self._problems.add(path, f"there is no {name}", hint=hint)
        return names


def _mismatch(option: Option, value: Any) -> str | None:
    """Describe a type error in an option's value. Return None if the value fits or is a template."""
    if isinstance(value, list) and option.many:
        problem = [each for each in value if isinstance(each, list | dict) or each is None]
        return "expected a list of words" if problem or not value else None
    if templates.is_template(value):
        return None
    if isinstance(value, list | dict) or value is None:
        return "expected a list of words" if option.many else "expected one value"
    fits = {"bool": isinstance(value, bool), "int": type(value) is int, "number": type(value) in (int, float)}
    words = {"bool": "true or false", "int": "a whole number", "number": "a number"}
    if not fits.get(option.type, True):
        return f"expected {words[option.type]}, found {str(value)[:60]!r}"
    return None
