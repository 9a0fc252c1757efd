"""Hadoop's own program on a host: where it is, the command that copies, and what its errors mean."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from bdops.core.model import Deployment, Host
from bdops.core.shell import command
from bdops.errors import BdopsError
from bdops.transport.hadoop.globs import literal
from bdops.transport.ssh.pool import SshPool

LARGE_BYTES = 10 * 10**9
"""More than this is copied by many at once (distcp, on YARN), less by one."""
CALL_S = 20.0
NO_TICKET = ("Client cannot authenticate via:[", "GSS initiate failed", "GSSException: No valid credentials")
"""What Hadoop's client says without a ticket (SaslRpcClient, and Java's own)."""


def copy_argv(
    program: str, user: str, nameservice: str, sources: Sequence[str], stage: str, *, size_bytes: int, acls: bool = True
) -> tuple[str, ...]:
    """The command that copies paths into a folder, with their metadata; by YARN when it is much. Pure.

    `acls`: the NameNode supports ACLs. DistCp fails at once if it is asked to preserve them otherwise.
    Hadoop takes its paths for patterns; but for the target of distcp, which it takes as it is (OptionsParser).
    """
    large = size_bytes > LARGE_BYTES
    how = ("distcp", "-pugptxba" if acls else "-pugptxb") if large else ("fs", "-cp", "-ptopax")
    paths = [*map(literal, sources), stage if large else literal(stage)]
    return ("env", f"HADOOP_USER_NAME={user}", program, *how, *(f"hdfs://{nameservice}{path}" for path in paths))


def for_quota(lines: Iterable[str], folder: str) -> str | None:
    """What to do when the program that copies says that it met a quota; None when it does not. Pure.

    A block that is begun counts whole, and with all its copies (HdfsQuotaAdminGuide, "Space Quotas").
    """
    if not any("QuotaExceeded" in line or " quota " in line for line in lines):
        return None
    count = command("hdfs dfs -count -q -h", literal(folder))
    return (
        f"the copy is beside what is there, and there is a quota: `{count}`, and the same "
        "of its parents. Each copy of a block counts, and a block that is begun counts whole. Raise it (`hdfs dfsadmin "
        "-setSpaceQuota`, `-setQuota`) or make room first; then bdops jobs resume copies anew"
    )


def for_ticket(lines: Iterable[str], host: str, program: str) -> str | None:
    """What to do when the program that copies has no ticket of Kerberos; None when that is not it. Pure."""
    if not any(mark in line for line in lines for mark in NO_TICKET):
        return None
    return (
        f"{program} on {host} has no Kerberos ticket, or it has ended: `kinit` there, as the user of `ssh`. For long "
        "copies let `hadoop_command` be a script that sets KRB5PRINCIPAL and KRB5KEYTAB. Then bdops jobs resume copies "
        "anew"
    )


def find_host(deployment: Deployment, pool: SshPool) -> tuple[Host | None, str]:
    """A host of the cluster that has the program, those of NameNodes last; and the program, or why there is none."""
    busy = {i.host.name for i in deployment.instances if "namenode" in i.roles}
    ordered = sorted(deployment.instances, key=lambda i: (i.host.name in busy, "datanode" not in i.roles))
    said: dict[str, str] = {}
    if all(i.host.ssh.none for i in ordered):
        return None, "its hosts take no logins (`ssh: none`)"
    for instance in ordered:
        host, program = instance.host, instance.settings.hadoop_command
        if host.name in said or host.ssh.none:
            continue
        try:
            done = pool.run(host, ("sh", "-c", 'command -v -- "$1"', "sh", program), timeout_s=CALL_S)
        except BdopsError as e:
            said[host.name] = f"{host.name}: {e.message}"
            continue
        if done.exit_status == 0 and done.stdout.strip():
            return host, program
        said[host.name] = f"{host.name} has no {program}"
    return None, "; ".join(said.values()) or "the inventory has no host"
