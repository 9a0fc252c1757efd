"""The model of an inventory: clusters, hosts, components and instances.

An instance is one server process of a component on a host. Its name is `cluster/component/host`, followed by
`/process` if the component runs several processes on one host (`prod/hdfs/node1/namenode`).
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from ipaddress import ip_address
from typing import Any, ClassVar, Literal

WORK_DIR = "/var/tmp/bdops"
BOOT_ID_FILE = "/proc/sys/kernel/random/boot_id"
"""The directory of bdops on a host. It is not in /tmp, because a detached action must survive a reboot."""


@dataclass(frozen=True, slots=True)
class SecretRef:
    """A reference to a secret. The value is read when it is used, and never stored.

    Exactly one field is set. A final newline is not part of the secret.
    """

    file: str | None = None
    """A file with the secret. It is refused if other users can read it."""
    env: str | None = None
    """The name of an environment variable."""
    keyring: str | None = None
    """`service/user` in the desktop's or system's keyring."""
    command: tuple[str, ...] | None = None
    """A program and its arguments, which prints the secret within 30 s."""

    def __str__(self) -> str:
        if self.command is not None:
            return f"command {self.command[0]}"
        for kind in ("file", "env", "keyring"):
            value = getattr(self, kind)
            if value is not None:
                return f"{kind} {value}"
        return "nowhere"


@dataclass(frozen=True, slots=True)
class PropertyRef(SecretRef):
    """A secret in a Java properties file. The code that reads the file creates this reference."""

    key: str = ""
    """The property."""
    option: str | None = None
    """The JAAS option that holds the secret, if the property is a login configuration."""

    def __str__(self) -> str:
        return f"{self.key} of {self.file}"


@dataclass(frozen=True, slots=True, kw_only=True)
class LogFiles:
    """The default log directories of a system, used unless the inventory sets `log_dir`.

    `names` has an extended regular expression for the file names of each role. "" covers all other roles.
    """

    places: tuple[str, ...] = ()
    names: Mapping[str, str] = field(default_factory=dict)

    def names_of(self, roles: Collection[str]) -> str:
        return next((self.names[role] for role in sorted(roles) if role in self.names), self.names.get("", "."))


@dataclass(frozen=True, slots=True, kw_only=True)
class Tls:
    """A client's TLS settings, the same for every system. Paths are on this machine."""

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    ca: str | None = None
    """The trusted CAs: a PEM file, a PKCS12 or JKS truststore, or PEM text. Default: the system's CAs."""
    ca_password: SecretRef | None = None
    """The password of a truststore."""
    cert: str | None = None
    """The client certificate: a PEM file, or a PKCS12 or JKS keystore, which also holds the key."""
    key: str | SecretRef | None = None
    """The private key of a PEM `cert`: a file, or a secret reference. Default: the key is in `cert`."""
    key_password: SecretRef | None = None
    """The passphrase of `key`, or the keystore's password. If they differ, use the key's."""
    key_alias: str | None = None
    """The alias of the key, if the keystore has several."""
    verify: bool = True
    """Whether the server's certificate must be signed by `ca` and match the host's address."""
    verify_name: bool = True
    """If false, the certificate must be signed by `ca` but can name any host."""

    def __post_init__(self) -> None:
        if any("PRIVATE KEY-----" in text for text in (self.ca, self.cert, self.key) if isinstance(text, str)):
            raise ValueError("a private key does not belong in the inventory: set `key` to its file")


@dataclass(frozen=True, slots=True, kw_only=True)
class Kerberos:
    """The Kerberos credentials of bdops. Paths are on this machine."""

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    principal: str | None = None
    """`user@REALM`. Default: the principal from `kinit`, or the first one in the keytab."""
    keytab: str | None = None
    """A keytab from which to obtain tickets. Default: the ticket cache of `kinit`."""
    realm: str | None = None
    """The servers' realm. Default: the principal's realm, or else the one in krb5.conf."""
    krb5_conf: str | None = None
    """The Kerberos configuration file. Default: the system's."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Ssh:
    """The SSH connection to a host."""

    user: str | None = None
    """The remote user. Default: the user who runs bdops."""
    port: int = 22
    """The port of the host's sshd."""
    keys: tuple[str, ...] = ()
    """Private key files, in the order in which they are tried. Default: the standard files in ~/.ssh."""
    password: SecretRef | None = None
    """The user's password, tried after the keys. A key with a passphrase needs an SSH agent."""
    jump: str | None = None
    """The jump host: `user@host:port`, or the name of another host in the cluster."""
    known_hosts: str = "~/.ssh/known_hosts"
    """The file of trusted host keys. By default the system's file is used too. Unknown keys are refused."""
    agent: bool = True
    """Whether the keys of a running ssh agent are offered too."""
    identities_only: bool = False
    """Whether to offer only `keys`, and no other keys of the agent (OpenSSH's `IdentitiesOnly`)."""
    gssapi: bool = False
    """Whether to try Kerberos before the keys (OpenSSH's `GSSAPIAuthentication`)."""
    kerberos: Kerberos | None = None
    """The credentials for `gssapi: true`. Default: the ticket from `kinit`."""
    server_name: str | None = None
    """The name in the host's principal `host/NAME`. Default: its address, canonicalized as krb5.conf specifies."""
    gssapi_trust_dns: bool = False
    """Whether to take that name from reverse DNS (`GSSAPITrustDns`)."""
    gssapi_delegate: bool = False
    """Whether to forward the ticket to the host (`GSSAPIDelegateCredentials`)."""
    connect_timeout_s: float = 5.0
    """The timeout of each phase: connect, banner, key exchange and authentication."""
    config: str | None = None
    """An ssh_config file that supplies the values which the inventory omits. Default: none."""
    none: bool = False
    """The host has no SSH access, as in a managed service or on Kubernetes. `ssh: none` is the short form."""


ServiceManagerName = Literal["systemd", "supervisord", "commands", "docker", "kubernetes"]


@dataclass(frozen=True, slots=True, kw_only=True)
class Service:
    """The service that runs one instance."""

    manager: ServiceManagerName = "systemd"
    """The service manager. `docker` and `kubernetes` run `docker` or `kubectl` on this machine, and need no SSH."""
    run_on: Literal["host", "here"] = "host"
    """With `manager: commands`, where the commands run: on the host over SSH, or on this machine."""
    unit: str | None = None
    """The systemd unit or the supervisord program: `kafka@{host}`."""
    config: str | None = None
    """supervisord's configuration file on the host."""
    supervisorctl: str = "supervisorctl"
    """The path or name of `supervisorctl` on the host."""
    start: tuple[str, ...] = ()
    """With `manager: commands`, the command that starts the process."""
    start_upgraded: tuple[str, ...] = ()
    """The command that starts a NameNode with `-rollingUpgrade started`. `bdops hdfs upgrade` needs it."""
    stop: tuple[str, ...] = ()
    """With `manager: commands`, the command that stops the process."""
    status: tuple[str, ...] = ()
    """With `manager: commands`, a command that exits 0 while the process runs."""
    pid: tuple[str, ...] = ()
    """With `manager: commands`, a command that prints the main process ID. It is needed to verify a restart."""
    restart: tuple[str, ...] = ()
    """With `run_on: here`, the command that restarts the server. Default: `stop`, then `start`."""
    identity: tuple[str, ...] = ()
    """With `run_on: here`, a command whose output changes with each start, and is empty while the server is stopped."""
    logs: tuple[str, ...] = ()
    """With `run_on: here`, a command that prints the end of the server's log."""
    container: str | None = None
    """The Docker container, or the server's container in a pod that has several."""
    pod: str | None = None
    """With `manager: kubernetes`, the pod: `{host}`."""
    namespace: str | None = None
    """With `manager: kubernetes`, the pod's namespace."""
    context: str | None = None
    """The context of `kubectl`, which is required, or of `docker`."""
    files: tuple[str, ...] = ()
    """Configuration files and jars on the host. A process that started before they changed is stale."""
    sudo: bool = False
    """Whether to call the service manager with `sudo -n`, which must not prompt for a password."""

    @property
    def runs_here(self) -> bool:
        """Whether the service is controlled by commands on this machine instead of over SSH."""
        return self.run_on == "here" or self.manager in ("docker", "kubernetes")

    @property
    def can_stop(self) -> bool:
        """Whether the service can be stopped and started, and not only restarted."""
        return not self.runs_here or self.manager == "docker" or bool(self.stop)


@dataclass(frozen=True, slots=True, kw_only=True)
class Host:
    """A machine. Clients and SSH connect to `address`. `rack` and `update_domain` are failure domains.

    `work_dir` holds the detached actions and the lease, and is created on demand.
    """

    name: str
    address: str
    rack: str | None = None
    update_domain: str | None = None
    ssh: Ssh = Ssh()
    work_dir: str = WORK_DIR
    reboot_command: tuple[str, ...] = ()
    boot_id_file: str = BOOT_ID_FILE
    vars: Mapping[str, Any] = field(default_factory=dict)
    groups: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Instance:
    """One server process. `settings` is the component's own settings type, all levels of inheritance merged."""

    cluster: str
    component: str
    host: Host
    roles: frozenset[str]
    settings: Any
    process: str | None = None
    service: Service | None = None
    vars: Mapping[str, Any] = field(default_factory=dict)

    @property
    def name(self) -> str:
        path = f"{self.cluster}/{self.component}/{self.host.name}"
        return f"{path}/{self.process}" if self.process else path


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckOverride:
    """The inventory's settings for one check. `limits` maps a threshold's name to (warning, critical).

    `units` has the unit in which a limit was written ("%", "s" or "bytes"), if any. For a threshold in milliseconds,
    `5s` is 5000 and a bare 5 is 5.
    """

    enabled: bool = True
    limits: Mapping[str, tuple[float | None, float | None]] = field(default_factory=dict)
    units: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Mute:
    """Silences findings until a date. `check` and `object` are shell-style patterns; `reason` is printed."""

    check: str
    reason: str
    until: datetime
    object: str = "*"


@dataclass(frozen=True, slots=True, kw_only=True)
class Hooks:
    """Commands that a job runs on bdops' machine for each server that it stops or starts."""

    before_stop: tuple[str, ...] = ()
    """The command and its arguments, run before a server is drained and stopped. If it fails, the job pauses."""
    after_start: tuple[str, ...] = ()
    """The command and its arguments, run when the server is healthy again, or when the job pauses or is aborted."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Deployment:
    """One component in one cluster, with the settings of the component level.

    `beside` are the deployments of other clusters that share server processes with this one.
    """

    cluster: str
    component: str
    instances: tuple[Instance, ...]
    settings: Any
    checks: Mapping[str, CheckOverride] = field(default_factory=dict)
    mutes: tuple[Mute, ...] = ()
    beside: tuple[Deployment, ...] = ()
    hooks: Hooks = Hooks()

    @property
    def name(self) -> str:
        return f"{self.cluster}/{self.component}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Cluster:
    """Hosts and their deployments. The host checks use the cluster's `checks` and `mutes`.

    `uses` names the clusters that this one depends on.
    """

    name: str
    hosts: tuple[Host, ...]
    deployments: tuple[Deployment, ...]
    checks: Mapping[str, CheckOverride] = field(default_factory=dict)
    mutes: tuple[Mute, ...] = ()
    vars: Mapping[str, Any] = field(default_factory=dict)
    uses: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Inventory:
    """All clusters of an inventory, and the file or directory that it was read from."""

    clusters: tuple[Cluster, ...]
    source: str


def is_ip(address: str) -> bool:
    """Whether an address is an IP address rather than a name."""
    try:
        ip_address(address)
    except ValueError:
        return False
    return True
