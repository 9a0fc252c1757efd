"""The `--only` option, which narrows a restart to some of the selected instances."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime

from bdops.cli.session import Session
from bdops.core.model import Deployment, Instance
from bdops.core.server_settings import ServerSettings, SettingsFile
from bdops.core.timeouts import collection_timeout
from bdops.core.times import ACCEPTED, parse_moment
from bdops.errors import Refused, StateUnknown, UsageError
from bdops.inventory.selectors import select
from bdops.jobs.planning import READ_TIMEOUT_S, older_than
from bdops.registry import component
from bdops.server_settings.collect import read_settings
from bdops.server_settings.compare import file_differences, restart_reason
from bdops.transport.services.actions import read_all_processes, read_all_stale
from bdops.transport.ssh.pool import SshPool


@dataclass(frozen=True, slots=True)
class Filtered:
    """The instances that pass a filter. For `stale`, `pending` has the values that each one's restart applies."""

    names: list[str]
    pending: Mapping[str, Mapping[str, str | None]] = field(default_factory=dict)


def filter_instances(
    session: Session, names: Sequence[str], deployment: Deployment, only: str | None, pool: SshPool
) -> Filtered:
    """Return the instances that pass `--only`. Raises UsageError for an invalid filter."""
    if only is None:
        return Filtered(list(names))
    chosen: list[Instance] = [i for i in deployment.instances if i.name in names]
    if only == "stale":
        return _stale(session, deployment, chosen, pool)
    since, equals, moment = only.partition("=")
    if since == "not-restarted-since":
        try:
            at = parse_moment(moment if equals else "", datetime.now(UTC))
        except ValueError as e:
            raise UsageError(f"--only {only}: {e}", hint=f"--only not-restarted-since=7d; {ACCEPTED}") from None
        return Filtered(older_than(read_all_processes(pool, chosen), at))
    picked = {i.name for i in select(session.inventory(), only, cluster=deployment.cluster)}
    return Filtered([name for name in names if name in picked])


def _stale(session: Session, deployment: Deployment, instances: Sequence[Instance], pool: SshPool) -> Filtered:
    """Compare the configuration file by its values where that is possible, and all other `files` by their times."""
    support = component(deployment.component).server_settings
    reasons: dict[str, str | None] = {}
    pending: dict[str, dict[str, str | None]] = {}
    if support:
        timeout_s = collection_timeout(READ_TIMEOUT_S)
        servers, files = read_settings(support, deployment, timeout_s, files=True, instances=instances)
        by_name, read = {i.name: i for i in instances}, list(zip(servers, files or (), strict=True))
        reasons = {s.name: restart_reason(support, s, f) for s, f in read if not (s.error or f.problem)}
        for server, file in read:
            _require_known(session, by_name[server.name], server, file, others_known=bool(reasons))
            differences = file_differences(support, server, file)
            pending[server.name] = {item.key: item.in_file for item in differences if item.state == "pending"}
        compared = {file.name: file.path for _, file in read if file.name in reasons}
        instances = [_without_file(instance, compared.get(instance.name)) for instance in instances]
    if not reasons and not any(i.service and i.service.files for i in instances):
        raise UsageError(
            "the inventory lists no configuration files for these instances, so none can be stale",
            hint="Add `files: [/etc/kafka/server.properties, ...]` to the service in the inventory.",
        )
    for name, changed in read_all_stale(pool, instances).items():
        if changed and not reasons.get(name):
            reasons[name] = f"{', '.join(changed)} changed after its start"
    stale = [instance.name for instance in instances if reasons.get(instance.name)]
    for name in stale:
        session.say(f"{name}: {reasons[name]}")
    return Filtered(stale, pending)


def _require_known(
    session: Session, instance: Instance, server: ServerSettings, file: SettingsFile, *, others_known: bool
) -> None:
    """Raise for a file that a server may not start with, and for a running server that would be skipped unseen."""
    if file.problem == "invalid" and file.changed:
        hint = "Repair the file, then run the command again."
        raise Refused(
            f"{file.error}. No server was restarted", where=file.name, hint=hint, code="SETTINGS_FILE_UNUSABLE"
        )
    if not others_known or (instance.service and instance.service.files):
        return
    if server.error:
        session.say(f"{server.name} is skipped, because its settings are unknown: {server.error}")
    elif file.problem:
        hint = "Make the file readable, or list it in the service's `files`."
        raise StateUnknown(
            f"cannot tell whether it is stale: {file.error}", where=file.name, hint=hint, code="STALE_UNKNOWN"
        )


def _without_file(instance: Instance, path: str | None) -> Instance:
    service = instance.service
    return replace(instance, service=service and replace(service, files=tuple(f for f in service.files if f != path)))
