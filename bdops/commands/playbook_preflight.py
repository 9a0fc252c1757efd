"""Tests the logins and permissions that a playbook's steps need, as part of its dry run.

Without this, a step that is planned late would find a missing login only when it is reached.
"""

from __future__ import annotations

import threading
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Literal, get_args

from bdops.cli.endpoints import instance_endpoints
from bdops.cli.session import Session
from bdops.collect.parallel import read_all
from bdops.core import shell
from bdops.core.model import Cluster, Deployment, Host, Instance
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
"""The verbs of operations that log in to the selected hosts, and of those that manage services there."""
_NAMING = ("selector", "host", "broker", "node", "datanode")
"""The options that select hosts or instances."""

Outcome = Literal["ok", "missing", "not known"]


@dataclass(frozen=True, slots=True)
class Trial:
    """The result of testing one login or permission, with the steps that need it.

    `stops` means that a failure of one of these steps would end the playbook. The field names are JSON keys.
    """

    where: str
    steps: tuple[str, ...]
    stops: bool
    outcome: Outcome
    said: str = ""
    hint: str | None = None


@dataclass(frozen=True, slots=True)
class _Need:
    """A requirement, tested once per `where` and `what`. `attempt` returns what is missing, or None."""

    where: str
    what: str
    attempt: Callable[[], str | None]


def trials(session: Session, cluster: Cluster, plan: Plan, pool: SshPool) -> list[Trial]:
    """Test all logins and permissions that a playbook's steps need, in parallel."""
    timeout_s = session.timeout_s
    needs: dict[str, _Need] = {}
    wanted_by: dict[str, list[Step]] = {}
    for step in plan.steps:
        for need in _step_needs(session, cluster, step, pool) if step.acts == ("operation",) else ():
            key = f"{need.where} {need.what}"
            needs.setdefault(key, need)
            wanted_by.setdefault(key, []).append(step)
    for host in lease_hosts(cluster.hosts):
        need = _work_dir(pool, host, timeout_s)
        needs.setdefault(f"{need.where} {need.what}", need)
    # Serialize per location, because threads that import one client library from two ends can deadlock.
    turns = {need.where: threading.Lock() for need in needs.values()}
    tasks = {key: partial(_run_attempt, need.attempt, turns[need.where]) for key, need in needs.items()}
    results = read_all(tasks, timeout_s=3 * timeout_s + queue_time_s(len(tasks), timeout_s), at_once=32)
    return [
        Trial(
            need.where,
            tuple(step.name for step in wanted_by.get(key, ())) or ("the job's lease",),
            any(not step_arguments(step, PlaybookArguments).go_on for step in wanted_by.get(key, ()))
            or key not in wanted_by,
            *(results.values.get(key) or ("not known", results.unread[key], None)),
        )
        for key, need in needs.items()
    ]


def format_trials(tried: Sequence[Trial]) -> list[str]:
    """Format the missing and unknown results, grouped by message, followed by the totals."""
    same: dict[tuple[str, str], list[Trial]] = {}
    for trial in sorted(tried, key=lambda t: t.outcome):
        if trial.outcome != "ok":
            same.setdefault((trial.outcome, trial.said), []).append(trial)
    lines = []
    for (outcome, message), group in same.items():
        lines.append(f"{outcome}: {format_list(dict.fromkeys(t.where for t in group), 4)}: {message}")
        steps = format_list(dict.fromkeys(step for t in group for step in t.steps), 3)
        lines.append(
            f"  needed for: {steps}" + ("" if any(t.stops for t in group) else " (the playbook would continue)")
        )
        lines += [f"  hint: {group[0].hint}"] if group[0].hint else []
    counts = Counter(trial.outcome for trial in tried)
    lines.append(f"logins and permissions: {', '.join(f'{counts[o]} {o}' for o in get_args(Outcome) if counts[o])}")
    return [sanitize(line) for line in lines]


def _run_attempt(attempt: Callable[[], str | None], turn: threading.Lock) -> tuple[Outcome, str, str | None]:
    """Run an attempt. An unreachable server is unknown, since it may be up by the time the step is reached."""
    try:
        with turn:
            missing = attempt()
    except BdopsError as e:
        return "missing" if isinstance(e, NotAuthorised | ConfigError) else "not known", e.message, e.hint
    return ("missing", missing, None) if missing else ("ok", "", None)


def _step_needs(session: Session, cluster: Cluster, step: Step, pool: SshPool) -> Iterator[_Need]:
    args = step_arguments(step, PlaybookArguments)
    timeout_s = session.timeout_s
    yield from _api_needs(cluster, args, timeout_s)
    verb = (args.do or "").rpartition(" ")[2]
    manages_services = verb in ON_SERVICES or args.given.get("stop") is True
    if not manages_services and verb not in ON_HOSTS:
        return
    if "given" in args.left:
        yield _Need(step.name, "hosts", _depends_on_results)
        return
    selector = _selector(args)
    try:
        hosts = select_hosts(session.inventory(), selector, cluster=cluster.name)
        instances = select(session.inventory(), selector, cluster=cluster.name) if manages_services else ()
    except UsageError:
        return  # The value may be a broker ID. If it is invalid, the step's own plan reports that.
    if manages_services:
        yield from _service_needs(cluster, args, instances, pool, timeout_s)
    else:
        yield from _shell_needs(args, hosts, pool, timeout_s)


def _selector(args: PlaybookArguments) -> str:
    named = [args.given[key] for key in _NAMING if args.given.get(key)]
    return ",".join(str(word) for value in named for word in (value if isinstance(value, list) else [value]))


def _api_needs(cluster: Cluster, args: PlaybookArguments, timeout_s: float) -> Iterator[_Need]:
    name, _, command = (args.do or "").partition(" ")
    for deployment in cluster.deployments:
        if name in (deployment.component, "check", "why") or (name == "host" and not args.reads):
            yield _Need(deployment.name, "login", partial(_missing_login, deployment, timeout_s))
        if name == deployment.component and not args.reads:
            yield from _permission_needs(deployment, command, timeout_s)


def _shell_needs(args: PlaybookArguments, hosts: Iterable[Host], pool: SshPool, timeout_s: float) -> Iterator[_Need]:
    argv = tuple(map(str, args.given.get("command") or ())) if args.given.get("sudo") is True else ()
    for host in (host for host in hosts if not host.ssh.none):
        yield _Need(host.name, "login", partial(_missing_shell, pool, host, timeout_s))
        if argv:
            attempt = partial(permissions.missing_sudo, pool, host, argv, timeout_s=timeout_s)
            yield _Need(host.name, shell.command("sudo", *argv), attempt)


def _service_needs(
    cluster: Cluster, args: PlaybookArguments, instances: Iterable[Instance], pool: SshPool, timeout_s: float
) -> Iterator[_Need]:
    name = (args.do or "").partition(" ")[0]
    for instance in instances:
        host = instance.host
        if name not in (instance.component, "host") or not instance.service or host.ssh.none:
            continue
        yield _work_dir(pool, host, timeout_s)
        attempt = partial(permissions.missing_service_right, pool, host, instance.service, timeout_s=timeout_s)
        yield _Need(instance.name, "service", attempt)
        if name == "host":
            deployment = next(d for d in cluster.deployments if d.component == instance.component)
            yield from _permission_needs(deployment, "restart", timeout_s)


def _permission_needs(deployment: Deployment, command: str, timeout_s: float) -> Iterator[_Need]:
    if check := component(deployment.component).missing_permission:
        yield _Need(deployment.name, command, partial(check, deployment, command, timeout_s))


def _work_dir(pool: SshPool, host: Host, timeout_s: float) -> _Need:
    return _Need(host.name, "work_dir", partial(permissions.missing_work_dir, pool, host, timeout_s=timeout_s))


def _depends_on_results() -> None:
    raise StateUnknown("its hosts depend on the results of earlier steps")


def _missing_shell(pool: SshPool, host: Host, timeout_s: float) -> str | None:
    done = pool.run(host, ("true",), timeout_s=timeout_s)
    return "the SSH user can log in, but its shell runs no commands" if done.exit_status else None


def _missing_login(deployment: Deployment, timeout_s: float) -> None:
    """Probe one server of each role. Raise the error if a login is rejected or no endpoint is reachable.

    An endpoint without authentication may be closed on purpose, as long as another one is reachable.
    """
    kinds = {instance.roles: instance for instance in reversed(deployment.instances)}
    endpoints = {
        str(n): endpoint
        for n, endpoint in enumerate(endpoint for i in kinds.values() for endpoint in instance_endpoints(i))
    }
    tasks = {n: partial(_probe_error, endpoint.probe, timeout_s) for n, endpoint in endpoints.items() if endpoint.probe}
    errors: dict[str, BdopsError | None] = dict(read_all(tasks, timeout_s=timeout_s + 1).values)
    connected = not tasks or None in errors.values()
    for n, error in errors.items():
        if isinstance(error, NotAuthorised | ConfigError) and (endpoints[n].login or not connected):
            raise error
    if not connected:
        raise next(filter(None, errors.values()), StateUnknown("no server responded"))


def _probe_error(probe: Callable[[float], str], timeout_s: float) -> BdopsError | None:
    try:
        probe(timeout_s)
    except BdopsError as e:
        return e
    return None
