"""The POSIX sh scripts that start, read, signal and forget detached commands. Paths and argv are passed as arguments.

Each command has a directory with these entries:

- `started/`: created by the one runner that may run the command. mkdir is atomic, so a second runner sees it is late.
- `pid`: a dangling symlink to `PID:START_TICKS:BOOT_ID` of the runner, which is the session leader.
- `output.N`: the output from byte N. Only the last two or three pieces of 64 KiB are kept.
- `exit`, `status`: dangling symlinks to the exit status, before and after the output is complete.

Symlinks are used because they are created atomically and need no free block on a full disk.
"""

from __future__ import annotations

PIECE_BYTES = 65536

# Arguments: the command's directory, then its argv. Stdout goes to the caller until the command has started.
RUNNER = f"""\
act=$1; shift
mkdir "$act/started" 2>/dev/null || {{ [ -d "$act/started" ] && echo adopted; exit 0; }}
stat=$(cat "/proc/$$/stat" 2>/dev/null) || stat=
ticks=$(set -- ${{stat##*) }}; echo "${{20-}}")
boot=$(cat /proc/sys/kernel/random/boot_id 2>/dev/null) || boot=
ln -s "$$:$ticks:$boot" "$act/pid" || {{ rmdir "$act/started"; echo "failed: cannot write in $act"; exit 0; }}
echo started
exec >/dev/null 2>&1
publish() {{ [ ! -h "$act/exit" ] || mv -f "$act/exit" "$act/status"; }}
keep() {{
  start=0 previous= piece=$act/output.0
  while said=$(LC_ALL=C dd bs=32768 count=1 2>&1 >>"$piece"); do
    case $said in 0+0*) return ;; esac
    size=$(wc -c <"$piece") || return
    if [ "$size" -ge {PIECE_BYTES} ]; then
      [ -z "$previous" ] || rm -f "$previous"
      previous=$piece start=$((start + size)); piece=$act/output.$start
    fi
  done
}}
{{
  {{
    # Without exec, a function (`keep`) or builtin (`exit`) would shadow the program of that name.
    (exec "$@") 2>&1
    ln -s "$?" "$act/exit"
    exec >/dev/null
    # A child may keep the output open forever. After a second, the command's own output has been read.
    sleep 1; publish
  }} | {{ keep; publish; exec cat >/dev/null; }}
}} </dev/null
"""

# Arguments: RUNNER, the work directory, the command's ID, then its argv.
START = """\
runner=$1 work=$2 act=$2/acts/$3; shift 3
command -v setsid >/dev/null || { echo "failed: there is no setsid (util-linux) on the host"; exit 0; }
make() (
  umask 077
  [ -d "$work" ] || mkdir -p "$work" || exit
  for folder in "$work" "$work/acts" "$act"; do
    [ -d "$folder" ] || mkdir "$folder" || [ -d "$folder" ] || exit
    { [ -O "$folder" ] && [ ! -h "$folder" ]; } || { echo "foreign $folder"; exit 0; }
  done
)
tries=0
# A concurrent FORGET of the last command removes the parent directories.
until said=$(make 2>&1); do
  tries=$((tries + 1))
  [ "$tries" -lt 5 ] || { echo "failed: ${said:-cannot make $act}"; exit 0; }
done
case $said in foreign*) echo "$said"; exit 0 ;; esac
if setsid -f true 2>/dev/null; then
  said=$(setsid -f sh -c "$runner" bdops-act "$act" "$@" </dev/null 2>&1)
else
  # busybox's setsid. A background job ignores SIGINT, and so do its children.
  said=$(setsid sh -c "$runner" bdops-act "$act" "$@" </dev/null 2>&1 &)
fi
echo "${said:-failed: the runner said nothing}"
"""

# Arguments: the work directory, the command's ID, and the output offset to read from.
READ = """\
work=$1 act=$1/acts/$2 from=$3
alive() { # PID TICKS BOOT: whether that process is alive
  [ "$3" = "$boot_now" ] || return 1
  ticks=$2 stat=$(cat "/proc/$1/stat" 2>/dev/null) || return 1
  set -- ${stat##*) }
  case $1 in Z | X | x) return 1 ;; esac
  [ "${20-}" = "$ticks" ]
}
left_behind() { # PID TICKS BOOT: whether any process remains in that PID's session
  [ "$3" = "$boot_now" ] || return 1
  leader=$1 ticks=$2
  if stat=$(cat "/proc/$1/stat" 2>/dev/null); then
    # The PID was reused, which cannot happen while the session exists.
    set -- ${stat##*) }
    [ "${20-}" = "$ticks" ] || return 1
  fi
  cat /proc/[0-9]*/stat 2>/dev/null | {
    while read -r stat; do
      set -- ${stat##*) }
      case ${1-}${4-} in [!ZXx]"$leader") exit 0 ;; esac
    done
    exit 1
  }
}
for folder in "$work" "$work/acts" "$act"; do
  [ -e "$folder" ] || [ -h "$folder" ] || { echo "@act absent 0"; exit 0; }
  { [ -O "$folder" ] && [ ! -h "$folder" ] && [ -x "$folder" ]; } || { echo "foreign $folder"; exit 0; }
done
boot_now=$(cat /proc/sys/kernel/random/boot_id 2>/dev/null)
id=$(readlink "$act/pid"); pid=${id%%:*} boot=${id##*:}; ticks=${id#*:}; ticks=${ticks%:*}
state=lost started=0
[ ! -d "$act/started" ] || started=1
# Check liveness first: a command that exits between the two checks has written its status.
if [ "$pid" ] && { alive "$pid" "$ticks" "$boot" || left_behind "$pid" "$ticks" "$boot"; }; then state=running; fi
status=$(readlink "$act/status") || { ! alive "$pid" "$ticks" "$boot" && status=$(readlink "$act/exit"); } || status=
[ -z "$status" ] || state=ended
echo "@act $state $started $status"
for piece in "$act"/output.*; do
  first=${piece##*.}
  size=$(wc -c <"$piece" 2>/dev/null) || continue
  [ "$((first + size))" -gt "$from" ] || continue
  skipped=0
  [ "$from" -le "$first" ] || skipped=$((from - first))
  echo "@output $((first + skipped)) $((size - skipped))"
  tail -c "+$((skipped + 1))" "$piece" | head -c "$((size - skipped))"
  echo
done
"""

# Arguments: the work directory, the command's ID, and the signal to send to its whole session.
SIGNAL = """\
work=$1 act=$1/acts/$2
[ ! -h "$act" ] || { echo "foreign $act"; exit 0; }
boot_now=$(cat /proc/sys/kernel/random/boot_id 2>/dev/null)
id=$(readlink "$act/pid") || exit 0
pid=${id%%:*} boot=${id##*:}; ticks=${id#*:}; ticks=${ticks%:*}
[ "$boot" = "$boot_now" ] || exit 0
if stat=$(cat "/proc/$pid/stat" 2>/dev/null); then
  # The PID was reused, which cannot happen while the session exists.
  set -- "$3" ${stat##*) }
  [ "${21-}" = "$ticks" ] || exit 0
else
  set -- "$3"
fi
kill -s "$1" -- "-$pid" 2>/dev/null
exit 0
"""

# Arguments: the work directory and the command's ID. The caller has checked that it is not running.
FORGET = """\
work=$1 act=$1/acts/$2
[ ! -h "$act" ] || { echo "foreign $act"; exit 0; }
# The first attempt fails if a leftover process is still writing there.
rm -rf "$act" 2>/dev/null || rm -rf "$act" || exit
rmdir "$work/acts" 2>/dev/null && rmdir "$work" 2>/dev/null
exit 0
"""
