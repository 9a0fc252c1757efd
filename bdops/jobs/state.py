"""A job's state, computed by replaying its journal."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

from bdops.core.plan import TAKES_DOWN, Step
from bdops.plugin.driver import Override

JobStatus = Literal["created", "running", "paused", "done", "aborted"]
"""A job that is `running` while its lock is free was killed. It is shown as interrupted, and can be resumed."""


@dataclass(slots=True)
class StepState:
    """A step's progress. `attempts` counts each action's announcements, and `verified` has the finished actions.

    `begun_at` is each action's first announcement, and is reset when its override is restored. `child` is the ID of a
    playbook step's newest child job. `rollback` is the `rollback_started` event of a rollback that is under way.
    """

    attempts: dict[str, int] = field(default_factory=dict)
    verified: set[str] = field(default_factory=set)
    begun_at: dict[str, str] = field(default_factory=dict)
    last_announced: str = ""
    announced_at: str = ""
    started: bool = False
    done: bool = False
    failure: str | None = None
    seconds: float | None = None
    child: str | None = None
    has_failed: bool = False
    rollback: Mapping[str, Any] | None = None


@dataclass(slots=True)
class OverrideEntry:
    """An override in the ledger, with the steps that hold it. It is active until it is restored or kept.

    `actions` has the action that recorded it in each step. `kept_by` is the step that made it permanent.
    """

    override: Override
    holders: set[str]
    actions: dict[str, str] = field(default_factory=dict)
    restored: bool = False
    kept_by: str | None = None


@dataclass(slots=True)
class JobState:
    """The result of replaying a journal. `runs` counts the starts and resumes."""

    status: JobStatus = "created"
    runs: int = 0
    why: str | None = None
    code: str | None = None
    started_at: str | None = None
    ended_at: str | None = None
    by: str | None = None
    stopped: set[str] = field(default_factory=set)
    """The instances that this job has deliberately left stopped."""
    commands: set[str] = field(default_factory=set)
    """The keys of the restart commands that have succeeded, and were not rolled back."""
    steps: dict[str, StepState] = field(default_factory=dict)
    ledger: dict[tuple[str, str, str], OverrideEntry] = field(default_factory=dict)

    def step(self, step_id: str) -> StepState:
        return self.steps.setdefault(step_id, StepState())

    def counted(self, steps: Iterable[Step]) -> list[Step]:
        """Return the steps that count toward progress. A failure handler counts only once it has started."""
        return [s for s in steps if s.phase != "failure" or self.step(s.id).started]

    @property
    def active_overrides(self) -> list[OverrideEntry]:
        return [entry for entry in self.ledger.values() if not entry.restored]

    @property
    def kept(self) -> list[OverrideEntry]:
        """The settings that the job has changed permanently."""
        return [entry for entry in self.ledger.values() if entry.kept_by]

    @property
    def is_over(self) -> bool:
        return self.status in ("done", "aborted")

    @property
    def has_acted(self) -> bool:
        """Whether any action was announced, so that something may have changed."""
        return any(step.attempts or step.rollback for step in self.steps.values()) or bool(self.ledger)

    def apply(self, event: Mapping[str, Any]) -> None:
        """Apply one event. Kinds that do not affect the state are ignored."""
        kind = event["event"]
        if "step" in event:
            self._apply_to_step(kind, event)
        if kind in ("verified", "rollback_started", "rolled_back"):
            self._apply_to_commands(kind, event)
        elif kind == "started":
            self.status = "running"
            self.runs += 1
            self.by = event["by"]
            self.started_at = self.started_at or event["at"]
            self.why = self.code = None
        elif kind in ("paused", "aborted", "done"):
            self.status = kind
            self.why = event.get("why")
            self.code = event.get("code")
            self.ended_at = event["at"]
        elif kind == "borrowed":
            self._record_override(event)
        elif kind == "given_back":
            self.ledger[_key(event)].holders.discard(event["step"])
        elif kind == "kept":
            entry = self.ledger[_key(event)]
            entry.restored, entry.kept_by = True, event["step"]
        elif kind == "restored":
            self._restore(self.ledger[_key(event)])

    def _apply_to_step(self, kind: str, event: Mapping[str, Any]) -> None:
        step = self.step(event["step"])
        if kind == "step_started":
            step.started = True
            step.failure = None
        elif kind == "act_announced":
            step.attempts[event["act"]] = event["attempt"]
            step.last_announced = event["act"]
            step.announced_at = event.get("at", "")
            if event.get("anew"):
                step.verified.discard(event["act"])
                step.begun_at.pop(event["act"], None)
            step.begun_at.setdefault(event["act"], step.announced_at)
        elif kind == "verified":
            # After a second Ctrl-C, the setting may be restored before the step's thread journals this event.
            if event.get("already") or event["act"] in step.begun_at or event["act"] not in step.attempts:
                step.verified.add(event["act"])
        elif kind == "step_done":
            step.done = True
            step.seconds = event.get("seconds")
            if event.get("left_down"):
                self.stopped.add(event["instance"])
            else:
                self.stopped.discard(event.get("instance", ""))
        elif kind == "step_failed":
            step.failure, step.has_failed = event["message"], True
        elif kind == "child":
            step.child = event["job"]
        elif kind == "reopened":
            self.steps[event["step"]] = StepState()

    def _apply_to_commands(self, kind: str, event: Mapping[str, Any]) -> None:
        if kind == "rollback_started":
            self.steps[event["step"]] = StepState(started=True, rollback=event)
            self.commands.discard(event["key"])
        elif kind == "rolled_back":
            self.steps[event["step"]] = StepState()
            self.commands.discard(event["key"])
        elif "key" in event:
            self.commands.add(event["key"])

    def _record_override(self, event: Mapping[str, Any]) -> None:
        key = _key(event)
        entry = self.ledger.get(key)
        action = self.step(event["step"]).last_announced
        if entry and not entry.restored:
            entry.holders.add(event["step"])
            entry.actions[event["step"]] = action
            return
        override = Override(
            component=event["component"],
            object=event["object"],
            key=event["key"],
            previous=event["previous"],
            value=event["value"],
        )
        self.ledger[key] = OverrideEntry(override, {event["step"]}, {event["step"]: action})

    def _restore(self, entry: OverrideEntry) -> None:
        """Mark an override as restored. A step that has not stopped its server yet must set it again on resume."""
        entry.restored, entry.kept_by = True, None
        for holder in entry.holders:
            step = self.step(holder)
            if not TAKES_DOWN & step.attempts.keys():
                step.verified.discard(entry.actions.get(holder, ""))
                step.begun_at.pop(entry.actions.get(holder, ""), None)


def replay(events: Iterable[Mapping[str, Any]]) -> JobState:
    """Return the state after these events."""
    state = JobState()
    for event in events:
        state.apply(event)
    return state


def _key(event: Mapping[str, Any]) -> tuple[str, str, str]:
    return event["component"], event["object"], event["key"]
