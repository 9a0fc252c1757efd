"""`bdops COMPONENT can-stop`: evaluates a component's gate for an operator, a script or a monitoring system."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from itertools import chain
from operator import attrgetter
from pathlib import Path
from typing import TYPE_CHECKING, Any

from bdops.core.gate import GateFacts, GateResult, Permission, Reason, evaluate
from bdops.core.indexes import group_by
from bdops.core.report import Column, Report, Table
from bdops.core.units import format_list
from bdops.core.waves import largest_safe_set
from bdops.errors import UsageError

if TYPE_CHECKING:
    from bdops.cli.session import Session

_STATUS = {"ok": "ok", "wait": "warning", "refuse": "refused", "unknown": "unknown"}


def answer_can_stop(
    session: Session,
    component: str,
    words: Sequence[str],
    *,
    largest: bool,
    accepted: Collection[str],
    file: Path | None,
) -> None:
    """Evaluate the named instances, or find their largest safe subset. The verdict sets the exit code."""
    from bdops.registry import component as component_of

    known = component_of(component)
    if known.gate is None:
        raise UsageError(
            f"{component} has no gate", hint="Give its COMPONENT a `gate`. See `bdops docs adding-a-component`."
        )
    selector = ",".join(words) or None
    deployment = None if file else session.deployment(component, selector).name
    readings = known.gate_readings
    if known.candidate_readings and not file:
        readings |= known.candidate_readings(_selected(session, component, selector) if words or largest else ())
    state = session.state(component, deployment, file, readings)
    facts: GateFacts = known.gate(state)
    if file and not facts.names:
        raise UsageError(
            f"{file} does not list the instances",
            hint=f"Save a complete state with `bdops {component} state save FILE`.",
        )
    names = _resolve_names(facts, words) if file else _selected(session, component, selector)
    if not words and not largest:
        raise UsageError(
            "no instance was named",
            hint=f"Name the instances, or find the largest safe set with `bdops {component} can-stop --max`.",
        )
    if largest:
        safe_set = largest_safe_set(names, facts, accepted)
        answer = evaluate(facts, safe_set.names, accepted)
        quality = "no larger one exists" if safe_set.proved else "the best found, not proven optimal"
        summary = (
            f"{len(safe_set.names)} of {len(names)} may go down together ({quality}): "
            f"{', '.join(safe_set.names) or 'none'}"
        )
        extra: dict[str, Any] = {"largest": list(safe_set.names), "proved": safe_set.proved}
        if not safe_set.names:
            answer = _merged(evaluate(facts, names, accepted))
    else:
        answer = evaluate(facts, names, accepted)
        summary = f"{answer.verdict.value.upper()}: {', '.join(answer.candidates)}"
        extra = {}
    session.show(report(answer, summary, extra, stop_notes(facts, answer)))
    session.exit_code = answer.verdict.exit_code


def _merged(answer: GateResult) -> GateResult:
    """Join the reasons that differ only in objects and instances. A whole cluster has one for each set of replicas."""

    def merge(reasons: Sequence[Reason]) -> tuple[Reason, ...]:
        groups = group_by(reasons, attrgetter("rule", "verdict", "harm", "acceptable"))
        return tuple(
            replace(
                group[0],
                objects=tuple(dict.fromkeys(chain.from_iterable(reason.objects for reason in group))),
                instances=tuple(sorted(set(chain.from_iterable(reason.instances for reason in group)))),
            )
            for group in groups.values()
        )

    return replace(answer, reasons=merge(answer.reasons), accepted=merge(answer.accepted))


def stop_notes(facts: GateFacts, answer: GateResult) -> list[str]:
    """Return the warnings for stopping the instances by hand. Each appears once, with its instances."""
    about: dict[str, list[str]] = {}
    for name in answer.candidates if answer.verdict is Permission.OK else ():
        if note := facts.notes.get(name):
            about.setdefault(note, []).append(name)
    return [f"{format_list(names, 3)}: {note}" for note, names in about.items()]


def report(answer: GateResult, summary: str, extra: dict[str, Any], notes: Sequence[str] = ()) -> Report:
    """Return one row per reason. The JSON output lists all objects."""
    rows = [
        {
            "rule": r.rule,
            "verdict": r.verdict.value,
            "count": len(r.objects),
            "objects": list(r.objects),
            "first": ", ".join(r.objects[:5]) + (" ..." if len(r.objects) > 5 else ""),
            "harm": r.harm,
            "instances": list(r.instances),
            "override": r.override,
            "accepted": is_accepted,
        }
        for is_accepted, reasons in ((False, answer.reasons), (True, answer.accepted))
        for r in reasons
    ]
    columns = (
        Column("rule"), Column("verdict"), Column("count"), Column("first", "objects"), Column("harm"),
        Column("instances"), Column("override"), Column("accepted", wide=True),
    )  # fmt: skip
    empty = "no rule forbids the stop, but read the note" if notes else "no rule forbids the stop"
    return Report(
        status=_STATUS[answer.verdict.value],  # type: ignore[arg-type]
        summary=summary,
        facts={
            "_verdict": answer.verdict.value,
            "_candidates": list(answer.candidates),
            **{f"_{k}": v for k, v in extra.items()},
            **({"note": ". ".join(notes)} if notes else {}),
        },
        tables=(Table(name="reasons", columns=columns, rows=rows, empty=empty),),
    )


def _selected(session: Session, component: str, selector: str | None) -> list[str]:
    return list(session.selection(component, selector).names)


def _resolve_names(facts: GateFacts, words: Sequence[str]) -> list[str]:
    """Resolve instance names without an inventory. A word may be a full name or a part of one."""
    known = sorted(facts.names)
    if not words:
        return known
    names: dict[str, None] = {}
    for word in (w for argument in words for w in argument.split(",")):
        matches = [n for n in known if n == word or n.endswith(f"/{word}") or f"/{word}/" in n]
        if not matches:
            raise UsageError(
                f"the state has no instance {word!r}", hint=f"Its instances include {', '.join(known[:6])}."
            )
        names |= dict.fromkeys(matches)
    return list(names)
