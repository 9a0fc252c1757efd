"""The preset `manager: kubernetes`, which restarts a pod by an eviction, with the `kubectl` program of this machine."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any

from bdops.core.gate import POD_NO_VOLUME, POD_NOT_RECREATED, POD_OPERATOR, Reason
from bdops.core.shell import command
from bdops.core.units import format_duration, format_list
from bdops.errors import ConfigError, OperationFailed, Refused, StateUnknown
from bdops.transport.processes import ReportedIdentity, ServiceProcess
from bdops.transport.services.local import LocalService, parse_start
from bdops.transport.services.managers import ServiceState, ServiceStatus

CRASHES = 3
"""A new pod often crashes once or twice, for example until its name resolves."""
POLL_S = 1.0
_STUCK = ("ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull", "CreateContainerConfigError")
_KEEP_NAMES = ("StatefulSet", "StrimziPodSet")
"""The controllers that give a new pod the name of the old one."""
_EPHEMERAL = frozenset(
    {"emptyDir", "ephemeral", "configMap", "secret", "projected", "downwardAPI", "image", "csi", "hostPath"}
)
"""The kinds of volume that are deleted with their pod, hold none of its data, or do not follow it to another node.

`csi` is an inline CSI volume, and not a claim.
"""

Json = Mapping[str, Any]


class BudgetRefuses(Refused):
    """A disruption budget does not allow the eviction now. Nothing was changed, so it can be tried again."""

    default_code = "POD_DISRUPTION_BUDGET"


class Pod(LocalService):
    """A pod, identified by its UID. It has an identity even while its container is down, so it is evicted only once."""

    def read(self) -> ServiceProcess:
        if (pod := self._get()) is None:
            return ServiceProcess(ServiceStatus("absent", f"there is no pod {self.service.pod}"), None)
        container = self._container_status(pod)
        started_at = parse_start(container.get("state", {}).get("running", {}).get("startedAt"))
        identity = ReportedIdentity(pod["metadata"]["uid"], container.get("restartCount", 0), started_at)
        return ServiceProcess(ServiceStatus(*_status(pod, container)), identity)

    def summary(self) -> str:
        return f"pods are evicted in the namespace {self.service.namespace} of the context {self.service.context}"

    def objections(self, actions: Sequence[str]) -> Iterator[Reason]:
        pod, subject = self._existing(), f"pod {self.service.pod}"
        labels = pod["metadata"].get("labels") or {}
        owners = [str(owner.get("kind")) for owner in pod["metadata"].get("ownerReferences") or ()]
        if "strimzi.io/cluster" in labels or "StrimziPodSet" in owners:
            annotate = self._advice("annotate", "pod", self.service.pod or "", "strimzi.io/manual-rolling-update=true")
            harm = f"Strimzi may restart another pod at the same time. Let it restart this one: `{annotate}`"
            yield self._objection(POD_OPERATOR, subject, harm)
        elif "common.k8s.elastic.co/type" in labels:
            harm = (
                "ECK may restart another pod at the same time. Let it restart the pods: change an annotation under "
                "spec.nodeSets[].podTemplate.metadata of the Elasticsearch resource"
            )
            yield self._objection(POD_OPERATOR, subject, harm)
        if not any(owner in _KEEP_NAMES for owner in owners):
            harm = f"its {owners[0]} may not recreate it under this name" if owners else "no controller recreates it"
            yield self._objection(POD_NOT_RECREATED, subject, f"an eviction deletes the pod, and {harm}")
        writable = {m.get("name") for m in self._container(pod).get("volumeMounts") or () if not m.get("readOnly")}
        if not any(v.get("name") in writable and _EPHEMERAL.isdisjoint(v) for v in pod["spec"].get("volumes") or ()):
            harm = "its container mounts no writable persistent volume, so the new pod may start without its data"
            yield self._objection(POD_NO_VOLUME, subject, harm)

    def stop_timeout(self) -> tuple[float, str]:
        return self._existing()["spec"].get("terminationGracePeriodSeconds", 30), "terminationGracePeriodSeconds"

    def argv(self, action: str) -> tuple[str, ...]:
        path = f"/api/v1/namespaces/{self.service.namespace}/pods/{self.service.pod}/eviction"
        return self._kubectl("create", f"--raw={path}", "--filename=-")

    def perform(
        self, action: str, action_id: str, planned: str | None, *, timeout_s: float, say: Callable[[str], None]
    ) -> None:
        """Evict the pod with the UID `planned`, and wait until it is gone. A newer pod is never evicted.

        Raises BudgetRefuses, and OperationFailed (ACT_FAILED or ACT_TIMEOUT).
        """
        end = time.monotonic() + timeout_s
        if self._is_untouched(planned):
            self._evict(planned)
        while self._may_exist(planned):
            if time.monotonic() >= end:
                raise OperationFailed(
                    f"pod {self.service.pod} still exists {format_duration(timeout_s)} after its eviction",
                    where=self.name,
                    hint="Check the pod's node and finalizers, then continue with `bdops jobs resume`.",
                    code="ACT_TIMEOUT",
                )
            say(f"pod {self.service.pod} to terminate")
            time.sleep(POLL_S)

    def log_name(self) -> str:
        return f"the log of pod {self.service.pod}"

    def log(self, count: int) -> list[str]:
        """Return the end of the container's log, continued backwards into the run that crashed before it."""
        pod = self._existing()
        container = self._container_status(pod)
        argv = self._logs_argv(pod, count)
        has_run = not {"running", "terminated"}.isdisjoint(container.get("state", {}))
        lines = self._log_lines(argv, count) if has_run else []
        if len(lines) < count and "terminated" in container.get("lastState", {}):
            with suppress(StateUnknown):  # The kubelet may have removed that container.
                lines = self._log_lines(self._logs_argv(pod, count, "--previous"), count - len(lines)) + lines
        if not lines and not has_run:
            raise StateUnknown(f"it has no log: {_status(pod, container)[1]}", where=self.name, code="LOG_UNKNOWN")
        return lines

    def follow_argv(self, count: int) -> tuple[str, ...]:
        return self._logs_argv(self._existing(), count, "--follow")

    def _evict(self, uid: str | None) -> None:
        eviction = {
            "apiVersion": "policy/v1",
            "kind": "Eviction",
            "metadata": {"name": self.service.pod, "namespace": self.service.namespace},
            "deleteOptions": {"preconditions": {"uid": uid}},
        }
        done = self._run(self.argv("restart"), json.dumps(eviction))
        if done.exit_status == 0 or not self._is_untouched(uid):
            return
        if "(TooManyRequests)" in done.stderr:
            raise BudgetRefuses(
                f"Kubernetes refuses to evict pod {self.service.pod}: {done.complaint}",
                where=self.name,
                hint=f"Check the budgets with `{self._advice('get', 'pdb')}`.",
            )
        raise self._failure(f"pod {self.service.pod} was not evicted: {done.complaint}")

    def _is_untouched(self, uid: str | None) -> bool:
        metadata = (self._get() or {}).get("metadata")
        return metadata is not None and metadata["uid"] == uid and not metadata.get("deletionTimestamp")

    def _may_exist(self, uid: str | None) -> bool:
        try:
            return uid is not None and self.token() == uid
        except StateUnknown:
            return True

    def _get(self) -> Json | None:
        argv = self._kubectl("get", "pod", "--ignore-not-found", "--output=json", "--", self.service.pod or "")
        if not (output := self._succeeded(self._run(argv), "kubectl get")).strip():
            return None
        pod = self._object(output, "kubectl get", "metadata", "spec")
        if not pod["metadata"].get("uid"):
            raise self._unknown("kubectl get prints a pod without a UID")
        return pod

    def _existing(self) -> Json:
        if (pod := self._get()) is None:
            raise self._unknown(f"there is no pod {self.service.pod} in the namespace {self.service.namespace}")
        return pod

    def _container(self, pod: Json) -> Json:
        """Return the specification of the server's container. Raises ConfigError if it is unclear which that is."""
        containers: dict[str, Json] = {each["name"]: each for each in pod["spec"].get("containers") or ()}
        default = (pod["metadata"].get("annotations") or {}).get("kubectl.kubernetes.io/default-container")
        name = self.service.container or (next(iter(containers)) if len(containers) == 1 else default)
        if name not in containers:
            raise ConfigError(
                f"pod {self.service.pod} has the containers {format_list(list(containers))}",
                where=self.name,
                hint="Set `container` in the inventory's `service` to the one that runs the server.",
                code="NO_SERVICE",
            )
        return containers[name]

    def _container_status(self, pod: Json) -> Json:
        name = self._container(pod)["name"]
        return next((each for each in pod.get("status", {}).get("containerStatuses") or () if each["name"] == name), {})

    def _logs_argv(self, pod: Json, count: int, *options: str) -> tuple[str, ...]:
        container = f"--container={self._container(pod)['name']}"
        return self._kubectl("logs", container, f"--tail={count}", *options, "--", self.service.pod or "")

    def _advice(self, *words: str) -> str:
        return command("kubectl", *self._kubectl(*words)[1:])

    def _kubectl(self, *words: str) -> tuple[str, ...]:
        return ("kubectl", f"--context={self.service.context}", f"--namespace={self.service.namespace}", *words)


def _status(pod: Json, container: Json) -> tuple[ServiceState, str]:
    """Interpret a pod's status, and that of the server's container (ContainerStatus in the Pod API)."""
    status, state = pod.get("status", {}), container.get("state", {})
    if pod["metadata"].get("deletionTimestamp"):
        return "stopping", "the pod is terminating"
    if "running" in state:
        return "running", "the container is running"
    unmet = (c.get("message") for c in status.get("conditions") or () if c.get("status") == "False")
    reason = state.get("waiting", {}).get("reason")
    detail = f"the pod is {reason or status.get('phase', 'Pending')}"
    if ended := state.get("terminated") or container.get("lastState", {}).get("terminated"):
        detail += f", and its container exited with {ended.get('exitCode')} ({ended.get('reason')})"
    elif message := state.get("waiting", {}).get("message") or next(filter(None, unmet), None):
        detail += f": {message}"
    has_failed = status.get("phase") in ("Failed", "Succeeded") or container.get("restartCount", 0) >= CRASHES
    return "failed" if has_failed or reason in _STUCK else "starting", detail
