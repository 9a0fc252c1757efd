"""Builds the OpenSSH command for an interactive login with the inventory's settings.

Unlike the client in bdops, `ssh` supports terminals and can prompt for a passphrase or a code.
"""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from pathlib import Path

from bdops.core.model import Host, Ssh


def login_argv(way: Sequence[Host], *more: str) -> list[str]:
    """Return the command for the first host of `way`. Each further host is the jump host of the previous one.

    `more` are additional options. No ssh_config is read, because the hosts already include its settings.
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
        # -J would not pass these options to the jump host. A hop that prompts for a code would exceed the timeout.
        del options["ConnectTimeout"]
        through = login_argv(way[1:], "-W", f"[{host.address}]:{ssh.port}")
        options["ProxyCommand"] = shlex.join(through).replace("%", "%%")
    keys = [("IdentityFile", _path(key.removesuffix("-cert.pub"))) for key in ssh.keys]
    argv += [word for name, value in (*keys, *options.items()) for word in ("-o", f"{name}={value}")]
    return [*argv, *more, "--", host.address]


def _kerberos(ssh: Ssh) -> dict[str, str]:
    """Return the GSSAPI options. Only Debian's and Red Hat's ssh know the last two, so they are set only if needed."""
    options = {
        "GSSAPIAuthentication": "yes",
        "GSSAPIDelegateCredentials": "yes" if ssh.gssapi_delegate else None,
        "GSSAPIServerIdentity": ssh.server_name,
        "GSSAPITrustDns": "yes" if ssh.gssapi_trust_dns else None,
    }
    return {name: value for name, value in options.items() if value}


def _path(path: str) -> str:
    """Escape a path for ssh_config(5), where `%` starts a token and a space ends the word."""
    escaped = str(Path(path).expanduser()).replace("%", "%%")
    if not any(character in escaped for character in " \t\"'\\"):
        return escaped
    return '"' + escaped.replace("\\", "\\\\").replace('"', '\\"') + '"'
