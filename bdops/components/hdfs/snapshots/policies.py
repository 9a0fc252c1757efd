"""Copy the quotas, storage policies and erasure coding policies of HDFS paths, which Hadoop's programs do not.

A snapshot does not freeze quotas or storage policies. It shows those of the live path, or the last of a deleted one.
"""

from __future__ import annotations

from collections.abc import Iterator

from bdops.components.hdfs.client.namenode import CLIENT, NameNode
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.components.hdfs.proto import policies_pb2 as policies
from bdops.transport.hadoop.rpc import RemoteError

REPLICATION = "replication"
BUILT_IN = (REPLICATION, "RS-6-3-1024k", "RS-3-2-1024k", "RS-LEGACY-6-3-1024k", "XOR-2-1-1024k", "RS-10-4-1024k")
"""The erasure coding policies by their ID. The NameNode sends a name only for other policies."""
DONT_SET = (1 << 63) - 1
"""HdfsConstants.QUOTA_DONT_SET. A directory without a quota reports -1, which is larger as an unsigned number."""


def storage_policy_of(status: pb.HdfsFileStatusProto) -> int:
    """Return the ID of a path's own or inherited storage policy; 0 if it has none."""
    return policies.FileStatusPolicyProto.FromString(status.SerializeToString()).storagePolicy


def set_storage_policy(namenode: NameNode, path: str, id: int) -> None:
    call = namenode.connection.call
    known = call(
        CLIENT, "getStoragePolicies", policies.GetPoliciesRequestProto(), policies.GetStoragePoliciesResponseProto
    )
    (name,) = (policy.name for policy in known.policies if policy.policyId == id)
    request = policies.SetStoragePolicyRequestProto(src=path, policyName=name)
    call(CLIENT, "setStoragePolicy", request, pb.EmptyResponseProto)


def ec_policy_of(namenode: NameNode, path: str) -> str:
    """Return the erasure coding policy of a file, or that of the new files in a directory."""
    request = pb.GetFileInfoRequestProto(src=path)
    policy = namenode.connection.call(CLIENT, "getFileInfo", request, pb.GetFileInfoResponseProto).fs.ecPolicy
    return policy.name or BUILT_IN[policy.id]


def copy_ec_policy(namenode: NameNode, source: str, directory: str) -> str | None:
    """Give a directory the policy of `source`. Return why that failed: a disabled policy must not block a restore."""
    if (wanted := ec_policy_of(namenode, source)) != ec_policy_of(namenode, directory):
        try:
            namenode.set_ec_policy(directory, wanted)
        except RemoteError as e:
            return f"{source} is restored without its erasure coding policy {wanted}: {e.message}"
    return None


def copy_quotas(namenode: NameNode, source: str, target: str) -> None:
    """Give a directory the name, space and storage type quotas of another."""
    for request in _quota_requests(namenode, source, target):
        namenode.connection.call(CLIENT, "setQuota", request, pb.EmptyResponseProto)


def _quota_requests(namenode: NameNode, source: str, path: str) -> Iterator[policies.SetQuotaRequestProto]:
    query = pb.GetQuotaUsageRequestProto(path=source)
    usage = namenode.connection.call(CLIENT, "getQuotaUsage", query, policies.GetQuotasResponseProto).usage
    names, space = min(usage.quota, DONT_SET), min(usage.spaceQuota, DONT_SET)
    if (names, space) != (DONT_SET, DONT_SET):
        yield policies.SetQuotaRequestProto(path=path, namespaceQuota=names, storagespaceQuota=space)
    for type_quota in usage.typeQuotaInfos.typeQuotaInfo:
        if type_quota.quota < DONT_SET:
            yield policies.SetQuotaRequestProto(
                path=path, namespaceQuota=DONT_SET, storagespaceQuota=type_quota.quota, storageType=type_quota.type
            )
