"""Generate the configuration files of the lab's Hadoop servers."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from bdops.transport.hadoop.server_files import log4j, xml

NAMESERVICE = "lab"
USER = "hdfs"
"""The servers run as this HDFS user (HADOOP_USER_NAME), which makes it the superuser."""

SOCKET_FACTORY = "BoundSocketFactory"
SOCKET_FACTORY_SOURCE = f"""\
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.apache.hadoop.net.StandardSocketFactory;

/** Outgoing RPC leaves from the lab host's own address, so that DataNodes register with it. */
public class {SOCKET_FACTORY} extends StandardSocketFactory {{
    @Override public Socket createSocket() throws IOException {{
        Socket socket = super.createSocket();
        socket.bind(new InetSocketAddress(System.getProperty("bdops.address"), 0));
        return socket;
    }}
}}
"""
QUIET_LOGGERS = ("BlockStateChange", "org.apache.hadoop.hdfs.StateChange")


@dataclass(frozen=True, slots=True, kw_only=True)
class Node:
    """A lab host. `folder` holds its configuration, name directory and journal."""

    name: str
    address: str
    rack: str
    folder: Path
    data_dirs: tuple[Path, ...]

    @property
    def name_dir(self) -> Path:
        return self.folder / "name"

    @property
    def conf_dir(self) -> Path:
        return self.folder / "conf"


@dataclass(frozen=True, slots=True, kw_only=True)
class Login:
    """The Kerberos settings of a host's servers, with the keys of `hdfs/NAME@REALM` and `HTTP/NAME@REALM`.

    `secret` signs the web servers' cookies, and `admins` are superusers.
    """

    name: str
    realm: str
    keytab: str
    secret: str
    admins: tuple[str, ...]

    def core_site(self) -> dict[str, str]:
        http = "hadoop.http.authentication"
        return {
            "hadoop.security.authentication": "kerberos",
            "hadoop.security.authorization": "true",
            "hadoop.rpc.protection": "privacy",
            f"{http}.type": "kerberos",
            f"{http}.kerberos.principal": f"HTTP/_HOST@{self.realm}",
            f"{http}.kerberos.keytab": self.keytab,
            f"{http}.signature.secret.file": self.secret,
            "hadoop.http.filter.initializers": "org.apache.hadoop.security.AuthenticationFilterInitializer",
            "hadoop.user.group.static.mapping.overrides": ";".join(f"{a}=supergroup" for a in self.admins),
        }

    def hdfs_site(self) -> dict[str, str]:
        site = {
            "dfs.block.access.token.enable": "true",
            "dfs.data.transfer.protection": "authentication",
            # Without this, a secure DataNode requires privileged ports or HTTPS.
            "ignore.secure.ports.for.testing": "true",
            "dfs.cluster.administrators": f"{','.join(self.admins)} supergroup",
            "dfs.web.authentication.kerberos.principal": f"HTTP/_HOST@{self.realm}",
            "dfs.web.authentication.kerberos.keytab": self.keytab,
            # Its principals use this name, and that of its web server uses the listen address.
            "dfs.datanode.hostname": self.name,
            "dfs.datanode.http.address": f"{self.name}:9864",
        }
        for role in ("namenode", "datanode", "journalnode"):
            site |= {
                f"dfs.{role}.kerberos.principal": f"hdfs/_HOST@{self.realm}",
                f"dfs.{role}.keytab.file": self.keytab,
                f"dfs.{role}.kerberos.internal.spnego.principal": f"HTTP/_HOST@{self.realm}",
            }
        return site


def files(
    node: Node,
    *,
    namenodes: Mapping[str, Node],
    journals: Sequence[Node],
    nodes: Sequence[Node],
    zk: str,
    units: bool = True,
    login: Login | None = None,
) -> dict[str, str]:
    """Return the files of one host's configuration directory by name.

    `namenodes` maps NameNode IDs to hosts. `units` means that times may have a unit, as in Hadoop 3. `login` enables
    Kerberos.
    """
    site = _hdfs_site(node, namenodes, journals) | (login.hdfs_site() if login else {})
    if not units:
        site = {key: re.sub(r"^(\d+)s$", r"\1", value) for key, value in site.items()}
    return {
        "core-site.xml": xml(_core_site(node, zk) | (login.core_site() if login else {})),
        "hdfs-site.xml": xml(site),
        "log4j.properties": log4j(*QUIET_LOGGERS),
        "racks.txt": "".join(f"{n.address} /{n.rack}\n" for n in nodes),
        # Metrics in JMX are read through a cache of one period: ten seconds by default.
        "hadoop-metrics2.properties": "*.period=1\n",
    }


def _core_site(node: Node, zk: str) -> dict[str, str]:
    return {
        "fs.defaultFS": f"hdfs://{NAMESERVICE}",
        "hadoop.tmp.dir": str(node.folder / "tmp"),
        "hadoop.rpc.socket.factory.class.default": SOCKET_FACTORY,
        "hadoop.http.idle_timeout.ms": "60000",
        "ha.zookeeper.quorum": zk,
        "ha.zookeeper.session-timeout.ms": "6000",
        "ha.health-monitor.check-interval.ms": "500",
        "ha.health-monitor.connect-retry-interval.ms": "500",
        "ipc.client.connect.retry.interval": "500",
        "net.topology.node.switch.mapping.impl": "org.apache.hadoop.net.TableMapping",
        "net.topology.table.file.name": str(node.conf_dir / "racks.txt"),
    }


def _hdfs_site(node: Node, namenodes: Mapping[str, Node], journals: Sequence[Node]) -> dict[str, str]:
    ns, address = NAMESERVICE, node.address
    site = {
        "dfs.nameservices": ns,
        f"dfs.ha.namenodes.{ns}": ",".join(namenodes),
        f"dfs.client.failover.proxy.provider.{ns}": (
            "org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider"
        ),
        "dfs.namenode.shared.edits.dir": f"qjournal://{';'.join(f'{j.address}:8485' for j in journals)}/{ns}",
        "dfs.ha.automatic-failover.enabled": "true",
        "dfs.ha.fencing.methods": "shell(/bin/true)",
        "dfs.ha.tail-edits.period": "1s",
        "dfs.ha.log-roll.period": "30s",
        "dfs.namenode.name.dir": node.name_dir.as_uri(),
        "dfs.journalnode.edits.dir": str(node.folder / "journal"),
        "dfs.journalnode.rpc-address": f"{address}:8485",
        "dfs.journalnode.http-address": f"{address}:8480",
        "dfs.datanode.data.dir": ",".join(d.as_uri() for d in node.data_dirs),
        "dfs.datanode.address": f"{address}:9866",
        "dfs.datanode.ipc.address": f"{address}:9867",
        "dfs.datanode.http.address": f"{address}:9864",
        # WebHDFS redirects to this, and the names of lab hosts do not resolve.
        "dfs.datanode.hostname": address,
        "dfs.namenode.datanode.registration.ip-hostname-check": "false",
        "dfs.hosts.exclude": str(node.conf_dir / "exclude"),
        # Small blocks and short intervals: a dead DataNode is noticed after 12 s, a removed block file after 5 s.
        "dfs.replication": "3",
        "dfs.blocksize": str(1 << 20),
        "dfs.namenode.fs-limits.min-block-size": "4096",
        "dfs.heartbeat.interval": "1",
        "dfs.namenode.heartbeat.recheck-interval": "1000",
        "dfs.namenode.stale.datanode.interval": "5000",
        "dfs.namenode.redundancy.interval.seconds": "1s",
        "dfs.namenode.reconstruction.pending.timeout-sec": "10",
        "dfs.namenode.decommission.interval": "1s",
        "dfs.namenode.safemode.extension": "0",
        "dfs.blockreport.intervalMsec": "600000",
        "dfs.datanode.directoryscan.interval": "5s",
        "dfs.datanode.failed.volumes.tolerated": "1",
        "dfs.datanode.disk.check.min.gap": "1s",
        "dfs.datanode.round-robin-volume-choosing-policy.additional-available-space": "0",
        "dfs.datanode.handler.count": "4",
        "dfs.namenode.handler.count": "6",
        "dfs.namenode.max.op.size": str(64 << 20),
        "dfs.client.read.shortcircuit": "false",
    }
    for nn, host in namenodes.items():
        site[f"dfs.namenode.rpc-address.{ns}.{nn}"] = f"{host.address}:8020"
        site[f"dfs.namenode.http-address.{ns}.{nn}"] = f"{host.address}:9870"
        if host.name == node.name:
            site["dfs.ha.namenode.id"] = nn
    return site
