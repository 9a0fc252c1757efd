"""Whatever happens to a cluster and its snapshots, no prune deletes the last restorable copy of a row."""

from __future__ import annotations

import json
import os
import random
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from itertools import count
from pathlib import Path

import pytest

from bdops.errors import OperationFailed, Refused
from bdops.snapshots.directory import FILE
from bdops.snapshots.pre_restore import pre_restore_reason
from tests.support.snapshot_records import OpaqueRepository, Shelf, TableRepository

SEEDS, STEPS = int(os.environ.get("BDOPS_TEST_SEEDS", "6")), 50


class Machine:
    """The model knows which rows each snapshot can restore, without asking bdops.

    A snapshot follows each loss before any write does: bdops compares amounts, and cannot see a loss that is refilled.
    """

    def __init__(self, path: Path, seed: int, kind: type[TableRepository]) -> None:
        self.shelf, self.random, self.numbers = Shelf(path, kind), random.Random(seed), count()
        self.tables: dict[str, tuple[str, list[int]]] = {}
        self.restorable: dict[str, set[int]] = {}
        self.must_stay: set[str] = set()
        self.released: set[int] = set()
        self.deleted = 0
        self.write()
        self.create()

    def step(self) -> None:
        weights: dict[Callable[[], object], float] = {
            self.write: 5, self.create: 7, self.prune: 6, self.wipe: 1, self.drain: 1, self.drop: 1, self.restore: 1,
            self.hold: 1, self.release: 1, self.rename: 1, self.damage: 1, self.damage_record: 0.5,
            self.remove_file: 1, self.damage_newest: 1, self.trickle: 1, self.restore_test: 1, self.jump: 2,
        }  # fmt: skip
        self.random.choices(list(weights), list(weights.values()))[0]()

    def any_intact(self) -> str:
        readable = {record.id for record in self.shelf.repository.records() if record.status != "unknown"}
        names = [name for name in self.restorable if name in readable]
        return self.random.choice(names[-3:] if self.random.random() < 0.6 else names) if names else self.create()

    def file(self, name: str) -> Path:
        return self.shelf.path / f"{name}.metadata"

    def write(self) -> None:
        _, rows = self.tables.setdefault(self.random.choice("abc"), (str(next(self.numbers)), []))
        rows += (next(self.numbers) for _ in range(self.random.randint(1, 20)))

    def create(self, **more: str) -> str:
        name = f"s{next(self.numbers):05}x"
        self.shelf.create(name, self.tables, **more)
        self.restorable[name] = {row for _, rows in self.tables.values() for row in rows}
        return name

    def wipe(self) -> None:
        self.tables = {name: (id, []) for name, (id, _) in self.tables.items()}
        self.create()

    def drain(self) -> None:
        """Lose a table over several snapshots, with a prune after each."""
        for _, rows in list(self.tables.values())[:1]:
            while rows:
                del rows[len(rows) * 2 // 3 :]
                self.create()
                self.prune(disturbed=False)

    def trickle(self) -> None:
        """Lose 3 % of a table between prunes, until the loss is complete."""
        _, rows = self.tables.setdefault("a", (str(next(self.numbers)), []))
        rows += (next(self.numbers) for _ in range(100))
        self.create()
        for _ in range(2):
            del rows[len(rows) * 97 // 100 :]
            self.create()
            self.prune(disturbed=False)
        self.wipe()

    def drop(self) -> None:
        self.tables.pop(self.random.choice("abc"), None)

    def restore(self) -> None:
        source = self.any_intact()
        self.must_stay.add(self.create(reason=pre_restore_reason(source)))
        self.tables = {name: (id, rows) for name, (id, rows) in json.loads(self.file(source).read_text()).items()}
        self.create()

    def hold(self) -> None:
        self.shelf.hold(name := self.any_intact(), "audit")
        self.must_stay.add(name)

    def release(self) -> None:
        self.shelf.hold(name := self.any_intact(), None)
        self.must_stay.discard(name)
        self.released |= self.restorable[name]

    def rename(self) -> None:
        """As HDFS does it: the snapshot gets the time of the rename."""
        old, new, files = self.any_intact(), f"r{next(self.numbers):05}x", self.shelf.repository.files
        record = files.existing(old)
        files.write(replace(record, id=new, taken_at=self.shelf.now, state={**record.state, FILE: f"{new}.metadata"}))
        self.file(old).rename(self.file(new))
        (self.shelf.path / f"{old}.json").unlink()
        self.restorable[new] = self.restorable.pop(old)
        self.must_stay = {new if name == old else name for name in self.must_stay}

    def spoil(self) -> str:
        del self.restorable[name := self.any_intact()]
        self.must_stay.discard(name)
        return name

    def damage(self) -> None:
        file = self.file(self.spoil())
        file.write_bytes(b"?" * file.stat().st_size)

    def damage_newest(self) -> None:
        """Damage that a prune meets before anything else has read the snapshot."""
        self.write()
        self.create()
        del self.restorable[name := self.create()]
        self.file(name).write_bytes(b"?" * self.file(name).stat().st_size)
        self.prune(disturbed=False)

    def remove_file(self) -> None:
        self.file(self.spoil()).unlink()

    def restore_test(self) -> None:
        """The file is as it was written, so only the test shows that it cannot be restored."""
        self.shelf.fail_restore_test(self.spoil())

    def damage_record(self) -> None:
        file = self.shelf.path / f"{(name := self.any_intact())}.json"
        text = file.read_text()
        later = text.replace('"bdops_backup": 1', '"bdops_backup": 2')
        file.write_text(self.random.choice([later, text[: self.random.randrange(len(text) - 2)]]))
        self.must_stay.add(name)

    def jump(self) -> None:
        self.shelf.now += timedelta(days=self.random.choice([1, 1, 8, 40, 365, -2, -365]))

    def prune(self, *, disturbed: bool = True) -> None:
        try:
            plan = self.shelf.plan(self.random.choice(["1h", "1d", "2d 2m", "1y"]), self.random.choice([1, 1, 2]))
        except Refused:
            self.verify()
            return
        if disturbed and self.random.random() < 0.3:
            self.random.choice([self.damage, self.remove_file, self.restore_test, self.hold])()
        rows, names = self.rows(), self.shelf.names()
        with suppress(OperationFailed):
            self.shelf.run(plan.proposal(str(self.shelf.path)).targets)
        left = self.shelf.names()
        self.deleted += len(names - left)
        self.restorable = {name: contents for name, contents in self.restorable.items() if name in left}
        assert self.must_stay <= left
        assert rows - self.released <= self.rows()

    def verify(self) -> None:
        files = self.shelf.repository.files
        for record in (record for record in files.records() if record.good):
            with suppress(OperationFailed), files.noting(record):
                files.verify(record)

    def rows(self) -> set[int]:
        return set().union(*self.restorable.values())


@pytest.mark.parametrize("seed", range(SEEDS))
def test_the_last_restorable_copy_is_never_deleted(seed: int, tmp_path: Path) -> None:
    machine = Machine(tmp_path, seed, OpaqueRepository if seed % 2 else TableRepository)
    for _ in range(STEPS):
        machine.step()
    machine.verify()
    for _ in range(4):
        machine.create()
    machine.prune(disturbed=False)
    assert machine.deleted
