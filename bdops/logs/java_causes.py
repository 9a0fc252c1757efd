"""What any Java server can end with, whatever its system: the host, or a service beneath it. Pure.

These texts count only in the deepest cause of its end. Elsewhere in a log they are common, and mostly pass.
"""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Cause:
    """One of `marks` is in the exception. `means` and `advice` are as of a `Trouble`.

    `beneath`: the system that is to blame. Its own servers cannot be sent to mend it first.
    """

    marks: tuple[str, ...]
    means: str
    advice: str
    beneath: str = ""


CAUSES = (
    Cause(
        (
            "could only be replicated to",
            "could only be written to",
            "Name node is in safe mode",
            "is not supported in state standby",
            "Could not obtain block",
            "QuotaExceededException",
        ),
        "HDFS does not take or give its files",
        "Mend HDFS first: `bdops hdfs check`. Then start it. Delete none of its files there",
        "hdfs",
    ),
    Cause(
        ("Permission denied: user=",),
        "HDFS refuses its user",
        "`hdfs dfs -ls -d PATH` shows the owner of the path in the line. Give its user that folder, and start it",
        "hdfs",
    ),
    Cause(
        ("(Permission denied)", "nio.file.AccessDeniedException: /"),
        "it may not use a file of its host",
        "`namei -l PATH` shows owners and modes. A start as root leaves files that its own user cannot write. Mend "
        "that, and start it",
    ),
    Cause(
        ("Read-only file system", "Input/output error", "No space left on device"),
        "a disk of its host is full or broken",
        "Look at `df -h`, `df -i` and `dmesg -T` on its host. Make room or mend the disk, and start it. Delete none "
        "of its data, and format nothing",
    ),
    Cause(
        ("UnknownHostException", "UnresolvedAddressException"),
        "a name is not known on its host",
        "Try `getent hosts NAME` there, also for its own name and each server of ZooKeeper. A name service of HDFS "
        "needs hdfs-site.xml. Mend the name or the setting, and start it",
    ),
    Cause(
        ("Cannot assign requested address",),
        "it is to listen on an address that its host does not have",
        "Compare `ip address` with its settings and with what its name resolves to. Were the settings copied from "
        "another host? Mend that, and start it",
    ),
    Cause(
        ("KeeperErrorCode = ConnectionLoss",),
        "it does not reach ZooKeeper",
        "Run `bdops zk check`. If that is well, try ZooKeeper's port from this host, and look for an entry larger "
        "than `jute.maxbuffer`. Then start it",
        "zk",
    ),
    Cause(
        ("KeeperErrorCode = NoAuth", "KeeperErrorCode = AuthFailed"),
        "ZooKeeper refuses it",
        "Compare `getAcl PATH` in ZooKeeper's shell with its login. Did its principal change? Do not delete the path: "
        "it has what it recovers from",
        "zk",
    ),
    Cause(
        ("password was incorrect", "Invalid keystore format", "UnrecoverableKeyException"),
        "it cannot open its keystore",
        "Try `keytool -list -keystore FILE` with the password of its settings and with its own Java. Mend that, and "
        "start it",
    ),
    Cause(
        ("NoClassDefFoundError", "NoSuchMethodError", "NoSuchFieldError"),
        "a jar is missing, or of another version",
        "Compare its jars and plugins with those of a server that runs. An upgrade over the old folder leaves two "
        "versions of some. Mend that, and start it",
    ),
)


def cause_in(line: str, *, system: str = "") -> Cause | None:
    """The first of these causes that a line of a server of this system tells; None for none."""
    causes = (cause for cause in CAUSES if not system or cause.beneath != system)
    return next((cause for cause in causes if any(mark in line for mark in cause.marks)), None)
