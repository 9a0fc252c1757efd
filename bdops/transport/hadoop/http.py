"""The client of the /jmx and /conf pages of Hadoop servers."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import datetime
from email.utils import parsedate_to_datetime
from typing import Any, NamedTuple
from urllib.parse import urlencode

from bdops.core.model import Tls
from bdops.core.units import format_duration, format_size
from bdops.errors import StateUnknown, Unreachable
from bdops.transport.http import Http, Negotiate, Response
from bdops.transport.http_errors import NoConnection

OLDER_PORTS = {9870: 50070, 9871: 50470, 9864: 50075, 9865: 50475}
"""These were the web ports before Hadoop 3 (HDFS-9427). HDP 3 still uses them."""
MINIMUM_BYTES_PER_S = 16 << 10


class Property(NamedTuple):
    """One key of a running configuration. `resource` is the file that set it, or `programmatically`."""

    key: str
    value: str
    resource: str


class HttpServer(Http):
    """The HTTP port of one server, queried as `user`."""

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

    def _open(self, *args: Any, **kwargs: Any) -> Response:
        try:
            return super()._open(*args, **kwargs)
        except NoConnection as e:
            if isinstance(e.cause, ConnectionRefusedError) and (older := OLDER_PORTS.get(self._port)):
                e.message += f"; check http_port, which in Hadoop 2 and HDP is {older}"
            raise

    def bean(self, name: str) -> tuple[Mapping[str, Any], datetime | None]:
        """Return one JMX bean's attributes and the server's clock. Raises StateUnknown if the bean does not exist."""
        beans, server_time = self.beans(name)
        if not beans:
            raise StateUnknown(f"there is no JMX bean {name}", where=self.where, code="HADOOP_NO_BEAN")
        return beans[0], server_time

    def beans(self, pattern: str) -> tuple[list[Mapping[str, Any]], datetime | None]:
        """Return the attributes of all JMX beans that match a pattern, and the server's clock."""
        response = self.ask("/jmx?" + urlencode({"qry": pattern})).expect()
        return parse_beans(response.body, where=self.where), _date(response.headers.getlist("Date"))

    def configuration(self) -> Mapping[str, str]:
        """Return the values of `properties` by key."""
        return {item.key: item.value for item in self.properties()}

    def properties(self) -> list[Property]:
        """Return the running configuration, including defaults.

        Raises BadStatus, or StateUnknown for an invalid response.
        """
        # Hadoop 2 uses the `format` parameter, and Hadoop 3 the header.
        response = self.ask("/conf?format=json", headers={"Accept": "application/json"}).expect()
        try:
            properties = json.loads(response.body)["properties"]
            return [Property(str(p["key"]), str(p["value"]), str(p.get("resource", ""))) for p in properties]
        except (ValueError, TypeError, KeyError, RecursionError) as e:
            raise StateUnknown(
                f"the response of /conf is not that of a Hadoop server: {e!r}", where=self.where
            ) from None


def at_minimum_rate(
    parts: Iterable[bytes], *, grace_s: float, where: str, clock: Callable[[], float] = time.monotonic
) -> Iterator[bytes]:
    """Pass on a transfer of any length. Raises Unreachable when it is `grace_s` behind the minimum rate.

    Only the time spent waiting for the server counts. A fast start does not buy time for later.
    """
    behind_s, waiting_since = 0.0, clock()
    for part in parts:
        behind_s = max(0.0, behind_s + clock() - waiting_since - len(part) / MINIMUM_BYTES_PER_S)
        if behind_s > grace_s:
            rate = format_size(MINIMUM_BYTES_PER_S)
            raise Unreachable(
                f"the server sent less than {rate} per second for {format_duration(grace_s)}", where=where
            )
        yield part
        waiting_since = clock()


def _date(headers: Sequence[str]) -> datetime | None:
    """Return the server's clock, to the second. Hadoop sends the header twice."""
    if not headers:
        return None
    try:
        return parsedate_to_datetime(headers[0])
    except ValueError:
        return None


def parse_beans(body: bytes, *, where: str) -> list[Mapping[str, Any]]:
    """Parse a /jmx response. Raises Unreachable if it is invalid."""
    try:
        beans = json.loads(body)["beans"]
        if not all(isinstance(bean, dict) for bean in beans):
            raise TypeError("a bean is not an object")
    except (ValueError, TypeError, KeyError, RecursionError) as e:
        raise Unreachable(f"the response of /jmx is not that of a Hadoop server: {e!r}", where=where) from None
    return list(beans)
