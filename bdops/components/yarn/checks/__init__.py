"""YARN's checks. Their pages are in data/checks.md, and their advice in data/advice.yaml."""

from __future__ import annotations

from bdops.components.yarn.checks import apps, containers, logs, managers, nodes

CHECKS = (*managers.CHECKS, *nodes.CHECKS, *containers.CHECKS, *apps.CHECKS, *logs.CHECKS)
