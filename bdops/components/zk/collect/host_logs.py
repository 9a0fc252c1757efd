"""How a host finds a server's own log, and the lines of it that `log_lines` knows: no other line leaves the host.

The log is where the process says that it is (`zookeeper.log.dir`, or `kafka.logs.dir` where Kafka's scripts start it),
else in `log_dir` of the inventory, in the usual /var/log/zookeeper (Debian, Ambari, Cloudera) or /var/log/kafka
(Confluent), or in systemd's journal.
"""

from __future__ import annotations

from collections.abc import Sequence

FUNCTIONS = r"""
export LC_ALL=C known="$2"
export stamp='[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9][ T][0-9][0-9]:[0-9][0-9]:[0-9][0-9]'
as=$1 logs=$3 unit=$4
try() { "$@" 2>/dev/null || { [ "$as" ] && sudo -n "$@" 2>/dev/null; }; }
# The last 20 lines with each of the known texts, of those after $1 (a time) and after the last start.
known_lines() {
  awk -v after="$1" '
    BEGIN { count = split(ENVIRON["known"], texts, "\n") }
    function drop() { for (i = 1; i <= count; i++) seen[i] = 0 }
    # What was thrown is in the line below.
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
# A quarter of an hour before the newest line, as the log has the time: a container's zone need not be the host's.
quarter_before_end() {
  newest=$(awk 'match($0, ENVIRON["stamp"]) { time = substr($0, RSTART, 10) " " substr($0, RSTART + 11, 8) }
    END { print time }')
  [ "$newest" ] && newest=$(date -u -d "$newest" +%s 2>/dev/null) &&
    date -u -d "@$((newest - 900))" '+%Y-%m-%d %H:%M:%S'
}
# Of the folders named after $1: the two newest logs that are ZooKeeper's. $1: `lately` for the last quarter of an hour
# alone, or nothing.
log_of() {
  [ "$known" ] || return 0
  lately=$1 after=; shift
  # What a process ended of is in its last lines: what it said at its start, weeks ago, was not it.
  [ "$lately" ] && lines=5000 || lines=200
  for place in "$@"; do
    names=$([ "$place" ] && try ls -t -- "$place" | grep -E '[.](log|out)$' | grep -v gc)
    own=$(printf '%s\n' "$names" | grep -i zoo | head -n 2)
    # Under another name it may be a broker's, or a DataNode's: those have clients of ZooKeeper, and no server.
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
"""`log_of lately|'' FOLDER...` in sh. The script's arguments: `sudo` or nothing, known texts, a folder, a unit."""


def said(lines: Sequence[str]) -> tuple[str, ...] | None:
    """The lines of the log in a host's answer; None where it found no log."""
    if not any(line.startswith("@log ") for line in lines):
        return None
    return tuple(line.removeprefix("@said ") for line in lines if line.startswith("@said "))
