"""The owner, mode, ACL and extended attributes of HDFS paths: read them, compare them, and copy them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from bdops.components.hdfs.client.namenode import CLIENT, NameNode
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.components.hdfs.snapshots.calls import CREATE_OR_REPLACE
from bdops.components.hdfs.snapshots.policies import set_storage_policy, storage_policy_of
from bdops.errors import OperationFailed
from bdops.transport.hadoop.rpc import RemoteError

ACL_FLAG, ACL_PERMISSION_BIT = 1, 1 << 12
"""Hadoop 3 marks a path that has an ACL in the status's flags, Hadoop 2 above the mode (FsPermissionExtension)."""
_TYPES = ("user", "group", "mask", "other")
_USER, _GROUP, _MASK, _OTHER = range(4)


@dataclass(frozen=True, slots=True)
class AclEntry:
    """One entry of an ACL. `type` is an index of user, group, mask and other."""

    default: bool
    type: int
    name: str
    permissions: int

    def __str__(self) -> str:
        letters = "".join(c if self.permissions & bit else "-" for c, bit in zip("rwx", (4, 2, 1), strict=True))
        return f"{'default:' if self.default else ''}{_TYPES[self.type]}:{self.name}:{letters}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Metadata:
    """What a restore keeps of a path besides its content.

    `acl` has the entries that the mode does not express. `xattrs` are keyed by namespace and name.
    `replication` is None for a directory and for an erasure-coded file. `storage_policy` is an ID, or 0.
    """

    owner: str
    group: str
    mode: int
    acl: tuple[AclEntry, ...]
    xattrs: Mapping[tuple[int, str], bytes]
    replication: int | None = None
    storage_policy: int = 0

    @property
    def full_acl(self) -> tuple[AclEntry, ...]:
        """The ACL as `setfacl --set` takes it. With extended entries, the mode's group bits are the mask."""
        middle = _GROUP if all(entry.default for entry in self.acl) else _MASK
        from_mode = ((_USER, self.mode >> 6), (middle, self.mode >> 3), (_OTHER, self.mode))
        return (*(AclEntry(False, kind, "", bits & 7) for kind, bits in from_mode), *self.acl)


def differences(expected: Metadata, actual: Metadata) -> Iterator[str]:
    """Describe each difference in access or extended attributes. Attribute values are not shown."""
    if (actual.owner, actual.group) != (expected.owner, expected.group):
        yield f"owner {actual.owner}:{actual.group}, not {expected.owner}:{expected.group}"
    if actual.mode != expected.mode:
        yield f"mode {actual.mode:o}, not {expected.mode:o}"
    if actual.acl != expected.acl:
        yield f"ACL {','.join(map(str, actual.acl)) or 'none'}, not {','.join(map(str, expected.acl)) or 'none'}"
    if actual.xattrs != expected.xattrs:
        yield "other extended attributes"


def supports_acls(namenode: NameNode) -> bool:
    """Return whether `dfs.namenode.acls.enabled` is on. It is off by default before Hadoop 3.3."""
    try:
        _read_acl(namenode, "/")
    except RemoteError as e:
        if e.exception.endswith(".AclException"):
            return False
        raise
    return True


def read_metadata(namenode: NameNode, path: str) -> Metadata:
    """Raise OperationFailed if the path does not exist."""
    call = namenode.connection.call
    info = call(CLIENT, "getFileInfo", pb.GetFileInfoRequestProto(src=path), pb.GetFileInfoResponseProto)
    if not info.HasField("fs"):
        raise OperationFailed(f"{path} does not exist", code="HDFS_NO_SUCH_PATH")
    status = info.fs
    has_acl = status.flags & ACL_FLAG or status.permission.perm & ACL_PERMISSION_BIT
    xattrs = call(CLIENT, "getXAttrs", pb.GetXAttrsRequestProto(src=path), pb.GetXAttrsResponseProto).xAttrs
    return Metadata(
        owner=status.owner,
        group=status.group,
        mode=status.permission.perm & 0o1777,
        acl=_read_acl(namenode, path) if has_acl else (),
        xattrs={(x.namespace, x.name): x.value for x in xattrs},
        replication=None if status.HasField("ecPolicy") else status.block_replication or None,
        storage_policy=storage_policy_of(status),
    )


def copy_metadata(namenode: NameNode, source: str, target: str) -> None:
    """Give a new copy the metadata of its source, and remove the ACL entries that it has inherited."""
    wanted, present = read_metadata(namenode, source), read_metadata(namenode, target)
    call, done = namenode.connection.call, pb.EmptyResponseProto
    if wanted.acl != present.acl:
        set_acl(namenode, target, wanted.full_acl if wanted.acl else ())
    if (wanted.mode, wanted.acl) != (present.mode, present.acl):
        mode = pb.FsPermissionProto(perm=wanted.mode)
        call(CLIENT, "setPermission", pb.SetPermissionRequestProto(src=target, permission=mode), done)
    for (namespace, name), value in wanted.xattrs.items() - present.xattrs.items():
        attribute = pb.XAttrProto(namespace=pb.XAttrProto.XAttrNamespaceProto.Name(namespace), name=name, value=value)
        call(CLIENT, "setXAttr", pb.SetXAttrRequestProto(src=target, xAttr=attribute, flag=CREATE_OR_REPLACE), done)
    if wanted.replication and present.replication not in (None, wanted.replication):
        call(CLIENT, "setReplication", pb.SetReplicationRequestProto(src=target, replication=wanted.replication), done)
    if wanted.storage_policy not in (0, present.storage_policy):
        set_storage_policy(namenode, target, wanted.storage_policy)
    if (wanted.owner, wanted.group) != (present.owner, present.group):
        owner = pb.SetOwnerRequestProto(src=target, username=wanted.owner, groupname=wanted.group)
        call(CLIENT, "setOwner", owner, done)


def set_acl(namenode: NameNode, path: str, entries: tuple[AclEntry, ...]) -> None:
    """Replace the whole ACL. `setAcl` alone would keep the default entries."""
    call, done = namenode.connection.call, pb.EmptyResponseProto
    call(CLIENT, "removeAcl", pb.RemoveAclRequestProto(src=path), done)
    if entries:
        spec = [
            pb.AclEntryProto(type=e.type, scope=int(e.default), permissions=e.permissions, name=e.name or None)
            for e in entries
        ]
        call(CLIENT, "setAcl", pb.SetAclRequestProto(src=path, aclSpec=spec), done)


def _read_acl(namenode: NameNode, path: str) -> tuple[AclEntry, ...]:
    request = pb.GetAclStatusRequestProto(src=path)
    response = namenode.connection.call(CLIENT, "getAclStatus", request, pb.GetAclStatusResponseProto)
    return tuple(AclEntry(bool(e.scope), e.type, e.name, e.permissions) for e in response.result.entries)
