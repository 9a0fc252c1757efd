"""Validates the structure of an inventory, and reports errors in an operator's terms.

Pydantic finds the errors. This module adds their path, the expected value and a spelling suggestion. It then removes
the invalid values and validates the rest, so that one run reports every error.
"""

from __future__ import annotations

import dataclasses
import typing
from collections.abc import Mapping, Sequence
from functools import cache
from types import UnionType
from typing import Any, TypeVar

from pydantic import BaseModel, TypeAdapter, ValidationError

from bdops.core.model import SecretRef
from bdops.core.redaction import may_name_secret
from bdops.inventory.documents import ComponentDoc, FileDoc, InstanceDoc, RoleDoc
from bdops.inventory.problems import Problems, spelling_hint
from bdops.plugin.component import ComponentSettings
from bdops.user_files.yaml_data import Key, plain

D = TypeVar("D", bound=BaseModel)
_MAX_PASSES = 20
_SECRET_FORMS = "{file: PATH}, {env: NAME}, {keyring: SERVICE/USER} or {command: [PROGRAM, ARGUMENT, ...]}"
_EXPECTED = {
    "int_type": "a whole number", "int_parsing": "a whole number", "int_from_float": "a whole number",
    "int_parsing_size": "a smaller number", "float_type": "a number", "float_parsing": "a number",
    "string_type": "text (quote a number that is meant as text)", "bool_type": "true or false",
    "bool_parsing": "true or false", "tuple_type": "a list", "list_type": "a list", "set_type": "a list",
    "frozen_set_type": "a list", "dict_type": "a mapping (key: value)", "mapping_type": "a mapping (key: value)",
    "model_type": "a mapping (key: value)", "dataclass_type": "a mapping (key: value)", "none_required": "null",
    "string_too_short": "text that is not empty", "too_short": "at least one entry", "missing": "",
}  # fmt: skip


def checked_file(root: Any, problems: Problems) -> FileDoc | None:
    """Validate a document, reporting and dropping invalid parts. Return None if nothing usable remains."""
    if not isinstance(root, dict):
        actual = "nothing: the file is empty" if root is None else _kind(root)
        problems.add((), f"expected a mapping with version and clusters, found {actual}", hint=_STARTER)
        return None
    data = plain(root)
    version = data.get("version")
    if type(version) is int and version > 1:
        # Its keys may mean something else, so errors about them would mislead.
        problems.add(("version",), f"expected 1, found {version}", hint="this bdops reads version 1: upgrade bdops")
        return None
    if version is not None and (type(version) is not int or version != 1):
        problems.add(("version",), f"expected 1, found {_found(version, ())}", hint="this bdops reads version 1")
        data["version"] = 1
    return validate_model(FileDoc, data, problems)


def validate_model(model: type[D], data: dict[str, Any], problems: Problems) -> D | None:
    """Validate data against a model, reporting and dropping invalid parts. Return None if nothing usable remains."""
    for attempt in range(_MAX_PASSES):
        try:
            return model.model_validate(data)
        except ValidationError as e:
            for path in _report(e, (), model, data, problems, again=attempt > 0):
                if not _remove(data, path):
                    return None
    return None


_ANSIBLE_HINT = "If the file is Ansible's, run `bdops inventory import-ansible FILE`"
_STARTER = f"begin with `version: 1` and `clusters:`; inventory/three-hosts.yaml is an example. {_ANSIBLE_HINT}"


class SettingsReader:
    """Validates one component's settings, level by level and merged."""

    def __init__(self, settings: ComponentSettings) -> None:
        self.type: type = settings.type
        self._adapter: TypeAdapter[Any] = TypeAdapter(settings.type)
        self.names = frozenset(field.name for field in dataclasses.fields(settings.type))

    def level(
        self, data: Mapping[str, Any], path: Sequence[Key], section: type[BaseModel], problems: Problems
    ) -> dict[str, Any]:
        """Return one level's settings, reporting and dropping invalid ones.

        `section` is the level's model, whose fields also serve as spelling suggestions. Rules that involve several
        settings are left to `merged`, because another level may supply the others.
        """
        rest: dict[str, Any] = plain(data)
        known = self.names | set(section.model_fields)
        for attempt in range(_MAX_PASSES):
            try:
                value = self._adapter.validate_python(rest)
            except ValidationError as e:
                if all(_is_rule(error) for error in e.errors(include_url=False)):
                    return rest
                wrong = _report(e, path, self.type, rest, problems, known=known, again=attempt > 0)
            else:
                wrong = _bad_secrets(value, path, problems)
            if not wrong:
                return rest
            for at in wrong:
                _remove(rest, at)
        return rest

    def merged(self, data: Mapping[str, Any], path: Sequence[Key], owner: str, problems: Problems) -> Any | None:
        """Validate the merged settings of all levels. On errors, report them and return None."""
        try:
            return self._adapter.validate_python(data)
        except ValidationError as e:
            for error in e.errors(include_url=False):
                at = ".".join(str(part) for part in error["loc"])
                reason = str(error.get("ctx", {}).get("error", error["msg"]))
                problems.add_consequence(path, f"for {owner}: {f'{at}: ' if at else ''}{reason}")
            return None

    def merge(self, lower: Mapping[str, Any], upper: Mapping[str, Any]) -> dict[str, Any]:
        """Merge `upper` over `lower`. Nested settings merge by field, and all else, including secrets, is replaced."""
        return _merge(self.type, lower, upper)


def _merge(kind: Any, lower: Mapping[str, Any], upper: Mapping[str, Any]) -> dict[str, Any]:
    result = dict(lower)
    for key, value in upper.items():
        inner = _dataclass_in(_inside(kind, key))
        below = result.get(key)
        if inner and inner is not SecretRef and isinstance(value, dict) and isinstance(below, dict):
            result[key] = _merge(inner, below, value)
        else:
            result[key] = value
    return result


def _is_rule(error: Any) -> bool:
    """Return whether an error comes from a dataclass's own validation and not from one value's type."""
    return error["type"] in ("value_error", "assertion_error") and isinstance(error["input"], dict)


def _report(
    error: ValidationError,
    prefix: Sequence[Key],
    kind: Any,
    data: Any,
    problems: Problems,
    known: frozenset[str] | None = None,
    again: bool = False,
) -> list[tuple[Key, ...]]:
    """Add pydantic's errors to the problems, and return the paths to remove from `data` before continuing.

    `again` means that values were removed before, so an error around them is a consequence and is not reported.
    """
    add = problems.add_consequence if again else problems.add
    wrong = []
    by_path: dict[tuple[Key, ...], list[Any]] = {}
    for each in error.errors(include_url=False):
        if _is_rule(each) and not issubclass(kind, BaseModel):
            continue
        by_path.setdefault(_path_in(data, each["loc"], each["type"] == "missing"), []).append(each)
    for path, errors in by_path.items():
        message, hint = _describe(path, errors, kind, prefix, known)
        add((*prefix, *path), message, hint=hint)
        wrong.append(path[:-1] if errors[0]["type"] == "missing" else path)
    return wrong


def _describe(
    path: tuple[Key, ...], errors: list[Any], kind: Any, prefix: Sequence[Key], known: frozenset[str] | None
) -> tuple[str, str | None]:
    first = errors[0]
    name = str(path[-1]) if path else ""
    if first["type"] in ("extra_forbidden", "unexpected_keyword_argument"):
        names = known if known is not None and len(path) == 1 else _fields(_at(kind, path[:-1]))
        return "unknown field", spelling_hint(name, names, "known fields")
    if first["type"] == "missing":
        return "is required and is not there", _REQUIRED_HINTS.get(name)
    if first["type"] == "dataclass_type" and first["ctx"]["class_name"] == "SecretRef":
        # The value is a plain-text secret, so do not repeat it.
        return f"expected a reference to a secret, not the secret itself: {_SECRET_FORMS}", None
    if _is_rule(first):
        return str(first["ctx"]["error"]), None
    expected = " or ".join(dict.fromkeys(_expected(each) for each in errors))
    hint = None
    if first["type"] == "literal_error" and isinstance(first["input"], str):
        hint = spelling_hint(first["input"], _literals(_at(kind, path)), "known values")
        if hint.startswith("known values"):
            hint = None
    return f"expected {expected}, found {_found(first['input'], (*prefix, *path))}", hint


_REQUIRED_HINTS = {
    "version": "add `version: 1` at the top",
    "clusters": f"add `clusters:` with a cluster's name below it. {_ANSIBLE_HINT}",
    "hosts": "add `hosts:` with a range such as `node[1-3]: {}`",
    "until": "a mute ends: add `until: 2026-12-31`",
    "reason": "a mute says why: add `reason: ...`",
    "warning": "say both warning and critical; null stands for none",
    "critical": "say both warning and critical; null stands for none",
}


def _expected(error: Any) -> str:
    kind, ctx = error["type"], error.get("ctx", {})
    if kind == "literal_error":
        return str(ctx["expected"])
    if kind in ("value_error", "assertion_error"):
        return str(ctx.get("error", error["msg"])).removeprefix("expected ")
    if kind in ("greater_than_equal", "greater_than"):
        return f"a number of at least {ctx.get('ge', ctx.get('gt'))}"
    if kind in ("less_than_equal", "less_than"):
        return f"a number of at most {ctx.get('le', ctx.get('lt'))}"
    if kind in _EXPECTED:
        return _EXPECTED[kind]
    message: str = error["msg"]
    return message.removeprefix("Input should be ").removeprefix("Value should be ")


def _kind(value: Any) -> str:
    if value is None:
        return "nothing"
    if isinstance(value, dict):
        return "a mapping" if value else "an empty mapping"
    if isinstance(value, list | tuple):
        return "a list" if value else "an empty list"
    if isinstance(value, bool):
        return "true" if value else "false"
    return "text" if isinstance(value, str) else "a number"


def _found(value: Any, path: Sequence[Key]) -> str:
    if (
        isinstance(value, bool)
        or not isinstance(value, str | int | float)
        or any(may_name_secret(str(p)) for p in path)
    ):
        return _kind(value)
    text = repr(value)
    return text if len(text) <= 60 else f"{text[:57]}..."


def _path_in(data: Any, loc: Sequence[Key], missing: bool) -> tuple[Key, ...]:
    """Convert pydantic's location to a path in the data, without the parts that name a union member."""
    path: list[Key] = []
    for index, part in enumerate(loc):
        inside = (isinstance(data, dict) and part in data) or (
            isinstance(data, list) and isinstance(part, int) and part < len(data)
        )
        if inside:
            data = data[part]
            path.append(part)
        elif missing and index == len(loc) - 1:
            path.append(part)
    return tuple(path)


def _remove(data: Any, path: Sequence[Key]) -> bool:
    """Remove the value at `path`, or its whole list, whose other items would otherwise get wrong line numbers.

    Return False if `path` is the root.
    """
    parent, last = None, None
    for part in path:
        if isinstance(data, list):
            break
        parent, last = data, part
        data = data.get(part) if isinstance(data, dict) else None
    if isinstance(parent, dict):
        parent.pop(last, None)
    return bool(path)


def _bad_secrets(value: Any, path: Sequence[Key], problems: Problems) -> list[tuple[Key, ...]]:
    """Report secret references without exactly one source, and return their paths relative to the level."""
    wrong: list[tuple[Key, ...]] = []

    def visit(inner: Any, at: tuple[Key, ...]) -> None:
        if isinstance(inner, SecretRef):
            given = [f.name for f in dataclasses.fields(inner) if getattr(inner, f.name) not in (None, (), "")]
            if len(given) != 1:
                problems.add_consequence((*path, *at), f"expected exactly one of {_SECRET_FORMS}, found {len(given)}")
                wrong.append(at)
        elif dataclasses.is_dataclass(inner):
            for field in dataclasses.fields(inner):
                visit(getattr(inner, field.name), (*at, field.name))
        elif isinstance(inner, dict):
            for key, each in inner.items():
                visit(each, (*at, key))
        elif isinstance(inner, list | tuple):
            for index, each in enumerate(inner):
                visit(each, (*at, index))

    visit(value, ())
    return wrong


def bad_ssh_secrets(doc: Any, path: Sequence[Key], problems: Problems) -> None:
    """Apply the same rule to the password of an `ssh` section."""
    if doc.password is not None:
        _bad_secrets(doc.password, (*path, "password"), problems)


# Walking types for likely spellings -------------------------------------------------------------------------


def _at(kind: Any, path: Sequence[Key]) -> Any:
    for part in path:
        kind = _inside(kind, part)
    return kind


def _members(kind: Any) -> list[Any]:
    """Return a type's alternatives, without Annotated and None."""
    origin = typing.get_origin(kind)
    if origin is typing.Annotated:
        return _members(typing.get_args(kind)[0])
    if origin in (typing.Union, UnionType):
        return [inner for each in typing.get_args(kind) if each is not type(None) for inner in _members(each)]
    return [kind]


def _inside(kind: Any, part: Key) -> Any:
    for member in _members(kind):
        origin, args = typing.get_origin(member), typing.get_args(member)
        if isinstance(member, type) and issubclass(member, BaseModel) and part in _written(member):
            return _written(member)[str(part)].annotation
        if isinstance(member, type) and dataclasses.is_dataclass(member):
            hints = _hints(member)
            if part in hints:
                return hints[str(part)]
        if isinstance(origin, type) and issubclass(origin, Mapping) and len(args) == 2:
            return args[1]
        if origin in (list, tuple, set, frozenset) and args and isinstance(part, int):
            return args[0]
    return Any


def _written(model: type[BaseModel]) -> dict[str, Any]:
    """Return a model's fields by their names in the file."""
    return {field.alias or name: field for name, field in model.model_fields.items()}


@cache
def _hints(kind: type) -> dict[str, Any]:
    return typing.get_type_hints(kind)


def _dataclass_in(kind: Any) -> type | None:
    candidates = [m for m in _members(kind) if isinstance(m, type) and dataclasses.is_dataclass(m)]
    return candidates[0] if candidates else None


def _fields(kind: Any) -> set[str]:
    names: set[str] = set()
    for member in _members(kind):
        if isinstance(member, type) and issubclass(member, BaseModel):
            names |= set(_written(member))
        elif isinstance(member, type) and dataclasses.is_dataclass(member):
            names |= {field.name for field in dataclasses.fields(member)}
    return names


def _literals(kind: Any) -> tuple[Any, ...]:
    return tuple(v for m in _members(kind) for v in typing.get_args(m) if typing.get_origin(m) is typing.Literal)


SECTIONS: dict[str, type[BaseModel]] = {"component": ComponentDoc, "role": RoleDoc, "instance": InstanceDoc}
