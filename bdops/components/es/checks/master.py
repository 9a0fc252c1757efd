"""Why no master is elected while the nodes answer, and what the master's queue is full of. Pure."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Sequence

from bdops.checks.model import Finding, Severity
from bdops.components.es.checks.joining import lacks_votes
from bdops.components.es.client.names import escape
from bdops.components.es.state import EsState, PendingTask, PendingTasks
from bdops.core.quorum import majority
from bdops.core.units import format_duration, format_list

_HERE = r"(?:127\.0\.[01]\.1|\[::1\]|\[0:0:0:0:0:0:0:1\]):\d+"
_KNOWS_NO_OTHER = rf"using \[{_HERE}(?:, {_HERE})*\] from hosts providers and \[(?:(?!\}}, \{{).)*\] from last-known"
"""Without `discovery.seed_hosts` a node looks on its own host, and for those it saw last: here itself alone."""
_SEEDS = (
    "set `discovery.seed_hosts` of this node to all masters, and restart it: it does not find them, even when they run"
)

_LOG = "the log of each master-eligible node says every 10 s what it waits for (`master not discovered`)"
_OLD_DISKS = "Never `elasticsearch-node unsafe-bootstrap` while such a disk may come back: it can lose data"


def _finds_all(waits_for: str, masters: Sequence[str]) -> bool:
    """Whether a node has found all these masters, and still lacks votes."""
    found = waits_for.partition("have discovered")[2].partition("discovery will continue")[0]
    return bool(masters) and lacks_votes(waits_for) and all(f"{{{name}}}" in found for name in masters)


def why_none(waits_for: str, *, forgotten: bool = False, newest: str | None = None, masters: Sequence[str] = ()) -> str:
    """The next step for nodes that answer and elect nobody, by what one of them says that it waits for.

    forgotten: no master tells of which cluster it was, and other nodes do. So it is with new disks, and after a start.
    newest: the master that was started last, long after all others.
    masters: the master-eligible nodes of the inventory.
    Source of the words: `ClusterFormationFailureHelper`.
    """
    if forgotten and not waits_for:
        return (
            "do the logs of the masters say `has not previously joined a bootstrapped cluster`? Then their disks are "
            "new: start them with the old ones, for the other nodes wait for that cluster, and set no "
            "`cluster.initial_master_nodes`. Are the old disks gone for good? Make a new cluster, restore a snapshot "
            "into it, and keep the disks of the other nodes until that is done: they alone have what was written "
            f"since. If the logs do not say so: {_LOG}"
        )
    if re.search(r"initial_master_nodes|to bootstrap|not previously joined", waits_for):
        return (
            "these masters have no cluster on their disks. If there was one, start them with the disks that they had: "
            "it is all there. Only for a new cluster set `cluster.initial_master_nodes` to the same names of masters "
            "on all of them, and take it out once they have joined"
        )
    if re.search(r"STALE_STATE_CONFIG|not master-eligible the last time", waits_for):
        return (
            "these nodes were not masters when they last were in the cluster, and cannot elect one by themselves. "
            "Start the masters that it had, with their old disks; were roles changed or disks swapped? Then give "
            f"the role `master` back to the nodes that had it. {_OLD_DISKS}"
        )
    if _finds_all(waits_for, masters):
        return (
            "all masters of the inventory are found, and the election needs other votes: of masters that were taken "
            "out, are not in the inventory, or have new disks. Start those whose ids are named, with their old disks, "
            "and with all masters in `discovery.seed_hosts`. To take them out, `POST "
            "_cluster/voting_config_exclusions?node_names=NAME` first. Are these disks gone for good? Keep the "
            f"others, and restore a snapshot into a new cluster: it lacks what was written since. {_OLD_DISKS}"
        )
    if re.search(_KNOWS_NO_OTHER, waits_for):
        return f"{_SEEDS}. Then start those that are down, with their old disks. {_OLD_DISKS}"
    if lacks_votes(waits_for):
        return (
            "the election needs votes of masters that are not found: start those whose ids are named, with their old "
            f"disks, and see that port 9300 is open between all. A master with a new disk has another id. {_OLD_DISKS}"
        )
    if "quorum" in waits_for and newest:
        return (
            f"did it begin with the start of {newest}? Then stop its service: the others can elect one without it. Its "
            "disk has an old state of the cluster. Once ES_STATUS is not red without it, start it with an empty "
            "`path.data`, and keep the old one until all is green. If it did not: look in the logs of the masters for "
            "slow disks and connections that break"
        )
    if "quorum" in waits_for:
        return (
            "enough masters are found, and none wins: look in their logs for slow disks (`writing cluster state "
            "took`), long garbage collections, connections that break, and certificates that ran out"
        )
    return (
        f"{_LOG}. Missing ids: start those masters, with their old disks. Nobody found: `discovery.seed_hosts`, "
        f"`cluster.name`, certificates, and port 9300 between them. {_OLD_DISKS}"
    )


MINIMUM = "discovery.zen.minimum_master_nodes"


def wrong_minimum(minimum: int, sure: int, all_masters: int) -> tuple[Finding, int] | None:
    """What is wrong with how many masters elect one before Elasticsearch 7, and how many are right; None: nothing.

    A node that is away and tells no roles may be no master at all: it is among `all_masters`, and not `sure`.
    """
    if sure and minimum < majority(sure):
        text = (
            f"{minimum} of {sure} masters can elect one: two halves of the cluster would both be "
            f"written to, and one side's data is lost; {majority(sure)} are a majority"
        )
        return Finding(MINIMUM, Severity.CRITICAL, text), majority(sure)
    if minimum > majority(all_masters):
        left = all_masters - minimum
        stops = f"the loss of {left + 1}" if left > 0 else "the loss or restart of any one"
        text = (
            f"{minimum} of {all_masters} masters must be there: {stops} stops the cluster; {majority(all_masters)} are "
            "enough"
        )
        return Finding(MINIMUM, Severity.WARNING, text), majority(all_masters)
    return None


def why_none_before_7(absent: Sequence[str], masters: int) -> str:
    """The next step where a majority of the masters of Elasticsearch 5 or 6 answers, and elects nobody.

    Each of them counts those that it finds against a setting of its own (Elasticsearch Guide 6.8, "Important discovery
    and cluster formation settings").
    """
    setting = (
        f"`{MINIMUM}` in elasticsearch.yml of each master: {majority(masters)} of {masters} "
        "is right, and with more the cluster stands still whenever one is away"
    )
    found = "the log of each says how many masters it finds and needs (`not enough master nodes`)"
    network = "port 9300 and `discovery.zen.ping.unicast.hosts`"
    if absent:
        return (
            f"start {format_list(absent, 4)}, then look at {setting}. If there is still no master, {found}: "
            f"see {network}"
        )
    return (
        f"{found}. Too few are found: {network}. Too many are asked for: {setting}. Where `PUT _cluster/settings` set "
        "it, that counts more than the file: start one more master-eligible node, and lower it there"
    )


_NEW_FIELDS = (
    "documents bring new fields faster than the master can add them. `GET _cluster/pending_tasks` names the indices: "
    "stop who writes them, and set `dynamic: false` in their mapping, or make a `flattened` field of such keys"
)
_NEW_INDICES = (
    "many indices are made or deleted at once, as daily ones are at midnight. Make fewer, larger ones, or make them "
    "before they are needed. With many shards each change takes longer: see ES_SHARD_LIMIT"
)
_COPIES = (
    "copies are being started, as after a restart: it ends by itself, so stop no other node. If the number stays, look "
    "at the master's disk and heap, and at ES_SHARD_LIMIT"
)
_FAILING = (
    "copies fail again and again, and that goes before other changes. `bdops es log` on the master's log says why: a "
    "mounted index may have lost its snapshot. Meanwhile `cluster.routing.rebalance.enable: none` ends needless moves"
)
_MAKERS = (
    (r"put-mapping|update-mapping|auto-put-mapping", _NEW_FIELDS),
    (r"create-index|auto[ -]create|delete-index|rollover", _NEW_INDICES),
    (r"shard-started|shard-failed|cluster_reroute|reroute|reconcile-desired-balance|indices_store", _COPIES),
    (
        r"node-left|node-join|zen-disco",
        "nodes come and go: look at ES_NODES, at the network, and for long garbage collections",
    ),
    (
        r"ilm-|slm-",
        (
            "the lifecycle policies ask for more than the master can do: `POST _ilm/stop` gives it time, and `POST "
            "_ilm/start` goes on when the queue is empty"
        ),
    ),
    (
        (
            r"update-settings|cluster_update_settings|update snapshot|update_snapshot|remove snapshot|create_snapshot"
            r"|delete_snapshot|(?:create|remove|update)-\S*template|(?:put|delete)-pipeline|index-aliases"
        ),
        (
            "somebody changes settings, templates or snapshots again and again: look for a script or an agent that "
            "does so in a loop"
        ),
    ),
)
"""By the first words of the tasks that wait."""


_URGENCY = ("IMMEDIATE", "URGENT", "HIGH", "NORMAL", "LOW", "LANGUID")
_STUCK_MS = 5 * 60_000
"""A change that is not made within a minute is given up (`cluster.publish.timeout`)."""
_LATE_MS = 30_000
"""So long a request waits for the master (`master_timeout`)."""
_FEW, _FEW_END_WITHIN_MS = 50, 2 * 3600_000


def why_stuck(tasks: PendingTasks, master: str | None) -> str | None:
    """What helps a master that does not get one change done, so that all others wait; None: it works.

    A change may have waited long before its turn: with half of the nodes gone the master takes half a minute for each.
    That nothing moves is told by a more urgent one that waits, or by a short queue that would long be worked off.
    """
    now = next((t for t in tasks.oldest if t.executing), None)
    if now is None or now.priority not in _URGENCY:
        return None
    before = _URGENCY[: _URGENCY.index(now.priority)]
    stood_ms = max((t.waited_ms for t in tasks.oldest if t.priority in before), default=0)
    if tasks.count <= _FEW and now.waited_ms >= _FEW_END_WITHIN_MS:
        stood_ms = max(stood_ms, now.waited_ms)
    if stood_ms < _STUCK_MS:
        return None
    name = master or "the master"
    return (
        f"{name} has been at one change for {format_duration(stood_ms / 1000)} ({now.source[:60]}), and no other is "
        "made before it ends: no node can join. Is it still there in a minute? Keep "
        f"`GET _nodes/{escape(master or '_master')}/hot_threads`, then restart the service of {name} on its host, "
        "so that another master takes over. `bdops es restart`"
        " cannot do so, as its settings would wait too. First start any master-eligible node that is down: "
        "without a majority, writes stop"
    )


def busy_with_moves(state: EsState) -> str | None:
    """What helps a master whose queue is kept full by shards that move; None: it is not.

    Each one that arrives is an urgent task, in which all shards are looked at (OpenSearch's issue 521).
    """
    tasks = state.pending_tasks.oldest if state.pending_tasks else ()
    if not any(t.waited_ms >= _LATE_MS for t in tasks) or why_busy(tasks) != _COPIES:
        return None
    moving = sum(bool(s.relocating_to) for s in state.shards or ())
    if moving <= sum(s.state == "INITIALIZING" for s in state.shards or ()):
        return None
    return (
        "shards are being moved, and each one that arrives goes before new indices and fields, which may time out.\n"
        "Lower `cluster.routing.allocation.node_concurrent_recoveries`, and empty fewer nodes at a time. If the number "
        "stays, look at the master's disk and heap, and at ES_SHARD_LIMIT"
    )


def why_busy(tasks: Sequence[PendingTask]) -> str | None:
    """What makes most of the tasks that wait, and what helps; None where that is not known.

    Tasks that have long been passed over for more urgent ones are not the cause: the one at work tells it.
    """
    now = next((t for t in tasks if t.executing and t.priority in _URGENCY and t.waited_ms < _STUCK_MS), None)
    after = _URGENCY[_URGENCY.index(now.priority) + 1 :] if now else ()
    if now and any(t.priority in after and t.waited_ms >= _STUCK_MS for t in tasks):
        if now.source.startswith("shard-failed"):
            return _FAILING
        tasks = (now,)
    kinds = Counter(next((text for sign, text in _MAKERS if re.match(sign, t.source)), None) for t in tasks)
    most, count = next(iter(kinds.most_common(1)), (None, 0))
    return most if 2 * count > len(tasks) else None
