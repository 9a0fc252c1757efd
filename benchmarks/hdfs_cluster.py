"""An HDFS with a large namespace for benchmarks: one NameNode with sshd, and six DataNodes on two racks.

Hadoop's CreateEditsLog writes the namespace, with one block and three replicas for each file. The DataNodes use
Hadoop's in-memory storage. dn1, dn2 and dn4 hold the first 20,000 blocks, and the other three hold the rest. dn4 lacks
1,000 of its blocks, which stay under-replicated because reconstruction is switched off.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import time
from collections import Counter
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Any

import yaml

from bdops.components.hdfs.client.namenode import NameNode
from bdops.components.hdfs.collect import parse
from bdops.components.hdfs.lab.config import USER
from bdops.components.hdfs.lab.releases import RELEASES
from bdops.components.hdfs.lab.servers import ENV
from bdops.errors import BdopsError
from bdops.lab import hosts, jars, java
from bdops.lab.network import SSH_PORT
from bdops.storage import directories
from bdops.transport.hadoop.http import HttpServer
from bdops.transport.hadoop.rpc import Connection
from bdops.transport.hadoop.server_files import WEBAPPS, log4j, xml

ADDRESS, RPC_PORT, HTTP_PORT = "127.78.1.1", 8020, 9870
DATANODES = {f"dn{n}": f"127.78.2.{n}" for n in range(1, 7)}
FIRST_BLOCK = 1
FIXED_BLOCKS, UNDER_REPLICATED = 20_000, 1000
START_S = 900
SERVER = "org.apache.hadoop.hdfs.server.namenode"
TEST_JARS = (
    f"org.apache.hadoop:hadoop-hdfs:{RELEASES[0].version}:test-jar",
    "org.junit.jupiter:junit-jupiter-api:5.11.4",
    "org.mockito:mockito-core:4.11.0",
)


class Cluster:
    """The files and processes of the cluster. A directory that has been used before keeps its namespace."""

    def __init__(self, directory: Path, files: int) -> None:
        self.directory, self.files = directory, files
        self.inventory = directory / "inventory.yaml"
        self.logs = directory / "logs"
        self.env = {**os.environ, **ENV, "PYTHONDONTWRITEBYTECODE": ""}
        self.namenode_pid = 0
        self._heap_mb = 512 + files // 400
        self._conf = directory / "conf"
        cache = directories.cache_dir()
        resolved = (("hdfs", RELEASES[0].artifacts), ("hdfs-tests", TEST_JARS))
        paths = (jars.class_path(jars.resolve(name, wanted, cache=cache, say=print)) for name, wanted in resolved)
        self._class_path = ":".join([str(self._conf), *paths])
        self._host = hosts.LabHost(name="nn", address=ADDRESS, rack="r1", folder=directory / "nn", runtime=directory)

    def argv(self, main: str, *args: str, heap_mb: int = 512) -> list[str]:
        """Return the command of a Hadoop program. Unlike the lab, it uses the JVM's optimizing compiler."""
        options = (f"-Xms{heap_mb}m", f"-Xmx{heap_mb}m", "-XX:+UseSerialGC", f"-Dhadoop.log.dir={self.logs}")
        return [java.require(), *options, "-cp", self._class_path, main, *args]

    def prepare(self) -> None:
        """Write the configuration and the namespace."""
        if self.inventory.exists():
            return
        for path in (self.logs, *(self._conf / "webapps" / name for name in WEBAPPS)):
            path.mkdir(parents=True, exist_ok=True)
        self._configure()
        hosts.prepare_hosts(self.directory, [self._host])
        source = str(Path(__file__).with_name("SimulatedDataNodes.java"))
        self.run([java.require("javac"), "-proc:none", "-cp", self._class_path, "-d", str(self._conf), source])
        self.run(self.argv(f"{SERVER}.NameNode", "-format", "-force"))
        edits = self.directory / "edits"
        (edits / "current").mkdir(parents=True, exist_ok=True)
        arguments = ("-f", str(self.files), str(FIRST_BLOCK), "1", "-r", "3", "-d", str(edits))
        self.run(self.argv(f"{SERVER}.CreateEditsLog", *arguments))
        for file in edits.rglob("edits_*"):
            shutil.move(file, self.directory / "name" / "current" / file.name)
        self.inventory.write_text(yaml.safe_dump(self._inventory()))

    def _configure(self) -> None:
        racks = self._conf / "racks.txt"
        racks.write_text("".join(f"{address} /r{1 + n // 3}\n" for n, address in enumerate(DATANODES.values())))
        (self._conf / "log4j.properties").write_text(log4j().replace("INFO", "WARN"))
        (self._conf / "hadoop-metrics2.properties").write_text("*.period=1\n")
        core = {
            "fs.defaultFS": f"hdfs://{ADDRESS}:{RPC_PORT}",
            "hadoop.tmp.dir": str(self.directory / "tmp"),
            "net.topology.node.switch.mapping.impl": "org.apache.hadoop.net.TableMapping",
            "net.topology.table.file.name": str(racks),
        }
        site = {
            "dfs.namenode.name.dir": (self.directory / "name").as_uri(),
            "dfs.namenode.http-address": f"{ADDRESS}:{HTTP_PORT}",
            "dfs.namenode.rpc-address": f"{ADDRESS}:{RPC_PORT}",
            "dfs.namenode.datanode.registration.ip-hostname-check": "false",
            "dfs.namenode.safemode.extension": "0",
            "dfs.namenode.safemode.threshold-pct": "1",
            "dfs.namenode.redundancy.interval.seconds": "1d",
        }
        (self._conf / "core-site.xml").write_text(xml(core))
        (self._conf / "hdfs-site.xml").write_text(xml(site))

    def _inventory(self) -> dict[str, Any]:
        ssh = {
            "user": hosts.user(),
            "port": SSH_PORT,
            "keys": [str(hosts.client_key(self.directory))],
            "known_hosts": str(hosts.known_hosts(self.directory)),
            "agent": False,
        }
        roles = {"namenode": {"hosts": ["nn"]}, "datanode": {"hosts": list(DATANODES)}}
        addresses = {name: {"address": address} for name, address in {"nn": ADDRESS, **DATANODES}.items()}
        cluster = {"ssh": ssh, "hosts": addresses, "components": {"hdfs": {"roles": roles}}}
        return {"version": 1, "clusters": {"bench": cluster}}

    def run(self, argv: Sequence[str], ok: Collection[int] = (0,)) -> str:
        """Run a client or tool, and return its output."""
        done = subprocess.run(argv, env=self.env, capture_output=True, text=True, timeout=START_S, check=False)
        if done.returncode not in ok:
            raise SystemExit(f"{argv[-1]} exited with {done.returncode}:\n{done.stdout[-2000:]}{done.stderr[-2000:]}")
        return done.stdout

    @contextmanager
    def namenode(self) -> Iterator[subprocess.Popen[bytes]]:
        """Run the NameNode alone. It stays in safe mode, because it has no DataNodes."""
        self.prepare()
        with self._process("namenode", self.argv(f"{SERVER}.NameNode", heap_mb=self._heap_mb)) as process:
            self.namenode_pid = process.pid
            self._await(process, lambda client: client.service_status().state == "active")
            yield process

    @contextmanager
    def running(self) -> Iterator[Cluster]:
        """Start the servers, wait until the NameNode knows every replica, and stop them afterwards."""
        with ExitStack() as stack:
            namenode = stack.enter_context(self.namenode())
            stack.enter_context(
                self._process("sshd", [str(hosts.find_sshd()), "-De", "-f", str(self._host.sshd_config)])
            )
            ranges = self._block_ranges()
            specs = [f"{DATANODES[name]}:{blocks[0]}:{blocks[-1]}" for name, blocks in ranges.items()]
            pool = self.bean(parse.NAMENODE_INFO)["BlockPoolId"]
            argv = self.argv("SimulatedDataNodes", str(self.directory / "data"), pool, *specs, heap_mb=self._heap_mb)
            datanodes = stack.enter_context(self._process("datanodes", argv))
            replicas = sum(map(len, ranges.values()))
            self._await(datanodes, lambda client: sum(d.blocks for d in client.datanode_reports("live")) == replicas)
            self._await(namenode, lambda client: not client.in_safe_mode())
            self._await(namenode, lambda client: client.replicated_blocks().low_redundancy == UNDER_REPLICATED)
            yield self

    def _block_ranges(self) -> dict[str, range]:
        blocks = range(FIRST_BLOCK, FIRST_BLOCK + self.files)
        fixed, rest = blocks[:FIXED_BLOCKS], blocks[FIXED_BLOCKS:]
        return {"dn1": fixed, "dn2": fixed, "dn3": rest, "dn4": fixed[UNDER_REPLICATED:], "dn5": rest, "dn6": rest}

    @contextmanager
    def _process(self, name: str, argv: Sequence[str]) -> Iterator[subprocess.Popen[bytes]]:
        with (self.directory / f"{name}.log").open("wb") as log:
            process = subprocess.Popen(argv, env=self.env, stdout=log, stderr=log, stdin=subprocess.DEVNULL)
        try:
            yield process
        finally:
            process.kill()
            process.wait()

    def _await(self, process: subprocess.Popen[bytes], condition: Callable[[NameNode], bool]) -> None:
        deadline = time.monotonic() + START_S
        while process.poll() is None and time.monotonic() < deadline:
            with suppress(BdopsError), Connection(ADDRESS, RPC_PORT, user=USER, timeout_s=30) as connection:
                if condition(NameNode(connection)):
                    return
            time.sleep(0.5)
        tails = (log.read_text()[-2000:] for log in self.directory.glob("*.log"))
        raise SystemExit("the cluster did not start:\n" + "\n".join(tails))

    def bean(self, name: str) -> Any:
        with HttpServer(ADDRESS, HTTP_PORT, user=USER, timeout_s=30) as http:
            return http.bean(name)[0]

    def client_calls(self) -> Counter[str]:
        """Return the RPCs that the NameNode has served, by method. The DataNodes' own calls are left out."""
        time.sleep(2)  # Metrics are cached for one period.
        bean = self.bean(f"Hadoop:service=NameNode,name=RpcDetailedActivityForPort{RPC_PORT}")
        calls = {name.removesuffix("NumOps"): count for name, count in bean.items() if name.endswith("NumOps")}
        return Counter(
            {m: count for m, count in calls.items() if not m.startswith(("Overall", "SendHeartbeat", "BlockRe"))}
        )

    def sent_bytes(self) -> int:
        """Return the bytes that the NameNode has written to sockets and files."""
        counters = dict(line.split(": ") for line in Path(f"/proc/{self.namenode_pid}/io").read_text().splitlines())
        return int(counters["wchar"])

    def namenode_cpu_s(self) -> float:
        fields = Path(f"/proc/{self.namenode_pid}/stat").read_text().rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")
