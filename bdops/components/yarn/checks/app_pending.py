"""Finds out why an application, or a container request, is pending.

The patterns match the schedulers' diagnostics (CSAMContainerLaunchDiagnosticsConstants, FSAppAttempt,
MaxRunningAppsEnforcer). Without diagnostics, as before Hadoop 2.8, the queue's metrics decide.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Sequence
from enum import Enum

from bdops.components.yarn.state import App, ContainerRequest, Node, Queue, YarnState
from bdops.core.indexes import group_by, per_state
from bdops.core.units import format_size, plural

DEFAULT_NODE_MB = 8192
MIN_CONTAINER_MB = 1024
"""The default of yarn.scheduler.minimum-allocation-mb. It stands in for a master of unknown size."""
_ROUNDING_PERCENT = 0.001
"""YARN reports capacities as floats: 30 % arrives as 30.000002."""


class Reason(Enum):
    """What keeps a request pending. The value describes it to the user."""

    STORE = "the ResourceManager has not stored it yet"
    TOKENS = "the ResourceManager has not accepted it yet"
    RECOVERED = "its master has not reconnected since the failover"
    LAUNCHING = "its master has a container, but was not launched"
    STARTING = "its master has a container, but has not registered"
    UNMANAGED = "its unmanaged master has not registered"
    BLACKLISTED = "it blacklisted the nodes where an earlier master failed"
    LOCALITY = "it accepts only certain hosts or racks"
    NO_NODES = "no node is running"
    NO_LABEL = "no running node has its label"
    ALL_LABELLED = "it requests no label, but every running node has one"
    TOO_LARGE = "no node is large enough"
    NO_MEMORY = "no node has enough free memory"
    NO_CORES = "no node with enough memory has enough free cores"
    NO_GPUS = "no node with enough memory has enough free GPUs"
    RESERVED = "the free memory is reserved for larger containers"
    QUEUE_MASTERS = "the queue's limit for application masters"
    USER_MASTERS = "the user's limit for application masters"
    USER_LIMIT = "the user's limit in the queue"
    PARALLEL = "the limit of running applications"
    QUEUE_FULL = "the queue's maximum capacity"
    PARENT_FULL = "the maximum capacity of a parent queue"
    NO_CAPACITY = "the queue has no capacity on unlabelled nodes"
    LABEL_FULL = "the queue's maximum capacity for its label"
    NO_LABEL_CAPACITY = "the queue has no capacity for its label"
    LABEL_UNUSED = "nodes with its label are free, but the queue does not get them"
    UNKNOWN = "YARN reports no reason"


PERMANENT = (Reason.NO_LABEL, Reason.ALL_LABELLED, Reason.TOO_LARGE, Reason.NO_CAPACITY, Reason.NO_LABEL_CAPACITY)
"""These reasons do not go away when other applications finish."""
_HAS_CONTAINER = (Reason.RECOVERED, Reason.LAUNCHING, Reason.STARTING, Reason.UNMANAGED)
_DERIVED_FROM_CAPACITY = (
    Reason.QUEUE_MASTERS,
    Reason.USER_MASTERS,
    Reason.USER_LIMIT,
    Reason.QUEUE_FULL,
    Reason.UNKNOWN,
)
_DIAGNOSTICS = (
    (r"recovered after RM restart", Reason.RECOVERED),
    (r"Scheduler has assigned a container for AM", Reason.LAUNCHING),
    (r"AM container is launched", Reason.STARTING),
    (r"since it's unmanaged", Reason.UNMANAGED),
    (r"cluster resource is empty", Reason.NO_NODES),
    (r"User's AM resource limit exceeded", Reason.USER_MASTERS),
    (r"Queue's AM resource limit exceeded|exceeds maximum AM resource", Reason.QUEUE_MASTERS),
    (r"User capacity has reached its maximum", Reason.USER_LIMIT),
    (r"limit of runnable applications", Reason.PARALLEL),
    (r"exceeds current queue or its parents maximum", Reason.QUEUE_FULL),
    (r"as its black listed", Reason.BLACKLISTED),
    (r"request locality is not matching", Reason.LOCALITY),
)


def pending_apps(state: YarnState) -> list[App]:
    """Return the applications that do not run yet, the longest waiting first."""
    return sorted((a for a in state.apps or () if a.state != "RUNNING"), key=lambda a: -(waited_s(a) or 0))


def waited_s(app: App) -> float | None:
    return app.age_s if app.attempt_age_s is None else app.attempt_age_s


def master_label(app: App) -> str | None:
    """Return the master's node label. A label from the queue's default appears only in the diagnostics."""
    match = re.search(r"AM Partition = ([\w-]+)", app.diagnostics)
    return app.label or (match[1] if match else None)


def master_request(app: App) -> ContainerRequest | None:
    """Return the resource request of a pending master, if YARN reports it."""
    if app.wants:
        return app.wants[0]
    match = re.search(r"Resource [Rr]equest ?[=:] <memory:(\d+), vCores:(\d+)", app.diagnostics)
    return ContainerRequest(count=1, mb=int(match[1]), cores=int(match[2]), label=master_label(app)) if match else None


def find_queue(state: YarnState, name: str) -> Queue | None:
    queues = _queues_by_name(state).get(name, ())
    return queues[0] if len(queues) == 1 else None


def queue_names(queue: Queue) -> set[str]:
    """An application names its queue by the full path or by the last part."""
    return {queue.path, queue.path.rpartition(".")[2]}


@per_state
def _queues_by_name(state: YarnState) -> dict[str, list[Queue]]:
    queues = defaultdict(list)
    for queue in state.queues or ():
        for name in queue_names(queue):
            queues[name].append(queue)
    return dict(queues)


@per_state
def apps_by_queue(state: YarnState) -> dict[str, list[App]]:
    """Group the applications by the name that they use for their queue."""
    return group_by(state.apps or (), lambda app: app.queue)


class PendingAnalysis:
    """Finds the reasons for one state. It indexes the state once, because it is asked about thousands of apps."""

    def __init__(self, state: YarnState) -> None:
        self.state = state
        self.total_mb = (state.totals.total_mb if state.totals else None) or 0
        self.running = Counter(a.queue for a in state.apps or () if a.state == "RUNNING")
        self._shortages: dict[ContainerRequest, Reason | None] = {}
        self._free_mb = _largest_free_mb(state.nodes or ())
        self._all_reserved = _is_all_reserved(state)
        self._user_mb: Counter[tuple[str, str]] = Counter()
        self._active_users: dict[str, set[str]] = defaultdict(set)
        for app in (a for a in state.apps or () if not a.label):
            self._user_mb[app.queue, app.user] += app.used_mb or 0
            if app.containers or app.used_mb:
                self._active_users[app.queue].add(app.user)

    @property
    def labels(self) -> list[str | None]:
        """The labels of the running nodes. None stands for the unlabelled nodes."""
        return list(self._free_mb)

    def app_reason(self, app: App) -> Reason:
        """Return why an application has not started."""
        if app.state != "ACCEPTED":
            return Reason.STORE if app.state == "NEW_SAVING" else Reason.TOKENS
        reported = next((reason for pattern, reason in _DIAGNOSTICS if re.search(pattern, app.diagnostics)), None)
        label, queue = master_label(app), find_queue(self.state, app.queue)
        # Without nodes every limit is 0, and YARN blames the limit.
        if reported not in _HAS_CONTAINER and self.state.nodes is not None and label not in self._free_mb:
            return Reason.NO_NODES if not self._free_mb else Reason.NO_LABEL if label else Reason.ALL_LABELLED
        reason = reported or self._queue_limit(app, queue) or self._resource_limit(app, queue)
        if reason in _DERIVED_FROM_CAPACITY and _has_no_capacity(app, queue):
            return Reason.NO_LABEL_CAPACITY if label else Reason.NO_CAPACITY
        return Reason.PARENT_FULL if reason is Reason.QUEUE_FULL and queue and queue.full_above else reason

    def request_reason(self, app: App, request: ContainerRequest) -> Reason:
        """Return why a container request is not granted."""
        if self.state.nodes is None:
            return Reason.UNKNOWN
        if shortage := self.shortage(request):
            return shortage
        queue = find_queue(self.state, app.queue)
        if request.label:
            return _labelled_request_reason(queue, request.label, placed=request.placed)
        if queue and queue.full_above:
            return Reason.PARENT_FULL
        if queue and _exceeds_maximum(queue, 100 * request.mb / self.total_mb if self.total_mb else 0):
            return Reason.QUEUE_FULL
        if queue and self._user_at_limit(app, queue):
            return Reason.USER_LIMIT
        return Reason.LOCALITY if request.placed else Reason.RESERVED if self._all_reserved else Reason.UNKNOWN

    def queue_reason(self, queue: Queue) -> Reason | None:
        """Return the limit that a queue has reached, whatever is requested."""
        if maximum := _reached_maximum(queue):
            return maximum
        if self._free_mb.get(None, MIN_CONTAINER_MB) < MIN_CONTAINER_MB:
            return Reason.NO_MEMORY
        if self.shortage(ContainerRequest(count=1, mb=MIN_CONTAINER_MB, cores=1)) is Reason.NO_CORES:
            return Reason.NO_CORES
        names = (name for name in queue_names(queue) if find_queue(self.state, name) is queue)
        apps = (app for name in names for app in apps_by_queue(self.state).get(name, ()))
        return Reason.USER_LIMIT if any(self._user_at_limit(app, queue) for app in apps) else None

    def shortage(self, request: ContainerRequest) -> Reason | None:
        """Return why no node can run this container, or None if one can."""
        if request not in self._shortages:
            self._shortages[request] = None if self.state.nodes is None else _node_shortage(self.state.nodes, request)
        return self._shortages[request]

    def describe(self, app: App) -> str:
        """Describe why an application has not started, with the numbers of that limit."""
        reason, label = self.app_reason(app), master_label(app)
        if reason in (Reason.TOO_LARGE, Reason.NO_CORES, Reason.NO_GPUS) and (master := master_request(app)):
            return f"{reason.value} (its master needs {describe_size(master)})"
        if label and reason in (Reason.NO_MEMORY, Reason.NO_LABEL, Reason.NO_LABEL_CAPACITY, Reason.LABEL_FULL):
            return f"{reason.value} (label {label})"
        queue = None if label else find_queue(self.state, app.queue)
        return _describe_queue_limit(reason, queue) if queue else reason.value

    def _queue_limit(self, app: App, queue: Queue | None) -> Reason | None:
        if app.containers:
            return Reason.STARTING
        if queue is None:
            return None
        activated = "Activated" in app.diagnostics
        if not activated and queue.most_apps is not None and self.running[app.queue] >= queue.most_apps:
            return Reason.PARALLEL
        if label := master_label(app):
            return _label_limit(queue, label)
        masters_full = not activated and _reached(queue.masters_mb, queue.masters_limit_mb)
        return _reached_maximum(queue) or (Reason.QUEUE_MASTERS if masters_full else None)

    def _resource_limit(self, app: App, queue: Queue | None) -> Reason:
        if master := master_request(app):
            return self.request_reason(app, master)
        label = master_label(app)
        if self._free_mb.get(label, MIN_CONTAINER_MB) < MIN_CONTAINER_MB:
            return Reason.NO_MEMORY
        if label:
            return Reason.UNKNOWN
        if queue and self._user_at_limit(app, queue):
            return Reason.USER_LIMIT
        return Reason.RESERVED if self._all_reserved else Reason.UNKNOWN

    def _user_at_limit(self, app: App, queue: Queue) -> bool:
        """By default a user gets no more than the queue's capacity, however much of the cluster is free."""
        limit_percent = (queue.share_percent or 0) * (queue.user_limit_factor or 0)
        if limit_percent <= 0 or not self.total_mb:
            return False
        used_percent = 100 * self._user_mb[app.queue, app.user] / self.total_mb
        # The queue's own figure includes cores, if the scheduler counts them.
        if self._active_users[app.queue] == {app.user}:
            used_percent = max(used_percent, queue.used_percent or 0)
        return limit_percent < 100 and _reached(used_percent, limit_percent)


def _largest_free_mb(nodes: Sequence[Node]) -> dict[str | None, int]:
    """Return the most memory that one running node has free, by label."""
    largest: dict[str | None, int] = {}
    for node in (n for n in nodes if n.state == "RUNNING"):
        for label in node.labels or (None,):
            largest[label] = max(MIN_CONTAINER_MB if node.free_mb is None else node.free_mb, largest.get(label, 0))
    return largest


def _is_all_reserved(state: YarnState) -> bool:
    """A container is reserved on a node where it does not fit, so it is larger than what is free there."""
    reserved_mb = sum(a.reserved_mb or 0 for a in state.apps or () if not a.label)
    return 0 < sum(n.free_mb or 0 for n in state.nodes or () if n.state == "RUNNING" and not n.labels) <= reserved_mb


def _node_shortage(nodes: Sequence[Node], request: ContainerRequest) -> Reason | None:
    running = [n for n in nodes if n.state == "RUNNING"]
    eligible = [n for n in running if request.label in (n.labels or (None,))]
    if not eligible:
        return Reason.NO_LABEL if request.label else Reason.ALL_LABELLED if running else Reason.NO_NODES
    fitting = [n for n in eligible if n.free_mb is None or n.free_mb >= request.mb]
    if not fitting:
        too_small = all(n.size_mb is not None and n.size_mb < request.mb for n in eligible)
        return Reason.TOO_LARGE if too_small else Reason.NO_MEMORY
    return _processor_shortage(fitting, request, counts_cores=all((n.free_cores or 0) >= 0 for n in running))


def _processor_shortage(nodes: Sequence[Node], request: ContainerRequest, *, counts_cores: bool) -> Reason | None:
    if all(n.free_gpus is not None and n.free_gpus < (request.gpus or 0) for n in nodes):
        return Reason.NO_GPUS
    if counts_cores and all(n.free_cores is not None and n.free_cores < (request.cores or 0) for n in nodes):
        return Reason.NO_CORES
    return None


def _has_no_capacity(app: App, queue: Queue | None) -> bool:
    """A queue with a capacity of 0 may still use idle resources. Its other limits are not 0 then."""
    if label := master_label(app):
        return _label_limit(queue, label) is Reason.NO_LABEL_CAPACITY or "Absolute capacity = 0.0 %" in app.diagnostics
    return queue is not None and queue.share_percent == 0 and 0 in (queue.most_percent, queue.masters_limit_mb)


def _labelled_request_reason(queue: Queue | None, label: str, *, placed: bool) -> Reason:
    if limit := _label_limit(queue, label):
        return limit
    if placed:
        return Reason.LOCALITY
    has_capacity = queue and any(share.label == label and share.share_percent for share in queue.labels)
    return Reason.UNKNOWN if has_capacity else Reason.LABEL_UNUSED


def _label_limit(queue: Queue | None, label: str) -> Reason | None:
    share = next((share for share in (queue.labels if queue else ()) if share.label == label), None)
    if share is None:
        return None
    if share.share_percent == 0 and not share.used_percent:
        return Reason.NO_LABEL_CAPACITY
    is_full = _reached(share.used_percent, share.most_percent) and (share.most_percent or 0) < 100
    return Reason.LABEL_FULL if is_full else None


def _reached_maximum(queue: Queue) -> Reason | None:
    if queue.full_above:
        return Reason.PARENT_FULL
    is_full = _reached(queue.used_percent, queue.most_percent) and (queue.most_percent or 0) < 100
    return Reason.QUEUE_FULL if is_full else None


def _reached(used: float | None, limit: float | None) -> bool:
    return used is not None and limit is not None and used >= 0.99 * limit


def _exceeds_maximum(queue: Queue, requested_percent: float) -> bool:
    """A maximum of 100 % is no limit of the queue: then the nodes are full."""
    maximum = 100 if queue.most_percent is None else queue.most_percent
    used = queue.used_percent or 0
    return maximum < 100 and (_reached(used, maximum) or used + requested_percent > maximum + _ROUNDING_PERCENT)


def _describe_queue_limit(reason: Reason, queue: Queue) -> str:
    if reason is Reason.PARENT_FULL:
        return f"{reason.value} ({queue.full_above})"
    if reason is Reason.QUEUE_MASTERS and queue.masters_mb is not None and queue.masters_limit_mb is not None:
        return f"{reason.value} ({format_mb(queue.masters_mb)} used, limit {format_mb(queue.masters_limit_mb)})"
    if reason is Reason.QUEUE_FULL and queue.most_percent is not None:
        return f"{reason.value} ({queue.most_percent:.0f}% of the cluster)"
    return reason.value


def describe_size(request: ContainerRequest) -> str:
    cores = f" and {request.cores} cores" if (request.cores or 0) > 1 else ""
    return format_mb(request.mb) + cores + (f" and {plural(request.gpus, 'GPU')}" if request.gpus else "")


def format_mb(mb: float) -> str:
    return format_size(mb * 2**20)
