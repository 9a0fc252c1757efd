"""Idempotent requests to write a savepoint, stop a job with one, or delete one.

The trigger ID is part of the plan, so a resumed job finds its request again (Flink 1.15 and later). Flink forgets
the result after five minutes or a failover. The job's checkpoint statistics are used then.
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
from bdops.errors import OperationFailed, StepBlocked
from bdops.plugin.driver import ActionContext

WRITTEN_ANYWAY = "A savepoint has been created at"
"""The savepoint is complete, but the job failed while stopping (FLINK-26923). It can start from that savepoint."""
CACHED_S = 10.0
"""How long Flink may report stale checkpoint statistics (`web.refresh-interval` is 3 s)."""


def final_path(checkpoints: Checkpoints) -> str | None:
    """Return the savepoint that an ended job stopped with, unless it wrote a later checkpoint."""
    saved, completed = checkpoints.savepoint, checkpoints.completed
    return saved.path if saved and saved.final and not (completed and completed.id > saved.id) else None


def failure_of(answer: Mapping[str, Any] | None) -> str | None:
    """Return the stack trace of a failed operation, which Flink also reports as COMPLETED."""
    cause = ((answer or {}).get("operation") or {}).get("failure-cause")
    return str(cause.get("stack-trace") or cause.get("class")) if cause else None


class Request:
    """A request for one savepoint, which also stops the job if `stop` is set."""

    def __init__(self, cluster: FlinkCluster, saving: Saving, *, stop: bool) -> None:
        self._cluster, self._saving, self._stop = cluster, saving, stop
        self._attempt, self._asked = 0, False
        self._failed_at: float | None = None

    def wait(self, context: ActionContext) -> str:
        """Return the path once the savepoint is complete and, for a stop, the job has ended. Raises OperationFailed."""
        what = f"{self._saving.job} to stop with a savepoint" if self._stop else f"the savepoint of {self._saving.job}"
        try:
            return self._cluster.until(context, what, self._poll)
        except ApplicationEnded:
            raise self._forgotten() from None

    @property
    def _id(self) -> str:
        return hashlib.sha256(f"{self._saving.request} {self._attempt}".encode()).hexdigest()[:32]

    def _poll(self) -> str | None:
        saving = self._saving
        job = self._cluster.job(saving.job_id)
        over = job is None or job.ended
        answer = self._cluster.find(f"/jobs/{saving.job_id}/savepoints/{self._id}")
        if path := ((answer or {}).get("operation") or {}).get("location"):
            return str(path) if over or not self._stop else None
        if over:
            return self._path_after_end(job)
        if answer is None:
            self._ask()
        elif (failure := failure_of(answer)) and not self._asked:
            self._attempt += 1  # The failure belongs to an earlier run.
        elif failure and not (WRITTEN_ANYWAY in failure and self._may_be_stale()):
            raise StepBlocked(
                f"Flink could not write the savepoint of {saving.job}: {root_cause(failure)}",
                where=saving.folder,
                hint="The job was not stopped. Fix the cause and run `bdops jobs resume`, or run `bdops jobs abort`.",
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
            body = {"triggerId": self._id, "target-directory": self._saving.folder, "cancel-job": False}
            self._cluster.call("POST", f"{job}/savepoints", body)

    def _may_be_stale(self) -> bool:
        self._failed_at = self._failed_at or time.monotonic()
        return time.monotonic() - self._failed_at < CACHED_S

    def _path_after_end(self, job: Job | None) -> str | None:
        saving = self._saving
        if job and self._stop and (path := final_path(self._cluster.checkpoints(job.id))):
            return path
        if self._may_be_stale():
            return None
        if job:
            raise StepBlocked(
                f"{saving.job} is {job.state}, and has not written the savepoint",
                where=saving.job_id,
                hint="Run `bdops jobs abort`. Then see which state is available with "
                f"`{command('bdops flink job start', saving.job, '--dry-run')}`.",
                code="FLINK_JOB_ENDED",
            )
        raise self._forgotten()

    def _forgotten(self) -> OperationFailed:
        saving = self._saving
        return StepBlocked(
            f"Flink has forgotten {saving.job}, so it is unknown whether the savepoint was written",
            where=saving.job_id,
            hint=f"Look for the newest savepoint-{saving.job_id[:6]}-* in {saving.folder}. Then run `bdops jobs "
            f"abort` and `{command('bdops flink job start', saving.job, '--from', 'PATH')}`.",
            code="FLINK_JOB_FORGOTTEN",
        )


def dispose(cluster: FlinkCluster, path: str, context: ActionContext) -> None:
    """Delete a savepoint through Flink, unless it is already gone. Raises OperationFailed."""
    request = ""

    def poll() -> Mapping[str, Any] | None:
        nonlocal request
        answer = cluster.find(f"/savepoint-disposal/{request}") if request else None
        if answer is None:
            request = cluster.call("POST", "/savepoint-disposal", {"savepoint-path": path})["request-id"]
        return answer if answer and answer["status"]["id"] == "COMPLETED" else None

    failure = failure_of(cluster.until(context, f"the deletion of {path}", poll))
    if failure and "Cannot find checkpoint or savepoint" not in failure:
        raise StepBlocked(
            f"Flink could not delete the savepoint: {root_cause(failure)}",
            where=path,
            hint="Delete that directory manually, then run `bdops jobs resume`.",
            code="FLINK_NOT_DELETED",
        )
