from __future__ import annotations

from bdops.core.indexes import per_state


def test_a_result_is_reused_only_for_the_same_state() -> None:
    derived: list[list[int]] = []

    @per_state
    def total(state: list[int]) -> int:
        derived.append(state)
        return sum(state)

    first, second = [1, 2], [3, 4]
    assert [total(first), total(first), total(second), total(first)] == [3, 3, 7, 3]
    assert derived == [first, second, first]
