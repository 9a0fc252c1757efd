"""The Flink driver: restarts of servers, and actions on Flink jobs and savepoints."""

from __future__ import annotations

import math
import time
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from types import MappingProxyType
from typing import Any

from bdops.components.flink import facts, gates
from bdops.components.flink.client.yarn_cluster import cluster_of
from bdops.components.flink.collect.collector import read_state
from bdops.components.flink.operations import losses, restart
from bdops.components.flink.settings import TASKMANAGER
from bdops.components.flink.snapshots import planning, restore
from bdops.components.flink.snapshots.arguments import START, STOP, TRY_JAR, ListLocation, Saving, Starting
from bdops.components.flink.snapshots.create import failure_of
from bdops.components.flink.snapshots.repository import SavepointRepository
from bdops.components.flink.state import FlinkState
from bdops.core.gate import GateFacts, Reason
from bdops.core.loss import Destroys, Effect, Loss, LossQuery, NoLoss
from bdops.core.model import Deployment
from bdops.core.plan import Step, Target
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list
from bdops.errors import OperationFailed, Refused, Unreachable
from bdops.plugin.driver import DONE, Action, ActionContext, ActionTable, BaseDriver, Progress, StaleSetting
from bdops.snapshots.effects import SNAPSHOT_EFFECTS
from bdops.snapshots.record import CLEAN_UP, COMPARE, CREATE, DELETE, MARK, RESTORE_TEST

READ_S = 30.0
UPGRADE_GAP_S = 600.0
REGISTER_S = 60.0
"""How long the TaskManagers may take to find the leader after a change among the JobManagers."""

UNDO_NOTES = {
    restart.CHECKPOINT: "A checkpoint needs no rollback.",
    TRY_JAR: "Testing a jar changes nothing.",
    STOP: "The job stays stopped. `bdops flink job start` resumes it from its savepoint.",
    START: "The job keeps running. `bdops flink job upgrade --jar OLD_JAR` restores the old version with its state.",
    CREATE: "The savepoint stays. `bdops flink savepoint prune` deletes savepoints.",
    DELETE: "A deleted savepoint cannot be restored.",
    MARK: "The mark stays. `bdops flink savepoint hold` and `release` change it.",
    **dict.fromkeys((RESTORE_TEST, COMPARE, CLEAN_UP), "A restore test cancels its own job."),
}


class FlinkDriver(BaseDriver):
    """A Flink cluster has no ID, so it is identified by its name in the inventory."""

    component = "flink"
    undo_notes: Mapping[str, str] = MappingProxyType(UNDO_NOTES)

    def __init__(self, deployment: Deployment) -> None:
        self.deployment = deployment
        self.cluster = cluster_of(deployment)
        self.rules = self.cluster.settings.restart
        self._state: FlinkState | None = None
        self._skipped_steps: set[str] = set()
        self._seen: object = None
        self._changed_at = -math.inf

    def open_repository(self, destination: str | None = None) -> SavepointRepository:
        return SavepointRepository.of(destination, self.cluster, self.neighbours)

    def read(self, *, timeout_s: float) -> FlinkState:
        state = read_state(self.deployment, timeout_s=timeout_s, readings=gates.READINGS)
        seen = (state.leader, state.jobs is None, [jobmanager.answers for jobmanager in state.jobmanagers or ()])
        if self._seen not in (None, seen):
            self._changed_at = time.monotonic()
        self._seen, self._state = seen, state
        return state

    def baseline(self, state: FlinkState) -> Mapping[str, Any]:
        return restart.baseline(state)

    def gate(self, state: FlinkState, baseline: Mapping[str, Any]) -> GateFacts:
        return gates.gate_facts(state, baseline.get("wounded", ()))

    def presumed_down(self, state: FlinkState) -> Collection[str]:
        return [jobmanager.name for jobmanager in state.jobmanagers or () if jobmanager.answers is False]

    def down(self, state: FlinkState) -> Mapping[str, str]:
        """Lost TaskManagers do not count right after a failover, while they register with the new leader."""
        if state.on_yarn:
            return {}
        silent = {
            jobmanager.name: jobmanager.error or "not responding"
            for jobmanager in state.jobmanagers or ()
            if not jobmanager.answers
        }
        if time.monotonic() - self._changed_at < REGISTER_S:
            return silent
        if state.taskmanagers is None and self._changed_at == -math.inf:
            return silent | dict.fromkeys(gates.up(state, TASKMANAGER), "no leader reports whether it is registered")
        return silent | {name: f"it {why}" for name, why in facts.lost_taskmanagers(state).items()}

    def leads(self, state: FlinkState, instance: str) -> bool | None:
        return state.leader == instance if state.leader else None

    def targets(self, state: FlinkState, instances: Collection[str], verb: str) -> tuple[Target, ...]:
        # Stopping or starting a YARN host is allowed, since Flink has no server there.
        if state.on_yarn and verb == "restart":
            raise Refused(
                "Flink on YARN has no servers to restart, because YARN manages its processes",
                where=self.deployment.name,
                hint="Use `bdops yarn restart` for YARN's servers, or `bdops yarn drain HOST` to take a node out.",
                code="FLINK_ON_YARN",
            )
        return restart.targets(state, instances, verb)

    def consequences(self, state: FlinkState, instances: Collection[str], verb: str) -> tuple[str, ...]:
        return restart.consequences(state, instances, verb)

    def verify_started(self, state: FlinkState, step: Step, action: str, baseline: Mapping[str, Any]) -> Progress:
        assert step.instance is not None
        return restart.verify_started(state, step.instance, action, baseline)

    def obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        return tuple(planning.obstacles(self.read(timeout_s=request_timeout(READ_S)), step))

    def actions(self, step: Step) -> ActionTable:
        in_repository = {
            name: partial(self._repository_action, step, name) for name in (TRY_JAR, STOP, START, *SNAPSHOT_EFFECTS)
        }
        return {
            restart.CHECKPOINT: lambda: Action(self._checkpoint),
            **in_repository,
            CREATE: partial(self._creation, step),
        }

    def _creation(self, step: Step) -> Action:
        """Return the repository's action, skipping a job that someone has ended since planning."""
        create = self._repository_action(step, CREATE)

        def perform(step: Step, context: ActionContext) -> None:
            saving = step_arguments(step, Saving)
            if planning.has_ended_on_purpose(self._recent_state(), saving):
                context.say(f"{saving.job} has finished or was cancelled, so it gets no savepoint")
                self._skipped_steps.add(step.id)
            else:
                create.perform(step, context)

        def progress(state: FlinkState, step: Step, baseline: Mapping[str, Any]) -> Progress:
            return (
                create.progress(state, step, baseline)
                if create.progress and step.id not in self._skipped_steps
                else DONE
            )

        return replace(create, perform=perform, progress=progress)

    def _repository_action(self, step: Step, name: str) -> Action:
        return self.open_repository(step_arguments(step, ListLocation).destination).action(step, name)

    def effects(self) -> Mapping[str, Effect]:
        stop = Destroys("the tasks of running jobs", self._stop_losses)
        return {
            **SNAPSHOT_EFFECTS,
            restart.CHECKPOINT: NoLoss("it triggers a checkpoint"),
            TRY_JAR: NoLoss("Flink builds the job graph, and runs nothing"),
            STOP: NoLoss("the job ends only after its savepoint is complete"),
            START: Destroys("state that the new run does not restore", self._start_losses),
            "restart": stop,
            "stop": stop,
        }

    def _stop_losses(self, query: LossQuery) -> Iterator[Loss]:
        return losses.interrupted_jobs(self._recent_state(), query.step.instance or "")

    def _start_losses(self, query: LossQuery) -> Iterator[Loss]:
        starting = step_arguments(query.step, Starting)
        yield from losses.state_left_behind(starting)
        if not self._has_just_stopped(query, starting):
            yield from losses.forgotten_runs(self._recent_state(), starting)

    def _has_just_stopped(self, query: LossQuery, starting: Starting) -> bool:
        """Whether this upgrade stopped the job minutes ago. A change of the leader must not leave it stopped."""
        if not starting.id or not any(STOP in step.acts and step.args.get("id") == starting.id for step in query.job):
            return False
        record = self.open_repository(starting.destination).files.find(starting.id)
        age_s = (datetime.now(UTC) - record.taken_at).total_seconds() - (record.duration_s or 0) if record else 0
        return age_s < UPGRADE_GAP_S

    def _recent_state(self) -> FlinkState:
        """Return the state that the plan or the safety check has just read."""
        return self._state or self.read(timeout_s=request_timeout(READ_S))

    def _checkpoint(self, step: Step, context: ActionContext) -> None:
        """Trigger checkpoints to reduce repeated work. The safety check then decides whether they are recent enough."""
        hit = gates.affected_jobs(self.read(timeout_s=request_timeout(READ_S)), [step.name])
        pending_requests: dict[str, str] = {}
        without = []

        def poll() -> bool | None:
            for page, name in list(pending_requests.items()):
                answer = self.cluster.find(page)
                if answer is None or answer["status"]["id"] == "COMPLETED":
                    del pending_requests[page]
                    without.extend([name] if answer is None or failure_of(answer) else [])
            return None if pending_requests else True

        try:
            for job in (job for job in hit if job.all_tasks_running and facts.checkpoint_period_s(job)):
                if page := restore.ask_for_checkpoint(self.cluster, job.id):
                    pending_requests[page] = job.name
            self.cluster.until(context, "new checkpoints", poll, context.timeout_s)
        except (OperationFailed, Unreachable):
            without += pending_requests.values()
        if without:
            context.say(f"no new checkpoint of {format_list(without, 4)}; using the last one")

    def stale_settings(self, state: FlinkState) -> tuple[StaleSetting, ...]:
        harm = "a restore test's job uses slots, and reads its sources"
        drills = (job for job in state.jobs or () if job.is_drill and not job.ended)
        return tuple(
            StaleSetting(component="flink", object=job.name, key="drill", value=job.id, harm=harm) for job in drills
        )

    def clear(self, setting: StaleSetting) -> None:
        job = self.cluster.job(setting.value)
        restore.cancel(self.cluster.at(job.jobmanager if job else None), setting.value)
