"""The simulated reboot of a lab host. All hosts are this machine, so none of them may reach the real command."""

from __future__ import annotations

import shlex
import sys
from pathlib import Path

from bdops.storage.directories import private_folder

SHADOWED = ("reboot", "shutdown", "poweroff", "halt")
"""The commands that run the simulation instead, in a lab host's SSH sessions."""

# Like the real command, it returns at once. A pending reboot is void if another one has come first.
_SCRIPT = """\
#!/bin/sh
# Simulates a reboot of this lab host. The first argument may be a delay in seconds.
cd {folder} || exit
ctl() {{ {supervisorctl} -c supervisord.conf "$@"; }}
if [ "$1" != --detached ]; then
  case $1 in '' | *[!0-9]*) set -- 0 ;; esac
  exec setsid -f "$0" --detached "$1" "$(cat boot_id)" </dev/null >>logs/reboot.log 2>&1
fi
sleep "$2"
exec 9<boot_id && flock 9 && [ "$(cat boot_id)" = "$3" ] || exit 0
sshd=$(cat {sshd_pid_file})
sessions=$(grep -ls "^PPid:.$sshd\\$" /proc/[0-9]*/status | cut -d/ -f3)
ctl stop all
[ -z "$sessions" ] || kill $sessions
sleep 2
cat /proc/sys/kernel/random/uuid >boot_id
echo "booted at $(date +%s.%N)"
ctl start all
"""


def stand_in(host_folder: Path) -> Path:
    return host_folder / "bin" / "simulate-reboot"


def boot_id_file(host_folder: Path) -> Path:
    return host_folder / "boot_id"


def prepare_reboot(host_folder: Path, sshd_pid_file: Path) -> None:
    """Write the stand-in, which stops all programs of the host, changes its boot ID, and starts them."""
    script = stand_in(host_folder)
    private_folder(script.parent)
    supervisorctl = Path(sys.executable).parent / "supervisorctl"
    paths = {"folder": host_folder, "supervisorctl": supervisorctl, "sshd_pid_file": sshd_pid_file}
    texts = {script: _SCRIPT.format(**{name: shlex.quote(str(path)) for name, path in paths.items()})}
    texts |= {script.with_name(name): f'#!/bin/sh\nexec {shlex.quote(str(script))} "$@"\n' for name in SHADOWED}
    texts[script.with_name("systemctl")] = '#!/bin/sh\necho "a lab host has no systemd" >&2\nexit 1\n'
    for path, text in texts.items():
        path.write_text(text)
        path.chmod(0o700)
    if not boot_id_file(host_folder).exists():
        boot_id_file(host_folder).write_text("first\n")
