"""Every fault of the lab's Hive is found by its checks, named by `why`, and gone after healing."""

from __future__ import annotations

from tests.conftest import Bdops
from tests.support.hive.lab.fault_cases import test_a_fault_is_found_and_named

__all__ = ["test_a_fault_is_found_and_named"]


def test_all_is_healed(optional_bdops: Bdops, eventually) -> None:
    eventually(lambda: optional_bdops("hive", "check", "--timeout", "30s").returncode == 0, 60)
