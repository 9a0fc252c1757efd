"""Turns a playbook and its parameters into the steps of a job: expands loops, renders templates, and evaluates
conditions.

Templates that use `results` are rendered only when their step is reached, by `ready`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from itertools import chain, count
from typing import Any

from bdops.core.plan import Step, Target
from bdops.core.playbook_step import PlaybookArguments, Wait
from bdops.core.sanitize import sanitize
from bdops.core.shell import quote
from bdops.core.step_arguments import as_json, step_arguments
from bdops.errors import ConfigError, UsageError
from bdops.inventory.problems import spelling_hint
from bdops.playbooks import templates
from bdops.playbooks.load import INVALID, parse_value
from bdops.playbooks.model import ForEach, Operation, Parameter, Phase, Playbook, PlaybookStep

SKIP = "skip"
MAX_STEPS = 1_000
"""The limit for a plan, counting each loop iteration."""
RESULTS = "results"
_TEMPLATE_FIELDS = ("given", "wait", "approve", "say", "archive")
Item = Mapping[str, Any]


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterContext:
    """The cluster that a playbook runs on.

    `hosts` and `instances` resolve a selector to items with a `name`, or raise UsageError.
    """

    cluster: str
    components: tuple[str, ...]
    engines: tuple[str, ...] = ()
    """The components that run work, and so are drained before a stop."""
    hosts: Callable[[str], Sequence[Item]]
    instances: Callable[[str], Sequence[Item]]


def resolve_parameters(playbook: Playbook, given: Sequence[str]) -> dict[str, Any]:
    """Return each parameter's value from the `name=value` arguments or its default. Raises UsageError."""
    known = {p.name: p for p in playbook.parameters}
    values: dict[str, Any] = {}
    help_hint = f"See `bdops run {quote(playbook.source)} --help`."
    for word in given:
        name, equals, text = word.partition("=")
        if not equals:
            raise UsageError(f"-e {word}: expected name=value", hint=help_hint)
        if name not in known:
            hint = spelling_hint(name, known, "parameters")
            raise UsageError(f"-e {name}: the playbook {playbook.name} has no such parameter", hint=hint)
        if name in values:
            raise UsageError(f"-e {name} is given twice")
        try:
            values[name] = parse_value(known[name], text)
        except ValueError as e:
            raise UsageError(f"-e {name}: {e}", hint=help_hint) from None
    missing = [p for p in playbook.parameters if p.name not in values and p.default is None]
    if missing:
        words = ", ".join(f"{p.name} ({p.help.splitlines()[0]})" for p in missing)
        raise UsageError(
            f"the playbook {playbook.name} requires {words}", hint=f"Add -e {missing[0].name}=VALUE. {help_hint}"
        )
    return {p.name: values.get(p.name, p.default) for p in playbook.parameters}


def plan_targets(
    playbook: Playbook,
    parameters: Mapping[str, Any],
    cluster: ClusterContext,
    operations: Mapping[str, Operation],
) -> tuple[Target, ...]:
    """Return the playbook's steps in order, as targets whose `args` suffice to run them without the file.

    Raises ConfigError with the step's location, or UsageError for a selector that matches nothing.
    """
    context: dict[str, Any] = {
        **parameters,
        "cluster": {"name": cluster.cluster, "components": list(cluster.components), "engines": list(cluster.engines)},
    }
    targets: list[Target] = []
    taken: set[str] = set()
    for phase, steps in playbook.phases.items():
        for step in steps:
            for target in _step_targets(step, phase, context, cluster, operations):
                names = chain([target.name], (f"{target.name} #{n}" for n in count(2)))
                name = next(name for name in names if name not in taken)
                taken.add(name)
                targets.append(replace(target, name=name, rank=len(targets)))
                if len(targets) > MAX_STEPS:
                    raise ConfigError(f"the playbook expands to more than {MAX_STEPS} steps", where=step.where)
    return tuple(targets)


def ready(args: PlaybookArguments, results: Mapping[str, Any]) -> PlaybookArguments | None:
    """Render a step's remaining templates. Return None if its condition is false. Raises ConfigError."""
    context = {**args.context, RESULTS: results}
    try:
        if args.when is not None and not templates.holds(args.when, context):
            return None
        return replace(_rendered(args, args.left, context), when=None, left=())
    except ValueError as e:
        raise ConfigError(str(e), where=args.where, code=INVALID) from None


def first_questions(steps: Iterable[Step]) -> list[str]:
    """Return the approvals that can be requested together before the job starts.

    These depend on no result, and precede every step that may make a change, which includes `exec`.
    """
    questions = []
    for step in (s for s in steps if s.acts != (SKIP,)):
        args = step_arguments(step, PlaybookArguments)
        if args.approve and not args.late:
            questions.append(readable(args.approve))
        elif args.approve or args.wait or (args.do and (not args.reads or args.do == "exec")):
            break
    return questions


def _rendered(args: PlaybookArguments, fields: Iterable[str], context: Mapping[str, Any]) -> PlaybookArguments:
    """Render the templates in the given fields."""
    values = {name: templates.render(_templates(args, name), context) for name in fields}
    if wait := values.get("wait"):
        values["wait"] = Wait(**{**wait, "selector": _text(wait["selector"]), "codes": tuple(map(str, wait["codes"]))})
    # A template that is a single expression keeps its type, such as a number.
    values |= {name: _text(values[name]) for name in ("approve", "say", "archive") if name in values}
    return replace(args, **values)


def _text(value: Any) -> str | None:
    return None if value is None else str(value)


def _templates(args: PlaybookArguments, name: str) -> Any:
    return asdict(args.wait) if name == "wait" and args.wait else getattr(args, name)


def _step_targets(
    step: PlaybookStep,
    phase: Phase,
    context: Mapping[str, Any],
    cluster: ClusterContext,
    operations: Mapping[str, Operation],
) -> Iterator[Target]:
    try:
        for item in _items(step, context, cluster):
            yield _target(step, phase, {**context, **({} if item is None else {"item": item})}, operations)
    except UsageError as e:
        e.where = e.where or step.where
        raise
    except ValueError as e:
        raise ConfigError(str(e), where=step.where, code=INVALID) from None


def _items(step: PlaybookStep, context: Mapping[str, Any], cluster: ClusterContext) -> Sequence[Any]:
    """Return a step's loop items, omitting those whose condition is already known to be false.

    The result is `(None,)` without a loop, or if the condition is false regardless of the item.
    """
    if step.for_each is None or (_is_decidable(step.when, {"item"}) and not templates.holds(step.when or "", context)):
        return (None,)
    items = _all_items(step.for_each, context, cluster)
    if not _is_decidable(step.when, set()):
        return items
    return [item for item in items if templates.holds(step.when or "", {**context, "item": item})]


def _all_items(each: ForEach, context: Mapping[str, Any], cluster: ClusterContext) -> Sequence[Any]:
    value = templates.render(each.value, context)
    if each.over == "hosts":
        return cluster.hosts(str(value))
    if each.over == "instances":
        return cluster.instances(str(value))
    if not isinstance(value, list):
        raise ValueError(f"for_each: expected a list, found {str(value)[:60]!r}")
    return value


def _is_decidable(condition: str | None, without: set[str]) -> bool:
    """Return whether there is a condition that can be evaluated now, without results or the names `without`."""
    return condition is not None and not templates.names_in_condition(condition) & ({RESULTS} | without)


def _target(
    step: PlaybookStep, phase: Phase, context: Mapping[str, Any], operations: Mapping[str, Operation]
) -> Target:
    operation = operations[step.do] if step.do else None
    item = context.get("item")
    key = None if item is None else str(item.get("name", item) if isinstance(item, Mapping) else item)
    when, skipped = step.when, False
    if _is_decidable(step.when, set()):
        when, skipped = None, not templates.holds(step.when or "", context)
    args = PlaybookArguments(
        do=step.do,
        reads=operation is not None and operation.kind == "reads",
        given=step.given,
        wait=step.wait,
        approve=step.approve,
        say=step.say,
        archive=step.archive,
        when=when,
        late=step.late,
        register=step.register,
        key=key,
        exit_codes=step.exit_codes,
        go_on=step.go_on,
        where=step.where,
        context=context,
    )
    name = step.name
    if not skipped:
        # Each field is rendered only once, so that a parameter's value is never treated as a template.
        left = tuple(f for f in _TEMPLATE_FIELDS if RESULTS in templates.names_in(_templates(args, f)))
        late = step.late
        if left or when is not None:
            late = late or "it depends on the results of earlier steps"
        elif phase:
            late = late or "it depends on the outcome of earlier steps"
        args = replace(_rendered(args, set(_TEMPLATE_FIELDS) - set(left), context), left=left, late=late)
        if RESULTS not in templates.names_in(name):
            name = str(templates.render(name, context))
    return Target(
        name=readable(" ".join(name.split())[:80] + (f" ({key})" if key else "")),
        acts=(SKIP if skipped else step.kind,),
        role={"": "", "failure": "on failure", "end": "finally"}[phase],
        phase=phase,
        note=readable(f"skipped: not ({step.when})" if skipped else _note(args)),
        args=as_json(args),
    )


def readable(text: str) -> str:
    """Return text as one line without control characters or direction marks."""
    return sanitize(text.replace("\n", " "))


def _note(args: PlaybookArguments) -> str:
    """Describe a step for the plan's table."""
    when = f"; if {args.when}" if args.when else ""
    if args.do:
        late = f"; planned when it is reached: {args.late}" if args.late and not args.reads else ""
        given = " ".join(f"{k}={_words(v)}" for k, v in args.given.items() if v != "")
        return f"{args.do} {given}".strip() + when + late
    if wait := args.wait:
        checks = ", ".join(wait.codes) or "all checks"
        scope = f" of {wait.selector}" if wait.selector else ""
        severity = f"at least {wait.at_least}" if wait.at_least else wait.at_most
        return f"until {checks}{scope} are {severity}, for at most {wait.timeout_s:g} s{when}"
    if args.approve:
        return f"asks for approval: {args.approve}{when}"
    if args.say:
        return f"prints: {args.say}{when}"
    return f"archives all results in {args.archive}{when}"


def _words(value: Any) -> str:
    return " ".join(map(str, value)) if isinstance(value, list) else str(value)


def playbook_help(playbook: Playbook) -> str:
    """Return the text of `bdops run FILE --help`: the description, the parameters and the steps."""
    lines = [
        f"Usage: bdops run {quote(playbook.source)} [-e name=value]...",
        "",
        *(f"  {x}" for x in _paragraph(playbook)),
    ]
    if playbook.parameters:
        lines += ["", "Parameters (-e name=value):"]
        width = max(len(p.name) for p in playbook.parameters)
        lines += [f"  {p.name:<{width}}  {_parameter_help(p)}" for p in playbook.parameters]
    for phase, title in (("", "Steps"), ("failure", "On failure"), ("end", "Finally")):
        if steps := playbook.phases[phase]:  # type: ignore[index]
            lines += ["", f"{title}:"]
            lines += [f"  {number}. {_step_help(step)}" for number, step in enumerate(steps, 1)]
    return "\n".join(lines) + "\n"


def _paragraph(playbook: Playbook) -> list[str]:
    return playbook.help.strip().splitlines()


def _parameter_help(parameter: Parameter) -> str:
    kind = "|".join(map(str, parameter.choices)) or parameter.type
    default = "required" if parameter.default is None else f"default: {parameter.default}"
    return f"{' '.join(parameter.help.split())} [{kind}; {default}]"


def _step_help(step: PlaybookStep) -> str:
    each = f", for each of {_words(step.for_each.value)}" if step.for_each else ""
    when = f", if {step.when}" if step.when else ""
    what = f" ({step.do})" if step.do and step.do != step.name else " (asks)" if step.approve else ""
    return f"{' '.join(step.name.split())}{what}{each}{when}"
