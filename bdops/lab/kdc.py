"""A lab's own Kerberos realm: an MIT KDC, and a keytab for each host. Everything stays in the lab's directory."""

from __future__ import annotations

import os
import secrets
import shutil
import socket
import subprocess
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any

from bdops.errors import ConfigError, OperationFailed
from bdops.lab.layout import LabLayout
from bdops.lab.model import Program
from bdops.lab.security import OPERATOR
from bdops.storage.directories import private_folder

REALM = "LAB.TEST"
PROGRAM = "krb5kdc"
HOST = "node1"
PORT = 1088  # the usual 88 is root's
SERVICES = ("hdfs", "HTTP", "kafka", "zookeeper", "yarn", "hive")
"""Each service has a principal on every host."""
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


def folder(lab: LabLayout) -> Path:
    return private_folder(lab.folder / "kerberos")


def config_file(lab: LabLayout) -> Path:
    """Return the path of krb5.conf."""
    return folder(lab) / "krb5.conf"


def keytab(lab: LabLayout, name: str) -> Path:
    """Return the keytab of a host's services, or of a user."""
    return folder(lab) / f"{name}.keytab"


def host_name(host: str) -> str:
    """Return the name of a host in its principals. It is not in DNS."""
    return f"{host}.lab.test"


def hosts_file(lab: LabLayout, host: str) -> Path:
    """Return the hosts file for a host's Java. It also maps this machine's name to that host, as servers look it up."""
    return folder(lab) / f"{host}.hosts"


def java_options(lab: LabLayout, host: str) -> list[str]:
    """Return the options with which a Java program on a host can log in."""
    return [f"-Djava.security.krb5.conf={config_file(lab)}", f"-Djdk.net.hosts.file={hosts_file(lab, host)}"]


def jaas_login(lab: LabLayout, service: str, host: str) -> str:
    """Return the JAAS login entry of a host's server."""
    return (
        "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true "
        f'keyTab="{keytab(lab, host)}" principal="{service}/{host_name(host)}@{REALM}";'
    )


def inventory(lab: LabLayout) -> dict[str, Any]:
    """Return the `kerberos` section of the inventory."""
    return {
        "principal": f"{OPERATOR}@{REALM}",
        "keytab": str(keytab(lab, OPERATOR)),
        "krb5_conf": str(config_file(lab)),
    }


def missing() -> list[str]:
    """Return the KDC programs that this machine lacks."""
    return [tool for tool in TOOLS if _find_tool(tool) is None]


def require() -> None:
    """Raises ConfigError when this machine has no KDC."""
    if lacks := missing():
        raise ConfigError(
            f"{', '.join(lacks)} of MIT's Kerberos is not installed",
            hint="apt-get install krb5-kdc krb5-admin-server (Fedora: dnf install krb5-server)",
            code="LAB_NO_KDC",
        )


def _find_tool(tool: str) -> str | None:
    return shutil.which(tool, path=f"{os.environ.get('PATH', '')}:/usr/sbin:/usr/local/sbin")


def prepare(lab: LabLayout, services: Sequence[str] = SERVICES, users: Sequence[str] = USERS) -> None:
    """Write the configuration, and create the realm with these services and users if necessary."""
    directory = folder(lab)
    kdc = f"{lab.host(HOST).address}:{PORT}"
    config_file(lab).write_text(KRB5_CONF.format(realm=REALM, kdc=kdc))
    (directory / "kdc.conf").write_text(KDC_CONF.format(realm=REALM, kdc=kdc, folder=directory))
    for host in lab.hosts:
        names = [f"{other.address} {host_name(other.name)}" for other in lab.hosts if other is not host]
        own_entry = f"{host.address} {host_name(host.name)} {socket.gethostname()}"
        hosts_file(lab, host.name).write_text("\n".join(["127.0.0.1 localhost", own_entry, *names]) + "\n")
    marker, wanted = directory / "made", " ".join([*services, *users])
    if not marker.exists():
        for incomplete in directory.glob("principal*"):
            incomplete.unlink()
        _run(lab, ["kdb5_util", "create", "-s", "-r", REALM, "-P", secrets.token_urlsafe(18)])
    elif marker.read_text() == wanted:
        return
    # Principals that already exist keep their keys.
    keys = {host.name: [f"{service}/{host_name(host.name)}" for service in services] for host in lab.hosts}
    keys |= {user: [user] for user in users}
    administer(lab, *_commands(lab, keys.items()))
    marker.write_text(wanted)


def administer(lab: LabLayout, *commands: str) -> None:
    """Run commands in kadmin.local. Raises OperationFailed if it fails."""
    _run(lab, ["kadmin.local"], "\n".join([*commands, ""]))


def _commands(lab: LabLayout, keys: Iterable[tuple[str, Sequence[str]]]) -> Iterable[str]:
    for name, principals in keys:
        keytab(lab, name).unlink(missing_ok=True)
        for principal in principals:
            yield f"addprinc -randkey {principal}"
            yield f"ktadd -norandkey -k {keytab(lab, name)} {principal}"


def _environment(lab: LabLayout) -> dict[str, str]:
    return {"KRB5_CONFIG": str(config_file(lab)), "KRB5_KDC_PROFILE": str(folder(lab) / "kdc.conf")}


def _run(lab: LabLayout, argv: Sequence[str], stdin: str = "") -> None:
    try:
        done = subprocess.run(
            [_find_tool(argv[0]) or argv[0], *argv[1:]],
            env={**os.environ, **_environment(lab)},
            input=stdin,
            text=True,
            capture_output=True,
            timeout=TOOL_TIMEOUT_S,
        )
    except subprocess.TimeoutExpired as e:
        raise OperationFailed(f"{argv[0]} did not finish within {TOOL_TIMEOUT_S} s") from e
    if done.returncode != 0:
        raise OperationFailed(f"{argv[0]} exited with {done.returncode}: {done.stderr.strip()[-300:]}")


def program(lab: LabLayout) -> Program:
    """Return the KDC as a program of its host."""
    return Program(
        name=PROGRAM,
        host=HOST,
        instance=f"kdc/{HOST}",
        argv=[_find_tool(PROGRAM) or PROGRAM, "-n", "-P", str(folder(lab) / "kdc.pid")],
        env=_environment(lab),
    )


def answers(lab: LabLayout) -> bool:
    """Whether the KDC accepts connections."""
    with socket.create_connection((lab.host(HOST).address, PORT), timeout=1):
        return True
