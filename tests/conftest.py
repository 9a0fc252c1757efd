"""One lab of real servers for the whole run (tests/lab, tests/faults), with what the collected tests need.

A test module says what it needs: `pytestmark = pytest.mark.lab("kafka", "zk")`; without arguments it needs the
component that is in its path (tests/lab/kafka), or everything. `-n 2 --dist loadgroup` makes two labs that stand side
by side, and runs the modules that start servers of their own when one of them is done (`group`): most of the time a
test waits for its servers. `BDOPS_TEST_LAB=NAME` makes the tests use a lab that runs already (in BDOPS_STATE_DIR),
which is then neither loaded nor taken down.

A component whose recipe is optional is never in that lab: its tests take `optional_lab`. They are `thorough`,
but for those in `sampling.ALONE` and `sampling.USUAL`.
"""

from __future__ import annotations

import gc
import os
import shutil
import signal
import tempfile
import time
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any, TypeVar

import pytest
from hypothesis import HealthCheck, settings

from bdops.components.zk.lab import servers as zk
from bdops.core.redaction import known
from bdops.lab import recipes, status
from bdops.lab.lab import Lab
from bdops.registry import COMPONENTS
from tests.support.cli import Ran
from tests.support.labs import UP_TIMEOUT_S, against, own_lab
from tests.support.sampling import is_alone, is_slow, is_usual

if signal.getsignal(signal.SIGINT) is signal.SIG_IGN:
    # Begun in the background of a shell, which has its children ignore it: some tests are about it.
    signal.signal(signal.SIGINT, signal.default_int_handler)

gc.set_threshold(100_000)  # collecting tests makes many objects and little garbage

# A busy machine is slow, and no fault of a test. `make test-all` tries more (--hypothesis-profile=thorough).
patient = settings(deadline=None, suppress_health_check=[HealthCheck.too_slow, HealthCheck.function_scoped_fixture])
settings.register_profile("thorough", patient, max_examples=300)
settings.register_profile("usual", patient, max_examples=40)
settings.load_profile("usual")

T = TypeVar("T")
HEALTHY_TIMEOUT_S = 90

TESTS = Path(__file__).parent
Bdops = Callable[..., Ran]
GROUP = pytest.StashKey[str]()
"""The group that this process of pytest runs the tests of; none where there is one lab for all."""


def needed(item: pytest.Item) -> set[str]:
    """The components that a test needs."""
    marks = list(item.iter_markers("lab"))
    named = {component for mark in marks for component in mark.args}
    if named or not marks:
        return named
    return components_of_directory(item)


def components_of_directory(item: pytest.Item) -> set[str]:
    return set(item.path.parts) & set(COMPONENTS) or set(recipes.default_components())


def on_shared_lab(item: pytest.Item) -> bool:
    return "lab" in getattr(item, "fixturenames", ())


def group(item: pytest.Item) -> str:
    """The tests that run one after the other: those on one of two labs, or a module with servers of its own.

    A restore of ZooKeeper wants all clients away: HDFS is on the other lab.
    """
    if not on_shared_lab(item):
        return item.path.relative_to(TESTS).as_posix()
    return "kafka and zk" if (needed(item) or components_of_directory(item)) <= {"kafka", "zk"} else "all"


def on_this_lab(request: pytest.FixtureRequest) -> list[pytest.Item]:
    """The tests on the shared lab of this process of pytest."""
    own = request.config.stash.get(GROUP, None)
    return [item for item in request.session.items if on_shared_lab(item) and own in (None, group(item))]


def pytest_xdist_auto_num_workers() -> int:
    """For `-n auto`: quick tests run bdops in a process of its own, and wait for it half of the time."""
    return 2 * (os.cpu_count() or 1)


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """What takes longest begins first: the two labs, then the lab of older versions."""
    items.sort(key=lambda item: (not on_shared_lab(item), item.path.parent.name != "versions"))
    on_servers = [item for item in items if item.path.relative_to(TESTS).parts[0] in ("lab", "faults")]
    for item in on_servers:
        item.add_marker(pytest.mark.xdist_group(group(item)))
        if "optional_lab" in getattr(item, "fixturenames", ()):
            if not is_usual(item):
                item.add_marker(pytest.mark.alone if is_alone(item) else pytest.mark.thorough)
            item.add_marker(pytest.mark.timeout(UP_TIMEOUT_S))
        if is_slow(item):
            item.add_marker(pytest.mark.slow)


def pytest_collection_finish(session: pytest.Session) -> None:
    """The test that happens to start a lab may take as long as that takes. Who is first, `-m` and `-k` say."""
    firsts = {group(item): item for item in reversed(session.items) if on_shared_lab(item)}
    for first in firsts.values():
        first.add_marker(pytest.mark.timeout(UP_TIMEOUT_S))
    # Thousands of collected tests live to the end: the garbage collector need not walk them again and again.
    gc.freeze()


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    if hasattr(item.config, "workerinput") and item.get_closest_marker("xdist_group"):
        item.config.stash[GROUP] = group(item)


@pytest.fixture(scope="session")
def home(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A home folder without anybody's configuration."""
    return tmp_path_factory.mktemp("home")


@pytest.fixture(autouse=True)
def forget_secrets() -> None:
    """A process hides every secret that it has resolved. One test's password must not alter the next test's output."""
    known._patterns = {}


@pytest.fixture
def no_aws(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    """Hide all AWS credentials from botocore."""
    for name in [name for name in os.environ if name.startswith("AWS_")]:
        monkeypatch.delenv(name)
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")


@pytest.fixture(scope="session")
def new_state_dir() -> Iterator[Callable[[], Path]]:
    """Makes state folders of their own, with short paths; what is left in them at the end goes."""
    made: list[Path] = []

    def make() -> Path:
        made.append(Path(tempfile.mkdtemp(prefix="bdops-test-", dir="/tmp")))
        return made[-1]

    yield make
    for folder in made:
        shutil.rmtree(folder, ignore_errors=True)


@pytest.fixture(scope="session")
def lab(request: pytest.FixtureRequest, home: Path, new_state_dir: Callable[[], Path]) -> Iterator[Lab]:
    """The lab of this run, up and loaded. Fails, and with it every test that wants it, when it does not come up."""
    attach = os.environ.get("BDOPS_TEST_LAB")
    if attach:
        yield Lab.open(attach)
        return
    components = sorted(set().union(*(needed(item) for item in on_this_lab(request))))
    assert set(components) <= set(recipes.default_components()), "a test of an optional component takes `optional_lab`"
    with own_lab("test", components, components, home=home, state_dir=new_state_dir()) as running:
        yield running


@pytest.fixture(scope="session")
def bdops(lab: Lab, home: Path) -> Bdops:
    """Runs the real bdops against the lab, in a process of its own: exit code, stdout, stderr, parsed JSON."""
    return partial(against, lab, home=home)


@pytest.fixture(scope="module")
def optional_lab(request: pytest.FixtureRequest, home: Path, new_state_dir: Callable[[], Path]) -> Iterator[Lab]:
    """A lab for one module, up and loaded, with the components of its mark or of its folder."""
    if attach := os.environ.get("BDOPS_TEST_LAB"):
        yield Lab.open(attach)
        return
    components = sorted(needed(request.node) or components_of_directory(request.node))
    names = [component.partition("=")[0] for component in components]
    with own_lab("optional", components, names, home=home, state_dir=new_state_dir()) as running:
        yield running


@pytest.fixture(scope="module")
def optional_bdops(optional_lab: Lab, home: Path) -> Bdops:
    """As `bdops`, against `optional_lab`."""
    return partial(against, optional_lab, home=home)


@pytest.fixture(scope="session")
def eventually() -> Callable[..., Any]:
    """`eventually(probe, timeout_s)`: the probe's first true answer; its last answer or error fails the test."""

    def poll(probe: Callable[[], T], timeout_s: float) -> T:
        deadline = time.monotonic() + timeout_s
        while True:
            error: Exception | None = None
            answer: Any = None
            try:
                answer = probe()
            except Exception as e:
                error = e
            if error is None and answer:
                return answer
            if time.monotonic() >= deadline:
                if error:
                    raise error
                raise AssertionError(f"not within {timeout_s} s; the last answer was {answer!r}")
            time.sleep(0.2)

    return poll


@pytest.fixture(scope="module", autouse=True)
def lab_is_whole_after_the_module(request: pytest.FixtureRequest) -> Iterator[None]:
    """A fault that a module leaves behind fails that module, and does not poison the next one."""
    yield
    own = any(item.path == request.path for item in on_this_lab(request))
    if not own or request.session.shouldstop:
        return
    running: Lab = request.getfixturevalue("lab")
    deadline = time.monotonic() + HEALTHY_TIMEOUT_S
    wrong = status.health_problem(running)
    while wrong and time.monotonic() < deadline:
        time.sleep(0.5)
        wrong = status.health_problem(running)
    if not wrong and "zk" in running.components:
        # Its latencies count since its start: a slow minute of this module would be a warning in the next.
        for host in zk.HOSTS:
            zk.ask(running, host, "srst", timeout_s=30)
    if wrong:
        run: Bdops = request.getfixturevalue("bdops")
        run("lab", "fault", "--heal", "--name", running.name)
        run("lab", "up", *running.components, "--name", running.name)
        pytest.fail(f"{request.path.name} left the lab broken: {wrong}", pytrace=False)
