"""Removes a server's old snapshots and transaction logs over SSH.

As in PurgeTxnLog.purgeOlderSnapshots, the newest snapshots stay, with every log that they need. Only complete snapshots
count, because after a full disk the newest ones are truncated.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace

from bdops.components.zk.snapshots.data_directories import VERSION, find_directories, script_argv
from bdops.components.zk.snapshots.server_files import COMPLETE_SUFFIX, DataFile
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

# Parameters: the snapshot and log directories. `-L` follows links to files that were moved to another disk.
_LIST = """\
[ -r "$1" ] && [ -r "$2" ] || { echo "there is no $1 or $2 that may be read" >&2; exit 1; }
echo "@myid $(cat "$1/../myid" 2>/dev/null)"
echo "@folder $1"; ls -lnL "$1" | grep ' snapshot[.]'
echo "@folder $2"; ls -lnL "$2" | grep ' log[.]'
exit 0
"""
# Parameters: the number wanted, then the snapshots, newest first. A server that fails while writing still closes the
# file, so a valid gzip file may hold half a snapshot.
_FIND_COMPLETE = f"""\
left=$1; shift
for file; do
  end=$(case $file in
    (*.gz) gzip -dc "$file" 2>/dev/null || echo broken ;;
    (*) tail -c 5 "$file" ;;
  esac | tail -c 5 | od -An -tx1 | tr -d ' \\n')
  [ "$end" = {COMPLETE_SUFFIX} ] || continue
  echo "@whole $file"
  left=$((left - 1))
  [ "$left" -gt 0 ] || break
done
"""
_REMOVE = 'exec rm -f -- "$@"'


@dataclass(frozen=True, slots=True, kw_only=True)
class PurgeArgs:
    """The arguments of PURGE: the two `version-2` directories, and the zxid of the oldest snapshot that stays."""

    snapshots: str
    logs: str
    keep: int
    before_zxid: int = 0


def parse_listing(listing: str) -> list[DataFile]:
    """Parse the snapshots and logs in the output of _LIST."""
    files, directory = [], ""
    for text in listing.splitlines():
        if text.startswith("@folder "):
            directory = text.removeprefix("@folder ")
        elif match := re.fullmatch(r"-(?:\S+\s+){4}(\d+) .* ((?:snapshot|log)\.([0-9a-f]+)(?:\.gz|\.snappy)?)", text):
            files.append(
                DataFile(path=f"{directory}/{match[2]}", zxid=int(match[3], 16), size_bytes=int(match[1]), end="")
            )
    return files


def unneeded_files(files: Collection[DataFile], oldest_zxid: int) -> list[DataFile]:
    """Return the files that no recovery from this snapshot or a newer one needs.

    The last log that begins at or before the snapshot also has later transactions (FileTxnSnapLog.getSnapshotLogs).
    Snapshots are listed first, so that an interrupted removal leaves none without its logs.
    """
    first_log = max((f.zxid for f in files if not f.is_snapshot and f.zxid <= oldest_zxid), default=0)
    old = (f for f in files if f.zxid < (oldest_zxid if f.is_snapshot else first_log))
    return sorted(old, key=lambda f: (not f.is_snapshot, f.zxid))


def describe_files(files: Sequence[DataFile]) -> str:
    """`4 snapshots and 5 logs, 1.2 GiB`."""
    snapshots = sum(f.is_snapshot for f in files)
    size = format_size(sum(f.size_bytes for f in files))
    return f"{plural(snapshots, 'snapshot')} and {plural(len(files) - snapshots, 'log')}, {size}"


@dataclass(frozen=True, slots=True)
class Purger:
    """Plans and runs the purge of one server."""

    pool: SshPool
    instance: Instance

    def target(self, keep: int) -> Target | str:
        """Return the purge step, or the reason why none is needed. Raises ConfigError for unknown directories."""
        directories = find_directories(self.pool, self.instance)
        args = PurgeArgs(snapshots=f"{directories.data}/{VERSION}", logs=f"{directories.log}/{VERSION}", keep=keep)
        files, complete = self._list_files(args)
        if len(complete) < keep:
            if any(f.name.endswith(".snappy") for f in files):
                raise OperationFailed(
                    "bdops cannot verify that snappy-compressed snapshots are complete",
                    where=self.instance.name,
                    hint="Use zkCleanup.sh, but not after a full disk: it could then delete the last good snapshot.",
                    code="ZK_PURGE_SNAPPY",
                )
            return f"it has {plural(len(complete), 'complete snapshot')}, and {keep} must stay"
        oldest = complete[-1]
        if not (old := unneeded_files(files, oldest.zxid)):
            return f"all its files are needed: {describe_files(files)}"
        note = f"removes {describe_files(old)}; keeps {oldest.name}, the newer ones, and their logs"
        if broken := sum(f.is_snapshot and f.zxid > oldest.zxid and f not in complete for f in files):
            note += f"; {broken} of those are incomplete and do not count"
        name = self.instance.name
        step_args = as_json(replace(args, before_zxid=oldest.zxid)) | {INDEPENDENT: name}
        return Target(name=name, acts=(PURGE,), note=note, args=step_args)

    def perform(self, step: Step, context: ActionContext) -> None:
        """List the files again, and remove no more than was planned and nothing that is needed now."""
        old = self.obsolete_files(step_arguments(step, PurgeArgs))
        for start in range(0, len(old), AT_ONCE):
            context.pause_if_due()
            self._run(_REMOVE, [f.path for f in old[start : start + AT_ONCE]])
        context.say(f"removed {describe_files(old)}")

    def obsolete_files(self, args: PurgeArgs) -> list[DataFile]:
        """Return the files that the planned purge would delete now."""
        files, complete = self._list_files(args)
        if len(complete) < args.keep:
            raise OperationFailed(
                f"nothing was removed: only {len(complete)} of {args.keep} complete snapshots are left",
                where=self.instance.name,
                code="ZK_PURGE_FAILED",
            )
        return unneeded_files(files, min(args.before_zxid, complete[-1].zxid))

    def _list_files(self, args: PurgeArgs) -> tuple[list[DataFile], list[DataFile]]:
        """Return all files, and up to `keep` complete snapshots, newest first."""
        listing = self._run(_LIST, (args.snapshots, args.logs))
        myid = re.search(r"^@myid (\d+)", listing, re.MULTILINE)
        if myid and self.instance.settings.myid not in (None, int(myid[1])):
            raise OperationFailed(
                f"{args.snapshots} belongs to server {myid[1]}, and this is server {self.instance.settings.myid}",
                where=self.instance.name,
                hint="If the server runs in a container, its directories have other paths on the host.",
                code="ZK_PURGE_FAILED",
            )
        files = parse_listing(listing)
        snapshots = sorted((f for f in files if f.is_snapshot and f.size_bytes), key=lambda f: -f.zxid)
        complete: list[DataFile] = []
        for start in range(0, len(snapshots), AT_ONCE):
            some = snapshots[start : start + AT_ONCE]
            output = self._run(_FIND_COMPLETE, [str(args.keep - len(complete)), *(f.path for f in some)]).splitlines()
            complete += [f for f in some if f"@whole {f.path}" in output]
            if len(complete) >= args.keep:
                break
        return files, complete

    def _run(self, script: str, words: Sequence[str]) -> str:
        argv = script_argv(self.instance, script, words)
        done = self.pool.run(self.instance.host, argv, timeout_s=SCRIPT_S, max_output_bytes=LISTING_BYTES)
        if done.exit_status != 0 or done.truncated:
            raise OperationFailed(
                f"could not read or remove its files: {done.stderr.strip()[:300] or 'there are too many'}",
                where=self.instance.name,
                hint="Give the SSH user access to these files, or set `sudo: true` for the service.",
                code="ZK_PURGE_FAILED",
            )
        return done.stdout
