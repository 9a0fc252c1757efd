"""Stores the job marker in a znode, for an ensemble whose hosts have no SSH.

The znode is not ephemeral, because `maxSessionTimeout` may be shorter than a lease.
"""

from __future__ import annotations

import secrets
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from bdops.components.zk.client.probe import PREFIX as PROBE
from bdops.components.zk.client.probe import await_result
from bdops.components.zk.client.session import session
from bdops.core.model import Instance
from bdops.core.shell import command
from bdops.core.timeouts import request_timeout
from bdops.errors import ConfigError

if TYPE_CHECKING:
    from kazoo.client import KazooClient

PREFIX = "bdops-lease-"
CALL_S = 8.0


@dataclass(frozen=True, slots=True)
class Znodes:
    """A NoteStore in the children of `under`."""

    client: KazooClient
    under: str

    def now_ms(self) -> int:
        """Return the leader's time, by creating a znode."""
        path = self._path(f"{PROBE}clock-{secrets.token_hex(4)}")
        self._call("create", path, b"", ephemeral=True)
        made = self._call("exists", path).ctime
        self._call("delete", path)
        return int(made)

    def read(self) -> dict[int, str]:
        notes = {}
        for name in self._call("get_children", self._path("")):
            number = name.removeprefix(PREFIX)
            if name == number or not number.isdecimal():
                continue
            with suppress(ConfigError):  # It was deleted meanwhile.
                data, _ = self._call("get", self._path(name))
                notes[int(number)] = data.decode(errors="replace")
        return notes

    def write(self, number: int, note: str, *, new: bool) -> None:
        self._call("create" if new else "set", self._path(f"{PREFIX}{number}"), note.encode())

    def delete(self, number: int) -> None:
        with suppress(ConfigError):
            self._call("delete", self._path(f"{PREFIX}{number}"))

    def removal(self, number: int) -> str:
        return command("zkCli.sh delete", self._path(f"{PREFIX}{number}"))

    def _path(self, name: str) -> str:
        return f"/{self.under.strip('/')}/{name}".replace("//", "/").rstrip("/") or "/"

    def _call(self, call: str, path: str, *values: Any, **options: Any) -> Any:
        return await_result(
            getattr(self.client, f"{call}_async")(path, *values, **options), path, request_timeout(CALL_S)
        )


@contextmanager
def znodes(instances: Sequence[Instance], under: str) -> Iterator[Znodes]:
    """Open a store with its own session. Raises Unreachable if no server grants one."""
    with session(instances, timeout_s=request_timeout(CALL_S)) as client:
        yield Znodes(client, under)
