"""Pydantic models for the structure of an inventory file.

They exist only while a file is read, and `resolve` converts them to the frozen model. A component's own settings are
validated against that component's type instead.
"""

from __future__ import annotations

import math
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, date, datetime
from typing import Annotated, Any, Literal

from pydantic import BaseModel, BeforeValidator, ConfigDict, Discriminator, Field, Tag, WithJsonSchema, model_validator

from bdops.core import units
from bdops.core.model import Kerberos, SecretRef, ServiceManagerName


def _text(value: object) -> object:
    """Accept a number as a name, as in `rack: 1`."""
    return str(value) if isinstance(value, int | float) and not isinstance(value, bool) else value


def _empty(value: object) -> object:
    """Treat a key without a value as an empty mapping."""
    return {} if value is None else value


def _ssh(value: object) -> object:
    """Expand `ssh: none`. Any other SSH setting overrides an inherited `none`."""
    if isinstance(value, dict) and value:
        return {"none": False, **value}
    return {"none": True} if value == "none" else _empty(value)


def _one_or_more(value: object) -> object:
    return [value] if isinstance(value, str) else value


@dataclass(frozen=True, slots=True)
class Amount:
    """A limit, with the unit that it was written in: "%", "s", "bytes", or "" for a bare number."""

    value: float
    unit: str = ""


def amount(value: object) -> Amount | None:
    """Parse a number, percentage (`80%`), duration (`10m`) or size (`5GB`). Raises ValueError."""
    parsed_amount: Amount | None = None
    if value is None or isinstance(value, Amount):
        return value
    if isinstance(value, int | float) and not isinstance(value, bool):
        parsed_amount = Amount(float(value))
    elif isinstance(value, str):
        for parse, unit in _AMOUNTS:
            try:
                parsed_amount = Amount(float(parse(value)), unit)
                break
            except (ValueError, OverflowError):
                continue
    if parsed_amount is None or not math.isfinite(parsed_amount.value):
        raise ValueError("expected a number, a percentage (80%), a duration (10m) or a size (5GB)")
    return parsed_amount


_AMOUNTS: tuple[tuple[Callable[[str], float], str], ...] = (
    (float, ""), (units.parse_percent, "%"), (units.parse_duration, "s"), (units.parse_size, "bytes"),
)  # fmt: skip


def parse_timestamp(value: object) -> datetime:
    """Parse `2026-12-01` (midnight UTC) or `2026-12-01T18:00`, with or without an offset. Raises ValueError."""
    if isinstance(value, str):
        for parse in (date.fromisoformat, datetime.fromisoformat):
            try:
                parsed = parse(value)
            except ValueError:
                continue
            if not isinstance(parsed, datetime):
                return datetime(parsed.year, parsed.month, parsed.day, tzinfo=UTC)
            return parsed.replace(tzinfo=UTC) if parsed.tzinfo is None else parsed
    raise ValueError("expected a date such as 2026-12-01, or a moment such as 2026-12-01T18:00Z")


_ONE_OR_MORE = WithJsonSchema({"anyOf": [{"type": "string"}, {"type": "array", "items": {"type": "string"}}]})
Text = Annotated[str, BeforeValidator(_text), Field(min_length=1), WithJsonSchema({"type": ["string", "number"]})]
Texts = Annotated[tuple[str, ...], BeforeValidator(_one_or_more), _ONE_OR_MORE]
Port = Annotated[int, Field(ge=1, le=65535)]
Hosts = Annotated[tuple[Text, ...], BeforeValidator(_one_or_more), Field(min_length=1), _ONE_OR_MORE]
Limit = Annotated[Amount | None, BeforeValidator(amount), WithJsonSchema({"type": ["number", "string", "null"]})]
Vars = Annotated[dict[str, Any], BeforeValidator(_empty)]


class Doc(BaseModel):
    """The base model, for which an unknown field is an error."""

    model_config = ConfigDict(extra="forbid", frozen=True, defer_build=True)


class SshDoc(Doc):
    """SSH settings. The fields are documented in `core.model.Ssh`."""

    user: Text | None = None
    port: Port | None = None
    keys: Texts | None = None
    password: SecretRef | None = None
    jump: Text | None = None
    known_hosts: Text | None = None
    agent: bool | None = None
    identities_only: bool | None = None
    gssapi: bool | None = None
    kerberos: Kerberos | None = None
    server_name: Text | None = None
    gssapi_trust_dns: bool | None = None
    gssapi_delegate: bool | None = None
    connect_timeout_s: Annotated[float, Field(gt=0, le=600)] | None = None
    config: Text | None = None
    none: bool | None = None


class ServiceDoc(Doc):
    """Service manager settings. The fields are documented in `core.model.Service`."""

    manager: ServiceManagerName | None = None
    unit: Text | None = None
    config: Text | None = None
    supervisorctl: Text | None = None
    start: tuple[Text, ...] | None = None
    start_upgraded: tuple[Text, ...] | None = None
    stop: tuple[Text, ...] | None = None
    status: tuple[Text, ...] | None = None
    pid: tuple[Text, ...] | None = None
    run_on: Literal["host", "here"] | None = None
    restart: tuple[Text, ...] | None = None
    identity: tuple[Text, ...] | None = None
    logs: tuple[Text, ...] | None = None
    container: Text | None = None
    pod: Text | None = None
    namespace: Text | None = None
    context: Text | None = None
    files: Texts | None = None
    sudo: bool | None = None


class HooksDoc(Doc):
    """The hooks of jobs. The fields are documented in `core.model.Hooks`."""

    before_stop: tuple[Text, ...] | None = None
    after_start: tuple[Text, ...] | None = None


HooksPart = Annotated[HooksDoc, BeforeValidator(_empty)]
SshPart = Annotated[SshDoc, BeforeValidator(_ssh)]
ServicePart = Annotated[ServiceDoc, BeforeValidator(_empty)]


class HostDoc(Doc):
    """The settings of one host, or of each host in a range."""

    address: Text | None = None
    """The address for clients and SSH. The default is the host's name. `{name}` is substituted."""
    rack: Text | None = None
    """The failure domain that the host is in."""
    update_domain: Text | None = None
    """A second failure domain besides the rack. A rebalance also spreads a partition's replicas across these."""
    work_dir: Text | None = None
    """Overrides the cluster's `work_dir` for this host."""
    reboot_command: tuple[Text, ...] | None = None
    """Overrides the cluster's `reboot_command` for this host."""
    boot_id_file: Text | None = None
    """Overrides the cluster's `boot_id_file` for this host."""
    ssh: SshPart = SshDoc()
    """Overrides the cluster's SSH settings for this host."""
    service: ServicePart = ServiceDoc()
    """Overrides the cluster's service settings for the processes of this host."""
    vars: Vars = {}
    """Variables for this host."""
    groups: Texts = ()
    """Host groups for selectors, such as `@masters`."""


def _require_one_unit(warning: Amount | None, critical: Amount | None) -> None:
    if warning and critical and warning.unit != critical.unit:
        raise ValueError("expected warning and critical in the same unit")


class LimitsDoc(Doc):
    """Both limits are required, so that an omitted one cannot vanish unnoticed. Null disables one."""

    warning: Limit
    """The warning limit: a number in the check's unit, or `80%`, `10m`, `5GB`. Null disables it."""
    critical: Limit
    """The critical limit. Null disables it."""

    @model_validator(mode="after")
    def _require_same_unit(self) -> LimitsDoc:
        _require_one_unit(self.warning, self.critical)
        return self


class CheckDoc(Doc):
    """The inventory's settings for one check."""

    enabled: bool = True
    """Set it to false to disable the check, or to true to enable one that is off by default."""
    warning: Limit = None
    """The warning limit of a check with one limit: a number in its unit, or `80%`, `10m`, `5GB`. Null disables it."""
    critical: Limit = None
    """The critical limit, which must be set together with `warning`. Null disables it."""
    limits: dict[str, LimitsDoc] = {}
    """The limits of a check that has several, by their names in checks.md."""

    @model_validator(mode="after")
    def _require_both_limits(self) -> CheckDoc:
        given = self.model_fields_set & {"warning", "critical"}
        if len(given) == 1:
            raise ValueError("expected both warning and critical; null stands for none")
        if given and self.limits:
            raise ValueError("expected either warning and critical, or limits by name, not both")
        _require_one_unit(self.warning, self.critical)
        return self


Checks = Annotated[dict[str, Annotated[CheckDoc, BeforeValidator(_empty)]], BeforeValidator(_empty)]


class MuteDoc(Doc):
    """Findings that are shown without being counted."""

    check: Text
    """A pattern of check codes, such as `KAFKA_*`."""
    object: Text = "*"
    """A pattern for the objects of the findings."""
    until: Annotated[datetime, BeforeValidator(parse_timestamp), WithJsonSchema({"type": "string"})]
    """When the mute expires: a date (00:00 UTC) or a timestamp."""
    reason: Text
    """The reason, which is shown with the muted findings."""


class RoleDoc(BaseModel):
    """A role's section. Any other key is a setting of the component."""

    model_config = ConfigDict(extra="allow", frozen=True, defer_build=True)
    hosts: Hosts | None = None
    """The hosts with this role: a host expression or a list of them."""
    service: ServicePart = ServiceDoc()
    """Overrides the service settings for this role."""
    vars: Vars = {}
    """Variables for this role."""


class InstanceDoc(BaseModel):
    """An instance's section. Any other key is a setting of the component."""

    model_config = ConfigDict(extra="allow", frozen=True, defer_build=True)
    service: ServicePart = ServiceDoc()
    """Overrides the service settings for this instance."""
    vars: Vars = {}
    """Variables for this instance."""


Mutes = Annotated[tuple[MuteDoc, ...], BeforeValidator(lambda value: () if value is None else value)]
Roles = Annotated[dict[str, Annotated[RoleDoc, BeforeValidator(_empty)]], BeforeValidator(_empty)]
Instances = Annotated[dict[str, Annotated[InstanceDoc, BeforeValidator(_empty)]], BeforeValidator(_empty)]


class PlacedDoc(InstanceDoc):
    """The settings of some hosts under a component's `hosts`."""

    roles: Texts | None = None
    """The roles of these hosts."""


def _form(value: object) -> str:
    return "placed" if isinstance(value, dict) else "named"


Placed = Annotated[
    Annotated[Hosts, Tag("named")]
    | Annotated[dict[str, Annotated[PlacedDoc, BeforeValidator(_empty)]], Field(min_length=1), Tag("placed")],
    Discriminator(_form),
]
"""Host expressions, or a mapping from them to the settings of those hosts."""


class ComponentDoc(BaseModel):
    """A component's section. Any other key is a setting of the component."""

    model_config = ConfigDict(extra="allow", frozen=True, defer_build=True)
    hosts: Placed | None = None
    """Where it runs: a host expression, a list of them, or a mapping from them to the settings of those hosts."""
    roles: Roles = {}
    """Settings by role."""
    instances: Instances = {}
    """Settings for a host, a range, or one process of a host (`node1/namenode`)."""
    service: ServicePart = ServiceDoc()
    """Overrides the cluster's service settings for this component."""
    hooks: HooksPart = HooksDoc()
    """Overrides the cluster's hooks for this component."""
    vars: Vars = {}
    """Variables for this component."""
    checks: Checks = {}
    """Overrides the cluster's check settings for this component."""
    mutes: Mutes = ()
    """Mutes for this component, in addition to the cluster's."""


class ClusterDoc(Doc):
    """One cluster."""

    work_dir: Text | None = None
    """The directory on each host for bdops' running actions and lease. `{host}` is substituted."""
    reboot_command: tuple[Text, ...] | None = None
    """The command for `host maintain --reboot`, with `{host}` substituted. The default is `reboot`, with `sudo -n`
    unless the SSH user is root."""
    boot_id_file: Text | None = None
    """The file on each host whose content changes with each boot. `{host}` is substituted."""
    ssh: SshPart = SshDoc()
    """How its hosts are reached."""
    service: ServicePart = ServiceDoc()
    """How its processes are started and stopped."""
    hooks: HooksPart = HooksDoc()
    """Commands that run on bdops' machine before a job stops a server, and after its start."""
    vars: Vars = {}
    """Free variables, inherited down to the instances."""
    hosts: Annotated[dict[str, Annotated[HostDoc, BeforeValidator(_empty)]], Field(min_length=1)]
    """Its hosts, by name or range."""
    checks: Checks = {}
    """Limits and on/off switches, by check code."""
    mutes: Mutes = ()
    """Findings that are muted until a given time."""
    components: Annotated[dict[str, Annotated[ComponentDoc, BeforeValidator(_empty)]], BeforeValidator(_empty)] = {}
    """What runs on the hosts, by the component's name."""
    uses: tuple[Text, ...] = ()
    """The clusters that this one depends on. `bdops why` looks for causes there too."""


class FileDoc(Doc):
    """One file of an inventory."""

    version: Literal[1] = 1
    """The version of this format."""
    clusters: Annotated[dict[str, ClusterDoc], Field(min_length=1)]
    """The clusters, by name."""
