"""The commands that replace a configuration file on its host, and put the old one back.

They are stored in the plan. They hold checksums and the new values, and nothing else of the file.
"""

from __future__ import annotations

import hashlib
from collections.abc import Sequence
from dataclasses import dataclass

from bdops.core.model import Instance
from bdops.server_settings.editing import Edit, apply_edits
from bdops.transport.services.managers import with_sudo
from bdops.transport.ssh.pool import SshPool

# Arguments: the file, and the checksums of its old and new text. Each script does nothing if its work is done.
_START = """\
sum() { sha256sum <"$1" | cut -d ' ' -f 1; }
fail() { echo "$1" >&2; exit 1; }
file=$(readlink -f -- "$1") && now=$(sum "$file") || exit
old=$2 new=$3 copy=$file.bdops-$(printf %.12s "$2"); shift 3
"""
# Further arguments, for each edit: the offsets of the bytes to replace, and the text.
_WRITE = f"""{_START}\
[ "$now" != "$new" ] || exit 0
[ "$now" = "$old" ] || fail "$file was changed after the plan was made"
next=$copy.new at=0
trap 'rm -f -- "$next"' EXIT
cp -a -- "$file" "$next" || exit
[ "$(stat -c %u:%g:%a -- "$next")" = "$(stat -c %u:%g:%a -- "$file")" ] || fail "$file would lose its owner or mode"
mode=$(stat -c %a -- "$next") && chmod u+w -- "$next" || exit
{{
  while [ $# -gt 0 ]; do tail -c +$((at + 1)) -- "$file" | head -c $(($1 - at)); printf %s "$3"; at=$2; shift 3; done
  tail -c +$((at + 1)) -- "$file"
}} >"$next"
[ "$(sum "$next")" = "$new" ] || fail "the new $file could not be written completely"
chmod "$mode" -- "$next" && rm -f -- "$copy" && cp -a -- "$file" "$copy" || exit
sync "$next" "$copy" 2>/dev/null || sync
mv -f -- "$next" "$file"
"""
_RESTORE = f"""{_START}\
[ "$now" != "$old" ] || exit 0
# Without a copy the file was never replaced, so another text is somebody else's.
[ "$now" = "$new" ] || [ -e "$copy" ] || exit 0
[ "$now" = "$new" ] || fail "$file was changed after the rollout; its old text is in $copy"
[ "$(sum "$copy")" = "$old" ] || fail "$copy is missing or was changed"
mv -f -- "$copy" "$file"
"""
_INSPECT = f"""{_START}\
[ -w "${{file%/*}}/" ] || exit
[ "$(id -u)" = 0 ] || {{ [ -O "$file" ] && id -G | grep -qw "$(stat -c %g -- "$file")"; }} || exit
echo "@sums $now $(sum "$copy" 2>/dev/null)"
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class FileChange:
    """A file on a host, with the SHA-256 of its text before and after. This is part of stored plans."""

    path: str
    old_sum: str
    new_sum: str
    sudo: bool = False

    def command(self, script: str, *more: str) -> tuple[str, ...]:
        argv = ("sh", "-c", script, "sh", self.path, self.old_sum, self.new_sum, *more)
        return with_sudo(argv) if self.sudo else argv


@dataclass(frozen=True, slots=True)
class FileSums:
    """The checksums of a file, and of the copy of its old text if there is one."""

    current: str
    copy: str | None = None


def _encoded(text: str) -> bytes:
    return text.encode("utf-8", "surrogateescape")


def file_change(path: str, text: str, edits: Sequence[Edit]) -> FileChange:
    old, new = (hashlib.sha256(_encoded(each)).hexdigest() for each in (text, apply_edits(text, edits)))
    return FileChange(path=path, old_sum=old, new_sum=new)


def write_command(change: FileChange, text: str, edits: Sequence[Edit]) -> tuple[str, ...]:
    """Return the command that keeps a copy of the file, whose content is `text`, and replaces it atomically."""

    def offset(position: int) -> str:
        return str(len(_encoded(text[:position])))

    return change.command(
        _WRITE, *(word for edit in edits for word in (offset(edit.start), offset(edit.end), edit.text))
    )


def restore_command(change: FileChange) -> tuple[str, ...]:
    """Return the command that moves the copy back."""
    return change.command(_RESTORE)


def inspect_file(pool: SshPool, instance: Instance, change: FileChange, *, timeout_s: float) -> FileSums | None:
    """Return the file's checksums, or None if the commands could not replace it. Raises the errors of SshPool.run."""
    tag, *sums = pool.run(instance.host, change.command(_INSPECT), timeout_s=timeout_s).last_line.split() or [""]
    return FileSums(*sums) if tag == "@sums" and sums else None
