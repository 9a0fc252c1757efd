"""Removes a server's old snapshots and transaction logs, over SSH.

By ZooKeeper's own rule (PurgeTxnLog.purgeOlderSnapshots): the newest snapshots stay, with every log that one of them
needs. Only whole snapshots count: a full disk leaves broken ones, and these are the newest.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace

from bdops.components.zk.snapshots.data_directories import VERSION, data_folders, script_argv
from bdops.components.zk.snapshots.server_files import WHOLE, DataFile
from bdops.core.model import Instance
from bdops.core.plan import INDEPENDENT, Step, Target
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.units import format_size, plural
from bdops.errors import OperationFailed
from bdops.plugin.driver import ActionContext
from bdops.transport.ssh.pool import SshPool

PURGE = "purge"
SCRIPT_S = 600.0
LISTING_BYTES = 1 << 25
AT_ONCE = 200

# Parameters: the folders of snapshots and of logs. `-L`: a file may have been moved to another disk, and linked.
_LIST = """\
[ -r "$1" ] && [ -r "$2" ] || { echo "there is no $1 or $2 that may be read" >&2; exit 1; }
echo "@myid $(cat "$1/../myid" 2>/dev/null)"
echo "@folder $1"; ls -lnL "$1" | grep ' snapshot[.]'
echo "@folder $2"; ls -lnL "$2" | grep ' log[.]'
exit 0
"""
# Parameters: how many are wanted, then snapshots, the newest first. A server that fails while it writes one still
# closes the file: so a sound gzip file may have half a snapshot.
_WHOLE = f"""\
left=$1; shift
for file; do
  end=$(case $file in
    (*.gz) gzip -dc "$file" 2>/dev/null || echo broken ;;
    (*) tail -c 5 "$file" ;;
  esac | tail -c 5 | od -An -tx1 | tr -d ' \\n')
  [ "$end" = {WHOLE} ] || continue
  echo "@whole $file"
  left=$((left - 1))
  [ "$left" -gt 0 ] || break
done
"""
_REMOVE = 'exec rm -f -- "$@"'


@dataclass(frozen=True, slots=True, kw_only=True)
class Purging:
    """What PURGE is told: the two folders `version-2`, and the zxid of the oldest snapshot that stays."""

    snapshots: str
    logs: str
    keep: int
    before_zxid: int = 0


def files_in(listing: str) -> list[DataFile]:
    """The snapshots and logs in the answer of the script that lists. Pure."""
    found, folder = [], ""
    for text in listing.splitlines():
        if text.startswith("@folder "):
            folder = text.removeprefix("@folder ")
        elif match := re.fullmatch(r"-(?:\S+\s+){4}(\d+) .* ((?:snapshot|log)\.([0-9a-f]+)(?:\.gz|\.snappy)?)", text):
            found.append(
                DataFile(path=f"{folder}/{match[2]}", zxid=int(match[3], 16), size_bytes=int(match[1]), end="")
            )
    return found


def not_needed(files: Collection[DataFile], oldest_zxid: int) -> list[DataFile]:
    """What no recovery from the snapshot of this zxid, or from a newer one, needs. Pure.

    The last log that begins at or before the snapshot has transactions after it too (FileTxnSnapLog.getSnapshotLogs).
    Snapshots come first: if the removal is cut off, none is left without its logs.
    """
    first_log = max((f.zxid for f in files if not f.is_snapshot and f.zxid <= oldest_zxid), default=0)
    old = (f for f in files if f.zxid < (oldest_zxid if f.is_snapshot else first_log))
    return sorted(old, key=lambda f: (not f.is_snapshot, f.zxid))


def amount(files: Sequence[DataFile]) -> str:
    """`4 snapshots and 5 logs, 1.2 GiB`."""
    snapshots = sum(f.is_snapshot for f in files)
    size = format_size(sum(f.size_bytes for f in files))
    return f"{plural(snapshots, 'snapshot')} and {plural(len(files) - snapshots, 'log')}, {size}"


@dataclass(frozen=True, slots=True)
class Purger:
    """One server's files. Its methods raise what the host raises, and OperationFailed."""

    pool: SshPool
    instance: Instance

    def target(self, keep: int) -> Target | str:
        """The step that removes what is not needed, or why there is none. Raises ConfigError for unknown folders."""
        folders = data_folders(self.pool, self.instance)
        args = Purging(snapshots=f"{folders.data}/{VERSION}", logs=f"{folders.log}/{VERSION}", keep=keep)
        files, whole = self._look(args)
        if len(whole) < keep:
            if any(f.name.endswith(".snappy") for f in files):
                raise OperationFailed(
                    "bdops cannot tell whether snapshots packed with snappy are whole",
                    where=self.instance.name,
                    hint="use zkCleanup.sh, but not after a full disk: it could then delete the last good snapshot",
                    code="ZK_PURGE_SNAPPY",
                )
            return f"it has {plural(len(whole), 'whole snapshot')}, and {keep} are to stay"
        oldest = whole[-1]
        if not (old := not_needed(files, oldest.zxid)):
            return f"it needs all it has: {amount(files)}"
        note = f"removes {amount(old)}; keeps {oldest.name}, the newer ones, and their logs"
        if broken := sum(f.is_snapshot and f.zxid > oldest.zxid and f not in whole for f in files):
            note += f"; {broken} of those not whole, and not counted"
        name = self.instance.name
        told = as_json(replace(args, before_zxid=oldest.zxid)) | {INDEPENDENT: name}
        return Target(name=name, acts=(PURGE,), note=note, args=told)

    def perform(self, step: Step, context: ActionContext) -> None:
        """Looks again: it removes no more than was planned, and nothing that is needed by now."""
        old = self.obsolete_files(step_arguments(step, Purging))
        for start in range(0, len(old), AT_ONCE):
            context.pause_if_due()
            self._run(_REMOVE, [f.path for f in old[start : start + AT_ONCE]])
        context.say(f"removed {amount(old)}")

    def obsolete_files(self, args: Purging) -> list[DataFile]:
        """Return the files that the planned purge would delete now."""
        files, whole = self._look(args)
        if len(whole) < args.keep:
            raise OperationFailed(
                f"nothing was removed: only {len(whole)} of {args.keep} whole snapshots are left",
                where=self.instance.name,
                code="ZK_PURGE_FAILED",
            )
        return not_needed(files, min(args.before_zxid, whole[-1].zxid))

    def _look(self, args: Purging) -> tuple[list[DataFile], list[DataFile]]:
        """All files, and the newest whole snapshots, as many as are to stay, the newest first."""
        listing = self._run(_LIST, (args.snapshots, args.logs))
        myid = re.search(r"^@myid (\d+)", listing, re.MULTILINE)
        if myid and self.instance.settings.myid not in (None, int(myid[1])):
            raise OperationFailed(
                f"{args.snapshots} is of server {myid[1]}, and this is server {self.instance.settings.myid}",
                where=self.instance.name,
                hint="does it run in a container? Its folders then have other names on the host",
                code="ZK_PURGE_FAILED",
            )
        files = files_in(listing)
        snapshots = sorted((f for f in files if f.is_snapshot and f.size_bytes), key=lambda f: -f.zxid)
        whole: list[DataFile] = []
        for start in range(0, len(snapshots), AT_ONCE):
            some = snapshots[start : start + AT_ONCE]
            said = self._run(_WHOLE, [str(args.keep - len(whole)), *(f.path for f in some)]).splitlines()
            whole += [f for f in some if f"@whole {f.path}" in said]
            if len(whole) >= args.keep:
                break
        return files, whole

    def _run(self, script: str, words: Sequence[str]) -> str:
        argv = script_argv(self.instance, script, words)
        done = self.pool.run(self.instance.host, argv, timeout_s=SCRIPT_S, max_output_bytes=LISTING_BYTES)
        if done.exit_status != 0 or done.truncated:
            raise OperationFailed(
                f"could not read or remove its files: {done.stderr.strip()[:300] or 'there are too many'}",
                where=self.instance.name,
                hint="may the user that logs in read and write there? `sudo: true` of its service",
                code="ZK_PURGE_FAILED",
            )
        return done.stdout
