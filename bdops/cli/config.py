"""The user's config file, which has defaults for the common options. The command line takes precedence."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from typing import Any

from bdops.errors import ConfigError

MAX_BYTES = 64 * 1024
VERSION = 1


@dataclass(frozen=True, slots=True, kw_only=True)
class Config:
    """The configured defaults. `--yes` and `--output` cannot be configured, because they would hide plans."""

    inventory: Path | None = None
    cluster: str | None = None
    timeout_s: float | None = None
    verbose: int | None = None


def config_file() -> Path:
    """Return the path of `bdops/config.yaml` in the user's configuration directory."""
    from platformdirs import user_config_path

    return user_config_path("bdops") / "config.yaml"


def read_config() -> Config:
    """Read the config file if it exists. Raises ConfigError with the file and line of each problem."""
    file = config_file()
    try:
        exists = file.exists()
    except PermissionError:  # HOME belongs to another user, as under sudo -u.
        return Config()
    if not exists:
        return Config()
    from bdops.inventory.problems import Problems, raise_all
    from bdops.user_files.reading import reject_newer_version
    from bdops.user_files.yaml_source import parse_yaml, read_text

    errors: list[ConfigError] = []
    data = parse_yaml(read_text(file, "the config file", MAX_BYTES), str(file), errors)
    raise_all(errors)
    if data is None:
        return Config()
    if not isinstance(data, dict):
        raise ConfigError(
            "the config file must be a mapping", where=f"{file}:1", hint="inventory: /etc/bdops/inventory.yaml"
        )
    reject_newer_version(data.get("version"), VERSION, "the config file", str(file), code="CONFIG_INVALID")
    problems = Problems(data, str(file), code="CONFIG_INVALID")
    config = _checked(data, file, problems)
    raise_all(problems.errors())
    return config


def _checked(data: dict[str, Any], file: Path, problems: Any) -> Config:
    from bdops.core.units import parse_timeout
    from bdops.inventory.problems import spelling_hint

    known = {"inventory", "cluster", "timeout", "verbose"}
    values: dict[str, Any] = {}
    for key, value in data.items():
        if (key, value) == ("version", VERSION):
            continue
        if key not in known:
            problems.add((key,), "there is no such setting", hint=spelling_hint(key, known, "settings"))
        elif key == "verbose":
            if isinstance(value, bool) or not isinstance(value, int) or not 0 <= value <= 2:
                problems.add((key,), f"{value!r} is not 0, 1 or 2")
            else:
                values["verbose"] = value
        elif key == "timeout":
            try:
                number = isinstance(value, (int, float)) and not isinstance(value, bool)
                values["timeout_s"] = parse_timeout(f"{max(value, 0):f}s" if number else str(value))
            except ValueError as e:
                problems.add((key,), str(e))
            else:
                if values["timeout_s"] <= 0:
                    problems.add((key,), f"{value!r} is not a positive duration")
        elif not isinstance(value, str) or not value:
            problems.add((key,), f"{value!r} is not a string")
        elif key == "inventory":
            # Resolve relative to the file, because the command may run in any directory.
            values["inventory"] = file.parent / Path(value).expanduser()
        else:
            values[key] = value
    return Config(**values)
