"""What the lab's job has committed, read from its own file and not from Flink: see Counting.java."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass
from itertools import groupby
from pathlib import Path
from typing import Any

from bdops.components.flink.lab import servers as flink
from bdops.lab.lab import Lab


@dataclass(frozen=True)
class Commit:
    job: str
    count: int
    lost: int
    doubled: int
    born: int


def commits(folder: Path) -> list[Commit]:
    whole = (folder / "tally").read_text().split("\n")[:-1]
    return [Commit(job, *map(int, numbers)) for job, *numbers in map(str.split, whole)]


def counting(lab: Lab, *, jobs: int = 1) -> AbstractContextManager[None]:
    """As `counting_in`, of the lab's own job."""
    return counting_in(lab, flink.shared(lab, flink.JOB), lambda: flink.live_jobs(lab), jobs=jobs)


@contextmanager
def counting_in(
    lab: Lab, folder: Path, live: Callable[[], Sequence[Mapping[str, Any]]], *, jobs: int
) -> Iterator[None]:
    """Meanwhile the count goes on with the same state, in so many jobs one after the other: none lost, none doubled."""
    first = len(commits(folder)) - 1
    yield
    last = len(commits(folder))
    lab.wait("one more commit", lambda: len(commits(folder)) > last, 120)
    seen = commits(folder)[first:]
    counts = [commit.count for commit in seen]
    assert {(commit.lost, commit.doubled) for commit in seen} == {(0, 0)}
    assert len({commit.born for commit in seen}) == 1, "a job began without its state"
    assert counts == sorted(counts), "a job went back behind what was committed"
    assert counts[-1] > counts[0]
    assert len([job for job, _ in groupby(commit.job for commit in seen)]) == jobs
    assert [job["jid"] for job in live()] == [seen[-1].job]
