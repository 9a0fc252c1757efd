"""Collects the running settings of a deployment's servers, and their files."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import Future
from dataclasses import replace
from functools import partial
from threading import Thread
from typing import TYPE_CHECKING, Any, TypeVar

from bdops.collect.parallel import Collected, read_all
from bdops.core.model import Deployment, Instance
from bdops.core.server_settings import ServerSettings, SettingsFile
from bdops.plugin.server_settings import ReadRunning, Running, SettingsSupport
from bdops.server_settings.files import FoundFile, choose_file, find_files, has_ssh
from bdops.server_settings.formats import parse_settings
from bdops.server_settings.keys import any_of, comparable_entries, without_secret
from bdops.transport.ssh.pool import SshPool

if TYPE_CHECKING:
    from bdops.plugin.component import ReadState

T = TypeVar("T")

RUNNING, FILES = "server_settings", "settings_files"
"""The two fields that a component's state needs. The files are read only together with the running settings."""

AT_ONCE = 64
_SHARE = 0.8
"""The part of a collection's timeout that the settings get, so that a hung host never makes the whole state late."""

Settings = tuple[tuple[ServerSettings, ...], tuple[SettingsFile, ...] | None]


def each_server(read: Callable[[Instance, float], Running]) -> ReadRunning:
    """Return a `read_running` that calls `read(instance, timeout_s)` for the servers in parallel."""

    def read_running(_: Deployment, instances: Sequence[Instance], timeout_s: float) -> Mapping[str, Running | str]:
        tasks = {instance.name: partial(read, instance, timeout_s * 0.9) for instance in instances}
        results = read_all(tasks, timeout_s=timeout_s, at_once=AT_ONCE)
        return {**results.values, **results.unread}

    return read_running


def with_server_settings(read_state: ReadState[Any], support: SettingsSupport) -> ReadState[Any]:
    """Return a `read_state` that also fills the fields RUNNING and FILES, concurrently and only if they are wanted."""

    def read(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> Any:
        if readings is not None and RUNNING not in readings:
            return read_state(deployment, timeout_s=timeout_s, readings=readings)
        files = readings is None or FILES in readings
        settings = _in_background(partial(_read_sample, support, deployment, timeout_s * _SHARE, files=files))
        state = read_state(deployment, timeout_s=timeout_s, readings=readings and readings - {RUNNING, FILES})
        return replace(state, **dict(zip((RUNNING, FILES), settings.result(), strict=True)))

    return read


def _read_sample(support: SettingsSupport, deployment: Deployment, timeout_s: float, *, files: bool) -> Settings:
    servers, own_files = read_settings(
        support, deployment, timeout_s, files=files, instances=support.sample(deployment)
    )
    read = {server.name for server in servers}
    others = (i.name for i in deployment.instances if i.name not in read and support.reports(i))
    return (*servers, *(ServerSettings(name=name, error="not in the sample") for name in others)), own_files


def _in_background(task: Callable[[], T]) -> Future[T]:
    """Start a task in a daemon thread, which does not delay the exit after Ctrl-C."""
    future: Future[T] = Future()

    def run() -> None:
        try:
            future.set_result(task())
        except BaseException as e:
            future.set_exception(e)

    Thread(target=run, name="settings", daemon=True).start()
    return future


def read_running(
    support: SettingsSupport, deployment: Deployment, instances: Sequence[Instance], timeout_s: float
) -> Mapping[str, Running | str]:
    """Return each instance's settings, secrets included, or the reason for their absence. Never raises."""
    task = partial(support.read_running, deployment, instances, timeout_s * 0.9)
    read = read_all({"all": task} if instances else {}, timeout_s=timeout_s)
    results = read.values.get("all", {})
    absent = read.unread.get("all", "the cluster does not report this server's settings")
    return {instance.name: results.get(instance.name, absent) for instance in instances}


def read_settings(
    support: SettingsSupport,
    deployment: Deployment,
    timeout_s: float,
    *,
    files: bool,
    instances: Sequence[Instance] | None = None,
    keys: tuple[str, ...] = (),
) -> Settings:
    """Read the servers, and with `files` their files, within the timeout. Errors are recorded in the result.

    Instances without an API for their settings are left out. Defaults are kept only for keys that are set somewhere,
    or that match one of the patterns in `keys`.
    """
    instances = list(filter(support.reports, deployment.instances if instances is None else instances))
    if keys and support.read_with_defaults:
        support = replace(support, read_running=support.read_with_defaults)
    search = _in_background(partial(_find_all, support, deployment, instances, timeout_s)) if files else None
    results = read_running(support, deployment, instances, timeout_s)
    running = {name: result for name, result in results.items() if not isinstance(result, str)}
    own_files = None
    if search:
        found = search.result()
        own_files = tuple(_own_file(support, i, found, running.get(i.name, {})) for i in instances)
    wanted = {key for values in running.values() for key, setting in values.items() if setting.kind != "default"}
    wanted.update(key for file in own_files or () for key in file.entries)
    if keys:
        wanted.update(filter(any_of(keys), set().union(*running.values())))
    return tuple(_server(support, i, results[i.name], wanted) for i in instances), own_files


def _server(support: SettingsSupport, instance: Instance, result: Running | str, wanted: set[str]) -> ServerSettings:
    if isinstance(result, str):
        return ServerSettings(name=instance.name, error=result)
    keys = (key for key in result if key in wanted and support.uses(instance, key))
    settings = {key: without_secret(support, key, result[key]) for key in keys}
    return ServerSettings(name=instance.name, role=support.role(instance, result), settings=settings)


def _find_all(
    support: SettingsSupport, deployment: Deployment, instances: Sequence[Instance], timeout_s: float
) -> Collected:
    with SshPool(instance.host for instance in deployment.instances) as pool:
        find = partial(find_files, pool, location=support.file, timeout_s=timeout_s * 0.9)
        tasks = {instance.name: partial(find, instance) for instance in instances if has_ssh(instance)}
        return read_all(tasks, timeout_s=timeout_s, at_once=AT_ONCE)


def _own_file(support: SettingsSupport, instance: Instance, found: Collected, running: Running) -> SettingsFile:
    if instance.name in found.values:
        return settings_file(support, instance, found.values[instance.name], running)
    error = found.unread.get(instance.name, "the inventory has no SSH access to its files")
    return SettingsFile(name=instance.name, problem="not_found", error=error)


def settings_file(
    support: SettingsSupport, instance: Instance, found: Sequence[FoundFile], running: Running
) -> SettingsFile:
    """Return an instance's file among those that were found on its host, without its secrets."""
    name, file = instance.name, choose_file(support, found, running)
    if file is None:
        return SettingsFile(name=name, problem="not_found", error=_why_not_found(support, found))
    if file.text is None:
        error = f"{file.path} " + ("does not exist" if file.missing else "is not readable")
        return SettingsFile(
            name=name, path=file.path, problem="not_found" if file.missing else "unreadable", error=error
        )
    try:
        entries = parse_settings(support.file.format, file.text)
    except ValueError as e:
        error = f"{file.path}: {e}"
        return SettingsFile(name=name, path=file.path, changed=file.changed, problem="invalid", error=error)
    entries = {key: value for key, value in entries.items() if support.uses(instance, key)}
    return SettingsFile(
        name=name,
        path=file.path,
        entries=comparable_entries(support, entries, (key for key, setting in running.items() if setting.secret)),
        changed=file.changed,
        overridden=file.overridden,
    )


def _why_not_found(support: SettingsSupport, files: Sequence[FoundFile]) -> str:
    """Explain why `choose_file` returned None."""
    if files:
        return f"{len(files)} servers run on its host, and none of their files matches this one"
    return f"no process names its {support.file.name}, and the service's `files` does not list it"
