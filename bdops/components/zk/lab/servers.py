"""The lab's ZooKeeper: three servers on node1 to node3, each with two data directories."""

from __future__ import annotations

import base64
import hashlib
import json
import socket
from collections.abc import Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import Any

from bdops.components.zk.client import four_letter
from bdops.components.zk.client.wire import tls_context
from bdops.components.zk.lab.releases import Config, release_of
from bdops.components.zk.settings import Tls
from bdops.errors import BdopsError, NotAuthorised
from bdops.lab import kdc, security
from bdops.lab.lab import Lab
from bdops.lab.model import Program, ProgressCallback
from bdops.lab.network import address
from bdops.lab.security import OPERATOR

HOSTS = ("node1", "node2", "node3")
PROGRAM = "zookeeper"
CLIENT_PORT = 2181
PEER_PORT = 2888
ELECTION_PORT = 3888
ADMIN_PORT = 8380  # not the default 8080, which something on a workstation tends to have
HEAP_MB = 96
START_S = 300
SUPER = "super"
SASL_PROVIDER = "org.apache.zookeeper.server.auth.SASLAuthenticationProvider"
# For snapshots by the AdminServer (ZooKeeper 3.9), which restores once in five minutes by default.
SNAPSHOT_COMMANDS = {"serializeLastProcessedZxid.enabled": "true", "admin.rateLimiterIntervalInMS": 1}
LINK_HOST = 100
"""A fault's slow link to node N has the address of a host numbered LINK_HOST + N."""


def config_file(lab: Lab, host: str) -> Path:
    return lab.folder_of("zk", host) / "zoo.cfg"


def data_dirs(lab: Lab, host: str) -> tuple[Path, Path]:
    """dataDir (snapshots) and dataLogDir (transactions)."""
    directory = lab.folder_of("zk", host)
    return directory / "data", directory / "datalog"


def zoo_cfg(lab: Lab, host: str) -> str:
    """A server's configuration (ZooKeeper Administrator's Guide, "Configuration Parameters")."""
    release = release_of(lab)
    data, data_log = data_dirs(lab, host)
    if release.config is Config.STOCK:
        return _stock_zoo_cfg(lab, host)
    settings = {
        "tickTime": 1000,
        "initLimit": 15,
        "syncLimit": 6,
        "dataDir": data,
        "dataLogDir": data_log,
        "dynamicConfigFile": dynamic_file(lab, host),
        "standaloneEnabled": "false",
        "reconfigEnabled": "true",
        "maxClientCnxns": 0,
        "preAllocSize": 1024,
        "4lw.commands.whitelist": "*",
        "admin.enableServer": "true",
        "admin.serverAddress": lab.host(host).address,
        "admin.serverPort": ADMIN_PORT,
        "autopurge.purgeInterval": 0,
        "extendedTypesEnabled": "true",
        **(SNAPSHOT_COMMANDS if release.version >= (3, 9) else {}),
        **(secure_settings(lab, host) if lab.secure else {}),
        **({"authProvider.sasl": SASL_PROVIDER} if _has_logins(lab) else {}),
        # Otherwise a znode that one HiveServer2 has made is closed to the others.
        **({"kerberos.removeHostFromPrincipal": "true"} if lab.kerberos else {}),
    }
    return "".join(f"{key}={value}\n" for key, value in settings.items())


def _stock_zoo_cfg(lab: Lab, host: str) -> str:
    """Return Debian's zoo.cfg with the members. It binds to addresses because all hosts share one machine."""
    settings = {
        "tickTime": 2000,
        "initLimit": 10,
        "syncLimit": 5,
        "dataDir": data_dirs(lab, host)[0],
        "clientPort": CLIENT_PORT,
        "clientPortAddress": lab.host(host).address,
        "admin.serverAddress": lab.host(host).address,
        "admin.serverPort": ADMIN_PORT,
        **{f"server.{n}": f"{h}:{PEER_PORT}:{ELECTION_PORT}" for n, h in enumerate(HOSTS, start=1)},
    }
    return "".join(f"{key}={value}\n" for key, value in settings.items())


def secure_settings(lab: Lab, host: str) -> dict[str, object]:
    """Require mutual TLS on every port."""
    files = {"keyStore": security.pem(lab, host).both, "trustStore": security.ca_file(lab)}
    return {
        "secureClientPort": CLIENT_PORT,
        "secureClientPortAddress": lab.host(host).address,
        "serverCnxnFactory": "org.apache.zookeeper.server.NettyServerCnxnFactory",
        "sslQuorum": "true",
        # A server's connections come from 127.0.0.1, whichever of the loopback addresses it listens on.
        "ssl.quorum.clientHostnameVerification": "false",
        "admin.forceHttps": "true",
        "admin.needClientAuth": "true",
        # The AdminServer takes the quorum's.
        **{f"ssl.{of}{store}.location": file for of in ("", "quorum.") for store, file in files.items()},
        **{f"ssl.{of}{store}.type": "PEM" for of in ("", "quorum.") for store in files},
    }


def _has_logins(lab: Lab) -> bool:
    return lab.kerberos or lab.secure


def jaas_file(lab: Lab, host: str) -> Path:
    """The file configures Kerberos if the lab has a KDC, and otherwise DIGEST-MD5."""
    return lab.folder_of("zk", host) / "jaas.conf"


def _jaas(lab: Lab, host: str) -> str:
    login = (
        kdc.jaas_login(lab, "zookeeper", host)
        if lab.kerberos
        else "org.apache.zookeeper.server.auth.DigestLoginModule required "
        f'user_{OPERATOR}="{security.password(lab, OPERATOR)}";'
    )
    return f"Server {{ {login} }};\n"


def _login_options(lab: Lab, host: str) -> list[str]:
    options = [f"-Djava.security.auth.login.config={jaas_file(lab, host)}"] if _has_logins(lab) else []
    return [*options, f"-Djava.security.krb5.conf={kdc.config_file(lab)}"] if lab.kerberos else options


def dynamic_file(lab: Lab, host: str) -> Path:
    """The membership that a server starts with; ZooKeeper writes a new file for each version, and notes which."""
    config = config_file(lab, host)
    for line in config.read_text().splitlines() if config.exists() else ():
        if line.startswith("dynamicConfigFile="):
            return Path(line.partition("=")[2])
    return config.with_name("zoo.cfg.dynamic")


def dynamic_config(lab: Lab) -> str:
    """The ensemble, the same on every server: server.N=HOST:QUORUM PORT:ELECTION PORT:ROLE[;CLIENT ADDRESS].

    The hosts are names, which each server's own hosts file resolves: a fault can put a slow link in between.
    A client port with TLS is no part of it.
    """
    return "".join(
        f"server.{n}={h}:{PEER_PORT}:{ELECTION_PORT}:participant"
        + ("" if lab.secure else f";{lab.host(h).address}:{CLIENT_PORT}")
        + "\n"
        for n, h in enumerate(HOSTS, start=1)
    )


def hosts_file(lab: Lab, host: str) -> Path:
    return lab.folder_of("zk", host) / "hosts"


def write_hosts_file(lab: Lab, host: str, *, linked: Sequence[str] = ()) -> None:
    """Write the hosts file of a server's JVM. It reaches the hosts in `linked` through their slow links."""
    lines = ["127.0.0.1 localhost", f"{lab.host(host).address} {socket.gethostname()}"]
    for number, name in enumerate(HOSTS, start=1):
        via_link = address(lab.network, LINK_HOST + number)
        lines.append(f"{via_link if name in linked else lab.host(name).address} {name}")
    hosts_file(lab, host).write_text("\n".join(lines) + "\n")


def super_digest(password: str) -> str:
    """`super:base64(sha1(super:password))`, as DigestAuthenticationProvider wants it."""
    digest = hashlib.sha1(f"{SUPER}:{password}".encode(), usedforsecurity=False).digest()
    return f"{SUPER}:{base64.b64encode(digest).decode()}"


def prepare(lab: Lab, say: ProgressCallback) -> None:
    """Write the configurations and, once, the server ids. A dynamic configuration that reconfig changed is kept."""
    for number, host in enumerate(HOSTS, start=1):
        for directory in data_dirs(lab, host):
            directory.mkdir(mode=0o700, exist_ok=True)
        (data_dirs(lab, host)[0] / "myid").write_text(f"{number}\n")
        write_hosts_file(lab, host)
        if _has_logins(lab):
            security.write_secret(jaas_file(lab, host), _jaas(lab, host))
        if not config_file(lab, host).exists():
            dynamic_file(lab, host).write_text(dynamic_config(lab))
            config_file(lab, host).write_text(zoo_cfg(lab, host))


def programs(lab: Lab) -> Sequence[Program]:
    digest = super_digest(security.password(lab, SUPER))
    return [
        Program(
            name=PROGRAM,
            host=host,
            instance=f"zk/{host}",
            argv=lab.java_server(
                heap_mb=HEAP_MB,
                class_path=lab.class_path("zk", host),
                main="org.apache.zookeeper.server.quorum.QuorumPeerMain",
                args=[str(config_file(lab, host))],
                options=[
                    f"-Djdk.net.hosts.file={hosts_file(lab, host)}",
                    *_login_options(lab, host),
                    f"-Dzookeeper.DigestAuthenticationProvider.superDigest={digest}",
                    "-Dzookeeper.jmx.log4j.disable=true",
                    "-Dorg.slf4j.simpleLogger.showDateTime=true",
                    "-Dorg.slf4j.simpleLogger.dateTimeFormat=yyyy-MM-dd HH:mm:ss.SSS",
                    "-Dorg.slf4j.simpleLogger.logFile=System.out",
                ],
            ),
            stop_wait_s=10,
        )
        for host in HOSTS
    ]


def ask(lab: Lab, host: str, word: str, timeout_s: float = 2.0) -> str:
    """Send a four-letter command. Raises Unreachable, or NotAuthorised if it is not whitelisted."""
    files = tls_files(lab)
    tls = tls_context(Tls(ca=files["ca"], cert=files["cert"], key=files["key"])) if lab.secure else None
    return four_letter.send_command(word, (lab.host(host).address, CLIENT_PORT), timeout_s=timeout_s, tls=tls)


def tls_files(lab: Lab) -> dict[str, str]:
    """Return the inventory's `tls` settings for a secured lab."""
    own = security.pem(lab, security.CLIENT)
    return {"ca": str(security.ca_file(lab)), "cert": str(own.certificate), "key": str(own.key)}


def field(lab: Lab, host: str, name: str) -> str | None:
    """One value of `srvr`, such as Mode or Zxid; None when the server does not serve."""
    for line in ask(lab, host, "srvr").splitlines():
        if line.startswith(f"{name}: "):
            return line.removeprefix(f"{name}: ").strip()
    return None


def serves(lab: Lab, host: str) -> bool:
    return field(lab, host, "Mode") in ("leader", "follower")


def await_serving(lab: Lab, hosts: Sequence[str] = HOSTS) -> None:
    for host in hosts:
        lab.wait(
            f"ZooKeeper on {host} to serve",
            partial(serves, lab, host),
            START_S,
            of=[(PROGRAM, host)],
            second_start=True,
        )


def start(lab: Lab, say: ProgressCallback) -> None:
    for host in HOSTS:
        lab.start(PROGRAM, host)
    await_serving(lab)
    if lab.secure:
        close_root(lab)


def close_root(lab: Lab) -> None:
    """Let everybody read the root, and only the super user write there or take a snapshot."""
    from kazoo.security import ACL, ANYONE_ID_UNSAFE, Permissions, make_digest_acl

    from bdops.components.zk.client.session import session

    everybody = ACL(Permissions.READ, ANYONE_ID_UNSAFE)
    own = make_digest_acl(SUPER, security.password(lab, SUPER), all=True)
    with session(lab.deployment("zk").instances, timeout_s=15) as client:
        client.set_acls("/", [everybody, own])


def healthy(lab: Lab) -> str | None:
    """Return what is wrong, or None if there is one leader and all others follow."""
    modes = {}
    for host in HOSTS:
        try:
            modes[host] = field(lab, host, "Mode")
        except BdopsError as e:
            return f"ZooKeeper on {host} does not respond: {e}"
    if sorted(str(mode) for mode in modes.values()) != ["follower", "follower", "leader"]:
        return f"ZooKeeper's servers are {modes}"
    return None


def inventory(lab: Lab) -> Mapping[str, Any]:
    return {
        "restart": {"interval_s": 0.4},
        "roles": {"participant": {"hosts": list(HOSTS)}},
        "client_port": CLIENT_PORT,
        "admin_port": ADMIN_PORT,
        "peer_port": PEER_PORT,
        "election_port": ELECTION_PORT,
        "user": SUPER,
        "password": {"file": str(security.password_file(lab, SUPER))},
        **({"tls": tls_files(lab), "admin_tls": True} if lab.secure else {}),
        **({"sasl": {"kerberos": kdc.inventory(lab)}} if lab.kerberos else {}),
        "service": {"unit": PROGRAM},
        "instances": {
            host: {
                "myid": number,
                **({"sasl": {"server_name": kdc.host_name(host)}} if lab.kerberos else {}),
                "data_dirs": [str(directory) for directory in data_dirs(lab, host)],
                "log_dir": str(lab.host(host).logs),
            }
            for number, host in enumerate(HOSTS, start=1)
        },
    }


def load(lab: Lab, factor: float, say: ProgressCallback) -> None:
    """Some thousand znodes as applications make them: services with instances, configurations, locks."""
    from kazoo.exceptions import NoAuthError

    try:
        say(f"ZooKeeper: {_write_znodes(lab, factor)} znodes written")
    except NoAuthError:
        raise NotAuthorised(
            "an ACL in the lab's ZooKeeper does not allow writing the sample data",
            hint="Run `bdops lab down --destroy`, then `bdops lab up`, for an empty lab.",
            code="ZK_NO_AUTH",
        ) from None


def _write_znodes(lab: Lab, factor: float) -> int:
    from kazoo.security import make_digest_acl

    from bdops.components.zk.client.session import session

    services, instances_each = max(1, int(40 * factor)), 50
    acl = [make_digest_acl("shop", "shop", all=True)]
    with session(lab.deployment("zk").instances, timeout_s=15) as client:
        for path in ("/services", "/config", "/locks", "/queues"):
            client.ensure_path(path)
        for path in (f"/services/service-{n:03}" for n in range(services)):
            client.ensure_path(path)
        pending = []
        for n in range(services):
            name = f"service-{n:03}"
            if not client.exists(f"/config/{name}"):
                pending.append(client.create_async(f"/config/{name}", _blob(name, 400), acl=acl))
            have = set(client.get_children(f"/services/{name}"))
            pending += [
                client.create_async(f"/services/{name}/instance-{i:03}", _blob(f"{name}-{i}", 120))
                for i in range(instances_each)
                if f"instance-{i:03}" not in have
            ]
        pending += [client.create_async("/queues/job-", b"{}", sequence=True) for _ in range(int(200 * factor))]
        for request in pending:
            request.get(timeout=30)
    return len(pending)


def _blob(name: str, size_bytes: int) -> bytes:
    body = json.dumps({"name": name, "host": "10.0.0.1", "port": 8443}).encode()
    return body + b" " * max(0, size_bytes - len(body))
