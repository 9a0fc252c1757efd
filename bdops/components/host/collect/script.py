"""The POSIX shell script that reads a host, and the parser of its output.

Each section of the output starts with a line `@name argument`. `@exit N` follows the output of a command.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import takewhile
from typing import Any

from bdops.components.host.state import DataDir, Heap, HostService
from bdops.transport.filesystems import df_numbers
from bdops.transport.services.managers import StatusQuery, statuses

# Starting a program costs more than reading a file, so one grep reads all small files.
_START = """\
export LC_ALL=C
echo "@clock"; date +%s.%N
now() { if read -r up rest </proc/uptime; then echo "$up"; else date +%s.%N; fi; } 2>/dev/null
"""
_FACTS = """\
facts=$(grep -soE '^(java$|cpu[0-9]|MemTotal:.*|(some|full) .*|[0-9.]+ [0-9.]+ |[^ ]+ [^ ]+ [^ ]+ r[ow])' \\
  /proc/[0-9]*/comm /proc/stat /proc/meminfo /proc/loadavg /proc/pressure/* /proc/mounts)
# A container host has megabytes of mounts. To avoid truncation, keep only read-only mounts and those over them.
[ ${#facts} -lt 65536 ] || facts=$(printf '%s\\n' "$facts" | awk '$4 == "ro" { ro[$2] } $4 != "rw" || $2 in ro')
"""
_JAVAS = """\
printf '@facts\\n%s\\n@javas\\n' "$facts"
set -f
for word in $facts; do
  case $word in /proc/*/comm:java) process=${word%/*} ;; *) continue ;; esac
  limit=
  while IFS=: read -r number kinds group; do
    case $number:$kinds in
      0:) file=/sys/fs/cgroup$group/memory.max ;;
      *:memory) file=/sys/fs/cgroup/memory$group/memory.limit_in_bytes ;;
      *) continue ;;
    esac
    [ -r "$file" ] && read -r limit <"$file"
  done <"$process/cgroup"
  # Nothing else of a command line leaves the host, because it may have passwords.
  tr '\\0' '\\n' <"$process/cmdline" | awk -v limit="$limit" -v status="$process/status" '
    /^-Xmx/ { heap = substr($0, 5) } !main && /^([a-z0-9]+[.])+[A-Z][A-Za-z0-9]*$/ { main = $0 }
    END { print "heap " heap " limit " limit " of " main; while ((getline < status) > 0) if (/^Vm(RSS|Swap):/) print }'
done 2>/dev/null
"""
# A directory under one that cannot be entered appears to be missing. Only GNU df has --output.
_DATA_DIR = """\
d={path}
echo "@dir {index}"; now
if [ ! -d "$d" ]; then echo "@missing"
elif both=$(df -k --output=itotal,iused,size,used,avail,pcent,target -- "$d"); then printf '@both\\n%s\\n' "$both"
else printf '@bytes\\n%s\\n@inodes\\n%s\\n' "$(df -P -k -- "$d")" "$(df -P -i -- "$d")"; fi
"""
# df hangs on a mount whose server is gone. The rest of the host must still be reported.
_WAIT = """\
if kill -0 $looks; then
  late=
  trap late=1 USR1
  (trap 'kill $!; exit' TERM; sleep 4 & wait $!; kill -USR1 $$) >/dev/null 2>&1 & timer=$!
  wait $looks
  if [ "$late" ]; then kill $looks; echo "@late"; now; else kill $timer; fi
fi 2>/dev/null
"""
_STUCK_S = 3.0
"""A file system answers df immediately, however busy its disk is."""
_SERVICE_QUERY = """\
echo "@service {index}"
{command} </dev/null 2>&1
echo "@exit $?"
"""


@dataclass(frozen=True, slots=True)
class HostAnswer:
    """The parsed output of the script. `clock_s` is the host's Unix time, if it was readable."""

    clock_s: float | None
    clock_resolution_s: float
    data_dirs: tuple[DataDir, ...]
    services: tuple[HostService, ...]
    java_bytes: int | None = None
    swapped_bytes: int | None = None
    memory_bytes: int | None = None
    heaps: tuple[Heap, ...] = ()
    load: float | None = None
    waits: Mapping[str, Any] = field(default_factory=dict)


def host_script(data_dirs: Sequence[str], queries: Sequence[StatusQuery]) -> str:
    """Return the script for one host, to be passed to `sh` on standard input."""
    disk_commands = "".join(_DATA_DIR.format(index=i, path=shlex.quote(path)) for i, path in enumerate(data_dirs))
    # df runs while grep reads. The output of grep is printed afterwards, so that lines are not mixed.
    parts = [
        _START,
        *([f"{{\n{disk_commands}}} 2>/dev/null & looks=$!\n", _FACTS, _WAIT] if disk_commands else [_FACTS]),
        _JAVAS,
    ]
    # The service managers come last, because they can hang.
    parts += [_SERVICE_QUERY.format(index=i, command=shlex.join(query.argv)) for i, query in enumerate(queries)]
    return "".join(parts)


def parse_answer(output: str, data_dirs: Sequence[str], queries: Sequence[StatusQuery]) -> HostAnswer:
    """Parse the output of the script. Anything that is missing from it is unknown."""
    parts = list(_sections(output))
    bodies = {name: body for name, _, body in reversed(parts)}
    clock_s, resolution_s = _clock(bodies.get("clock", []))
    facts, javas = ("\n".join(bodies.get(name, [])) for name in ("facts", "javas"))
    read_only = _read_only_mounts(facts)
    directories = tuple(replace(d, read_only=d.mount in read_only) for d in _data_dirs(parts, data_dirs))
    if (path := _hung_directory(parts, data_dirs)) is not None:
        directories = (*(d for d in directories if d.path != path), DataDir(path=path, exists=True, stuck=True))
    memory_bytes = _sum_bytes(r"/proc/meminfo:MemTotal", facts) or None
    return HostAnswer(
        clock_s,
        resolution_s,
        directories,
        _services(parts, queries),
        # Without /proc, Java processes cannot be seen.
        _sum_bytes("VmRSS", javas) if memory_bytes else None,
        _sum_bytes("VmSwap", javas) if memory_bytes else None,
        memory_bytes,
        _heaps(javas),
        *_pressure(facts),
    )


Section = tuple[str, str, list[str]]


def _sections(output: str) -> Iterator[Section]:
    name, argument, body = "", "", list[str]()
    for line in output.splitlines():
        if match := re.fullmatch(
            r"@(clock|facts|javas|late|dir|both|bytes|inodes|missing|service|exit)(?: (\d+))?", line
        ):
            if name:
                yield name, argument, body
            name, argument, body = match[1], match[2] or "", []
        else:
            body.append(line)
    if name:
        yield name, argument, body


def _clock(lines: list[str]) -> tuple[float | None, float]:
    """Return the time in seconds and its uncertainty. A `date` without %N truncates to whole seconds."""
    match = re.fullmatch(r"(\d+)(?:\.(\d+))?.*", lines[0]) if lines else None
    if not match:
        return None, 0.0
    if match[2]:
        return float(f"{match[1]}.{match[2]}"), 0.0
    return float(match[1]) + 0.5, 0.5


def _read_only_mounts(facts: str) -> set[str]:
    """Return the read-only mount points. Of several mounts on one point, the last counts."""
    modes = dict(re.findall(r"^/proc/mounts:\S+ (\S+) \S+ (r[ow])$", facts, re.MULTILINE))
    # The kernel escapes a space in octal.
    return {mount.replace("\\040", " ") for mount, mode in modes.items() if mode == "ro"}


def _sum_bytes(label: str, text: str) -> int:
    """Return the sum of the lines `LABEL: N kB`, in bytes."""
    return 1024 * sum(map(int, re.findall(rf"^{label}:\s+(\d+) kB", text, re.MULTILINE)))


def _heaps(javas: str) -> tuple[Heap, ...]:

    matches = re.findall(r"^heap (\d*)([kKmMgGtT]?) limit (\d*)\S* of (\S*)$", javas, re.MULTILINE)
    return tuple(
        Heap(
            name=main.rpartition(".")[2] or "java",
            most_bytes=int(number) * 1024 ** " kmgt".index(unit.lower() or " "),
            limit_bytes=int(limit) if limit else None,
        )
        for number, unit, limit, main in matches
        if number
    )


def _pressure(facts: str) -> tuple[float | None, Mapping[str, float]]:
    """Return the load per CPU, and the five-minute percentages of /proc/pressure.

    For CPU, `some` counts. For disk and memory, `full` does, which means that no process made progress.
    """
    load, cpus = re.search(r"^/proc/loadavg:\S+ (\d+\.\d+)", facts, re.MULTILINE), facts.count("/proc/stat:cpu")
    matches = re.findall(r"/(cpu:some|io:full|memory:full) .*avg300=(\d+\.\d+)", facts)
    waits = {f"{resource.partition(':')[0]}_waits": float(percent) for resource, percent in matches}
    return (float(load[1]) / cpus if load and cpus else None), waits


def _hung_directory(parts: list[Section], paths: Sequence[str]) -> str | None:
    """Return the directory at which `df` hung."""
    begun = [(int(argument), _clock(body)[0]) for name, argument, body in parts if name == "dir"]
    late_s = next((_clock(body)[0] for name, _, body in parts if name == "late"), None)
    if late_s is None or not begun:
        return None
    index, begun_s = begun[-1]
    return paths[index] if begun_s is not None and late_s - begun_s >= _STUCK_S else None


def _data_dirs(parts: list[Section], paths: Sequence[str]) -> tuple[DataDir, ...]:
    directories: list[DataDir] = []
    for position, (name, argument, _) in enumerate(parts):
        if name != "dir" or int(argument) >= len(paths):
            continue
        path = paths[int(argument)]
        following = {n: body for n, _, body in takewhile(lambda p: p[0] != "dir", parts[position + 1 : position + 3])}
        if "missing" in following:
            directories.append(DataDir(path=path, exists=False))
        elif "both" in following:
            inodes = re.search(r"^ *(\d+) +(\d+) ", "\n".join(following["both"]), re.MULTILINE)
            directories.append(_filesystem(path, following["both"], *(map(int, inodes.groups()) if inodes else (0, 0))))
        elif "bytes" in following:
            directories.append(_filesystem(path, following["bytes"], *df_numbers(following.get("inodes", []))[:2]))
    return tuple(directories)


def _filesystem(path: str, sizes: list[str], all_inodes: int | None, used_inodes: int | None) -> DataDir:
    size, used, available, mount = df_numbers(sizes)
    kib = 1024
    return DataDir(
        path=path,
        exists=True,
        mount=mount,
        size_bytes=None if size is None else size * kib,
        used_bytes=None if used is None else used * kib,
        available_bytes=None if available is None else available * kib,
        # File systems that create inodes on demand (btrfs) report 0.
        inodes=all_inodes or None,
        inodes_used=used_inodes if all_inodes else None,
    )


def _services(parts: list[Section], queries: Sequence[StatusQuery]) -> tuple[HostService, ...]:
    services: dict[str, HostService] = {}
    for position, (name, argument, body) in enumerate(parts[:-1]):
        after = parts[position + 1]
        if name != "service" or after[0] != "exit" or int(argument) >= len(queries):
            continue
        reported = statuses(queries[int(argument)], int(after[1] or 1), "\n".join(body))
        for instance, status in reported.items():
            services[instance] = HostService(
                instance=instance, state=status.state, detail=status.detail, pid=status.pid
            )
    for query in queries:
        for instance in query.services:
            services.setdefault(
                instance, HostService(instance=instance, state="unknown", detail="not reported by the host")
            )
    return tuple(services.values())
