"""Flink on a real YARN: it is read both ways, and the state of a job is never lost and never doubled."""

from __future__ import annotations

import os
import re
import shlex
import signal
from collections.abc import Iterator
from contextlib import AbstractContextManager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from bdops.components.yarn.lab import servers as yarn_servers
from bdops.components.yarn.settings import MANAGER
from bdops.lab.lab import Lab
from tests.support import job_control
from tests.support.cli import Ran, ran
from tests.support.flink.on_yarn import PREFIX, START_S, OnYarn
from tests.support.flink.tally import commits, counting_in
from tests.support.labs import UP_TIMEOUT_S

pytestmark = [
    pytest.mark.lab("yarn", "flink"),
    pytest.mark.thorough,  # a lab with both YARN and Flink, and four applications that start in it
    pytest.mark.timeout(UP_TIMEOUT_S),
]
JOB, ALONE = "orders", "billing"
UPGRADE, START, STOP = (("flink", "job", verb, JOB, "--yes") for verb in ("upgrade", "start", "stop"))


@dataclass(frozen=True)
class Site:
    """`session` is the id of the one in which the job counts."""

    yarn: OnYarn
    home: Path
    session: str

    def run(self, *argv: str, module: str = "bdops.__main__", declared: dict[str, Any] | None = None) -> Ran:
        inventory = self.yarn.inventory(declared or {JOB: {}})
        own = {"BDOPS_INVENTORY": str(inventory), "BDOPS_STATE_DIR": str(self.yarn.shared("state"))}
        return ran(
            *argv, env=job_control.environment(self.yarn.lab, self.home, **own), timeout_s=START_S, module=module
        )

    def ok(self, *argv: str, **how: Any) -> Any:
        done = self.run(*argv, "-o", "json", **how)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.json["data"]

    def error(self, *argv: str, **how: Any) -> Any:
        done = self.run(*argv, "-o", "json", **how)
        assert done.returncode != 0, done.stdout
        return done.json["errors"][0]

    def killed(self, when: str, page: str, *argv: str) -> tuple[str, ...]:
        """Kill bdops at a request, and return the command that resumes."""
        done = self.run(when, page, *argv, module="tests.support.flink.killer")
        assert done.returncode == -9, done.stderr
        return "jobs", "resume", self.newest_job(), "--yes"

    def newest_job(self) -> str:
        return max((self.yarn.shared("state") / "jobs").iterdir()).name

    def counting(self, jobs: int = 1, job: str = JOB, application: str | None = None) -> AbstractContextManager[None]:
        folder, yarn = self.yarn.shared(job), self.yarn
        yarn.lab.wait("a commit", lambda: bool(commits(folder)), START_S)
        return counting_in(yarn.lab, folder, lambda: yarn.live_jobs(application or self.session), jobs=jobs)

    def kill_jobmanager(self) -> None:
        """Returns when YARN has noticed."""
        before = self.yarn.application_info(self.session)["amContainerLogs"]
        container = re.findall(r"container_\w+", before)[0]
        (file,) = self.yarn.lab.folder.glob(f"**/nmPrivate/{self.session}/{container}/{container}.pid")
        os.killpg(int(file.read_text()), signal.SIGKILL)
        self.yarn.lab.wait(
            "a new attempt", lambda: self.yarn.application_info(self.session).get("amContainerLogs") != before, 120
        )


@pytest.fixture(scope="module")
def site(optional_lab: Lab, home: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    yarn = OnYarn(optional_lab, tmp_path_factory.mktemp("on-yarn"))
    try:
        site = Site(yarn, home, yarn.session("first"))
        site.ok(*START, "--fresh", "--parallelism", "2")
        yield site
    finally:
        yarn.kill()


def test_it_is_read_at_its_own_port(site: Site, eventually) -> None:
    eventually(lambda: site.run("flink", "check").returncode == 0, 60)
    (server,) = site.ok("flink", "status")["servers"]
    assert server["server"] == f"{PREFIX}first ({site.session})"
    assert (server["state"], server["jobs"], server["problem"]) == ("up", JOB, None)
    assert [(job["job"], job["tasks"]) for job in site.ok("flink", "jobs")["jobs"]] == [(JOB, "4/4")]
    assert "FLINK_JOB_MISSING" in site.run("why", declared={JOB: {}, ALONE: {}}).stdout
    assert site.error("flink", "restart", "--yes")["code"] == "FLINK_ON_YARN"


def test_an_upgrade_goes_on_with_the_state_and_the_parallelism(site: Site) -> None:
    with site.counting(jobs=2):
        site.ok(*UPGRADE)
    assert site.yarn.live_jobs(site.session)[0]["tasks"]["total"] == 4


@pytest.mark.parametrize(("when", "page"), [("after", "/stop"), ("before", "/run"), ("after", "/run")])
def test_killed_at_a_request_of_an_upgrade_and_resumed(site: Site, when: str, page: str) -> None:
    with site.counting(jobs=2):
        site.ok(*site.killed(when, page, *UPGRADE))
    with site.yarn.rest(site.session) as rest:
        assert rest.get("/jars")["files"] == []


def test_savepoints_are_proved_and_pruned(site: Site) -> None:
    with site.counting():
        for name in ("proved", "between", "newest"):
            site.ok("flink", "savepoint", "create", "--name", name, "--yes")
        site.ok("flink", "savepoint", "drill", "proved", "--yes")
        site.ok("flink", "savepoint", "prune", "--keep", "1y", "--min-good", "1", "--yes")
    left = {row["snapshot"] for row in site.ok("flink", "savepoint", "list")["snapshots"]}
    assert left & {"proved", "between", "newest"} == {"proved", "newest"}
    assert len(list(site.yarn.shared("savepoints").iterdir())) == len(left)


def test_a_jobmanager_that_is_killed_after_the_submission_is_found_again(site: Site) -> None:
    before = site.yarn.application_info(site.session)["amRPCAddress"]
    with site.counting(jobs=2):
        resume = site.killed("after", "/run", *UPGRADE)
        site.kill_jobmanager()
        site.ok(*resume)
    assert site.yarn.application_info(site.session)["amRPCAddress"] != before


def test_an_upgrade_goes_on_with_the_other_resourcemanager(site: Site) -> None:
    lab = site.yarn.lab
    active = yarn_servers.active(yarn_servers.managers_of(lab)).host.name
    with site.counting(jobs=2):
        resume = site.killed("before", "/run", *UPGRADE)
        lab.stop(MANAGER, active)
        try:
            site.ok(*resume)
        finally:
            yarn_servers.start(lab, lab.say)


def test_a_job_runs_in_one_of_two_sessions_and_never_in_both(site: Site) -> None:
    second = site.yarn.session("second")
    there, here = ({JOB: {"application": PREFIX + name, "parallelism": 2}} for name in ("second", "first"))
    try:
        with site.counting(jobs=2, application=second):
            assert site.error(*START, "--fresh", declared=there)["code"] == "FLINK_JOB_TWICE"
            site.ok(*STOP)
            assert site.error(*START)["code"] == "FLINK_WHICH_SESSION"
            site.ok(*START, declared=there)
        assert site.yarn.live_jobs(site.session) == []
        with site.counting(jobs=2):
            site.ok(*STOP)
            site.yarn.kill("second")
            assert site.error(*START, declared=here)["code"] == "FLINK_STATE_UNCONFIRMED"
            site.ok(*START, "--accept-risk", "FLINK_STATE_UNCONFIRMED", declared=here)
    finally:
        site.yarn.kill("second")


def test_nothing_is_stopped_or_started_while_an_application_waits(site: Site) -> None:
    site.yarn.waiting("waiting")
    try:
        with site.counting():
            assert site.error(*UPGRADE)["code"] == site.error(*START, "--fresh")["code"] == "FLINK_APPLICATION_UNREAD"
            assert "it waits in YARN" in site.run("flink", "check").stdout
            site.ok("flink", "savepoint", "create", "--yes")
    finally:
        site.yarn.kill("waiting")


def test_through_the_proxy_it_is_read_and_not_changed(site: Site) -> None:
    hidden = site.yarn.application("hidden", ALONE, by_name=True)
    declared: dict[str, Any] = {JOB: {}, ALONE: {}}
    try:
        site.yarn.lab.wait("the checks", lambda: site.run("flink", "check", declared=declared).returncode == 0, START_S)
        server = next(row for row in site.ok("flink", "status")["servers"] if hidden in row["server"])
        assert (server["jobs"], server["problem"].partition(":")[0]) == (ALONE, "read through YARN's proxy")
        assert site.error("flink", "savepoint", "create", "--job", ALONE, "--yes")["code"] == "FLINK_ONLY_BY_PROXY"
        with site.counting(jobs=2):
            site.ok(*UPGRADE)
    finally:
        site.yarn.kill("hidden")


def test_in_application_mode_savepoints_work_and_the_commands_for_an_upgrade_do(site: Site) -> None:
    job, yarn = "clicks", site.yarn
    declared: dict[str, Any] = {job: {}}
    ids = [yarn.application("alone", job)]
    try:
        with site.counting(job=job, application=ids[0]):
            site.ok("flink", "savepoint", "create", "--yes", declared=declared)
            assert site.error("flink", "job", "stop", job, "--yes")["code"] == "FLINK_APPLICATION_MODE"
            refused = site.error("flink", "job", "upgrade", job, "--yes", declared=declared)
        stop, run = (shlex.split(command)[1:] for command in re.findall("`(.*?)`", refused["hint"]))
        run += [job, str(yarn.shared(job))]
        with counting_in(yarn.lab, yarn.shared(job), lambda: yarn.live_jobs(ids[-1]), jobs=2):
            path = re.findall(r"Savepoint completed. Path: (\S+)", yarn.flink("alone", stop))[0]
            last = commits(yarn.shared(job))[-1].job
            ids += re.findall(r"application_\d+_\d+", yarn.flink("alone", [w.replace("SAVEPOINT", path) for w in run]))
            yarn.lab.wait("the new job", lambda: commits(yarn.shared(job))[-1].job != last, START_S)
    finally:
        yarn.kill("alone")


def test_a_version_that_cannot_read_the_state_loses_nothing(site: Site) -> None:
    """The last one: its result would end the session's next attempt."""
    other = {JOB: {"args": [JOB, str(site.yarn.shared(JOB)), "another-uid"]}}
    with site.counting(jobs=2):
        assert site.error(*UPGRADE, declared=other)["code"] == "FLINK_JOB_NOT_STARTED"
        site.ok("jobs", "abort", site.newest_job(), "--yes")
        site.ok(*START)
    checks = site.run("flink", "check", "-o", "json").json["data"]["checks"]
    (finding,) = next(check["objects"] for check in checks if check["code"] == "FLINK_FAILOVER")
    assert Path(finding["detail"].rpartition("file://")[2]).exists()
