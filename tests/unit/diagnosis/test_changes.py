from __future__ import annotations

from datetime import UTC, datetime, timedelta

from hypothesis import given
from hypothesis import strategies as st

from bdops.checks.model import CheckResult, Finding, Severity
from bdops.diagnosis.changes import FLAPS, MAX_OBJECTS, Sample, Series, changes, episodes, flaps, is_news, sample_of
from bdops.diagnosis.history_summary import first_occurrences
from bdops.diagnosis.survey import Survey

START = datetime(2026, 3, 1, tzinfo=UTC)
OK, WARNING, UNKNOWN, CRITICAL = Severity


def series(*severities: Severity | tuple[Severity, set[str]]) -> Series:
    samples = []
    for i, entry in enumerate(severities):
        severity, names = entry if isinstance(entry, tuple) else (entry, set())
        samples.append(Sample(START + timedelta(minutes=5 * i), severity, dict.fromkeys(names, severity)))
    return Series("prod/kafka", "KAFKA_X", tuple(samples))


def test_a_change_has_its_severities_time_and_objects() -> None:
    (change,) = changes([series((WARNING, {"a", "b"}), OK, (CRITICAL, {"b", "c"}), (CRITICAL, {"b", "c"}))])
    assert (change.before, change.after) == (WARNING, CRITICAL)
    assert change.since == START + timedelta(minutes=10)
    assert (change.appeared, change.gone, change.changed) == (("c",), ("a",), ("b",))


def test_the_same_at_both_ends_is_no_change_whatever_was_in_between() -> None:
    assert changes([series((WARNING, {"a"}), OK, CRITICAL, (WARNING, {"a"}))]) == ()


def test_one_sample_is_compared_with_nothing() -> None:
    assert changes([series(CRITICAL)]) == ()


def test_what_cannot_be_read_any_more_has_lost_no_objects() -> None:
    (change,) = changes([series((CRITICAL, {"a"}), UNKNOWN)])
    assert (change.after, change.gone) == (UNKNOWN, ())


def test_an_episode_has_its_count_and_duration() -> None:
    (episode,) = episodes([series(OK, WARNING, OK, CRITICAL, UNKNOWN, WARNING, OK)])
    assert (episode.times, episode.worst) == (2, CRITICAL)
    assert episode.longest == timedelta(minutes=15)
    assert episode.ended_at == START + timedelta(minutes=30)


def test_what_is_still_bad_has_not_gone() -> None:
    assert episodes([series(OK, WARNING, OK, WARNING)]) == ()


def test_two_times_bad_and_back_is_a_flap_and_once_is_none() -> None:
    assert flaps([series(OK, WARNING, OK)]) == ()
    (flap,) = flaps([series(OK, WARNING, OK, CRITICAL, OK)])
    assert (flap.crossings, flap.object) == (FLAPS, None)
    assert flap.last_at == START + timedelta(minutes=20)


def test_warning_to_critical_and_back_is_no_flap() -> None:
    assert flaps([series(*[WARNING, CRITICAL] * 10)]) == ()


def test_an_object_flaps_in_a_check_that_does_not() -> None:
    both, single = (WARNING, {"a", "b"}), (WARNING, {"b"})
    (flap,) = flaps([series(both, single, both, single, both)])
    assert (flap.object, flap.crossings) == ("a", 4)


def test_a_single_flapping_object_is_reported_once() -> None:
    (flap,) = flaps([series(OK, (WARNING, {"a"}), OK, (WARNING, {"a"}), OK)])
    assert flap.object is None


states = st.lists(st.sampled_from([OK, WARNING, CRITICAL]), min_size=1, max_size=30)


def crossings(*severities: Severity) -> int:
    return sum(f.crossings for f in flaps([series(*severities)], at_least=1))


@given(states, st.data())
def test_repeated_and_unknown_samples_are_no_flapping(severities: list[Severity], data: st.DataObject) -> None:
    more: list[Severity] = []
    for severity in severities:
        more += [severity] * data.draw(st.integers(1, 3))
        more += [UNKNOWN] * data.draw(st.integers(0, 2))
    assert crossings(*more) == crossings(*severities)


@given(states)
def test_crossings_are_what_a_person_counts(severities: list[Severity]) -> None:
    words = "".join("." if s is OK else "x" for s in severities)
    assert crossings(*severities) == words.count(".x") + words.count("x.")


@given(states, states)
def test_a_change_and_its_reverse_are_symmetric(before: list[Severity], after: list[Severity]) -> None:
    there, back = changes([series(before[0], after[0])]), changes([series(after[0], before[0])])
    assert [(c.before, c.after) for c in there] == [(c.after, c.before) for c in back]


def test_news_is_another_severity_or_something_more_that_is_bad() -> None:
    def news(before: Severity | tuple[Severity, set[str]], after: Severity | tuple[Severity, set[str]]) -> list[bool]:
        return [is_news(c) for c in changes([series(before, after)])]

    assert news(OK, WARNING) == [True]
    assert news(CRITICAL, OK) == [True]
    assert news((CRITICAL, {"a"}), (CRITICAL, {"a", "b"})) == [True]
    assert news((CRITICAL, {"a", "b"}), (CRITICAL, {"a"})) == [False]


def test_what_is_beyond_the_names_that_are_kept_is_neither_new_nor_gone() -> None:
    names = [f"p{i:04}" for i in range(MAX_OBJECTS + 100)]

    def sample(bad: list[str], minute: int) -> Sample:
        findings = tuple(Finding(n, CRITICAL, "bad") for n in bad)
        result = CheckResult(code="X", severity=CRITICAL, subject="s", summary="", objects=findings)
        return sample_of(result, START + timedelta(minutes=minute))

    def compared(before: list[str], after: list[str]) -> list[tuple[tuple[str, ...], tuple[str, ...]]]:
        findings = changes([Series("s", "X", (sample(before, 0), sample(after, 5)))])
        return [(c.appeared, c.gone) for c in findings]

    assert compared(names, names) == []
    assert compared(names, names[1:]) == [((), ("p0000",))]
    assert compared(names[1:], names) == [(("p0000",), ())]
    assert compared(names[:3], names) == [(tuple(names[3:MAX_OBJECTS]), ())]


def test_what_was_never_recorded_and_is_not_ok_is_new() -> None:
    at = START + timedelta(minutes=10)
    bad, fine = (CheckResult(code="X", severity=s, subject="new/zk", summary="") for s in (CRITICAL, OK))
    known = CheckResult(code="KAFKA_X", severity=CRITICAL, subject="prod/kafka", summary="")
    new = first_occurrences([series(OK)], Survey((bad, known), at))
    assert [(c.subject, c.before, c.after, c.since) for c in new] == [("new/zk", OK, CRITICAL, at)]
    assert first_occurrences([series(OK)], Survey((fine, known), at)) == ()
