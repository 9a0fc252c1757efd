"""Find, inspect and replace a server's data directories over SSH.

A server loads its tree from `version-2` in its dataDir (snapshots and epochs) and replays the transactions from
`version-2` in its dataLogDir (ZooKeeper Administrator's Guide, "The Data Directory" and "Recovery"). A restore
therefore moves both to `bdops-aside-STAMP` and leaves only the snapshot in the new dataDir. Every script is safe to run
again after an interruption.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from bdops.components.zk.client import four_letter
from bdops.components.zk.client.admin import AdminServer
from bdops.components.zk.client.transfer import endpoint_of
from bdops.components.zk.client.wire import tls_context
from bdops.components.zk.settings import Settings
from bdops.components.zk.snapshots.format import GZIP
from bdops.core.model import Instance
from bdops.core.shell import command, quote
from bdops.core.timeouts import request_timeout
from bdops.errors import BdopsError, ConfigError, OperationFailed, StateUnknown
from bdops.transport.file_transfer import LocalFile, local_file, push
from bdops.transport.ssh.pool import SshPool

READ_S = 20.0
CHANGE_S = 120.0
PUSH_S = 600.0
PUSH_BYTES_PER_S = 1 << 20
"""The slowest upload rate that the timeout allows for."""
VERSION = "version-2"
_CONFIG = re.compile(r"^\s*(dataDir|dataLogDir)\s*[=:]\s*(\S.*?)\s*$", re.MULTILINE)

# Prints configuration files. Parameters: their paths.
_CONFIGURED = 'for file; do cat "$file" 2>/dev/null; echo; done'
# Describes data directories. Parameters: the stamp, then the directories.
_INSPECT = """\
stamp=$1; shift
for folder; do
  there=$folder/version-2
  [ -d "$folder" ] || { echo "@absent"; continue; }
  myid=no aside=no placed=no
  [ ! -e "$folder/myid" ] || myid=yes
  [ ! -d "$folder/bdops-aside-$stamp" ] || aside=yes
  [ ! -e "$there/.bdops-$stamp" ] || placed=yes
  files=$(ls "$there" 2>/dev/null | wc -l)
  grown=$(ls "$there" 2>/dev/null | grep -c -v '^snapshot[.]')
  logs=$(ls "$there" 2>/dev/null | grep -c '^log[.]')
  kb=$(du -sk "$there" 2>/dev/null | cut -f1)
  echo "@folder $myid $aside $placed $((files)) $((grown)) $((logs)) ${kb:-0}"
done
"""
# Creates the working directories, writable by the SSH user, who may not own the data directory.
# Parameters: the stamp, the dataDir and the dataLogDir.
_PREPARE = """\
stamp=$1 data=$2 log=$3
for folder in "$data" "$log"; do
  mkdir -p "$folder/bdops-aside-$stamp" || exit
  [ -e "$folder/version-2/.bdops-$stamp" ] || mkdir -p "$folder/bdops-new-$stamp" || exit
done
new=$data/bdops-new-$stamp
[ ! -d "$new" ] || [ -z "${SUDO_UID-}" ] || chown "$SUDO_UID:$SUDO_GID" "$new" || exit
echo ok
"""
# Replaces version-2 in one directory. Parameters: the stamp, the directory, the snapshot's file name (empty for the
# dataLogDir), the directory that it was uploaded to, and its SHA-256.
_PLACE = """\
stamp=$1 folder=$2 file=$3 staged=$4 sum=$5
new=$folder/bdops-new-$stamp aside=$folder/bdops-aside-$stamp there=$folder/version-2
if [ ! -e "$there/.bdops-$stamp" ]; then
  like=$there
  [ -d "$like" ] || like=$aside/version-2
  [ -d "$like" ] || like=$folder
  owner=$(stat -c %u:%g "$like") && mode=$(stat -c %a "$like") || exit
  if [ "$file" ]; then
    [ "$staged" = "$new" ] || cp "$staged/$file" "$new/$file" || exit
    rm -f "$new"/.snapshot.*
    found=$(sha256sum <"$new/$file") || exit
    [ "${found%% *}" = "$sum" ] || { echo "the checksum is ${found%% *}"; exit 1; }
    old=$(ls -d "$like"/snapshot.* "$like"/log.* 2>/dev/null | head -n 1)
    bits=640
    [ -z "$old" ] || bits=$(stat -c %a "$old") || exit
    chmod "$bits" "$new/$file" && chown "$owner" "$new/$file" || exit
  fi
  : >"$new/.bdops-$stamp" || exit
  chmod "$mode" "$new" && chown "$owner" "$new" "$new/.bdops-$stamp" || exit
  sync "$new"/* "$new" 2>/dev/null || sync
  if [ -e "$there" ]; then
    n=
    while [ -e "$aside/version-2$n" ]; do n=.$((${n#.} + 1)); done
    mv "$there" "$aside/version-2$n" || exit
  fi
  mv "$new" "$there" || exit
  sync "$folder" "$aside" 2>/dev/null || sync
fi
echo ok
"""
# Undoes _PLACE, provided that no server has run since. Parameters: the stamp, then the directories.
_PUT_BACK = """\
stamp=$1; shift
for folder; do
  aside=$folder/bdops-aside-$stamp there=$folder/version-2
  if [ -e "$there/.bdops-$stamp" ]; then
    rm -rf "$folder/bdops-new-$stamp" && mv "$there" "$folder/bdops-new-$stamp" || exit
  fi
  if [ -e "$aside/version-2" ] && [ ! -e "$there" ]; then mv "$aside/version-2" "$there" || exit; fi
  rm -rf "$folder/bdops-new-$stamp" || exit
  rmdir "$aside" 2>/dev/null
done
echo ok
"""
# Removes temporary files and keeps the old data. Parameters: the stamp, then the directories.
_CLEAN_UP = """\
stamp=$1; shift
for folder; do
  rm -f "$folder/version-2/.bdops-$stamp" || exit
  rm -rf "$folder/bdops-new-$stamp" || exit
  rmdir "$folder/bdops-aside-$stamp" 2>/dev/null
done
echo ok
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class DataDirectories:
    """The absolute paths of a server's dataDir and dataLogDir, which are often the same."""

    data: str
    log: str

    @property
    def each(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys((self.data, self.log)))


@dataclass(frozen=True, slots=True, kw_only=True)
class DirectoryContents:
    """The contents of one data directory.

    `aside` means that the restore with this stamp has started here, and `placed` that it has installed its file.
    `files` counts the files in version-2, `non_snapshots` those that only a running server writes, and `logs` the
    transaction logs.
    """

    there: bool = True
    myid: bool = False
    aside: bool = False
    placed: bool = False
    files: int = 0
    non_snapshots: int = 0
    logs: int = 0
    size_bytes: int = 0


def find_directories(pool: SshPool, instance: Instance) -> DataDirectories:
    """Return a server's data directories from the server itself, its zoo.cfg or the inventory, in that order.

    zoo.cfg must be among the `files` of the service. Raise ConfigError if no source has them.
    """
    directories = _from_server(instance) or _from_config_file(pool, instance) or _from_inventory(pool, instance)
    if directories is None:
        raise ConfigError(
            f"the data directories of {instance.name} are unknown: it does not respond, and the inventory lacks them",
            where=instance.host.name,
            hint="Set `data_dirs: [DATADIR, DATALOGDIR]` in the zk settings, or add zoo.cfg to the service's `files`.",
            code="ZK_DATA_DIR_UNKNOWN",
        )
    return directories


def require_usable(
    pool: SshPool, instance: Instance, directories: DataDirectories, *, alone: bool
) -> tuple[DirectoryContents, ...]:
    """Return the directories' contents. Raise ConfigError if one is missing, or if an ensemble member lacks myid."""
    listing = inspect(pool, instance, directories, "none")
    for directory, contents in zip(directories.each, listing, strict=True):
        if not contents.there:
            raise ConfigError(
                f"{directory} does not exist",
                where=instance.host.name,
                hint="Create it, owned by the user that the server runs as.",
                code="ZK_NO_DATA_DIR",
            )
    if not listing[0].myid and not alone:
        write = f"{command('echo', instance.settings.myid or 'N')} >{quote(f'{directories.data}/myid')}"
        raise ConfigError(
            f"{directories.data} has no myid file, so the server would not know its ID",
            where=instance.host.name,
            hint=f"Write the server's ID into that file with `{write}`.",
            code="ZK_NO_MYID",
        )
    return listing


def _from_server(instance: Instance) -> DataDirectories | None:
    settings: Settings = instance.settings
    try:
        endpoint = endpoint_of(instance)
        with AdminServer(
            endpoint.address, endpoint.path, timeout_s=request_timeout(READ_S) / 4, tls=endpoint.tls
        ) as admin:
            config = admin.ask("configuration")
        return _strip_version_suffix(config.get("data_dir"), config.get("data_log_dir"))
    except BdopsError:
        pass  # Usually the server is down, but `conf` may work if only the AdminServer is disabled.
    try:
        tls = tls_context(settings.tls) if settings.tls else None
        address = (instance.host.address, settings.client_port)
        return parse_directories(
            four_letter.send_command("conf", address, timeout_s=request_timeout(READ_S) / 4, tls=tls)
        )
    except BdopsError:
        return None


def _from_config_file(pool: SshPool, instance: Instance) -> DataDirectories | None:
    service = instance.service
    if service is None or not (files := [f for f in service.files if f.endswith(".cfg")]):
        return None
    return parse_directories(run_script(pool, instance, _CONFIGURED, files))


def _from_inventory(pool: SshPool, instance: Instance) -> DataDirectories | None:
    """Return the directories from `data_dirs`. The one that contains myid is the dataDir.

    A single directory with snapshots but no transaction logs is rejected: the logs are somewhere else and would be
    replayed over the restored snapshot.
    """
    named: tuple[str, ...] = instance.settings.data_dirs
    if not 1 <= len(named) <= 2:
        return None
    listing = _parse_all_contents(run_script(pool, instance, _INSPECT, ("none", *named)), len(named), instance)
    if len(named) == 1 and listing[0].files and not listing[0].logs:
        return None
    first = next((directory for directory, contents in zip(named, listing, strict=True) if contents.myid), named[0])
    return DataDirectories(data=first, log=next((f for f in named if f != first), first))


def parse_directories(text: str) -> DataDirectories | None:
    """Parse the directories from a zoo.cfg or from the output of `conf`."""
    values = dict(_CONFIG.findall(text))
    return _strip_version_suffix(values.get("dataDir"), values.get("dataLogDir"))


def _strip_version_suffix(data: Any, log: Any) -> DataDirectories | None:
    if not isinstance(data, str) or not data.startswith("/"):
        return None
    both = [
        str(directory).rstrip("/").removesuffix(f"/{VERSION}")
        for directory in (data, log if isinstance(log, str) and log.startswith("/") else data)
    ]
    return DataDirectories(data=both[0], log=both[1])


def inspect(
    pool: SshPool, instance: Instance, directories: DataDirectories, stamp: str
) -> tuple[DirectoryContents, ...]:
    """Return the contents of a server's directories, starting with the dataDir."""
    return _parse_all_contents(
        run_script(pool, instance, _INSPECT, (stamp, *directories.each)), len(directories.each), instance
    )


def _parse_all_contents(output: str, count: int, instance: Instance) -> tuple[DirectoryContents, ...]:
    listing = parse_contents(output)
    if len(listing) != count:
        raise StateUnknown("the data directories cannot be listed", where=instance.host.name, code="ZK_DATA_DIR")
    return listing


def parse_contents(output: str) -> tuple[DirectoryContents, ...]:
    """Parse the output of the _INSPECT script."""
    listing = []
    for line in output.splitlines():
        match line.split():
            case ["@absent"]:
                listing.append(DirectoryContents(there=False))
            case ["@folder", myid, aside, placed, files, grown, logs, kb]:
                yes = [word == "yes" for word in (myid, aside, placed)]
                listing.append(
                    DirectoryContents(
                        myid=yes[0],
                        aside=yes[1],
                        placed=yes[2],
                        files=int(files),
                        non_snapshots=int(grown),
                        logs=int(logs),
                        size_bytes=int(kb) * 1024,
                    )
                )
    return tuple(listing)


def prepare(pool: SshPool, instance: Instance, directories: DataDirectories, stamp: str) -> None:
    """Create the working directories, which also record on the host that this restore has started."""
    _change(pool, instance, _PREPARE, (stamp, directories.data, directories.log))


def require_unchanged(snapshot: Path, sha256: str) -> LocalFile:
    """Read a snapshot file, and raise OperationFailed if its checksum has changed."""
    file = local_file(snapshot)
    if file.sha256 != sha256:
        raise OperationFailed(
            "the file has changed since it was written (SHA-256 mismatch)",
            where=str(snapshot),
            hint="bdops zk snapshot verify",
            code="BACKUP_DAMAGED",
        )
    return file


def install_snapshot(
    pool: SshPool, instance: Instance, directories: DataDirectories, stamp: str, snapshot: LocalFile, zxid: int
) -> None:
    """Move the existing data aside and install the snapshot. The server must be stopped.

    The upload is verified by its SHA-256 on the host. Its directory then replaces version-2 in one rename.
    """
    name = file_name(snapshot.path, zxid)
    new = f"{directories.data}/bdops-new-{stamp}"
    if not inspect(pool, instance, directories, stamp)[0].placed:
        staged = _staging_directory(pool, instance, new, stamp)
        timeout_s = PUSH_S + snapshot.size_bytes / PUSH_BYTES_PER_S
        push(pool, instance.host, snapshot, f"{staged}/{name}", mode=0o600, timeout_s=timeout_s)
        if directories.log != directories.data:
            _change(pool, instance, _PLACE, (stamp, directories.log, "", "", ""))
        _change(pool, instance, _PLACE, (stamp, directories.data, name, staged, snapshot.sha256))
    _unstage(pool, instance, stamp)


def file_name(snapshot: Path, zxid: int) -> str:
    """Return the file name that a server expects. It detects compression by the suffix (SnapStream.getStreamMode)."""
    with snapshot.open("rb") as file:
        return f"snapshot.{zxid:x}" + (".gz" if file.read(len(GZIP)) == GZIP else "")


def roll_back(pool: SshPool, instance: Instance, directories: DataDirectories, stamp: str) -> None:
    """Restore the data that was moved aside. The server must not have run since."""
    _change(pool, instance, _PUT_BACK, (stamp, *directories.each))
    _unstage(pool, instance, stamp)


def clean_up(pool: SshPool, instance: Instance, directories: DataDirectories, stamp: str) -> None:
    """Remove the restore's temporary files. The data that was moved aside stays."""
    _change(pool, instance, _CLEAN_UP, (stamp, *directories.each))


def _staging_directory(pool: SshPool, instance: Instance, new: str, stamp: str) -> str:
    """Return a directory that the SSH user can upload to: the new directory, or else one in bdops' work directory."""
    script = 'if [ -w "$1" ] && [ -x "$1" ]; then echo "$1"; else umask 077; mkdir -p "$2/$3" && echo "$2/$3"; fi'
    argv = ("sh", "-c", script, "bdops-zk", new, instance.host.work_dir, f"zk-restore-{stamp}")
    done = pool.run(instance.host, argv, timeout_s=READ_S)
    if done.exit_status or not done.last_line.startswith("/"):
        raise OperationFailed(
            f"cannot write to {new}: {done.stderr.strip()}", where=instance.host.name, code="ZK_DATA_DIR"
        )
    return done.last_line


def _unstage(pool: SshPool, instance: Instance, stamp: str) -> None:
    script = 'rm -rf "$1/zk-restore-$2"; rmdir "$1" 2>/dev/null; exit 0'
    pool.run(instance.host, ("sh", "-c", script, "bdops-zk", instance.host.work_dir, stamp), timeout_s=READ_S)


def _change(pool: SshPool, instance: Instance, script: str, arguments: Sequence[str]) -> None:
    output = run_script(pool, instance, script, arguments, timeout_s=CHANGE_S)
    if output.strip().splitlines()[-1:] != ["ok"]:
        raise OperationFailed(
            f"the data directory could not be changed: {output.strip() or 'no output'}",
            where=instance.host.name,
            hint="Give the SSH user write access, or set `sudo: true` for the service.",
            code="ZK_DATA_DIR",
        )


def run_script(
    pool: SshPool, instance: Instance, script: str, arguments: Sequence[str], *, timeout_s: float = READ_S
) -> str:
    """Run a script on a server's host and return its output, including stderr if it failed."""
    done = pool.run(instance.host, script_argv(instance, script, arguments), timeout_s=timeout_s)
    return done.stdout if not done.stderr.strip() or done.exit_status == 0 else f"{done.stdout}{done.stderr}"


def script_argv(instance: Instance, script: str, arguments: Sequence[str]) -> tuple[str, ...]:
    """Return a script's command line, with sudo if the service uses it."""
    sudo = ("sudo", "-n", "--") if instance.service and instance.service.sudo else ()
    return (*sudo, "sh", "-c", f"export LC_ALL=C\n{script}", "bdops-zk", *arguments)
