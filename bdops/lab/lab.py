"""The lab as recipes, faults and commands use it: jars, programs and their processes."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING

from bdops.core.units import format_duration
from bdops.errors import BdopsError, ConfigError, OperationFailed, UsageError
from bdops.lab import class_data, jars, java, kdc, processes, store, volumes
from bdops.lab.layout import LabLayout
from bdops.lab.model import Program, ProgressCallback, Release
from bdops.lab.releases import load_recipe, select_release
from bdops.storage import directories

if TYPE_CHECKING:
    from bdops.core.model import Deployment
    from bdops.lab.supervision import ProgramState, Supervisor


POLL_S = 0.2
PROGRESS_S = 10.0
QUIET_S = 60.0
LINE_LENGTH = 240


class Lab(LabLayout):
    """One lab, running or not. `say` receives progress lines. Methods are thread-safe."""

    def __init__(self, record: store.LabRecord, say: ProgressCallback | None = None) -> None:
        super().__init__(record)
        self.components = record.components
        self.secure = record.secure
        self.kerberos = record.kerberos
        self._releases = record.releases
        self._installed = record.installed
        self.say: ProgressCallback = say or (lambda line: None)
        self._record_lock = threading.Lock()
        self._abandoned = threading.Event()

    @classmethod
    def open(cls, name: str = "lab", say: ProgressCallback | None = None) -> Lab:
        """Return the lab of this name. Raises ConfigError if there is none."""
        record = store.read(name)
        if record is None:
            others = ", ".join(store.names())
            raise ConfigError(
                f"there is no lab {name!r}" + (f" (there are: {others})" if others else ""),
                hint="bdops lab up" + ("" if name == "lab" else f" --name {name}"),
                code="LAB_UNKNOWN",
            )
        return cls(record, say)

    # Jars and Java

    def release(self, component: str, host: str | None = None) -> Release:
        """Return the version of a component that a host has installed.

        Without a host, this is the version that the lab was created with, which determines the configuration.
        """
        name = self._installed.get(component, {}).get(host or "") or self._releases.get(component)
        return select_release(component, load_recipe(component).releases, name)

    def jar_directory(self, component: str, host: str | None = None) -> Path:
        """Return the cache directory with the component's artifacts and their dependencies. Fetch them if necessary."""
        return jars.resolve(component, self.release(component, host).artifacts, cache=self.cache, say=self.say)

    def class_path(self, component: str, host: str | None = None) -> str:
        return jars.class_path(self.jar_directory(component, host))

    def artifact(self, component: str, artifact: str, host: str | None = None) -> Path:
        """Return the file of one of the release's artifacts, by artifact ID."""
        for coordinate in map(jars.Coordinate.parse, self.release(component, host).artifacts):
            if coordinate.artifact == artifact:
                return self.jar_directory(component, host) / coordinate.file_name
        raise KeyError(f"{component} has no artifact {artifact}")

    def java(
        self,
        *,
        heap_mb: int,
        class_path: str,
        main: str,
        args: Sequence[str] = (),
        options: Sequence[str] = (),
        version: int | None = None,
    ) -> list[str]:
        """Return the argv of a small Java server or tool, whose temporary directory is inside the lab."""
        temporary = f"-Djava.io.tmpdir={directories.private_folder(self.folder / 'tmp')}"
        return java.command(
            heap_mb=heap_mb, class_path=class_path, main=main, args=args, options=(temporary, *options), version=version
        )

    def java_server(
        self, *, heap_mb: int, class_path: str, main: str, args: Sequence[str] = (), options: Sequence[str] = ()
    ) -> list[str]:
        """Like `java`, with a class data archive for a server that starts often. The class path must have only jars."""
        archived = class_data.options(self.cache, class_path, main)
        return self.java(heap_mb=heap_mb, class_path=class_path, main=main, args=args, options=(archived, *options))

    def run_java(
        self, argv: Sequence[str], *, timeout_s: float = 120, env: Mapping[str, str] | None = None
    ) -> subprocess.CompletedProcess[str]:
        """Run a tool to completion. Raises OperationFailed with its last lines if it fails or times out."""
        from bdops.lab.supervision import clean_environment

        main = next((word for word in argv[1:] if not word.startswith("-") and "/" not in word), argv[0])
        try:
            done = subprocess.run(
                argv,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                text=True,
                errors="replace",
                timeout=timeout_s,
                env={**clean_environment(self.folder), **(env or {})},
                start_new_session=True,
            )
        except subprocess.TimeoutExpired as e:
            raise OperationFailed(f"{main} did not finish within {format_duration(timeout_s)}") from e
        if done.returncode != 0:
            tail = "\n  ".join(done.stdout.splitlines()[-12:])
            raise OperationFailed(f"{main} exited with {done.returncode}:\n  {tail}")
        return done

    @staticmethod
    def unprivileged(argv: Sequence[str]) -> list[str]:
        """Return an argv that runs as `nobody` but can still use the lab's directories.

        This is for servers that refuse to run as root. For other users the argv is unchanged.
        """
        if os.getuid() != 0:
            return list(argv)
        capabilities = "+dac_override"
        return [
            "setpriv",
            "--reuid=65534",
            "--regid=65534",
            "--clear-groups",
            # Without it access(2), which Java asks before it opens a file, does not count the capability.
            "--securebits=+no_setuid_fixup",
            f"--inh-caps={capabilities}",
            f"--ambient-caps={capabilities}",
            *argv,
        ]

    def small_volume(self, component: str, host: str, size_mb: int = 256) -> Path:
        """Return a data directory on its own small file system, mounted while the lab is up. Call this in `prepare`.

        Without root it is an ordinary directory. See `has_small_volume`.
        """
        mount = self.host(host).folder / f"{component}-volume"
        if volumes.is_possible():
            image = self.folder / "volumes" / f"{component}-{host}.img"
            volume = store.Volume(component=component, host=host, image=str(image), mount=str(mount))
            with self._record_lock:  # recorded before it is mounted: `down` must find it
                record = store.read(self.name)
                if record and volume not in record.volumes:
                    store.change(self.name, volumes=(*record.volumes, volume))
            volumes.attach(image, mount, size_mb)
        # Not the mount point itself: lost+found is no folder that a server expects among its data.
        data = mount / "data"
        data.mkdir(mode=0o700, parents=True, exist_ok=True)
        return data

    def has_small_volume(self, component: str, host: str) -> bool:
        return volumes.is_mounted(self.host(host).folder / f"{component}-volume")

    # Programs

    @cached_property
    def programs(self) -> tuple[Program, ...]:
        """All server processes of the lab's components, and its KDC."""
        servers = (program for name in self.components for program in load_recipe(name).programs(self))
        return (*((kdc.program(self),) if self.kerberos else ()), *servers)

    def program(self, name: str, host: str) -> Program:
        for program in self.programs:
            if (program.name, program.host) == (name, host):
                return program
        raise KeyError(f"no program {name} on {host}")

    def named(self, instance: str) -> list[Program]:
        """Return the programs of `zk/node2`, `lab/zk/node2`, `hdfs/node1`, `hdfs/node1/namenode` or `node2`.

        Raises UsageError for an unknown name.
        """
        path = instance.removeprefix(f"{self.name}/").rstrip("/")
        matches = [p for p in self.programs if p.instance == path or p.instance.startswith(f"{path}/")]
        matches = matches or [p for p in self.programs if p.host == path]
        if not matches:
            known = ", ".join(dict.fromkeys(p.instance for p in self.programs))
            raise UsageError(f"the lab has no instance {instance!r}", hint=f"choose from {known}")
        return matches

    def host_of(self, target: str | None, default: str) -> str:
        """Return the host of a fault's target, such as `kafka/node2`. Raises UsageError for an unknown target."""
        return self.named(target)[0].host if target else default

    def supervisor(self, host: str) -> Supervisor:
        from bdops.lab.supervision import Supervisor

        return Supervisor(self.host(host))

    def program_state(self, name: str, host: str) -> ProgramState | None:
        """Return the program's state, or None if supervisord is not running or does not know it."""
        from bdops.lab.supervision import supervisord_process

        if supervisord_process(self.host(host)) is None:
            return None
        return self.supervisor(host).states().get(name)

    def pid(self, name: str, host: str) -> int | None:
        """Return the pid of a program, or None if it is not running."""
        process = self._process(name, host)
        return process.pid if process else None

    def _process(self, name: str, host: str) -> processes.Process | None:
        state = self.program_state(name, host)
        return processes.process(state.pid) if state and state.pid else None

    def start(self, name: str, host: str) -> None:
        """Start a program, or resume a paused one. Returns when the process exists, not when it is ready."""
        self._settle(name, host)
        if self._process(name, host):
            self.resume(name, host)
        else:
            self.supervisor(host).start(name)

    def stop(self, name: str, host: str) -> bool:
        """Send a program its stop signal, and wait for it to exit. Returns False if it had to be killed."""
        process = self._process(name, host)
        if process is None:
            return True
        wait_s = self.program(name, host).stop_wait_s
        started = time.monotonic()
        self.supervisor(host).stop(name)
        # A paused process does nothing about the signal until it may run again.
        processes.send_signal(process, signal.SIGCONT)
        left = processes.wait_gone([process], wait_s + 10)
        if left:
            raise OperationFailed(
                f"{name} on {host} is still running after SIGKILL ({processes.describe(process.pid)})"
            )
        graceful = time.monotonic() - started < wait_s
        self._settle(name, host)
        return graceful

    def kill(self, name: str, host: str) -> None:
        """Send SIGKILL to simulate a crash, and wait for the process to exit."""
        process = self._running(name, host)
        processes.send_signal(process, signal.SIGKILL)
        if processes.wait_gone([process], 10):
            raise OperationFailed(
                f"{name} on {host} is still running after SIGKILL ({processes.describe(process.pid)})"
            )
        self._settle(name, host)

    def _settle(self, name: str, host: str) -> None:
        """Wait until supervisord has noticed a dead process. Before that it would not start the program again."""

        def noticed() -> bool:
            state = self.program_state(name, host)
            return state is None or state.pid is None or processes.process(state.pid) is not None

        self.wait(f"supervisord of {host} to notice the end of {name}", noticed, 20)

    def pause(self, name: str, host: str) -> None:
        """Send SIGSTOP, so that the process hangs with its sockets open. Returns when it has stopped."""
        process = self._running(name, host)
        processes.send_signal(process, signal.SIGSTOP)
        self.wait(f"{name} on {host} to pause", lambda: processes.is_paused(process.pid), 5)

    def resume(self, name: str, host: str) -> None:
        """Send SIGCONT, which has no effect on a process that is not paused."""
        processes.send_signal(self._running(name, host), signal.SIGCONT)

    def _running(self, name: str, host: str) -> processes.Process:
        process = self._process(name, host)
        if process is None:
            raise OperationFailed(f"{name} on {host} does not run", hint=f"bdops lab start {host}")
        return process

    def log_tail(self, name: str, host: str, lines: int = 12) -> str:
        """Return the last lines of a program's log."""
        file = self.host(host).logs / f"{name}.log"
        try:
            text = file.read_bytes()[-20000:].decode(errors="replace")
        except OSError:
            return f"  no log: {file}"
        return "\n".join(f"  {line[:LINE_LENGTH]}" for line in text.splitlines()[-lines:])

    def wait(
        self,
        what: str,
        probe: Callable[[], bool],
        timeout_s: float,
        *,
        of: Sequence[tuple[str, str]] = (),
        second_start: bool = False,
    ) -> None:
        """Poll until `probe` is true. An OSError or BdopsError from the probe counts as false.

        `of` has the programs (name, host) that this waits for. If one exits, or the time is up, this raises
        OperationFailed with their last log lines. With `second_start`, a program that exits is first started once
        more, because on a busy machine a server gives up when its peers are late. All of them are restarted once if
        none has logged for QUIET_S.
        """
        may_start = set(of) if second_start else set()
        started = time.monotonic()
        next_line = started + PROGRESS_S
        next_check = started + 1
        last_error = ""
        while True:
            try:
                if probe():
                    return
                last_error = ""
            except (OSError, BdopsError) as e:
                last_error = f": {e}"
            now = time.monotonic()
            if now >= next_check:
                next_check = now + 1
                self._require_running(what, of, may_start)
                if may_start and min(now - started, self._quiet_s(of)) > QUIET_S:
                    self.say(f"nothing happens while waiting for {what}; its servers are started once more")
                    for name, host in sorted(may_start):
                        self.stop(name, host)
                        self.start(name, host)
                    may_start.clear()
            if self._abandoned.is_set():
                raise OperationFailed(f"stopped waiting for {what}")
            if now - started >= timeout_s:
                lines = 12 if len(of) == 1 else 5
                tails = "".join(f"\n{name} on {host}:\n{self.log_tail(name, host, lines)}" for name, host in of)
                raise OperationFailed(f"{what}: not within {format_duration(timeout_s)}{last_error}{tails}")
            if now >= next_line:
                next_line = now + PROGRESS_S
                self.say(f"waiting for {what} ({format_duration(now - started)})")
            time.sleep(POLL_S)

    def _require_running(self, what: str, programs: Sequence[tuple[str, str]], may_start: set[tuple[str, str]]) -> None:
        """Raise for a program that has exited, unless it is in `may_start`. Then start it, and remove it from there."""
        for name, host in programs:
            if self.pid(name, host) is not None:
                continue
            if (name, host) not in may_start:
                raise OperationFailed(
                    f"{name} on {host} ended while waiting for {what}:\n{self.log_tail(name, host)}",
                    where=str(self.host(host).logs / f"{name}.log"),
                )
            may_start.remove((name, host))
            self.say(f"{name} on {host} ended while waiting for {what}; it is started once more")
            self.start(name, host)

    def _quiet_s(self, programs: Sequence[tuple[str, str]]) -> float:
        """Return the seconds since any of the programs wrote to its log."""
        logs = [self.host(host).logs / f"{name}.log" for name, host in programs]
        return time.time() - max((log.stat().st_mtime for log in logs if log.exists()), default=time.time())

    def abandon(self) -> None:
        """Make every `wait` in other threads raise OperationFailed, because the operation failed or was interrupted."""
        self._abandoned.set()

    # Helper processes of faults, such as a slow link

    def start_helper(self, name: str, module: str, *args: str) -> None:
        """Run `python -m MODULE FOLDER ARGS...` in the background until `stop_helper` or `down`."""
        from bdops.lab.supervision import clean_environment

        self.stop_helper(name)
        environment = clean_environment(self.folder) | {"BDOPS_STATE_DIR": str(directories.state_dir())}
        with (self.folder / f"{name}.log").open("wb") as log:
            started = subprocess.Popen(
                [sys.executable, "-m", module, str(self.folder), *args],
                env=environment,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=subprocess.STDOUT,
                start_new_session=True,
            )
        (self.runtime / f"{name}.pid").write_text(str(started.pid))

    def stop_helper(self, name: str) -> None:
        """Stop a helper if it is running."""
        pid_file = self.runtime / f"{name}.pid"
        process = processes.from_pid_file(pid_file, self.folder)
        if process:
            processes.send_signal(process, signal.SIGTERM)
            for left in processes.wait_gone([process], 5):
                processes.send_signal(left, signal.SIGKILL)
        pid_file.unlink(missing_ok=True)

    # What clients of the lab need

    def deployment(self, component: str) -> Deployment:
        """Return one component from the lab's own inventory."""
        from bdops.inventory.load import load_inventory
        from bdops.registry import COMPONENTS, settings

        loaded = load_inventory(self.inventory, {name: settings(name) for name in COMPONENTS})
        for cluster in loaded.clusters:
            for deployment in cluster.deployments:
                if deployment.component == component:
                    return deployment
        raise ConfigError(f"{component} is not part of lab {self.name!r}", hint=f"bdops lab up {component}")
