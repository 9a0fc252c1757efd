"""A Java server as seen from its host: the connections to its port, and its garbage collection counters.

The counters are those of `jstat`, read from the JVM's file in /tmp/hsperfdata_USER. That needs no JDK, and works even
if the JVM hangs. Only root and the process's user can read the file.
"""

from __future__ import annotations

import ipaddress
import re
import struct
from collections import Counter
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field

from bdops.core.model import Instance
from bdops.errors import StateUnknown
from bdops.transport.ssh.pool import SshPool

WILDCARDS = ("0.0.0.0", "::")
CLOSE_WAIT = "08"
"""The state code in /proc/net/tcp. 01 is ESTABLISHED, and 0A is LISTEN."""
COLLECTOR = "sun.gc.collector."
_KNOWN_COLLECTOR = re.compile(r"MSC|CMS|PS|Serial|Parallel|G1")
"""Collectors whose timers count only pauses. Shenandoah's also count concurrent work."""
JUST_AFTER_S = 2
"""Young collections this soon after a full collection add little to the old generation."""

# Only these counters leave the host, because the file also has the command line, which may contain passwords.
# The header has the byte order at offset 4 and the first entry's offset at 24. An entry has its length at 0, its
# name's offset at 4, its type at 12 (74 is a long) and its value's offset at 16.
_JVM = r"""
export LC_ALL=C
for f in $(grep -lis -- "$2" /proc/[0-9]*/cmdline); do
  p=${f%/cmdline}
  ls -l "$p/fd" | grep -qF "socket:[$1]" || continue
  echo "@pid $1 ${p#/proc/}"
  file=$(grep -o -m 1 '/[^ ]*/hsperfdata_[^ ]*/[0-9]*$' "$p/maps") || exit 0
  od -An -v -tu1 -N 1048576 "$p/root$file" | awk -v socket="$1" '
    function num(at, size,  i, v) { for (i = 0; i < size; i++) v = v * 256 + b[b[4] ? at + size - 1 - i : at + i]
      return v }
    function text(at,  s) { while (b[at]) s = s sprintf("%c", b[at++] + 0); return s }
    { for (i = 1; i <= NF; i++) b[n++] = $i + 0 }
    END { for (at = num(24, 4); at + 20 < n && num(at, 4); at += num(at, 4)) {
      name = text(at + num(at + 4, 4)); value = at + num(at + 16, 4)
      if (name ~ /^sun[.](gc[.]collector|gc[.]generation[.]1|os[.]hrt|rt[.]createVmBeginTime)/)
        print "@counter", socket, name, (b[at + 12] == 74 ? sprintf("%.0f", num(value, 8)) : text(value)) } }'
  exit 0
done 2>/dev/null
exit 1
"""
_SCRIPT = r"""
export LC_ALL=C
[ -r /proc/net/tcp ] || exit 0
sockets=$(cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | awk -v port="$1" '
  { split($2, here, ":"); split($3, there, ":") }
  here[2] != port { next }
  $4 == "0A" { print "@listens", here[1], $10 }
  $4 == "01" || $4 == "08" { count[here[1] " " there[1] " " $4]++ }
  END { for (key in count) print "@peer", key, count[key] }')
echo "$sockets"
for socket in $(echo "$sockets" | awk '$1 == "@listens" { print $3 }'); do
  sh -c "$4" sh "$socket" "$2" && continue
  [ "$3" ] && sudo -n -l -- sh -c "$4" sh "$socket" "$2" >/dev/null 2>&1 && sudo -n -- sh -c "$4" sh "$socket" "$2"
done
echo "@end $(date +%s)"
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class Collections:
    """A JVM's garbage collection. `gc_s` is the total pause time since startup.

    `old_left_bytes` is set only if the last collection was a full one, because otherwise it includes garbage.
    `in_full_s` is the duration of the current full collection. `last_full_s` and `since_full_s` describe the last
    completed one, unless another has started.
    """

    uptime_s: float
    gc_s: float
    old_max_bytes: int
    old_left_bytes: int | None = None
    in_full_s: float | None = None
    last_full_s: float | None = None
    since_full_s: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Listener:
    """`peers` counts connections by remote address, and `half_closed` those that the peer has closed.

    `unread_reason` says why `collections` is missing.
    """

    peers: Mapping[str, int] = field(default_factory=dict)
    half_closed: int = 0
    pid: int | None = None
    collections: Collections | None = None
    unread_reason: str | None = None


def read_listener(
    pool: SshPool, server: Instance, *, port: int, addresses: Collection[str], word: str, timeout_s: float
) -> Listener:
    """Inspect the process that listens on a port, at a wildcard or one of `addresses`. Its command line contains
    `word`.

    Raises StateUnknown if nothing listens there, and the errors of SshPool.run.
    """
    sudo = "sudo" if server.service and server.service.sudo else ""
    script = ("sh", "-c", _SCRIPT, "sh", f"{port:04X}", word, sudo, _JVM)
    # A command keeps running on the host after bdops times out.
    bounded = ("sh", "-c", 'command -v timeout >/dev/null && exec timeout 10 "$@"; exec "$@"', "sh", *script)
    return parse_listener(pool.run(server.host, bounded, timeout_s=timeout_s).stdout, addresses)


def parse_listener(output: str, addresses: Collection[str]) -> Listener:
    """Parse the script's output. Raises StateUnknown."""

    def lines(kind: str, fields: int) -> list[list[str]]:
        return [line.split(" ", fields)[1:] for line in output.splitlines() if line.startswith(f"@{kind} ")]

    if not (end := lines("end", 1)):
        raise StateUnknown("its host does not show its sockets in /proc")
    ours = {_address(at): socket for at, socket in lines("listens", 2) if _address(at) in (*addresses, *WILDCARDS)}
    if not ours:
        raise StateUnknown("on its host nothing listens on its address and port")
    peers: Counter[str] = Counter()
    half_closed = 0
    for here, there, state, count in lines("peer", 4):
        if _address(here) in ours or not ours.keys().isdisjoint(WILDCARDS):
            peers[_address(there)] += int(count)
            half_closed += int(count) if state == CLOSE_WAIT else 0
    pid = next((int(pid) for socket, pid in lines("pid", 2) if socket in ours.values()), None)
    counters = {name: value for socket, name, value in lines("counter", 3) if socket in ours.values()}
    collections = collections_of(counters, now_s=int(end[0][0]))
    if pid is None:
        hidden_reason = "the SSH user does not see its process: that takes root, its own user, or `service.sudo`"
    elif not counters:
        hidden_reason = (
            "its JVM shares no counters (`-XX:-UsePerfData`, `-XX:+PerfDisableSharedMem`, or /tmp was cleaned)"
        )
    else:
        hidden_reason = "bdops does not know the counters of its garbage collector"
    return Listener(
        peers=peers,
        half_closed=half_closed,
        pid=pid,
        collections=collections,
        unread_reason=None if collections else hidden_reason,
    )


def _address(digits: str) -> str:
    """Decode a /proc/net address, assuming little-endian 32-bit words as on x86 and ARM."""
    packed = b"".join(struct.pack("<I", int(digits[at : at + 8], 16)) for at in range(0, len(digits), 8))
    address = ipaddress.ip_address(packed)
    return str(getattr(address, "ipv4_mapped", None) or address)


def collections_of(counters: Mapping[str, str], *, now_s: float) -> Collections | None:
    """Return None for an unknown collector. Collector 0 is the young collector, and 1 the full one."""
    kind = counters.get(f"{COLLECTOR}1.name", "")
    if not _KNOWN_COLLECTOR.match(kind):
        return None

    def seconds(name: str) -> float:
        return int(counters[name]) / int(counters["sun.os.hrt.frequency"])

    try:
        if "sun.os.hrt.ticks" in counters:
            uptime_s = seconds("sun.os.hrt.ticks")
        else:  # Java 25 has no such counter
            uptime_s = now_s - int(counters["sun.rt.createVmBeginTime"]) / 1000
        gc_s = sum(seconds(name) for name in counters if name.startswith(COLLECTOR) and name.endswith(".time"))
        began_s, ended_s = seconds(f"{COLLECTOR}1.lastEntryTime"), seconds(f"{COLLECTOR}1.lastExitTime")
        young_s = seconds(f"{COLLECTOR}0.lastEntryTime")
        used, max_bytes = (int(counters[f"sun.gc.generation.1.{name}"]) for name in ("space.0.used", "maxCapacity"))
    except (KeyError, ValueError, ZeroDivisionError):
        return None
    # CMS pauses before it sweeps.
    is_fresh = ended_s > 0 and young_s <= ended_s + JUST_AFTER_S and not kind.startswith("CMS")
    has_ended = 0 < began_s <= ended_s
    return Collections(
        uptime_s=round(uptime_s, 1),
        gc_s=round(gc_s, 3),
        old_max_bytes=max_bytes,
        old_left_bytes=used if is_fresh else None,
        in_full_s=round(max(0.0, uptime_s - began_s), 1) if began_s > ended_s else None,
        last_full_s=round(ended_s - began_s, 3) if has_ended else None,
        since_full_s=round(max(0.0, uptime_s - ended_s), 1) if has_ended else None,
    )
