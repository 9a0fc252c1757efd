"""Checks of hosts: reachable, clocks, disks, and whether service managers and APIs agree."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from statistics import median

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict, worst
from bdops.components.host.state import DataDir, ExpectedHost, HostService, HostState, ObservedHost
from bdops.core.units import format_duration, format_size, plural

# Answers that leave open how the host is: it is there, and refused the login.
_NOT_LET_IN = {"SSH_AUTH", "SSH_NO_NAME", "HOST_KEY_UNKNOWN", "SSH_SHELL", "SSH_NOT_ASKED", "CONFIG_INVALID"}

_NO_ANSWER = {"SSH_TIMEOUT", "SSH_NO_ROUTE", "SSH_NOT_ASKED"}
_MANY = 3
MUCH_SWAPPED_BYTES = 512 << 20
"""Less is what a Java never uses again after its start."""
NO_HOST = (
    "No host answers at all. Is this machine's own network up? Try another machine. Then look at what all of them "
    "share: power, a switch, a firewall or VPN before them"
)
"""What to do where all hosts are away: rarely are all of them dead."""
MAY_NOT_ASK = (
    "May the SSH user ask the service manager? docs/security.md, `SSH and sudo`, has the lines for sudoers, with "
    "`Defaults:USER !requiretty` where sudo wants a terminal"
)

WHY_ENDED = {
    "oom-kill": "The kernel ended it, as the host or its cgroup had no memory left (`journalctl -k | grep -i oom`). Do "
    "all heaps on that host and their page cache fit? Lower `-Xmx`, or move a service away, before you start it",
    "start-limit-hit": "systemd has given up after several starts. The instance's own log says why it ends. Mend that, "
    "then `systemctl reset-failed UNIT`, and start it",
    "resources": "systemd misses something that the unit names: the file with the process id (`PIDFile=`), a file of "
    "settings, a folder. `journalctl -u UNIT` says which. End what was started all the same, before you start it again",
}
"""What to do about a service by its `Result` (systemd.service)."""

NOT_SERVING = "but its API does not serve"
"""Of a service that runs. Why, only the checks of its own system can tell."""

MISSING = "no such directory, or the SSH user cannot see it"
_IF_MISSING = (
    "Compare the path with the inventory (`data_dirs`, `log_dir`). If it is right, see with `findmnt` and "
    "`dmesg | tail` whether a disk has failed or was not mounted"
)

STRAY = (
    "A process serves that the service manager does not know, and a start by the manager would add a second one. Ask "
    "`bdops SYSTEM can-stop NODE`, stop that process by hand (`ss -ltnp` shows its id), then start the service"
)


Judge = Callable[[HostState, Limits], Verdict | None]


def _hosts(state: HostState) -> tuple[ObservedHost, ...]:
    """All hosts that were asked, with one that says so for each that should have been and was not."""
    seen = state.hosts or ()
    names = {h.name for h in seen}
    absent = (e for e in state.expected or () if e.name not in names)
    return seen + tuple(ObservedHost(name=e.name, error="not in the state", error_code="SSH_SHELL") for e in absent)


def _read(state: HostState) -> tuple[ObservedHost, ...]:
    return tuple(h for h in _hosts(state) if h.error is None)


def _blame(state: HostState, host: ObservedHost) -> tuple[str, ...]:
    return (f"{state.cluster}/{host.name}",)


def _reachable(state: HostState, limits: Limits) -> Verdict:
    findings = []
    hint = None
    for host in _hosts(state):
        if host.error is None:
            continue
        severity = Severity.UNKNOWN if host.error_code in _NOT_LET_IN else Severity.CRITICAL
        findings.append(Finding(host.name, severity, host.error, _blame(state, host)))
        hint = hint or host.hint
    reached = len(_read(state))
    if len(findings) >= _MANY and all(h.error_code in _NO_ANSWER for h in _hosts(state)):
        hint = NO_HOST
    summary = f"{reached} of {plural(len(_hosts(state)), 'host')} reached by SSH"
    return Verdict(summary, tuple(findings), (Metric("hosts_reached", reached),), hint=hint)


def _clock_skew(state: HostState, limits: Limits) -> Verdict:
    limit = limits["clock_skew"]
    findings = []
    offsets = {h.name: h.clock_offset_s for h in _read(state) if h.clock_offset_s is not None}
    for h in _read(state):
        if h.clock_offset_s is None:
            findings.append(Finding(h.name, Severity.UNKNOWN, "its `date` told no time", _blame(state, h)))
    if not offsets:
        return Verdict("no host told its time", tuple(findings), severity=Severity.UNKNOWN)
    # Two hosts have no majority to be right: this machine's clock is the third opinion.
    usual = median([*offsets.values(), *([0.0] if len(offsets) < 3 else [])])
    worst = 0.0
    for host in _read(state):
        if host.clock_offset_s is None:
            continue
        # What the round trip leaves open counts for the host.
        skew = max(0.0, abs(host.clock_offset_s - usual) - (host.clock_error_s or 0.0))
        worst = max(worst, skew)
        if (severity := limit.severity(skew)) is not Severity.OK:
            side = "ahead" if host.clock_offset_s > usual else "behind"
            detail = f"{format_duration(skew)} {side} of the other hosts"
            findings.append(Finding(host.name, severity, detail, _blame(state, host)))
    open_to_doubt_s = median([h.clock_error_s or 0.0 for h in _read(state) if h.clock_offset_s is not None])
    own = max(0.0, abs(usual) - open_to_doubt_s)
    if limit.severity(own) is not Severity.OK:
        side = "behind" if usual > 0 else "ahead of"
        detail = f"its clock is {format_duration(own)} {side} the hosts'"
        findings.append(Finding("this machine", Severity.WARNING, detail))
    summary = f"at most {format_duration(worst)} from the median of {plural(len(offsets), 'host')}"
    return Verdict(summary, tuple(findings), (limit.metric(worst),))


def _disk_use(state: HostState, limits: Limits) -> Verdict | None:
    def detail(d: DataDir) -> str:
        return f"{format_size(d.available_bytes or 0)} of {format_size(d.size_bytes or 0)} left"

    return _use(state, limits["disk_use"], "full", lambda d: _percent(d.used_bytes, d.available_bytes), detail)


def _inode_use(state: HostState, limits: Limits) -> Verdict | None:
    def percent(d: DataDir) -> float | None:
        if d.exists and d.mount and d.inodes is None:
            return 0.0  # a filesystem without a fixed number of inodes
        free = None if d.inodes is None or d.inodes_used is None else d.inodes - d.inodes_used
        return _percent(d.inodes_used, free)

    def detail(d: DataDir) -> str:
        return f"{(d.inodes or 0) - (d.inodes_used or 0)} of {d.inodes} inodes left"

    return _use(state, limits["inode_use"], "of inodes used", percent, detail)


_FAILED = {
    (True, False): "`df` does not come back: the disk, or the server behind the mount, does not answer",
    (False, True): "it takes no writes (mounted read-only)",
}
"""What is wrong with a filesystem that is `stuck`, `read_only`."""


def _percent(used: int | None, free: int | None) -> float | None:
    """As df has it: of what ordinary users can have."""
    if used is None or free is None:
        return None
    return 100 * used / (used + free) if used + free else 100.0


def _use(
    state: HostState,
    limit: Threshold,
    word: str,
    percent: Callable[[DataDir], float | None],
    detail: Callable[[DataDir], str],
) -> Verdict | None:
    """Judge every filesystem once, under the names of all data directories on it; None where none are named."""
    findings: list[Finding] = []
    metrics: list[Metric] = []
    worst = 0.0
    filesystems = 0
    expected = {e.name: e for e in state.expected or ()}
    for host in _read(state):
        finding = partial(_disk_finding, state, host, expected.get(host.name))
        for path in _not_told(state, host):
            findings.append(Finding(f"{host.name}:{path}", Severity.UNKNOWN, "not told", _blame(state, host)))
        shared: dict[str, list[DataDir]] = {}
        for d in host.data_dirs or ():
            if d.exists:
                shared.setdefault(d.mount or d.path, []).append(d)
            elif limit.name == "disk_use":
                findings.append(finding(d.path, [d], Severity.CRITICAL, MISSING))
        for mount, dirs in shared.items():
            filesystems += 1
            if failed := _FAILED.get((dirs[0].stuck, dirs[0].read_only)):
                if limit.name == "disk_use":
                    text = f"{failed}; data: {', '.join(d.path for d in dirs)}"
                    findings.append(finding(mount, dirs, Severity.CRITICAL, text))
                continue
            used = percent(dirs[0])
            if used is None:
                findings.append(
                    Finding(f"{host.name}:{mount}", Severity.UNKNOWN, "df told nothing", _blame(state, host))
                )
                continue
            worst = max(worst, used)
            # One a filesystem: a trend is one disk's, and the fullest one may be another each time.
            metrics.append(limit.metric(round(used, 2), f"{limit.name} {host.name}:{mount}"))
            if (severity := limit.severity(used)) is not Severity.OK:
                paths = ", ".join(d.path for d in dirs)
                text = f"{used:.0f} % {word}, {detail(dirs[0])}; data: {paths}"
                findings.append(finding(mount, dirs, severity, text))
    if not filesystems and not findings:
        if not _read(state):
            return Verdict("no host could be read", severity=Severity.UNKNOWN)
        return None
    return Verdict(
        f"at most {worst:.0f} % {word} on {plural(filesystems, 'filesystem')}",
        tuple(findings),
        (limit.metric(worst), *metrics),
        hint=_IF_MISSING if findings and all(f.detail == MISSING for f in findings) else None,
    )


def _disk_finding(
    state: HostState,
    host: ObservedHost,
    expected: ExpectedHost | None,
    place: str,
    dirs: list[DataDir],
    severity: Severity,
    detail: str,
) -> Finding:
    """Return a finding that explains no instance whose directories are all elsewhere. Every process uses `/`."""
    paths = {d.path for d in dirs}
    instances = expected.instance_dirs if expected and place != "/" else {}
    unaffected = tuple(name for name, own in instances.items() if paths.isdisjoint(own))
    return Finding(f"{host.name}:{place}", severity, detail, _blame(state, host), unaffected=unaffected)


def _not_told(state: HostState, host: ObservedHost) -> list[str]:
    expected = next((e for e in state.expected or () if e.name == host.name), None)
    told = {d.path for d in host.data_dirs or ()}
    return [path for path in (expected.data_dirs if expected else ()) if path not in told]


def _swap(state: HostState, limits: Limits) -> Verdict | None:
    """None where no host has Java that we see."""
    limit = limits["swapped"]
    shares = {h: _percent(h.swapped_bytes, h.java_bytes) or 0.0 for h in _read(state) if h.java_bytes}
    if not shares:
        return None
    findings = tuple(
        Finding(
            h.name, severity, f"{format_size(h.swapped_bytes or 0)} of its Java processes are in swap", _blame(state, h)
        )
        for h, share in shares.items()
        if (h.swapped_bytes or 0) >= MUCH_SWAPPED_BYTES and (severity := limit.severity(share)) is not Severity.OK
    )
    worst = max(shares.values())
    return Verdict(f"at most {worst:.0f} % of the memory of Java in swap", findings, (limit.metric(worst),))


def _heaps(state: HostState, limits: Limits) -> Verdict | None:
    """None where no host has Java that we see."""
    limit, findings, seen = limits["heaps"], list[Finding](), list[float]()
    for host in _read(state):
        memory = host.memory_bytes or 0
        for heap in host.heaps:
            # Without a limit of its own it has that of the machine, or a number that none has.
            if heap.limit_bytes and heap.limit_bytes < memory:
                seen.append(100 * heap.most_bytes / heap.limit_bytes)
                if limit.severity(seen[-1]) is not Severity.OK:
                    own, most = format_size(heap.most_bytes), format_size(heap.limit_bytes)
                    detail = f"the heap of {heap.name} may take {own}, and its container or service is ended at {most}"
                    findings.append(Finding(host.name, Severity.WARNING, detail, _blame(state, host)))
        if host.heaps and memory:
            together = sum(heap.most_bytes for heap in host.heaps)
            seen.append(100 * together / memory)
            if limit.severity(seen[-1]) is not Severity.OK:
                names = ", ".join(sorted({heap.name for heap in host.heaps}))
                detail = f"its heaps may take {format_size(together)}, and it has {format_size(memory)}: {names}"
                findings.append(Finding(host.name, Severity.WARNING, detail, _blame(state, host)))
    if not seen:
        return None
    return Verdict(f"heaps may take {max(seen):.0f} % of the memory there is for them", tuple(findings))


_WAITED_FOR = {"cpu_waits": "a CPU", "io_waits": "a disk", "memory_waits": "memory"}


def _pressure(state: HostState, limits: Limits) -> Verdict | None:
    """None where no kernel tells. The load counts only where that is all it tells: it does not say of what."""
    told = [h for h in _read(state) if h.load is not None]
    if not told:
        return None
    findings = []
    for host in told:
        percents = {name: value for name in _WAITED_FOR if (value := getattr(host, name)) is not None}
        waits = [
            f"for {_WAITED_FOR[name]} {percent:.0f} %"
            for name, percent in percents.items()
            if limits[name].severity(percent) is not Severity.OK
        ]
        if waits:
            detail = f"programs waited {' and '.join(waits)} of the last five minutes"
        elif not percents and limits["load"].severity(host.load or 0) is not Severity.OK:
            detail = f"{host.load:.0f} programs for each CPU run, or wait for a disk"
        else:
            continue
        findings.append(Finding(host.name, Severity.WARNING, detail, _blame(state, host)))
    summary = f"{len(findings)} of {plural(len(told), 'host')} cannot keep up with their work"
    return Verdict(summary, tuple(findings))


def _services(state: HostState, limits: Limits) -> Verdict:
    serving = state.serving or {}
    findings = []
    judged = 0
    for host in _read(state):
        for service in host.services or ():
            judged += 1
            severity, detail = judge_service(service, serving.get(service.instance))
            if severity is not Severity.OK:
                name = service.instance.partition("/")[2] or service.instance
                findings.append(Finding(name, severity, detail, (service.instance,)))
    if not judged:
        if not _read(state):
            return Verdict("no host could be read", severity=Severity.UNKNOWN)
        return Verdict("the inventory names no services")
    services = [s for h in _read(state) for s in h.services or ()]
    running = sum(1 for s in services if s.state == "running")
    return Verdict(
        f"{running} of {plural(judged, 'service')} running by their managers",
        tuple(findings),
        (Metric("services_running", running),),
        # The way in is open, as the host was read.
        hint=MAY_NOT_ASK
        if worst(f.severity for f in findings) is Severity.UNKNOWN and any(s.state == "unknown" for s in services)
        else _service_hint(findings),
    )


def _service_hint(findings: list[Finding]) -> str | None:
    strays = [f for f in findings if f.detail.endswith("started in another way")]
    if strays and len(strays) == len(findings):
        return STRAY
    return next((text for why, text in WHY_ENDED.items() if any(f"result {why}" in f.detail for f in findings)), None)


def judge_service(service: HostService, serving: bool | None) -> tuple[Severity, str]:
    """The service manager's state against the API's (`serving`; None: not known), and the words for it."""
    said = f"the service manager says: {service.detail or service.state}"
    if service.state == "unknown":
        return Severity.UNKNOWN, said
    if service.state == "absent":
        return Severity.CRITICAL, service.detail or "the service manager does not know it"
    if service.state in ("starting", "stopping"):
        return Severity.WARNING, said
    if service.state == "running":
        if serving is None:
            return Severity.UNKNOWN, f"{said}; whether its API serves is not known"
        return (Severity.OK, said) if serving else (Severity.CRITICAL, f"{said}, {NOT_SERVING}")
    if serving:
        return Severity.WARNING, f"{said}, but its API serves: it was started in another way"
    return Severity.CRITICAL, said


def _of_any(judge: Judge) -> Judge:
    """A check of hosts does not apply where none takes logins (`ssh: none`)."""
    return lambda state, limits: None if state.expected == () and not state.hosts else judge(state, limits)


CHECKS: tuple[Check[HostState], ...] = (
    Check("HOST_REACHABLE", _of_any(_reachable), needs=("hosts",)),
    Check(
        "HOST_CLOCK_SKEW", _of_any(_clock_skew), needs=("hosts",), thresholds=(Threshold("clock_skew", "s", 0.5, 5.0),)
    ),
    Check("HOST_DISK_USE", _of_any(_disk_use), needs=("hosts",), thresholds=(Threshold("disk_use", "%", 80, 90),)),
    Check("HOST_INODE_USE", _of_any(_inode_use), needs=("hosts",), thresholds=(Threshold("inode_use", "%", 80, 90),)),
    Check("HOST_SWAP", _of_any(_swap), needs=("hosts",), thresholds=(Threshold("swapped", "%", 10, None),)),
    Check("HOST_HEAPS", _of_any(_heaps), needs=("hosts",), thresholds=(Threshold("heaps", "%", 95, None),)),
    Check(
        "HOST_PRESSURE",
        _of_any(_pressure),
        needs=("hosts",),
        thresholds=(
            Threshold("cpu_waits", "%", 90, None),
            Threshold("io_waits", "%", 50, None),
            Threshold("memory_waits", "%", 10, None),
            Threshold("load", "", 5, None),
        ),
    ),
    Check("HOST_SERVICE", _of_any(_services), needs=("hosts", "serving")),
)
