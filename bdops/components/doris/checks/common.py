"""What the checks of Doris share in giving advice: errors that servers pass on, and what holds loads up."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from bdops.checks.engine import WORTH_A_LOOK
from bdops.components.doris import facts
from bdops.components.doris.client.quoting import identifier
from bdops.components.doris.log_lines import LOG_RULES
from bdops.components.doris.state import DorisState, OpenLoad, short_name
from bdops.core.units import format_duration, format_list
from bdops.logs.matcher import interpret_unknown_error, match_error

LONG_OPEN_S = 600
"""The default timeout of a stream load."""
BUSY_SCORE = 100
"""From this compaction score on, a BE's merges may be what takes its memory."""
SEND_AGAIN = (
    "Routine loads and Flink jobs repeat by themselves. Send another load again only if `SHOW TRANSACTION` says "
    "ABORTED, and with the same label"
)
COMPACTS_LESS = (
    "The last lines on compaction in be.INFO name the tablets. Pause their loads, and lower "
    "`max_cumu_compaction_threads` and `max_base_compaction_threads` in be.conf: merging is then slower.\n"
    "A dropped table is still compacted in the recycle bin. If nobody needs it, `RECOVER TABLE name ID AS new_name`, "
    "with the id in `SHOW CATALOG RECYCLE BIN`: other tables may have that name. Look at it. Then `DROP TABLE "
    "new_name FORCE`, which cannot be taken back"
)
CANCELLED_AS = {"schema change": "COLUMN", "rollup": "ROLLUP"}


def for_error(error: str | None) -> str | None:
    """The advice for an error that bdops knows. For a vague one a check knows the next step better."""
    known = match_error(error or "", LOG_RULES)
    return known.full_advice if known and not known.is_wrapper else None


def for_failure(*errors: str | None, otherwise: str) -> str:
    """The advice for the first of these errors that bdops knows. Else what their words tell, and the usual look."""
    told = [(error, match_error(error, LOG_RULES)) for error in errors if error]
    vague = LOG_RULES.group("generic") if told else ()
    if sure := next((known for _, known in told if known and known not in vague), None):
        return sure.full_advice
    clues = next(filter(None, (interpret_unknown_error(error, LOG_RULES.system).sentences for error, _ in told)), ())
    family = next(filter(None, map(for_error, errors)), otherwise)
    return "\n".join((*clues, family))


def in_lines(hints: Iterable[str | None]) -> str | None:
    """One hint of several; none comes twice."""
    return "\n".join(dict.fromkeys(filter(None, hints))) or None


def in_one_line(hint: str) -> str:
    """Each line of a hint becomes a sentence."""
    first, *more = hint.splitlines() or [""]
    for line in more:
        first += f"{'' if first.endswith(('.', '!', '?', ':')) else '.'} {_capital(line)}"
    return first


def _capital(line: str) -> str:
    """A name that begins a line, as `be1/be` or `shop.orders`, stays as it is."""
    return line[:1].upper() + line[1:] if line.partition(" ")[0].isalpha() else line


def with_looks(summary: str, looks: Iterable[str]) -> str:
    """A summary, and what is no alarm but may be what somebody is looking for."""
    return WORTH_A_LOOK.join((summary, *looks))


def first_looks(looks: Sequence[str]) -> list[str]:
    """The first three, and how many are left out."""
    return [*looks[:3], f"{len(looks) - 3} more are not shown"] if len(looks) > 4 else [*looks]


def before_a_start(state: DorisState) -> str | None:
    """What must be done before a BE that is down is started."""
    if not facts.dead_backends(state) or not facts.is_on(state, facts.EMPTY_TABLETS):
        return None
    return f"{facts.NO_EMPTY_TABLETS}. Then read be.out of the BEs that are down, and start them"


def busy_compacting(state: DorisState, backends: Iterable[str]) -> str:
    """Those of these BEs that have much to merge, in words. The master keeps the last score of one that is down."""
    master = facts.master_metrics(state)
    scores = master.compaction if master else {}
    return format_list(
        (f"{short_name(be)} (score {scores[be]})" for be in backends if scores.get(be, 0) >= BUSY_SCORE), 3
    )


def wait_for_each_other(state: DorisState, database: str) -> str | None:
    """A change of a table waits for a load that was committed before it, and that may wait for the new replicas.

    The state does not tell the load's table. See https://github.com/apache/doris/pull/26428.
    """
    commit = next((commit for commit in state.commits or () if commit.database == database), None)
    if not commit or facts.age_s(state, commit.committed_at) < LONG_OPEN_S:
        return None
    for job in state.jobs or ():
        is_later = job.began_at is None or job.began_at >= commit.committed_at
        if job.database == database and job.state == "WAITING_TXN" and job.kind in CANCELLED_AS and is_later:
            table = f"{database}.{job.name}"
            return (
                f"does the load {commit.label} write to {table}? Then it and the {job.kind} may wait for each other.\n"
                "In older releases a new master wants the load on the job's new replicas too, which stay empty until "
                f"the load is visible. Another restart does not help. Try `CANCEL ALTER TABLE {CANCELLED_AS[job.kind]} "
                f"FROM {identifier(table)}`: the table stays as it was. Run the change anew once the load is visible"
            )
    return None


def load_in_the_way(state: DorisState, database: str | None = None) -> str | None:
    """Changes of tables and moves of replicas wait for the loads that began before them. None: of any database."""
    for commit in state.commits or ():
        if database in (None, commit.database) and facts.age_s(state, commit.committed_at) >= LONG_OPEN_S:
            return (
                f"transaction {commit.transaction} of {commit.database} does not become visible: see DORIS_LOADS_STUCK"
            )
    for loads in state.loads or ():
        one = loads.oldest_open
        if one and database in (None, loads.database) and (age_s := facts.age_s(state, one.began_at)) >= LONG_OPEN_S:
            return (
                f"transaction {one.transaction} of {loads.database} is {one.status} for {format_duration(age_s)}.\n"
                f"Ask the owner of the load {one.label} to end it. If it is aborted, its rows must be loaded again"
                f"{_if_orphaned(state, one)}"
            )
    return None


def _if_orphaned(state: DorisState, load: OpenLoad) -> str:
    """A BE forgets the loads that it leads when it restarts. A precommitted one still waits for its client."""
    leading = (be for be in state.backends or () if facts.coordinated_loads(state, be))
    names = [be.name for be in leading if be.started_at and be.started_at > load.began_at]
    if not names or load.status != "PREPARE":
        return ""
    return (
        f".\n{format_list(names, 3)} restarted after the load began. Does `SHOW TRANSACTION` name such a BE as its "
        "`Coordinator`? Then that BE has forgotten the load, which may stay open until its timeout"
    )
