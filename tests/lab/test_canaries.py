"""Every command in every output format, on a secured lab with known passwords and oddly named objects.

No password may be in any output or file, no suggested command may run a name, and no page may have its markup.
"""

from __future__ import annotations

import gzip
import shlex
import shutil
import stat
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from bdops.commands.root import root_command
from bdops.components.es.lab.api import any_node
from bdops.components.es.lab.load import repository_dir
from bdops.components.kafka.lab import client as kafka_client
from bdops.components.kafka.lab import servers as kafka
from bdops.components.zk.lab import servers as zk
from bdops.lab import security
from bdops.registry import COMPONENTS
from tests.support.canaries import CANARY, FILES, ODD_INDEX, ODD_NAME, suggested_commands, texts_of, unsafe_commands
from tests.support.cli import Ran
from tests.support.labs import UP_TIMEOUT_S, own_lab
from tests.support.secured import Secured

pytestmark = pytest.mark.timeout(UP_TIMEOUT_S)

SYSTEMS = ("kafka", "zk", "es")
"""What a secured lab has. tests/contract/test_canary_states.py covers the others, from saved states."""
LEFT_OUT = {"lab", "docs", "completion", "pull", *COMPONENTS}
"""Among the shared commands: they manage the lab, print fixed text, or have a test of their own."""

ARGUMENTS = {
    "stop": "node1", "start": "node1", "can-stop": "node1", "log": "{log}", "state save": "{out}.state",
    "snapshot show": "{snapshot}", "snapshot hold": "{snapshot} --reason test", "snapshot release": "{snapshot}",
    "snapshot prune": "--keep 7d", "snapshot diff": "{snapshot}", "snapshot restore": "{snapshot}",
    "zk upgrade": "--to 3.9 --run true", "zk upgrade check": "--to 3.9", "kafka upgrade": "--to 4.3 --run true",
    "kafka upgrade check": "--to 4.3", "es upgrade": "--to 8.19 --run true", "es upgrade check": "--to 8.19",
    "zk tree": "--depth 2", "zk snapshot export": "{out}.export --root /zookeeper",
    "zk snapshot import": "{folder}/export.json --under /copy", "zk members add": "node4", "zk members remove": "3",
    "zk members replace": "3 node4",
    "kafka drain": "4", "kafka add": "4", "kafka decommission": "4", "kafka set-replication": "2 --topic orders",
    "kafka explain": "{folder}/drain.json orders-0", "kafka members": "{group}", "kafka lag": "--over 1s",
    "kafka reset-offsets": "{group} --to latest", "kafka delete-offsets": "{group}",
    "kafka leaders elect-stale": "orders-0", "kafka leaders elect-empty": "orders-0", "kafka leaders move-away": "4",
    "kafka topics diff": "{folder}/topics.yaml", "kafka topics apply": "{folder}/topics.yaml",
    "kafka settings set": "log.cleaner.backoff.ms=16s", "kafka settings rollout": "queued.max.requests=400",
    "settings diff": "{folder}/settings.yaml", "settings apply": "{folder}/settings.yaml",
    "zk settings rollout": "maxClientCnxns=70", "es settings rollout": "thread_pool.write.queue_size=900",
    "es settings set": "indices.recovery.max_bytes_per_sec=50mb",
    "kafka voters add": "node1", "kafka voters remove": "3", "kafka voters replace": "node3",
    "kafka transactions abort": "orders-0",
    "es drain": "node3", "es undrain": "node3", "es why": "{index}", "es repository clean-up": "{repository}",
    "es repository register": "second --setting location=second", "es reroute cancel": "{index} 0",
    "es reroute move": "{index} 0 --to node1", "es reroute allocate-stale": "{index} 0",
    "es reroute allocate-empty": "{index} 0 --node node1", "es indices delete": "{index}",
    "es indices close": "{index}", "es indices open": "{index}",
    "watch": "--count 1", "logs": "node1 -n 20000", "jobs start": "{folder}/plan.json", "jobs undo": "{job}",
    "jobs show": "{job}", "jobs follow": "{job}", "jobs resume": "{job}", "jobs abort": "{job}",
    "jobs throttle": "{job} 1MB/s", "run": "first-look -e of=node1", "ssh": "node1",
    "exec": "node1 -- cat {files}", "push": "{folder}/new.properties node1 {servers}/server.properties",
    "host restart": "node1", "host maintain": "node1 -- true", "host drain": "node3",
    "host undrain": "node3", "host look": "node1 --no-stacks", "inventory explain": "canary/node1 ssh.user",
    "inventory import-ansible": "{ansible}", "inventory init": "--zk {zk}",
}  # fmt: skip
"""By the whole command, or by its words after the system. A new command that needs an argument must be added."""
PLANTED = {
    ("kafka", "groups"): ODD_NAME,
    ("es", "shards"): ODD_INDEX,
    ("exec",): "user_alice=***",
    ("logs",): "jdbc:mysql://db/x?password=***",
}
"""What these commands must show: proof that the planted values reach bdops."""


@dataclass(frozen=True)
class Command:
    words: tuple[str, ...]
    has_dry_run: bool


def commands(node: Any, words: tuple[str, ...] = ()) -> Iterator[Command]:
    """Walk the command tree. A group that is a command too has a subcommand with its own name."""
    if not hasattr(node, "list_commands"):
        is_own = len(words) > 1 and words[-1] == words[-2]
        yield Command(words[:-1] if is_own else words, "dry_run" not in node.hidden_options and words != ("exec",))
        return
    for name in node.list_commands(None):
        yield from commands(node.get_command(None, name), (*words, name))


@dataclass(frozen=True)
class Canaries:
    """The lab with its planted passwords. `values` fill the arguments."""

    secured: Secured
    inventory: Path
    values: dict[str, str]

    def run(self, *argv: str) -> Ran:
        return self.secured.run(*argv, code=None, inventory=self.inventory)

    def run_in_format(self, command: Command, output: str) -> Ran:
        out = self.secured.scratch / "out" / "-".join((*command.words, output))
        template = ARGUMENTS.get(" ".join(command.words))
        if template is None:
            template = ARGUMENTS.get(" ".join(command.words[1:]), "") if command.words[0] in SYSTEMS else ""
        values = {**self.values, "out": out, "snapshot": self.values.get(f"{command.words[0]} snapshot")}
        options = ["-o", output, *(["--dry-run"] if command.has_dry_run else [])]
        if output == "table":
            options += ["-v", "--html", f"{out}.html", *(["--plan-out", f"{out}.plan"] if command.has_dry_run else [])]
        done = self.run(*command.words, *options, *shlex.split(template.format(**values)))
        assert "--help`" not in done.stderr or command.words == ("run",), f"{command.words}: {done.stderr}"
        assert "internal error" not in done.stderr, f"{command.words}: {done.stderr}"
        return done

    def leaks(self, sources: Iterable[tuple[str, bytes]]) -> list[tuple[str, bytes]]:
        """Return each source with a password, and the text before that password."""
        lab = self.secured.lab
        digest = zk.super_digest(security.password(lab, zk.SUPER)).rpartition(":")[2]
        secrets = (CANARY.encode(), digest.encode(), *self.secured.secrets().values())
        return [
            (name, content[max(0, at - 200) : at])
            for name, content in sources
            for secret in secrets
            if (at := content.find(secret)) >= 0
        ]


def contents(files: Iterable[Path]) -> Iterator[tuple[str, bytes]]:
    for file in files:
        if stat.S_ISREG(file.lstat().st_mode):
            yield str(file), gzip.decompress(file.read_bytes()) if file.suffix == ".gz" else file.read_bytes()


def plant_in_kafka(secured: Secured) -> None:
    password = {"listener.name.plaintext.ssl.key.password": f"{CANARY} {CANARY}"}
    kafka_client.set_configs(secured.lab, "broker", "1", password)
    kafka_client.commit(secured.lab, ODD_NAME, "orders", {0: 10**9})  # Beyond the end, so that a check names it.


def plant_in_es(secured: Secured) -> None:
    node = any_node(secured.lab)
    settings = {
        "cluster.metadata.ldap.bind_password": f"{CANARY}; {CANARY}",
        "cluster.metadata.exporter": f"https://monitor:{CANARY}@metrics.invalid/",
    }
    node.put("_cluster/settings", {"persistent": settings}, timeout_s=60)
    index = "".join(f"%{byte:02x}" for byte in ODD_INDEX.encode())
    node.put(index, {"settings": {"number_of_replicas": 3}}, timeout_s=60)


def plant_in_files(secured: Secured, systems: list[str]) -> tuple[Path, dict[str, str]]:
    """Write server files and logs. Return an inventory that names them, and the values for `ARGUMENTS`."""
    lab, folder = secured.lab, secured.scratch
    servers = lab.host("node1").folder / "canaries"
    servers.mkdir()
    (folder / "out").mkdir()
    for name, text in FILES.items():
        (servers / name).write_text(text)
    files = [*servers.iterdir(), zk.config_file(lab, "node1"), zk.jaas_file(lab, "node1")]
    if "kafka" in systems:  # Under another name, because an archive keeps one file of each name.
        files.append(Path(shutil.copy(kafka.config_file(lab, "node1"), servers / "broker.properties")))
    line = (
        f"2026-03-01 12:00:00,000 ERROR java.io.IOException: cannot open jdbc:mysql://db/x?password={CANARY};{CANARY}\n"
    )
    for log in (folder / "server.log", *lab.host("node1").logs.glob("*.log")):
        with log.open("a") as file:
            file.write(line)
    (folder / "new.properties").write_text(f"broker.id=1\nssl.keystore.password={CANARY} new {CANARY}\n")
    (folder / "hosts.ini").write_text(f"[kafka]\nk1 ansible_ssh_pass={CANARY} db=postgres://u:{CANARY}@db/x\n")
    (folder / "settings.yaml").write_text("settings: {}\n")
    (folder / "topics.yaml").write_text("version: 1\ntopics:\n  fresh: {partitions: 1, replicas: 3}\n")

    def with_files(component: dict[str, Any], hosts: object) -> None:
        component["instances"]["node1"]["service"] = {"files": list(map(str, files))}

    return secured.inventory(with_files), {
        "folder": str(folder), "servers": str(servers), "files": shlex.join(map(str, files)),
        "log": str(folder / "server.log"), "ansible": str(folder / "hosts.ini"), "group": shlex.quote(ODD_NAME),
        "index": shlex.quote(ODD_INDEX), "zk": f"{lab.host('node1').address}:{zk.CLIENT_PORT}",
    }  # fmt: skip


@pytest.fixture(scope="module")
def canaries(
    request: pytest.FixtureRequest, new_state_dir: Callable[[], Path], tmp_path_factory: pytest.TempPathFactory
) -> Iterator[Canaries]:
    """ZooKeeper, and the other systems whose tests are selected."""
    selected = " ".join(item.name for item in request.session.items if item.path == request.path)
    systems = [system for system in SYSTEMS if system == "zk" or f"[{system}" in selected]
    home, scratch = tmp_path_factory.mktemp("home"), tmp_path_factory.mktemp("canaries")
    with own_lab("canary", (*systems, "--secure"), ("--factor", "0.1"), home=home, state_dir=new_state_dir()) as lab:
        secured = Secured(lab, "zk", home, scratch)
        planted = Canaries(secured, *plant_in_files(secured, systems))
        planted.run("check", "--record")  # The history then records the planted settings as changes.
        if "kafka" in systems:
            plant_in_kafka(secured)
            planted.run("kafka", "drain", "4", "--dry-run", "--plan-out", str(scratch / "drain.json"))
        if "es" in systems:
            plant_in_es(secured)
            planted.values["repository"] = secured.run("es", "repository", "list", "-o", "name").stdout.split()[0]
        for system in systems:
            planted.run(system, "snapshot", "create", "--yes", "--reason", f"rotate db.password={CANARY}")
            planted.values[f"{system} snapshot"] = secured.run(system, "snapshot", "list", "-o", "name").stdout.split()[
                0
            ]
        planted.values["job"] = secured.run("jobs", "list", "-o", "name").stdout.split()[0]
        secured.run("zk", "snapshot", "export", str(scratch / "export.json"), "--root", "/zookeeper")
        planted.run("zk", "restart", "node1", "--dry-run", "--plan-out", str(scratch / "plan.json"))
        planted.run("check", "--record", "--textfile", str(scratch / "out" / "checks.prom"))
        yield planted


def test_the_archive_of_an_incident_has_the_files_without_their_passwords(canaries: Canaries) -> None:
    folder = canaries.secured.scratch / "out" / "incident"
    canaries.run("run", "first-look", "-e", "of=node1", "-e", f"folder={folder}", "--yes")
    (archive,) = folder.iterdir()
    content = gzip.decompress(archive.read_bytes())
    assert b"delegation.token.max.lifetime.ms=604800000\nssl.keystore.password=***\n" in content
    assert b"user_super=***" in content
    assert canaries.leaks(contents([archive])) == []


def test_the_users_own_bytes_are_unchanged_and_private(canaries: Canaries, tmp_path: Path) -> None:
    file = f"{canaries.values['servers']}/server.properties"
    secured = Secured(canaries.secured.lab, "zk", canaries.secured.home, tmp_path)
    secured.run("pull", "node1", file, str(tmp_path / "pulled"))
    (copy,) = (path for path in (tmp_path / "pulled").rglob("*") if path.is_file())
    assert (copy.read_text(), stat.S_IMODE(copy.stat().st_mode)) == (FILES["server.properties"], 0o600)
    assert secured.run("exec", "node1", "--raw", "--", "cat", file).stdout.endswith(FILES["server.properties"])
    (row,) = secured.run("exec", "node1", "--raw", "-o", "json", "--", "cat", file).json["data"]["hosts"]
    assert row["stdout"] == FILES["server.properties"]


def cases() -> Iterator[Any]:
    """Plans are slow to make and use the renderers of all reports, so their YAML and names are thorough tests."""
    for command in commands(root_command()):
        first = command.words[0]
        if first in SYSTEMS or first not in LEFT_OUT:
            name = "-".join(command.words if first in SYSTEMS else ("shared", *command.words))
            monitoring = ("nagios", "prometheus") if command.words[-1] == "check" else ()
            if command.has_dry_run:
                yield pytest.param(command, ("table", "json"), id=name)
                yield pytest.param(command, ("yaml", "name"), id=f"{name}-rare", marks=pytest.mark.thorough)
            else:
                yield pytest.param(command, ("table", "json", "yaml", "name", *monitoring), id=name)


@pytest.mark.parametrize(("command", "formats"), list(cases()))
def test_a_command_leaks_no_password_and_runs_no_name(
    command: Command, formats: tuple[str, ...], canaries: Canaries, tmp_path: Path
) -> None:
    with ThreadPoolExecutor(len(formats)) as pool:
        runs = dict(zip(formats, pool.map(partial(canaries.run_in_format, command), formats), strict=True))
    files = sorted((canaries.secured.scratch / "out").glob("-".join((*command.words, "*.*"))))
    printed = [(output, (done.stdout + done.stderr).encode()) for output, done in runs.items()]
    assert canaries.leaks([*printed, *contents(files)]) == []
    assert [file.name for file in files if file.suffix == ".html" and "; <b>" in file.read_text()] == []
    suggested: set[str] = set()
    with suppress(KeyError, ValueError):  # Some commands, such as `cron print`, have one format only.
        suggested = suggested_commands(texts_of(runs["json"].json))
    assert unsafe_commands(suggested, tmp_path) == []
    if expected := PLANTED.get(command.words):
        assert any(expected in text for text in texts_of(runs["json"].json))


def test_no_file_that_bdops_has_written_has_a_password(canaries: Canaries) -> None:
    """It comes last. Only the files of the servers and the lab's own passwords are left out."""
    lab = canaries.secured.lab
    inputs = {lab.folder / "security", repository_dir(lab), *(host.folder for host in lab.hosts)}
    tops = (lab.folder.parent.parent, canaries.secured.scratch / "out", canaries.secured.home)
    files = [file for top in tops for file in top.rglob("*") if inputs.isdisjoint(file.parents)]
    assert {"journal.jsonl", "plan.json", "checks.prom"} <= {file.name for file in files}
    # A ZooKeeper snapshot must keep the digests in its ACLs to restore them. It is private, and has no password.
    snapshots = [file for file in files if file.suffix == ".zksnap"]
    assert {stat.S_IMODE(file.stat().st_mode) for file in snapshots} == {0o600}
    assert not any(CANARY.encode() in file.read_bytes() for file in snapshots)
    files = [file for file in files if file not in snapshots]
    assert canaries.leaks([("output", "".join(canaries.secured.outputs).encode()), *contents(files)]) == []
