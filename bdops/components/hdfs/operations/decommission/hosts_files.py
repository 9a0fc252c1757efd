"""Find the hosts files of all NameNodes, edit them over SSH, and reload them (refreshNodes)."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial, reduce

from bdops.collect.parallel import read_all
from bdops.components.hdfs.client.namenode import NameNode
from bdops.core.model import Deployment, Instance
from bdops.core.units import format_list
from bdops.errors import BdopsError, OperationFailed, Refused
from bdops.plugin.driver import AccessFile, Override
from bdops.transport.hadoop import connections
from bdops.transport.hadoop.hosts_file import CLOUDERA, parse_exclusions, readmitted, remove_exclusions
from bdops.transport.hadoop.rpc import NotListening
from bdops.transport.remote_text import change_text, read_text
from bdops.transport.ssh.pool import SshPool

CALL_S = 20.0
OBJECT, KEY = "namenodes", "hosts entries"
"""One ledger entry covers all files. Its JSON value has each NameNode's path and the names that the job added."""
PROVIDER = "dfs.namenode.hosts.provider.classname"
COMBINED_CLASS = "org.apache.hadoop.hdfs.server.blockmanagement.CombinedHostFileManager"
"""With this provider, `dfs.hosts` is a JSON file."""


@dataclass(frozen=True, slots=True, kw_only=True)
class HostsFile:
    """A NameNode's exclude file, or its JSON hosts file if `combined`. `copies` is its `dfs.replication`."""

    namenode: Instance
    path: str
    combined: bool = False
    copies: int = 3


def hosts_file(namenode: Instance, conf: Mapping[str, str]) -> HostsFile:
    """Return the hosts file that the NameNode's configuration names. Raises Refused if bdops cannot use it."""
    combined = conf.get(PROVIDER) == COMBINED_CLASS
    key = "dfs.hosts" if combined else "dfs.hosts.exclude"
    path = conf.get(key, "").strip()
    if not path:
        raise Refused(
            f"{key} is not set, so HDFS has no exclude file",
            where=namenode.name,
            hint=f"Create an empty file such as /etc/hadoop/conf/{key} on each NameNode host, set {key} to its "
            f"path in hdfs-site.xml, then run `bdops hdfs restart @namenode`.",
            code="HDFS_NO_HOSTS_FILE",
        )
    if CLOUDERA in path:
        raise Refused(
            f"{path} belongs to Cloudera Manager, which would overwrite it",
            where=namenode.name,
            hint="Do this in Cloudera Manager. `bdops hdfs datanodes` shows the progress.",
            code="HDFS_HOSTS_FILE_MANAGED",
        )
    copies = int(conf.get("dfs.replication", "3"))
    return HostsFile(namenode=namenode, path=path, combined=combined, copies=copies)


@dataclass(frozen=True, slots=True)
class HostsFiles:
    """The hosts files of the NameNodes of all nameservices that share the DataNodes."""

    pool: SshPool
    namenodes: Sequence[Instance]

    def locate(self, *, for_maintenance: bool = False) -> tuple[HostsFile, ...]:
        """Return the file of every NameNode. All must respond, because one that is down would later undo the change.

        Raises Refused if there is no file, or if maintenance is requested and a file is not JSON.
        """
        files = tuple(hosts_file(n, configuration(n)) for n in self.namenodes)
        if for_maintenance and (plain := next((f for f in files if not f.combined), None)):
            raise Refused(
                "maintenance mode needs a JSON hosts file, but the NameNodes use plain ones",
                where=plain.namenode.name,
                hint=f"On each NameNode, set {PROVIDER} to {COMBINED_CLASS}, and dfs.hosts to a new file that contains "
                f'[]. Add each name in {plain.path} as {{"hostName": "NAME", "adminState": "DECOMMISSIONED"}}. '
                "Then run `bdops hdfs restart @namenode`.",
                code="HDFS_NO_MAINTENANCE",
            )
        return files

    def out_of_service(self, file: HostsFile) -> Mapping[str, str]:
        """Return the admin state of each name that the file takes out of service."""
        with _translated_errors(file):
            return parse_exclusions(read_text(self.pool, file.namenode, file.path, timeout_s=CALL_S), time.time())

    def change(self, file: HostsFile, change: Callable[[str], str]) -> None:
        """Edit the file. Raises OperationFailed if its content is not a valid hosts file."""
        with _translated_errors(file):
            change_text(self.pool, file.namenode, file.path, change, timeout_s=CALL_S)

    def readmit(self, datanodes: Sequence[Collection[str]]) -> None:
        """Remove the entries that take these DataNodes out of service. Each is given by all of its names."""
        for file in self.locate():
            self.change(file, lambda text: reduce(readmitted, datanodes, text))

    def restore(self, override: Override) -> str | None:
        """Remove exactly the entries that a job added.

        If a NameNode or host fails, raise that after trying all others.
        """
        gone, errors = [], list[BdopsError]()
        for name, (path, ours) in json.loads(override.value or "{}").items():
            namenode = next((n for n in self.namenodes if n.name == name), None)
            if namenode is None:
                gone.append(name)
                continue
            try:
                self.change(HostsFile(namenode=namenode, path=path), partial(remove_exclusions, names=ours))
                self._refreshed(namenode)
            except NotListening:  # It reads the file when it starts.
                continue
            except BdopsError as e:
                errors.append(e)
        if errors:
            raise errors[0]
        return f"{format_list(gone)} is no longer in the inventory" if gone else None

    def refresh(self, datanodes: Collection[str], *, out: bool) -> None:
        """Have all NameNodes reload their files.

        Raises OperationFailed if a DataNode's state does not change as requested.
        """
        for namenode in self.namenodes:
            states = self._refreshed(namenode)
            wrong = [d for d in datanodes if d in states and (states[d] != "normal") != out]
            if wrong:
                why = f"still lists {format_list(wrong)} as {states[wrong[0]]} after reloading its hosts file"
                hint = (
                    "If the path in hdfs-site.xml has changed since the NameNode started, restart the NameNode first."
                    if out
                    else "Remove the other entry that names the DataNode, perhaps by an alias, then run `hdfs "
                    "dfsadmin -refreshNodes`."
                )
                raise OperationFailed(f"the NameNode {why}", where=namenode.name, hint=hint, code="HDFS_HOSTS_FILE")

    def _refreshed(self, namenode: Instance) -> Mapping[str, str]:
        """Have a NameNode reload its hosts file, and return the admin state of each DataNode (host:port)."""
        with connections.rpc(namenode, namenode.settings.rpc_port, timeout_s=CALL_S) as connection:
            client = NameNode(connection)
            client.refresh_nodes()
            return {f"{d.address}:{d.data_port}": d.admin_state for d in client.datanode_reports()}


@contextmanager
def _translated_errors(file: HostsFile) -> Iterator[None]:
    try:
        yield
    except ValueError as e:
        raise OperationFailed(f"{file.path}: {e}", where=file.namenode.host.name, code="HDFS_HOSTS_FILE") from None


def access_files(deployment: Deployment, timeout_s: float) -> list[AccessFile]:
    """Return each NameNode's include and exclude files, or the error that kept its configuration from being read."""
    namenodes = [i for i in deployment.instances if "namenode" in i.roles]
    configs = read_all({n.name: partial(configuration, n) for n in namenodes}, timeout_s=timeout_s)
    files = [AccessFile(server=n, error=configs.unread[n.name]) for n in namenodes if n.name in configs.unread]
    for key in ("dfs.hosts.exclude", "dfs.hosts"):
        paths = ((n, configs.values.get(n.name, {}).get(key, "").strip()) for n in namenodes)
        files += [AccessFile(server=n, path=path) for n, path in paths if path]
    return files


def configuration(namenode: Instance) -> Mapping[str, str]:
    """Return a NameNode's running configuration."""
    with connections.web(namenode, timeout_s=CALL_S) as web:
        return web.configuration()
