"""Start, load, control and stop a lab."""

from __future__ import annotations

import shutil
import signal
import threading
import time
from collections.abc import Mapping, Sequence
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from bdops.core.units import format_duration
from bdops.errors import ConfigError, OperationFailed, Unreachable, UsageError
from bdops.lab import class_data, kdc, preflight, processes, recipes, security, store, supervision, volumes
from bdops.lab.hosts import LabHost, prepare_hosts
from bdops.lab.inventory import write_inventory
from bdops.lab.lab import Lab
from bdops.lab.model import Program, ProgressCallback, Release
from bdops.lab.network import choose_network
from bdops.lab.recipe import Recipe
from bdops.lab.status import serving
from bdops.storage import directories

SUPERVISORD_STOP_S = 15.0
SERVE_TIMEOUT_S = 120.0
ASK_TIMEOUT_S = 3.0


@dataclass(frozen=True, slots=True, kw_only=True)
class UpResult:
    """The result of `up`: the startup time of each component, and the total."""

    lab: Lab
    seconds: dict[str, float]
    total_s: float


@dataclass(frozen=True, slots=True, kw_only=True)
class DownResult:
    """The result of `down`. `killed` has the processes that did not stop in time and got SIGKILL."""

    stopped: int
    killed: tuple[str, ...]


def up(
    name: str, components: Sequence[str], *, secure: bool = False, kerberos: bool = False, say: ProgressCallback
) -> UpResult:
    """Start a lab with these components, or add them to a running lab. Returns when all are ready.

    A component may name its release, as in `kafka=3.9-zk`. `secure` enables TLS and logins, and `kerberos` adds a KDC.
    Both can be chosen only at the first `up`.

    Raises ConfigError before anything starts if this machine lacks something, and OperationFailed if a server does not
    come up. A failed or killed call can be repeated, or undone with `down`.
    """
    started = time.monotonic()
    recipes.resolve_releases(components)
    with store.locked(name):
        existing = store.read(name)
        # An old record has no releases, which means the defaults.
        releases = (
            {c: recipes.release(c, existing.releases.get(c)).name for c in existing.components} if existing else {}
        )
        wanted = recipes.resolve_releases(components, releases)
        if secure or (existing and existing.secure):
            wanted = _secured(wanted, say, use_defaults=not components)
        lab = Lab(_record(name, existing, secure=secure, kerberos=kerberos), say)
        new = {c: release for c, release in wanted.items() if not _serves_already(lab, c)}
        if lab.kerberos:
            kdc.require()
        fresh = [h.name for h in lab.hosts if supervision.supervisord_process(h) is None]
        if new:
            preflight.check(lab, new, fresh_hosts=fresh)
        directories.private_folder(lab.runtime)
        record = store.change(
            name,
            components=tuple(dict.fromkeys([*lab.components, *wanted])),
            releases={**releases, **{c: release.name for c, release in wanted.items()}},
            up=True,
        )
        lab = Lab(record, say)
        for component, release in wanted.items():
            if release.artifacts:
                lab.jar_directory(component)
        prepare_hosts(lab.folder, lab.hosts)
        if lab.secure:
            security.prepare(lab)
        write_inventory(lab)
        seconds = _start(lab, [recipes.recipe(c) for c in wanted])
    return UpResult(lab=lab, seconds=seconds, total_s=time.monotonic() - started)


def _secured(wanted: Mapping[str, Release], say: ProgressCallback, *, use_defaults: bool) -> dict[str, Release]:
    """Return the releases that can be secured. Raises UsageError if one that was named cannot."""
    unable = [f"{name} {release.name}".strip() for name, release in wanted.items() if not release.securable]
    if not unable:
        return dict(wanted)
    if not use_defaults:
        raise UsageError(
            f"a lab's {', '.join(unable)} cannot be secured", hint=f"secure these: {', '.join(recipes.securable())}"
        )
    omitted = f"a secured lab omits {', '.join(unable)}"
    say(f"{omitted}: HDFS authenticates only with Kerberos, and needs its own lab (lab up hdfs --kerberos)")
    return {name: release for name, release in wanted.items() if release.securable}


def _record(name: str, existing: store.LabRecord | None, *, secure: bool, kerberos: bool) -> store.LabRecord:
    """Return the lab's record, or create one with a free network. Raises ConfigError if security would change."""
    if existing and ((secure and not existing.secure) or (kerberos and not existing.kerberos)):
        if existing.components:
            raise ConfigError(
                f"lab {name!r} exists without {'security' if secure else 'Kerberos'}, which cannot be added later",
                hint=f"take another --name, or remove it: bdops lab down --destroy --name {name}",
                code="LAB_NOT_SECURE",
            )
        return store.change(name, secure=secure, kerberos=kerberos)
    if existing:
        return existing
    folder = store.lab_folder(name)
    others = [record.network for other in store.names() if (record := store.read(other))]
    network = choose_network(folder, others, len(store.HOST_RACKS))
    record = store.LabRecord(name=name, network=network, components=(), up=False, secure=secure, kerberos=kerberos)
    store.write(record)
    return record


def _serves_already(lab: Lab, component: str) -> bool:
    """Whether all programs of a component are running, so that it needs no more memory or ports."""
    if component not in lab.components:
        return False
    programs = recipes.recipe(component).programs(lab)
    return all(lab.pid(p.name, p.host) is not None for p in programs)


def _start(lab: Lab, to_start: Sequence[Recipe]) -> dict[str, float]:
    """Start each recipe as soon as its requirements are ready, and return the startup times.

    The first failure is raised at once. Servers that are running by then stay up.
    """
    hosts_ready = _HostPrograms(lab)
    if lab.kerberos:
        kdc.prepare(lab)
        hosts_ready.add(kdc.PROGRAM, [kdc.program(lab)])
        lab.start(kdc.PROGRAM, kdc.HOST)
        lab.wait("the KDC", lambda: kdc.answers(lab), SERVE_TIMEOUT_S, of=[(kdc.PROGRAM, kdc.HOST)])
    names = {r.name for r in to_start}
    seconds: dict[str, float] = {}

    def run(recipe: Recipe) -> None:
        begun = time.monotonic()
        recipe.prepare(lab, lab.say)
        hosts_ready.add(recipe.name, recipe.programs(lab))
        recipe.start(lab, lab.say)
        for program in recipe.programs(lab)[-1:]:
            if (pid := lab.pid(program.name, program.host)) is not None:
                class_data.archive(program.argv, pid)
        seconds[recipe.name] = time.monotonic() - begun
        lab.say(f"{recipe.title} serves ({format_duration(seconds[recipe.name])})")

    with ThreadPoolExecutor(max_workers=max(1, len(to_start)), thread_name_prefix="lab") as pool:
        todo = list(to_start)
        running: dict[Future[None], Recipe] = {}
        try:
            while todo or running:
                for recipe in [
                    r for r in todo if all(n in seconds for n in lab.release(r.name).requires if n in names)
                ]:
                    todo.remove(recipe)
                    lab.say(f"starting {recipe.title}")
                    running[pool.submit(run, recipe)] = recipe
                done, _ = wait(running, return_when=FIRST_COMPLETED)
                for future in done:
                    del running[future]
                    future.result()
        except BaseException:
            # After the first failure or Ctrl-C, do not wait for the other components.
            lab.abandon()
            raise
    return seconds


class _HostPrograms:
    """Adds each recipe's programs to the hosts' supervisords, and starts a supervisord that is not running."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.lock = threading.Lock()

    def add(self, name: str, programs: Sequence[Program]) -> None:
        with self.lock:
            for host in self.lab.hosts:
                supervision.write_programs(host, name, programs)
                if supervision.supervisord_process(host) is None:
                    host.supervisor_config.write_text(supervision.supervisor_config(self.lab.folder, host))
                    supervision.start_supervisord(self.lab.folder, host)
                else:
                    self.lab.supervisor(host.name).update()


def down(name: str, *, destroy: bool = False, say: ProgressCallback) -> DownResult:
    """Stop every process of a lab, and unmount its volumes. With `destroy`, kill the servers and remove the data.

    This also undoes a killed `lab up`. Raises OperationFailed if something cannot be stopped or unmounted.
    """
    with store.locked(name):
        lab = Lab.open(name, say)
        killed: list[str] = []
        stopped = 0
        left = []
        for component in lab.components:
            with suppress(UsageError):  # For a release that bdops no longer has, the sweep stops the servers.
                lab.release(component)
                left.append(recipes.recipe(component))
        while left:
            # Stop together all components that no remaining one requires.
            needed = {name for recipe in left for name in lab.release(recipe.name).requires}
            wave = left if destroy else [recipe for recipe in left if recipe.name not in needed]
            left = [recipe for recipe in left if recipe not in wave]
            with ThreadPoolExecutor(max_workers=len(wave)) as pool:
                for count, by_force in pool.map(partial(_stop_component, lab, kill=destroy), wave):
                    stopped += count
                    killed += by_force
        with ThreadPoolExecutor(max_workers=len(lab.hosts)) as pool:
            for by_force in pool.map(_stop_supervisord, lab.hosts):
                killed += by_force
        killed += _sweep(lab)
        record = store.read(name)
        for volume in record.volumes if record else ():
            volumes.detach(Path(volume.mount))
        shutil.rmtree(lab.runtime, ignore_errors=True)
        store.change(name, up=False, faults=())
        if destroy:
            _remove(lab.folder)
    return DownResult(stopped=stopped, killed=tuple(killed))


def _stop_component(lab: Lab, recipe: Recipe, *, kill: bool) -> tuple[int, list[str]]:
    """Stop a component's programs. Returns their number, and those that had to be killed after a timeout."""
    running = []
    for program in recipe.programs(lab):
        try:
            if lab.pid(program.name, program.host):
                running.append(program)
        except Unreachable:  # its supervisord hangs: the sweep will find the process
            continue
    if not running:
        return 0, []
    lab.say(f"{'killing' if kill else 'stopping'} {recipe.title}")
    if not kill:
        for program in running:
            lab.resume(program.name, program.host)
        if recipe.stop:
            recipe.stop(lab, lab.say)

    def end(program: Program) -> bool:
        if not kill:
            return lab.stop(program.name, program.host)
        with suppress(OperationFailed):  # It has already exited, or the sweep will find it.
            lab.kill(program.name, program.host)
        return True

    with ThreadPoolExecutor(max_workers=len(running)) as pool:
        graceful = list(pool.map(end, running))
    return len(running), [p.instance for p, ok in zip(running, graceful, strict=True) if not ok]


def _stop_supervisord(host: LabHost) -> list[str]:
    """Stop a host's supervisord, with its sshd and the SSH sessions."""
    supervisord = supervision.supervisord_process(host)
    if supervisord is None:
        return []
    below = processes.descendants(supervisord.pid)
    processes.send_signal(supervisord, signal.SIGCONT)
    processes.send_signal(supervisord, signal.SIGTERM)
    killed = []
    if processes.wait_gone([supervisord], SUPERVISORD_STOP_S):
        processes.send_signal(supervisord, signal.SIGKILL)
        killed.append(f"supervisord of {host.name}")
    for child in processes.wait_gone(below, 2):
        processes.send_signal(child, signal.SIGKILL)
        killed.append(f"{processes.describe(child.pid)} of {host.name}")
    return killed


def _sweep(lab: Lab) -> list[str]:
    """Stop the processes that outlived their supervisord."""
    left = processes.lab_processes(lab.folder)
    for host in lab.hosts:
        sshd = processes.from_pid_file(host.sshd_pid_file, host.sshd_config)
        if sshd:
            left += [sshd, *processes.descendants(sshd.pid)]
    for process in left:
        processes.send_signal(process, signal.SIGCONT)
        processes.send_signal(process, signal.SIGTERM)
    stubborn = processes.wait_gone(left, SUPERVISORD_STOP_S)
    killed = [processes.describe(process.pid) for process in stubborn]
    for process in stubborn:
        processes.send_signal(process, signal.SIGKILL)
    still = processes.wait_gone(stubborn, 10)
    if still:
        raise OperationFailed(f"still running after SIGKILL: {', '.join(processes.describe(p.pid) for p in still)}")
    return killed


def _remove(folder: Path) -> None:
    """Remove a lab's folder, unless something is still mounted in it."""
    inside = sorted(m for m in volumes.mounts() if m.startswith(f"{folder}/"))
    if inside:
        raise OperationFailed(f"{inside[0]} is still mounted", hint=f"umount {inside[0]}, then bdops lab down again")
    shutil.rmtree(folder)


def load(name: str, components: Sequence[str], factor: float, *, say: ProgressCallback) -> dict[str, float]:
    """Write data into a running lab's components, by default all. Returns the seconds by component."""
    lab = Lab.open(name, say)
    wanted = list(components) or list(lab.components)
    missing = [c for c in wanted if c not in lab.components]
    if missing:
        raise ConfigError(
            f"{', '.join(missing)} is not part of lab {name!r}",
            hint=f"bdops lab up {' '.join(missing)}",
            code="LAB_PART",
        )
    seconds = {}
    for component in wanted:
        recipe = recipes.recipe(component)
        begun = time.monotonic()
        say(f"loading {recipe.title}")
        recipe.load(lab, factor, say)
        seconds[component] = time.monotonic() - begun
    return seconds


@dataclass(frozen=True, slots=True, kw_only=True)
class ProgramChange:
    """The result for one program. `pid` is that of the process before the action, or after a start."""

    instance: str
    program: str
    host: str
    pid: int | None
    note: str = ""


def control_programs(name: str, verb: str, instances: Sequence[str], *, say: ProgressCallback) -> list[ProgramChange]:
    """Start, stop, kill, pause or resume instances such as `zk/node2` or `node3`.

    Start and resume return when the servers are ready. Raises UsageError for an unknown name before anything is done,
    and OperationFailed if a server is in the wrong state.
    """
    lab = Lab.open(name, say)
    programs = list(dict.fromkeys((p.name, p.host, p.instance) for i in instances for p in lab.named(i)))
    verbs = {"start": lab.start, "stop": lab.stop, "kill": lab.kill, "pause": lab.pause, "resume": lab.resume}
    if verb == "start" and any(supervision.supervisord_process(lab.host(host)) is None for _, host, _ in programs):
        raise OperationFailed(f"lab {name!r} is down", hint=f"bdops lab up --name {name}")
    done = []
    for program, host, instance in programs:
        pid = lab.pid(program, host)
        graceful = verbs[verb](program, host)
        note = "did not stop in time, and got SIGKILL" if graceful is False else ""
        done.append(
            ProgramChange(instance=instance, program=program, host=host, pid=pid or lab.pid(program, host), note=note)
        )
    if verb in ("start", "resume"):
        _await_serving(lab, done)
    return done


def _await_serving(lab: Lab, started: Sequence[ProgramChange]) -> None:
    """Wait until each server's own API reports it ready. A server without such a report only has to run."""

    components = sorted({a.instance.split("/")[0] for a in started})

    def all_serve() -> bool:
        answers, _ = serving(lab, components, timeout_s=ASK_TIMEOUT_S)
        return all(answers.get(a.instance) is not False for a in started)

    lab.wait(
        f"{', '.join(a.instance for a in started)} to serve",
        all_serve,
        SERVE_TIMEOUT_S,
        of=[(a.program, a.host) for a in started],
    )
