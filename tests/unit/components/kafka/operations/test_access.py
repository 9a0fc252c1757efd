"""The `acls` and `quotas` sections of the topics file: parsing, plans, the gate and the undo."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.kafka.operations.access import plan
from bdops.components.kafka.operations.access.difference import with_access
from bdops.components.kafka.operations.access.file import Access, Acls, access_data, parse_access
from bdops.components.kafka.operations.access.gate import Authorizer, Transition, acl_losses, acl_obstacles
from bdops.components.kafka.operations.access.plan import AclChange, QuotaChange
from bdops.components.kafka.operations.topics.file import as_text
from bdops.components.kafka.snapshots.content import acl_text
from bdops.core.report import Report
from bdops.core.step_arguments import step_arguments
from bdops.errors import ConfigError, UsageError
from bdops.user_files.yaml_data import origin_of
from bdops.user_files.yaml_source import parse_yaml


def loaded(text: str) -> Access:
    data = parse_yaml(text, "t.yaml", [])
    return parse_access(data, lambda path: str(origin_of(data, path)))


def acls(*entries: str) -> Acls:
    """Build ACLs from `allow USER OPERATION TYPE [NAME [HOST]]`. A name that ends with `...` is a prefix."""
    built = []
    for entry in entries:
        permission, user, operation, kind, *rest = entry.split()
        name, host = (*rest, *("kafka-cluster", "*")[len(rest) :])
        resource = {"resource_type": kind, "resource_name": name.removesuffix("...")}
        resource["pattern"] = "prefixed" if name.endswith("...") else "literal"
        built.append(
            {**resource, "principal": f"User:{user}", "host": host, "operation": operation, "permission": permission}
        )
    return {acl_text(acl): acl for acl in built}


def quota(**limits: object) -> dict:
    return {"user a": {"entity": {"user": "a"}, "values": limits}}


def test_an_export_round_trips() -> None:
    entries = acls(
        "allow a read topic 007", "allow a write topic 007", "deny * all group no... ::1", "allow b all cluster"
    )
    default = {"entity": {"user": None, "client-id": "default"}, "values": {"request_percentage": 12.5}}
    quotas = {
        **quota(producer_byte_rate=2.0**20, consumer_byte_rate=1001.0),
        "client-id default, user (default)": default,
    }
    access = Access(acls=entries, quotas=quotas)
    assert replace(loaded(as_text({}, access_data(access))), where={}) == access
    assert loaded("topics: {}") == Access()


def test_the_spellings_of_kafkas_tools_are_accepted() -> None:
    parsed = loaded("acls: [{principal: 'User:a', allow: [DescribeConfigs, ALTER_CONFIGS], topic: t}]")
    assert parsed.acls == acls("allow a describe-configs topic t", "allow a alter-configs topic t")


@pytest.mark.parametrize(
    "text",
    [
        "acls:\n- {principal: a, allow: read, topic: t}",
        "acls:\n- {principal: 'User:a', allow: raed, topic: t}",
        "acls:\n- {principal: 'User:a', allow: [], topic: t}",
        "acls:\n- {principal: 'User:a', allow: read, deny: write, topic: t}",
        "acls:\n- {principal: 'User:a', allow: read, topic: t, group: g}",
        "acls:\n- {principal: 'User:a', allow: read, topic: t, prefix: true}",
        "acls:\n- {principal: 'User:a', allow: read, topic: t, prefixed: no}",
        "acls:\n- {principal: 'User:a', allow: read, topic: t, host: }",
        "acls:\n- {principal: 'User:a', allow: read, topic: 1.10}",
        "acls:\n- {principal: 'User:a', allow: read, topic: 'orders*'}",
        "acls:\n- {principal: 'User:a', allow: read, topic: 'a, b'}",
        "acls:\n- {principal: 'User:a', allow: alter, cluster: prod}",
        "\nacls: [read]",
        "quotas:\n- {limits: {request_percentage: 5}}",
        "quotas:\n- {user: a}",
        "quotas:\n- {user: a, limits: {request_percentage: -1}}",
        "quotas:\n- {user: a, limits: {request_percentage: true}}",
        "quotas:\n- {user: a, limits: {request_percentage: nan}}",
        "quotas:\n- {user: a, limits: {producer_byte_rate: fast}}",
        "quotas: [{user: a, limits: {x: 1}},\n  {user: a, limits: {x: 2}}]",
    ],
)
def test_a_mistake_is_named_with_its_line(text: str) -> None:
    with pytest.raises(ConfigError) as error:
        plan.acl_change(loaded(text), {}, ())
    assert (error.value.code, error.value.where) == ("TOPICS_INVALID", "t.yaml:2")


def test_only_unlisted_acls_that_are_named_are_deleted() -> None:
    listed, unlisted = acls("allow a read topic t"), acls("allow a read topic u")
    wanted, live = Access(acls=listed), {**listed, **unlisted}
    assert plan.acl_targets(plan.acl_change(wanted, live, ())) == ()
    assert plan.acl_change(wanted, live, ["allow User:a *"]).remove == unlisted
    for text in (*listed, *acls("allow a read topic *")):
        with pytest.raises(UsageError):
            plan.acl_change(wanted, live, [text])


def test_unlisted_entries_are_a_difference_only_where_the_file_is_meant_to_have_all() -> None:
    live = Access(acls=acls("allow a read topic t"), quotas=quota(x=1.0))
    for wanted in (Access(acls={}), Access(quotas={})):
        assert [with_access(Report(), wanted, live, whole=w).status for w in (False, True)] == ["ok", "warning"]
    assert with_access(Report(), Access(), live, whole=True) == Report()
    assert with_access(Report(), Access(quotas=quota(y=None)), live, whole=False).status == "warning"


OPS = Authorizer(own=frozenset({"User:ops"}))
OPEN = replace(OPS, may_be_open=True)
OPEN_SUPER = replace(OPEN, has_super_users=True, may_be_super_user=True)
LIVE = (
    "allow ops alter cluster",
    "allow ops read topic *",
    "allow kafka cluster-action cluster",
    "allow a read topic t",
)


@pytest.mark.parametrize(
    ("authorizer", "live", "add", "remove", "expected"),
    [
        (OPS, LIVE, ["allow b write topic t", "deny a read topic t"], ["allow a read topic t"], {}),
        (OPS, LIVE, [], ["allow ops alter cluster"], {"OWN_USER": False}),
        (OPS, LIVE, ["allow ops all topic *"], ["allow ops read topic *"], {}),
        (OPS, LIVE, ["allow ops read topic a..."], ["allow ops read topic *"], {"OWN_USER": True}),
        (OPS, LIVE, ["deny * describe topic pay..."], [], {"OWN_USER": True}),
        (OPS, LIVE, ["deny * write topic *"], [], {}),
        (OPS, LIVE, ["deny ops alter cluster kafka-cluster 10.0.0.7"], [], {"OWN_USER": False}),
        (OPS, LIVE, ["deny * all cluster"], [], {"OWN_USER": False, "BROKER_USER": False}),
        (OPS, LIVE, [], ["allow kafka cluster-action cluster"], {"BROKER_USER": False}),
        (OPS, (*LIVE, "allow b all cluster"), [], ["allow b all cluster"], {"BROKER_USER": True}),
        (OPS, ("allow * all cluster",), ["allow ops all cluster"], ["allow * all cluster"], {"BROKER_USER": True}),
        (OPS, ("allow * all cluster",), ["deny kafka cluster-action cluster"], [], {"BROKER_USER": True}),
        (Authorizer(), LIVE, [], ["allow ops read topic *"], {"OWN_USER": True}),
        (Authorizer(), LIVE, [], ["allow a read topic t"], {}),
        (OPEN, (), ["allow a read topic t"], [], {"OWN_USER": True, "DEFAULT": True}),
        (OPEN, (), ["allow a read topic t", "allow ops all topic t"], [], {"DEFAULT": True}),
        (OPEN, (), ["allow * all topic t"], [], {}),
        (OPEN, (), ["allow a describe cluster"], [], {"OWN_USER": False, "BROKER_USER": False, "DEFAULT": True}),
        (OPEN_SUPER, (), ["allow a describe cluster"], [], {"OWN_USER": True, "BROKER_USER": True, "DEFAULT": True}),
        (OPEN, ("allow a read topic t...",), ["allow b read topic tu"], [], {}),
        (OPEN, ("allow a read topic t",), ["allow ops all topic t..."], [], {"DEFAULT": True}),
        (OPEN, ("allow a read topic t",), [], ["allow a read topic t"], {"DEFAULT": True}),
    ],
)
def test_a_change_meets_its_rules(authorizer: Authorizer, live, add, remove, expected: dict[str, bool]) -> None:
    """`expected` says for each rule whether it can be accepted."""
    reasons = list(acl_obstacles(Transition(AclChange(add=acls(*add), remove=acls(*remove)), acls(*live), authorizer)))
    rules = {r.rule: all(x.acceptable for x in reasons if x.rule == r.rule) for r in reasons}
    assert rules == {f"KAFKA_ACL_{rule}": acceptable for rule, acceptable in expected.items()}


def test_a_deletion_a_denial_and_a_first_acl_are_losses() -> None:
    old = acls("allow a read topic t")
    change = AclChange(add=acls("deny b read topic t", "allow a read group g"), remove=old)
    losses = list(acl_losses(Transition(change, old, OPEN)))
    assert [(loss.kind, loss.amount) for loss in losses] == [("deleted", 1), ("terminated", None), ("terminated", None)]
    assert not list(acl_losses(Transition(change, change.add, OPEN)))


def test_an_undo_reverses_only_the_half_of_an_acl_change_that_was_made() -> None:
    old, new = acls("allow a read topic t"), acls("allow a read topic t...")
    (target,) = plan.undo_acls(AclChange(add=new, remove=old), {**old, **new})
    assert step_arguments(target, AclChange) == AclChange(remove=new, is_undo=True)
    assert plan.undo_acls(AclChange(add=new, remove=old), old) == ()


def test_a_quota_that_somebody_else_has_changed_is_neither_overwritten_nor_undone() -> None:
    (change,) = plan.quota_changes(quota(x=2.0, y=None, z=5.0), quota(y=3.0, z=5.0, other=1.0))
    assert (change.changes, change.previous) == ({"x": 2.0, "y": None}, {"x": None, "y": 3.0})
    assert [r.rule for r in plan.quota_obstacles(change, quota(x=9.0))] == ["KAFKA_QUOTA_CHANGED"]
    undone, left = plan.undo_quotas([change], quota(x=9.0))
    assert (step_arguments(undone, QuotaChange).changes, left.acts) == ({"y": 3.0}, ())
