"""Stands in for the launcher of Elasticsearch 8: prints a node's elasticsearch.yml in the form that the server reads.

The lab runs `python -m bdops.components.es.lab.launcher CONFIG_DIR HOME` before each start.
"""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Mapping
from pathlib import Path

from bdops.server_settings.formats import parse_settings


def expanded(settings: Mapping[str, str], environment: Mapping[str, str]) -> dict[str, str]:
    """Replace each `${NAME}` and `${NAME:default}`. Raises ValueError for a name that is not defined."""

    def value_of(match: re.Match[str]) -> str:
        value = environment.get(match[1], settings.get(match[1], match[2]))
        if value is None:
            raise ValueError(f"could not resolve placeholder '{match[1]}'")
        return value

    return {key: re.sub(r"\$\{([^:}]+)(?::([^}]*))?\}", value_of, value) for key, value in settings.items()}


def server_args(settings: Mapping[str, str], config: Path, logs: Path) -> bytes:
    """Return what the launcher would write to the server's standard input.

    In the order of `org.elasticsearch.bootstrap.ServerArgs` of 8.19: daemonize, quiet, no pid file, an empty
    keystore (its class, format version 7, no password, no bytes, no entries, not closed), settings, two folders.
    """
    keystore = _text("org.elasticsearch.common.settings.KeyStoreWrapper") + (7).to_bytes(4, "big") + bytes(4)
    pairs = b"".join(_text(key) + b"\0" + _text(value) for key, value in settings.items())
    return bytes(3) + keystore + _length(len(settings)) + pairs + _text(str(config)) + _text(str(logs))


def _text(text: str) -> bytes:
    return _length(len(text)) + text.encode()


def _length(number: int) -> bytes:
    """Encode a variable-length integer as Elasticsearch does: seven bits per byte, the lowest first."""
    out = bytearray()
    while number > 127:
        out.append(number & 127 | 128)
        number >>= 7
    out.append(number)
    return bytes(out)


def main(config: Path, home: str) -> None:
    try:
        settings = expanded(parse_settings("yaml", (config / "elasticsearch.yml").read_text()), os.environ)
    except (OSError, ValueError) as e:
        sys.exit(f"ERROR: failed to load settings from elasticsearch.yml: {e}")
    logs = Path(settings.get("path.logs", f"{home}/logs"))
    sys.stdout.buffer.write(server_args({**settings, "path.home": home}, config, logs))


if __name__ == "__main__":
    main(Path(sys.argv[1]), sys.argv[2])
