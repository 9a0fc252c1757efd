"""The configuration files of the lab's YARN."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from bdops.lab import kdc
from bdops.lab.processes import MARKER
from bdops.lab.security import OPERATOR
from bdops.transport.hadoop.server_files import log4j, xml

USER = "yarn"
MANAGERS = {"rm1": "node1", "rm2": "node2"}
MANAGER_PORTS = {"scheduler.": 8030, "resource-tracker.": 8031, "": 8032, "admin.": 8033, "webapp.": 8088}
NODE_PORTS = {"localizer.": 8040, "": 8041, "webapp.": 8042}
NODE_MB = 2048
DISKS = ("local1", "local2")
QUEUES = {"default": 60, "batch": 30, "small": 10}
RM, NM = "yarn.resourcemanager", "yarn.nodemanager"


def files(
    host: str, folder: Path, *, racks: Mapping[str, str], zk: str, keytab: Path | None, recovery: bool
) -> dict[str, str]:
    """Return one host's configuration files by name. A `keytab` enables Kerberos."""
    core = {
        "hadoop.tmp.dir": str(folder / "tmp"),
        "hadoop.zk.address": zk,
        "hadoop.zk.timeout-ms": "20000",
        "ipc.client.connect.max.retries": "0",
        "net.topology.node.switch.mapping.impl": "org.apache.hadoop.net.TableMapping",
        "net.topology.table.file.name": str(folder / "conf" / "racks.txt"),
    }
    site = _managers(host, folder, zk) | _node(host, folder, recovery=recovery)
    if keytab:
        core |= _kerberos(keytab)
        for role in (RM, NM):
            site |= {f"{role}.principal": f"{USER}/_HOST@{kdc.REALM}", f"{role}.keytab": str(keytab)}
    return {
        "core-site.xml": xml(core),
        "yarn-site.xml": xml(site),
        "capacity-scheduler.xml": xml(_queues()),
        "log4j.properties": log4j("org.apache.zookeeper", "org.apache.hadoop.yarn.server.nodemanager.NMAuditLogger"),
        "racks.txt": "".join(f"{name} /{rack}\n" for name, rack in racks.items()),
        "hadoop-metrics2.properties": "*.period=1\n",
    }


def _managers(host: str, folder: Path, zk: str) -> dict[str, str]:
    site = {
        f"{RM}.cluster-id": "lab",
        f"{RM}.ha.enabled": "true",
        f"{RM}.ha.rm-ids": ",".join(MANAGERS),
        f"{RM}.zk-address": zk,
        f"{RM}.zk-timeout-ms": "20000",
        f"{RM}.recovery.enabled": "true",
        f"{RM}.store.class": "org.apache.hadoop.yarn.server.resourcemanager.recovery.ZKRMStateStore",
        f"{RM}.work-preserving-recovery.scheduling-wait-ms": "2000",
        f"{RM}.nodes.exclude-path": str(folder / "conf" / "exclude"),
        f"{RM}.decommissioning-nodes-watcher.poll-interval-secs": "2",
        f"{RM}.connect.retry-interval.ms": "500",
        f"{RM}.client.thread-count": "4",
        f"{RM}.scheduler.client.thread-count": "4",
        f"{RM}.resource-tracker.client.thread-count": "4",
        f"{RM}.amlauncher.thread-count": "4",
        "yarn.client.failover-sleep-base-ms": "300",
        "yarn.client.failover-sleep-max-ms": "1000",
        "yarn.client.failover-max-attempts": "100000",
        "yarn.acl.enable": "true",
        "yarn.admin.acl": f"{USER},{OPERATOR}",
        "yarn.scheduler.minimum-allocation-mb": "128",
        "yarn.scheduler.maximum-allocation-mb": str(NODE_MB),
    }
    for rm, manager_host in MANAGERS.items():
        site |= {
            f"{RM}.{service}address.{rm}": f"{kdc.host_name(manager_host)}:{port}"
            for service, port in MANAGER_PORTS.items()
        }
        if manager_host == host:
            site[f"{RM}.ha.id"] = rm
    return site


def _node(host: str, folder: Path, *, recovery: bool) -> dict[str, str]:
    return {
        **{f"{NM}.{what}address": f"{kdc.host_name(host)}:{port}" for what, port in NODE_PORTS.items()},
        f"{NM}.local-dirs": ",".join(str(folder / disk) for disk in DISKS),
        f"{NM}.log-dirs": str(folder / "containers"),
        f"{NM}.recovery.enabled": str(recovery).lower(),
        f"{NM}.recovery.supervised": str(recovery).lower(),
        f"{NM}.recovery.dir": str(folder / "recovery"),
        f"{NM}.resource.memory-mb": str(NODE_MB),
        f"{NM}.resource.cpu-vcores": "16",
        f"{NM}.container-manager.thread-count": "4",
        # `lab down` uses the marker to find containers, which outlive their NodeManager.
        f"{NM}.env-whitelist": f"PATH,{MARKER}",
        # It would read all of /proc every three seconds.
        f"{NM}.container-monitor.enabled": "false",
        f"{NM}.resource-monitor.interval-ms": "0",
        f"{NM}.disk-health-checker.interval-ms": "1000",
        # The lab must not depend on this machine's disk usage.
        f"{NM}.disk-health-checker.max-disk-utilization-per-disk-percentage": "100",
    }


def _queues() -> dict[str, str]:
    root = "yarn.scheduler.capacity.root"
    return {
        "yarn.scheduler.capacity.maximum-am-resource-percent": "0.5",
        "yarn.scheduler.capacity.node-locality-delay": "0",
        # One container for each heartbeat, so that an application spreads over the nodes.
        "yarn.scheduler.capacity.per-node-heartbeat.multiple-assignments-enabled": "false",
        f"{root}.queues": ",".join(QUEUES),
        f"{root}.acl_administer_queue": USER,
        **{f"{root}.{name}.capacity": str(share) for name, share in QUEUES.items()},
        **{f"{root}.{name}.user-limit-factor": "2" for name in QUEUES},
        f"{root}.small.maximum-am-resource-percent": "0.01",
    }


def _kerberos(keytab: Path) -> dict[str, str]:
    http = "hadoop.http.authentication"
    return {
        "hadoop.security.authentication": "kerberos",
        # No hadoop.security.authorization: it wants a node to call from its own address, and all do from 127.0.0.1.
        "hadoop.rpc.protection": "privacy",
        f"{http}.type": "kerberos",
        f"{http}.kerberos.principal": f"HTTP/_HOST@{kdc.REALM}",
        f"{http}.kerberos.keytab": str(keytab),
        "hadoop.http.filter.initializers": "org.apache.hadoop.security.AuthenticationFilterInitializer",
    }
