"""The hosts files of all NameNodes: found, changed over SSH, and read again by the NameNodes (refreshNodes)."""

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
"""In the ledger, once for all files: they are kept together or not at all. The value is JSON: the path and our names in
it, by NameNode."""
PROVIDER = "dfs.namenode.hosts.provider.classname"
COMBINED_CLASS = "org.apache.hadoop.hdfs.server.blockmanagement.CombinedHostFileManager"
"""With it `dfs.hosts` is a JSON file."""


@dataclass(frozen=True, slots=True, kw_only=True)
class HostsFile:
    """The file by which a NameNode learns who is to leave. `combined`: the JSON one. `copies`: how many copies of a
    block it wants at least before a DataNode may go (`dfs.replication`)."""

    namenode: Instance
    path: str
    combined: bool = False
    copies: int = 3


def hosts_file(namenode: Instance, conf: Mapping[str, str]) -> HostsFile:
    """By the NameNode's own configuration. Raises Refused with what to set, where there is none."""
    combined = conf.get(PROVIDER) == COMBINED_CLASS
    key = "dfs.hosts" if combined else "dfs.hosts.exclude"
    path = conf.get(key, "").strip()
    if not path:
        raise Refused(
            f"{key} is not set: HDFS has no file that says who is to leave",
            where=namenode.name,
            hint=f"on each NameNode's host make an empty file, such as /etc/hadoop/conf/{key}, that the NameNode may "
            f"read; set {key} to its path in hdfs-site.xml; then `bdops hdfs restart @namenode`",
            code="HDFS_NO_HOSTS_FILE",
        )
    if CLOUDERA in path:
        raise Refused(
            f"{path} is Cloudera Manager's: it would write it anew",
            where=namenode.name,
            hint="do this in Cloudera Manager; `bdops hdfs datanodes` shows how far it is",
            code="HDFS_HOSTS_FILE_MANAGED",
        )
    copies = int(conf.get("dfs.replication", "3"))
    return HostsFile(namenode=namenode, path=path, combined=combined, copies=copies)


@dataclass(frozen=True, slots=True)
class HostsFiles:
    """Those of the NameNodes of all nameservices that have the same DataNodes."""

    pool: SshPool
    namenodes: Sequence[Instance]

    def found(self, *, for_a_while: bool = False) -> tuple[HostsFile, ...]:
        """Each NameNode's. Raises what its web server does: one that is down would bring back who has left.

        Raises Refused where there is none, or it has no place for who is to rest `for_a_while`.
        """
        files = tuple(hosts_file(n, configuration(n)) for n in self.namenodes)
        if for_a_while and (plain := next((f for f in files if not f.combined), None)):
            raise Refused(
                "HDFS takes maintenance from a JSON hosts file alone, and has plain ones",
                where=plain.namenode.name,
                hint=f"on each NameNode set {PROVIDER} to {COMBINED_CLASS}, and dfs.hosts to a new file with the text "
                f'[]. Each name in {plain.path} goes there as {{"hostName": "NAME", "adminState": "DECOMMISSIONED"}}. '
                "Then `bdops hdfs restart @namenode`",
                code="HDFS_NO_MAINTENANCE",
            )
        return files

    def out_of_service(self, file: HostsFile) -> Mapping[str, str]:
        """The names that are not to serve by this file, with their states in it. Raises what `change` does."""
        with _told(file):
            return parse_exclusions(read_text(self.pool, file.namenode, file.path, timeout_s=CALL_S), time.time())

    def change(self, file: HostsFile, change: Callable[[str], str]) -> None:
        """Raises what `change_text` does, and OperationFailed for a text that is not what HDFS reads."""
        with _told(file):
            change_text(self.pool, file.namenode, file.path, change, timeout_s=CALL_S)

    def readmit(self, datanodes: Sequence[Collection[str]]) -> None:
        """Remove the entries that take these DataNodes out of service. Each is given by all of its names."""
        for file in self.found():
            self.change(file, lambda text: reduce(readmitted, datanodes, text))

    def restore(self, override: Override) -> str | None:
        """Take out what a job has put into the files: that, and nothing else.

        Raises what the first NameNode or host raises that cannot be reached, after all others are done.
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
            except NotListening:  # it reads the file when it starts
                continue
            except BdopsError as e:
                errors.append(e)
        if errors:
            raise errors[0]
        return f"{format_list(gone)} is not in the inventory any more" if gone else None

    def refresh(self, datanodes: Collection[str], *, out: bool) -> None:
        """Have all NameNodes read their files again. Raises OperationFailed when one has it otherwise than wanted."""
        for namenode in self.namenodes:
            states = self._refreshed(namenode)
            wrong = [d for d in datanodes if d in states and (states[d] != "normal") != out]
            if wrong:
                why = f"still has {format_list(wrong)} as {states[wrong[0]]} after it has read its hosts file again"
                hint = (
                    "has the path changed in hdfs-site.xml since its start? Then restart the NameNode first"
                    if out
                    else "another entry of the file names it, perhaps by an alias: take that out, then "
                    "`hdfs dfsadmin -refreshNodes`"
                )
                raise OperationFailed(f"the NameNode {why}", where=namenode.name, hint=hint, code="HDFS_HOSTS_FILE")

    def _refreshed(self, namenode: Instance) -> Mapping[str, str]:
        """What each DataNode (host:port) is to a NameNode that has just read its hosts file."""
        with connections.rpc(namenode, namenode.settings.rpc_port, timeout_s=CALL_S) as connection:
            client = NameNode(connection)
            client.refresh_nodes()
            return {f"{d.address}:{d.data_port}": d.admin_state for d in client.datanode_reports()}


@contextmanager
def _told(file: HostsFile) -> Iterator[None]:
    try:
        yield
    except ValueError as e:
        raise OperationFailed(f"{file.path}: {e}", where=file.namenode.host.name, code="HDFS_HOSTS_FILE") from None


def kept_files(deployment: Deployment, timeout_s: float) -> list[AccessFile]:
    """The files that say who may be a DataNode and who is to leave, of each NameNode; or why it does not tell."""
    namenodes = [i for i in deployment.instances if "namenode" in i.roles]
    told = read_all({n.name: partial(configuration, n) for n in namenodes}, timeout_s=timeout_s)
    found = [AccessFile(server=n, error=told.unread[n.name]) for n in namenodes if n.name in told.unread]
    for key in ("dfs.hosts.exclude", "dfs.hosts"):
        paths = ((n, told.values.get(n.name, {}).get(key, "").strip()) for n in namenodes)
        found += [AccessFile(server=n, path=path) for n, path in paths if path]
    return found


def configuration(namenode: Instance) -> Mapping[str, str]:
    """What a NameNode runs with."""
    with connections.web(namenode, timeout_s=CALL_S) as web:
        return web.configuration()
