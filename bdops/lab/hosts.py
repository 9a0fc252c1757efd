"""The hosts of a lab: a loopback address, an sshd and a supervisord each."""

from __future__ import annotations

import os
import pwd
import shlex
import shutil
import subprocess
import sys
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from bdops.errors import ConfigError, OperationFailed
from bdops.lab.network import SSH_PORT
from bdops.lab.processes import MARKER
from bdops.lab.reboot import prepare_reboot, stand_in
from bdops.storage.atomic import atomic_replace
from bdops.storage.directories import cache_dir, private_folder, state_dir

SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"


@dataclass(frozen=True, slots=True, kw_only=True)
class LabHost:
    """One host. `runtime` is a short path for the sockets and pid files of all hosts."""

    name: str
    address: str
    rack: str
    folder: Path
    runtime: Path

    @property
    def socket(self) -> Path:
        return self.runtime / f"{self.name}.sock"

    @property
    def pid_file(self) -> Path:
        return self.runtime / f"{self.name}.pid"

    @property
    def supervisor_config(self) -> Path:
        return self.folder / "supervisord.conf"

    @property
    def sshd_config(self) -> Path:
        return self.folder / "sshd" / "sshd_config"

    @property
    def sshd_pid_file(self) -> Path:
        return self.runtime / f"{self.name}-sshd.pid"

    @property
    def programs_folder(self) -> Path:
        """One file per component with its supervisord programs."""
        return self.folder / "programs"

    @property
    def logs(self) -> Path:
        return self.folder / "logs"


def find_sshd() -> str | None:
    """Return the path of sshd, which is often not on an ordinary user's PATH."""
    path = os.pathsep.join([os.environ.get("PATH", ""), "/usr/sbin", "/usr/local/sbin", "/sbin"])
    return shutil.which("sshd", path=path)


def client_key(lab_folder: Path) -> Path:
    return lab_folder / "ssh" / "id_ed25519"


def known_hosts(lab_folder: Path) -> Path:
    return lab_folder / "ssh" / "known_hosts"


def user() -> str:
    """Return the owner of the lab's processes. USER and LOGNAME can be stale under sudo and in containers."""
    return pwd.getpwuid(os.getuid()).pw_name


def prepare_hosts(lab_folder: Path, hosts: Sequence[LabHost]) -> None:
    """Write what sshd and supervisord need: keys (once), configurations, folders."""
    ssh = private_folder(lab_folder / "ssh")
    _make_key(client_key(lab_folder), "bdops-lab")
    (ssh / "authorized_keys").write_text(client_key(lab_folder).with_suffix(".pub").read_text())
    _write_launcher(lab_folder)
    lines = []
    for host in hosts:
        for folder in (host.folder, host.folder / "sshd", host.programs_folder, host.logs):
            private_folder(folder)
        prepare_reboot(host.folder, host.sshd_pid_file)
        key = host.folder / "sshd" / "ssh_host_ed25519_key"
        _make_key(key, host.name)
        host.sshd_config.write_text(sshd_config(lab_folder, host, key))
        lines.append(f"[{host.address}]:{SSH_PORT} {' '.join(key.with_suffix('.pub').read_text().split()[:2])}")
    known_hosts(lab_folder).write_text("\n".join(lines) + "\n")
    if os.getuid() == 0:
        # As root, sshd needs its privilege separation directory, which the system's service creates at boot.
        Path("/run/sshd").mkdir(mode=0o755, exist_ok=True)


def _write_launcher(lab_folder: Path) -> None:
    """Write the `bdops` command of the lab's hosts. It finds the same labs, jars and Java as this process."""
    kept = {key: os.environ[key] for key in ("PATH", "JAVA_HOME", "PYTHONPATH", "LD_LIBRARY_PATH") if key in os.environ}
    environment = {**kept, "BDOPS_STATE_DIR": state_dir(), "BDOPS_CACHE_DIR": cache_dir()}
    argv = ["env", *(f"{key}={value}" for key, value in environment.items()), sys.executable, "-m", "bdops"]
    with atomic_replace(private_folder(lab_folder / "bin") / "bdops", 0o700) as file:
        file.write(f'#!/bin/sh\nexec {shlex.join(argv)} "$@"\n'.encode())


def sshd_config(lab_folder: Path, host: LabHost, host_key: Path) -> str:
    path = f"{stand_in(host.folder).parent}:{lab_folder / 'bin'}:{SYSTEM_PATH}"
    return "\n".join(
        [
            f"ListenAddress {host.address}:{SSH_PORT}",
            f"HostKey {host_key}",
            f"PidFile {host.sshd_pid_file}",
            f"AuthorizedKeysFile {lab_folder / 'ssh' / 'authorized_keys'}",
            f"AllowUsers {user()}",
            "PermitRootLogin prohibit-password",
            "PasswordAuthentication no",
            "KbdInteractiveAuthentication no",
            f"UsePAM {'yes' if _root_is_locked() else 'no'}",
            "UseDNS no",
            # The directories above the lab may have any mode. The lab's own are 0700.
            "StrictModes no",
            "MaxStartups 200",
            "MaxSessions 200",
            "PrintMotd no",
            # At SHLVL 0 under sshd, bash would read the user's ~/.bashrc for every command.
            f"SetEnv {MARKER}={lab_folder} SHLVL=1 PATH={path}",
            "Subsystem sftp internal-sftp",
            "",
        ]
    )


def _root_is_locked() -> bool:
    """Whether this is a root account locked with `!`, which sshd accepts only through PAM."""
    if os.getuid() != 0:
        return False
    try:
        lines = Path("/etc/shadow").read_text().splitlines()
    except OSError:
        return False
    return any(line.startswith("root:!") for line in lines)


def _make_key(path: Path, comment: str) -> None:
    if path.exists() and path.with_suffix(".pub").exists():
        return
    keygen = shutil.which("ssh-keygen")
    if keygen is None:
        raise ConfigError(
            "ssh-keygen is not on the PATH", hint="apt-get install openssh-client (Fedora: openssh)", code="LAB_NO_SSHD"
        )
    path.unlink(missing_ok=True)
    done = subprocess.run(
        [keygen, "-q", "-t", "ed25519", "-N", "", "-C", comment, "-f", str(path)],
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
    )
    if done.returncode != 0:
        raise OperationFailed(f"ssh-keygen could not write {path}: {done.stderr.strip()}")
