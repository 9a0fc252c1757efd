"""The HTTP side of Hadoop's servers: /jmx and /conf."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import datetime
from email.utils import parsedate_to_datetime
from typing import Any
from urllib.parse import urlencode

from bdops.core.model import Tls
from bdops.core.units import format_duration, format_size
from bdops.errors import StateUnknown, Unreachable
from bdops.transport.http import Http, Negotiate, Response
from bdops.transport.http_errors import NoConnection

OLDER_PORTS = {9870: 50070, 9871: 50470, 9864: 50075, 9865: 50475}
"""What the web ports of NameNodes and DataNodes were before Hadoop 3 (HDFS-9427); HDP 3 has kept them."""
MINIMUM_BYTES_PER_S = 16 << 10


class HttpServer(Http):
    """The HTTP port of one server, asked in the name of `user`."""

    def __init__(
        self,
        address: str,
        port: int,
        *,
        user: str,
        timeout_s: float,
        tls: Tls | None = None,
        until: float | None = None,
        negotiate: Negotiate | None = None,
    ) -> None:
        super().__init__(address, port, timeout_s=timeout_s, tls=tls, until=until, negotiate=negotiate)
        self.user = user

    def _open(self, *asked: Any, **how: Any) -> Response:
        try:
            return super()._open(*asked, **how)
        except NoConnection as e:
            if isinstance(e.cause, ConnectionRefusedError) and (older := OLDER_PORTS.get(self._port)):
                e.message += f"; is http_port right? In Hadoop 2 and HDP it is {older}"
            raise

    def bean(self, name: str) -> tuple[Mapping[str, Any], datetime | None]:
        """One JMX bean's attributes, and the server's clock. Raises StateUnknown when there is no such bean."""
        beans, server_time = self.beans(name)
        if not beans:
            raise StateUnknown(f"there is no JMX bean {name}", where=self.where, code="HADOOP_NO_BEAN")
        return beans[0], server_time

    def beans(self, pattern: str) -> tuple[list[Mapping[str, Any]], datetime | None]:
        """The attributes of all JMX beans of a pattern (`...name=RpcActivityForPort*`), and the server's clock."""
        answer = self.ask("/jmx?" + urlencode({"qry": pattern})).expect()
        return parse_beans(answer.body, where=self.where), _date(answer.headers.getlist("Date"))

    def configuration(self) -> Mapping[str, str]:
        """What the server runs with, defaults too. Raises BadStatus, and StateUnknown for what is no such answer."""
        # Hadoop 2 goes by `format`, Hadoop 3 by the header.
        answer = self.ask("/conf?format=json", headers={"Accept": "application/json"}).expect()
        try:
            return {p["key"]: str(p["value"]) for p in json.loads(answer.body)["properties"]}
        except (ValueError, TypeError, KeyError, RecursionError) as e:
            raise StateUnknown(
                f"the answer of /conf is not what Hadoop's servers say: {e!r}", where=self.where
            ) from None


def at_minimum_rate(
    parts: Iterable[bytes], *, grace_s: float, where: str, clock: Callable[[], float] = time.monotonic
) -> Iterator[bytes]:
    """Pass on a transfer of any length. Raises Unreachable when it is `grace_s` behind the minimum rate.

    Only the time spent waiting for the server counts. A fast start does not buy time for later.
    """
    behind_s, asked = 0.0, clock()
    for part in parts:
        behind_s = max(0.0, behind_s + clock() - asked - len(part) / MINIMUM_BYTES_PER_S)
        if behind_s > grace_s:
            rate = format_size(MINIMUM_BYTES_PER_S)
            raise Unreachable(
                f"the server sent less than {rate} per second for {format_duration(grace_s)}", where=where
            )
        yield part
        asked = clock()


def _date(headers: Sequence[str]) -> datetime | None:
    """The server's clock, to the second. Hadoop sends the header twice."""
    if not headers:
        return None
    try:
        return parsedate_to_datetime(headers[0])
    except ValueError:
        return None


def parse_beans(body: bytes, *, where: str) -> list[Mapping[str, Any]]:
    """The beans of a /jmx answer. Raises Unreachable when it is none."""
    try:
        beans = json.loads(body)["beans"]
        if not all(isinstance(bean, dict) for bean in beans):
            raise TypeError("a bean that is no object")
    except (ValueError, TypeError, KeyError, RecursionError) as e:
        raise Unreachable(f"the answer of /jmx is not what Hadoop's servers say: {e!r}", where=where) from None
    return list(beans)
