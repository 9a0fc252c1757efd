"""The dry run of a playbook tries the logins and rights that its steps need, and changes nothing.

A step that is planned only when it is reached would otherwise find a missing login in the middle of the night.
"""

from __future__ import annotations

import threading
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Literal, get_args

from bdops.cli.endpoints import doors_of
from bdops.cli.session import Session
from bdops.collect.parallel import read_all
from bdops.core import shell
from bdops.core.model import Cluster, Deployment, Host
from bdops.core.plan import Plan, Step
from bdops.core.playbook_step import PlaybookArguments
from bdops.core.sanitize import sanitize
from bdops.core.step_arguments import step_arguments
from bdops.core.units import format_list
from bdops.errors import BdopsError, ConfigError, NotAuthorised, StateUnknown, UsageError
from bdops.inventory.selectors import select, select_hosts
from bdops.jobs.lease import lease_hosts
from bdops.registry import component
from bdops.transport import permissions
from bdops.transport.ssh.pool import SshPool, queue_time_s

ON_HOSTS = frozenset({"exec", "pull", "look"})
ON_SERVICES = frozenset({"restart", "start", "stop", "maintain", "decommission"})
"""The last words of operations that log in to the hosts that they name, and of those that act on services there."""
_NAMING = ("selector", "host", "broker", "node", "datanode")
"""The words of operations that name hosts or instances."""

Outcome = Literal["ok", "missing", "not known"]


@dataclass(frozen=True, slots=True)
class Trial:
    """One login or right: where it was tried, which steps need it, and what came of it.

    `stops`: one of these steps would end the playbook, and not only be noted (`go_on`).
    """

    where: str
    steps: tuple[str, ...]
    stops: bool
    outcome: Outcome
    said: str = ""
    hint: str | None = None


@dataclass(frozen=True, slots=True)
class _Need:
    """`attempt` returns what is missing, or None. Needs with the same `where` and `what` are tried once."""

    where: str
    what: str
    attempt: Callable[[], str | None]


def trials(session: Session, cluster: Cluster, plan: Plan, pool: SshPool) -> list[Trial]:
    """What came of every login and right that a playbook's steps need, all tried at once."""
    timeout_s = session.timeout_s
    needs: dict[str, _Need] = {}
    wanted_by: dict[str, list[Step]] = {}
    for step in plan.steps:
        for need in _needs_of(session, cluster, step, pool) if step.acts == ("operation",) else ():
            key = f"{need.where} {need.what}"
            needs.setdefault(key, need)
            wanted_by.setdefault(key, []).append(step)
    for host in lease_hosts(cluster.hosts):
        need = _work_dir(pool, host, timeout_s)
        needs.setdefault(f"{need.where} {need.what}", need)
    # One after the other in each place: threads that load one client library from two ends can block each other.
    turns = {need.where: threading.Lock() for need in needs.values()}
    tasks = {key: partial(_tried, need.attempt, turns[need.where]) for key, need in needs.items()}
    found = read_all(tasks, timeout_s=3 * timeout_s + queue_time_s(len(tasks), timeout_s), at_once=32)
    return [
        Trial(
            need.where,
            tuple(step.name for step in wanted_by.get(key, ())) or ("the job's lease",),
            any(not step_arguments(step, PlaybookArguments).go_on for step in wanted_by.get(key, ()))
            or key not in wanted_by,
            *(found.values.get(key) or ("not known", found.unread[key], None)),
        )
        for key, need in needs.items()
    ]


def lines_of(tried: Sequence[Trial]) -> list[str]:
    """Lines for people: what is missing or not known, once for all places that have the same; then the sum."""
    same: dict[tuple[str, str], list[Trial]] = {}
    for trial in sorted(tried, key=lambda t: t.outcome):
        if trial.outcome != "ok":
            same.setdefault((trial.outcome, trial.said), []).append(trial)
    lines = []
    for (outcome, said), group in same.items():
        lines.append(f"{outcome}: {format_list(dict.fromkeys(t.where for t in group), 4)}: {said}")
        steps = format_list(dict.fromkeys(step for t in group for step in t.steps), 3)
        lines.append(f"  needed for: {steps}" + ("" if any(t.stops for t in group) else " (the playbook would go on)"))
        lines += [f"  hint: {group[0].hint}"] if group[0].hint else []
    counts = Counter(trial.outcome for trial in tried)
    lines.append(f"logins and rights: {', '.join(f'{counts[o]} {o}' for o in get_args(Outcome) if counts[o])}")
    return [sanitize(line) for line in lines]


def _tried(attempt: Callable[[], str | None], turn: threading.Lock) -> tuple[Outcome, str, str | None]:
    """A server that does not answer says nothing of the login: it may be up by the time that the step is reached."""
    try:
        with turn:
            missing = attempt()
    except BdopsError as e:
        return "missing" if isinstance(e, NotAuthorised | ConfigError) else "not known", e.message, e.hint
    return ("missing", missing, None) if missing else ("ok", "", None)


def _needs_of(session: Session, cluster: Cluster, step: Step, pool: SshPool) -> Iterator[_Need]:
    args = step_arguments(step, PlaybookArguments)
    timeout_s = session.timeout_s
    name, _, command = (args.do or "").partition(" ")
    verb = (args.do or "").rpartition(" ")[2]
    for deployment in cluster.deployments:
        if name in (deployment.component, "check", "why") or (name == "host" and not args.reads):
            yield _Need(deployment.name, "login", partial(_missing_login, deployment, timeout_s))
        if name == deployment.component and not args.reads:
            yield from _right(deployment, command, timeout_s)
    acts_on_services = verb in ON_SERVICES or args.given.get("stop") is True
    if not acts_on_services and verb not in ON_HOSTS:
        return
    if "given" in args.left:
        yield _Need(step.name, "hosts", _depends_on_results)
        return
    named = [args.given[key] for key in _NAMING if args.given.get(key)]
    selector = ",".join(str(word) for value in named for word in (value if isinstance(value, list) else [value]))
    try:
        hosts = select_hosts(session.inventory(), selector, cluster=cluster.name)
        instances = select(session.inventory(), selector, cluster=cluster.name) if acts_on_services else ()
    except UsageError:
        return  # such as a broker's number; the step's own plan says what is wrong with it
    if not acts_on_services:
        argv = tuple(map(str, args.given.get("command") or ())) if args.given.get("sudo") is True else ()
        for host in (h for h in hosts if not h.ssh.none):
            yield _Need(host.name, "login", partial(_missing_shell, pool, host, timeout_s))
            if argv:
                yield _Need(
                    host.name,
                    shell.command("sudo", *argv),
                    partial(permissions.missing_sudo, pool, host, argv, timeout_s=timeout_s),
                )
    for i in instances:
        if name in (i.component, "host") and i.service and not i.host.ssh.none:
            yield _work_dir(pool, i.host, timeout_s)
            attempt = partial(permissions.missing_service_right, pool, i.host, i.service, timeout_s=timeout_s)
            yield _Need(i.name, "service", attempt)
            if name == "host":
                yield from _right(
                    next(d for d in cluster.deployments if d.component == i.component), "restart", timeout_s
                )


def _right(deployment: Deployment, command: str, timeout_s: float) -> Iterator[_Need]:
    if ask := component(deployment.component).missing_permission:
        yield _Need(deployment.name, command, partial(ask, deployment, command, timeout_s))


def _work_dir(pool: SshPool, host: Host, timeout_s: float) -> _Need:
    return _Need(host.name, "work_dir", partial(permissions.missing_work_dir, pool, host, timeout_s=timeout_s))


def _depends_on_results() -> None:
    raise StateUnknown("its hosts depend on what earlier steps find")


def _missing_shell(pool: SshPool, host: Host, timeout_s: float) -> str | None:
    done = pool.run(host, ("true",), timeout_s=timeout_s)
    return "the SSH user is let in, and its shell runs nothing" if done.exit_status else None


def _missing_login(deployment: Deployment, timeout_s: float) -> None:
    """Goes through the doors of one server of each kind. Raises why a login was refused, or why no door was open.

    A door that takes no login may be shut on purpose, as long as another one is open.
    """
    kinds = {instance.roles: instance for instance in reversed(deployment.instances)}
    doors = {str(n): door for n, door in enumerate(door for i in kinds.values() for door in doors_of(i))}
    tasks = {n: partial(_error_of, door.probe, timeout_s) for n, door in doors.items() if door.probe}
    errors: dict[str, BdopsError | None] = dict(read_all(tasks, timeout_s=timeout_s + 1).values)
    is_in = not tasks or None in errors.values()
    for n, error in errors.items():
        if isinstance(error, NotAuthorised | ConfigError) and (doors[n].login or not is_in):
            raise error
    if not is_in:
        raise next(filter(None, errors.values()), StateUnknown("no server answered"))


def _error_of(probe: Callable[[float], str], timeout_s: float) -> BdopsError | None:
    try:
        probe(timeout_s)
    except BdopsError as e:
        return e
    return None
