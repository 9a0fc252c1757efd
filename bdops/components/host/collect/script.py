"""The one command that tells everything of a host, and what its output means. Pure.

POSIX sh. Each part begins with a line `@part argument`; `@exit N` follows the output of a command.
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

# To start a program costs more than what it reads. So one grep reads all small files, and one df tells of a directory.
_START = """\
export LC_ALL=C
echo "@clock"; date +%s.%N
now() { if read -r up rest </proc/uptime; then echo "$up"; else date +%s.%N; fi; } 2>/dev/null
"""
_FACTS = """\
facts=$(grep -soE '^(java$|cpu[0-9]|MemTotal:.*|(some|full) .*|[0-9.]+ [0-9.]+ |[^ ]+ [^ ]+ [^ ]+ r[ow])' \\
  /proc/[0-9]*/comm /proc/stat /proc/meminfo /proc/loadavg /proc/pressure/* /proc/mounts)
# A host of containers has megabytes of mounts, and output is cut. Then only read-only ones, and what covers them.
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
  # Nothing else of a command line leaves the host: it may have passwords.
  tr '\\0' '\\n' <"$process/cmdline" | awk -v limit="$limit" -v status="$process/status" '
    /^-Xmx/ { heap = substr($0, 5) } !main && /^([a-z0-9]+[.])+[A-Z][A-Za-z0-9]*$/ { main = $0 }
    END { print "heap " heap " limit " limit " of " main; while ((getline < status) > 0) if (/^Vm(RSS|Swap):/) print }'
done 2>/dev/null
"""
# A directory below one that we may not enter looks as if it were not there. Only GNU's df knows --output.
_DATA_DIR = """\
d={path}
echo "@dir {index}"; now
if [ ! -d "$d" ]; then echo "@missing"
elif both=$(df -k --output=itotal,iused,size,used,avail,pcent,target -- "$d"); then printf '@both\\n%s\\n' "$both"
else printf '@bytes\\n%s\\n@inodes\\n%s\\n' "$(df -P -k -- "$d")" "$(df -P -i -- "$d")"; fi
"""
# Who asks for a mount whose server is gone waits for ever. The rest of the host is told all the same.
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
"""A filesystem answers df at once, however busy its disk is; many of them together may take some time."""
_QUESTION = """\
echo "@service {index}"
{command} </dev/null 2>&1
echo "@exit $?"
"""


@dataclass(frozen=True, slots=True)
class HostAnswer:
    """What the script told. `clock_s`: seconds since the epoch by the host's clock, None when it was no number."""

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


def host_script(data_dirs: Sequence[str], questions: Sequence[StatusQuery]) -> str:
    """The script for one host; give it to `sh` as its input."""
    looks = "".join(_DATA_DIR.format(index=i, path=shlex.quote(path)) for i, path in enumerate(data_dirs))
    # The directories are asked while grep reads. What it found is printed after them, so that no lines are mixed.
    parts = [_START, *([f"{{\n{looks}}} 2>/dev/null & looks=$!\n", _FACTS, _WAIT] if looks else [_FACTS]), _JAVAS]
    # Last: a service manager may hang, and has no limit of its own.
    parts += [_QUESTION.format(index=i, command=shlex.join(q.argv)) for i, q in enumerate(questions)]
    return "".join(parts)


def parse_answer(output: str, data_dirs: Sequence[str], questions: Sequence[StatusQuery]) -> HostAnswer:
    """The script's output in terms of what it was made of. What is missing from it is unknown, not fine."""
    parts = list(_parts(output))
    bodies = {name: body for name, _, body in reversed(parts)}
    clock_s, resolution_s = _clock(bodies.get("clock", []))
    facts, javas = ("\n".join(bodies.get(name, [])) for name in ("facts", "javas"))
    read_only = _read_only(facts)
    directories = tuple(replace(d, read_only=d.mount in read_only) for d in _data_dirs(parts, data_dirs))
    if (path := _stuck(parts, data_dirs)) is not None:
        directories = (*(d for d in directories if d.path != path), DataDir(path=path, exists=True, stuck=True))
    memory_bytes = _bytes(r"/proc/meminfo:MemTotal", facts) or None
    return HostAnswer(
        clock_s,
        resolution_s,
        directories,
        _services(parts, questions),
        # Without /proc no Java is seen, whatever runs.
        _bytes("VmRSS", javas) if memory_bytes else None,
        _bytes("VmSwap", javas) if memory_bytes else None,
        memory_bytes,
        _heaps(javas),
        *_pressure(facts),
    )


Part = tuple[str, str, list[str]]


def _parts(output: str) -> Iterator[Part]:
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
    """Seconds, and how fine they are: a `date` without %N prints whole seconds, cut off."""
    match = re.fullmatch(r"(\d+)(?:\.(\d+))?.*", lines[0]) if lines else None
    if not match:
        return None, 0.0
    if match[2]:
        return float(f"{match[1]}.{match[2]}"), 0.0
    return float(match[1]) + 0.5, 0.5


def _read_only(facts: str) -> set[str]:
    """The mount points that take no writes. Of several mounts on one point the last counts."""
    modes = dict(re.findall(r"^/proc/mounts:\S+ (\S+) \S+ (r[ow])$", facts, re.MULTILINE))
    # The kernel writes a space as its octal number.
    return {mount.replace("\\040", " ") for mount, mode in modes.items() if mode == "ro"}


def _bytes(label: str, text: str) -> int:
    """The sum of the lines `LABEL: N kB`."""
    return 1024 * sum(map(int, re.findall(rf"^{label}:\s+(\d+) kB", text, re.MULTILINE)))


def _heaps(javas: str) -> tuple[Heap, ...]:
    """How much memory each Java may take."""
    told = re.findall(r"^heap (\d*)([kKmMgGtT]?) limit (\d*)\S* of (\S*)$", javas, re.MULTILINE)
    return tuple(
        Heap(
            name=main.rpartition(".")[2] or "java",
            most_bytes=int(number) * 1024 ** " kmgt".index(unit.lower() or " "),
            limit_bytes=int(limit) if limit else None,
        )
        for number, unit, limit, main in told
        if number
    )


def _pressure(facts: str) -> tuple[float | None, Mapping[str, float]]:
    """The load for each CPU, and what programs wait for, in percent of the last five minutes (`/proc/pressure`).

    Of a CPU somebody always waits on a busy host; of disks and memory it counts that nobody gets on.
    """
    load, cpus = re.search(r"^/proc/loadavg:\S+ (\d+\.\d+)", facts, re.MULTILINE), facts.count("/proc/stat:cpu")
    told = re.findall(r"/(cpu:some|io:full|memory:full) .*avg300=(\d+\.\d+)", facts)
    waits = {f"{what.partition(':')[0]}_waits": float(percent) for what, percent in told}
    return (float(load[1]) / cpus if load and cpus else None), waits


def _stuck(parts: list[Part], paths: Sequence[str]) -> str | None:
    """The directory at which the script stood still until it went on without the answer."""
    begun = [(int(argument), _clock(body)[0]) for name, argument, body in parts if name == "dir"]
    late_s = next((_clock(body)[0] for name, _, body in parts if name == "late"), None)
    if late_s is None or not begun:
        return None
    index, begun_s = begun[-1]
    return paths[index] if begun_s is not None and late_s - begun_s >= _STUCK_S else None


def _data_dirs(parts: list[Part], paths: Sequence[str]) -> tuple[DataDir, ...]:
    found: list[DataDir] = []
    for position, (name, argument, _) in enumerate(parts):
        if name != "dir" or int(argument) >= len(paths):
            continue
        path = paths[int(argument)]
        following = {n: body for n, _, body in takewhile(lambda p: p[0] != "dir", parts[position + 1 : position + 3])}
        if "missing" in following:
            found.append(DataDir(path=path, exists=False))
        elif "both" in following:
            inodes = re.search(r"^ *(\d+) +(\d+) ", "\n".join(following["both"]), re.MULTILINE)
            found.append(_filesystem(path, following["both"], *(map(int, inodes.groups()) if inodes else (0, 0))))
        elif "bytes" in following:
            found.append(_filesystem(path, following["bytes"], *df_numbers(following.get("inodes", []))[:2]))
    return tuple(found)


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
        # Filesystems that make inodes as they go (btrfs) say 0.
        inodes=all_inodes or None,
        inodes_used=used_inodes if all_inodes else None,
    )


def _services(parts: list[Part], questions: Sequence[StatusQuery]) -> tuple[HostService, ...]:
    found: dict[str, HostService] = {}
    for position, (name, argument, body) in enumerate(parts[:-1]):
        after = parts[position + 1]
        if name != "service" or after[0] != "exit" or int(argument) >= len(questions):
            continue
        told = statuses(questions[int(argument)], int(after[1] or 1), "\n".join(body))
        for instance, status in told.items():
            found[instance] = HostService(instance=instance, state=status.state, detail=status.detail, pid=status.pid)
    for question in questions:
        for instance in question.services:
            found.setdefault(instance, HostService(instance=instance, state="unknown", detail="not told by the host"))
    return tuple(found.values())
