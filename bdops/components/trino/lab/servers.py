"""Trino in the lab: a coordinator on node1, and workers on node2 to node4."""

from __future__ import annotations

import hashlib
import json
import os
import shutil
import tarfile
import tempfile
import zipfile
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from bdops.components.trino.client import Trino
from bdops.components.trino.collect.collector import read_state
from bdops.components.trino.facts.servers import ServerStatus, members
from bdops.lab import kdc, security
from bdops.lab.lab import Lab
from bdops.lab.model import Program, ProgressCallback, Release
from bdops.lab.security import OPERATOR, READER

VERSION, JAVA = "476", 25
PLUGINS = ("memory", "hive")
RELEASE = Release(
    name=VERSION,
    java=JAVA,
    securable=True,
    artifacts=(f"io.trino:trino-server-core:{VERSION}:tar.gz", *(f"io.trino:trino-{p}:{VERSION}:zip" for p in PLUGINS)),
)
OWN_PLUGINS = ("resource-group-managers", "password-authenticators")
COORDINATOR, WORKERS = "node1", ("node2", "node3", "node4")
HOSTS = (COORDINATOR, *WORKERS)
PROGRAM = "trino"
PORT, TLS_PORT = 8780, 8743
HEAP_MB = 400
COORDINATOR_HEAP_MB = 900
"""With 400 MB, the coordinator stalls in garbage collection under some hundred queries and a dozen joins."""
GRACE_S = 10
"""The minimum, because the coordinator takes up to 10 s to notice a shutdown, and sends work until then."""
START_S = 600
BATCH = "batch"
"""The source and resource group that run one query at a time."""
RUNAWAY_S = 45
"""The lab's limit for a runaway query."""


def home(lab: Lab) -> Path:
    """The server's jars and the plugins that the lab uses, unpacked once into the cache."""
    from filelock import FileLock

    target = lab.cache / f"trino-{VERSION}"
    server = lab.artifact("trino", "trino-server-core")
    with FileLock(lab.cache / ".trino.lock"):
        if target.is_dir():
            return target
        work = Path(tempfile.mkdtemp(prefix=".trino-", dir=lab.cache))
        try:
            with tarfile.open(server) as content:
                content.extractall(work, filter="data")
            whole = work / f"trino-server-core-{VERSION}"
            for plugin in (whole / "plugin").iterdir():
                if plugin.name not in OWN_PLUGINS:
                    shutil.rmtree(plugin)
            for name in PLUGINS:
                with zipfile.ZipFile(lab.artifact("trino", f"trino-{name}")) as archive:
                    archive.extractall(whole / "plugin")
            whole.rename(target)
        finally:
            shutil.rmtree(work, ignore_errors=True)
    return target


def config_file(lab: Lab, host: str) -> Path:
    return lab.folder_of("trino", host) / "config.properties"


def first_jar(lab: Lab, host: str) -> Path:
    """What comes first on a server's class path. Only a fault puts a file there."""
    return lab.folder_of("trino", host) / "first.jar"


def write_config(lab: Lab, host: str, more: Mapping[str, object] | None = None) -> None:
    """A server's config.properties, with `more` settings."""
    folder, address = lab.folder_of("trino", host), lab.host(host).address
    settings: dict[str, object] = {
        "coordinator": str(host == COORDINATOR).lower(),
        "node.environment": "lab",
        "node.id": host,
        "node.bind-ip": address,
        "node.internal-address": address,
        "http-server.http.port": PORT,
        "http-server.log.enabled": "false",
        "discovery.uri": f"http://{lab.host(COORDINATOR).address}:{PORT}",
        "internal-communication.shared-secret": security.password(lab, "trino"),
        "plugin.dir": home(lab) / "plugin",
        "catalog.management": "dynamic",
        "access-control.config-files": folder / "access-control.properties",
        "shutdown.grace-period": f"{GRACE_S}s",
        # This leaves 86 MB for queries.
        "memory.heap-headroom-per-node": "300MB",
        "query.max-memory-per-node": "84MB",
        "sink.max-buffer-size": "1MB",
        "exchange.max-buffer-size": "1MB",
        "task.concurrency": 1,
    }
    if host == COORDINATOR:
        settings |= {
            "node-scheduler.include-coordinator": "false",
            # The queries of faults have no client that waits for them.
            "query.client.timeout": "1d",
            **(_secure_settings(lab) if lab.secure else {}),
        }
    _write(config_file(lab, host), {**settings, **(more or {})})


def _secure_settings(lab: Lab) -> dict[str, object]:
    """Use the common setup: TLS and authentication on the coordinator, and plain HTTP between the servers."""
    settings: dict[str, object] = {
        "http-server.https.enabled": "true",
        "http-server.https.port": TLS_PORT,
        "http-server.https.keystore.path": security.pem(lab, COORDINATOR).both,
        "http-server.authentication.type": "KERBEROS,PASSWORD" if lab.kerberos else "PASSWORD",
        "password-authenticator.config-files": lab.folder_of("trino", COORDINATOR) / "password.properties",
    }
    if lab.kerberos:
        settings |= {
            "http-server.authentication.krb5.service-name": "HTTP",
            "http-server.authentication.krb5.principal-hostname": kdc.host_name(COORDINATOR),
            "http-server.authentication.krb5.keytab": kdc.keytab(lab, COORDINATOR),
            "http-server.authentication.krb5.user-mapping.pattern": "(.*)@.*",
            "http.authentication.krb5.config": kdc.config_file(lab),
        }
    return settings


def _write(file: Path, settings: Mapping[str, object]) -> None:
    security.write_secret(file, "".join(f"{key}={value}\n" for key, value in settings.items()))


RULES = {
    "system_information": [{"user": OPERATOR, "allow": ["read", "write"]}, {"user": READER, "allow": ["read"]}],
    "queries": [{"user": OPERATOR, "allow": ["execute", "view", "kill"]}, {"allow": ["execute"]}],
    "catalogs": [{"user": OPERATOR, "allow": "owner"}, {"allow": "all"}],
}
GROUPS = {
    "rootGroups": [
        {"name": name, "softMemoryLimit": "100%", "hardConcurrencyLimit": limit, "maxQueued": 1000}
        for name, limit in ((BATCH, 1), ("global", 100))
    ],
    "selectors": [{"source": BATCH, "group": BATCH}, {"group": "global"}],
}


def prepare(lab: Lab, say: ProgressCallback) -> None:
    """Write the configurations. Trino keeps no data."""
    for host in HOSTS:
        folder = lab.folder_of("trino", host)
        write_config(lab, host)
        (folder / "rules.json").write_text(json.dumps(RULES))
        rules = {"access-control.name": "file", "security.config-file": folder / "rules.json"}
        _write(folder / "access-control.properties", rules)
    folder = lab.folder_of("trino", COORDINATOR)
    (folder / "groups.json").write_text(json.dumps(GROUPS))
    # Trino looks for these in `etc` of its working folder.
    (etc := lab.host(COORDINATOR).folder / "etc").mkdir(exist_ok=True)
    groups = {"resource-groups.configuration-manager": "file", "resource-groups.config-file": folder / "groups.json"}
    _write(etc / "resource-groups.properties", groups)
    (etc / "catalog").mkdir(exist_ok=True)
    _write(etc / "catalog" / "memory.properties", {"connector.name": "memory"})
    if lab.secure:
        security.write_secret(folder / "password.db", "".join(_password_line(lab, u) for u in (OPERATOR, READER)))
        passwords = {"password-authenticator.name": "file", "file.password-file": folder / "password.db"}
        _write(folder / "password.properties", passwords)


def _password_line(lab: Lab, user: str) -> str:
    """PBKDF2 with SHA-1, as Trino's "Password file authentication" has it."""
    salt, rounds = os.urandom(16), 1000
    hashed = hashlib.pbkdf2_hmac("sha1", security.password(lab, user).encode(), salt, rounds)
    return f"{user}:{rounds}:{salt.hex()}:{hashed.hex()}\n"


def programs(lab: Lab) -> Sequence[Program]:
    return [
        Program(
            name=PROGRAM,
            host=host,
            instance=f"trino/{host}",
            argv=lab.java(
                version=JAVA,
                heap_mb=COORDINATOR_HEAP_MB if host == COORDINATOR else HEAP_MB,
                class_path=f"{first_jar(lab, host)}:{home(lab)}/lib/*",
                main="io.trino.server.TrinoServer",
                options=[
                    "-Xms160m",
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:-BytecodeVerificationRemote",  # a quicker start
                    "-Xss1m",
                    "-XX:ReservedCodeCacheSize=128m",
                    "--add-modules=jdk.incubator.vector",
                    "--enable-native-access=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow",
                    f"-Dconfig={config_file(lab, host)}",
                ],
            ),
            stop_wait_s=20,
        )
        for host in HOSTS
    ]


def coordinator(lab: Lab, *, source: str = "lab", timeout_s: float = 120) -> Trino:
    """The coordinator, for the queries of the lab's own clients."""
    return Trino(lab.deployment("trino").instances[0], timeout_s, source=source)


def statuses(lab: Lab) -> dict[str, ServerStatus]:
    """Return the status of each host."""
    state = read_state(lab.deployment("trino"), timeout_s=20, readings=frozenset({"servers", "nodes"}))
    return {m.short_name: m.status for m in members(state)}


def healthy(lab: Lab) -> str | None:
    """Check that all servers are active."""
    wrong = [f"{host} is {status.value}" for host, status in statuses(lab).items() if status is not ServerStatus.ACTIVE]
    return f"Trino: {', '.join(wrong)}" if wrong else None


def start(lab: Lab, say: ProgressCallback) -> None:
    for host in HOSTS:
        lab.start(PROGRAM, host)
    lab.wait("Trino's workers to join", lambda: not healthy(lab), START_S, of=[(PROGRAM, host) for host in HOSTS])


def inventory(lab: Lab) -> Mapping[str, Any]:
    login = (
        {"kerberos": kdc.inventory(lab), "kerberos_service": "HTTP", "server_name": kdc.host_name(COORDINATOR)}
        if lab.kerberos
        else {"password": {"file": str(security.password_file(lab, OPERATOR))}}
    )
    secure = {"port": TLS_PORT, "tls": {"ca": str(security.ca_file(lab))}, **login} if lab.secure else {}
    return {
        "roles": {"coordinator": {"hosts": [COORDINATOR], **secure}, "worker": {"hosts": list(WORKERS), "port": PORT}},
        "port": PORT,
        "user": OPERATOR,
        "grace_period_s": GRACE_S,
        "failure_window_s": 40,
        "restart": {"interval_s": 2},
        "service": {"unit": PROGRAM},
        # Short limits, so that a fault appears quickly.
        "checks": {
            "TRINO_QUERY_RUNAWAY": {"limits": {"running_for": {"warning": f"{RUNAWAY_S}s", "critical": None}}},
            "TRINO_NODE_DRAINING": {"warning": "5s", "critical": None},
        },
        "instances": {host: {"log_dir": str(lab.host(host).logs)} for host in HOSTS},
    }


WORK = "SELECT count(*), sum(sequential_number) FROM TABLE(sequence(1, 4000000))"
"""A query that has something for every worker to do."""


def load(lab: Lab, factor: float, say: ProgressCallback) -> None:
    """Run a few queries. Trino has no data of its own."""
    count = max(1, round(2 * factor))
    for _ in range(count):
        with coordinator(lab) as trino:
            trino.run(WORK)
    say(f"Trino: {count} queries run")
