"""One command on 100 hosts by `bdops exec`, by Ansible's raw module, clush and ssh: the same sshd, in one run.

    python -m benchmarks.exec_fanout [--hosts 1000]

Of more than 100 hosts Ansible is left out, and `bdops check` of all of them has a bar of 20 s, as `bdops exec` has. The
CPU of the sshd, with their children, is reported separately.

Real hosts have their own processors; these share the client's. `--light-hosts` (as root) makes them cheaper for all
clients: each sshd sees only its own processes, and forks for a connection without loading its program again.

The hosts are 100 loopback addresses, with strict host keys, a fan-out of 32, and a new connection for each host, by one
key exchange for all (`--kex any`: each as it prefers; OpenSSH's post-quantum one alone costs it 60 ms of CPU). The
requirements: faster than both, and at most half of clush's CPU (user and system, of the client and its children).
Ansible and ClusterShell are installed into a virtual environment that is thrown away (`--tools FOLDER` keeps it).
"""

from __future__ import annotations

import argparse
import os
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

from bdops.inventory.ranges import fold
from bdops.lab.hosts import find_sshd
from benchmarks.timing import BDOPS

PORT = 22977
FANOUT = 32
# sshd listens on at most so many addresses (MAX_LISTEN_SOCKS).
PER_SSHD = 16
FLEET_BAR_S = 20.0
APART = ("unshare", "--pid", "--mount-proc", "--kill-child")


@dataclass(frozen=True, slots=True)
class Cost:
    """Wall and CPU time of one run, in seconds, its peak memory in MiB, and the CPU time of the sshd."""

    wall_s: float
    cpu_s: float
    peak_mib: float
    sshd_cpu_s: float


def addresses(hosts: int) -> list[str]:
    return [f"127.0.{77 + n // 100}.{1 + n % 100}" for n in range(hosts)]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--runs", type=int, default=5, help="after one that is thrown away; 0: that one alone counts")
    parser.add_argument("--hosts", type=int, default=100)
    parser.add_argument(
        "--tools", type=Path, help="a virtual environment with ansible-core and ClusterShell, made if absent"
    )
    parser.add_argument("--kex", choices=("same", "any"), default="same")
    parser.add_argument("--light-hosts", action="store_true")
    asked = parser.parse_args()
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="bdops-fanout-")))
        bin_ = tools(asked.tools or folder / "tools")
        kex = "KexAlgorithms curve25519-sha256@libssh.org\n" if asked.kex == "same" else ""
        servers = stack.enter_context(sshds(folder, asked.hosts, kex, light=asked.light_hosts))
        commands = commands_of(folder, bin_, asked.hosts)
        taken: dict[str, list[Cost]] = {name: [] for name in commands}
        # They take turns, so that all see the same load; the first round is thrown away.
        for _ in range(asked.runs + 1):
            for name, (argv, env) in commands.items():
                taken[name].append(measured(argv, env, asked.hosts, servers))
    return print_costs(taken, asked.hosts)


def tools(venv: Path) -> Path:
    """The programs of Ansible and ClusterShell."""
    if not (venv / "bin" / "clush").exists():
        subprocess.run([sys.executable, "-m", "venv", str(venv)], check=True)
        pip = [str(venv / "bin" / "python"), "-m", "pip", "install", "--quiet", "--disable-pip-version-check"]
        subprocess.run([*pip, "ansible-core", "ClusterShell"], check=True)
    return venv / "bin"


@contextmanager
def sshds(folder: Path, hosts: int, more: str = "", *, light: bool = False) -> Iterator[list[int]]:
    """The sshd of all addresses, by their pids: one host key, one key that is let in."""
    for name in ("host_key", "key"):
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(folder / name)], check=True)
    public = (folder / "host_key.pub").read_text().split()[:2]
    names = addresses(hosts)
    (folder / "known_hosts").write_text("".join(f"[{a}]:{PORT} {' '.join(public)}\n" for a in names))
    (folder / "home").mkdir()
    if os.getuid() == 0:
        Path("/run/sshd").mkdir(mode=0o755, exist_ok=True)
    running = []
    try:
        for first in range(0, hosts, PER_SSHD):
            config = folder / f"sshd_config.{first}"
            config.write_text(
                "\n".join(f"ListenAddress {a}:{PORT}" for a in names[first : first + PER_SSHD])
                + f"\nHostKey {folder}/host_key\nAuthorizedKeysFile {folder}/key.pub\nPidFile none\nStrictModes no\n"
                # Not this user's own start-up files, whose work would drown what is measured.
                f"SetEnv HOME={folder}/home\n"
                "UsePAM no\nPasswordAuthentication no\nUseDNS no\nMaxStartups 500\nPermitRootLogin prohibit-password\n"
                + more
            )
            argv = [find_sshd() or "sshd", "-D", "-f", str(config)]
            running.append(subprocess.Popen([*APART, *argv, "-r"] if light else argv, stderr=subprocess.DEVNULL))
        wait_for(folder, names[-1])
        yield [int(children_of(process.pid)) if light else process.pid for process in running]
    finally:
        for process in running:
            process.kill()
            process.wait(30)


def wait_for(folder: Path, address: str) -> None:
    deadline = time.monotonic() + 30
    while subprocess.run(["ssh", *ssh_options(folder), address, "true"], capture_output=True).returncode:
        if time.monotonic() > deadline:
            raise SystemExit("the sshd did not come up")
        time.sleep(0.1)


def ssh_options(folder: Path) -> list[str]:
    return [
        "-F", "none", "-i", str(folder / "key"), "-p", str(PORT), "-o", f"UserKnownHostsFile={folder}/known_hosts",
        "-o", "StrictHostKeyChecking=yes", "-o", "BatchMode=yes", "-o", "ControlMaster=no", "-o", "IdentitiesOnly=yes",
    ]  # fmt: skip


def commands_of(folder: Path, bin_: Path, hosts: int) -> Mapping[str, tuple[Sequence[str], Mapping[str, str]]]:
    env = {k: v for k, v in os.environ.items() if not k.startswith(("BDOPS_", "ANSIBLE_", "SSH_", "PYTHONDONT"))}
    names = fold(addresses(hosts))
    (folder / "inventory.yaml").write_text(
        f"clusters:\n  bench:\n    ssh: {{port: {PORT}, keys: {folder}/key, agent: false, connect_timeout_s: 60, "
        f"known_hosts: {folder}/known_hosts}}\n    hosts:\n      '{names}': {{}}\n"
        # Nothing of HDFS runs: `bdops check` asks the hosts that something should run on.
        f"    components:\n      hdfs:\n        data_dirs: [/tmp]\n        roles:\n"
        f"          namenode: {{hosts: {addresses(1)[0]}}}\n          datanode: {{hosts: '{names}'}}\n"
    )
    (folder / "hosts.ini").write_text("".join(f"{a} ansible_port={PORT}\n" for a in addresses(hosts)))
    (folder / "ansible.cfg").write_text("[defaults]\n")
    options = " ".join(ssh_options(folder))
    ansible = {
        "ANSIBLE_SSH_ARGS": options,
        "ANSIBLE_HOME": str(folder / "ansible"),
        "ANSIBLE_CONFIG": str(folder / "ansible.cfg"),
        "ANSIBLE_NOCOLOR": "1",
    }
    (folder / "hosts").write_text("\n".join(addresses(hosts)))
    commands = {
        "bdops exec": (
            [
                BDOPS,
                "exec",
                "-i",
                str(folder / "inventory.yaml"),
                "bench",
                "--parallel",
                str(FANOUT),
                "--",
                "echo",
                "hello",
            ],
            env,
        ),
        "clush -b": (
            [str(bin_ / "clush"), "-b", "-f", str(FANOUT), "-o", options, "-w", names, "echo hello"],
            env,
        ),
        "ssh": (
            ["sh", "-c", f"xargs -P {FANOUT} -I HOST ssh {options} HOST echo hello <{folder}/hosts"],
            env,
        ),
        "bdops check": ([BDOPS, "--timeout", "60s", "check", "-v", "-i", str(folder / "inventory.yaml")], env),
        "ansible -m raw": (
            [
                str(bin_ / "ansible"),
                "all",
                "-i",
                str(folder / "hosts.ini"),
                "-f",
                str(FANOUT),
                "-m",
                "raw",
                "-a",
                "echo hello",
            ],
            env | ansible,
        ),
    }
    return {
        name: each for name, each in commands.items() if name != ("bdops check" if hosts <= 100 else "ansible -m raw")
    }


def measured(argv: Sequence[str], env: Mapping[str, str], hosts: int, servers: Sequence[int]) -> Cost:
    """One run, which must have reached every host."""
    before_s = cpu_of(servers)
    with tempfile.TemporaryFile("w+") as output:
        started = time.perf_counter()
        process = subprocess.Popen(argv, env=env, stdout=output, stderr=subprocess.STDOUT, stdin=subprocess.DEVNULL)
        _, status, used = os.wait4(process.pid, 0)
        wall_s = time.perf_counter() - started
        process.returncode = os.waitstatus_to_exitcode(status)
        output.seek(0)
        text = output.read()
    if "check" in argv:
        reached = f"{hosts} of {hosts} hosts reached by SSH" in text
    else:
        count = text.count("hello")
        reached = process.returncode == 0 and (count >= hosts or (count == 1 and fold(addresses(hosts)) in text))
    if not reached:
        raise SystemExit(f"{argv[0]} ended with {process.returncode}:\n{text[-3000:]}")
    return Cost(wall_s, used.ru_utime + used.ru_stime, used.ru_maxrss / 1024, cpu_of(servers) - before_s)


def children_of(pid: int) -> str:
    return Path(f"/proc/{pid}/task/{pid}/children").read_text()


def cpu_of(servers: Sequence[int]) -> float:
    """User and system time of the sshd with their children, in s, once these have ended."""
    deadline = time.monotonic() + 30
    while any(children_of(pid) for pid in servers):
        if time.monotonic() > deadline:
            raise SystemExit("sessions are left over")
        time.sleep(0.05)
    fields = [Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split() for pid in servers]
    return sum(int(ticks) for each in fields for ticks in each[11:15]) / os.sysconf("SC_CLK_TCK")


def print_costs(taken: Mapping[str, list[Cost]], hosts: int) -> int:
    def median(name: str, field: str) -> float:
        return statistics.median(getattr(cost, field) for cost in taken[name][1:] or taken[name])

    ours, load = "bdops exec", os.getloadavg()[0]
    print(f"{hosts} hosts, fan-out {FANOUT}; medians; load average {load:.1f} on {os.cpu_count()} cores")
    wall = {name: median(name, "wall_s") for name in taken}
    cpu = {name: median(name, "cpu_s") for name in taken}
    for name in taken:
        ratios = f"   bdops exec takes {wall[ours] / wall[name]:.2f} of it, {cpu[ours] / cpu[name]:.2f} CPU"
        print(
            f"{name:16} {wall[name]:7.2f} s wall {cpu[name]:7.2f} s CPU {median(name, 'peak_mib'):4.0f} MiB, "
            f"sshd {median(name, 'sshd_cpu_s'):6.2f} s CPU{'' if name.startswith('bdops') else ratios}"
        )
    met = {
        "faster than all": all(wall[ours] < s for name, s in wall.items() if not name.startswith("bdops")),
        "at most half of clush's CPU": cpu[ours] <= 0.5 * cpu["clush -b"],
    }
    if hosts > 100:
        met[f"exec and check in {FLEET_BAR_S:.0f} s"] = max(wall[ours], wall["bdops check"]) <= FLEET_BAR_S
    for what, is_met in met.items():
        print(f"{what}: {'met' if is_met else 'NOT met'}")
    return 0 if all(met.values()) else 1


if __name__ == "__main__":
    if shutil.which("ssh") is None or shutil.which("ssh-keygen") is None:
        raise SystemExit("needs OpenSSH's client")
    sys.exit(main())
