"""The lease, which allows one job at a time per cluster, across all users and machines.

The lease is the file `{work_dir}/{cluster}.lease` on the first five hosts by name. A job holds it if it has a majority
of them. Each host measures the expiry with its own clock. The lease of a dead job expires and can then be taken over.
The same job may retake its lease immediately, because its lock shows that the previous process is dead.

Without SSH access, as on managed services, a job takes the lease on the job markers of its systems instead. Every job
also posts there, so that both kinds see each other.

The lease also carries the job's planned work, which `bdops.jobs.published_work` reads for `check`.
"""

from __future__ import annotations

import math
import re
import threading
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, replace

from bdops.checks.planned_work import PlannedWork
from bdops.core.model import Host
from bdops.core.quorum import majority
from bdops.core.units import format_duration, plural
from bdops.errors import BdopsError, ExitCode, OperationFailed, StateUnknown, Unreachable
from bdops.plugin.job_marker import JobMarker, LeaseOwner
from bdops.transport.ssh.pool import SshPool

TTL_S = 60
RENEW_EVERY_S = 15.0
VALID_FOR_S = 0.8 * TTL_S
VALID_ON_MARKERS_S = 36.0
"""A job marker expires after 45 s at the earliest."""
MAX_HOSTS = 5
CALL_TIMEOUT_S = 10.0

# Arguments: $1 directory, $2 file name, $3 operation, $4 token, $5 TTL in seconds, $6 the file's JSON lines.
# The directory lock makes each call atomic. `ln` never replaces a file, so the lease is not granted twice even if the
# directory is removed and recreated during a call. The file has three lines: expiry, token, owner. A fourth repeats
# the owner with its work, which earlier releases cannot parse and do not read.
_SCRIPT = """\
set -u
umask 077
mkdir -p "$1" && cd "$1" || exit 9
exec 9<. || exit 9
flock -w 5 9 || { echo "busy"; exit 0; }
now=$(date +%s)
end=0 token= owner=
if [ -e "$2" ]; then
  [ -r "$2" ] || { echo "foreign $(ls -ld "$2")"; exit 0; }
  { read -r end; read -r token; read -r owner; } <"$2"
fi
case $3 in
take|keep)
  if [ "$token" ] && [ "$token" != "$4" ] && [ "$end" -gt "$now" ]; then
    echo "held $((end - now)) $owner"; exit 0
  fi
  # A late renewal must not recreate a lease that was released.
  if [ "$3" = keep ] && [ "$token" != "$4" ]; then echo "free"; rmdir "$1" 2>/dev/null; exit 0; fi
  printf '%s\\n%s\\n%s\\n' "$((now + $5))" "$4" "$6" >"$2.$4" || exit 9
  if [ "$token" ]; then mv -f "$2.$4" "$2" || exit 9
  else
    ln "$2.$4" "$2" || { rm -f "$2.$4"; echo "busy"; exit 0; }
    rm -f "$2.$4"
  fi
  echo "taken" ;;
drop)
  if [ "$token" = "$4" ]; then rm -f "$2"; fi
  cd / && rmdir "$1" 2>/dev/null
  echo "dropped" ;;
show)
  if [ "$token" ]; then echo "held $((end - now)) $owner"; else echo "free"; fi
  rmdir "$1" 2>/dev/null ;;
esac
exit 0
"""


def lease_hosts(hosts: Sequence[Host]) -> list[Host]:
    """Return the hosts that store the lease: the first by name among those with SSH."""
    return sorted((h for h in hosts if not h.ssh.none), key=lambda h: h.name)[:MAX_HOSTS]


def lease_file(cluster: str) -> str:
    """Return the name of a cluster's lease in a host's `work_dir`."""
    return re.sub(r"[^A-Za-z0-9._-]", "_", cluster) + ".lease"


class LeaseHeld(BdopsError):
    """Another job holds the cluster's lease."""

    exit_code = ExitCode.LEASE_HELD
    default_code = "LEASE_HELD"


class LeaseLost(OperationFailed):
    """The lease was not renewed in time, or another job took it. The job must stop."""

    default_code = "LEASE_LOST"


@dataclass(frozen=True, slots=True, kw_only=True)
class Held:
    """A lease as one host reports it. `left_s` is negative once it has expired."""

    host: str
    owner: LeaseOwner
    left_s: int


class Lease:
    """One job's lease on one cluster. The job's ID is the token.

    The job markers grant the lease if a majority of the job's `systems` have one that accepts it. With `alone`, the job
    proceeds if the lease is unavailable, but not if another job holds it.
    """

    def __init__(
        self,
        pool: SshPool,
        cluster: str,
        hosts: Sequence[Host],
        owner: LeaseOwner,
        markers: Sequence[JobMarker] = (),
        *,
        systems: int = 0,
        alone: bool = False,
    ) -> None:
        self.cluster = cluster
        self.owner = owner
        self._markers = markers
        self._systems = systems
        self._alone = alone
        self._has_hosts: bool | None = None
        self._taking = threading.RLock()
        self._pool = pool
        self._hosts = lease_hosts(hosts) or list(hosts[:1])  # Its error explains that SSH is disabled.
        self._good_until = 0.0
        self._lost: BdopsError | None = None
        self._stop = threading.Event()
        self._thread: threading.Thread | None = None
        self._work: dict[str, PlannedWork | None] = {}
        self._published: frozenset[str] = frozenset()

    def take(self) -> None:
        """Take the lease on a majority of the hosts, and renew it until `drop`.

        Raises LeaseHeld, or StateUnknown if too few hosts respond to know whether another job holds it.
        """
        try:
            self._take()
        except BdopsError:
            self._give_up()
            raise
        self._thread = threading.Thread(target=self._renew, name="lease", daemon=True)
        self._thread.start()

    def check(self) -> None:
        """Raise LeaseLost unless the lease is held now. Call this just before each action."""
        if self._lost is None and time.monotonic() >= self._good_until:
            # This process may have been stopped for a while, and the renewal with it.
            try:
                self._take()
            except BdopsError as e:
                self._lost = e
        if self._lost is not None:
            raise LeaseLost(f"the cluster's lease is lost: {self._lost.message}", where=self._lost.where)

    def set_work(self, job: str, work: PlannedWork | None) -> None:
        """Replace the work of this job or of a child job. The next renewal publishes it."""
        self._work[job] = work

    def publish(self) -> None:
        """Renew the lease now if the work has grown, so that no check sees its effect first. This never raises."""
        if self._has_news():
            with self._taking:
                # The steps of a wave arrive together, and one renewal serves them all.
                if self._has_news() and not self._stop.is_set():
                    self._try_renewal()

    def _has_news(self) -> bool:
        return any(work and not work.names <= self._published for work in list(self._work.values()))

    def drop(self) -> None:
        """Release the lease on every host, with one retry. On unreachable hosts it expires within a minute."""
        self._stop.set()
        if self._thread:
            # Wait for a renewal in progress, which may take one host call and several marker calls.
            self._thread.join(timeout=3 * CALL_TIMEOUT_S)
        self._give_up()

    def _give_up(self) -> None:
        for marker in self._markers:
            with suppress(BdopsError):
                marker.clear()
        if self._has_hosts is False:
            return
        results = self._call_all("drop")
        if any(isinstance(a, BdopsError) for a in results):
            self._call_all("drop")

    def _renew(self) -> None:
        while not self._stop.wait(RENEW_EVERY_S):
            self._try_renewal()

    def _try_renewal(self) -> None:
        try:
            if not isinstance(self._lost, LeaseHeld):
                self._take()
        except LeaseHeld as e:
            self._lost = e
        except BdopsError:
            return  # `check` fails once renewals have failed for too long.

    def _take(self) -> None:
        """Take the lease on the hosts or the markers. Its validity counts from before the first call."""
        with self._taking:
            started_at = time.monotonic()
            self.owner = replace(self.owner, work=tuple(filter(None, list(self._work.values()))))
            unknown = self._take_on_hosts() if self._has_hosts is not False else None
            if self._has_hosts and unknown is None:
                self._good_until = started_at + VALID_FOR_S
            errors = self._post()
            self._published = frozenset(name for work in self.owner.work for name in work.names)
            if self._has_hosts and unknown is None:
                return
            if self._systems and len(self._markers) - len(errors) >= majority(self._systems):
                self._good_until = started_at + VALID_ON_MARKERS_S
            elif self._alone:
                self._good_until = math.inf
            else:
                raise _unavailable(unknown, errors)
            if self._has_hosts is None:
                self._has_hosts = False

    def _take_on_hosts(self) -> StateUnknown | None:
        """Return None if a majority granted the lease, or else the error. Raises LeaseHeld."""
        results = self._call_all("keep" if self._has_hosts else "take")
        taken = [a for a in results if a == "taken"]
        needed = majority(len(self._hosts))
        if len(taken) >= needed:
            self._has_hosts = True
            return None
        held = [a for a in results if isinstance(a, Held)]
        if held:
            raise _held_on_hosts(self.cluster, held)
        errors = [a for a in results if isinstance(a, BdopsError)]
        return StateUnknown(
            f"the lease needs {needed} of {plural(len(self._hosts), 'host')}, and {len(taken)} granted it"
            + (f": {errors[0].message}" if errors else ""),
            where=", ".join(e.where for e in errors if e.where) or None,
            code="LEASE_UNKNOWN",
        )

    def _post(self) -> list[BdopsError]:
        """Post to all markers and return their errors. Raises LeaseHeld."""
        errors = []
        for marker in self._markers:
            try:
                other = marker.post(self.owner, must=not self._has_hosts)
            except BdopsError as e:
                errors.append(e)
                continue
            if other:
                raise _held_on_marker(self.cluster, other)
        return errors

    def _call_all(self, verb: str) -> list[str | Held | BdopsError]:
        with ThreadPoolExecutor(len(self._hosts)) as threads:
            return list(threads.map(lambda host: self._call(host, verb), self._hosts))

    def _call(self, host: Host, verb: str) -> str | Held | BdopsError:
        lines = f"{replace(self.owner, work=()).dumped()}\n{self.owner.dumped()}"
        result = call(self._pool, host, self.cluster, verb, token=self.owner.job, owner=lines)
        return self._call(host, "take") if result == "free" and not self._stop.is_set() else result


def _unavailable(unknown: StateUnknown | None, errors: Sequence[BdopsError]) -> StateUnknown:
    """Return the error for a lease that neither the hosts nor the markers granted."""
    why = "; ".join(dict.fromkeys(e.message for e in (*([unknown] if unknown else []), *errors)))
    return StateUnknown(
        f"cannot determine whether another job is running on the cluster: {why}",
        where=unknown.where if unknown else None,
        hint="Find the unreachable hosts with `bdops check`. If you know that no other job is running, add --alone.",
        code="LEASE_UNKNOWN",
    )


class InheritedLease(Lease):
    """A parent job's lease as its child job sees it. The child checks it, but neither takes nor drops it."""

    def __init__(self, lease: Lease) -> None:
        self.cluster = lease.cluster
        self.owner = lease.owner
        self.take = self.check = lease.check  # type: ignore[method-assign]
        self.publish = lease.publish  # type: ignore[method-assign]
        self._parent = lease
        self._jobs: set[str] = set()

    def set_work(self, job: str, work: PlannedWork | None) -> None:
        self._jobs.add(job)
        self._parent.set_work(job, work)

    def drop(self) -> None:
        for job in self._jobs:
            self._parent.set_work(job, None)


class NoLease(Lease):
    """The lease of a job that may run alongside another job."""

    def __init__(self, cluster: str, owner: LeaseOwner) -> None:
        self.cluster = cluster
        self.owner = owner
        self.take = self.check = self.publish = self.drop  # type: ignore[method-assign]
        self._work = {}

    def drop(self) -> None:
        return None


def require_free(pool: SshPool, cluster: str, hosts: Sequence[Host], markers: Sequence[JobMarker] = ()) -> None:
    """Raise LeaseHeld if another job holds the cluster's lease."""
    for marker in markers:
        owner = None
        with suppress(BdopsError):  # Taking the lease reports this error later.
            owner = marker.holder()
        if owner:
            raise _held_on_marker(cluster, owner)
    live = [a for a in read_leases(pool, cluster, hosts) if isinstance(a, Held) and a.left_s > 0]
    count = len(lease_hosts(hosts))
    if live and count - len(live) < majority(count):
        raise _held_on_hosts(cluster, live)


def _held_on_marker(cluster: str, owner: LeaseOwner) -> LeaseHeld:
    return LeaseHeld(
        f"cluster {cluster} is locked by job {owner.job} ({owner.command}), run by {owner.by}",
        hint="Wait for that job to end. If its process has died, the lease expires within a minute.",
    )


def _held_on_hosts(cluster: str, held: Sequence[Held]) -> LeaseHeld:
    first = held[0]
    return LeaseHeld(
        f"cluster {cluster} is locked by job {first.owner.job} ({first.owner.command}), "
        f"run by {first.owner.by}; its lease expires in {format_duration(max(0, first.left_s))}",
        where=", ".join(h.host for h in held),
        hint="Wait for that job to end. If its process has died, the lease expires within a minute.",
    )


def read_leases(pool: SshPool, cluster: str, hosts: Sequence[Host]) -> list[Held | BdopsError]:
    """Return the lease or the error of each lease host, omitting hosts where it is free."""
    chosen = lease_hosts(hosts)
    with ThreadPoolExecutor(max(1, len(chosen))) as threads:
        results = list(threads.map(lambda host: call(pool, host, cluster, "show"), chosen))
    return [a for a in results if not isinstance(a, str)]


def call(
    pool: SshPool, host: Host, cluster: str, verb: str, *, token: str = "", owner: str = "{}"
) -> str | Held | BdopsError:
    """Run the lease script on one host. Return `taken`, `dropped`, `free`, the holder, or the error."""
    argv = ("sh", "-c", _SCRIPT, "bdops-lease", host.work_dir, lease_file(cluster), verb, token, str(TTL_S), owner)
    deadline = time.monotonic() + CALL_TIMEOUT_S
    while True:
        try:
            done = pool.run(host, argv, timeout_s=max(0.1, deadline - time.monotonic()))
        except BdopsError as e:
            return e
        word, _, rest = done.last_line.partition(" ")
        if word == "busy" and time.monotonic() < deadline - 1:
            time.sleep(0.05)
            continue
        return _parse_result(host, word, rest, done.stderr.strip() or f"exit status {done.exit_status}")


def _parse_result(host: Host, word: str, rest: str, problem: str) -> str | Held | BdopsError:
    if word in ("taken", "dropped", "free"):
        return word
    if word == "held":
        left, _, owner = rest.partition(" ")
        try:
            return Held(host=host.name, owner=LeaseOwner.parse(owner), left_s=int(left))
        except (ValueError, TypeError):
            problem = f"the lease file is damaged: {rest}"
    elif word == "foreign":
        problem = f"the lease file belongs to another user: {rest}"
    return Unreachable(
        f"the lease cannot be read or written: {problem}", where=f"{host.name}:{host.work_dir}", code="LEASE_FILE"
    )


def format_owner(user: str, machine: str, pid: int) -> str:
    """Format an owner, as in `ops@admin1 (pid 4711)`."""
    return f"{user}@{machine} (pid {pid})"
