# `make demo` and `make test` do all the set-up themselves.
PY := .venv/bin/python
PYTEST := bash tools/run_tests.sh
PYTEST_ARGS ?=
# Two labs side by side, and beside them the tests that start servers of their own (tests/conftest.py).
ON_SERVERS := tests/lab tests/faults -n 3 --dist loadgroup --no-loadscope-reorder
# The comparisons of docs/performance.md. Each sets up its own input or lab.
ONLY ?= hdfs_blocks kafka_check zk_tree es_check growth restart_waves es_rebalance_large log_reading settings

.DEFAULT_GOAL := help
.PHONY: help setup demo test test-slow test-canaries test-all fast prepared lint compiled unit lab-tests examples every-event mutations lowest bench generate site dist release clean

help:  ## What can be made
	@grep -hE '^[a-z-]+:.*##' $(MAKEFILE_LIST) | sed -E 's/^([a-z-]+):.*## /  make \1\t/' | expand -t 20

setup:  ## The virtual environment, and on Debian and Ubuntu a JDK, Maven and sshd
	@bash tools/setup.sh

demo: setup  ## Rebalance, find under-replicated blocks, restart, restore and diagnose, on real servers
	@$(PY) tools/demo.py

test: prepared unit lab-tests  ## ruff, mypy, unit and contract tests, and the shorter tests on real servers

test-slow: setup  ## The tests on real servers that take minutes each. CI runs them after `make test`
	$(PYTEST) $(ON_SERVERS) -m "slow and not thorough and not alone" $(PYTEST_ARGS)
	$(PYTEST) tests/lab -m "alone and not thorough" $(PYTEST_ARGS)

test-canaries: setup  ## Of `make test-slow`, only the search for secrets and unsafe commands on a secured lab
	$(PYTEST) tests/lab/test_canaries.py -m "not thorough" $(PYTEST_ARGS)

test-all: test lowest test-slow dist examples mutations every-event  ## `make test`, what is left out of it, bdops killed at every event of every job: hours

fast: prepared unit  ## Everything that needs no servers

# One core each.
prepared: setup
	@$(MAKE) --no-print-directory -j2 lint compiled

# Tests start thousands of Pythons. Compile once, so that none of them has to.
compiled: setup
	env -u PYTHONDONTWRITEBYTECODE $(PY) -m compileall -q bdops
	env -u PYTHONDONTWRITEBYTECODE $(PY) -m pytest --collect-only -qq >/dev/null || true

lint: setup
	$(PY) -m ruff check .
	$(PY) -m ruff format --check .
	$(PY) -m mypy

unit: setup
	$(PYTEST) tests/unit tests/scenarios tests/contract -n auto --dist worksteal $(PYTEST_ARGS)

# Not before the quick tests have passed, in a parallel make either.
lab-tests: prepared unit
	$(PYTEST) $(ON_SERVERS) -m "not slow and not thorough" $(PYTEST_ARGS)

examples: setup  ## More random examples than `make test` tries
	$(PYTEST) tests/unit tests/contract -n auto --dist worksteal -m hypothesis --hypothesis-profile=thorough $(PYTEST_ARGS)

every-event: prepared unit
	$(PYTEST) $(ON_SERVERS) -m thorough $(PYTEST_ARGS)
	BDOPS_EVERY_EVENT=1 $(PYTEST) $(ON_SERVERS) -k "killed or cut_off" $(PYTEST_ARGS)

mutations: setup  ## Breaks the code on purpose, and sees the quick tests notice: tests/README.md
	$(PY) tools/mutate.py

lowest: setup  ## Install the oldest libraries that pyproject.toml allows, and test with them: about a minute
	env -u PYTHONDONTWRITEBYTECODE $(PY) tools/lowest.py

bench: setup  ## The comparisons of docs/performance.md, or some of them: make bench ONLY="growth zk_tree"
	@missed=; for name in $(ONLY); do \
		echo "== $$name"; env -u PYTHONDONTWRITEBYTECODE $(PY) -m benchmarks.$$name || missed="$$missed $$name"; \
	done; [ -z "$$missed" ] || { echo "Missed a target or failed:$$missed"; exit 1; }

generate: setup  ## The reference pages, the JSON Schemas and the protobuf code
	$(PY) tools/generate.py
	$(PY) -m tests.support.captures

site: setup  ## The documentation as web pages in build/site, with every link checked
	$(PY) -m mkdocs build --strict --quiet

dist: setup  ## The wheel, the sources and the one-file program in dist/, each tried in an empty environment
	$(PY) tools/dist.py

# One after the other: the tests want the machine to themselves.
release: setup  ## Checks the changelog, runs the tests, builds dist/ with notes and checksums, and tags; uploads nothing
	$(PY) tools/release.py check
	$(MAKE) --no-print-directory test
	$(MAKE) --no-print-directory test-slow
	$(MAKE) --no-print-directory site dist
	$(PY) tools/release.py sign-off

clean:  ## Remove the virtual environment and what tools left behind; labs and their jars stay
	rm -rf .venv build dist .mypy_cache .pytest_cache .ruff_cache .hypothesis *.egg-info
	find . -name __pycache__ -type d -prune -exec rm -rf {} +
