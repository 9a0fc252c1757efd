"""The lease script, run by a real shell in local directories that stand for the hosts."""

from __future__ import annotations

import subprocess
import threading
import time
from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.planned_work import PlannedWork
from bdops.core.model import Host, Ssh
from bdops.errors import StateUnknown, Unreachable
from bdops.jobs import lease
from bdops.jobs.lease import TTL_S, Held, Lease, LeaseHeld, LeaseLost, read_leases, require_free
from bdops.jobs.published_work import read_on_host
from bdops.plugin.job_marker import LeaseOwner
from bdops.transport.ssh.results import Completed
from tests.support import requirements

ANN = LeaseOwner(job="ann-1", command="kafka restart", by="ann@laptop (pid 1)")
BOB = LeaseOwner(job="bob-1", command="kafka drain", by="bob@laptop (pid 2)")


class Hosts:
    """Three hosts, of which those in `away` are unreachable."""

    def __init__(self, folder: Path) -> None:
        self.all = [Host(name=n, address=n, work_dir=str(folder / n / "work")) for n in ("node1", "node2", "node3")]
        for host in self.all:
            Path(host.work_dir).parent.mkdir()
        self.away: set[str] = set()

    def run(self, host: Host, argv: Sequence[str], *, timeout_s: float) -> Completed:
        if host.name in self.away:
            raise Unreachable(f"{host.name} does not answer")
        sent_at = time.monotonic()
        done = subprocess.run(argv, capture_output=True, text=True, timeout=60)
        return Completed(
            exit_status=done.returncode,
            stdout=done.stdout,
            stderr=done.stderr,
            truncated=False,
            sent_at=sent_at,
            answered_at=None,
        )

    def lease(self, owner: LeaseOwner) -> Lease:
        pool: Any = self
        return Lease(pool, "prod", self.all, owner)

    def let_time_pass(self) -> None:
        """Expire all leases. The first line of each file is its expiry."""
        for host in self.all:
            for file in Path(host.work_dir).glob("*.lease"):
                file.write_text("0\n" + file.read_text().partition("\n")[2])


@pytest.fixture
def hosts(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Hosts:
    """Use long timeouts, so that no lease expires or is renewed during a test on a busy machine."""
    requirements.program("flock")
    for name in ("TTL_S", "RENEW_EVERY_S"):
        monkeypatch.setattr(lease, name, 3600)
    return Hosts(tmp_path)


def test_one_job_at_a_time_has_a_cluster(hosts: Hosts) -> None:
    first, second = hosts.lease(ANN), hosts.lease(BOB)
    first.take()
    with pytest.raises(LeaseHeld, match="ann-1"):
        second.take()
    pool: Any = hosts
    with pytest.raises(LeaseHeld, match="ann@laptop"):
        require_free(pool, "prod", hosts.all)
    first.check()
    first.drop()
    require_free(pool, "prod", hosts.all)
    second.take()
    second.drop()
    assert not any(Path(h.work_dir).exists() for h in hosts.all), "nothing is left on the hosts"


def test_a_majority_of_the_hosts_gives_it_and_no_fewer(hosts: Hosts) -> None:
    hosts.away = {"node3"}
    first = hosts.lease(ANN)
    first.take()
    first.drop()
    hosts.away = {"node2", "node3"}
    with pytest.raises(StateUnknown, match="needs 2 of 3 hosts, and 1 granted it"):
        hosts.lease(ANN).take()


def test_a_job_retakes_its_own_lease_and_takes_an_expired_one(hosts: Hosts) -> None:
    killed, resumed, other = hosts.lease(ANN), hosts.lease(ANN), hosts.lease(BOB)
    killed.take()
    resumed.take()
    with pytest.raises(LeaseHeld):
        other.take()
    hosts.let_time_pass()
    other.take()
    pool: Any = hosts
    held = [h.owner for h in read_leases(pool, "prod", hosts.all) if isinstance(h, Held)]
    assert held == [BOB] * 3
    for each in (killed, resumed, other):
        each.drop()


def test_a_suspended_job_renews_the_lease_before_its_next_action(hosts: Hosts, monkeypatch: pytest.MonkeyPatch) -> None:
    assert lease.VALID_FOR_S + lease.CALL_TIMEOUT_S / 2 < TTL_S, "the owner gives up before others may take it"
    monkeypatch.setattr(lease, "VALID_FOR_S", 0.0)
    stopped, other = hosts.lease(ANN), hosts.lease(BOB)
    stopped.take()
    stopped.check()
    hosts.let_time_pass()
    other.take()
    with pytest.raises(LeaseLost, match="bob-1"):
        stopped.check()
    stopped.drop()
    other.check()
    other.drop()


def test_hosts_without_ssh_store_no_lease(hosts: Hosts) -> None:
    """Otherwise no job could run on a cluster whose hosts are mostly managed by others."""
    hosts.all[:2] = [replace(h, ssh=Ssh(none=True)) for h in hosts.all[:2]]
    hosts.away = {"node1", "node2"}
    first = hosts.lease(ANN)
    first.take()
    pool: Any = hosts
    with pytest.raises(LeaseHeld, match="ann@laptop"):
        require_free(pool, "prod", hosts.all)
    first.drop()
    # `bdops doctor` does not report hosts that have no SSH by design.
    assert read_leases(pool, "prod", hosts.all[:2]) == []
    with pytest.raises(StateUnknown, match="does not answer"):
        Lease(pool, "prod", hosts.all[:2], ANN).take()


WORK = PlannedWork(
    job=ANN.job,
    by=ANN.by,
    until=datetime(2027, 1, 1, tzinfo=UTC),
    cluster="prod",
    instances=frozenset({"prod/kafka/node1"}),
)


def test_the_work_is_published_at_once_and_ends_with_the_lease(hosts: Hosts) -> None:
    pool: Any = hosts
    ours = hosts.lease(ANN)
    ours.take()
    child = lease.InheritedLease(ours)
    child.set_work("child", WORK)
    child.publish()
    assert [read_on_host(pool, host, "prod", 10) for host in hosts.all] == [replace(ANN, work=(WORK,))] * 3
    # Earlier releases accept no other keys in the third line.
    assert Path(hosts.all[0].work_dir, "prod.lease").read_text().splitlines()[2] == ANN.dumped()
    hosts.let_time_pass()
    assert read_on_host(pool, hosts.all[0], "prod", 10) is None
    ours.drop()
    assert read_on_host(pool, hosts.all[0], "prod", 10) is None
    assert not Path(hosts.all[0].work_dir).exists()


def test_the_lease_of_an_earlier_release_has_no_work(hosts: Hosts) -> None:
    pool: Any = hosts
    owner = '{"job": "ann-1", "command": "kafka restart", "by": "ann@laptop (pid 1)"}'
    assert lease.call(pool, hosts.all[0], "prod", "take", token="ann-1", owner=owner) == "taken"
    assert read_on_host(pool, hosts.all[0], "prod", 10) == ANN


def test_the_lease_returns_to_hosts_that_lost_it_in_a_reboot(hosts: Hosts, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(lease, "VALID_FOR_S", 0)
    ours = hosts.lease(ANN)
    ours.take()
    hosts.away = {host.name for host in hosts.all}
    ours.set_work(ANN.job, WORK)
    ours.publish()
    for host in hosts.all:
        Path(host.work_dir, "prod.lease").unlink()
    hosts.away = set()
    ours.check()
    with pytest.raises(LeaseHeld):
        hosts.lease(BOB).take()
    ours.drop()


class Post:
    """One system's job marker, which may be unreachable."""

    def __init__(self, *, away: bool = False) -> None:
        self.away = away
        self.owner: LeaseOwner | None = None

    def post(self, owner: LeaseOwner, *, must: bool) -> LeaseOwner | None:
        if self.away:
            raise Unreachable("nobody answers")
        self.owner = self.owner or owner
        return None if self.owner == owner else self.owner

    def holder(self) -> LeaseOwner | None:
        return self.owner

    def clear(self) -> None:
        self.owner = None


def test_without_ssh_a_majority_of_markers_grants_the_lease(hosts: Hosts) -> None:
    """One system may be down, and a playbook can still snapshot the others."""

    def lease_of(owner: LeaseOwner, markers: Sequence[Post], systems: int) -> Lease:
        closed = [replace(host, ssh=Ssh(none=True)) for host in hosts.all]
        pool: Any = hosts
        hosts.away = {host.name for host in closed}
        return Lease(pool, "prod", closed, owner, markers, systems=systems)

    markers = [Post(), Post(), Post(away=True)]
    ours = lease_of(ANN, markers, 3)
    ours.take()
    with pytest.raises(LeaseHeld, match="ann-1"):
        lease_of(BOB, markers, 3).take()
    ours.drop()
    with pytest.raises(StateUnknown, match="nobody answers"):
        lease_of(ANN, [Post(), Post(away=True)], 2).take()
    with pytest.raises(StateUnknown):
        lease_of(ANN, [Post()], 2).take()  # the other one has no board


class Slow(Post):
    """A job marker that is slow to renew."""

    def __init__(self) -> None:
        super().__init__()
        self.renewing, self.go_on = threading.Event(), threading.Event()

    def post(self, owner: LeaseOwner, *, must: bool) -> LeaseOwner | None:
        if self.owner:
            self.renewing.set()
            self.go_on.wait(10)
        return super().post(owner, must=must)


def test_a_renewal_that_is_under_way_does_not_outlive_the_lease(hosts: Hosts, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(lease, "RENEW_EVERY_S", 0.01)
    monkeypatch.setattr(lease, "CALL_TIMEOUT_S", 0.3)
    pool: Any = hosts
    board = Slow()
    ours = Lease(pool, "prod", [replace(h, ssh=Ssh(none=True)) for h in hosts.all], ANN, [board], systems=1)
    hosts.away = {host.name for host in hosts.all}
    ours.take()
    assert board.renewing.wait(10)
    threading.Timer(0.5, board.go_on.set).start()
    ours.drop()
    assert ours._thread
    ours._thread.join(10)
    assert board.holder() is None


def test_a_host_that_is_late_with_a_renewal_does_not_give_the_lease_again(
    hosts: Hosts, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A command that timed out may still run on the host, after the one that releases the lease."""
    late: list[tuple[Host, Sequence[str]]] = []
    run = hosts.run

    def without_an_answer(host: Host, argv: Sequence[str], *, timeout_s: float) -> Completed:
        late.append((host, argv))
        raise Unreachable("too late")

    monkeypatch.setattr(lease, "VALID_FOR_S", 0.0)
    ours = hosts.lease(ANN)
    ours.take()
    monkeypatch.setattr(hosts, "run", without_an_answer)
    with pytest.raises(LeaseLost):
        ours.check()
    monkeypatch.setattr(hosts, "run", run)
    ours.drop()
    for host, argv in late:
        run(host, argv, timeout_s=10)
    pool: Any = hosts
    assert read_leases(pool, "prod", hosts.all) == []
