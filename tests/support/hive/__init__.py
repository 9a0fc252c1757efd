"""Builders, recordings and shared cases for the Hive tests."""

import pytest

pytest.register_assert_rewrite("tests.support.hive.lab", "tests.support.hive.plan_hazards")
