"""`doctor --fix` against a real sshd. A resume repeats an action whose directory is gone from the host."""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

from bdops.core.model import Cluster
from bdops.jobs import lease
from bdops.jobs.journal import Journal
from bdops.jobs.launch import Site
from bdops.jobs.stale import find_stale_state
from bdops.jobs.store import JobStore
from bdops.transport.detached import start_detached, wait_detached
from bdops.transport.ssh.pool import SshPool
from tests.support.cli import bdops
from tests.support.job_simulation import World, plan_of
from tests.support.sshd import own_address, running_sshd

COLLEAGUES_JOB = "20270101-120000-host-maintain-node1-abcdef"


def job_with(store: JobStore, cluster: str, *events: str) -> str:
    job = store.create(replace(plan_of(World(["a", "b", "c"])), cluster=cluster))
    journal = Journal(job.journal_path)
    for event in events:
        journal.append(event, by="test", plan="")
    journal.close()
    return job.id


def test_only_directories_of_jobs_that_are_known_to_be_over_go_without_consent(
    tmp_path: Path, eventually: Callable[..., object]
) -> None:
    store, work_dir = JobStore(tmp_path / "state"), tmp_path / "work"
    done, other_cluster = job_with(store, "prod", "started", "done"), job_with(store, "test", "started")
    with running_sshd(tmp_path, own_address(65), eventually) as sshd, SshPool() as pool:
        host = replace(sshd, work_dir=str(work_dir))
        for job in (done, other_cluster, COLLEAGUES_JOB):
            start_detached(pool, host, f"{job}.1.run", ["true"], timeout_s=60)
            wait_detached(pool, host, f"{job}.1.run", timeout_s=60)
        ssh = {key: getattr(host.ssh, key) for key in ("user", "port", "keys", "known_hosts")}
        hosts = {"node1": {"address": host.address, "work_dir": str(work_dir)}}
        zk = {"hosts": "node1", "client_port": 1, "admin_port": 2}
        cluster = {"ssh": ssh, "hosts": hosts, "components": {"zk": zk}}
        (inventory := tmp_path / "i.yaml").write_text(json.dumps({"version": 1, "clusters": {"prod": cluster}}))

        def left_after_fix(*options: str) -> set[str]:
            bdops("doctor", "--fix", "--yes", "-i", str(inventory), *options, home=tmp_path, timeout_s=180)
            return {folder.name.partition(".")[0] for folder in (work_dir / "acts").iterdir()}

        assert left_after_fix() == {other_cluster, COLLEAGUES_JOB}
        assert left_after_fix("--accept-risk", "FOREIGN_SETTING") == {other_cluster}


def test_output_from_the_login_shell_disturbs_neither_the_lease_nor_the_listing(
    tmp_path: Path, eventually: Callable[..., object]
) -> None:
    """An `echo` in ~/.bashrc precedes every reply (https://github.com/ansible/ansible/issues/2268)."""
    shell = tmp_path / "login"
    shell.write_text('#!/bin/sh\necho "hello from .bashrc: $(date +%N)"\nexec sh -c "$SSH_ORIGINAL_COMMAND"\n')
    shell.chmod(0o755)
    with running_sshd(tmp_path, own_address(66), eventually, f"ForceCommand {shell}") as sshd, SshPool() as pool:
        host = replace(sshd, work_dir=str(tmp_path / "work"))
        assert lease.call(pool, host, "prod", "take", token="a") == "taken"
        start_detached(pool, host, "first", ["true"], timeout_s=60)
        assert wait_detached(pool, host, "first", timeout_s=60).exit_status == 0
        site = Site(cluster=Cluster(name="prod", hosts=(host,), deployments=()), pool=pool, drivers={})
        assert [directory.id for directory in find_stale_state(site, JobStore(tmp_path)).directories] == ["first"]
