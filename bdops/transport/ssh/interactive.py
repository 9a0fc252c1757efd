"""A person's login on a host: the words for OpenSSH's `ssh` that say what the inventory says. Pure.

bdops' own client is for commands. A person gets `ssh`, which knows terminals, and can ask for a passphrase or a code.
"""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from pathlib import Path

from bdops.core.model import Host, Ssh


def login_argv(way: Sequence[Host], *more: str) -> list[str]:
    """The command for the first host; each of the others is the jump host of the one before it.

    `more` are further options. No ssh_config is read: what the inventory's says is in the hosts already.
    """
    host, ssh = way[0], way[0].ssh
    argv = ["ssh", "-F", "/dev/null", "-p", str(ssh.port), *(("-l", ssh.user) if ssh.user else ())]
    options = {"StrictHostKeyChecking": "yes", "UpdateHostKeys": "no"}
    options["ConnectTimeout"] = str(max(1, round(ssh.connect_timeout_s)))
    if ssh.known_hosts != Ssh().known_hosts:
        options |= {"UserKnownHostsFile": _path(ssh.known_hosts), "GlobalKnownHostsFile": "/dev/null"}
    if not ssh.agent:
        options["IdentityAgent"] = "none"
    if ssh.identities_only:
        options["IdentitiesOnly"] = "yes"
    if ssh.gssapi:
        options |= _kerberos(ssh)
    if way[1:]:
        # Not -J: it gives the jump host none of these options. A hop that asks for a code would run into the deadline.
        del options["ConnectTimeout"]
        through = login_argv(way[1:], "-W", f"[{host.address}]:{ssh.port}")
        options["ProxyCommand"] = shlex.join(through).replace("%", "%%")
    keys = [("IdentityFile", _path(key.removesuffix("-cert.pub"))) for key in ssh.keys]
    argv += [word for name, value in (*keys, *options.items()) for word in ("-o", f"{name}={value}")]
    return [*argv, *more, "--", host.address]


def _kerberos(ssh: Ssh) -> dict[str, str]:
    """The last two are known only to the ssh of Debian and Red Hat, so they are given only where they are needed."""
    options = {
        "GSSAPIAuthentication": "yes",
        "GSSAPIDelegateCredentials": "yes" if ssh.gssapi_delegate else None,
        "GSSAPIServerIdentity": ssh.server_name,
        "GSSAPITrustDns": "yes" if ssh.gssapi_trust_dns else None,
    }
    return {name: value for name, value in options.items() if value}


def _path(path: str) -> str:
    """As ssh_config(5) reads it: `%` begins a token, and a space ends the word."""
    whole = str(Path(path).expanduser()).replace("%", "%%")
    if not any(sign in whole for sign in " \t\"'\\"):
        return whole
    return '"' + whole.replace("\\", "\\\\").replace('"', '\\"') + '"'
