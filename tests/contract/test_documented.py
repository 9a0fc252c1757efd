"""Every option, code and key is documented."""

from __future__ import annotations

import dataclasses
import inspect
import re
import typing
from collections.abc import Iterator, Mapping
from functools import cache
from pathlib import Path
from types import UnionType
from typing import Any

import pytest
from pydantic import BaseModel

import bdops
from bdops.commands.operations import operations
from bdops.inventory import documents
from bdops.inventory.documents import FileDoc
from bdops.playbooks.file_format import PlaybookDoc
from bdops.playbooks.schema import playbook_schema
from bdops.registry import COMPONENTS, component, settings
from tests.support.command_tree import leaf_commands

SOURCE = Path(bdops.__file__).parent
DOCS = SOURCE.parent / "docs"
CODE = re.compile(r'(?:\b(?:default_)?code(?:: str)? ?= ?|\bCheck\(\s*)"([A-Z][A-Z0-9_]+)"')


@cache
def page(pattern: str) -> str:
    return "".join(file.read_text() for file in sorted(DOCS.glob(pattern)))


@pytest.mark.parametrize(("path", "command"), leaf_commands().items(), ids=list(leaf_commands()))
def test_a_command_and_its_parameters_have_help(path: str, command: Any) -> None:
    about, _, example = inspect.cleandoc(command.help or "").partition("Example:")
    assert len(about.strip()) > 15, "what is it for?"
    assert example.strip().startswith("bdops "), "an example?"
    for param in command.params:
        if not getattr(param, "hidden", False):
            assert len((getattr(param, "help", None) or "").strip()) > 5, f"{param.name}: what does it do?"


@pytest.mark.parametrize(("path", "command"), leaf_commands().items(), ids=list(leaf_commands()))
def test_every_option_of_a_command_is_on_its_page(path: str, command: Any) -> None:
    _, _, rest = page("commands*.md").partition(f"\n### {path}\n")
    section = rest.partition("\n### ")[0]
    everywhere = page("commands.md").partition("\n### ")[0]
    for param in command.params:
        if param.param_type_name == "option" and not getattr(param, "hidden", False):
            for name in (*param.opts, *param.secondary_opts):
                assert re.search(rf"[`, ]{re.escape(name)}[`, ]", section + everywhere), name


def written_codes() -> Iterator[tuple[str, str]]:
    """Yield the codes in the source by text search, independently of the generator, which parses it."""
    for file in sorted(SOURCE.rglob("*.py")):
        if file.name.endswith("_pb2.py"):
            continue
        for match in CODE.finditer(file.read_text()):
            yield match[1], str(file.relative_to(SOURCE))


def test_every_code_of_an_error_or_check_is_on_a_page() -> None:
    documented = set(re.findall(r"^\| ([A-Z][A-Z0-9_]+) \|", page("errors.md"), re.MULTILINE))
    documented |= set(re.findall(r"^### ([A-Z][A-Z0-9_]+)$", page("checks*.md"), re.MULTILINE))
    codes = dict(written_codes())
    assert len(codes) > 200
    assert {code: file for code, file in codes.items() if code not in documented} == {}


def test_every_rule_of_a_gate_is_on_a_page() -> None:
    for name in COMPONENTS:
        for rule, meaning in component(name).gate_rules.items():
            assert f"| {rule} | {meaning}" in page("errors.md").replace("\\|", "|")


def members(kind: Any) -> Iterator[type]:
    """Yield the classes in a type, such as HostDoc in `Annotated[dict[str, HostDoc] | None, ...]`."""
    if typing.get_origin(kind) is typing.Annotated:
        yield from members(typing.get_args(kind)[0])
    elif typing.get_origin(kind) in (typing.Union, UnionType, Mapping, dict, list, tuple):
        for each in typing.get_args(kind):
            yield from members(each)
    elif isinstance(kind, type):
        yield kind


def keys(kind: Any, seen: set[type]) -> Iterator[str]:
    """Yield the keys of a model or settings class, at all levels."""
    for member in members(kind):
        if member in seen:
            continue
        seen.add(member)
        if issubclass(member, BaseModel):
            for name, model_field in member.model_fields.items():
                yield model_field.alias or name
                yield from keys(model_field.annotation, seen)
        elif dataclasses.is_dataclass(member) and member is not documents.Amount:
            for name, hint in typing.get_type_hints(member).items():
                if name in {f.name for f in dataclasses.fields(member)}:
                    yield name
                    yield from keys(hint, seen)


@pytest.mark.parametrize("name", ["", *COMPONENTS])
def test_every_key_of_an_inventory_is_in_the_reference(name: str) -> None:
    reference = page("inventory.md").partition("\n## Reference\n")[2]
    wanted = list(keys(settings(name).type if name else FileDoc, set()))
    assert wanted
    row = r"^\| `(?:[a-zA-Z_]+\.)*{}` \| .+ \| .* \| .* \| \S.{{9,}} \|$"
    assert [key for key in wanted if not re.search(row.format(key), reference, re.MULTILINE)] == []


def test_every_key_of_a_playbook_is_on_its_page_and_in_its_schema() -> None:
    text = page("playbooks.md")
    wanted = set(keys(PlaybookDoc, set()))
    assert {"for_each", "at_least", "choices"} <= wanted
    assert [key for key in wanted if not re.search(rf"`{key}`|\| {key}\b|, {key} \||\b{key}:", text)] == []
    schema = playbook_schema(operations())
    for where, definition in {"": schema, **schema["$defs"]}.items():
        for key, schema_property in definition["properties"].items():
            assert schema_property.get("description"), f"{where}.{key}: what is it for?"


def test_every_operation_of_a_playbook_and_its_keys_are_on_its_page() -> None:
    for operation in operations().values():
        (row,) = re.findall(rf"^\| `{operation.name}`(?: \(reads\))? \| (.*) \|$", page("playbooks.md"), re.MULTILINE)
        assert {o.key for o in operation.options} == set(re.findall(r"\w+", row))
