"""What a server's host tells of it, over SSH: the zoo.cfg that it runs with, the folders of its data, and its log.

The process is found by its main class, so that the inventory need not name a file. A zoo.cfg that was changed after
the process had started is not what runs: nothing is taken from it. With `dynamicConfigFile` the members are in a file
of their own, which ZooKeeper writes anew at each reconfiguration (Dynamic Reconfiguration guide), and zoo.cfg with it.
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
from bdops.components.zk.collect.host_logs import FUNCTIONS, said
from bdops.components.zk.collect.parse import conf_fields
from bdops.components.zk.collect.zoo_cfg import settings_of
from bdops.components.zk.facts.ensemble import ANY_ADDRESS, by_proxy
from bdops.components.zk.log_lines import LOG_RULES, marks
from bdops.components.zk.settings import Settings
from bdops.components.zk.state import DataFolder, Listens, Member, ServerFiles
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
# df takes a container's folder for the host's one of that name: of a folder, its block size, blocks, free, available.
room() { [ "$5" ] && echo "@df - $(($2 * $3 / 1024)) $(($2 * ($3 - $4) / 1024)) $(($2 * $5 / 1024)) 0% $1"; }
# A container's first process writes the file, and becomes the server: they are of one age.
written() {
  at=$(try stat -L -c %.Z -- "$root$1") || at=0
  [ "$root" ] && [ "$at" != 0 ] && at=$((${at%%.*} - 60))
  echo "$at"
}
# Whether a folder of a container is on no volume, by the mount that it is on.
passing() {
  mount=$(try cat "$process/mountinfo" | awk -v folder="$1/" '
    { at = $5; sub("/*$", "/", at) }
    index(folder, at) == 1 && length(at) >= longest { longest = length(at); found = $0; place = at }
    END { if (found ~ /kubernetes[.]io~empty-dir| - (overlay|aufs|tmpfs) /) print place }')
  [ "$mount" ] || return 0
  # A link may lead from there to a volume.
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
# The process of a command line, and its zoo.cfg. False where it is no server's.
look_at() {
  config=$(tr '\0' '\n' <"$1" 2>/dev/null | sed -n "/^$main\$/{n;p;q;}")
  [ "$config" ] || return
  process=${1%/cmdline} root=
  # In a container its paths are its own; who may not look into it reads the host's, as before.
  mounts=$(try readlink "$process/ns/mnt")
  [ -z "$mounts" ] || [ "$mounts" = "$(readlink /proc/self/ns/mnt)" ] || root=$process/root
  case $config in /*) ;; *) config=$(try readlink "$process/cwd")/$config ;; esac
  text=$(show "$config") || :
}
all=$(grep -l 'zookeeper[.]server[.]' /proc/[0-9]*/cmdline 2>/dev/null)
# Of several the one at the instance's own address and ports alone: to read the logs of all takes long.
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
  # Read, and not tried out: it is connections without a word that make old versions stop listening.
  tr '\0' '\n' <"$file" | sed -n 's/^-D\(jute[.]maxbuffer\|zookeeper[.]forceSync\)=/@option \1 /p'
  echo "@listens" $(try cat "$process/net/tcp" "$process/net/tcp6" | awk '$4 == "0A" { print $2 }' | sort -u)
  folder "$data"
  [ "$log" = "$data" ] || folder "$log"
  place=$(tr '\0' '\n' <"$file" | sed -n 's/^-D\(zookeeper[.]log[.]dir\|kafka[.]logs[.]dir\)=//p' | tail -n 1)
  case $place in /*|'') ;; *) place=$(try readlink "$process/cwd")/$place ;; esac
  log_of lately "${place:+$root$place}" "$logs" /var/log/zookeeper /var/log/kafka
done
# Local ones alone, as a dead mount holds df up; images are always full.
[ "$seen" ] || log_of '' "$logs" /var/log/zookeeper /var/log/kafka
[ "$seen" ] || df -P -k -l 2>/dev/null | awk '$5 + 0 >= 95 && $1 !~ /^[/]dev[/](loop|sr)/ { print "@full " $0 }'
echo "@end"
"""
)

_STARTED_S = 60
"""A server listens on its election port once it has read its data."""

_LOOPBACK = re.compile(r"(0{16}F{4}0{4})?[0-9A-F]{6}7F|0{24}01000000")
"""127.x.x.x, the same as an IPv6 address, and ::1, each 32 bits with the lowest byte first."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ConfigFile:
    """A file with members, and whether it was changed after the process had started."""

    path: str
    text: str
    changed: bool

    @property
    def version(self) -> str | None:
        """The version that ZooKeeper put into the name, as in `zoo.cfg.dynamic.1000000b4`; it writes those itself."""
        found = re.search(r"\.dynamic\.([0-9a-f]+)$", self.path)
        return found[1] if found else None


@dataclass(frozen=True, slots=True, kw_only=True)
class Running:
    """A server's process on a host: the text of its zoo.cfg, and whether that is what it was started with.

    members: the file with the ensemble's members, where that is another one (`dynamicConfigFile`).
    options: those of its Java that a check judges.
    listens: the addresses and ports at which somebody does on its host, or in its container; the address in the hex
        digits of `/proc/net/tcp`.
    """

    pid: int
    path: str
    text: str
    changed: bool
    myid: int | None
    folders: tuple[DataFolder, ...]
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
        """As fields of `state.Server`; nothing where the file is not what runs, or has no members.

        Version 0 is ZooKeeper's own for a membership that came from a file.
        """
        version = "0"
        if self.members:
            version = self.members.version or "0"
            fields = {} if self.unsure else conf_fields(self.members.text)
        else:
            settings = "\n".join(f"{key}={value}" for key, value in self.values.items())
            fields = {} if self.unsure else conf_fields(settings)
        if "members" not in fields:
            return {}
        return {"config_version": version, **fields, **({"myid": self.myid} if self.myid is not None else {})}

    @property
    def own_member(self) -> Member | None:
        """Its own `server.N` line as the file has it now, even if that was changed after the start."""
        lines = self.members.text if self.members else "\n".join(f"{k}={v}" for k, v in self.values.items())
        return next((member for member in conf_fields(lines).get("members", ()) if member.id == self.myid), None)

    @property
    def unsure(self) -> str | None:
        """The file whose members may not be those that run, as somebody changed it since the start."""
        if self.members is None:
            return self.path if self.changed else None
        return self.members.path if self.members.changed and self.members.version is None else None

    @property
    def election_port(self) -> Listens | None:
        """Whether the others can call it there; None where that is not told, or it has just been started."""
        members: tuple[Member, ...] = self.membership().get("members", ())
        own = next((m for m in members if m.id == self.myid), None)
        # Elections without TCP, as before 3.6 with another `electionAlg`, have no such port, or none that listens.
        ports = re.findall(r":\d+:(\d+)(?:\||$)", own.address or "") if own else []
        if not ports or self.values.get("electionAlg", "3") != "3":
            return None
        if not self.listens or (self.uptime_s or 0) < _STARTED_S:
            return None
        there = [address for address, port in self.listens if str(port) in ports]
        if not there:
            return "not"
        alone = all(_LOOPBACK.fullmatch(address) for address in there)
        return "to itself" if alone and not by_proxy(m for m in members if m is not own) else "to all"


class NoProcess(LookupError):
    """No process of ZooKeeper is seen on a host. Why, may be told by the end of its `log`, or by filesystems that are
    `full`."""

    def __init__(self, full: tuple[DataFolder, ...], log: tuple[str, ...] | None) -> None:
        super().__init__("no process of ZooKeeper is seen on its host")
        self.full = full
        self.log = log


def read_running(pool: SshPool, instance: Instance, *, timeout_s: float, known: Sequence[str]) -> Running:
    """The instance's process, and what its files say. Raises NoProcess, or LookupError when which it is is not told.

    known: texts to look for in its log; without any the log is not read.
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
    found = parse(done.stdout)
    if not found:
        raise NoProcess(tuple(_full(done.stdout)), said(done.stdout.splitlines()))
    return which(found, instance)


def _full(output: str) -> Iterator[DataFolder]:
    for used, available, mount in re.findall(r"^@full .*\s(\d+)\s+(\d+)\s+\d+%\s+(/.*)$", output, re.MULTILINE):
        yield DataFolder(path=mount, mount=mount, used_bytes=int(used) * 1024, available_bytes=int(available) * 1024)


def matches(running: Running, instance: Instance) -> bool:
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


def which(found: Sequence[Running], instance: Instance) -> Running:
    """The one of a host's servers that is this instance. Raises LookupError when that cannot be told."""
    settings: Settings = instance.settings
    ports = {"clientPort", "secureClientPort"}
    addresses = {"clientPortAddress", "secureClientPortAddress", "admin.serverAddress"}
    left = [r for r in found if r.text] or list(found)
    for fits in (
        lambda r: matches(r, instance),
        lambda r: str(settings.client_port) in {r.values.get(k) for k in ports},
        lambda r: instance.host.address in {r.values.get(k) for k in addresses},
        lambda r: settings.myid is not None and r.myid == settings.myid,
    ):
        if len(left) > 1:
            left = [r for r in left if fits(r)] or left
    if len(left) > 1:
        raise LookupError(f"{len(left)} servers run on its host, and which one it is cannot be told")
    return left[0]


def parse(output: str) -> list[Running]:
    """The script's answer. Pure."""
    now = re.search(r"^@now (\d+(?:\.\d+)?)\S* (\d+\.\d+) (\d+)$", output, re.MULTILINE)
    if now is None:
        return []
    now_s, up_s, ticks = float(now[1]), float(now[2]), int(now[3])
    return [
        _running(part, now_s - up_s, up_s, ticks) for part in re.split(r"^@process ", output, flags=re.MULTILINE)[1:]
    ]


def _running(part: str, boot_s: float, up_s: float, ticks: int) -> Running:
    first, *lines = part.splitlines()
    pid, _, started = first.partition(" ")
    config = next((line.split(" ", 2) for line in lines if line.startswith("@config ")), ["", "0", ""])
    members = next((line.split(" ", 2) for line in lines if line.startswith("@members ")), None)
    myid = next((line.removeprefix("@myid ").strip() for line in lines if line.startswith("@myid ")), "")
    text = "\n".join(line[1:] for line in lines if line.startswith(" "))
    options = dict(line.split(" ")[1:3] for line in lines if line.startswith("@option ") and line.count(" ") == 2)
    listens = next((line.split()[1:] for line in lines if line.startswith("@listens")), [])

    def changed(at: str) -> bool:
        if not started.isdigit() or at == "0":
            return True
        start_s = boot_s + int(started) / ticks
        # Where whole seconds are told, a change in the second of the start may have come after it.
        return float(at) >= (start_s if "." in at else int(start_s))

    file = None
    if members:
        listed = "\n".join(line[1:] for line in lines if line.startswith("+"))
        file = ConfigFile(path=members[2], text=listed, changed=changed(members[1]))
    return Running(
        pid=int(pid),
        path=config[2],
        text=text if text.strip() else "",
        changed=changed(config[1]),
        myid=int(myid) if myid.isdigit() else None,
        folders=tuple(_folders(lines)),
        uptime_s=up_s - int(started) / ticks if started.isdigit() else None,
        options=options,
        listens=frozenset((a, int(port, 16)) for a, _, port in (at.partition(":") for at in listens)),
        members=file,
        log=said(lines),
    )


def _folders(lines: Sequence[str]) -> Iterator[DataFolder]:
    starts = [n for n, line in enumerate(lines) if line.startswith("@folder ")]
    # One end too many where there is no folder: of a zoo.cfg that may not be read none is known.
    for start, end in zip(starts, [*starts[1:], len(lines)], strict=False):
        told = dict(line.split(" ", 1) for line in lines[start:end] if " " in line and line.startswith("@"))
        sizes = re.search(r"\s(\d+)\s+(\d+)\s+(\d+)\s+\d+%\s+(/.*)$", told.get("@df", ""))
        held = re.match(r"\d+", told.get("@du", ""))
        yield DataFolder(
            path=told["@folder"],
            mount=sizes[4] if sizes else None,
            used_bytes=int(sizes[2]) * 1024 if sizes else None,
            available_bytes=int(sizes[3]) * 1024 if sizes else None,
            held_bytes=int(held[0]) * 1024 if held else None,
            old_snapshots=int(told["@old"]) if "@old" in told else None,
            passing="@passing" in lines[start:end],
        )


def files_of(
    pool: SshPool, instance: Instance, *, timeout_s: float, is_down: Callable[[str], bool] = lambda name: False
) -> ServerFiles:
    """What the checks want to know of the server's files. Never raises for a host that does not tell.

    The only process on the host of a live server is that server, even behind a port mapping. If the server `is_down`,
    a process counts only if it matches the inventory.
    """
    try:
        running = read_running(pool, instance, known=marks(), timeout_s=timeout_s)
        if not matches(running, instance) and is_down(instance.name):
            raise LookupError(f"its process does not run: process {running.pid} ({running.path}) is another server")
    except NoProcess as e:
        return ServerFiles(name=instance.name, error=str(e), folders=e.full, log=e.log)
    except LookupError as e:
        return ServerFiles(name=instance.name, error=str(e), log=_why_ended(pool, instance))
    except BdopsError as e:
        return ServerFiles(name=instance.name, error=describe_error(e))
    if not running.text:
        return ServerFiles(
            name=instance.name, error=f"{running.path} may not be read", config=running.path, log=running.log
        )
    return ServerFiles(
        name=instance.name,
        config=running.path,
        changed=running.changed,
        uptime_s=running.uptime_s,
        election_port=running.election_port if _is(running, instance) else None,
        **settings_of(running.values, running.options),
        folders=running.folders,
        log=running.log if _is(running, instance) else None,
    )


def _why_ended(pool: SshPool, instance: Instance) -> tuple[str, ...] | None:
    """What its own log has of a start that failed: beside other servers of its host one that is down has no process
    to find it by."""
    with suppress(BdopsError):
        if lines := own_log(pool, instance, LINES, more=JVM_LINES):
            ended = find_exit_cause(relevant_log_lines(lines, LOG_RULES), LOG_RULES)
            return (ended[1],) if ended else ()
    return None


def _is(running: Running, instance: Instance) -> bool:
    """Whether this process is the instance's for sure, where another one of its host may be all that was found."""
    ports = {running.values.get("clientPort"), running.values.get("secureClientPort")} - {None}
    return not ports or str(instance.settings.client_port) in ports


def read_folders(pool: SshPool, deployment: Deployment, *, timeout_s: float) -> tuple[ServerFiles, ...]:
    """The data folders alone, for a job, which needs no logs. A server whose host does not tell is left out."""
    ask = partial(read_running, pool, known=(), timeout_s=timeout_s)
    read = read_all({i.name: partial(ask, i) for i in deployment.instances}, timeout_s=timeout_s)
    return tuple(ServerFiles(name=name, folders=running.folders) for name, running in read.values.items())


def read_files(
    deployment: Deployment, *, timeout_s: float, is_down: Callable[[str], bool] = lambda name: False
) -> tuple[ServerFiles, ...] | None:
    """What the hosts tell of the servers' zoo.cfg and data folders; back by `timeout_s`.

    None where they are not ours to ask: they take no logins, or no host answers and the inventory names no service on
    them.
    """
    asked = [i for i in deployment.instances if not i.host.ssh.none]
    with SshPool([i.host for i in deployment.instances]) as pool:
        tasks = {i.name: partial(files_of, pool, i, timeout_s=timeout_s * 0.9, is_down=is_down) for i in asked}
        read = read_all(tasks, timeout_s=timeout_s)
    found = tuple(read.values.get(i.name) or ServerFiles(name=i.name, error=read.unread[i.name]) for i in asked)
    ours = any(i.service for i in asked) or not all(f.error for f in found)
    return found if ours else None
