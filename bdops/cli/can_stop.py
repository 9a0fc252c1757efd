"""`bdops COMPONENT can-stop`: a gate, asked by a person, a script or a monitoring system."""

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
    """Judge the named instances, or find the largest safe set of them; sets the exit code to the verdict's."""
    from bdops.registry import component as component_of

    known = component_of(component)
    if known.gate is None:
        raise UsageError(f"{component} has no gate", hint="give its COMPONENT a `gate`: docs/adding-a-component.md")
    selector = ",".join(words) or None
    whole = None if file else session.deployment(component, selector).name
    readings = known.gate_readings
    if known.candidate_readings and not file:
        readings |= known.candidate_readings(_selected(session, component, selector) if words or largest else ())
    state = session.state(component, whole, file, readings)
    facts: GateFacts = known.gate(state)
    if file and not facts.names:
        raise UsageError(
            f"{file} does not tell which instances there are",
            hint=f"save a state that does: bdops {component} state save FILE",
        )
    names = _named_in(facts, words) if file else _selected(session, component, selector)
    if not words and not largest:
        raise UsageError(
            "which instances?", hint=f"bdops {component} can-stop node3, or --max for the largest safe set"
        )
    if largest:
        found = largest_safe_set(names, facts, accepted)
        answer = evaluate(facts, found.names, accepted)
        how = "no larger one exists" if found.proved else "the best found, not proved"
        summary = f"{len(found.names)} of {len(names)} may go down together ({how}): {', '.join(found.names) or 'none'}"
        extra: dict[str, Any] = {"largest": list(found.names), "proved": found.proved}
        if not found.names:
            answer = _merged(evaluate(facts, names, accepted))
    else:
        answer = evaluate(facts, names, accepted)
        summary = f"{answer.verdict.value.upper()}: {', '.join(answer.candidates)}"
        extra = {}
    session.show(report(answer, summary, extra, notes_of(facts, answer)))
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


def notes_of(facts: GateFacts, answer: GateResult) -> list[str]:
    """What whoever stops them by hand must know of a yes. Each note comes once, after the instances that it is for."""
    about: dict[str, list[str]] = {}
    for name in answer.candidates if answer.verdict is Permission.OK else ():
        if note := facts.notes.get(name):
            about.setdefault(note, []).append(name)
    return [f"{format_list(names, 3)}: {note}" for note, names in about.items()]


def report(answer: GateResult, summary: str, extra: dict[str, Any], notes: Sequence[str] = ()) -> Report:
    """One row per rule that speaks against it, with all the objects in JSON."""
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
    empty = "no rule forbids the stop, but heed the note" if notes else "nothing speaks against it"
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


def _named_in(facts: GateFacts, words: Sequence[str]) -> list[str]:
    """The instances that words mean where there is no inventory: a whole name, or the end of one."""
    known = sorted(facts.names)
    if not words:
        return known
    found: dict[str, None] = {}
    for word in (w for each in words for w in each.split(",")):
        mine = [n for n in known if n == word or n.endswith(f"/{word}") or f"/{word}/" in n]
        if not mine:
            raise UsageError(f"the state has no instance {word!r}", hint=f"it has {', '.join(known[:6])}")
        found |= dict.fromkeys(mine)
    return list(found)
