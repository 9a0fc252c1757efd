"""The cluster settings, for `es settings set`, `export`, `diff` and `apply`.

Both levels are in one scope, so that one request can set a persistent value and remove the transient one that hides it.
"""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any

from bdops.collect.parallel import read_all
from bdops.components.es.client.errors import error_reason
from bdops.components.es.collect.server_settings import (
    local_cluster_settings,
    node_settings,
    running_settings,
)
from bdops.components.es.facts.setting_keys import FILTERED, READ_ONLY, flat_key, is_archived, split_key
from bdops.components.es.facts.setting_risks import dynamic_risks
from bdops.components.es.facts.stale_settings import FILTERS
from bdops.core.gate import Reason
from bdops.core.model import Deployment
from bdops.core.shell import command
from bdops.core.timeouts import request_timeout
from bdops.errors import NotAuthorised, OperationFailed, Refused
from bdops.server_settings.changes import secret_refused
from bdops.server_settings.keys import any_of
from bdops.server_settings.store import CLUSTER, Change, Levels, SettingStore, Values, unknown_key

if TYPE_CHECKING:
    from bdops.components.es.operations.driver import EsDriver

CALL_S = 20.0
NODE_S = 5.0
_NO_SUCH_KEY = "bdops.validate_only"
_REJECTED_KEY = re.compile(r"setting \[(?P<key>.*)\], not (?P<why>recognized|dynamically updateable|updateable)")
_KEY = re.compile(r"[-\w]+(\.[-\w]+)*")
"""Elasticsearch takes a `*` as a wildcard, which would remove values that no plan has recorded."""


class EsSettingStore(SettingStore):
    """One cluster's settings. A list is kept as JSON text, so that an undo restores it as a list."""

    def __init__(self, driver: EsDriver, deployment: Deployment) -> None:
        self._driver = driver
        self._deployment = deployment

    def read(self) -> Levels:
        return {CLUSTER: flat_values(self._driver.cluster_settings(request_timeout(CALL_S)))}

    def require_known(self, keys: Collection[str]) -> None:
        current = self.read()[CLUSTER]
        for key in sorted(keys):
            name = split_key(key)[1]
            if not _KEY.fullmatch(name):
                raise unknown_key(key, self._known())
            if key not in current and any_of(FILTERED)(name):  # It may have a value that the API omits.
                raise secret_refused(key)
        self._validate(dict.fromkeys(key for key in keys if key not in current))

    def prepare(self, changes: Sequence[Change]) -> Sequence[Change]:
        return [replace(change, note=self._prepare(change.values)) for change in changes]

    def _prepare(self, values: Values) -> str:
        if archived := [key for key in values if is_archived(key)]:
            if any(values[key] is not None for key in archived):
                raise _invalid(f"{archived[0]} is an archived setting, which can be removed but never set")
            return "archived settings have no effect, and cannot be restored"
        return self._validate({key: value for key, value in values.items() if value is not None})

    def _validate(self, values: Values) -> str:
        """Let the master validate keys and values, and return a note if it cannot. Raises Refused.

        The API has no dry run. `SettingsUpdater` checks the transient part of a request first, and applies nothing if
        any part fails. So the values are sent as transient, together with a persistent key that does not exist.
        """
        trial = {split_key(key)[1]: _decode(value) for key, value in values.items()}
        if trial.keys() <= set(READ_ONLY):  # A read-only cluster rejects a request with any other key.
            return ""
        body = {"transient": trial, "persistent": {_NO_SUCH_KEY: "true"}}
        try:
            response = self._driver.entry().request(
                "PUT", "_cluster/settings", None, body, timeout_s=request_timeout(CALL_S)
            )
        except NotAuthorised:
            return "not validated, because this user may not change settings"
        except OperationFailed as e:
            raise _invalid(e.message, e.hint) from None
        reason = error_reason(response)
        rejected = _REJECTED_KEY.search(reason)
        if response.status != 400:
            raise OperationFailed(f"the validation of the settings failed: {reason}")
        if rejected is None:
            raise _invalid(f"the cluster rejects the value: {reason}")
        if rejected["key"] == _NO_SUCH_KEY:
            return ""
        if rejected["why"] == "recognized":
            raise unknown_key(rejected["key"], self._known())
        raise Refused(
            f"{rejected['key']} is a static setting, which needs a restart; nothing was changed",
            hint=command("bdops es settings rollout", f"{rejected['key']}=VALUE"),
            code="SETTING_STATIC",
        )

    def _known(self) -> Collection[str]:
        node, timeout_s = self._driver.entry(), request_timeout(CALL_S)
        return running_settings(node_settings(node, timeout_s), local_cluster_settings(node, timeout_s, defaults=True))

    def write(self, change: Change) -> None:
        """Send the allocation filters one by one, because each needs its own requests."""
        request: dict[str, dict[str, Any]] = {}
        filters = []
        for key, value in change.values.items():
            level, name = split_key(key)
            if name.startswith(FILTERS):
                filters.append((level, name, _decode(value)))
            else:
                request.setdefault(level, {})[name] = _decode(value)
        if request:
            self._driver.put_settings(request, CALL_S)
        for level, name, value in sorted(filters, key=lambda item: item[2] is None):
            self._driver.set_setting(level, name, value, CALL_S)

    def unconfirmed(self, change: Change) -> Sequence[str]:
        """A node that is not in the cluster gets the settings when it joins."""
        state = self._driver.poll()
        down, timeout_s = self._driver.down(state), request_timeout(NODE_S)
        names = [instance.name for instance in self._deployment.instances if instance.name not in down]
        if not names:
            return [CLUSTER]
        tasks = {name: partial(local_cluster_settings, self._driver.node(name), timeout_s) for name in names}
        applied = {name: flat_values(body) for name, body in read_all(tasks, timeout_s=timeout_s).values.items()}
        return [
            name
            for name in names
            if name not in applied
            or not all(self.is_same(key, applied[name].get(key), value) for key, value in change.values.items())
        ]

    def obstacles(self, changes: Sequence[Change]) -> Iterable[Reason]:
        values = {key: value and _joined(value) for change in changes for key, value in change.values.items()}
        started = running_settings(node_settings(self._driver.entry(), request_timeout(CALL_S)), {})
        from_file = {key: setting.value or "" for key, setting in started.items()}
        return dynamic_risks(self._driver.poll(), values, from_file)

    def parse_value(self, key: str, value: str | list[str]) -> str:
        return _encode(value)

    def format_value(self, key: str, value: str) -> str | list[str]:
        shown: str | list[str] = _decode(value)
        return shown

    def is_same(self, key: str, first: str | None, other: str | None) -> bool:
        """An interrupted change of a filter can leave a word twice (`facts.filter_changes`)."""
        if first and other and split_key(key)[1].startswith(FILTERS):
            return {*_joined(first).split(",")} == {*_joined(other).split(",")}
        return first == other

    def close(self) -> None:
        self._driver.close()


def flat_values(levels: Mapping[str, Mapping[str, Any]]) -> Values:
    """Return both levels of a `_cluster/settings` response as the values of one scope."""
    return {
        flat_key(level, name): _encode(value)
        for level in ("persistent", "transient")
        for name, value in levels.get(level, {}).items()
    }


def _encode(value: str | list[str]) -> str:
    is_plain = isinstance(value, str) and not value.startswith(("[", '"'))
    return str(value) if is_plain else json.dumps(value, ensure_ascii=False)


def _decode(value: str | None) -> Any:
    return json.loads(value) if value and value.startswith(("[", '"')) else value


def _joined(value: str) -> str:
    decoded = _decode(value)
    return ",".join(decoded) if isinstance(decoded, list) else str(decoded)


def _invalid(message: str, hint: str | None = None) -> Refused:
    return Refused(f"{message}; nothing was changed", hint=hint, code="SETTING_INVALID")
