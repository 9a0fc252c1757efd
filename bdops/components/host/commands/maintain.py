"""Plans and runs `bdops host maintain` and `bdops host restart`."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from typing import Any, TypeVar, cast

from bdops.cli.job_runner import build_plan, run_planned, store
from bdops.cli.resume import resume_job
from bdops.cli.session import Session
from bdops.cli.site import open_site
from bdops.components.host.operations.driver import HostDriver
from bdops.components.host.operations.only_if import is_due
from bdops.components.host.operations.other_services import SHARED, check_other_services
from bdops.core.command_risks import require_no_secret
from bdops.core.model import Cluster, Deployment, Host
from bdops.core.plan import Target
from bdops.core.units import format_list, plural
from bdops.core.waves import WaveMode
from bdops.jobs.executor import Limits
from bdops.jobs.host_waves import plan_host_waves, read_hosts
from bdops.jobs.launch import Site
from bdops.jobs.maintenance import instances_on, maintenance, on_hosts
from bdops.jobs.unfinished import unfinished_jobs
from bdops.registry import READ_ONLY, component
from bdops.transport.services.actions import require_host
from bdops.transport.ssh.pool import MAX_CONNECTS

T = TypeVar("T")


@dataclass(frozen=True, slots=True, kw_only=True)
class Request:
    """What the operator has asked for. Without `argv` and `reboot`, the servers only restart."""

    command: str
    argv: tuple[str, ...] = ()
    reboot: bool = False
    only_if: str | None = None
    mode: WaveMode = "auto"
    max_parallel: int | None = None
    canary: bool = False

    @property
    def touches_host(self) -> bool:
        return bool(self.argv) or self.reboot

    @property
    def stored(self) -> dict[str, Any]:
        """The part of the plan's options by which the same request finds its paused job."""
        return {"argv": list(self.argv), "reboot": self.reboot, "only_if": self.only_if}


def maintain_hosts(session: Session, cluster: Cluster, hosts: Sequence[Host], request: Request, limits: Limits) -> None:
    """Plan, confirm and run the maintenance, or resume the paused job of the same request."""
    require_no_secret((*request.argv, request.only_if or ""), limits.accepted)
    components = [deployment.component for deployment in deployments_on(cluster, hosts)]
    for instance in (i for d in cluster.deployments for i in d.instances if i.host in hosts and request.touches_host):
        require_host(instance)
    with open_site(session, cluster.name, components + (["host"] if request.touches_host else [])) as site:
        if _resume(session, site, request, limits):
            return
        hosts = _due_hosts(session, site, hosts, request.only_if)
        deployments = _managed(session, cluster, hosts)
        commands, warnings = _prepare(session, site, hosts, deployments, request, limits)
        waves = _waves(site, hosts, deployments, request, limits)
        parts = maintenance(site.drivers, deployments, waves, commands)
        planned = build_plan(session, site, request.command, parts, {"accepted": limits.accepted})
        plan = replace(
            planned.plan,
            consequences=tuple(dict.fromkeys((*_describe(waves), *warnings, *planned.plan.consequences))),
            options={**planned.plan.options, "mode": request.mode, "maintenance": request.stored},
        )
        run_planned(session, replace(planned, plan=plan), site, limits)


def deployments_on(cluster: Cluster, hosts: Sequence[Host]) -> list[Deployment]:
    """Return the deployments on these hosts in stop order."""
    return on_hosts(cluster, {host.name for host in hosts}, lambda name: component(name).depends_on)


def _resume(session: Session, site: Site, request: Request, limits: Limits) -> bool:
    """A new plan would reboot the finished hosts again, as when cron repeats a command with `--between`."""
    for paused in unfinished_jobs(store(), site.cluster.name):
        stored = paused.plan.options.get("maintenance", Request(command=request.command).stored)
        if (paused.plan.command, stored) == (request.command, request.stored):
            return resume_job(session, site, paused, limits)
    return False


def _due_hosts(session: Session, site: Site, hosts: Sequence[Host], test: str | None) -> Sequence[Host]:
    if test is None:
        return hosts
    session.doing(f"testing {plural(len(hosts), 'host')}")
    is_selected = _on_each(hosts, lambda host: is_due(site.pool, host, test))
    if skipped := [name for name, selected in is_selected.items() if not selected]:
        session.say(f"--only-if skips {len(skipped)} of {plural(len(hosts), 'host')}: {format_list(skipped, 10)}")
    return [host for host in hosts if is_selected[host.name]]


def _managed(session: Session, cluster: Cluster, hosts: Sequence[Host]) -> list[Deployment]:
    deployments = deployments_on(cluster, hosts)
    for skipped in (deployment for deployment in deployments if deployment.component in READ_ONLY):
        names = format_list([host.name for host in hosts if instances_on(skipped, {host.name})])
        session.say(f"{skipped.name} is read-only for bdops, and is not stopped, started or verified on {names}")
    return [deployment for deployment in deployments if deployment.component not in READ_ONLY]


def _prepare(
    session: Session,
    site: Site,
    hosts: Sequence[Host],
    deployments: Sequence[Deployment],
    request: Request,
    limits: Limits,
) -> tuple[dict[str, Target], list[str]]:
    """Return each host's target, and the warnings about processes that the job does not stop."""
    if not request.touches_host:
        return {}, []
    driver = cast("HostDriver", site.drivers["host"])
    everything = [i for cluster in session.inventory().clusters for d in cluster.deployments for i in d.instances]

    def warnings(host: Host) -> tuple[str, ...]:
        stopped = [name for deployment in deployments for name in instances_on(deployment, {host.name})]
        return check_other_services(site.pool, host, stopped, everything, limits.accepted)

    commands = _on_each(hosts, lambda host: driver.command(host.name, request.argv, then_reboot=request.reboot))
    return commands, [text for texts in _on_each(hosts, warnings).values() for text in texts]


def _waves(
    site: Site, hosts: Sequence[Host], deployments: Sequence[Deployment], request: Request, limits: Limits
) -> list[tuple[str, ...]]:
    if len(hosts) <= 1:
        return [(host.name,) for host in hosts]
    return plan_host_waves(
        *read_hosts(site.cluster, hosts, deployments, site.drivers),
        # No gate protects the servers that the job does not manage.
        mode="serial" if SHARED in limits.accepted else request.mode,
        max_parallel=request.max_parallel,
        canary=request.canary,
        stop_after=limits.stop_after,
        accepted=limits.accepted,
    )


def _describe(waves: Sequence[Sequence[str]]) -> list[str]:
    count = sum(map(len, waves))
    order = format_list((" + ".join(wave) for wave in waves), 8)
    return [f"{count} hosts go down in this order: {order}"] if count > 1 else []


def _on_each(hosts: Sequence[Host], function: Callable[[Host], T]) -> dict[str, T]:
    """Call a function for all hosts in parallel. Raises the first host's error."""
    with ThreadPoolExecutor(MAX_CONNECTS) as threads:
        return dict(zip((host.name for host in hosts), threads.map(function, hosts), strict=True))
