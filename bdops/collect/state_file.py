"""States as files: what the checks read, saved and loaded strictly, and the JSON Schemas of the formats.

A state is a frozen dataclass; pydantic validates a file into it. Unknown keys are errors; a key that may be
absent is None, which checks read as UNKNOWN.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import UTC, datetime
from functools import cache
from pathlib import Path
from typing import Any

from bdops.core.redaction import redact_data
from bdops.core.shell import command
from bdops.errors import ConfigError, ConfigErrors
from bdops.storage.atomic import write_output_file
from bdops.user_files.reading import parse_json, read_file, reject_newer_version

VERSION = 1
"""The newest `version` of a state file that this bdops reads, for all components."""


def save_state(state: Any, path: Path) -> None:
    """Write a component's state as JSON, whole or not at all, readable by its owner alone. Raises OperationFailed."""
    data = _adapter(state.__class__).dump_json(redact_data(state), indent=1, exclude_none=True)
    with write_output_file(path, "the state") as file:
        file.write(data + b"\n")


def load_state(path: Path, types: Mapping[str, type]) -> Any:
    """Read a state file. `types` maps a file's `component` to its state type.

    A type with `from_text` is asked for text that is no JSON: the output of the system's own tool.
    Raises ConfigError naming the file, the path in it, and what was expected there.
    """
    text = read_file(path, "the state file")
    try:
        head = parse_json(text, str(path), code="STATE_INVALID")
    except ValueError as e:
        for known in types.values():
            if read := getattr(known, "from_text", None):
                taken_at = datetime.fromtimestamp(path.stat().st_mtime, UTC)
                if (state := read(text.decode(errors="replace"), str(path), taken_at)) is not None:
                    return state
        raise ConfigError(f"the state file is not JSON: {e}", where=str(path), code="STATE_INVALID") from None
    return parse_state(head, path, types)


def parse_state(head: Any, path: Path, types: Mapping[str, type]) -> Any:
    """The state in a file's parsed JSON. Raises like `load_state`; `path` is named in the errors."""
    from pydantic import ValidationError

    if isinstance(head, dict):
        reject_newer_version(head.get("version"), VERSION, "the state file", str(path), code="STATE_INVALID")
    name = head.get("component") if isinstance(head, dict) else None
    if not isinstance(name, str) or name not in types:
        raise ConfigError(
            f'the state file must be an object with "component" one of {", ".join(types)}; it has {name!r}',
            where=str(path),
            code="STATE_INVALID",
        )
    try:
        return _adapter(types[name]).validate_python(head, strict=False)
    except ValidationError as e:
        show_schema = command("bdops docs", f"state-{name}.schema.json")
        raise ConfigErrors(
            [
                ConfigError(
                    f"at {_path(error['loc'])}: {error['msg']}",
                    where=str(path),
                    code="STATE_INVALID",
                    hint=f"compare it with what `state save` writes, or with `{show_schema}`",
                )
                for error in e.errors(include_url=False, include_context=False, include_input=False)
            ]
        ) from None


def state_schema(state_type: type) -> dict[str, Any]:
    """The JSON Schema of a component's state file."""
    return _adapter(state_type).json_schema()


@cache
def _adapter(state_type: type) -> Any:
    """Making one costs far more than reading a state with it."""
    from pydantic import TypeAdapter

    return TypeAdapter(state_type)


def _path(loc: tuple[int | str, ...]) -> str:
    return "".join(f"[{part}]" if isinstance(part, int) else f".{part}" for part in loc).lstrip(".") or "the top"
