"""Inspects a server's host over SSH: its running zoo.cfg, its data directories and its log.

The process is found by its main class, so the inventory need not name a file. Members are not taken from a file that
changed after the process started. With `dynamicConfigFile` they are in a separate file, which ZooKeeper rewrites,
together with zoo.cfg, at each reconfiguration.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from bdops.collect.parallel import describe_error, read_all
from bdops.collect.server_logs import JVM_LINES, LINES
from bdops.components.zk.collect.host_logs import FUNCTIONS, parse_log_lines
from bdops.components.zk.collect.parse import conf_fields
from bdops.components.zk.collect.zoo_cfg import settings_of
from bdops.components.zk.facts.ensemble import ANY_ADDRESS, all_on_loopback
from bdops.components.zk.log_lines import LOG_RULES, marks
from bdops.components.zk.settings import Settings
from bdops.components.zk.state import DataDirectory, Member, PortBinding, ServerFiles
from bdops.core.model import Deployment, Instance, is_ip
from bdops.errors import BdopsError
from bdops.logs.matcher import find_exit_cause, relevant_log_lines
from bdops.transport.services.actions import own_log
from bdops.transport.ssh.pool import SshPool

SCRIPT = (
    FUNCTIONS
    + r"""
admin=$5 port=$6
show() { try cat -- "$root$1"; }
value() { printf '%s\n' "$text" | sed -n "s/^[[:space:]]*$1[[:space:]]*=[[:space:]]*//p" | tail -n 1; }
# df would resolve a container's path on the host. Arguments: directory, block size, total, free and available blocks.
room() { [ "$5" ] && echo "@df - $(($2 * $3 / 1024)) $(($2 * ($3 - $4) / 1024)) $(($2 * $5 / 1024)) 0% $1"; }
# A container's entrypoint writes the file and then becomes the server, so both have the same age.
written() {
  at=$(try stat -L -c %.Z -- "$root$1") || at=0
  [ "$root" ] && [ "$at" != 0 ] && at=$((${at%%.*} - 60))
  echo "$at"
}
# Reports a container's directory that is on no volume.
passing() {
  mount=$(try cat "$process/mountinfo" | awk -v folder="$1/" '
    { at = $5; sub("/*$", "/", at) }
    index(folder, at) == 1 && length(at) >= longest { longest = length(at); found = $0; place = at }
    END { if (found ~ /kubernetes[.]io~empty-dir| - (overlay|aufs|tmpfs) /) print place }')
  [ "$mount" ] || return 0
  # A symlink may lead to a volume.
  devices=$(try stat -L -c %d -- "$root$mount" "$root$1") || return 0
  [ "${devices%%[!0-9]*}" != "${devices##*[!0-9]}" ] || echo "@passing"
}
folder() {
  [ "$1" ] || return
  echo "@folder $1"
  [ "$root" ] && passing "$1"
  if [ "$root" ]; then room "$1" $(try stat -f -c '%S %b %f %a' -- "$root$1")
  else df -P -k -- "$1" 2>/dev/null | sed -n '2s/^/@df /p'
  fi
  if [ -r "$root$1/version-2" ]; then du -s -k -- "$root$1" 2>/dev/null
  elif [ "$as" ]; then sudo -n du -s -k -- "$root$1" 2>/dev/null
  fi | sed -n '1s/^/@du /p'
  old=$(try find "$root$1/version-2/" -name 'snapshot.*' -mtime +1) && echo "@old $(printf '%s\n' "$old" | grep -c .)"
}
now=$(date +%s.%N)
read -r uptime rest </proc/uptime
echo "@now $now $uptime $(getconf CLK_TCK || echo 100)"
main='org[.]apache[.]zookeeper[.]server[.]\(quorum[.]QuorumPeerMain\|ZooKeeperServerMain\)'
# Finds the process and zoo.cfg of a command line. Fails if it is not a ZooKeeper server.
look_at() {
  config=$(tr '\0' '\n' <"$1" 2>/dev/null | sed -n "/^$main\$/{n;p;q;}")
  [ "$config" ] || return
  process=${1%/cmdline} root=
  # A container has its own paths. Without permission to enter it, the host's paths are used.
  mounts=$(try readlink "$process/ns/mnt")
  [ -z "$mounts" ] || [ "$mounts" = "$(readlink /proc/self/ns/mnt)" ] || root=$process/root
  case $config in /*) ;; *) config=$(try readlink "$process/cwd")/$config ;; esac
  text=$(show "$config") || :
}
all=$(grep -l 'zookeeper[.]server[.]' /proc/[0-9]*/cmdline 2>/dev/null)
# Of several servers, keep the one with this instance's address and ports, because reading all logs is slow.
is_own() {
  [ "$(value admin.serverAddress):$(value admin.serverPort)" = "$admin" ] || return
  case " $(value clientPort) $(value secureClientPort) " in '   ' | *" $port "*) ;; *) return 1 ;; esac
}
own=
case $all in *cmdline*cmdline*) own=$(for file in $all; do look_at "$file" && is_own && echo "$file"; done) ;; esac
seen=
for file in ${own:-$all}; do
  look_at "$file" || continue
  seen=1
  echo "@process ${process#/proc/} $(sed 's/.*) //' "$process/stat" | cut -d ' ' -f 20)"
  echo "@config $(written "$config") $config"
  printf '%s\n' "$text" | sed 's/^/ /'
  data=$(value dataDir); log=$(value dataLogDir); members=$(value dynamicConfigFile)
  if [ "$members" ]; then
    case $members in /*) ;; *) members=$(try readlink "$process/cwd")/$members ;; esac
    echo "@members $(written "$members") $members"
    # ZooKeeper ends it without a newline.
    { show "$members"; echo; } | sed 's/^/+/'
  fi
  echo "@myid $(show "$data/myid" | head -n 1)"
  # The port is looked up, not probed: empty connections make old versions stop listening.
  tr '\0' '\n' <"$file" | sed -n 's/^-D\(jute[.]maxbuffer\|zookeeper[.]forceSync\)=/@option \1 /p'
  echo "@listens" $(try cat "$process/net/tcp" "$process/net/tcp6" | awk '$4 == "0A" { print $2 }' | sort -u)
  folder "$data"
  [ "$log" = "$data" ] || folder "$log"
  place=$(tr '\0' '\n' <"$file" | sed -n 's/^-D\(zookeeper[.]log[.]dir\|kafka[.]logs[.]dir\)=//p' | tail -n 1)
  case $place in /*|'') ;; *) place=$(try readlink "$process/cwd")/$place ;; esac
  log_of lately "${place:+$root$place}" "$logs" /var/log/zookeeper /var/log/kafka
done
# Only local file systems, because a dead mount blocks df. Images are always full.
[ "$seen" ] || log_of '' "$logs" /var/log/zookeeper /var/log/kafka
[ "$seen" ] || df -P -k -l 2>/dev/null | awk '$5 + 0 >= 95 && $1 !~ /^[/]dev[/](loop|sr)/ { print "@full " $0 }'
echo "@end"
"""
)

_STARTED_S = 60
"""A server listens on its election port only after it has loaded its data."""

_LOOPBACK = re.compile(r"(0{16}F{4}0{4})?[0-9A-F]{6}7F|0{24}01000000")
"""Matches 127.x.x.x, its IPv6-mapped form, and ::1, as little-endian words of /proc/net/tcp."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ConfigFile:
    """A file with members, and whether it was changed after the process had started."""

    path: str
    text: str
    changed: bool

    @property
    def version(self) -> str | None:
        """The version in a name like `zoo.cfg.dynamic.1000000b4`. ZooKeeper writes such files itself."""
        match = re.search(r"\.dynamic\.([0-9a-f]+)$", self.path)
        return match[1] if match else None


@dataclass(frozen=True, slots=True, kw_only=True)
class ServerProcess:
    """A server's process, with the text of its zoo.cfg and whether that has `changed` since the start.

    `members` is the `dynamicConfigFile`, if there is one. `options` are the Java options that checks need. `listens`
    has the listening addresses and ports of its network namespace, with addresses in the hex of `/proc/net/tcp`.
    """

    pid: int
    path: str
    text: str
    changed: bool
    myid: int | None
    folders: tuple[DataDirectory, ...]
    uptime_s: float | None = None
    options: Mapping[str, str] = field(default_factory=dict)
    listens: frozenset[tuple[str, int]] = frozenset()
    members: ConfigFile | None = None
    log: tuple[str, ...] | None = None

    @property
    def values(self) -> Mapping[str, str]:
        lines = (line.partition("=") for line in self.text.splitlines() if not line.lstrip().startswith("#"))
        return {key.strip(): value.strip() for key, separator, value in lines if separator}

    def membership(self) -> dict[str, Any]:
        """Return the members as fields of `Server`, or {} if the file has none or may not be the running one.

        ZooKeeper uses version 0 for members that came from a file.
        """
        version = "0"
        if self.members:
            version = self.members.version or "0"
            fields = {} if self.changed_members_file else conf_fields(self.members.text)
        else:
            settings = "\n".join(f"{key}={value}" for key, value in self.values.items())
            fields = {} if self.changed_members_file else conf_fields(settings)
        if "members" not in fields:
            return {}
        return {"config_version": version, **fields, **({"myid": self.myid} if self.myid is not None else {})}

    @property
    def own_member(self) -> Member | None:
        """Its own `server.N` line in the current file, even if that changed after the start."""
        lines = self.members.text if self.members else "\n".join(f"{k}={v}" for k, v in self.values.items())
        return next((member for member in conf_fields(lines).get("members", ()) if member.id == self.myid), None)

    @property
    def changed_members_file(self) -> str | None:
        """The file whose members may differ from the running ones, because it changed after the start."""
        if self.members is None:
            return self.path if self.changed else None
        return self.members.path if self.members.changed and self.members.version is None else None

    @property
    def election_port(self) -> PortBinding | None:
        """How the election port is bound, or None if that is unknown or the server has just started."""
        members: tuple[Member, ...] = self.membership().get("members", ())
        own = next((m for m in members if m.id == self.myid), None)
        # Another `electionAlg` (before 3.6) does not listen on a TCP port.
        ports = re.findall(r":\d+:(\d+)(?:\||$)", own.address or "") if own else []
        if not ports or self.values.get("electionAlg", "3") != "3":
            return None
        if not self.listens or (self.uptime_s or 0) < _STARTED_S:
            return None
        bindings = [address for address, port in self.listens if str(port) in ports]
        if not bindings:
            return "not"
        loopback_only = all(_LOOPBACK.fullmatch(address) for address in bindings)
        return "to itself" if loopback_only and not all_on_loopback(m for m in members if m is not own) else "to all"


class NoProcess(LookupError):
    """No ZooKeeper process runs on the host. The end of its `log`, or its `full` disks, may show why."""

    def __init__(self, full: tuple[DataDirectory, ...], log: tuple[str, ...] | None) -> None:
        super().__init__("no ZooKeeper process is visible on its host")
        self.full = full
        self.log = log


def read_process(pool: SshPool, instance: Instance, *, timeout_s: float, known: Sequence[str]) -> ServerProcess:
    """Inspect the instance's process. Raises NoProcess, or LookupError if it cannot be identified.

    `known` are the texts to search for in its log. Without any, the log is not read.
    """
    sudo = instance.service is not None and instance.service.sudo
    unit = instance.service.unit if instance.service and instance.service.manager == "systemd" else None
    argv = (
        "sh",
        "-c",
        SCRIPT,
        "sh",
        "sudo" if sudo else "",
        "\n".join(known),
        instance.settings.log_dir or "",
        unit or "",
        f"{instance.host.address}:{instance.settings.admin_port}",
        str(instance.settings.client_port),
    )
    done = pool.run(instance.host, argv, timeout_s=timeout_s)
    processes = parse_processes(done.stdout)
    if not processes:
        raise NoProcess(tuple(_full(done.stdout)), parse_log_lines(done.stdout.splitlines()))
    return select_process(processes, instance)


def _full(output: str) -> Iterator[DataDirectory]:
    for used, available, mount in re.findall(r"^@full .*\s(\d+)\s+(\d+)\s+\d+%\s+(/.*)$", output, re.MULTILINE):
        yield DataDirectory(path=mount, mount=mount, used_bytes=int(used) * 1024, available_bytes=int(available) * 1024)


def matches(running: ServerProcess, instance: Instance) -> bool:
    """Whether nothing in the process's configuration shows that it is another server than this instance."""
    settings: Settings = instance.settings
    if not running.text:
        return True
    if settings.data_dirs and running.folders:
        return not {d.rstrip("/") for d in settings.data_dirs}.isdisjoint(f.path.rstrip("/") for f in running.folders)
    if None not in (settings.myid, running.myid) and settings.myid != running.myid:
        return False
    own = running.own_member
    address, _, port = ((own and own.client) or "").rpartition(":")
    ports = {port, running.values.get("clientPort"), running.values.get("secureClientPort")} - {None, ""}
    if ports and str(settings.client_port) not in ports:
        return False
    if not ports and own and own.address and f":{settings.peer_port}:" not in own.address:
        return False
    bound = running.values.get("clientPortAddress") or address.strip("[]")
    # A server that is bound to localhost by mistake is still this instance.
    is_specific = is_ip(bound) and bound not in (*ANY_ADDRESS, "127.0.0.1", "::1")
    return not (is_specific and is_ip(instance.host.address) and bound != instance.host.address)


def select_process(processes: Sequence[ServerProcess], instance: Instance) -> ServerProcess:
    """Select this instance among a host's servers. Raises LookupError if that is ambiguous."""
    settings: Settings = instance.settings
    ports = {"clientPort", "secureClientPort"}
    addresses = {"clientPortAddress", "secureClientPortAddress", "admin.serverAddress"}
    left = [r for r in processes if r.text] or list(processes)
    for fits in (
        lambda r: matches(r, instance),
        lambda r: str(settings.client_port) in {r.values.get(k) for k in ports},
        lambda r: instance.host.address in {r.values.get(k) for k in addresses},
        lambda r: settings.myid is not None and r.myid == settings.myid,
    ):
        if len(left) > 1:
            left = [r for r in left if fits(r)] or left
    if len(left) > 1:
        raise LookupError(f"{len(left)} servers run on its host, and none can be identified as this one")
    return left[0]


def parse_processes(output: str) -> list[ServerProcess]:
    """Parse the output of SCRIPT."""
    now = re.search(r"^@now (\d+(?:\.\d+)?)\S* (\d+\.\d+) (\d+)$", output, re.MULTILINE)
    if now is None:
        return []
    now_s, up_s, ticks = float(now[1]), float(now[2]), int(now[3])
    return [
        _running(part, now_s - up_s, up_s, ticks) for part in re.split(r"^@process ", output, flags=re.MULTILINE)[1:]
    ]


def _running(part: str, boot_s: float, up_s: float, ticks: int) -> ServerProcess:
    first, *lines = part.splitlines()
    pid, _, started = first.partition(" ")
    start_s = boot_s + int(started) / ticks if started.isdigit() else None
    config = _config_file(lines, "@config ", " ", start_s) or ConfigFile(path="", text="", changed=True)
    myid = next(iter(_tagged(lines, "@myid ")), "").strip()
    sockets = (socket.partition(":") for socket in next(iter(_tagged(lines, "@listens")), "").split())
    return ServerProcess(
        pid=int(pid),
        path=config.path,
        text=config.text if config.text.strip() else "",
        changed=config.changed,
        myid=int(myid) if myid.isdigit() else None,
        folders=tuple(_parse_directories(lines)),
        uptime_s=up_s - int(started) / ticks if started.isdigit() else None,
        options=dict(option.split(" ") for option in _tagged(lines, "@option ") if option.count(" ") == 1),
        listens=frozenset((address, int(port, 16)) for address, _, port in sockets),
        members=_config_file(lines, "@members ", "+", start_s),
        log=parse_log_lines(lines),
    )


def _tagged(lines: Sequence[str], tag: str) -> list[str]:
    return [line.removeprefix(tag) for line in lines if line.startswith(tag)]


def _config_file(lines: Sequence[str], tag: str, prefix: str, start_s: float | None) -> ConfigFile | None:
    """Parse a file: a `tag` line with its change time and path, and content lines that start with `prefix`."""
    headers = _tagged(lines, tag)
    if not headers:
        return None
    written, _, path = headers[0].partition(" ")
    # With whole seconds, a change in the second of the start may have come after it.
    changed = start_s is None or written == "0" or float(written) >= (start_s if "." in written else int(start_s))
    return ConfigFile(path=path, text="\n".join(_tagged(lines, prefix)), changed=changed)


def _parse_directories(lines: Sequence[str]) -> Iterator[DataDirectory]:
    starts = [n for n, line in enumerate(lines) if line.startswith("@folder ")]
    # There is no directory if zoo.cfg is unreadable, and then one end too many.
    for start, end in zip(starts, [*starts[1:], len(lines)], strict=False):
        tags = dict(line.split(" ", 1) for line in lines[start:end] if " " in line and line.startswith("@"))
        sizes = re.search(r"\s(\d+)\s+(\d+)\s+(\d+)\s+\d+%\s+(/.*)$", tags.get("@df", ""))
        held = re.match(r"\d+", tags.get("@du", ""))
        yield DataDirectory(
            path=tags["@folder"],
            mount=sizes[4] if sizes else None,
            used_bytes=int(sizes[2]) * 1024 if sizes else None,
            available_bytes=int(sizes[3]) * 1024 if sizes else None,
            held_bytes=int(held[0]) * 1024 if held else None,
            old_snapshots=int(tags["@old"]) if "@old" in tags else None,
            passing="@passing" in lines[start:end],
        )


def read_server_files(
    pool: SshPool, instance: Instance, *, timeout_s: float, is_down: Callable[[str], bool] = lambda name: False
) -> ServerFiles:
    """Return what the checks need to know about the server's files. Errors are recorded in the result.

    The only process on the host of a live server is that server, even behind a port mapping. If the server `is_down`, a
    process counts only if it matches the inventory.
    """
    try:
        running = read_process(pool, instance, known=marks(), timeout_s=timeout_s)
        if not matches(running, instance) and is_down(instance.name):
            raise LookupError(f"its process does not run: process {running.pid} ({running.path}) is another server")
    except NoProcess as e:
        return ServerFiles(name=instance.name, error=str(e), folders=e.full, log=e.log)
    except LookupError as e:
        return ServerFiles(name=instance.name, error=str(e), log=_exit_cause(pool, instance))
    except BdopsError as e:
        return ServerFiles(name=instance.name, error=describe_error(e))
    if not running.text:
        return ServerFiles(
            name=instance.name, error=f"{running.path} is not readable", config=running.path, log=running.log
        )
    return ServerFiles(
        name=instance.name,
        config=running.path,
        changed=running.changed,
        uptime_s=running.uptime_s,
        election_port=running.election_port if _has_client_port(running, instance) else None,
        **settings_of(running.values, running.options),
        folders=running.folders,
        log=running.log if _has_client_port(running, instance) else None,
    )


def _exit_cause(pool: SshPool, instance: Instance) -> tuple[str, ...] | None:
    """Return the cause of the exit from the service's log, as a stopped server has no process to find its log by."""
    with suppress(BdopsError):
        if lines := own_log(pool, instance, LINES, more=JVM_LINES):
            ended = find_exit_cause(relevant_log_lines(lines, LOG_RULES), LOG_RULES)
            return (ended[1],) if ended else ()
    return None


def _has_client_port(running: ServerProcess, instance: Instance) -> bool:
    """Return whether the process has this instance's client port. It may be another server on the same host."""
    ports = {running.values.get("clientPort"), running.values.get("secureClientPort")} - {None}
    return not ports or str(instance.settings.client_port) in ports


def read_directories(pool: SshPool, deployment: Deployment, *, timeout_s: float) -> tuple[ServerFiles, ...]:
    """Read only the data directories, for a job. A server whose host fails is left out."""
    query = partial(read_process, pool, known=(), timeout_s=timeout_s)
    read = read_all({i.name: partial(query, i) for i in deployment.instances}, timeout_s=timeout_s)
    return tuple(ServerFiles(name=name, folders=running.folders) for name, running in read.values.items())


def read_files(
    deployment: Deployment, *, timeout_s: float, is_down: Callable[[str], bool] = lambda name: False
) -> tuple[ServerFiles, ...] | None:
    """Inspect all hosts within `timeout_s`.

    Return None if bdops has no access to them: they have `ssh: none`, or none responds and the inventory names no
    service on them.
    """
    instances = [i for i in deployment.instances if not i.host.ssh.none]
    with SshPool([i.host for i in deployment.instances]) as pool:
        tasks = {
            i.name: partial(read_server_files, pool, i, timeout_s=timeout_s * 0.9, is_down=is_down) for i in instances
        }
        read = read_all(tasks, timeout_s=timeout_s)
    files = tuple(read.values.get(i.name) or ServerFiles(name=i.name, error=read.unread[i.name]) for i in instances)
    has_access = any(i.service for i in instances) or not all(f.error for f in files)
    return files if has_access else None
