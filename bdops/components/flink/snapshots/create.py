"""Have Flink write a savepoint, with or without stopping the job, and delete one. Each may be done again.

The id of a request comes with the plan, so that a bdops that was killed finds its request again (Flink 1.15
and later). Flink forgets the answer after five minutes, and when the leader changes; then the job itself tells.
"""

from __future__ import annotations

import hashlib
import time
from collections.abc import Mapping
from typing import Any

from bdops.components.flink.client.cluster import ApplicationEnded, FlinkCluster
from bdops.components.flink.collect.parse import root_cause
from bdops.components.flink.snapshots.arguments import Saving
from bdops.components.flink.state import Checkpoints, Job
from bdops.core.shell import command
from bdops.errors import OperationFailed
from bdops.plugin.driver import ActionContext

WRITTEN_ANYWAY = "A savepoint has been created at"
"""The savepoint is whole, and the job failed while it stopped (FLINK-26923). It ends, and is started from it."""
CACHED_S = 10.0
"""So long Flink may go on to tell the checkpoints of a job as they were (`web.refresh-interval` is 3 s)."""


def final_path(checkpoints: Checkpoints) -> str | None:
    """The savepoint with which an ended job stopped; None where it had none, or worked on after it. Pure."""
    saved, completed = checkpoints.savepoint, checkpoints.completed
    return saved.path if saved and saved.final and not (completed and completed.id > saved.id) else None


def failure_of(answer: Mapping[str, Any] | None) -> str | None:
    """The stack of an operation that failed: Flink calls those COMPLETED too. Pure."""
    cause = ((answer or {}).get("operation") or {}).get("failure-cause")
    return str(cause.get("stack-trace") or cause.get("class")) if cause else None


class Request:
    """One savepoint of a job, as `stop` says with the job's end or without."""

    def __init__(self, cluster: FlinkCluster, saving: Saving, *, stop: bool) -> None:
        self._cluster, self._saving, self._stop = cluster, saving, stop
        self._attempt, self._asked = 0, False
        self._failed_at: float | None = None

    def wait(self, context: ActionContext) -> str:
        """Its path, when it is whole and a job that is to stop has ended. Raises OperationFailed."""
        what = f"{self._saving.job} to stop with a savepoint" if self._stop else f"the savepoint of {self._saving.job}"
        try:
            return self._cluster.until(context, what, self._look)
        except ApplicationEnded:
            raise self._forgotten() from None

    @property
    def _id(self) -> str:
        return hashlib.sha256(f"{self._saving.request} {self._attempt}".encode()).hexdigest()[:32]

    def _look(self) -> str | None:
        saving = self._saving
        job = self._cluster.job(saving.job_id)
        over = job is None or job.ended
        answer = self._cluster.find(f"/jobs/{saving.job_id}/savepoints/{self._id}")
        if path := ((answer or {}).get("operation") or {}).get("location"):
            return str(path) if over or not self._stop else None
        if over:
            return self._of_ended(job)
        if answer is None:
            self._ask()
        elif (failure := failure_of(answer)) and not self._asked:
            self._attempt += 1  # that was a former run's
        elif failure and not (WRITTEN_ANYWAY in failure and self._may_yet_pass()):
            raise OperationFailed(
                f"Flink could not write the savepoint of {saving.job}: {root_cause(failure)}",
                where=saving.folder,
                hint="the job was not stopped. Mend that, then `bdops jobs resume`; or `bdops jobs abort`",
                code="FLINK_SAVEPOINT_FAILED",
            )
        return None

    def _ask(self) -> None:
        self._asked = True
        job = f"/jobs/{self._saving.job_id}"
        if self._stop:
            # Without `drain`: that would fire all timers and close all windows.
            self._cluster.call("POST", f"{job}/stop", {"triggerId": self._id, "targetDirectory": self._saving.folder})
        else:
            asked = {"triggerId": self._id, "target-directory": self._saving.folder, "cancel-job": False}
            self._cluster.call("POST", f"{job}/savepoints", asked)

    def _may_yet_pass(self) -> bool:
        self._failed_at = self._failed_at or time.monotonic()
        return time.monotonic() - self._failed_at < CACHED_S

    def _of_ended(self, job: Job | None) -> str | None:
        saving = self._saving
        if job and self._stop and (path := final_path(self._cluster.checkpoints(job.id))):
            return path
        if self._may_yet_pass():
            return None
        if job:
            raise OperationFailed(
                f"{saving.job} is {job.state}, and has not written the savepoint",
                where=saving.job_id,
                hint=f"`bdops jobs abort`. `{command('bdops flink job start', saving.job, '--dry-run')}` "
                "says what state there is",
                code="FLINK_JOB_ENDED",
            )
        raise self._forgotten()

    def _forgotten(self) -> OperationFailed:
        saving = self._saving
        return OperationFailed(
            f"Flink does not remember {saving.job} any more, nor whether it wrote the savepoint",
            where=saving.job_id,
            hint=f"look for the newest savepoint-{saving.job_id[:6]}-* in {saving.folder}. "
            f"Then `bdops jobs abort`, and `{command('bdops flink job start', saving.job, '--from', 'PATH')}`",
            code="FLINK_JOB_FORGOTTEN",
        )


def dispose(cluster: FlinkCluster, path: str, context: ActionContext) -> None:
    """Have Flink delete a savepoint. One that is gone already is no error. Raises OperationFailed."""
    request = ""

    def look() -> Mapping[str, Any] | None:
        nonlocal request
        answer = cluster.find(f"/savepoint-disposal/{request}") if request else None
        if answer is None:
            request = cluster.call("POST", "/savepoint-disposal", {"savepoint-path": path})["request-id"]
        return answer if answer and answer["status"]["id"] == "COMPLETED" else None

    failure = failure_of(cluster.until(context, f"{path} to be deleted", look))
    if failure and "Cannot find checkpoint or savepoint" not in failure:
        raise OperationFailed(
            f"Flink could not delete the savepoint: {root_cause(failure)}",
            where=path,
            hint="delete that folder by hand, then `bdops jobs resume`",
            code="FLINK_NOT_DELETED",
        )
