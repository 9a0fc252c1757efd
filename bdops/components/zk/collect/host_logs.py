"""Shell functions that find a server's log on its host and filter it. Only known lines leave the host.

The log is where the process says it is (`zookeeper.log.dir`, or `kafka.logs.dir` with Kafka's scripts). Otherwise it is
in the inventory's `log_dir`, in /var/log/zookeeper or /var/log/kafka, or in systemd's journal.
"""

from __future__ import annotations

from collections.abc import Sequence

FUNCTIONS = r"""
export LC_ALL=C known="$2"
export stamp='[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9][ T][0-9][0-9]:[0-9][0-9]:[0-9][0-9]'
as=$1 logs=$3 unit=$4
try() { "$@" 2>/dev/null || { [ "$as" ] && sudo -n "$@" 2>/dev/null; }; }
# Prints the last 20 lines with each known text, since the time $1 and since the last start.
known_lines() {
  awk -v after="$1" '
    BEGIN { count = split(ENVIRON["known"], texts, "\n") }
    function drop() { for (i = 1; i <= count; i++) seen[i] = 0 }
    # The exception is on the next line.
    last { if (/^[a-z][A-Za-z0-9_.]*[.][A-Za-z]*(Exception|Error)/) kept[last] = kept[last] " " substr($0, 1, 300)
      last = 0 }
    match($0, ENVIRON["stamp"]) {
      time = substr($0, RSTART, 10) " " substr($0, RSTART + 11, 8) }
    index($0, "Reading configuration from") { drop() }
    after && time < after { next }
    { for (i = 1; i <= count; i++) if (index($0, texts[i])) {
        last = i ":" (seen[i]++ % 20); kept[last] = substr($0, 1, 600); break } }
    END { for (i = 1; i <= count; i++)
        for (n = (seen[i] > 20 ? seen[i] - 20 : 0); n < seen[i]; n++) print "@said " kept[i ":" (n % 20)] }'
}
# Prints the time 15 minutes before the newest line. A container's time zone may differ from the host's.
quarter_before_end() {
  newest=$(awk 'match($0, ENVIRON["stamp"]) { time = substr($0, RSTART, 10) " " substr($0, RSTART + 11, 8) }
    END { print time }')
  [ "$newest" ] && newest=$(date -u -d "$newest" +%s 2>/dev/null) &&
    date -u -d "@$((newest - 900))" '+%Y-%m-%d %H:%M:%S'
}
# Filters the two newest ZooKeeper logs in the directories after $1. If $1 is `lately`, only the last 15 minutes count.
log_of() {
  [ "$known" ] || return 0
  lately=$1 after=; shift
  # The cause of an exit is in the last lines, and not in the startup messages of weeks ago.
  [ "$lately" ] && lines=5000 || lines=200
  for place in "$@"; do
    names=$([ "$place" ] && try ls -t -- "$place" | grep -E '[.](log|out)$' | grep -v gc)
    own=$(printf '%s\n' "$names" | grep -i zoo | head -n 2)
    # A log with another name may belong to a broker or a DataNode, which contains only a ZooKeeper client.
    for name in $([ "$own" ] || printf '%s\n' "$names" | head -n 3); do
      try tail -n 5000 -- "$place/$name" | grep -qE 'QuorumPeer|ZooKeeperServer' && own=$name && break
    done
    for name in $own; do
      [ -r "$place/$name" ] || [ "$as" ] || continue
      echo "@log $place/$name"
      if [ "$lately" ]; then
        [ "$(try find -L "$place/$name" -mmin -15)" ] || continue
        after=$(try tail -n "$lines" -- "$place/$name" | quarter_before_end) || continue
      fi
      try tail -n "$lines" -- "$place/$name" | known_lines "$after"
    done
    [ "$own" ] && return
  done
  [ "$unit" ] || return
  since=${lately:+--since=-15min}
  text=$(${as:+sudo -n} journalctl -q --no-pager -o cat -n "$lines" $since -u "$unit" 2>/dev/null) &&
    [ "$text" ] && echo "@log journal" && printf '%s\n' "$text" | known_lines ''
}
"""
"""Defines `log_of lately|'' DIRECTORY...`. The script's arguments: `sudo` or "", known texts, a directory, a unit."""


def parse_log_lines(lines: Sequence[str]) -> tuple[str, ...] | None:
    """Return the log lines in the script's output, or None if it found no log."""
    if not any(line.startswith("@log ") for line in lines):
        return None
    return tuple(line.removeprefix("@said ") for line in lines if line.startswith("@said "))
