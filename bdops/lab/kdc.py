"""A lab's own Kerberos: a realm with a KDC (MIT krb5, from the distribution), and a keytab for each host.

Nothing of it is system-wide. All of it is in the lab's folder, and goes with it.
"""

from __future__ import annotations

import os
import secrets
import shutil
import socket
import subprocess
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

from bdops.errors import ConfigError, OperationFailed
from bdops.lab.model import Program
from bdops.lab.security import OPERATOR
from bdops.storage.directories import private_folder

if TYPE_CHECKING:
    from bdops.lab.lab import Lab

REALM = "LAB.TEST"
PROGRAM = "krb5kdc"
HOST = "node1"
PORT = 1088  # the usual 88 is root's
SERVICES = ("hdfs", "HTTP", "kafka", "zookeeper", "yarn", "hive")
"""Each has a principal on every host."""
USERS = (OPERATOR, "hdfs")
TOOLS = (PROGRAM, "kadmin.local", "kdb5_util")
TOOL_TIMEOUT_S = 60

KRB5_CONF = """\
[libdefaults]
  default_realm = {realm}
  dns_lookup_realm = false
  dns_lookup_kdc = false
  dns_canonicalize_hostname = false
  rdns = false
  udp_preference_limit = 1
  ticket_lifetime = 24h
[realms]
  {realm} = {{
    kdc = {kdc}
  }}
"""
KDC_CONF = """\
[kdcdefaults]
  kdc_listen = {kdc}
  kdc_tcp_listen = {kdc}
[realms]
  {realm} = {{
    database_name = {folder}/principal
    key_stash_file = {folder}/stash
    max_life = 24h
    supported_enctypes = aes256-cts-hmac-sha1-96:normal
    master_key_type = aes256-cts-hmac-sha1-96
  }}
[logging]
  kdc = FILE:{folder}/kdc.log
"""


def folder(lab: Lab) -> Path:
    return private_folder(lab.folder / "kerberos")


def config_file(lab: Lab) -> Path:
    """Its krb5.conf."""
    return folder(lab) / "krb5.conf"


def keytab(lab: Lab, name: str) -> Path:
    """The keys of a host's services, or of a user."""
    return folder(lab) / f"{name}.keytab"


def host_name(host: str) -> str:
    """A host's name in its principals: no DNS knows it."""
    return f"{host}.lab.test"


def hosts_file(lab: Lab, host: str) -> Path:
    """The names that a host's Java knows. This machine's own is one more for that host: a server asks for it."""
    return folder(lab) / f"{host}.hosts"


def java_options(lab: Lab, host: str) -> list[str]:
    """What a Java program on a host needs to log in."""
    return [f"-Djava.security.krb5.conf={config_file(lab)}", f"-Djdk.net.hosts.file={hosts_file(lab, host)}"]


def jaas_login(lab: Lab, service: str, host: str) -> str:
    """The login of a host's server, as a section of a JAAS file has it."""
    return (
        "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true "
        f'keyTab="{keytab(lab, host)}" principal="{service}/{host_name(host)}@{REALM}";'
    )


def inventory(lab: Lab) -> dict[str, Any]:
    """Who bdops is, as the inventory has it."""
    return {
        "principal": f"{OPERATOR}@{REALM}",
        "keytab": str(keytab(lab, OPERATOR)),
        "krb5_conf": str(config_file(lab)),
    }


def missing() -> list[str]:
    """The programs of a KDC that this machine lacks."""
    return [tool for tool in TOOLS if _found(tool) is None]


def require() -> None:
    """Raises ConfigError when this machine has no KDC."""
    if lacks := missing():
        raise ConfigError(
            f"{', '.join(lacks)} of MIT's Kerberos is not installed",
            hint="apt-get install krb5-kdc krb5-admin-server (Fedora: dnf install krb5-server)",
            code="LAB_NO_KDC",
        )


def _found(tool: str) -> str | None:
    return shutil.which(tool, path=f"{os.environ.get('PATH', '')}:/usr/sbin:/usr/local/sbin")


def prepare(lab: Lab, services: Sequence[str] = SERVICES, users: Sequence[str] = USERS) -> None:
    """Write the configuration and, once, make the realm: with these services on every host, and these users."""
    own = folder(lab)
    kdc = f"{lab.host(HOST).address}:{PORT}"
    config_file(lab).write_text(KRB5_CONF.format(realm=REALM, kdc=kdc))
    (own / "kdc.conf").write_text(KDC_CONF.format(realm=REALM, kdc=kdc, folder=own))
    for host in lab.hosts:
        names = [f"{one.address} {host_name(one.name)}" for one in lab.hosts if one is not host]
        mine = f"{host.address} {host_name(host.name)} {socket.gethostname()}"
        hosts_file(lab, host.name).write_text("\n".join(["127.0.0.1 localhost", mine, *names]) + "\n")
    made, wanted = own / "made", " ".join([*services, *users])
    if not made.exists():
        for half_made in own.glob("principal*"):
            half_made.unlink()
        _run(lab, ["kdb5_util", "create", "-s", "-r", REALM, "-P", secrets.token_urlsafe(18)])
    elif made.read_text() == wanted:
        return
    # In a realm of an older bdops, which had fewer, those that are there keep their keys.
    keys = {host.name: [f"{service}/{host_name(host.name)}" for service in services] for host in lab.hosts}
    keys |= {user: [user] for user in users}
    administer(lab, *_commands(lab, keys.items()))
    made.write_text(wanted)


def administer(lab: Lab, *commands: str) -> None:
    """Have kadmin.local carry these out. Raises OperationFailed when it does not run."""
    _run(lab, ["kadmin.local"], "\n".join([*commands, ""]))


def _commands(lab: Lab, keys: Iterable[tuple[str, Sequence[str]]]) -> Iterable[str]:
    for name, principals in keys:
        keytab(lab, name).unlink(missing_ok=True)
        for principal in principals:
            yield f"addprinc -randkey {principal}"
            yield f"ktadd -norandkey -k {keytab(lab, name)} {principal}"


def _environment(lab: Lab) -> dict[str, str]:
    return {"KRB5_CONFIG": str(config_file(lab)), "KRB5_KDC_PROFILE": str(folder(lab) / "kdc.conf")}


def _run(lab: Lab, argv: Sequence[str], said: str = "") -> None:
    try:
        done = subprocess.run(
            [_found(argv[0]) or argv[0], *argv[1:]],
            env={**os.environ, **_environment(lab)},
            input=said,
            text=True,
            capture_output=True,
            timeout=TOOL_TIMEOUT_S,
        )
    except subprocess.TimeoutExpired as e:
        raise OperationFailed(f"{argv[0]} did not end within {TOOL_TIMEOUT_S} s") from e
    if done.returncode != 0:
        raise OperationFailed(f"{argv[0]} ended with {done.returncode}: {done.stderr.strip()[-300:]}")


def program(lab: Lab) -> Program:
    """The KDC, as a program of its host."""
    return Program(
        name=PROGRAM,
        host=HOST,
        instance=f"kdc/{HOST}",
        argv=[_found(PROGRAM) or PROGRAM, "-n", "-P", str(folder(lab) / "kdc.pid")],
        env=_environment(lab),
    )


def answers(lab: Lab) -> bool:
    """Whether the KDC takes connections."""
    with socket.create_connection((lab.host(HOST).address, PORT), timeout=1):
        return True
