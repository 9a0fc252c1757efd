"""What bdops reads of a metastore's load is what `ss`, `jstat` and the database say."""

from __future__ import annotations

import resource
import socket
import subprocess
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.hive.client import database
from bdops.components.hive.collect.collector import read_state
from bdops.components.hive.collect.metastore_load import read_database_load, read_processes
from bdops.components.hive.gates.restart import READINGS
from bdops.components.hive.settings import METASTORE, SERVER, with_role
from bdops.components.hive.state import Process
from bdops.core.model import Deployment
from bdops.lab.lab import Lab
from bdops.transport.ssh.pool import SshPool
from tests.support.hive.states import result

KEEPS_40_MB = """
import java.net.*;
public class Metastore {
    static byte[][] kept = new byte[400][100_000];
    public static void main(String[] args) throws Exception {
        try (ServerSocket socket = new ServerSocket(0, 5, InetAddress.getByName(args[0]))) {
            System.gc();
            System.out.println(socket.getLocalPort());
            System.in.read();
        }
    }
}
"""
"""The lab's own JVMs share no counters."""


def processes(hive: Deployment) -> tuple[Process, ...]:
    with SshPool() as pool:
        return read_processes(hive, 30, pool)


def test_connections_are_counted_by_client_and_gates_do_not_ask(optional_lab: Lab) -> None:
    hive = optional_lab.deployment("hive")
    first = with_role(hive, METASTORE)[0]
    with ExitStack() as stack:
        for _ in range(20):
            to = (first.host.address, first.settings.port)
            stack.enter_context(socket.create_connection(to, 10, source_address=("127.0.0.77", 0)))
        busy, other = processes(hive)
    assert (busy.clients["127.0.0.77"], "127.0.0.77" in other.clients) == (20, False)
    assert busy.connections == sum(busy.clients.values())
    assert b"HiveMetaStore" in Path(f"/proc/{busy.pid}/cmdline").read_bytes()
    assert busy.pid != other.pid
    polled = read_state(hive, timeout_s=30, readings=READINGS)
    assert (polled.processes, polled.database_load) == (None, None)


@pytest.mark.parametrize("collector", ["Serial", "Parallel", "G1"])
def test_the_heap_is_what_jstat_shows(optional_lab: Lab, tmp_path: Path, collector: str) -> None:
    hive = optional_lab.deployment("hive")
    first = with_role(hive, METASTORE)[0]
    (source := tmp_path / "Metastore.java").write_text(KEEPS_40_MB)
    argv = ["java", "-Xmx128m", f"-XX:+Use{collector}GC", str(source), first.host.address]
    with subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as java:
        assert java.stdout
        stand_in = replace(first, settings=replace(first.settings, port=int(java.stdout.readline())))
        (process,) = processes(replace(hive, instances=(stand_in,)))
        shown = subprocess.check_output(["jstat", "-gc", str(java.pid)], text=True, env={"LC_ALL": "C"})
    jstat = dict(zip(*map(str.split, shown.splitlines()), strict=True))
    assert process.pid == java.pid
    assert process.heap, process.error
    assert process.heap.old_left_bytes == pytest.approx(float(jstat["OU"]) * 1024, abs=1024)
    assert process.heap.gc_s == pytest.approx(float(jstat["GCT"]), abs=0.002)
    assert 80e6 < (process.heap.old_max_bytes or 0) < 135e6


def test_the_database_reports_its_connections_and_a_long_statement(optional_lab: Lab, eventually) -> None:
    settings = optional_lab.deployment("hive").settings.database
    with ThreadPoolExecutor() as pool:
        pool.submit(database.rows, settings, "SELECT 'a token' AS word, pg_sleep(13)", timeout_s=60)
        eventually(lambda: read_database_load(settings, 30).long_running == 1, 20)
        load = read_database_load(settings, 30)
        (real,) = database.rows(settings, "SELECT sum(numbackends) AS n FROM pg_stat_database", timeout_s=30)
    assert (load.connections, load.most_connections) == (pytest.approx(real["n"], abs=3), 197)
    assert "SELECT ? AS word, pg_sleep(13)" in load.longest[0].sql


def test_a_server_near_its_limit_of_files_is_named(optional_lab: Lab) -> None:
    pid = optional_lab.pid(SERVER, "node3")
    assert pid
    before = resource.prlimit(pid, resource.RLIMIT_NOFILE)
    limit = round(len(list(Path(f"/proc/{pid}/fd").iterdir())) / 0.87)
    resource.prlimit(pid, resource.RLIMIT_NOFILE, (limit, before[1]))
    try:
        output = result(read_state(optional_lab.deployment("hive"), timeout_s=30), "HIVE_OPEN_FILES").summary
    finally:
        resource.prlimit(pid, resource.RLIMIT_NOFILE, before)
    assert output.startswith("node3")
    assert f"of {limit:,} files and sockets are open" in output
