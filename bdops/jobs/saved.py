"""Saved plans, which are reviewed first and started later: their digest, and whether they are still valid."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from pathlib import Path
from typing import Any

from bdops.core.gate import Permission, Reason, describe, evaluate
from bdops.core.plan import EMPTY, GATE, SOAK, Plan, Step, dump_plan, load_plan
from bdops.core.redaction import redact_data
from bdops.core.review import Review
from bdops.core.shell import quote
from bdops.core.step_arguments import as_json, from_json
from bdops.core.timeouts import collection_timeout
from bdops.core.units import format_duration, format_list, plural
from bdops.errors import BdopsError, ConfigError, Refused, UsageError
from bdops.jobs.independent import initial_gate_results
from bdops.jobs.launch import Site, StalePlan, process_identity, require_same_clusters
from bdops.jobs.planning import READ_TIMEOUT_S, stale_differences
from bdops.jobs.stop_checks import check_next_start
from bdops.jobs.store import JobStore
from bdops.plugin.driver import Driver
from bdops.storage.atomic import write_output_file
from bdops.transport.services.actions import is_new_process, read_all_processes
from bdops.user_files.reading import parse_json, read_file

UNCHECKED = "PLAN_UNCHECKED"
"""The risk of starting steps that cannot be compared with the current cluster."""
OLD = "PLAN_OLD"
"""The risk of starting an old plan. Gates check the cluster, but not whether the change is still wanted."""
MAX_AGE_S, MAX_AGE_OF_LOSS_S = 7 * 86400, 86400
LEAST_DIGITS = 12
"""The minimum length of a typed digest."""
SHOWN = 6

_REPLAN_HINT = "Create a new plan with --dry-run --plan-out FILE, and have it reviewed."


def get_review(plan: Plan) -> Review:
    """Return the review stored in a plan, or an empty one. Raises ConfigError if it cannot be read."""
    try:
        return from_json(plan.review, Review)
    except ValueError as e:
        raise ConfigError(f"another version of bdops made the plan: {e}", code="PLAN_VERSION") from None


def with_review(plan: Plan, review: Review) -> Plan:
    """Return the plan with a redacted copy of the review."""
    return replace(plan, review=redact_data(as_json(review)))


def save_plan(plan: Plan, path: Path, *, beside: bytes | None = None) -> None:
    """Write a plan with its digest, merged into the JSON object `beside`. Raises OperationFailed."""
    head = beside.rstrip().removesuffix(b"}").rstrip() + b"," if beside else b"{"
    with write_output_file(path, "the plan") as file:
        file.write(head + f'\n  "digest": "{plan.digest}",\n  "job": {dump_plan(plan)}\n}}\n'.encode())


def saved_plan(path: Path, digest: str | None = None) -> Plan:
    """Load a saved plan. `digest` is the reviewed plan's digest, or a prefix of it.

    Raises ConfigError for an invalid file, Refused if a digest does not match, and UsageError for an invalid digest.
    """
    where = str(path)
    try:
        content = parse_json(read_file(path, "the plan", code="PLAN_INVALID"), where, code="PLAN_INVALID")
        if not isinstance(content, dict) or not {"job", "digest"} <= content.keys():
            raise ValueError("it contains no job. A plan made from a saved state cannot be started")
        plan = load_plan(json.dumps(content["job"]))
    except (OSError, ValueError) as e:
        raise ConfigError(
            f"this file is not a saved plan: {getattr(e, 'strerror', None) or e}",
            where=where,
            hint="Save a plan by running its command with --dry-run --plan-out FILE.",
            code="PLAN_INVALID",
        ) from None
    if plan.digest != content["digest"]:
        raise Refused(
            "the plan does not match its digest, so it was changed after it was saved. Nothing was done",
            where=where,
            hint=_REPLAN_HINT,
            code="PLAN_DIGEST",
        )
    if digest is not None:
        given = digest.strip().lower().removeprefix("sha256:")
        if len(given) < LEAST_DIGITS or given.strip("0123456789abcdef"):
            raise UsageError(f"--digest {digest}: give at least the first {LEAST_DIGITS} characters of the digest")
        if not plan.digest.startswith(given):
            raise Refused(
                f"this is not the reviewed plan: its digest begins with {plan.digest[:LEAST_DIGITS]}. Nothing was done",
                where=where,
                hint="Use the file that belongs to the reviewed report.",
                code="PLAN_DIGEST",
            )
    return plan


def require_own_risks(risks: Collection[str]) -> None:
    """Raise UsageError for a risk that does not concern starting a saved plan."""
    if others := set(risks) - {OLD, UNCHECKED}:
        raise UsageError(
            f"--accept-risk {min(others)}: the risks of a saved plan are part of what was reviewed",
            hint="Create a new plan with that option.",
        )


def load_startable(file: Path, digest: str | None, store: JobStore, risks: Collection[str], now: datetime) -> Plan:
    """Load a saved plan, and require that it is the reviewed one, unused and recent. Raises BdopsError."""
    saved = saved_plan(file, digest)
    require_unused(saved, store)
    require_fresh(saved, now, accepted=OLD in risks)
    return saved


def assign_to_caller(plan: Plan, saved: Plan, *, reason: str | None, inventory: str) -> Plan:
    """Assign the plan to the user who starts it. Its review keeps the author and digest of the `saved` plan."""
    review = replace(get_review(saved), saved_digest=saved.digest, saved_by=saved.by)
    options = {**plan.options, "inventory": inventory}
    return with_review(
        replace(plan, by=process_identity(), reason=redact_data(reason) or plan.reason, options=options), review
    )


def require_unused(plan: Plan, store: JobStore) -> None:
    """Raise Refused if a job of this user started this saved plan, and made a change or can be resumed."""
    for job in store.jobs():
        try:
            if job.plan().review.get("saved_digest") != plan.digest:
                continue
            state = job.state()
        except BdopsError:
            continue  # A damaged job cannot be compared.
        if state.has_acted or state.status in ("running", "paused", "done"):
            raise Refused(
                f"this plan was already started, as job {job.id}. Nothing was done",
                hint=_REPLAN_HINT if state.is_over else f"bdops jobs resume {quote(job.id)}",
                code="PLAN_USED",
            )


def require_fresh(plan: Plan, now: datetime, *, accepted: bool) -> None:
    """Raise Refused for an old plan unless OLD is `accepted`, and UsageError if it is accepted needlessly."""
    loses = bool(get_review(plan).loss) or any(planned.loss.recovery is None for planned in plan.losses)
    age_s = (now - datetime.fromisoformat(plan.made_at)).total_seconds()
    limit_s = MAX_AGE_OF_LOSS_S if loses else MAX_AGE_S
    if age_s > limit_s and not accepted:
        raise Refused(
            f"this plan is {format_duration(age_s)} old. A plan {'that destroys data ' if loses else ''}must be "
            f"started within {format_duration(limit_s)}. Nothing was done",
            hint=f"{_REPLAN_HINT} To run this one anyway, add --accept-risk {OLD}",
            code="PLAN_OLD",
        )
    if accepted and age_s <= limit_s:
        raise UsageError(f"--accept-risk {OLD}: this plan is not too old", hint="Remove the option.")


def revalidate(plan: Plan, site: Site, *, unchecked: bool = False) -> Plan:
    """Compare a saved plan with the cluster, and return it with a fresh baseline.

    `unchecked` means that the operator accepts UNCHECKED. Raises StalePlan with the changes, Refused for steps that
    cannot be checked, StateUnknown, and the errors of the hosts.
    """
    _refuse(stale_differences(plan, site.deployments), "the inventory")
    require_same_clusters(plan, site)
    review = get_review(plan)
    changes, baseline = list(_restarted(plan, site)), dict(plan.baseline)
    unverifiable: list[Step] = []
    for component in plan.components:
        driver, steps = site.drivers[component], [s for s in plan.steps if s.component == component]
        state = _read_for(driver, steps)
        changes += _availability_changes(plan, site, component, driver.down(state))
        outdated = driver.outdated(state, steps)
        changes += [text for texts in outdated.values() for text in texts]
        changes += new_reasons(_current_reasons(plan, component, driver, state), (*review.waits, *review.accepted))
        unverifiable += [s for s in steps if not (s.instance or {GATE, SOAK} & {*s.acts} or s.id in outdated)]
        baseline[component] = driver.baseline(state)
    _refuse(changes, "the cluster")
    _require_checked(unverifiable, accepted=unchecked)
    return replace(plan, baseline=baseline)


def _read_for(driver: Driver[Any], steps: Sequence[Step]) -> Any:
    driver.limit_reads({action for step in steps for action in step.acts})
    driver.focus([s.instance for s in steps if s.instance and s.last_gated >= 0])
    return driver.read(timeout_s=collection_timeout(READ_TIMEOUT_S))


def _availability_changes(plan: Plan, site: Site, component: str, down: Mapping[str, str]) -> list[str]:
    instances = {i.name for d in site.deployments if d.component == component for i in d.instances}
    return [
        *(f"{name} is down now: {reason}" for name, reason in down.items() if name not in plan.down),
        *(f"{name} was down, and is up now" for name in plan.down if name in instances and name not in down),
    ]


def _require_checked(unverifiable: Sequence[Step], *, accepted: bool) -> None:
    if unverifiable and not accepted:
        raise Refused(
            f"cannot verify that {plural(len(unverifiable), 'step')} of this plan would be planned the same now: "
            f"{format_list((f'{s.name} ({s.acts[0]})' for s in unverifiable), 3)}. Nothing was done",
            hint=f"Compare the plan with a new --dry-run. If they match, add --accept-risk {UNCHECKED}",
            code="PLAN_UNCHECKED",
        )
    if accepted and not unverifiable:
        raise UsageError(f"--accept-risk {UNCHECKED}: every step of this plan was checked", hint="Remove the option.")


def new_reasons(now: Sequence[Reason], reviewed: Sequence[Reason]) -> list[str]:
    """Describe the current gate reasons for objects that the review did not list under the same rule."""
    known = {(r.rule, name) for r in reviewed for name in r.objects or ("",)}
    return [
        describe(replace(r, objects=new))
        for r in now
        if (new := tuple(name for name in r.objects or ("",) if (r.rule, name) not in known))
    ]


def _current_reasons(plan: Plan, component: str, driver: Driver[Any], state: Any) -> list[Reason]:
    """Return the gates' current refusals and accepted risks. Waits are omitted, because the job handles them.

    The gates use the reviewed baseline, since the reviewer did not agree to anything that was lost afterwards.
    """
    facts = driver.gate(state, plan.baseline.get(component, {}))
    results = [evaluate(facts, names, plan.accepted) for names in _stopped_by_wave(plan, component) if names]
    results += (result for _, result in initial_gate_results(driver, component, plan.steps, plan.accepted)[0])
    stopped = {s.instance for s in plan.steps if s.component == component and s.instance and s.last_gated >= 0}
    starts, down = driver.check_startup(stopped), driver.down(state)
    results += [check_next_start(s, starts, down, plan.accepted) for s in plan.steps if s.instance in starts]
    return [r for a in results for r in (*a.accepted, *(r for r in a.reasons if r.verdict is not Permission.WAIT))]


def _stopped_by_wave(plan: Plan, component: str) -> Iterator[set[str]]:
    """Yield the instances that each wave stops, except drained ones. The job gates those after their drain."""
    emptied = {name for s in plan.steps for name in s.taken_down}
    for wave in plan.waves:
        steps = [s for s in wave if s.component == component and EMPTY not in s.acts]
        names = {s.instance for s in steps if s.instance and s.last_gated >= 0} - emptied
        yield names | {name for s in steps if GATE in s.acts for name in s.together}


def _restarted(plan: Plan, site: Site) -> Iterator[str]:
    """Describe the processes that changed since planning. The job would mistake those for its own restarts."""
    instances = site.instances
    for name, current in read_all_processes(site.pool, [instances[name] for name in plan.processes]).items():
        if isinstance(current, BdopsError):
            raise current
        planned: Mapping[str, Any] | None = plan.processes[name]
        if is_new_process(current.process, planned):
            yield f"{name} was {'restarted' if planned else 'started'}"
        elif planned and current.process is None:
            yield f"{name} was stopped"


def _refuse(changes: Sequence[str], what: str) -> None:
    if distinct := list(dict.fromkeys(changes)):
        more = f"; and {len(distinct) - SHOWN} more" if len(distinct) > SHOWN else ""
        error = StalePlan(
            f"{what} has changed since the plan was made: {'; '.join(distinct[:SHOWN])}{more}. Nothing was done",
            hint=_REPLAN_HINT,
        )
        error.data = {"changes": distinct}
        raise error
