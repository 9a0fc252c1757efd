"""Reads how long a service manager waits after SIGTERM before it kills a server, which limits a drain."""

from __future__ import annotations

import configparser
import math
import posixpath
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial

from bdops.core.model import Instance
from bdops.errors import BdopsError
from bdops.transport.services.actions import READ_TIMEOUT_S, local_service, log_commands, service_of
from bdops.transport.ssh.pool import SshPool

SUPERVISORD_DEFAULT_S = 10.0
"""supervisord's manual, "[program:x] Section Values"."""
_SUPERVISORD_FILES = ("/etc/supervisord.conf", "/etc/supervisor/supervisord.conf")
_SPAN_S = {"us": 1e-6, "ms": 1e-3, "s": 1, "min": 60, "h": 3600, "d": 86400, "w": 604800}
"""The units in which `systemctl show` prints a time: systemd.time(7)."""
# The shell expands the patterns without splitting them.
_PRINT_FILES = 'IFS=; for pattern; do for f in $pattern; do [ -f "$f" ] && cat -- "$f" && echo; done; done; exit 0'


@dataclass(frozen=True, slots=True)
class StopTimeout:
    """A stop timeout, which is infinite if the manager never kills. If it is None, `source` has the reason."""

    seconds: float | None
    source: str


def stop_timeout(pool: SshPool, instance: Instance) -> StopTimeout:
    """Return an instance's stop timeout. Raises ConfigError if the instance has no service."""
    service, output = service_of(instance), partial(_output, pool, instance)
    try:
        if local := local_service(instance):
            return StopTimeout(*local.stop_timeout())
        if service.manager == "systemd":
            properties = "--property=LoadState,TimeoutStopUSec"
            return parse_systemd_timeout(output("systemctl", "show", properties, "--", service.unit or ""))
        if service.manager == "supervisord":
            if texts := supervisord_files(pool, instance):
                return parse_supervisord_timeout(service.unit or "", texts)
            return StopTimeout(None, "the configuration of supervisord cannot be read")
    except BdopsError as e:
        return StopTimeout(None, e.message)
    return StopTimeout(None, "a service with plain commands has no stop timeout")


def parse_systemd_timeout(output: str) -> StopTimeout:
    """Parse the output of `systemctl show`, such as `TimeoutStopUSec=1min 30s`."""
    values = dict(line.split("=", 1) for line in output.splitlines() if "=" in line)
    span = values.get("TimeoutStopUSec", "").strip()
    # systemd prints its default for a unit that it does not have.
    if values.get("LoadState") == "not-found":
        return StopTimeout(None, "systemd has no such unit")
    if span in ("infinity", "0"):  # 0 before systemd 229
        return StopTimeout(math.inf, "TimeoutStopSec")
    parts = [re.fullmatch(r"(\d+(?:\.\d+)?)([a-z]+)", word) for word in span.split()]
    if not parts or not all(part and part[2] in _SPAN_S for part in parts):
        return StopTimeout(None, f"systemd reports {span or 'nothing'}")
    return StopTimeout(sum(float(part[1]) * _SPAN_S[part[2]] for part in parts if part), "TimeoutStopSec")


def parse_supervisord_timeout(unit: str, texts: Sequence[str]) -> StopTimeout:
    """Read the timeout from supervisord's configuration files. `unit` is `program` or `group:program`."""
    if (program := supervisord_program(unit, texts)) is None:
        return StopTimeout(None, f"no readable supervisord file has [program:{unit}]")
    if (value := program.get("stopwaitsecs")) is None:
        return StopTimeout(SUPERVISORD_DEFAULT_S, "stopwaitsecs")
    if value.isdecimal():
        return StopTimeout(float(value), "stopwaitsecs")
    return StopTimeout(None, f"stopwaitsecs is {value}")


def supervisord_program(unit: str, texts: Sequence[str]) -> Mapping[str, str] | None:
    """Return the settings of a program, or None if the configuration files do not have it."""
    config = _parse_config(texts)
    sections = (f"program:{name}" for name in reversed(unit.split(":")))
    return next((config[section] for section in sections if config.has_section(section)), None)


def supervisord_files(pool: SshPool, instance: Instance) -> list[str]:
    """Return the configuration of an instance's supervisord, which supervisorctl does not print. Raises BdopsError."""
    config = service_of(instance).config
    for path in (config,) if config else _SUPERVISORD_FILES:
        if main := _output(pool, instance, "cat", "--", path):
            folder = posixpath.dirname(path)
            named = _parse_config([main]).get("include", "files", fallback="").split()
            patterns = [posixpath.join(folder, pattern.replace("%(here)s", folder)) for pattern in named]
            return [main, _output(pool, instance, "sh", "-c", _PRINT_FILES, "sh", *patterns) if patterns else ""]
    return []


def _output(pool: SshPool, instance: Instance, *command: str) -> str:
    for argv in log_commands(instance, command):
        result = pool.run(instance.host, argv, timeout_s=READ_TIMEOUT_S)
        if result.exit_status == 0 and result.stdout.strip():
            return result.stdout
    return ""


def _parse_config(texts: Sequence[str]) -> configparser.RawConfigParser:
    config = configparser.RawConfigParser(strict=False, inline_comment_prefixes=(";", "#"))
    try:
        for text in texts:
            config.read_string(text)
    except configparser.Error:
        return configparser.RawConfigParser()
    return config
