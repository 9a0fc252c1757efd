"""What a test needs of the machine: a continuous integration must have all of it, elsewhere the test is left out."""

from __future__ import annotations

import os
import shutil
from typing import NoReturn

import pytest

from bdops.lab import kdc


def program(name: str) -> str:
    """The path of a program."""
    path = shutil.which(name)
    return path or missing(f"no {name} here")


def root(what: str) -> None:
    """To be root, for something that takes it."""
    if os.getuid() != 0:
        missing(f"{what} takes root")


def realm() -> None:
    """The programs of a KDC."""
    if lacks := kdc.missing():
        missing(f"no {', '.join(lacks)} here")


def missing(why: str) -> NoReturn:
    if os.environ.get("CI"):
        pytest.fail(why, pytrace=False)
    pytest.skip(why)
