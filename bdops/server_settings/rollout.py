"""Plans `settings rollout`: a rolling restart that changes some keys in each server's file while it is stopped."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from difflib import get_close_matches
from functools import partial

from bdops.collect.parallel import read_all
from bdops.core.gate import Permission, Reason, gate_result
from bdops.core.model import Instance
from bdops.core.plan import Target
from bdops.core.redaction import HIDDEN, redact
from bdops.core.report import Column, Report, Table
from bdops.core.restart_command import RestartCommand, with_command
from bdops.core.server_settings import UNSET, ServerSettings, SettingsFile
from bdops.core.step_arguments import as_json
from bdops.core.units import format_list
from bdops.jobs.planning import refusal
from bdops.plugin.server_settings import Rollout, Running, SettingsSupport
from bdops.server_settings.checks import short_name
from bdops.server_settings.collect import AT_ONCE, read_running, settings_file
from bdops.server_settings.compare import file_differences, hiding_setting
from bdops.server_settings.editing import Changes, Edit, plan_edits
from bdops.server_settings.file_commands import FileChange, file_change, inspect_file, restore_command, write_command
from bdops.server_settings.files import choose_file, find_files
from bdops.server_settings.keys import any_of, is_secret
from bdops.server_settings.rollout_actions import (
    CHECK_FILE,
    READ_SETTINGS,
    VERIFY_SETTINGS,
    RolloutArgs,
    unapplied,
    used_values,
)
from bdops.transport.services.actions import require_host, service_of
from bdops.transport.ssh.pool import SshPool, queue_time_s

_MANAGED = re.compile(r"\b(ansible|puppet|chef|salt(?:stack)?|ambari|cloudera manager)(?![a-z])", re.IGNORECASE)
_COMMENT = re.compile(r"^[ \t]*[#!].*|<!--(?s:.*?)-->", re.MULTILINE)


@dataclass(frozen=True, slots=True, kw_only=True)
class ServerChange:
    """One server's part of a rollout. `text` is the content of its file, with its secrets."""

    instance: Instance
    running: Running
    file: SettingsFile
    text: str
    edits: Sequence[Edit]
    change: FileChange


def plan_rollout(
    support: SettingsSupport, rollout: Rollout, pool: SshPool, accepted: Collection[str]
) -> list[ServerChange]:
    """Return the changes of the servers that do not have the values yet. Raises Refused, and changes nothing."""
    instances = [i for i in rollout.instances if used_values(support, i, rollout.changes)]
    for instance in instances:
        require_host(instance)
        if service_of(instance).runs_here:
            raise refusal(_unreadable("SETTINGS_FILE_UNUSABLE", {instance.name: "its file belongs to a container"}))
    if not instances:
        raise refusal([_reason("SETTING_UNKNOWN", list(rollout.changes), "none of the selected servers uses this")])
    rollout = replace(rollout, instances=instances)
    running = _read_servers(support, rollout)
    _require(_secret_keys(support, rollout.changes, running), accepted)
    tasks = {i.name: partial(_plan_server, support, rollout, pool, i, running[i.name]) for i in rollout.instances}
    timeout_s = 3 * rollout.timeout_s + queue_time_s(len(tasks), rollout.timeout_s)
    planned = read_all(tasks, timeout_s=timeout_s, at_once=AT_ONCE)
    failed = {name: why for name, why in {**planned.unread, **planned.values}.items() if isinstance(why, str)}
    _require(_unreadable("SETTINGS_FILE_UNUSABLE", failed), accepted)
    servers: list[ServerChange] = [planned.values[name] for name in tasks]
    _require([*_key_reasons(support, rollout, servers), *_hidden(support, rollout.changes, servers)], accepted)
    servers = [server for server in servers if _needs_restart(support, rollout.changes, server)]
    if servers:
        _require(list(support.refusals(replace(rollout, instances=[s.instance for s in servers]))), accepted)
    return servers


def _read_servers(support: SettingsSupport, rollout: Rollout) -> dict[str, Running]:
    """Return the settings that each server uses. Without them, neither its file nor the result could be verified."""
    reporting = list(filter(support.reports, rollout.instances))
    results = read_running(support, rollout.deployment, reporting, rollout.timeout_s)
    _require(_unreadable("SETTINGS_UNREADABLE", {n: why for n, why in results.items() if isinstance(why, str)}), ())
    running = {name: result for name, result in results.items() if not isinstance(result, str)}
    return {i.name: used_values(support, i, running.get(i.name, {})) for i in rollout.instances}


def _require(reasons: Sequence[Reason], accepted: Collection[str]) -> None:
    if refused := gate_result((), reasons, accepted).reasons:
        raise refusal(list(refused))


def _reason(rule: str, objects: Sequence[str], harm: str, *, acceptable: bool = False) -> Reason:
    return Reason(rule=rule, verdict=Permission.REFUSE, objects=tuple(objects), harm=harm, acceptable=acceptable)


def _unreadable(rule: str, errors: Mapping[str, str]) -> list[Reason]:
    return [_reason(rule, [short_name(name)], why) for name, why in sorted(errors.items())]


def _secret_keys(support: SettingsSupport, changes: Changes, running: Mapping[str, Running]) -> list[Reason]:
    def is_secret_value(key: str, value: str) -> bool:
        is_marked = any(settings.get(key, UNSET).secret for settings in running.values())
        return is_marked or is_secret(support, key) or redact(value) != value

    keys = [key for key, value in changes.items() if value is not None and is_secret_value(key, value)]
    harm = "the plan and the host's process list would show the secret; edit the file, and use `restart --only stale`"
    return [_reason("SETTING_SECRET", keys, harm)] if keys else []


def _plan_server(
    support: SettingsSupport, rollout: Rollout, pool: SshPool, instance: Instance, running: Running
) -> ServerChange | str:
    """Return a server's change, or the reason why its file cannot be changed."""
    found = find_files(pool, instance, support.file, timeout_s=rollout.timeout_s)
    file, chosen = settings_file(support, instance, found, running), choose_file(support, found, running)
    if file.error or chosen is None or chosen.text is None:
        return file.error or ""
    if chosen.path.startswith("/proc/"):
        return f"its {support.file.name} is inside a container, and would not survive the restart"
    try:
        edits = plan_edits(support.file.format, chosen.text, rollout.changes)
    except ValueError as e:
        return f"{chosen.path}: {e}"
    for sudo in (False, True) if instance.service and instance.service.sudo else (False,):
        change = replace(file_change(chosen.path, chosen.text, edits), sudo=sudo)
        if sums := inspect_file(pool, instance, change, timeout_s=rollout.timeout_s):
            if sums.current != change.old_sum:
                return f"{chosen.path} changed while it was read, or is not a text file"
            return ServerChange(
                instance=instance, running=running, file=file, text=chosen.text, edits=edits, change=change
            )
    return f"the SSH user cannot replace {chosen.path} and keep its owner; this needs `sudo: true` and a rule for sh"


def _key_reasons(support: SettingsSupport, rollout: Rollout, servers: Sequence[ServerChange]) -> Iterator[Reason]:
    known = set().union(*(server.running for server in servers), *(server.file.entries for server in servers))
    if not known.issuperset(rollout.changes):
        known.update(support.known_keys(rollout))
    matches_pattern = any_of(tuple(sorted(key for key in known if "*" in key)))
    for key in rollout.changes:
        if key not in known and not matches_pattern(key):
            near = get_close_matches(key, sorted(known), n=1)
            harm = "the servers have no such setting" + (f"; did you mean {near[0]}?" if near else "")
            yield _reason("SETTING_UNKNOWN", [key], harm, acceptable=True)
        elif any_of(support.per_server)(key):
            harm = "with another ID, address or directory, a server can come back empty or unreachable"
            yield _reason("SETTING_PER_SERVER", [key], harm, acceptable=True)


def _hidden(support: SettingsSupport, changes: Changes, servers: Sequence[ServerChange]) -> Iterator[Reason]:
    """Yield a reason for each new value that would have no effect."""
    names: dict[tuple[str, str], list[str]] = {}
    for key in (key for key, value in changes.items() if value is not None):
        for server in servers:
            if winner := _outranking(support, key, changes, server):
                names.setdefault((key, winner), []).append(short_name(server.instance.name))
    for (key, winner), hosts in names.items():
        yield _reason("SETTING_HIDDEN", [key], f"{winner} would hide it on {format_list(hosts, 4)}")


def _outranking(support: SettingsSupport, key: str, changes: Changes, server: ServerChange) -> str | None:
    if hiding := hiding_setting(support, key, server.running):
        return f"the dynamic value of {hiding[0]} ({hiding[1].source or 'dynamic'})"
    if key in server.file.overridden:
        return "the server's command line"
    after = {*server.file.entries, *changes} - {name for name, value in changes.items() if value is None}
    return next((f"{name} in the file" for name in support.outranked_by.get(key, ()) if name in after), None)


def _needs_restart(support: SettingsSupport, changes: Changes, server: ServerChange) -> bool:
    """A file that has the values may have got them after the start."""
    if server.edits or not support.reports(server.instance):
        return bool(server.edits) or server.file.changed is not False
    changes = used_values(support, server.instance, changes)
    if any(unapplied(support, changes, server.running)):
        return True
    is_reported = support.reports_every_key or server.running.keys() >= changes.keys()
    return not is_reported and server.file.changed is not False


def rollout_targets(restarts: Sequence[Target], servers: Sequence[ServerChange], changes: Changes) -> list[Target]:
    """Add the change to a component's restart targets. The first server of each role restarts alone."""
    by_name = {server.instance.name: server for server in servers}
    roles: set[str] = set()
    # Each rank is split into one for the first server of each role, and a last one for the others.
    parts = len({target.role for target in restarts}) + 1
    targets = []
    for target in sorted(restarts, key=lambda target: target.rank):
        server, part = by_name.get(target.instance or ""), parts - 1
        if server and "restart" in target.acts:
            everyone = () if roles else tuple(by_name)
            args = RolloutArgs(
                rollout_values=dict(changes),
                rollout_old_values=_old_values(server.file, changes),
                rollout_file=server.change,
                rollout_servers=everyone,
            )
            target = replace(target, acts=(CHECK_FILE, *target.acts), args={**target.args, **as_json(args)})
            target = with_command(target, _command(server, changes))
            part = part if target.role in roles else len(roles)
            roles.add(target.role)
        targets.append(replace(target, rank=target.rank * parts + part))
    return targets


def _old_values(file: SettingsFile, changes: Changes) -> dict[str, str | None]:
    """Return what an undo restores: None for a key that the file lacks, and nothing for a secret."""
    return {key: file.entries.get(key) for key in changes if file.entries.get(key, "") is not None}


def _command(server: ServerChange, changes: Changes) -> RestartCommand:
    name = server.change.path.rpartition("/")[2]
    return RestartCommand(
        run=write_command(server.change, server.text, server.edits),
        undo=restore_command(server.change),
        label=f"{'edit' if server.edits else 'keep'} {format_list(changes, 3)} in {name}",
        verify=(VERIFY_SETTINGS,),
        verify_undo=(READ_SETTINGS,),
    )


def rollout_warnings(support: SettingsSupport, servers: Sequence[ServerChange], changes: Changes) -> list[str]:
    """Return warnings about files that a tool manages, and about other changes that the restart applies."""
    hosts: dict[str, list[str]] = {}
    name = support.file.name
    for server in servers:
        texts = []
        if tool := _MANAGED.search(" ".join(_COMMENT.findall(server.text))):
            texts.append(f"{name} says that {tool[1].title()} manages it, and its next run may revert this change")
        running = ServerSettings(name=server.instance.name, settings=server.running)
        differences = file_differences(support, running, server.file) if server.running else ()
        if others := [item.key for item in differences if item.state == "pending" and item.key not in changes]:
            texts.append(f"the restart also applies the pending change of {format_list(sorted(others))}")
        for text in texts:
            hosts.setdefault(text, []).append(short_name(server.instance.name))
    return [f"warning for {format_list(names, 4)}: {text}" for text, names in hosts.items()]


def rollout_report(support: SettingsSupport, servers: Sequence[ServerChange], changes: Changes) -> Report:
    """Return the running and the new value of each key, for the plan."""
    grouped: dict[tuple[str, str | None], list[str]] = {}
    for key in changes:
        for server in servers:
            setting = server.running.get(key, UNSET)
            old = setting.value if key in server.running else server.file.entries.get(key)
            shown = HIDDEN if setting.secret or is_secret(support, key) else old
            grouped.setdefault((key, shown), []).append(short_name(server.instance.name))
    rows = [
        {"key": key, "old": old, "new": "default" if changes[key] is None else changes[key], "servers": names}
        for (key, old), names in grouped.items()
    ]
    columns = tuple(Column(name) for name in ("key", "old", "new", "servers"))
    return Report(
        tables=(Table(name="settings", columns=columns, rows=rows, empty="all servers already have these values"),),
    )
