"""The board of an ensemble whose hosts take no logins: a znode that says who is at work.

It is not ephemeral: an ensemble may grant sessions (`maxSessionTimeout`) that are shorter than a lease has to last.
"""

from __future__ import annotations

import secrets
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from bdops.components.zk.client.probe import PREFIX as PROBE
from bdops.components.zk.client.probe import answer_of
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
    """net.notices.Notices, below `under`."""

    client: KazooClient
    under: str

    def now_ms(self) -> int:
        """When the leader has made a znode of ours."""
        path = self._path(f"{PROBE}clock-{secrets.token_hex(4)}")
        self._ask("create", path, b"", ephemeral=True)
        made = self._ask("exists", path).ctime
        self._ask("delete", path)
        return int(made)

    def read(self) -> dict[int, str]:
        found = {}
        for name in self._ask("get_children", self._path("")):
            number = name.removeprefix(PREFIX)
            if name == number or not number.isdecimal():
                continue
            with suppress(ConfigError):  # it went meanwhile
                data, _ = self._ask("get", self._path(name))
                found[int(number)] = data.decode(errors="replace")
        return found

    def write(self, number: int, note: str, *, new: bool) -> None:
        self._ask("create" if new else "set", self._path(f"{PREFIX}{number}"), note.encode())

    def delete(self, number: int) -> None:
        with suppress(ConfigError):
            self._ask("delete", self._path(f"{PREFIX}{number}"))

    def removal(self, number: int) -> str:
        return command("zkCli.sh delete", self._path(f"{PREFIX}{number}"))

    def _path(self, name: str) -> str:
        return f"/{self.under.strip('/')}/{name}".replace("//", "/").rstrip("/") or "/"

    def _ask(self, call: str, path: str, *values: Any, **how: Any) -> Any:
        return answer_of(getattr(self.client, f"{call}_async")(path, *values, **how), path, request_timeout(CALL_S))


@contextmanager
def znodes(instances: Sequence[Instance], under: str) -> Iterator[Znodes]:
    """With a session of its own. Raises Unreachable when nobody grants one."""
    with session(instances, timeout_s=request_timeout(CALL_S)) as client:
        yield Znodes(client, under)
