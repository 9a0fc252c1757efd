"""Lists a host's Java processes, and finds those that belong to no known service."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass

from bdops.core.model import Host
from bdops.errors import StateUnknown
from bdops.transport.ssh.pool import SshPool

# Matches the first word of the command line, because some launchers rename the process.
# Only the main class or jar leaves the host: the rest of a command line may contain passwords.
_SCRIPT = r"""
export LC_ALL=C
[ -r /proc/1/stat ] || exit 0
for f in $(grep -l java /proc/[0-9]*/cmdline 2>/dev/null); do
  pid=${f#/proc/}; pid=${pid%/cmdline}
  name=$(tr '\0' '\n' <"$f" | awk '
    NR == 1 { if ($0 !~ /(^|\/)java$/) exit; name = "java"; next }
    jar { sub(/.*\//, ""); name = $0; exit }
    $0 == "-jar" { jar = 1 }
    /^([a-z0-9]+[.])+[A-Z][A-Za-z0-9]*$/ { sub(/.*[.]/, ""); name = $0; exit }
    END { print name }')
  [ "$name" ] || continue
  line=$pid p=$pid
  while [ "$p" -gt 1 ] && read -r stat <"/proc/$p/stat"; do set -- ${stat##*) }; p=$2; line=$line,$p; done
  unit=$(grep -o '[^/]*[.]service' "/proc/$pid/cgroup" | tail -n 1)
  echo "@java $line $(stat -c %U "/proc/$pid") ${unit:--} $name"
done 2>/dev/null
echo "@end"
"""
_LINE = re.compile(r"^@java (\d+(?:,\d+)*) (\S+) (\S+) (.+)$", re.MULTILINE)


@dataclass(frozen=True, slots=True, kw_only=True)
class JavaProcess:
    """`name` is the main class or jar, `parents` are all ancestor PIDs, and `unit` is the systemd unit, if any."""

    pid: int
    user: str
    name: str
    parents: tuple[int, ...] = ()
    unit: str | None = None


def read_java_processes(pool: SshPool, host: Host, *, timeout_s: float) -> tuple[JavaProcess, ...]:
    """Raises StateUnknown if other users' processes are hidden, and the errors of SshPool.run."""
    output = pool.run(host, ("sh", "-c", _SCRIPT), timeout_s=timeout_s).stdout
    if "@end" not in output.splitlines():
        raise StateUnknown("the processes of other users cannot be seen there", where=host.name)
    processes = []
    for line, user, unit, name in _LINE.findall(output):
        pid, *parents = map(int, line.split(","))
        processes.append(
            JavaProcess(pid=pid, user=user, name=name, parents=tuple(parents), unit=None if unit == "-" else unit)
        )
    return tuple(processes)


def unmanaged_processes(
    javas: Iterable[JavaProcess], pids: Collection[int], units: Collection[str]
) -> list[JavaProcess]:
    """Return the processes that are not in `pids`, not descended from them, and not in the systemd `units`."""
    whole_names = {unit if unit.endswith(".service") else f"{unit}.service" for unit in units}
    return [j for j in javas if set(pids).isdisjoint((j.pid, *j.parents)) and j.unit not in whole_names]
