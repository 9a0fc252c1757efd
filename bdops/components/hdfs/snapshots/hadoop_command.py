"""Find the `hadoop` program on a cluster host, build its copy command, and explain its errors."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from bdops.core.model import Deployment, Host
from bdops.core.shell import command
from bdops.errors import BdopsError
from bdops.transport.hadoop.globs import literal
from bdops.transport.ssh.pool import SshPool

LARGE_BYTES = 10 * 10**9
"""More data than this is copied in parallel by distcp on YARN."""
CALL_S = 20.0
NO_TICKET = ("Client cannot authenticate via:[", "GSS initiate failed", "GSSException: No valid credentials")
"""Hadoop's client prints one of these messages when it has no Kerberos ticket."""


def copy_argv(
    program: str, user: str, nameservice: str, sources: Sequence[str], stage: str, *, size_bytes: int, acls: bool = True
) -> tuple[str, ...]:
    """Return the command that copies paths with their metadata into a directory.

    `acls` means that the NameNode supports ACLs; otherwise distcp fails if it must preserve them. Hadoop treats paths
    as patterns, except for the target of distcp (OptionsParser).
    """
    large = size_bytes > LARGE_BYTES
    subcommand = ("distcp", "-pugptxba" if acls else "-pugptxb") if large else ("fs", "-cp", "-ptopax")
    paths = [*map(literal, sources), stage if large else literal(stage)]
    return ("env", f"HADOOP_USER_NAME={user}", program, *subcommand, *(f"hdfs://{nameservice}{path}" for path in paths))


def quota_hint(lines: Iterable[str], folder: str) -> str | None:
    """Return advice if the copy's output shows an exceeded quota.

    A started block counts in full, with all its replicas (HDFS Quotas Guide).
    """
    if not any("QuotaExceeded" in line or " quota " in line for line in lines):
        return None
    count = command("hdfs dfs -count -q -h", literal(folder))
    return (
        f"The staged copy counts against a quota, with all replicas and full blocks. Check `{count}` and its "
        f"parents. Raise the quota or free space, then run `bdops jobs resume`."
    )


def ticket_hint(lines: Iterable[str], host: str, program: str) -> str | None:
    """Return advice if the copy's output shows a missing Kerberos ticket."""
    if not any(mark in line for line in lines for mark in NO_TICKET):
        return None
    return (
        f"{program} on {host} has no valid Kerberos ticket. Run `kinit` there as the SSH user, then `bdops "
        f"jobs resume`. For long copies, make hadoop_command a script that sets KRB5PRINCIPAL and KRB5KEYTAB."
    )


def find_host(deployment: Deployment, pool: SshPool) -> tuple[Host | None, str]:
    """Return a host that has the program, preferring hosts without a NameNode, and the program.

    Otherwise return None and the reason.
    """
    busy = {i.host.name for i in deployment.instances if "namenode" in i.roles}
    ordered = sorted(deployment.instances, key=lambda i: (i.host.name in busy, "datanode" not in i.roles))
    failures: dict[str, str] = {}
    if all(i.host.ssh.none for i in ordered):
        return None, "the inventory allows no SSH to its hosts (`ssh: none`)"
    for instance in ordered:
        host, program = instance.host, instance.settings.hadoop_command
        if host.name in failures or host.ssh.none:
            continue
        try:
            result = pool.run(host, ("sh", "-c", 'command -v -- "$1"', "sh", program), timeout_s=CALL_S)
        except BdopsError as e:
            failures[host.name] = f"{host.name}: {e.message}"
            continue
        if result.exit_status == 0 and result.stdout.strip():
            return host, program
        failures[host.name] = f"{host.name} has no {program}"
    return None, "; ".join(failures.values()) or "the inventory has no host"
