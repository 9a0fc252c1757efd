"""Finds and reads a server's configuration file with one SSH command."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bdops.core.model import Instance, Ssh
from bdops.plugin.server_settings import FileLocation, Running, SettingsSupport
from bdops.server_settings.formats import parse_settings
from bdops.server_settings.keys import any_of
from bdops.transport.ssh.pool import SshPool

_MAX_OUTPUT_BYTES = 16 << 20
_SAME_MOMENT_S = 1.0

# Arguments: `sudo` or nothing, the file's name, its path if known, its path in the service's `files`, the key
# `written_with`, and the markers.
# Only the file and the names of overridden keys leave the host: the rest of a command line may contain passwords.
_SCRIPT = r"""
export LC_ALL=C
as=$1 name=$2 path=$3 listed=$4 with=$5; shift 5
# Many sudoers files allow only the service manager and report every other attempt, so sudo comes second.
try() { "$@" 2>/dev/null || { [ "$as" ] && sudo -n -- "$@" 2>/dev/null; }; }
show() {
  echo "@file $1"
  [ -e "$1" ] || [ ! -x "${1%/*}/" ] || { echo @missing; return; }
  text=$(try cat -- "$1" && echo .) || { echo @unreadable; return; }
  echo "@changed" $(try stat -L -c %.3Z -- "$1") $(try stat -c %.3Z -- "$1")
  [ -z "$with" ] || echo "@with" $(stat -c %.3Z -- "$(printf '%s\n' "$text" | sed -n "s/^$with=//p")" 2>/dev/null)
  printf '%s\n' "${text%.}" | sed 's/^/ /'
}
announce() { echo "@process ${process#/proc/} ${20}"; }
read -r uptime rest </proc/uptime
echo "@now $(date +%s.%N) $uptime $(getconf CLK_TCK || echo 100)"
markers=$(printf '%s\n' "$@" | sed 's/=.*/=/') seen=
for line in $([ $# = 0 ] || grep -l -F -e "$markers" /proc/[0-9]*/cmdline 2>/dev/null); do
  process=${line%/cmdline}
  found=$(tr '\0' '\n' <"$line" | awk -v markers="$*" -v name="$name" '
    BEGIN { count = split(markers, marker, " ") }
    NR == 1 && $0 !~ /(^|\/)java$/ { exit }
    before == "--override" || /^-E./ { key = $0; sub(/^-E/, "", key); sub(/=.*/, "", key); keys = keys " " key }
    { for (i = 1; i <= count && !file; i++)
        if (before == marker[i]) file = $0
        else if ($0 == marker[i]) marked = 1
        else if (split(marker[i], part, "=") == 2 && index($0, part[1] "=") == 1)
          file = substr($0, length(part[1]) + 2) (part[2] ? part[2] : "/" name)
      before = $0 }
    END { if (marked || file) print "@keys" keys "\n" file "." }')
  [ "$found" ] && read -r stat <"$process/stat" || continue
  announce ${stat##*) }
  echo "${found%%
*}"
  file=${found#*
}; file=${file%.}
  [ -z "$path" ] && [ "$file" ] || continue
  case $file in /*) ;; *) file=$(try readlink "$process/cwd")/$file ;; esac
  # A container has its own paths.
  [ ! -e "$process/root$file" ] || [ "$process/root$file" -ef "$file" ] || file=$process/root$file
  seen=1; show "$file"
done 2>/dev/null
[ "$seen" ] || [ -z "$path$listed" ] || { echo "@named"; show "${path:-$listed}"; }
echo "@end"
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class FoundFile:
    """A file that may be a server's. `text` is None if it could not be read, and can contain secrets."""

    path: str
    text: str | None
    missing: bool = False
    changed: bool | None = None
    overridden: tuple[str, ...] = ()


def has_ssh(instance: Instance) -> bool:
    """Return whether the inventory says that the instance's files can be reached over SSH."""
    if instance.host.ssh.none:
        return False
    return not instance.service.runs_here if instance.service else instance.host.ssh != Ssh()


def find_files(pool: SshPool, instance: Instance, location: FileLocation, *, timeout_s: float) -> list[FoundFile]:
    """Return the file of each matching process on the instance's host. Raises the errors of SshPool.run."""
    service = instance.service
    markers = location.markers(instance)
    names = {location.name, *(marker.partition("=/")[2] for marker in markers if "=/" in marker)}
    listed = [path for path in (service.files if service else ()) if posixpath.basename(path) in names]
    sudo = "sudo" if service and service.sudo else ""
    paths = (location.path(instance) or "", "".join(listed[:1]))
    argv = ("sh", "-c", _SCRIPT, "sh", sudo, location.name, *paths, location.written_with, *markers)
    done = pool.run(instance.host, argv, timeout_s=timeout_s, max_output_bytes=_MAX_OUTPUT_BYTES)
    return parse_found_files(done.stdout_bytes.decode("utf-8", "surrogateescape"))


def parse_found_files(output: str) -> list[FoundFile]:
    """Parse the script's output. An incomplete one has no files."""
    now = re.search(r"^@now (\d+(?:\.\d+)?)\S* (\d+\.\d+) (\d+)$", output, re.MULTILINE)
    if now is None or not output.endswith("@end\n"):
        return []
    boot_s, ticks_per_s = float(now[1]) - float(now[2]), int(now[3])
    files: dict[str, FoundFile] = {}
    starts: list[float] = []
    for part in re.split(r"^(?=@process |@named$)", output, flags=re.MULTILINE)[1:]:
        lines = part.split("\n")
        tags = {tag: rest for tag, _, rest in (line.partition(" ") for line in lines if line.startswith("@"))}
        ticks = tags.get("@process", "").partition(" ")[2]
        own_start = [boot_s + int(ticks) / ticks_per_s] if ticks.isdigit() else []
        starts += own_start
        if "@file" not in tags:
            continue
        # A named file belongs to one of the processes, and the oldest one gives the cautious answer.
        start_s = min(starts if "@named" in tags else own_start, default=None)
        files[tags["@file"]] = FoundFile(
            path=tags["@file"],
            text="\n".join(line[1:] for line in lines if line.startswith(" ")) if "@changed" in tags else None,
            missing="@missing" in tags,
            changed=_is_changed(tags, start_s),
            overridden=tuple(tags.get("@keys", "").split()),
        )
    return list(files.values())


def _is_changed(tags: Mapping[str, str], start_s: float | None) -> bool | None:
    """Return None if a time is unknown, or if the last change was the server's own."""
    changed_s, other_s = (
        max(map(float, re.findall(r"\d+\.\d+", tags.get(tag, ""))), default=None) for tag in ("@changed", "@with")
    )
    if changed_s is None or start_s is None:
        return None
    if changed_s < start_s:
        return False
    return None if other_s is not None and abs(changed_s - other_s) < _SAME_MOMENT_S else True


def choose_file(support: SettingsSupport, files: Sequence[FoundFile], running: Running) -> FoundFile | None:
    """Return the file whose IDs, addresses and directories agree best with the running server's, or None for a tie."""
    if len(files) < 2:
        return next(iter(files), None)
    scores = [_agreement(support, file, running) for file in files]
    best = max(scores)
    return files[scores.index(best)] if best > 0 and scores.count(best) == 1 else None


def _agreement(support: SettingsSupport, file: FoundFile, running: Running) -> int:
    try:
        entries = parse_settings(support.file.format, file.text or "")
    except ValueError:
        return 0
    is_own = any_of(support.per_server)
    return sum(
        1 if support.canonical(key, value) == support.canonical(key, own) else -1
        for key, value in entries.items()
        if is_own(key) and key in running and (own := running[key].value) is not None
    )
