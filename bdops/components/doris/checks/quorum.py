"""Do the FEs have one master and a majority?"""

from __future__ import annotations

from functools import partial

from bdops.checks.engine import ABSENT
from bdops.checks.model import Finding, Limits, LowIsBad, Severity, Verdict
from bdops.components.doris import facts
from bdops.components.doris.state import DorisState, short_name
from bdops.core.units import format_list, plural

NO_ELECTION = (
    "enough followers run, and elect no master. They must reach each other at `edit_log_port` (9010), by the addresses "
    "that the cluster lists, with clocks within 5 s.\n"
    "`bdops doris log fe.log` and `meta_dir/bdb/je.info.0` say more. One that has just started may still replay its "
    "journal. `metadata_failure_recovery` is the last resort, and loses the changes that its FE lacks: stop all FEs "
    "and copy every `meta_dir` first. Use it on one FE alone: `bdops docs DORIS_FE_QUORUM`"
)
MISLED = (
    "there is only one master: leave it and the other FEs alone. Ask again, an election may just have ended.\n"
    "If it stays, restart only the FE that is mistaken, with its metadata. Ask `bdops doris can-stop` first"
)


def _quorum_by_metrics(state: DorisState) -> Verdict:
    """Without the list of FEs: one that passes the question on to no master may never answer it."""
    names = {one.name for one in state.expected or () if one.role == "fe"}
    denying = {figure.name for figure in state.figures or () if not figure.is_master}
    # An FE that has not let bdops in was not asked: it may follow a master that the inventory lacks.
    may_follow = any(server.follows or server.error for server in state.servers or () if server.name in names)
    if not names or names - denying or may_follow:
        return Verdict(f"not known: frontends: {state.unread.get('frontends', ABSENT)}", severity=Severity.UNKNOWN)
    finding = Finding("the quorum", Severity.CRITICAL, "no FE of the inventory is the master, by their own metrics")
    hint = f"is the master missing in the inventory? Else {NO_ELECTION}"
    return Verdict(DorisState.NO_LEADER, (finding,), hint=hint)


def verdict(state: DorisState, limits: Limits) -> Verdict:
    """DORIS_FE_QUORUM. Two masters are worse than none, so they come first."""
    if state.frontends is None:
        return _quorum_by_metrics(state)
    if camps := facts.rival_masters(state):
        findings = tuple(
            Finding(master, Severity.CRITICAL, f"is the master for {format_list(map(short_name, names))}", tuple(names))
            for master, names in camps.items()
        )
        hint = (
            "ask again, an election may just have ended. If it stays: stop the FE that should not be master, at once. "
            "It may tell the BEs to delete tablets. Do not start it again with the metadata that it has now.\n"
            "Stop only an FE that calls itself the master: run `SHOW FRONTENDS` on each, after `SET "
            "forward_to_master = false`.\n"
            "The right one has your newest tables and loads. The wrong one was most often just started empty, or in "
            "recovery mode. In doubt stop all FEs. Delete no `meta_dir`"
        )
        return Verdict(f"the FEs name {len(camps)} different masters", findings, hint=hint)
    quorum, master = facts.follower_quorum(state), facts.find_master(state)
    if not quorum.configured:
        if master:
            return Verdict(f"not known: {facts.NO_VOTER}", severity=Severity.UNKNOWN)
        return Verdict(DorisState.NO_LEADER, (Finding("the quorum", Severity.CRITICAL, facts.NO_VOTER),))
    missing = [fe for fe in facts.voters(state) if fe.address not in quorum.caught_up]
    counted = f"{len(quorum.caught_up)} of {plural(len(quorum.configured), 'follower')} up, {quorum.needed} needed"
    summary = f"{master.name} is the master; {counted}" if master else f"{DorisState.NO_LEADER}; {counted}"
    metrics = (LowIsBad("followers", len(quorum.caught_up), "", None, quorum.needed - 1),)
    found = partial(Finding, "the quorum", blames=tuple(name for fe in missing for name in fe.blames))
    if master is None or not quorum.has_majority:
        finding = found(Severity.CRITICAL, "no loads and no changes of tables")
        return Verdict(summary, (finding,), metrics, hint=_why_no_master(state) if quorum.has_majority else None)
    if wrong := facts.misdirected_frontends(state):
        findings = tuple(
            Finding(
                short_name(name), Severity.WARNING, f"it takes {fe.name} for the master, not {master.name}", (name,)
            )
            for name, fe in wrong.items()
        )
        return Verdict(summary, findings, metrics, hint=MISLED)
    if quorum.spare == 0 and missing:
        return Verdict(summary, (found(Severity.WARNING, "one more follower down stops all loads"),), metrics)
    if len(quorum.configured) == 2:
        finding = found(Severity.WARNING, "two followers have no spare: either one down stops all loads")
        return Verdict(summary, (finding,), metrics, hint=_for_two_followers(state))
    return Verdict(summary, (), metrics)


def _why_no_master(state: DorisState) -> str:
    """With enough followers."""
    named = next((server.follows for server in state.servers or () if server.follows), None)
    if named is None:
        return NO_ELECTION
    own = {fe.instance for fe in state.frontends or () if fe.address == named}
    if any(server.name in own and server.answers is False for server in state.servers or ()):
        look = (
            "Does its process run? Then it may hang: save a `jstack`, and see its fe.gc.log. "
            "If it stays so, restart that FE alone, with its metadata."
        )
    else:
        look = "Is it in the inventory, and does it take a login? Do the other FEs reach it at `rpc_port` (9020)?"
    return (
        f"the FEs still name {named} as master, but bdops got no answer from it.\n{look}\n"
        "Is it gone, and the others elect no master? Then they must reach each other at `edit_log_port` (9010), "
        "with clocks within 5 s: `bdops docs DORIS_FE_QUORUM`"
    )


def _for_two_followers(state: DorisState) -> str:
    voters = facts.voters(state)
    if added := [fe.name for fe in state.frontends or () if fe.votes and fe not in voters]:
        return (
            f"added as a follower, but without a vote until it has joined: {format_list(added, 3)}. Add no other.\n"
            "Its first start needs an empty `meta_dir` and `--helper MASTER:9010`. If it was started so, `bdops doris "
            "log fe.log` says why it stays out"
        )
    return (
        "add a third follower, or run the second FE as an observer. For that, `DROP FOLLOWER` the one that is not "
        "master while both run: if it stops first, the master ends too.\n"
        "Then stop it, move its `meta_dir` away, `ADD OBSERVER`, and start it with `--helper`"
    )
