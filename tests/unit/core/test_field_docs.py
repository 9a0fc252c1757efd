from enum import Enum
from pathlib import Path

from bdops.core.field_docs import field_docstrings


class Base:
    first: int
    """A docstring
    on two lines."""
    second: int
    """The base's text."""


class Derived(Base):
    undocumented: int
    second: int
    """The subclass's text."""


class Color(Enum):
    RED = 1
    """Warm."""


def test_fields_come_in_order_and_a_subclass_overrides_its_base():
    assert list(field_docstrings(Derived, package=__name__).items()) == [
        ("first", "A docstring on two lines."),
        ("second", "The subclass's text."),
    ]


def test_members_of_an_enum_are_fields():
    assert field_docstrings(Color, package=__name__) == {"RED": "Warm."}


def test_classes_of_other_packages_are_skipped():
    assert field_docstrings(Path) == {}
