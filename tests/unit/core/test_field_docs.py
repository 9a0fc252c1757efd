"""What a class's source says of its fields."""

from __future__ import annotations

from dataclasses import dataclass
from enum import IntEnum

from bdops.components.hdfs.settings import HdfsRules
from bdops.core.field_docs import field_docstrings
from bdops.errors import ExitCode


def test_the_string_below_a_field_is_its_docstring() -> None:
    said = field_docstrings(HdfsRules)
    assert said["blocks_share"] == "The part of its blocks that a DataNode must have again after its restart."
    assert "\n" not in "".join(said.values())


def test_base_fields_come_first_and_can_be_overridden() -> None:
    said = field_docstrings(HdfsRules)
    assert next(iter(said)) == "gate_timeout_s"
    assert "NameNode" in said["gate_timeout_s"]
    assert said["act_timeout_s"].startswith("For an act")


def test_members_of_an_enumeration_are_fields_too() -> None:
    assert set(field_docstrings(ExitCode)) == {code.name for code in ExitCode}


def test_a_library_class_has_no_field_docstrings() -> None:
    @dataclass
    class Local:
        here: int = 0
        """Told, but not in bdops."""

    class Code(IntEnum):
        ONE = 1

    assert field_docstrings(Local) == field_docstrings(Code) == {}
