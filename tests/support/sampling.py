"""What `make test` leaves out: slow tests, which CI runs, and thorough ones, which only `make test-all` runs."""

from __future__ import annotations

from collections.abc import Collection

import pytest
from hypothesis import settings

from bdops.lab.recipe import Recipe

SLOW = {
    "lab/versions": "starts a lab of older versions",
    "lab/test_canaries.py": "starts a lab with logins and TLS, and runs every command in every format",
    "lab/es/test_secure.py": "starts a lab with logins and TLS",
    "lab/kafka/test_secure.py": "starts a lab with logins and TLS",
    "lab/zk/test_kerberos.py": "starts a lab with a KDC",
    "lab/yarn": "starts a lab of its own",
    "lab/flink": "starts a lab of its own",
    "lab/hive": "starts a lab of its own",
    "lab/trino": "starts a lab of its own",
    "lab/test_lab.py": "starts and kills a dozen small labs",
    "lab/test_hosts.py": "makes keys of every kind, and waits for servers that do not answer",
    "lab/test_readme.py": "runs sixty commands that other tests run too",
    "lab/test_playbooks.py::test_a_host_is_patched": "restarts four systems",
    "lab/es/test_rebalance.py": "moves data, and moves them back",
    "lab/hdfs/test_decommission.py": "waits for blocks to be copied",
    "faults/kafka": "restarts and drains every broker under load; a drill starts a cluster",
    "faults/hdfs": "restarts every server under load",
    "faults/zk": "restores stop the whole ensemble",
    "faults/es/test_snapshots.py": "waits for snapshots and restores",
    "faults/es/test_snapshots_later.py": "waits for snapshots and restores",
    "faults/es/test_restore_placement.py": "waits for snapshots and restores",
    "faults/test_restart_command.py": "restarts servers in each test",
    "faults/test_jobs.py": "restarts a server in each test",
    "faults/test_playbooks.py": "makes and proves snapshots",
}
"""How the ids of slow tests begin, below tests/, and why. `make test-slow` runs them."""


def is_slow(item: pytest.Item) -> bool:
    """The retention tests belong to `make test` wherever they are, because CI never leaves that out."""
    return item.path.name != "test_retention.py" and item.nodeid.removeprefix("tests/").startswith(tuple(SLOW))


ALONE = (
    "lab/hive/test_acts.py",
    "lab/hive/test_faults.py",
    "lab/hive/test_multi_insert.py",
    "lab/hive/test_queues.py",
    "lab/hive/test_advice.py::test_a_bad_query_is_found",
    "lab/hive/test_advice.py::test_a_good_query",
    "lab/hive/test_advice.py::test_fix_",
)
"""Of the tests on an optional lab, those that CI runs. They come last, with the machine to themselves."""


def is_alone(item: pytest.Item) -> bool:
    return item.nodeid.removeprefix("tests/").startswith(ALONE)


USUAL = ("lab/zk/test_upgrade.py::test_a_wrong_version", "lab/zk/test_upgrade.py::test_one_command")
"""Of the tests on an optional lab, those that `make test` runs."""


def is_usual(item: pytest.Item) -> bool:
    return item.nodeid.removeprefix("tests/").startswith(USUAL)


def faults(recipe: Recipe, *, thorough: Collection[str]) -> list[object]:
    """The faults of a component as a test's parameters; those that take long are left out, but for a few."""
    unknown = set(thorough) - {f.name for f in recipe.faults}
    assert not unknown, unknown
    return [
        pytest.param(f, id=f.name, marks=[pytest.mark.thorough] if f.name in thorough else []) for f in recipe.faults
    ]


def some(*usual: str, thorough: Collection[str]) -> list[object]:
    """Words as a test's parameters, of which some are left out."""
    return [*usual, *(pytest.param(word, marks=pytest.mark.thorough) for word in thorough)]


def examples(most: int) -> int:
    """How many random examples a test tries: all of them with the profile of `make test-all`, else a quarter."""
    return most if settings.get_current_profile_name() == "thorough" else most // 4
