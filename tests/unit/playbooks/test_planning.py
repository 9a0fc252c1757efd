"""Turning a playbook into job steps: what is decided at planning time, and what when a step is reached."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.core.playbook_step import PlaybookArguments
from bdops.core.step_arguments import step_arguments
from bdops.errors import ConfigError, UsageError
from bdops.playbooks.planning import MAX_STEPS, ClusterContext, playbook_help, ready, resolve_parameters
from tests.support.playbooks import AROUND, HEAD, planned, read


def test_a_loop_yields_one_step_per_host(tmp_path: Path) -> None:
    planned_steps = planned(
        tmp_path,
        """\
parameters: {what: {help: a}}
steps:
  - name: "{{ what }} it"
    for_each: {hosts: "{{ what }}"}
    do: zk restart
    with: {selector: "{{ item.name }}"}
    register: done
  - do: zk restart
  - do: zk restart
""",
        "what=kafka",
    )
    assert [t.name for t in planned_steps] == [
        "kafka it (kafka-1)",
        "kafka it (kafka-2)",
        "zk restart",
        "zk restart #2",
    ]
    assert [t.args["given"] for t in planned_steps[:2]] == [{"selector": "kafka-1"}, {"selector": "kafka-2"}]
    assert [t.rank for t in planned_steps] == [0, 1, 2, 3]
    assert json.loads(json.dumps([dict(t.args) for t in planned_steps])) == [dict(t.args) for t in planned_steps]


def test_a_decidable_condition_is_evaluated_at_planning_time(tmp_path: Path) -> None:
    planned_steps = planned(
        tmp_path,
        """\
steps:
  - {do: zk restart, when: "'kafka' in cluster.components"}
  - {do: zk restart, when: "'zk' in cluster.components"}
  - {do: zk restart, when: results.a.failed}
  - {do: zk restart, for_each: {list: [a, b]}, when: item == 'b'}
  - {do: zk restart, for_each: {hosts: nowhere}, when: 1 > 2}
""",
    )
    assert [t.acts for t in planned_steps] == [
        ("skip",), ("operation",), ("operation",), ("operation",), ("skip",),
    ]  # fmt: skip
    assert planned_steps[3].name == "zk restart (b)"
    assert "skipped: not ('kafka' in cluster.components)" in planned_steps[0].note
    assert (planned_steps[1].args["when"], planned_steps[2].args["when"]) == (None, "results.a.failed")
    assert "planned when it is reached" in planned_steps[2].note


def test_a_template_with_results_is_rendered_when_its_step_is_reached(tmp_path: Path) -> None:
    (target,) = planned(
        tmp_path,
        """\
parameters: {n: {help: a, type: int, default: 3}}
steps:
  - do: exec
    when: results.a.hosts | length == n
    with: {selector: "{{ results.a.hosts[0].host }}", command: [echo, "{{ n }}"], parallel: "{{ n }}"}
""",
    )
    args = step_arguments(target, PlaybookArguments)
    assert args.late
    filled = ready(args, {"a": {"hosts": [{"host": "node1"}] * 3}})
    assert filled is not None
    assert filled.given == {"selector": "node1", "command": ["echo", 3], "parallel": 3}
    assert ready(args, {"a": {"hosts": []}}) is None
    with pytest.raises(ConfigError, match=r"'a' is undefined|has no attribute 'a'") as caught:
        ready(args, {})
    assert (caught.value.where or "").endswith("book.yaml:6")


def test_the_phases_follow_each_other(tmp_path: Path) -> None:
    text = "finally:\n  - do: check\non_failure:\n  - do: check\nsteps:\n  - do: check\n"
    assert [t.phase for t in planned(tmp_path, text)] == ["", "failure", "end"]


PARAMETERS = """\
parameters:
  rack: {help: Which rack.}
  limit: {help: How many., type: int, default: 3}
  even: {help: Even so., type: bool, default: false}
  size: {help: How much., type: size, default: 1GB}
  how: {help: How., choices: [fast, slow], default: slow}
steps:
  - do: check
"""


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        ((), "requires rack"),
        (("rack",), "expected name=value"),
        (("rack=r1", "rack=r2"), "given twice"),
        (("rack=r1", "limmit=3"), "no such parameter"),
        (("rack=r1", "limit=many"), "a whole number"),
        (("rack=r1", "limit=1e9999"), "a whole number"),
        (("rack=r1", "even=perhaps"), "true or false"),
        (("rack=r1", "size=big"), "not a size"),
        (("rack=r1", "how=slower"), "one of fast, slow"),
        (("rack=" + "x" * 3000,), "text of at most"),
    ],
)
def test_a_parameter_that_does_not_fit_is_usage(given: tuple[str, ...], expected: str, tmp_path: Path) -> None:
    book = read(tmp_path, HEAD + PARAMETERS)
    with pytest.raises(UsageError, match=expected):
        resolve_parameters(book, given)


def test_parameters_have_their_types_and_defaults_and_are_in_the_help(tmp_path: Path) -> None:
    book = read(tmp_path, HEAD + PARAMETERS)
    values = resolve_parameters(book, ["rack=01", "limit=5", "even=yes", "how=fast"])
    assert values == {"rack": "01", "limit": 5, "even": True, "size": "1GB", "how": "fast"}
    text = playbook_help(book)
    for words in ("What it is for.", "Which rack. [text; required]", "[fast|slow; default: slow]", "1. check"):
        assert words in text


def test_a_parameter_is_text_and_no_template(tmp_path: Path) -> None:
    text = 'parameters: {a: {help: a}}\nsteps:\n  - {do: zk restart, with: {selector: "{{ a }}"}}\n'
    (target,) = planned(tmp_path, text, "a={{ cluster.name }}")
    assert target.args["given"] == {"selector": "{{ cluster.name }}"}
    filled = ready(replace(step_arguments(target, PlaybookArguments), when=None), {})
    assert filled is not None
    assert filled.given == {"selector": "{{ cluster.name }}"}, "not filled in a second time"


def test_step_names_contain_no_control_codes(tmp_path: Path) -> None:
    text = """\
parameters: {a: {help: a}}
steps:
  - {name: "{{ a }}", do: exec, with: {selector: n, command: [sh, -c, "x\\e[2K\\ny"]}}
"""
    (target,) = planned(tmp_path, text, "a=\x1b[1A")
    assert (target.name + target.note).isprintable()
    assert target.args["given"]["command"][2] == "x\x1b[2K\ny", "it is run as it is"


def test_more_steps_than_a_plan_may_have_are_refused(tmp_path: Path) -> None:
    many = ClusterContext(
        cluster="prod",
        components=(),
        hosts=lambda selector: [{"name": f"node{n}"} for n in range(MAX_STEPS + 1)],
        instances=AROUND.instances,
    )
    text = "steps:\n  - {do: zk restart, for_each: {hosts: all}}\n"
    with pytest.raises(ConfigError, match="more than"):
        planned(tmp_path, text, around=many)


def test_a_number_is_converted_where_text_is_expected(tmp_path: Path) -> None:
    text = """\
steps:
  - {approve: "{{ item }}", for_each: {list: [7]}}
  - {wait_for: {check: "{{ item }}", timeout: 5s}, for_each: {list: [8]}}
"""
    asks, waits = (step_arguments(target, PlaybookArguments) for target in planned(tmp_path, text))
    assert asks.approve == "7"
    assert waits.wait
    assert waits.wait.selector == "8"
