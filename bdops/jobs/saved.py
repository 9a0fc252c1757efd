"""A plan as a file that is reviewed first and started later: its digest, and whether it still holds."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from pathlib import Path
from typing import Any

from bdops.core.gate import Permission, Reason, describe, evaluate
from bdops.core.plan import EMPTY, GATE, Plan, Step, dump_plan, load_plan
from bdops.core.redaction import redact_data
from bdops.core.review import Review
from bdops.core.shell import quote
from bdops.core.step_arguments import as_json, from_json
from bdops.core.timeouts import collection_timeout
from bdops.core.units import format_duration, format_list, plural
from bdops.errors import BdopsError, ConfigError, Refused, UsageError
from bdops.jobs.independent import first_answers
from bdops.jobs.launch import Site, StalePlan, process_identity, require_same_clusters
from bdops.jobs.planning import READ_TIMEOUT_S, stale_differences
from bdops.jobs.stop_checks import start_answer
from bdops.jobs.store import JobStore
from bdops.plugin.driver import Driver
from bdops.storage.atomic import write_output_file
from bdops.transport.services.actions import is_new_process, read_all_processes
from bdops.user_files.reading import parse_json, read_file

UNCHECKED = "PLAN_UNCHECKED"
"""The risk of starting steps of which nothing tells whether they still fit the cluster."""
OLD = "PLAN_OLD"
"""The risk of starting a plan long after it was made: gates see the cluster, and not what people meant by it."""
MAX_AGE_S, MAX_AGE_OF_LOSS_S = 7 * 86400, 86400
LEAST_DIGITS = 12
"""Of a digest that is typed."""
SHOWN = 6

_ANEW = "make the plan again with --dry-run --plan-out FILE, and have that one reviewed"


def review_of(plan: Plan) -> Review:
    """What is kept with a plan; an empty one where nothing is. Raises ConfigError when it cannot be read."""
    try:
        return from_json(plan.review, Review)
    except ValueError as e:
        raise ConfigError(f"the plan is of another version of bdops: {e}", code="PLAN_VERSION") from None


def with_review(plan: Plan, review: Review) -> Plan:
    """The plan with this kept in it."""
    return replace(plan, review=redact_data(as_json(review)))


def save_plan(plan: Plan, path: Path, *, beside: bytes | None = None) -> None:
    """Write a plan with its digest. `beside` is a JSON object whose keys the file has too. Raises OperationFailed."""
    head = beside.rstrip().removesuffix(b"}").rstrip() + b"," if beside else b"{"
    with write_output_file(path, "the plan") as file:
        file.write(head + f'\n  "digest": "{plan.digest}",\n  "job": {dump_plan(plan)}\n}}\n'.encode())


def saved_plan(path: Path, digest: str | None = None) -> Plan:
    """The plan of a file. `digest` is that of the reviewed plan, or its beginning.

    Raises ConfigError for a file that has no plan, Refused when the plan does not have its own digest or the one given,
    UsageError for what is no digest.
    """
    where = str(path)
    try:
        content = parse_json(read_file(path, "the plan", code="PLAN_INVALID"), where, code="PLAN_INVALID")
        if not isinstance(content, dict) or not {"job", "digest"} <= content.keys():
            raise ValueError("it has no job in it; a plan that was made from a saved state cannot be started")
        plan = load_plan(json.dumps(content["job"]))
    except (OSError, ValueError) as e:
        raise ConfigError(
            f"this is no plan to start: {getattr(e, 'strerror', None) or e}",
            where=where,
            hint="a command that changes something writes one with --dry-run --plan-out FILE",
            code="PLAN_INVALID",
        ) from None
    if plan.digest != content["digest"]:
        raise Refused(
            "the plan does not have the digest that it was saved with: it was changed. Nothing was done",
            where=where,
            hint=_ANEW,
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
                hint="take the file that belongs to the reviewed report",
                code="PLAN_DIGEST",
            )
    return plan


def require_own_risks(risks: Collection[str]) -> None:
    """Raises UsageError for a risk that is not one of starting a saved plan."""
    if others := set(risks) - {OLD, UNCHECKED}:
        raise UsageError(
            f"--accept-risk {min(others)}: the risks of a saved plan are part of what was reviewed",
            hint="make the plan again with that option",
        )


def startable(file: Path, digest: str | None, store: JobStore, risks: Collection[str], now: datetime) -> Plan:
    """The plan of a file, if it is the reviewed one, was not started yet, and is not too old. Raises BdopsError."""
    saved = saved_plan(file, digest)
    require_unused(saved, store)
    require_fresh(saved, now, accepted=OLD in risks)
    return saved


def taken_over(plan: Plan, saved: Plan, *, reason: str | None, inventory: str) -> Plan:
    """The plan as that of who starts it. Its review keeps whose the `saved` one was, and its digest."""
    review = replace(review_of(saved), saved_digest=saved.digest, saved_by=saved.by)
    options = {**plan.options, "inventory": inventory}
    return with_review(
        replace(plan, by=process_identity(), reason=redact_data(reason) or plan.reason, options=options), review
    )


def require_unused(plan: Plan, store: JobStore) -> None:
    """Raises Refused when a job of this user has begun this saved plan, and has acted or can still be resumed."""
    for job in store.jobs():
        try:
            if job.plan().review.get("saved_digest") != plan.digest:
                continue
            state = job.state()
        except BdopsError:
            continue  # a damaged job tells nothing
        if state.has_acted or state.status in ("running", "paused", "done"):
            raise Refused(
                f"this plan was started already, as job {job.id}. Nothing was done",
                hint=_ANEW if state.is_over else f"bdops jobs resume {quote(job.id)}",
                code="PLAN_USED",
            )


def require_fresh(plan: Plan, now: datetime, *, accepted: bool) -> None:
    """Raises Refused for a plan that is too old, unless OLD is `accepted`; UsageError where that is not needed."""
    loses = bool(review_of(plan).loss) or any(planned.loss.recovery is None for planned in plan.losses)
    age_s = (now - datetime.fromisoformat(plan.made_at)).total_seconds()
    limit_s = MAX_AGE_OF_LOSS_S if loses else MAX_AGE_S
    if age_s > limit_s and not accepted:
        raise Refused(
            f"this plan is {format_duration(age_s)} old. A plan {'that gives up data ' if loses else ''}must be "
            f"started within {format_duration(limit_s)}. Nothing was done",
            hint=f"{_ANEW}; or, if it is still wanted as it is: --accept-risk {OLD}",
            code="PLAN_OLD",
        )
    if accepted and age_s <= limit_s:
        raise UsageError(f"--accept-risk {OLD}: this plan is not too old", hint="leave it out")


def still_holding(plan: Plan, site: Site, *, unchecked: bool = False) -> Plan:
    """Read the cluster and hold a saved plan against it. Returns the plan with the measurements of now.

    `unchecked`: the operator accepts UNCHECKED. Raises StalePlan with what has changed, Refused for steps that cannot
    be checked, StateUnknown, and what the hosts raise.
    """
    _refuse(stale_differences(plan, site.deployments), "the inventory")
    require_same_clusters(plan, site)
    review = review_of(plan)
    changes, baseline = list(_restarted(plan, site)), dict(plan.baseline)
    blind: list[Step] = []
    for component in plan.components:
        actor, steps = site.drivers[component], [s for s in plan.steps if s.component == component]
        actor.limit_reads({act for step in steps for act in step.acts})
        actor.focus([s.instance for s in steps if s.instance and s.last_gated >= 0])
        state = actor.read(timeout_s=collection_timeout(READ_TIMEOUT_S))
        down = actor.down(state)
        changes += [f"{name} is down now: {why}" for name, why in down.items() if name not in plan.down]
        mine = {i.name for d in site.deployments if d.component == component for i in d.instances}
        changes += [f"{name} was down, and serves now" for name in plan.down if name in mine and name not in down]
        outdated = actor.outdated(state, steps)
        changes += [text for texts in outdated.values() for text in texts]
        changes += new_reasons(_against(plan, component, actor, state), (*review.waits, *review.accepted))
        blind += [s for s in steps if not (s.instance or GATE in s.acts or s.id in outdated)]
        baseline[component] = actor.baseline(state)
    _refuse(changes, "the cluster")
    if blind and not unchecked:
        raise Refused(
            f"cannot tell whether {plural(len(blind), 'step')} of this plan would be planned the same now: "
            f"{format_list((f'{s.name} ({s.acts[0]})' for s in blind), 3)}. Nothing was done",
            hint=f"compare it with a new --dry-run of its command; if that is the same: --accept-risk {UNCHECKED}",
            code="PLAN_UNCHECKED",
        )
    if unchecked and not blind:
        raise UsageError(f"--accept-risk {UNCHECKED}: every step of this plan was checked", hint="leave it out")
    return replace(plan, baseline=baseline)


def new_reasons(now: Sequence[Reason], reviewed: Sequence[Reason]) -> list[str]:
    """In words, what gates say now about objects that the review did not name under the same rule. Pure."""
    known = {(r.rule, name) for r in reviewed for name in r.objects or ("",)}
    return [
        describe(replace(r, objects=new))
        for r in now
        if (new := tuple(name for name in r.objects or ("",) if (r.rule, name) not in known))
    ]


def _against(plan: Plan, component: str, driver: Driver[Any], state: Any) -> list[Reason]:
    """What the gates refuse now, or let pass only as an accepted risk. The job waits for what passes by itself.

    They compare with the measurements of the review: what was lost since is no part of what was agreed to.
    """
    facts = driver.gate(state, plan.baseline.get(component, {}))
    answers = []
    # The job asks about an instance that it empties when that is done.
    emptied = {name for s in plan.steps for name in s.taken_down}
    for wave in plan.waves:
        steps = [s for s in wave if s.component == component and EMPTY not in s.acts]
        names = {s.instance for s in steps if s.instance and s.last_gated >= 0} - emptied
        names.update(name for s in steps if GATE in s.acts for name in s.together)
        if names:
            answers.append(evaluate(facts, names, plan.accepted))
    answers += (found for _, found in first_answers(driver, component, plan.steps, plan.accepted)[0])
    stopped = {s.instance for s in plan.steps if s.component == component and s.instance and s.last_gated >= 0}
    starts, down = driver.check_startup(stopped), driver.down(state)
    answers += [start_answer(s, starts, down, plan.accepted) for s in plan.steps if s.instance in starts]
    return [r for a in answers for r in (*a.accepted, *(r for r in a.reasons if r.verdict is not Permission.WAIT))]


def _restarted(plan: Plan, site: Site) -> Iterator[str]:
    """A job takes another process than the plan's for its own restart, and would leave that instance out."""
    instances = site.instances
    for name, found in read_all_processes(site.pool, [instances[name] for name in plan.processes]).items():
        if isinstance(found, BdopsError):
            raise found
        then: Mapping[str, Any] | None = plan.processes[name]
        if is_new_process(found.process, then):
            yield f"{name} was {'restarted' if then else 'started'}"
        elif then and found.process is None:
            yield f"{name} was stopped"


def _refuse(changes: Sequence[str], what: str) -> None:
    if found := list(dict.fromkeys(changes)):
        more = f"; and {len(found) - SHOWN} more" if len(found) > SHOWN else ""
        error = StalePlan(
            f"{what} has changed since the plan was made: {'; '.join(found[:SHOWN])}{more}. Nothing was done",
            hint=_ANEW,
        )
        error.data = {"changes": found}
        raise error
