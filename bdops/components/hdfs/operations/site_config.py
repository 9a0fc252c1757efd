"""Edit a server's hdfs-site.xml over SSH, and apply it without a restart (`hdfs dfsadmin -reconfig`)."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass

from bdops.components.hdfs.client.servers import Reconfiguration, ReconfigurationStatus
from bdops.components.hdfs.operations.decommission.feasibility import PENDING_RULE
from bdops.core.gate import Permission, Reason
from bdops.core.model import Instance
from bdops.core.shell import command
from bdops.core.units import format_duration, format_list
from bdops.errors import OperationFailed, Refused
from bdops.server_settings.editing import apply_edits, plan_edits
from bdops.transport.hadoop import connections
from bdops.transport.hadoop.rpc import RemoteError
from bdops.transport.hadoop.site_xml import parse_site_xml
from bdops.transport.remote_text import change_text, read_text
from bdops.transport.ssh.pool import SshPool

CALL_S = 20.0
RECONFIGURE_TIMEOUT_S = 600.0
"""A reconfiguration may take this long.

A DataNode scans an added volume, and waits for the readers of a removed one.
"""


def set_site_values(text: str, values: Mapping[str, str | None]) -> str:
    """Return the XML text with these values set; None removes a key. Comments and other content are preserved.

    Raises ValueError if the result would not have exactly these values.
    """
    return apply_edits(text, plan_edits("xml", text, values))


@dataclass(frozen=True, slots=True)
class SiteFile:
    """The hdfs-site.xml of one NameNode or DataNode."""

    pool: SshPool
    server: Instance

    @property
    def path(self) -> str:
        return str(self.server.settings.site_file)

    def values(self) -> Mapping[str, str]:
        with self._translated_errors():
            return parse_site_xml(read_text(self.pool, self.server, self.path, timeout_s=CALL_S))

    def change(self, change: Callable[[Mapping[str, str]], Mapping[str, str | None]]) -> None:
        """Write the values that `change` derives from the current ones. The server does not apply them yet."""
        with self._translated_errors():
            change_text(
                self.pool,
                self.server,
                self.path,
                lambda t: set_site_values(t, change(parse_site_xml(t))),
                timeout_s=CALL_S,
            )

    def obstacles(self, keys: Collection[str]) -> Iterator[Reason]:
        """Report other pending changes that the server would apply too.

        Raises Refused if a key is not reconfigurable.
        """
        try:
            with self._client() as client:
                live = client.keys()
        except RemoteError as e:
            if not e.is_unknown_method and "NoSuchProtocol" not in e.exception:
                raise
            live = frozenset()
        if fixed := sorted(set(keys) - live):
            raise Refused(
                f"this Hadoop version cannot change {format_list(fixed)} without a restart",
                where=self.server.name,
                hint=f"Change it in {self.path}, then run `{command('bdops hdfs restart', self.server.name)}`.",
                code="HDFS_TOO_OLD",
            )
        running = self.running()
        pending = [
            key
            for key, value in self.values().items()
            if key in live and key not in keys and "${" not in value and running.get(key, "").strip() != value
        ]
        if pending:
            harm = (
                f"{self.path} of {self.server.name} differs from the running configuration, and the server "
                f"would apply these values too"
            )
            yield Reason(
                rule=PENDING_RULE, verdict=Permission.REFUSE, objects=tuple(pending), harm=harm, acceptable=True
            )

    def running(self) -> Mapping[str, str]:
        """Return the server's running configuration."""
        with connections.web(self.server, timeout_s=CALL_S) as web:
            return web.configuration()

    def reconfigure(self, keys: Collection[str]) -> None:
        """Have the server apply the file, and wait. Raises OperationFailed when it rejects one of the keys."""
        with self._client() as client:
            before = self._await_result(client)
            client.start()
            errors = self._await_result(client, after_ms=before.began_ms).errors
        if refused := [f"{key}: {why}" for key, why in errors.items() if key in keys]:
            raise OperationFailed(
                f"the server rejected {'; '.join(refused)}",
                where=self.server.name,
                hint="Read the server's log.",
                code="HDFS_RECONFIG_FAILED",
            )

    def _await_result(self, client: Reconfiguration, after_ms: int = -1) -> ReconfigurationStatus:
        until = time.monotonic() + RECONFIGURE_TIMEOUT_S
        while not ((last := client.last()).ended and last.began_ms != after_ms):
            if time.monotonic() > until:
                why = f"the reconfiguration has not finished after {format_duration(RECONFIGURE_TIMEOUT_S)}"
                raise OperationFailed(
                    why, where=self.server.name, hint="Read the server's log.", code="HDFS_RECONFIG_FAILED"
                )
            time.sleep(0.2)
        return last

    @contextmanager
    def _client(self) -> Iterator[Reconfiguration]:
        settings = self.server.settings
        port = settings.ipc_port if "datanode" in self.server.roles else settings.rpc_port
        with connections.rpc(self.server, port, timeout_s=CALL_S) as connection:
            yield Reconfiguration(connection)

    def wrong_file_error(self, evidence: str) -> Refused:
        """Return the error for a server that evidently reads another file."""
        return Refused(
            f"{self.path} is not the file that the server reads: {evidence}",
            where=self.server.name,
            hint="Set site_file of hdfs in the inventory. With Cloudera Manager or Ambari, make the change there.",
            code="HDFS_SITE_FILE",
        )

    @contextmanager
    def _translated_errors(self) -> Iterator[None]:
        try:
            yield
        except ValueError as e:
            raise OperationFailed(f"{self.path}: {e}", where=self.server.host.name, code="HDFS_SITE_FILE") from None
        except OperationFailed as e:
            if "No such file" in e.message:
                raise self.wrong_file_error("it does not exist") from None
            raise
