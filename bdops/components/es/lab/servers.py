"""Elasticsearch in the lab: three master-eligible nodes on node1 to node3, each with two data paths.

The server runs directly, not through `bin/elasticsearch`. That launcher is a separate JVM, so signals would not reach
the server, and it costs 100 MB and seconds of CPU per node. The module `launcher` takes its place.
"""

from __future__ import annotations

import shutil
import sys
import tempfile
import zipfile
from collections.abc import Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import Any

from bdops.components.es.lab import analysis_plugin as es_stand_ins
from bdops.components.es.lab import load as es_load
from bdops.components.es.lab import opensearch_users
from bdops.components.es.lab import users as es_users
from bdops.components.es.lab.api import any_node, node_of
from bdops.components.es.lab.releases import release_of
from bdops.lab import java
from bdops.lab.lab import Lab
from bdops.lab.model import Program, ProgressCallback

HOSTS = ("node1", "node2", "node3")
PROGRAM = "elasticsearch"
HTTP_PORT = 9200
TRANSPORT_PORT = 9300
HEAP_MB = 256
START_S = 600

FEED = (
    'rm -f "$1" && mkfifo -m 600 "$1" && exec <>"$1" && '
    '"$2" -m bdops.components.es.lab.launcher "$3" "$4" >"$1" && shift 4 && exec "$@"'
)
"""Runs a server with its settings on standard input, and keeps that open, because the server stops at its end."""


def home(lab: Lab, host: str | None = None) -> Path:
    """Return the distribution that a host has installed, which is unpacked once into the cache."""
    from filelock import FileLock

    release = release_of(lab, host)
    target = lab.cache / f"{release.product}-{release.version}"
    archive = lab.artifact("es", release.product, host)
    with FileLock(lab.cache / ".elasticsearch.lock"):
        if not target.is_dir():
            work = Path(tempfile.mkdtemp(prefix=".elasticsearch-", dir=lab.cache))
            try:
                with zipfile.ZipFile(archive) as content:
                    content.extractall(work)
                (work / target.name).rename(target)
            finally:
                shutil.rmtree(work, ignore_errors=True)
        if not lab.secure:
            return target
        if release.product == "opensearch":
            plugin = lab.artifact("es", opensearch_users.PLUGIN, host)
            return es_stand_ins.with_plugin(target, partial(opensearch_users.install, plugin))
        return es_stand_ins.with_plugin(target, partial(es_stand_ins.install, lab, release.version))


def config_dir(lab: Lab, host: str) -> Path:
    return lab.folder_of("es", host) / "config"


def config_file(lab: Lab, host: str) -> Path:
    return config_dir(lab, host) / f"{release_of(lab).product}.yml"


def data_dirs(lab: Lab, host: str) -> tuple[Path, Path]:
    folder = lab.folder_of("es", host)
    return folder / "data1", folder / "data2"


def log_dir(lab: Lab, host: str) -> Path:
    return lab.folder_of("es", host) / "logs"


def is_new(lab: Lab) -> bool:
    """Return whether no node has stored a cluster state yet. Only then may the cluster be bootstrapped."""
    return not any((folder / "_state").exists() for host in HOSTS for folder in data_dirs(lab, host))


def node_settings(lab: Lab, host: str) -> dict[str, str]:
    """Return a node's settings, with lists as comma-separated text."""
    settings = {
        "cluster.name": lab.name,
        "node.name": host,
        "node.attr.rack": lab.host(host).rack,
        "cluster.routing.allocation.awareness.attributes": "rack",
        "network.host": lab.host(host).address,
        "http.port": str(HTTP_PORT),
        "transport.port": str(TRANSPORT_PORT),
        "discovery.seed_hosts": ",".join(f"{lab.host(h).address}:{TRANSPORT_PORT}" for h in HOSTS),
        "path.data": ",".join(map(str, data_dirs(lab, host))),
        "path.logs": str(log_dir(lab, host)),
        "path.repo": str(es_load.repository_dir(lab)),
        "node.store.allow_mmap": "false",
        # Watermarks are in bytes, because this machine's disk may be fuller than the default percentages.
        "cluster.routing.allocation.disk.watermark.low": "512mb",
        "cluster.routing.allocation.disk.watermark.high": "256mb",
        "cluster.routing.allocation.disk.watermark.flood_stage": "128mb",
        "cluster.info.update.interval": "10s",
        # A paused node is dropped after 15 s, not 30 s.
        "cluster.fault_detection.follower_check.timeout": "5s",
        "cluster.fault_detection.leader_check.timeout": "5s",
    }
    if lab.secure:
        opensearch = release_of(lab).product == "opensearch"
        settings |= (
            opensearch_users.node_settings(HOSTS) if opensearch else es_users.node_settings(config_dir(lab, host))
        )
    elif release_of(lab).xpack:
        settings["xpack.security.enabled"] = "false"
    if is_new(lab):
        settings["cluster.initial_master_nodes"] = ",".join(HOSTS)
    return settings


def prepare(lab: Lab, say: ProgressCallback) -> None:
    """Write the configuration; data of an earlier run is kept."""
    es_load.repository_dir(lab).mkdir(mode=0o700, exist_ok=True)
    for host in HOSTS:
        config = config_dir(lab, host)
        for folder in (config, log_dir(lab, host), temp_dir(lab, host), *data_dirs(lab, host)):
            folder.mkdir(mode=0o700, exist_ok=True)
        if lab.secure:
            es_users.write_certificate(lab, host, config)
            if release_of(lab).product == "opensearch":
                opensearch_users.prepare(lab, config, home(lab, host))
            else:
                es_users.prepare(lab, config)
        settings = node_settings(lab, host)
        _write(config_file(lab, host), "".join(f'{k}: "{v}"\n' for k, v in settings.items()).encode())
        install(lab, host)


def install(lab: Lab, host: str) -> None:
    """Unpack the host's version, and copy the one file that depends on it."""
    shutil.copyfile(home(lab, host) / "config" / "log4j2.properties", config_dir(lab, host) / "log4j2.properties")


def _write(file: Path, content: bytes) -> None:
    """Write a file unless it is unchanged. Its modification time shows whether a server is stale."""
    if not file.exists() or file.read_bytes() != content:
        file.write_bytes(content)


def temp_dir(lab: Lab, host: str) -> Path:
    return lab.folder_of("es", host) / "tmp"


def java_command(lab: Lab, host: str) -> list[str]:
    """Return the server's JVM command, with the options that the launcher would add."""
    release = release_of(lab, host)
    return [
        java.require_version(release.java),
        f"-Xms{HEAP_MB}m",
        f"-Xmx{HEAP_MB}m",
        *java.SMALL,
        "-Xss1m",
        "-XX:MaxDirectMemorySize=64m",
        "-Djna.nosys=true",
        "-Dio.netty.noUnsafe=true",
        "-Dio.netty.noKeySetOptimization=true",
        "-Dio.netty.recycler.maxCapacityPerThread=0",
        "-Dlog4j.shutdownHookEnabled=false",
        "-Dlog4j2.disable.jmx=true",
        "-Djava.awt.headless=true",
        f"-Djava.io.tmpdir={temp_dir(lab, host)}",
        *(_modular(lab, host) if release.modular else _classic(lab, host)),
    ]


def _modular(lab: Lab, host: str) -> list[str]:
    lib = home(lab, host) / "lib"
    bridge = lib / "entitlement-bridge" / f"elasticsearch-entitlement-bridge-{release_of(lab, host).version}.jar"
    users = (
        "org.elasticsearch.entitlement,java.logging,java.net.http,java.naming,jdk.net,jdk.zipfs,jdk.management.agent"
    )
    return [
        "-XX:+EnableDynamicAgentLoading",
        "-Djdk.attach.allowAttachSelf=true",
        f"--patch-module=java.base={bridge}",
        f"--add-exports=java.base/org.elasticsearch.entitlement.bridge={users}",
        "-Djava.locale.providers=SPI,COMPAT",
        f"-Des.path.home={home(lab, host)}",
        f"-Des.path.conf={config_dir(lab, host)}",
        "-Des.distribution.type=zip",
        "-Des.java.type=system",
        f"--module-path={lib}",
        "--add-modules=jdk.net,jdk.management.agent,ALL-MODULE-PATH",
        "-m",
        "org.elasticsearch.server/org.elasticsearch.bootstrap.Elasticsearch",
    ]


def _classic(lab: Lab, host: str) -> list[str]:
    """Return the options for Elasticsearch 7 and OpenSearch, which use a class path and settings files."""
    release, of = release_of(lab, host), home(lab, host)
    short = "es" if release.product == "elasticsearch" else "opensearch"
    main = {"es": "elasticsearch.bootstrap.Elasticsearch", "opensearch": "opensearch.bootstrap.OpenSearch"}[short]
    # OpenSearch 3 has an agent of its own where the security manager was.
    by_agent = release.product == "opensearch" and release.major >= 3
    guard = (
        [f"-javaagent:{of}/agent/opensearch-agent.jar", "--add-modules=jdk.incubator.vector"]
        if by_agent
        else ["-Djava.security.manager=allow", "-Djava.locale.providers=SPI,COMPAT"]
    )
    return [
        *guard,
        "--add-opens=java.base/java.io=ALL-UNNAMED",
        "--add-opens=java.base/java.nio=ALL-UNNAMED",
        f"-D{short}.networkaddress.cache.ttl=60",
        f"-D{short}.path.home={of}",
        f"-D{short}.path.conf={config_dir(lab, host)}",
        *(["-Des.distribution.flavor=default"] if short == "es" else []),
        f"-D{short}.distribution.type=zip",
        f"-D{short}.bundled_jdk=false",
        "-cp",
        f"{of}/lib/*",
        f"org.{main}",
    ]


def programs(lab: Lab) -> Sequence[Program]:
    return [
        Program(
            name=PROGRAM,
            host=host,
            instance=f"es/{host}",
            argv=[*_fed(lab, host), *lab.unprivileged(java_command(lab, host))],  # it refuses to run as root
            env={"LIBFFI_TMPDIR": str(temp_dir(lab, host))},
        )
        for host in HOSTS
    ]


def _fed(lab: Lab, host: str) -> list[str]:
    """Return the command prefix that feeds a modular server its settings."""
    if not release_of(lab, host).modular:
        return []
    pipe = lab.folder_of("es", host) / "stdin"
    return ["/bin/sh", "-c", FEED, "sh", str(pipe), sys.executable, str(config_dir(lab, host)), str(home(lab, host))]


def serves(lab: Lab, host: str) -> bool:
    """Return whether a node responds, and has found its master and all other nodes."""
    health = node_of(lab, host).get("_cluster/health", {"local": "true"}, timeout_s=2)
    return not health["timed_out"] and bool(health["number_of_nodes"] == len(HOSTS))


def start(lab: Lab, say: ProgressCallback) -> None:
    for host in HOSTS:
        lab.start(PROGRAM, host)
    everyone = [(PROGRAM, host) for host in HOSTS]
    for host in HOSTS:
        lab.wait(
            f"Elasticsearch on {host} to join its cluster",
            partial(serves, lab, host),
            START_S,
            of=everyone,
            second_start=True,
        )
    if lab.secure and release_of(lab).product == "elasticsearch":

        def has_key() -> bool:
            es_users.make_api_key(lab)  # A new cluster on a busy machine may lose its master again.
            return True

        lab.wait("Elasticsearch to make an API key", has_key, START_S, of=everyone)
    # Wait for every copy of an earlier run's data, because checks would fail until then.
    lab.wait(
        "Elasticsearch's shards to be assigned",
        partial(is_settled, lab),
        START_S,
        of=everyone,
        second_start=True,
    )


def healthy(lab: Lab) -> str | None:
    """Return whether all shards are assigned and no stale setting remains."""
    node = any_node(lab)
    health = node.get("_cluster/health", timeout_s=5)
    if health["status"] != "green" or health["number_of_nodes"] != len(HOSTS):
        return f"Elasticsearch is {health['status']} with {health['number_of_nodes']} nodes"
    settings = node.get("_cluster/settings", {"flat_settings": "true"}, timeout_s=5)
    left = {**settings["persistent"], **settings["transient"]}
    return f"Elasticsearch has settings left behind: {left}" if left else None


def inventory(lab: Lab) -> Mapping[str, Any]:
    return {
        "restart": {"interval_s": 0.4},
        "roles": {role: {"hosts": list(HOSTS)} for role in ("master", "data", "ingest")},
        "port": HTTP_PORT,
        "transport_port": TRANSPORT_PORT,
        **(es_users.inventory(lab) if lab.secure else {}),
        "service": {"unit": PROGRAM},
        "instances": {
            host: {
                "data_dirs": [str(folder) for folder in data_dirs(lab, host)],
                "log_dir": str(log_dir(lab, host)),
                "service": {"files": [str(config_file(lab, host))]},
            }
            for host in HOSTS
        },
    }


def is_settled(lab: Lab) -> bool:
    """Return whether every shard is assigned and none is moving."""
    health = any_node(lab).get("_cluster/health", timeout_s=5)
    moving = health["relocating_shards"] + health["initializing_shards"] + health["unassigned_shards"]
    return bool(moving == 0 and not health["timed_out"])
