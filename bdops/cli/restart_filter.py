"""The `--only` option, which narrows a restart to some of the selected instances."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import UTC, datetime

from bdops.cli.session import Session
from bdops.core.model import Deployment, Instance
from bdops.core.times import ACCEPTED, parse_moment
from bdops.errors import UsageError
from bdops.inventory.selectors import select
from bdops.jobs.planning import older_than
from bdops.transport.services.actions import read_all_processes, read_all_stale
from bdops.transport.ssh.pool import SshPool


def filter_instances(
    session: Session, names: Sequence[str], deployment: Deployment, only: str | None, pool: SshPool
) -> list[str]:
    """Return the instances that pass `--only`. Raises UsageError for an invalid filter."""
    if only is None:
        return list(names)
    chosen: list[Instance] = [i for i in deployment.instances if i.name in names]
    if only == "stale":
        return _stale(session, chosen, pool)
    since, equals, moment = only.partition("=")
    if since == "not-restarted-since":
        try:
            at = parse_moment(moment if equals else "", datetime.now(UTC))
        except ValueError as e:
            raise UsageError(f"--only {only}: {e}", hint=f"--only not-restarted-since=7d; {ACCEPTED}") from None
        return older_than(read_all_processes(pool, chosen), at)
    picked = {i.name for i in select(session.inventory(), only, cluster=deployment.cluster)}
    return [name for name in names if name in picked]


def _stale(session: Session, instances: Sequence[Instance], pool: SshPool) -> list[str]:
    if not any(i.service and i.service.files for i in instances):
        raise UsageError(
            "the inventory lists no configuration files for these instances, so none can be stale",
            hint="Add `files: [/etc/kafka/server.properties, ...]` to the service in the inventory.",
        )
    stale = read_all_stale(pool, instances)
    for name, files in stale.items():
        if files:
            session.say(f"{name}: {', '.join(files)} changed after its start")
    return [name for name, files in stale.items() if files]
