"""Runs Hive in the lab: PostgreSQL, two metastores, and two HiveServer2 instances with Tez in local mode.

The warehouse is a local directory, so neither HDFS nor YARN is needed.
"""

from __future__ import annotations

import os
import shutil
import signal
import socket
import tarfile
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any

from bdops.components.hive.client import database
from bdops.components.hive.client.metastore import Metastore
from bdops.components.hive.client.server import Server
from bdops.components.hive.client.transport import require_extra
from bdops.components.hive.lab import logins
from bdops.components.hive.lab.releases import RELEASES, release_of
from bdops.components.hive.settings import METASTORE, SERVER, Database
from bdops.components.hive.snapshots import metastore_process
from bdops.core.model import Instance
from bdops.errors import BdopsError
from bdops.lab import security
from bdops.lab.hosts import user
from bdops.lab.java import LEGACY, require
from bdops.lab.lab import Lab
from bdops.lab.model import Program, ProgressCallback

HOSTS = {METASTORE: ("node1", "node2"), SERVER: ("node3", "node4")}
POSTGRES, POSTGRES_HOST = "postgres", "node1"
ZOOKEEPER_HOSTS = ("node1", "node2", "node3")
METASTORE_PORT, SERVER_PORT, WEB_PORT, POSTGRES_PORT = 9083, 10000, 10002, 5433
USER = "hive"
WAREHOUSE = "hive-warehouse"
WAREHOUSE_URI = f"file:///proc/self/cwd/{WAREHOUSE}"
"""A link in each server's working directory.

Hive treats a transactional table as empty if a part of its path begins with a dot, as in `~/.local`
(AcidUtils.acidTempDirFilter).
"""
WORKER_THREADS = 30
START_S = 420


def compactor_on(lab: Lab) -> str:
    return f"{'hive' if release_of(lab).before_3 else 'metastore'}.compactor.initiator.on"


def warehouse(lab: Lab) -> Path:
    """Return the warehouse directory, which contains `managed` and `external`."""
    return lab.folder / WAREHOUSE


def conf_dir(lab: Lab, role: str, host: str) -> Path:
    return lab.folder_of("hive", host) / role


def instance(lab: Lab, role: str, host: str) -> Instance:
    return next(i for i in lab.deployment("hive").instances if role in i.roles and i.host.name == host)


def database_of(lab: Lab) -> Database:
    return lab.deployment("hive").settings.database


def site(lab: Lab, role: str, host: str) -> dict[str, object]:
    """Return the settings of a server's hive-site.xml."""
    own, address = conf_dir(lab, role, host), lab.host(host).address
    both = {
        "javax.jdo.option.ConnectionURL": f"jdbc:postgresql://{POSTGRES_HOST}:{POSTGRES_PORT}/metastore",
        "javax.jdo.option.ConnectionDriverName": "org.postgresql.Driver",
        "javax.jdo.option.ConnectionUserName": USER,
        "javax.jdo.option.ConnectionPassword": security.password(lab, USER),
        # Hive 2 has one directory for both kinds of tables.
        "hive.metastore.warehouse.dir": f"{WAREHOUSE_URI}/{'external' if release_of(lab).before_3 else 'managed'}",
        "hive.metastore.warehouse.external.dir": f"{WAREHOUSE_URI}/external",
        "hive.metastore.event.db.notification.api.auth": False,
        "hive.support.concurrency": True,
        "hive.txn.manager": "org.apache.hadoop.hive.ql.lockmgr.DbTxnManager",
        "hive.exec.scratchdir": own / "scratch",
        "hive.exec.local.scratchdir": own / "local",
        "hive.repl.rootdir": own / "repl",
        "hadoop.tmp.dir": own / "tmp",
        "mapreduce.jobtracker.staging.root.dir": own / "staging",
        **release_of(lab).site,
    }
    if role == METASTORE:
        compacts = host == HOSTS[METASTORE][0]
        return both | {
            "metastore.thrift.bind.host": address,
            "metastore.thrift.port": METASTORE_PORT,
            "metastore.server.min.threads": 5,
            compactor_on(lab): compacts,
            "metastore.compactor.cleaner.on": compacts,
        }
    return both | {
        "hive.metastore.uris": ",".join(
            f"thrift://{logins.name_of(lab, node)}:{METASTORE_PORT}" for node in HOSTS[METASTORE]
        ),
        "hive.server2.thrift.bind.host": logins.name_of(lab, host),
        "hive.server2.thrift.port": SERVER_PORT,
        "hive.server2.thrift.max.worker.threads": WORKER_THREADS,
        "hive.server2.webui.host": address,
        "hive.server2.webui.port": WEB_PORT,
        "hive.server2.enable.doAs": False,
        "hive.server2.metrics.enabled": True,
        "hive.service.metrics.codahale.reporter.classes": (
            "org.apache.hadoop.hive.common.metrics.metrics2.JmxMetricsReporter"
        ),
        "hive.server2.support.dynamic.service.discovery": True,
        "hive.zookeeper.quorum": ",".join(logins.name_of(lab, host) for host in ZOOKEEPER_HOSTS),
        "hive.server2.logging.operation.log.location": own / "operations",
        "hive.server2.tez.initialize.default.sessions": False,
        "hive.server2.sleep.interval.between.start.attempts": "3s",
        "hive.notification.event.poll.interval": "0s",
        "hive.scheduled.queries.executor.enabled": False,
        "hive.materializedview.rewriting": False,
        "hive.server2.materializedviews.registry.impl": "DUMMY",
        "hive.server2.builtin.udf.blacklist": "none",  # with `reflect` a query can sleep
        "hive.compactor.worker.threads": 1,
        "hive.compactor.crud.query.based": True,  # the other way is a job of MapReduce
        "hive.downloaded.resources.dir": own / "resources",
        "hive.querylog.location": own / "queries",
        "hive.query.results.cache.directory": own / "results",
        "hive.jar.directory": (own / "jars").as_uri(),
        "hive.user.install.directory": (own / "user").as_uri(),
        "hive.execution.engine": "tez",
        "hive.tez.container.size": 512,
        "hive.tez.exec.inplace.progress": False,
        "hive.server2.in.place.progress": False,
        "mapreduce.framework.name": "local",
        # KILL QUERY asks YARN for the query's applications, and there is none.
        "yarn.resourcemanager.connect.max-wait.ms": 1,
        "yarn.resourcemanager.connect.retry-interval.ms": 1,
        "ipc.client.connect.max.retries": 0,
        "tez.local.mode": True,
        "tez.local.mode.without.network": True,
        "tez.ignore.lib.uris": True,
        "tez.staging-dir": own / "staging",
        "tez.am.tez-ui.webservice.enable": False,
        "tez.runtime.optimize.local.fetch": True,
        "tez.runtime.io.sort.mb": 16,
        "tez.runtime.unordered.output.buffer.size-mb": 8,
    }


def write_site(lab: Lab, role: str, host: str, changed: Mapping[str, object] | None = None) -> bool:
    """Write a server's configuration, and return whether it changed."""
    file = conf_dir(lab, role, host) / "hive-site.xml"
    text = metastore_process.site_xml(
        site(lab, role, host) | logins.site(lab, role, host, file.parent) | dict(changed or {})
    )
    if file.exists() and file.read_text() == text:
        return False
    security.write_secret(file, text)
    return True


def _hosts_file(lab: Lab, own: str) -> str:
    """Render a hosts file. This machine's name may alias the server's host, for Kerberos' `_HOST` and for Tez 0.9."""
    is_own = lab.kerberos or release_of(lab).java == LEGACY
    names = {host.address: [logins.name_of(lab, host.name), host.name] for host in lab.hosts}
    names["127.0.0.1"] = ["localhost"]
    names[lab.host(own).address if is_own else "127.0.0.1"].append(socket.gethostname())
    return "".join(f"{address} {' '.join(dict.fromkeys(called))}\n" for address, called in names.items())


def prepare(lab: Lab, say: ProgressCallback) -> None:
    require_extra()
    warehouse(lab).mkdir(exist_ok=True)
    for role, hosts in HOSTS.items():
        for host in hosts:
            own = conf_dir(lab, role, host)
            own.mkdir(exist_ok=True)
            if not (link := lab.host(host).folder / WAREHOUSE).is_symlink():
                link.symlink_to(warehouse(lab))
            (own / "hosts").write_text(_hosts_file(lab, host))
            logins.prepare(lab, role, host, own)
            (own / "hive-log4j2.properties").write_text(metastore_process.LOG4J)
            write_site(lab, role, host)
            if release_of(lab).java == LEGACY and not (own / f"{metastore_process.LAUNCHER.stem}.class").exists():
                lab.run_java(
                    [require("javac"), "--release", str(LEGACY), "-d", str(own), str(metastore_process.LAUNCHER)]
                )
    data = lab.folder_of("hive", POSTGRES_HOST) / POSTGRES
    if not data.exists():
        new = data.with_suffix(".new")
        shutil.rmtree(new, ignore_errors=True)
        login = ["--username", USER, "--pwfile", str(security.password_file(lab, USER)), "--auth=scram-sha-256"]
        lab.run_java(lab.unprivileged([database.program("initdb"), "--no-sync", "-E", "UTF8", *login, str(new)]))
        with (new / "pg_hba.conf").open("a") as rules:
            rules.write("host all all 127.0.0.0/8 scram-sha-256\n")
        new.rename(data)


def programs(lab: Lab) -> Sequence[Program]:
    jars = metastore_process.class_path([lab.jar_directory("hive")])

    def server(role: str, host: str) -> Program:
        own = conf_dir(lab, role, host)
        main = metastore_process.METASTORE_MAIN if role == METASTORE else "org.apache.hive.service.server.HiveServer2"
        old = release_of(lab).java == LEGACY
        argv = lab.java(
            heap_mb=1024 if role == SERVER else 512 if old else 256,
            class_path=f"{own}:{jars}",
            main=metastore_process.LAUNCHER.stem if old else main,
            args=(lab.host(host).address, main) if old else (),
            version=release_of(lab).java,
            options=[
                *(() if old else metastore_process.OPENS),
                *logins.java_options(lab),
                "-Xss1m",
                "-XX:ReservedCodeCacheSize=128m",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                f"-Djdk.net.hosts.file={own / 'hosts'}",
                f"-Dlog4j.configurationFile={own / 'hive-log4j2.properties'}",
            ],
        )
        # Hive finds its files by these, and Hadoop wants a home that exists.
        env = {"HIVE_CONF_DIR": str(own), "HADOOP_HOME": str(own)}
        return Program(name=role, host=host, instance=f"hive/{host}/{role}", argv=argv, env=env, stop_wait_s=60)

    postgres = [
        database.program("postgres"),
        *("-D", str(lab.folder_of("hive", POSTGRES_HOST) / POSTGRES)),
        *("-h", lab.host(POSTGRES_HOST).address, "-p", str(POSTGRES_PORT), "-k", "", "-F"),
        *("-c", "shared_buffers=32MB", "-c", "max_connections=200", "-c", "dynamic_shared_memory_type=mmap"),
    ]
    return [
        Program(
            name=POSTGRES,
            host=POSTGRES_HOST,
            instance=f"hive/{POSTGRES_HOST}/{POSTGRES}",
            argv=lab.unprivileged(postgres),
            stop_signal="INT",
        ),
        *(server(role, host) for role, hosts in HOSTS.items() for host in hosts),
    ]


def sql(lab: Lab, statements: str, name: str = "metastore") -> str:
    """Run statements in one of the lab's databases, and return psql's output."""
    return database.run(database_of(lab), "psql", [*database.PSQL, f"--dbname={name}"], timeout_s=120, given=statements)


def start_database(lab: Lab) -> None:
    """Start PostgreSQL, and create the metastore database if needed. It gets its name only once it is complete."""
    lab.start(POSTGRES, POSTGRES_HOST)
    lab.wait("PostgreSQL", lambda: bool(sql(lab, "SELECT 1", "postgres")), 120, of=[(POSTGRES, POSTGRES_HOST)])
    if sql(lab, "SELECT 1 FROM pg_database WHERE datname = 'metastore'", "postgres").strip():
        return
    release = release_of(lab)
    sql(lab, "DROP DATABASE IF EXISTS begun; CREATE DATABASE begun;", "postgres")
    with tarfile.open(lab.artifact("hive", release.scripts)) as packed:
        for name in release.schema:
            script = packed.extractfile(next(entry for entry in packed if entry.name.endswith(f"/{name}.postgres.sql")))
            assert script
            sql(lab, script.read().decode(), "begun")
    sql(lab, "ALTER DATABASE begun RENAME TO metastore", "postgres")


def serves(instance: Instance) -> bool:
    """Probe a server. Raises BdopsError if it is not serving."""
    if METASTORE in instance.roles:
        with Metastore(instance, timeout_s=30) as metastore:
            return bool(metastore.call("get_all_databases"))
    with Server(instance, timeout_s=60) as server:
        return bool(server.execute("SHOW DATABASES").rows)


def await_serving(lab: Lab, role: str, hosts: Sequence[str]) -> None:
    for host in hosts:
        lab.wait(f"{role} on {host} to serve", partial(serves, instance(lab, role, host)), START_S, of=[(role, host)])


def start(lab: Lab, say: ProgressCallback) -> None:
    start_database(lab)
    # The first metastore on a new database writes its catalog and roles, and two at once would collide.
    for host in HOSTS[METASTORE]:
        lab.start(METASTORE, host)
        if not sql(lab, 'SELECT 1 FROM "ROLES"').strip():
            await_serving(lab, METASTORE, [host])
    for host in HOSTS[SERVER]:
        lab.start(SERVER, host)
    for role, hosts in HOSTS.items():
        await_serving(lab, role, hosts)


def signal_database(lab: Lab, number: signal.Signals) -> None:
    """Send a signal to PostgreSQL and to the process of each of its sessions."""
    if pid := lab.pid(POSTGRES, POSTGRES_HOST):
        for stat in Path("/proc").glob("[0-9]*/stat"):
            with suppress(OSError):
                own, parent = int(stat.parent.name), int(stat.read_text().rpartition(")")[2].split()[1])
                if pid in (own, parent):
                    os.kill(own, number)


def stop(lab: Lab, say: ProgressCallback) -> None:
    """Kill the Java servers. Their state is in the database, and a graceful stop is slow."""
    signal_database(lab, signal.SIGCONT)
    for role in (SERVER, METASTORE):
        for host in HOSTS[role]:
            if lab.pid(role, host):
                lab.kill(role, host)


def healthy(lab: Lab) -> str | None:
    for instance in lab.deployment("hive").instances:
        try:
            serves(instance)
        except BdopsError as e:
            return f"{instance.name} does not serve: {e}"
    return None


def inventory(lab: Lab) -> Mapping[str, Any]:
    return {
        "roles": {role: {"hosts": list(hosts)} for role, hosts in HOSTS.items()},
        "zookeeper": [f"{lab.host(host).address}:2181" for host in ZOOKEEPER_HOSTS],
        "database": {
            "address": lab.host(POSTGRES_HOST).address,
            "port": POSTGRES_PORT,
            "password": {"file": str(security.password_file(lab, USER))},
        },
        "user": user(),  # who runs HiveServer2 may kill any query
        **({"class_path": [str(lab.jar_directory("hive"))]} if release_of(lab) != RELEASES[0] else {}),
        "idle_session_s": 5,
        "prove_in_local_mode": True,
        "compact_in_local_mode": True,
        "restart": {"interval_s": 3},
        "instances": {
            host: {
                "log_dir": str(lab.host(host).logs),
                "site_file": str(conf_dir(lab, role, host) / "hive-site.xml"),
                **logins.inventory_of(lab, host),
            }
            for role, hosts in HOSTS.items()
            for host in hosts
        },
        **logins.inventory(lab),
    }
