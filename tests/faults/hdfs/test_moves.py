"""Blocks move on real DataNodes with small disks: under load, interrupted, killed, and with a host that dies."""

from __future__ import annotations

import json
import os
import signal
import subprocess
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from bdops.components.hdfs.client.connect import live_blocks, nameservice
from bdops.components.hdfs.client.disk_balancer import open_disk_balancer
from bdops.components.hdfs.lab import config, web
from bdops.components.hdfs.lab import servers as hdfs
from bdops.components.hdfs.operations.decommission.hosts_files import configuration
from bdops.components.hdfs.operations.decommission.streams import KEYS
from bdops.components.hdfs.operations.disks.moves import plan_moves
from bdops.components.hdfs.operations.rebalance.balancer import MAIN, balancer_command
from bdops.components.hdfs.operations.rebalance.imbalance import LOCK, BalanceGoal, measure_imbalance
from bdops.core.model import Instance
from bdops.lab import processes, volumes
from bdops.lab.lab import Lab
from bdops.lab.supervision import SSHD
from tests.conftest import Bdops
from tests.support import job_control, requirements
from tests.support.hdfs import disks
from tests.support.hdfs.jobs import assert_nothing_is_left, compiled_clients, observed
from tests.support.hdfs.open_files import being_written
from tests.support.labs import against, own_lab

# Thorough: a lab of its own, and minutes of copying at a low bandwidth.
pytestmark = [pytest.mark.thorough, pytest.mark.timeout(3600)]
Eventually = Callable[..., Any]
FIVE = BalanceGoal(threshold=5)
USUAL = 100 << 20
REBALANCE = ("hdfs", "rebalance", "--threshold", "5%", "--yes", "--bandwidth")
DECOMMISSION = ("hdfs", "decommission", "node4", "--yes", "--streams", "8")


@pytest.fixture(scope="module")
def small(home: Path, new_state_dir: Callable[[], Path]) -> Iterator[Lab]:
    """Start a separate lab, or use BDOPS_TEST_LAB and delete all its files."""
    if not volumes.is_possible():
        requirements.missing("only root can mount")
    with ExitStack() as stack:
        if name := os.environ.get("BDOPS_TEST_LAB"):
            lab = Lab.open(name)
        else:
            lab = stack.enter_context(own_lab("even", ["hdfs"], ["hdfs"], home=home, state_dir=new_state_dir()))
        disks.make_small(lab)
        yield lab


@pytest.fixture
def run(small: Lab, home: Path) -> Iterator[Bdops]:
    bdops: Bdops = partial(against, small, home=home, timeout_s=900)
    yield bdops
    job_control.abort_open(small, bdops)


@pytest.fixture(scope="module")
def clients(small: Lab, tmp_path_factory: pytest.TempPathFactory) -> list[str]:
    return compiled_clients(small, tmp_path_factory.mktemp("observer"))


def succeeds(run: Bdops, *words: str) -> str:
    done = run(*words)
    assert done.returncode == 0, done.stdout + done.stderr
    return str(done.stdout + done.stderr)


def server(lab: Lab, host: str, role: str) -> Instance:
    return next(i for i in lab.deployment("hdfs").instances if i.host.name == host and role in i.roles)


def balancers(lab: Lab) -> list[processes.Process]:
    """The balancers that run with this lab's files."""
    running = []
    for entry in Path("/proc").glob("[0-9]*"):
        try:
            words = (entry / "cmdline").read_text().split("\0")
        except (OSError, UnicodeDecodeError):
            continue
        if MAIN in words and words[0].endswith("java") and any(str(lab.folder) in word for word in words):
            running += filter(None, [processes.process(int(entry.name))])
    return running


def is_locked(lab: Lab) -> bool:
    with nameservice(lab.deployment("hdfs"), timeout_s=20) as client:
        return client.on_active(lambda n: n.is_open(LOCK))


def entries(lab: Lab) -> set[str]:
    return {hdfs.exclude_file(lab, host).read_text() for host in hdfs.NAMENODES.values()}


def assert_clean(lab: Lab, hosts: tuple[str, ...] = hdfs.DATANODES) -> None:
    """Assert that the servers report no balancer and no overridden setting."""
    assert balancers(lab) == []
    lab.wait("the usual bandwidth", lambda: {disks.bandwidth(lab, host) for host in hosts} == {USUAL}, 30)
    for host in hdfs.NAMENODES.values():
        assert KEYS[0] not in disks.site(lab, host).read_text()
        assert configuration(server(lab, host, "namenode"))[KEYS[0]] == "2"
    assert not job_control.newest_state(lab).active_overrides


def assert_whole(lab: Lab, files: Mapping[str, bytes]) -> None:
    for path, data in files.items():
        assert web.read_at(lab, "node1", path) == data


def assert_nothing_lost(what: str, report: job_control.Observed) -> None:
    print(f"{what}: {json.dumps(report)}")
    assert (report["violations"], report["most_missing"]) == ([], 0)
    assert min(report["writes"], report["reads"], report["records"]) > 10


@contextmanager
def dead(lab: Lab, host: str) -> Iterator[None]:
    """Simulate a power loss: kill the host's servers, sshd and balancer."""
    sshd = processes.from_pid_file(lab.host(host).sshd_pid_file, lab.host(host).sshd_config)
    assert sshd is not None
    sessions = processes.descendants(sshd.pid)
    lab.supervisor(host).stop(SSHD)
    for process in (*sessions, *balancers(lab)):
        processes.send_signal(process, signal.SIGKILL)
    for role in hdfs.roles_of(host):
        lab.kill(role, host)
    try:
        yield
    finally:
        lab.supervisor(host).start(SSHD)
        for role in hdfs.roles_of(host):
            lab.start(role, host)
        lab.wait(f"{host} to be back", lambda: host in disks.live(lab), 180)


# The balancer


def test_a_rebalance_under_load_loses_nothing(small: Lab, run: Bdops, clients: list[str]) -> None:
    files = disks.make_uneven(small, 8)
    with observed(small, clients) as report:
        output = succeeds(run, *REBALANCE, "auto", "--target", "node4", "-v")
    assert_nothing_lost("hdfs rebalance", report)
    assert "temporarily set datanodes balancer bandwidth" in output
    assert_clean(small)
    assert_nothing_is_left(small)
    assert_whole(small, files)


def test_a_window_and_an_interrupt_pause_it_and_leave_nothing(
    small: Lab, run: Bdops, home: Path, eventually: Eventually
) -> None:
    # After a start or a higher bandwidth, a DataNode's throttler lets 50 MB pass at any bandwidth.
    disks.make_uneven(small, 24)
    paused = run(*REBALANCE, "100KiB/s", "--within", "15s")
    assert (paused.returncode, "end of the window" in paused.stderr) == (7, True), paused.stderr
    assert_clean(small)
    disks.make_uneven(small, 20)
    job = job_control.started(small, home, "jobs", "resume")
    eventually(lambda: is_locked(small), 180)
    small.stop("datanode", "node2")
    small.start("datanode", "node2")
    eventually(lambda: disks.bandwidth(small, "node2") == 100 << 10, 180)
    job.send_signal(signal.SIGINT)
    _, err = job.communicate(timeout=120)
    assert job.returncode == 7, err
    assert_clean(small)
    assert not is_locked(small)
    succeeds(run, "jobs", "abort")
    succeeds(run, *REBALANCE, "20MB/s")
    assert measure_imbalance(disks.state(small), FIVE).beyond == ()
    assert "nothing to do" in succeeds(run, *REBALANCE, "20MB/s")


def test_the_hours_of_a_window_hold(small: Lab, run: Bdops) -> None:
    def hours(begin_min: int, end_min: int) -> tuple[str, str]:
        now = datetime.now(UTC).astimezone()
        return "--between", "-".join(f"{now + timedelta(minutes=n):%H:%M}" for n in (begin_min, end_min))

    # This is more than the 50 MB that the throttler lets pass after a higher bandwidth.
    disks.make_uneven(small, 24)
    closed = run(*REBALANCE, "10KiB/s", *hours(60, 120))
    assert (closed.returncode, "outside the window" in closed.stderr) == (5, True), closed.stderr
    paused = run(*REBALANCE, "10KiB/s", *hours(-5, 2))
    assert (paused.returncode, "paused at the end of the window" in paused.stderr) == (7, True), paused.stderr
    assert_clean(small)


def test_auto_halves_the_bandwidth_when_blocks_begin_to_lack_copies(
    small: Lab, run: Bdops, home: Path, eventually: Eventually
) -> None:
    """The balancer waits for its lock meanwhile: at that bandwidth it would be done before the second look."""
    disks.make_uneven(small, 8)
    web.make_directory(small, LOCK.rpartition("/")[0])
    asked = (*REBALANCE, "auto", "--accept-risk", "HDFS_BALANCE_FOREIGN")
    with being_written(small, LOCK), job_control.running(small, home, *asked) as (job, await_event):
        await_event("borrowed", key="balancer bandwidth")
        web.write(small, "/lacking", b"x", replication=9)
        eventually(lambda: disks.bandwidth(small, "node2") == USUAL // 2, 100)
        job.send_signal(signal.SIGINT)
        _, err = job.communicate(timeout=120)
    assert (job.returncode, "the bandwidth is halved to 50" in err) == (7, True), err
    assert_clean(small)


def test_a_foreign_balancer_is_refused_and_its_lock_is_waited_out_after_a_crash(
    small: Lab, run: Bdops, eventually: Eventually
) -> None:
    disks.make_uneven(small, 8)
    # It leaves out the small blocks, and never gives up.
    by_hand = balancer_command(
        str(hdfs.program_file(small, "node1")), config.USER, disks.state(small), FIVE, small_blocks=False
    )
    with subprocess.Popen(
        (*by_hand, "-idleiterations", "-1"), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
    ) as theirs:
        try:
            eventually(lambda: is_locked(small), 120)
            refused = run(*REBALANCE, "20MB/s")
        finally:
            theirs.kill()
    assert (refused.returncode, "HDFS_BALANCE_FOREIGN" in refused.stderr) == (5, True), refused.stderr
    assert is_locked(small)
    succeeds(run, *REBALANCE, "20MB/s", "--accept-risk", "HDFS_BALANCE_FOREIGN")
    assert measure_imbalance(disks.state(small), FIVE).beyond == ()
    assert_clean(small)


def test_the_balancer_moves_to_another_host_when_its_host_dies(small: Lab, home: Path, eventually: Eventually) -> None:
    files = disks.make_uneven(small, 8)
    with job_control.running(small, home, *REBALANCE, "1MiB/s") as (job, await_event):
        await_event("borrowed", object="balancer")
        host = job_control.events_of(small, "borrowed")[-1]["value"].split()[0]
        eventually(lambda: is_locked(small), 120)
        with dead(small, host):
            _, err = job.communicate(timeout=600)
            assert job.returncode == 0, err
            assert_clean(small, tuple(h for h in hdfs.DATANODES if h != host))
    assert_clean(small)
    assert_whole(small, files)
    against(small, "doctor", "--fix", "--yes", home=home)  # the folder of the run on the host that was dead


@pytest.mark.parametrize(("when", "number"), job_control.moments(15, 2))
def test_a_rebalance_that_is_killed_leaves_nothing(small: Lab, run: Bdops, home: Path, when: str, number: int) -> None:
    """It is resumed when it was killed before an event, and aborted when after one."""
    if measure_imbalance(disks.state(small), FIVE).to_move_bytes < 5 << 20:
        disks.make_uneven(small, 6)
    job_control.killed(small, home, when, number, *REBALANCE, "20MB/s")
    if not job_control.newest_state(small).is_over:
        succeeds(run, "jobs", "resume" if when == "before" else "abort")
    assert when == "after" or measure_imbalance(disks.state(small), FIVE).beyond == ()
    assert_clean(small)
    assert_nothing_is_left(small)


# DataNodes that leave


def single_copy_on(lab: Lab, host: str, path: str, megabytes: int = 16) -> dict[str, bytes]:
    """Write a single-replica file that has a block on the host."""
    while True:
        data = os.urandom(megabytes << 20)
        web.write(lab, path, data, replication=1)
        with live_blocks(lab.deployment("hdfs"), path, timeout_s=20) as blocks:
            if any(b.locations == (f"{lab.host(host).address}:9866",) for b in blocks):
                return {path: data}


def test_a_datanode_is_drained_under_load_stopped_and_brought_back(
    small: Lab, run: Bdops, home: Path, clients: list[str]
) -> None:
    disks.empty(small)
    files = single_copy_on(small, "node4", "/single", 4)
    assert run("hdfs", "can-stop", "node4").returncode == 2
    with ExitStack() as stack:
        with observed(small, clients) as report:
            job, await_event = stack.enter_context(job_control.running(small, home, *DECOMMISSION, "--stop"))
            await_event("act_announced", 600, act="empty")
        # The clients' log may have been open there till now.
        _, err = job.communicate(timeout=300)
    assert job.returncode == 0, err
    assert_nothing_lost("hdfs decommission --stop", report)
    assert small.pid("datanode", "node4") is None
    assert entries(small) == {f"{small.host('node4').address}:9866\n"}
    assert_whole(small, files)
    succeeds(run, "jobs", "undo", job_control.job_folders(small)[0].name, "--yes")
    assert (entries(small), disks.live(small)["node4"].admin_state) == ({""}, "normal")
    assert_clean(small)


def test_lowered_replication_factors_are_restored(small: Lab, run: Bdops, home: Path) -> None:
    def wanted() -> dict[str, int]:
        with live_blocks(small.deployment("hdfs"), "/", timeout_s=20) as blocks:
            return {b.file: b.wanted for b in blocks}

    disks.empty(small)
    before = {"/everywhere": 4, "/two": 2}
    for path, copies in before.items():
        web.write(small, path, b"x", replication=copies)
    asked = ("hdfs", "decommission", "node4", "--stop", "--yes")
    assert "--set-replication 3" in run(*asked).stderr
    with job_control.running(small, home, *asked, "--set-replication", "3") as (_, await_event):
        await_event("borrowed", key="hosts entries")
    assert wanted() == {**before, "/everywhere": 3}
    succeeds(run, "jobs", "abort")
    assert (wanted(), entries(small)) == (before, {""})
    succeeds(run, *asked, "--set-replication", "3")
    assert (wanted(), small.pid("datanode", "node4")) == ({**before, "/everywhere": 3}, None)
    succeeds(run, "jobs", "undo", job_control.job_folders(small)[0].name, "--yes")
    assert (wanted(), entries(small)) == (before, {""})
    disks.empty(small)


def test_a_datanode_that_is_dead_for_good_is_taken_out(small: Lab, run: Bdops, eventually: Eventually) -> None:
    disks.empty(small)
    web.write(small, "/three", b"x" * (8 << 20))
    with dead(small, "node4"):
        eventually(lambda: "node4" not in disks.live(small), 60)
        assert "is not stopped" in succeeds(run, "hdfs", "decommission", "node4", "--stop", "--yes").replace("\n", " ")
        assert entries(small) == {f"{small.host('node4').address}:9866\n"}
        succeeds(run, "hdfs", "recommission", "node4", "--yes")
    assert entries(small) == {""}


@pytest.mark.parametrize(("when", "number"), job_control.moments(18, 2))
def test_a_decommission_that_is_killed_leaves_nothing(
    small: Lab, run: Bdops, home: Path, when: str, number: int
) -> None:
    """It is resumed when it was killed before an event, and aborted when after one."""
    job_control.killed(small, home, when, number, *DECOMMISSION)
    if not job_control.newest_state(small).is_over:
        succeeds(run, "jobs", "resume" if when == "before" else "abort")
    assert_clean(small)
    if job_control.events_of(small, "step_done"):
        assert entries(small) == {f"{small.host('node4').address}:9866\n"}
        succeeds(run, "jobs", "undo", job_control.job_folders(small)[0].name, "--yes")
    else:
        assert when == "after"
    assert (entries(small), disks.live(small)["node4"].admin_state) == ({""}, "normal")
    assert_nothing_is_left(small)


# Volumes


def test_a_volume_is_added_filled_under_load_and_removed(
    small: Lab, run: Bdops, home: Path, clients: list[str], eventually: Eventually
) -> None:
    def work() -> Any:
        with open_disk_balancer(server(small, "node2", "datanode")) as client:
            return client.work()

    files = disks.make_uneven(small, 8) | single_copy_on(small, "node2", "/single")
    before, old = disks.site(small, "node2").read_text(), str(small.small_volume("even", "node2"))
    new = str(small.small_volume("second", "node2", disks.DISK_MB))
    assert "HDFS_VOLUME_MOUNT" in run("hdfs", "disks", "node2", "--add", str(home), "--yes").stderr
    assert "its last volume" in run("hdfs", "disks", "node2", "--remove", old, "--yes").stderr
    succeeds(run, "hdfs", "disks", "node2", "--add", new, "--yes")
    added = job_control.job_folders(small)[0].name
    assert len(disks.live(small)["node2"].volumes) == 2
    refused = run("hdfs", "disks", "node2", "--remove", old, "--yes")
    assert (refused.returncode, "HDFS_VOLUME_LAST_COPY: /single" in refused.stderr) == (5, True), refused.stderr
    assert "remove-volume" in succeeds(run, "hdfs", "disks", "node2", "--remove", new, "--dry-run")

    even = ("hdfs", "disks", "--threshold", "3", "--bandwidth", "1MiB/s", "--yes")
    with job_control.running(small, home, *even) as (job, _):
        eventually(lambda: work().running, 60)
        job.send_signal(signal.SIGINT)
        assert job.wait(120) == 7
    assert not work().running
    with observed(small, clients) as report:
        with job_control.started(small, home, "jobs", "resume") as job:
            eventually(lambda: work().running, 60)
            job.kill()
        succeeds(run, "jobs", "resume")
    assert_nothing_lost("hdfs disks", report)
    assert plan_moves(disks.live(small)["node2"], 4) == ()
    assert_whole(small, files)

    web.delete(small, "/single")
    del files["/single"]
    succeeds(run, "jobs", "undo", added, "--yes")
    assert disks.site(small, "node2").read_text() == before
    assert len(disks.live(small)["node2"].volumes) == 1
    assert_whole(small, files)
    assert_nothing_is_left(small)
