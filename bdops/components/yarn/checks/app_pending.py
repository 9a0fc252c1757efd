"""Why an application waits. Pure.

The texts are those of the schedulers' diagnostics (CSAMContainerLaunchDiagnosticsConstants, FSAppAttempt,
MaxRunningAppsEnforcer). Where there are none, as before Hadoop 2.8, the queue's own numbers may tell.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from heapq import nlargest

from bdops.components.yarn.checks.app_running import is_launcher
from bdops.components.yarn.facts import DRAINING
from bdops.components.yarn.state import App, Node, Queue, Want, YarnState
from bdops.core.indexes import group_by, per_state
from bdops.core.shell import quote
from bdops.core.units import format_duration, format_list, format_size, plural

_KEY = "yarn.scheduler.capacity.{queue}"
_MORE_MASTERS = f"raise {_KEY}.maximum-am-resource-percent (fair scheduler: maxAMShare)"
_REFRESH = ", then `yarn rmadmin -refreshQueues`"
_ACTIVITIES = (
    "\nThe capacity scheduler tells why it passes one over: ask /ws/v1/cluster/scheduler/app-activities/{id} twice, "
    "some seconds apart (Hadoop 3.3). If nothing starts in any queue, `jstack PID` shows whether the scheduler hangs"
)


@dataclass(frozen=True, slots=True)
class Why:
    """What holds an application, and what to do. In `remedy`, `{queue}` is its queue's path, `{node}` its master's."""

    limit: str
    remedy: str


STORE = Why(
    "the ResourceManager has not stored it yet",
    "its state store is slow, fenced or out of reach: `bdops zk check` (or HDFS, if the store is there).\n`bdops yarn "
    "log FILE` on the log of the active ResourceManager tells which; `jstack PID` shows what the store waits for",
)
TOKENS = Why(
    "the ResourceManager has not accepted it yet",
    "it renews the application's tokens first, and a NameNode or KMS may not answer.\n"
    "`jstack PID` of the active one shows what its DelegationTokenRenewer threads wait for. "
    "Without Kerberos, look at its event dispatcher there",
)
RECOVERED = Why(
    "its master has not come back since the ResourceManager changed", "YARN gives it ten minutes, then tries anew"
)
LAUNCHING = Why(
    "its master has a container, and the ResourceManager has not launched it",
    "does the ResourceManager reach that node? Lost nodes hold up the threads that launch masters: `bdops yarn nodes`, "
    "and raise yarn.resourcemanager.amlauncher.thread-count",
)
STARTING = Why(
    "its master has a container, and has not registered",
    "`yarn logs -applicationId ID`: does it reach the scheduler's port? No log: its files are not there yet, see the "
    "NodeManager's log on {node}.\nSpark in cluster mode registers only when the program makes its SparkContext: does "
    "it work or wait before that, or set the master to `local`?",
)
NO_NODES = Why("no node takes work", "`bdops yarn nodes`")
NO_LABEL = Why(
    "no running node has its label",
    "`bdops yarn nodes -v`; `yarn rmadmin -replaceLabelsOnNode`. By default such a node takes no other work",
)
QUEUE_MASTERS = Why("the queue's limit for application masters", _MORE_MASTERS + _REFRESH)
USER_MASTERS = Why(
    "the user's limit for application masters", f"raise {_KEY}.user-limit-factor, or {_MORE_MASTERS[6:]}"
)
USER_LIMIT = Why("the user's limit in the queue", f"raise {_KEY}.user-limit-factor{_REFRESH}")
PARALLEL = Why(
    "the limit of running applications",
    f"raise {_KEY}.max-parallel-apps (fair scheduler: maxRunningApps), or the same of the user",
)
QUEUE_FULL = Why("the queue's maximum", f"raise {_KEY}.maximum-capacity (fair scheduler: maxResources){_REFRESH}")
NO_SHARE = Why(
    "the queue has no share of the nodes without a label",
    f"is {_KEY}.capacity 0, or that of a queue above? Raise it, or ask for a label. Then, and if it is not 0, "
    "`yarn rmadmin -refreshQueues`.\nA queue that YARN made itself may have lost its share when the ResourceManager "
    "started before the nodes (YARN-11682). Fair scheduler: its weight and maxResources",
)
FULL = Why("no node has room for its master", "`bdops yarn apps` shows who uses the memory; `bdops yarn kill` ends one")
UNTOLD = Why(
    "YARN does not say why",
    "`bdops yarn queues`; has its user all that user-limit-factor allows? Does its master need more memory, cores or "
    "GPUs than any node has free?" + _ACTIVITIES,
)
TOO_LARGE = Why(
    "no node is that large",
    "ask for smaller containers, or raise yarn.nodemanager.resource.memory-mb if the hosts have that much",
)
NO_ROOM = Why("no node has that much free", FULL.remedy)
_ALONE = (
    "no other application runs, so waiting does not help: ask for smaller containers or a smaller master, add nodes, "
    "or raise yarn.nodemanager.resource.memory-mb if the hosts have that much"
)
_ITS_OWN = (
    "its own containers fill the nodes: it gets more as these end, and never where they last, as executors do. Ask for "
    "fewer or smaller ones, or add nodes"
)
_LOCKED = (
    "masters fill the queue, and each waits for containers: none can end. Kill the youngest ones (`bdops yarn kill`): "
    "their owners must submit them again."
    f"\nThen let fewer start at once: lower {_KEY}.maximum-am-resource-percent (fair scheduler: maxAMShare)"
)
_LOCKED_SHARE = 0.75
_FLOOD = 100
_MASTERS_SHARE, _SOME_APPS = 1 / 3, 3
"""Of the memory that a queue uses. Where fewer applications work there, the largest one tells more."""
_REDUCERS = (
    "If its reducers run while maps wait, they hold the room: raise mapreduce.job.reduce.slowstart.completedmaps"
)
RESERVED = Why(
    "what is free is reserved for larger containers that do not fit yet",
    "a node with a reservation takes nothing else until that container fits. Let its application ask for smaller "
    "containers, or end what runs long on those nodes",
)
LABEL_SHARE = Why(
    "nodes with that label have room",
    f"is {_KEY}.accessible-node-labels.{{label}}.capacity set? It is 0 by default.\nThe queues above need it too, root "
    f"among them. Look at the queue's maximum and the user's limit for that label{_REFRESH}",
)
NOT_GIVEN = Why(
    "YARN does not say why",
    "`bdops yarn queues`; is a queue above at its limit, or its user "
    "(user-limit-factor, minimum-user-limit-percent)?"
    " Does it ask for more cores or GPUs than any node has free, or for certain hosts?" + _ACTIVITIES,
)
ALL_LABELLED = Why(
    "it asks for no label, and each running node has one",
    f"let it ask for a label, or set {_KEY}.default-node-label-expression{_REFRESH}. Or take the label off some nodes",
)
LABEL_FULL = Why(
    "the queue's maximum of the nodes with its label",
    f"raise {_KEY}.accessible-node-labels.{{label}}.maximum-capacity{_REFRESH}",
)
NO_LABEL_SHARE = Why("the queue has no share of the nodes with its label", LABEL_SHARE.remedy)
ABOVE_FULL = Why(
    "the maximum of a queue above",
    f"raise yarn.scheduler.capacity.{{above}}.maximum-capacity (fair scheduler: maxResources){_REFRESH}",
)
NO_CORES = Why(
    "no node with that much memory has that many cores free",
    "ask for fewer cores, or raise yarn.nodemanager.resource.cpu-vcores, which is 8 unless it is set. Cores count "
    "only with DominantResourceCalculator, or the fair scheduler's drf",
)
NO_GPUS = Why(
    "no node with that much memory has that many GPUs free",
    "`yarn node -status NODE` shows its GPUs. If it has none, look at yarn.nodemanager.resource-plugins and at the "
    "NodeManager's log. Else wait, or ask for fewer",
)
PLACED = Why(
    "it takes only certain hosts or racks",
    "/ws/v1/cluster/apps/{id} names them. They must be spelt as in `bdops yarn nodes -v`, and have room. Or let the "
    "application take any host",
)
SHUNNED = Why(
    "it shuns the nodes where an earlier master of it failed",
    "`yarn applicationattempt -list ID` names the attempts, and `yarn logs -applicationId ID` why they failed. Mend "
    "that, and submit it again",
)
UNMANAGED = Why(
    "its master runs outside YARN, and has not registered",
    "read the log of the client that submitted it: that has the master. If the client is gone, `bdops yarn kill ID`",
)
LASTING = (NO_LABEL, ALL_LABELLED, TOO_LARGE, NO_SHARE, NO_LABEL_SHARE)
"""No other application's end helps against these."""

_PARTS_OF_A_SHARE = (QUEUE_MASTERS, USER_MASTERS, USER_LIMIT, QUEUE_FULL, UNTOLD)

_SIGNS = (
    (r"recovered after RM restart", RECOVERED),
    (r"Scheduler has assigned a container for AM", LAUNCHING),
    (r"AM container is launched", STARTING),
    (r"since it's unmanaged", UNMANAGED),
    (r"cluster resource is empty", NO_NODES),
    (r"User's AM resource limit exceeded", USER_MASTERS),
    (r"Queue's AM resource limit exceeded|exceeds maximum AM resource", QUEUE_MASTERS),
    (r"User capacity has reached its maximum", USER_LIMIT),
    (r"limit of runnable applications", PARALLEL),
    (r"exceeds current queue or its parents maximum", QUEUE_FULL),
    (r"as its black listed", SHUNNED),
    (r"request locality is not matching", PLACED),
)


def waiting(state: YarnState) -> list[App]:
    """The applications that do not run yet, the longest waiting first."""
    return sorted((a for a in state.apps or () if a.state != "RUNNING"), key=lambda a: -(waited_s(a) or 0))


def waited_s(app: App) -> float | None:
    return app.age_s if app.attempt_age_s is None else app.attempt_age_s


def label_of(app: App) -> str | None:
    """That of its master. One that comes from the queue's default is only in the diagnostics."""
    said = re.search(r"AM Partition = ([\w-]+)", app.diagnostics)
    return app.label or (said[1] if said else None)


def _master_of(app: App) -> Want | None:
    """What its master asks for, where that is told."""
    if app.wants:
        return app.wants[0]
    said = re.search(r"Resource [Rr]equest ?[=:] <memory:(\d+), vCores:(\d+)", app.diagnostics)
    return Want(count=1, mb=int(said[1]), cores=int(said[2]), label=label_of(app)) if said else None


def queue_of(state: YarnState, name: str) -> Queue | None:
    """An application names its queue by the path, or by the last part of it."""
    found = _queues_by_name(state).get(name, ())
    return found[0] if len(found) == 1 else None


def names_of(queue: Queue) -> set[str]:
    return {queue.path, queue.path.rpartition(".")[2]}


@per_state
def _queues_by_name(state: YarnState) -> dict[str, list[Queue]]:
    queues = defaultdict(list)
    for queue in state.queues or ():
        for name in names_of(queue):
            queues[name].append(queue)
    return dict(queues)


@per_state
def apps_by_queue(state: YarnState) -> dict[str, list[App]]:
    """The applications by the name that they use for their queue."""
    return group_by(state.apps or (), lambda app: app.queue)


class Reasons:
    """Why the applications of one state wait; made once, asked for thousands."""

    def __init__(self, state: YarnState) -> None:
        self._queues = {name: queue_of(state, name) for name in {a.queue for a in state.apps or ()}}
        self._state = state
        self._nodes = state.nodes
        self._running = Counter(a.queue for a in state.apps or () if a.state == "RUNNING")
        self._apps = apps_by_queue(state)
        self._lacks: dict[Want, Why | None] = {}
        self._node_notes: dict[tuple[Why, Want], list[str]] = {}
        self._total_mb = state.totals.total_mb if state.totals else None
        self._users_mb: Counter[tuple[str, str]] = Counter()
        self._users: dict[str, set[str]] = defaultdict(set)
        for app in (a for a in state.apps or () if not a.label):
            self._users_mb[app.queue, app.user] += app.used_mb or 0
            if app.containers or app.used_mb:
                self._users[app.queue].add(app.user)
        # A container is reserved where it does not fit: it is larger than what is free there.
        reserved_mb = sum(a.reserved_mb or 0 for a in state.apps or () if not a.label)
        plain = [n for n in state.nodes or () if n.state == "RUNNING" and not n.labels]
        self._is_all_reserved = 0 < sum(n.free_mb or 0 for n in plain) <= reserved_mb
        self._free_mb: dict[str | None, int] | None = None if state.nodes is None else {}
        """The most that a running node has free, by label."""
        for node in (n for n in state.nodes or () if n.state == "RUNNING"):
            assert self._free_mb is not None
            for label in node.labels or (None,):
                free_mb = _SMALLEST_MASTER_MB if node.free_mb is None else node.free_mb
                self._free_mb[label] = max(free_mb, self._free_mb.get(label, 0))

    def of(self, app: App) -> Why:
        if app.state != "ACCEPTED":
            return STORE if app.state == "NEW_SAVING" else TOKENS
        said = next((why for sign, why in _SIGNS if re.search(sign, app.diagnostics)), None)
        # Without nodes every limit is 0, and YARN names the limit.
        label = label_of(app)
        if said not in (RECOVERED, LAUNCHING, STARTING, UNMANAGED) and self._free_mb is not None:
            if not self._free_mb:
                return NO_NODES
            if label not in self._free_mb:
                return NO_LABEL if label else ALL_LABELLED
        why, queue = said or self._by_numbers(app), self._queues.get(app.queue)
        if why in _PARTS_OF_A_SHARE and self._has_no_share(app):
            return NO_LABEL_SHARE if label else NO_SHARE
        return ABOVE_FULL if why is QUEUE_FULL and queue and queue.full_above else why

    def of_want(self, app: App, want: Want) -> Why:
        """Why a master that runs does not get these containers."""
        if self._nodes is None:
            return NOT_GIVEN
        if lack := self._lack(want):
            return lack
        queue = self._queues.get(app.queue)
        if want.label:
            has_share = any(one.label == want.label and one.share_percent for one in (queue.labels if queue else ()))
            return _of_label(queue, want.label) or (PLACED if want.placed else NOT_GIVEN if has_share else LABEL_SHARE)
        if queue and queue.full_above:
            return ABOVE_FULL
        more_percent = 100 * want.mb / self._total_mb if self._total_mb else 0
        if queue and _passes_maximum(queue, more_percent):
            return QUEUE_FULL
        if queue and self._user_has_all(app, queue):
            return USER_LIMIT
        return PLACED if want.placed else RESERVED if self._is_all_reserved else NOT_GIVEN

    def of_queue(self, queue: Queue) -> Why | None:
        """The limit that a queue is at, whatever is asked for."""
        if queue.full_above:
            return ABOVE_FULL
        if _reached(queue.used_percent, queue.most_percent) and (queue.most_percent or 0) < 100:
            return QUEUE_FULL
        if (self._free_mb or {}).get(None, _SMALLEST_MASTER_MB) < _SMALLEST_MASTER_MB:
            return NO_ROOM
        if self._lack(Want(count=1, mb=_SMALLEST_MASTER_MB, cores=1)) is NO_CORES:
            return NO_CORES
        its = (a for name in names_of(queue) if self._queues.get(name) is queue for a in self._apps[name])
        return USER_LIMIT if any(self._user_has_all(a, queue) for a in its) else None

    def _lack(self, want: Want) -> Why | None:
        if want not in self._lacks:
            self._lacks[want] = None if self._nodes is None else _lack_of_nodes(self._nodes, want)
        return self._lacks[want]

    def _has_no_share(self, app: App) -> bool:
        """A queue with a share of 0 may still borrow. Then its other limits are not 0."""
        queue = self._queues.get(app.queue)
        if label := label_of(app):
            return _of_label(queue, label) is NO_LABEL_SHARE or "Absolute capacity = 0.0 %" in app.diagnostics
        return queue is not None and queue.share_percent == 0 and 0 in (queue.most_percent, queue.masters_limit_mb)

    def _by_numbers(self, app: App) -> Why:
        if app.containers:
            return STARTING
        label, its, is_active = label_of(app), self._queues.get(app.queue), "Activated" in app.diagnostics
        if its and its.most_apps is not None and not is_active and self._running[app.queue] >= its.most_apps:
            return PARALLEL
        if label and (why := _of_label(its, label)):
            return why
        queue = None if label else its
        if queue and queue.full_above:
            return ABOVE_FULL
        if queue and _reached(queue.used_percent, queue.most_percent) and (queue.most_percent or 0) < 100:
            return QUEUE_FULL
        if queue and not is_active and _reached(queue.masters_mb, queue.masters_limit_mb):
            return QUEUE_MASTERS
        if master := _master_of(app):
            why = self.of_want(app, master)
            return {NO_ROOM: FULL, NOT_GIVEN: UNTOLD}.get(why, why)
        free_mb = (self._free_mb or {}).get(label)
        if free_mb is not None and free_mb < _SMALLEST_MASTER_MB:
            return FULL
        if queue and self._user_has_all(app, queue):
            return USER_LIMIT
        return RESERVED if self._is_all_reserved and not label else UNTOLD

    def _user_has_all(self, app: App, queue: Queue) -> bool:
        """By default one user gets the queue's share and no more, however much of the cluster is free."""
        most_percent = (queue.share_percent or 0) * (queue.user_limit_factor or 0)
        if most_percent <= 0 or not self._total_mb:
            return False
        used_percent = 100 * self._users_mb[app.queue, app.user] / self._total_mb
        # The queue's own number counts cores too, where the scheduler does.
        if self._users[app.queue] == {app.user}:
            used_percent = max(used_percent, queue.used_percent or 0)
        return most_percent < 100 and _reached(used_percent, most_percent)

    def words(self, app: App) -> str:
        """What holds it, with the numbers of that limit."""
        why, queue = self.of(app), None if label_of(app) else self._queues.get(app.queue)
        if why is ABOVE_FULL and queue:
            return f"{why.limit} ({queue.full_above})"
        if why is FULL and (label := label_of(app)):
            return f"no node with the label {label} has room for its master"
        if why in (TOO_LARGE, NO_CORES, NO_GPUS) and (master := _master_of(app)):
            return f"its master needs {size_of(master)}: {why.limit}"
        if why is QUEUE_MASTERS and queue and queue.masters_mb is not None and queue.masters_limit_mb is not None:
            numbers = f"{memory(queue.masters_mb)} used, limit {memory(queue.masters_limit_mb)}"
            return f"{why.limit} ({numbers}{_beside_the_limit(app, queue.masters_limit_mb, queue.masters_mb)})"
        if why is QUEUE_FULL and queue and queue.most_percent is not None:
            most_mb = (self._total_mb or 0) * queue.most_percent / 100
            used_mb = (self._total_mb or 0) * (queue.used_percent or 0) / 100
            more = _beside_the_limit(app, most_mb, used_mb) if most_mb and queue.used_percent is not None else ""
            return f"{why.limit} ({queue.most_percent:.0f}% of the cluster{more})"
        return f"{why.limit} {label_of(app)}" if why in (NO_LABEL, NO_LABEL_SHARE, LABEL_FULL) else why.limit

    def remedy(self, app: App, want: Want | None = None) -> str:
        queue, why = self._queues.get(app.queue), self.of_want(app, want) if want else self.of(app)
        path, label = queue.path if queue else app.queue, want.label if want else label_of(app)
        above = queue.full_above if queue else None
        words = why.remedy.format(queue=path, node=app.node or "its node", label=label, above=above, id=app.id)
        counted = self._state.totals.apps_running if self._state.totals else None
        if why is NO_ROOM and app.state == "RUNNING" and self._running.total() == counted == 1:
            words = _ALONE if (app.containers or 0) <= 1 or _has_less(app, want) else _ITS_OWN
        elif why in (FULL, NO_ROOM, QUEUE_FULL, QUEUE_MASTERS) and self._is_locked(app, queue):
            return _LOCKED.format(queue=path)
        if why in (NO_ROOM, QUEUE_FULL, USER_LIMIT) and app.kind.upper() == "MAPREDUCE" and (app.containers or 0) > 1:
            words += f"\n{_REDUCERS}"
        want = want or _master_of(app) or Want(count=1, mb=_SMALLEST_MASTER_MB, label=label)
        more = (*self._elsewhere(why, want), *self._evidence(why, app, queue), *self._of_nodes(why, want))
        return "\n".join((words.replace(" ID`", f" {quote(app.id)}`"), *more))

    def remedy_of_queue(self, queue: Queue, why: Why) -> str:
        step = why.remedy.format(queue=queue.path, above=queue.full_above)
        return "\n".join((step, *self._of_nodes(why, Want(count=1, mb=_SMALLEST_MASTER_MB))))

    def _is_locked(self, app: App, queue: Queue | None) -> bool:
        """Masters that wait for containers have most of what their queue may have."""
        alone = [a for a in self._apps.get(app.queue, ()) if a.containers == 1 and a.wants]
        most_mb = (self._total_mb or 0) * ((queue.most_percent if queue else None) or 100) / 100
        return len(alone) > 1 and 0 < _LOCKED_SHARE * most_mb <= sum(a.used_mb or 0 for a in alone)

    def _elsewhere(self, why: Why, want: Want) -> Iterator[str]:
        """Room that only a label keeps it from: the totals of the cluster show that as free."""
        if why not in (FULL, NO_ROOM, TOO_LARGE, NO_CORES, NO_GPUS):
            return
        others = [one for one in self._free_mb or () if one != want.label and not self._lack(replace(want, label=one))]
        if None in others:
            yield (
                f"Nodes without a label could take it, but it asks for {want.label}. Give more nodes that label, or "
                "let it ask for none. The label may come from its queue's default-node-label-expression, or on EMR "
                "from yarn.node-labels.am.default-node-label-expression"
            )
        elif others:
            labels = format_list(sorted(filter(None, others)), 3)
            yield f"Nodes with the label {labels} could take it: let it ask for that, if its queue may use them"

    def _evidence(self, why: Why, app: App, queue: Queue | None) -> Iterator[str]:
        """Who has what it waits for."""
        in_queue = self._apps.get(app.queue, ())
        beside = [a for a in in_queue if a.state == "RUNNING" and a.id != app.id]
        path = queue.path if queue else app.queue
        idle = [a for a in beside if a.containers == 1 or is_launcher(a)]
        if why in (QUEUE_MASTERS, USER_MASTERS, PARALLEL, FULL, NO_ROOM, QUEUE_FULL) and idle:
            yield (
                f"Only a master{' or a launcher' * any(map(is_launcher, idle))} runs of "
                f"{plural(len(idle), 'application')} in that queue: {_named(idle)}. Idle "
                "sessions, and launchers that wait for their own jobs, keep their place until they are ended"
            )
            if any(map(is_launcher, idle)):
                yield "Launchers and their jobs can block each other for ever: give launchers a queue of their own"
        if why in (FULL, NO_ROOM, QUEUE_FULL, USER_LIMIT) and queue and len(beside) - len(idle) >= _SOME_APPS:
            yield from _of_masters(queue)
        if why is UNTOLD and beside and not app.diagnostics and (queue is None or queue.masters_limit_mb is None):
            yield f"The limit for masters is not told, and is the most usual cause: {_MORE_MASTERS.format(queue=path)}"
        known = _queues_by_name(self._state)
        if why is UNTOLD and known and app.queue not in known:
            yield f"The scheduler lists no queue {app.queue}. If that was removed, kill it and submit it to another"
        users = Counter(a.user for a in in_queue if a.state != "RUNNING")
        for user, count in users.most_common(1):
            if count >= _FLOOD and 2 * count > users.total():
                yield f"{count} of those that wait there are of {user}: does a script submit in a loop? Stop that first"
        if why is RESERVED and (others := [a for a in self._most_reserved if a.id != app.id]):
            most = max((app, *others), key=lambda a: a.reserved_mb or 0)
            yield f"{_named([most])} has reserved {memory(most.reserved_mb or 0)}"
        holders = [a for a in (self._largest if why in (FULL, NO_ROOM) else beside) if a.used_mb and a.id != app.id]
        if why in (FULL, NO_ROOM, QUEUE_FULL, USER_LIMIT) and holders:
            most = max(holders, key=lambda a: a.used_mb or 0)
            other = " other" * ((app.used_mb or 0) > (most.used_mb or 0))
            yield f"The largest{other} is {_named([most])}, with {memory(most.used_mb or 0)} in {most.queue}"
            if queue and queue.ordering == "fifo" and most.queue == app.queue and why is not USER_LIMIT:
                key = _KEY.format(queue=path)
                yield f"That queue serves the oldest first. With {key}.ordering-policy=fair they share what comes free"
        is_below_share = queue and (queue.used_percent or 0) < (queue.share_percent or 0)
        if why in (FULL, NO_ROOM) and is_below_share and self._above_share:
            yield (
                f"Its queue has less than its share, and {self._above_share} more. Preemption takes that back early "
                "(yarn.resourcemanager.scheduler.monitor.enable; fair scheduler: yarn.scheduler.fair.preemption). "
                "It kills containers in every queue above its share"
            )

    @cached_property
    def _above_share(self) -> str:
        paths = [q.path for q in self._state.queues or () if (q.used_percent or 0) > (q.share_percent or 0) + 1]
        return format_list(paths, 3) if paths else ""

    @cached_property
    def _largest(self) -> list[App]:
        return self._top_two(lambda app: app.used_mb or 0)

    @cached_property
    def _most_reserved(self) -> list[App]:
        return self._top_two(lambda app: app.reserved_mb or 0)

    def _top_two(self, size: Callable[[App], int]) -> list[App]:
        """Two running applications, because the first may be the one that is explained."""
        return nlargest(2, (app for app in self._state.apps or () if app.state == "RUNNING"), key=size)

    def _of_nodes(self, why: Why, want: Want) -> list[str]:
        if (why, want) not in self._node_notes:
            self._node_notes[why, want] = list(self._explain_nodes(why, want))
        return self._node_notes[why, want]

    def _explain_nodes(self, why: Why, want: Want) -> Iterator[str]:
        """Why nodes that seem to have room have none."""
        nodes = [n for n in self._nodes or () if n.state == "RUNNING" and want.label in (n.labels or (None,))]
        if why in (UNTOLD, NOT_GIVEN) and nodes and all(n.containers == 0 for n in nodes):
            yield "No container runs on any node, so nothing is used up: a limit is 0, or the scheduler hangs"
        if why not in (FULL, NO_ROOM, TOO_LARGE) or not nodes:
            return
        if leaving := [n.host for n in self._nodes or () if n.state == DRAINING]:
            yield f"Draining nodes take no work: {format_list(leaving, 3)}. `bdops yarn undrain` brings them back"
        if {n.size_mb for n in nodes} == {DEFAULT_NODE_MB}:
            yield "Each node offers 8 GiB, the default of yarn.nodemanager.resource.memory-mb. Do the hosts have more?"
        free = [n.free_mb or 0 for n in nodes]
        if sum(free) >= want.mb > max(free):
            yield (
                f"{memory(sum(free))} are free in all, but at most {memory(max(free))} on one node: smaller containers "
                "would fit. Spark asks for its memory plus memoryOverhead"
            )
        measured = [n for n in nodes if n.real_mb]
        real_mb, given_mb = sum(n.real_mb or 0 for n in measured), sum(n.used_mb or 0 for n in measured)
        if why is not TOO_LARGE and real_mb < given_mb / 3:
            yield f"Containers really use {memory(real_mb)} of the {memory(given_mb)} that they hold: ask for less"


def _of_masters(queue: Queue) -> Iterator[str]:
    """Who counts only the containers that do the work misses these."""
    if queue.masters_mb and queue.used_mb and queue.masters_mb >= _MASTERS_SHARE * queue.used_mb:
        yield (
            f"Masters have {memory(queue.masters_mb)} of the {memory(queue.used_mb)} in use in that queue: each "
            "application has one beside its other containers. Smaller ones leave more room: "
            "yarn.app.mapreduce.am.resource.mb, tez.am.resource.memory.mb, spark.driver.memory (in client mode "
            "spark.yarn.am.memory), jobmanager.memory.process.size"
        )


def _beside_the_limit(app: App, limit_mb: float, used_mb: float) -> str:
    """Why a limit holds a master though its memory is not used up."""
    if (master := _master_of(app)) is None:
        return ""
    if master.mb > limit_mb:
        return f"; its master alone needs {memory(master.mb)}"
    return "; memory is left, so look at its cores" if used_mb + master.mb < limit_mb / 2 else ""


def _has_less(app: App, want: Want | None) -> bool:
    """Than one of the containers that it waits for: the end of all its own would not make room."""
    return want is not None and (app.used_mb or 0) < want.mb


def _named(apps: Sequence[App]) -> str:
    oldest = sorted(apps, key=lambda a: -(a.age_s or 0))
    return format_list((f"{a.id} ({a.name or a.user}, {format_duration(a.age_s or 0)})" for a in oldest), 2)


def _lack_of_nodes(known: Sequence[Node], want: Want) -> Why | None:
    """What keeps each node from taking such a container; None where one could."""
    running = [n for n in known if n.state == "RUNNING"]
    nodes = [n for n in running if want.label in (n.labels or (None,))]
    if not nodes:
        return NO_LABEL if want.label else ALL_LABELLED if running else NO_NODES
    roomy = [n for n in nodes if n.free_mb is None or n.free_mb >= want.mb]
    if not roomy:
        small = all(n.used_mb is not None and n.used_mb + (n.free_mb or 0) < want.mb for n in nodes)
        return TOO_LARGE if small else NO_ROOM
    if all(n.free_gpus is not None and n.free_gpus < (want.gpus or 0) for n in roomy):
        return NO_GPUS
    are_counted = all((n.free_cores or 0) >= 0 for n in running)
    if are_counted and all(n.free_cores is not None and n.free_cores < (want.cores or 0) for n in roomy):
        return NO_CORES
    return None


def _of_label(queue: Queue | None, label: str) -> Why | None:
    """The limit of a queue for the nodes with a label, where it is told and reached."""
    its = next((one for one in (queue.labels if queue else ()) if one.label == label), None)
    if its is None:
        return None
    if its.share_percent == 0 and not its.used_percent:
        return NO_LABEL_SHARE
    return LABEL_FULL if _reached(its.used_percent, its.most_percent) and (its.most_percent or 0) < 100 else None


def size_of(want: Want) -> str:
    cores = f" and {want.cores} cores" if (want.cores or 0) > 1 else ""
    return memory(want.mb) + cores + (f" and {plural(want.gpus, 'GPU')}" if want.gpus else "")


_SMALLEST_MASTER_MB = 1024
"""The default of yarn.scheduler.minimum-allocation-mb: for a waiting master whose size is not told."""
DEFAULT_NODE_MB = 8192
_ROUNDING_PERCENT = 0.001
"""YARN tells shares as floats: 30 % comes as 30.000002."""


def _reached(used: float | None, limit: float | None) -> bool:
    return used is not None and limit is not None and used >= 0.99 * limit


def _passes_maximum(queue: Queue, more_percent: float) -> bool:
    """A container that just fits is given. A maximum of the whole cluster cannot be raised: then nodes lack room."""
    most = 100 if queue.most_percent is None else queue.most_percent
    used = queue.used_percent or 0
    return most < 100 and (_reached(used, most) or used + more_percent > most + _ROUNDING_PERCENT)


def memory(mb: float) -> str:
    return format_size(mb * 2**20)
