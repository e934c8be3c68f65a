"""What a test can do with its control plane."""

import json
import os
import re
import shutil
import tempfile
import uuid
import warnings
from collections.abc import Iterable, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

from pytest_binnacle.host import BinnacleError, Host
from pytest_binnacle.program import Program

# The longest wait for quiescence that the control API accepts. Also ample for the work that a new time causes.
_LONGEST_WAIT_SECONDS = 3600


class UnmatchedFaultWarning(UserWarning):
    """No request matched a fault rule, so the test may not have tested what it was meant to."""


class BuiltInFaultWarning(UserWarning):
    """A fault rule without a user matched only built-in controllers, so not the operator under test."""


@dataclass(frozen=True)
class Change:
    """A change of an object. `object` is the state after the change, or before it for a deletion."""

    resource_version: str
    time: datetime
    verb: str
    user: str
    field_manager: str
    object: dict[str, Any]


@dataclass(frozen=True)
class WebhookCertificate:
    """PEM files for a webhook server, valid for `localhost`, `127.0.0.1` and `::1`."""

    ca_file: Path
    certificate_file: Path
    key_file: Path


class Fault:
    """A fault rule in effect. As a context manager, it is removed at the end of the block."""

    def __init__(self, host: Host, path: str) -> None:
        self._host = host
        self._path = path

    def matched(self) -> int:
        """Returns the number of matched requests. After this call, the rule is not reported as unmatched."""
        return int(self._host.request("GET", self._path)["matched"])

    def remove(self) -> None:
        self._host.request("DELETE", self._path)

    def __enter__(self) -> Fault:
        return self

    def __exit__(self, *_: object) -> None:
        self.remove()


class FaultRule:
    """Selected requests. Each method puts a rule into effect; if several rules match, the newest applies."""

    def __init__(self, host: Host, path: str, requests: Mapping[str, object]) -> None:
        self._host = host
        self._path = path
        self._requests = requests

    def refuse(self, status: int) -> Fault:
        """Returns an error, such as 409, instead of handling the request."""
        return self._inject(type="Refuse", status=status)

    def fail_after_commit(self, status: int) -> Fault:
        """Handles the request but returns an error, as if the response were lost."""
        return self._inject(type="FailAfterCommit", status=status)

    def delay(self, duration: timedelta) -> Fault:
        """Waits before handling the request."""
        return self._inject(type="Delay", seconds=duration.total_seconds())

    def delay_events(self, duration: timedelta) -> Fault:
        """Delays each event of a watch."""
        return self._inject(type="DelayEvents", seconds=duration.total_seconds())

    def drop_after_events(self, count: int) -> Fault:
        """Closes a watch without an error."""
        return self._inject(type="DropWatch", afterEvents=count)

    def expire_after_events(self, count: int) -> Fault:
        """Closes a watch with the error 410, so that its client must list again."""
        return self._inject(type="ExpireWatch", afterEvents=count)

    def _inject(self, **effect: object) -> Fault:
        created = self._host.request("POST", self._path, {**self._requests, "effect": effect})
        return Fault(self._host, f"{self._path}/{created['id']}")


class ControlPlane:
    """A running control plane. Methods raise `BinnacleError` if they fail."""

    server: str
    """The URL of the API server."""
    kubernetes_version: str
    """The version that it serves, such as `1.36`."""
    kubeconfig: str
    """The administrator's kubeconfig."""
    kubeconfig_path: Path
    """A file with `kubeconfig`, which exists until the control plane is closed."""
    allows_unmatched_rules: bool = False
    """Whether `close` only warns of a fault rule that no request matched. Also applies to forks."""

    def __init__(self, host: Host, description: Mapping[str, str], temporary_directory: Path) -> None:
        self._host = host
        self._path = f"/{description['id']}"
        self._directory = Path(tempfile.mkdtemp(prefix="control-plane-", dir=temporary_directory))
        self._forks: list[ControlPlane] = []
        self._programs: list[Program] = []
        self._closed = False
        self.server = description["server"]
        self.kubernetes_version = description["kubernetesVersion"]
        self.kubeconfig = description["kubeconfig"]
        self.kubeconfig_path = self._write("kubeconfig", self.kubeconfig)

    def fork(self, *, history: bool = False) -> ControlPlane:
        """Returns an independent copy, which is closed with this control plane at the latest.

        With `history`, its objects keep their earlier changes.
        """
        fork = ControlPlane(self._host, self._request("POST", "forks", {"history": history}), self._directory)
        fork.allows_unmatched_rules = self.allows_unmatched_rules
        self._forks = [*self._open_forks(), fork]
        return fork

    def apply(self, *manifests: str | Mapping[str, Any]) -> None:
        """Creates or updates objects, given as YAML, JSON or dictionaries, with server-side apply."""
        texts = (each if isinstance(each, str) else json.dumps(dict(each), ensure_ascii=False) for each in manifests)
        named = [{"source": f"manifest {number}", "text": text} for number, text in enumerate(texts, 1)]
        self._request("POST", "manifests", {"manifests": named})

    def load(self, *paths: str | os.PathLike[str]) -> None:
        """Applies files, kustomizations, or the YAML and JSON files in directories. Returns when CRDs are served."""
        self._request("POST", "manifests", {"manifests": manifests_at(paths)})

    def when(
        self,
        verb: str,
        resource: str,
        *,
        namespace: str | None = None,
        name: str | None = None,
        user: str | None = None,
        times: int | None = None,
    ) -> FaultRule:
        """Selects requests for a fault, as in `when("update", "deployments.apps", times=2).refuse(409)`.

        `verb` and `resource` are as in RBAC, or `*`. A rule does not apply to a watch that is already open, or to
        `apply` and `load`. Without `user`, it matches the built-in controllers too. The user of `kubeconfig` is
        `kubernetes-admin`.
        """
        requests = _present(verb=verb, resource=resource, namespace=namespace, name=name, user=user, times=times)
        return FaultRule(self._host, f"{self._path}/faults", requests)

    def now(self) -> datetime:
        """Returns the time of the control plane's clock, in UTC."""
        return datetime.fromisoformat(self._request("GET", "clock")["now"])

    def advance(self, duration: timedelta) -> None:
        """Advances the control plane's clock: CronJobs start, and Leases and tokens expire."""
        self._request("POST", "clock/advance", {"seconds": duration.total_seconds()}, _LONGEST_WAIT_SECONDS)

    def await_quiescence(self, timeout: timedelta = timedelta(seconds=30)) -> None:
        """Waits for requests, watch events and the built-in controllers, but not for your operator."""
        seconds = timeout.total_seconds()
        wait = min(max(seconds, 0), _LONGEST_WAIT_SECONDS)
        if not self._request("POST", "quiescence", {"timeoutSeconds": seconds}, wait)["quiescent"]:
            last = "\n".join(self.timeline().splitlines()[-50:])
            raise BinnacleError(f"the control plane was still busy after {timeout}; the last requests:\n{last}")

    def history(self, path: str) -> list[Change]:
        """Returns the changes of an object, such as `/api/v1/namespaces/default/configmaps/a`, oldest first."""
        return [
            Change(
                resource_version=item["resourceVersion"],
                time=datetime.fromisoformat(item["time"]),
                verb=item["verb"],
                user=item["user"],
                field_manager=item["fieldManager"],
                object=item["object"],
            )
            for item in self._request("GET", f"history?{urlencode({'path': path})}")["items"]
        ]

    def timeline(self) -> str:
        """Returns the requests and Events, including those of the built-in controllers, one per line."""
        return str(self._request("GET", "report?all=true")["timeline"])

    def report(self) -> str:
        """Returns what a failed test shows, also of open forks: clients' requests, Events and whom rules matched."""
        forks = (f"\nFork {fork.server}:\n{fork.report()}" for fork in self._open_forks())
        report = self._request("GET", "report")
        rules = (f"{rule['summary']}\n" for rule in report["matchedFaults"])
        return "".join((report["timeline"], *rules, *map(Program.report, self._programs), *forks))

    def keep(self, name: str) -> str:
        """Saves the cluster and its open forks in new temporary directories. Returns the commands that open them."""
        prefix = f"binnacle-{re.sub(r'[^A-Za-z0-9_]+', '-', name)[:50]}-"
        body = {
            "directory": os.path.abspath(tempfile.mkdtemp(prefix=prefix)),
            "program": os.environ.get("BINNACLE") or "binnacle",
        }
        own = str(self._request("POST", "keep", body)["instructions"])
        return own + "".join(f"\nFork {fork.server}:\n{fork.keep(name)}" for fork in self._open_forks())

    def webhook_certificate(self) -> WebhookCertificate:
        """Returns the certificate with which the test must serve redirected webhooks."""
        pem = self._request("GET", "webhook-certificate")
        return WebhookCertificate(
            ca_file=self._write("ca.crt", pem["caPem"]),
            certificate_file=self._write("tls.crt", pem["certificatePem"]),
            key_file=self._write("tls.key", pem["keyPem"]),
        )

    def redirect_webhooks(self, port: int, *, service: str | None = None) -> None:
        """Points the loaded webhooks of all Services, or of `NAMESPACE/NAME`, at a port of 127.0.0.1."""
        self._request("POST", "webhook-redirects", _present(port=port, service=service))

    def service_account_kubeconfig(self, namespace: str, name: str) -> Path:
        """Returns a kubeconfig file with the permissions and the namespace of an existing ServiceAccount."""
        created = self._request("POST", "service-account-kubeconfigs", {"namespace": namespace, "name": name})
        return self._write(f"{uuid.uuid4()}.kubeconfig", created["kubeconfig"])

    def run(self, workload: str, command: Sequence[str | os.PathLike[str]], *flags: str) -> Program:
        """Starts a local program in place of a workload's container, as `binnacle run` does with these flags.

        The program stops with this control plane at the latest.
        """
        if isinstance(command, str):
            raise TypeError("command must be a list of words, not a string")
        directory = Path(tempfile.mkdtemp(prefix="program-", dir=self._directory))
        program = Program(workload, [f"--kubeconfig={self.kubeconfig_path}", *flags], command, directory)
        self._programs.append(program)
        return program

    def close(self) -> None:
        """Deletes the control plane and its forks, and fails if a fault rule missed. Can be called again."""
        if self._closed:
            return
        self._closed = True
        with ExitStack() as cleanup:
            cleanup.callback(shutil.rmtree, self._directory, ignore_errors=True)
            cleanup.callback(self._host.request, "DELETE", self._path)
            for fork in self._forks:
                fork.allows_unmatched_rules |= self.allows_unmatched_rules
                cleanup.callback(fork.close)
            for program in self._programs:
                cleanup.callback(program.stop)
            report = self._request("GET", "report")
            for rule in report["matchedFaults"]:
                if rule["warning"]:
                    warnings.warn(rule["warning"], BuiltInFaultWarning, stacklevel=1)
            if unmatched := "\nor the rule ".join(report["unmatchedFaults"]):
                message = f"no request matched the fault rule {unmatched}"
                if not self.allows_unmatched_rules:
                    raise BinnacleError(
                        f"{message}\nTo allow that, call matched() on the rule, "
                        "or set binnacle_allow_unmatched_rules = true in pytest.ini."
                    )
                warnings.warn(message, UnmatchedFaultWarning, stacklevel=1)

    def __enter__(self) -> ControlPlane:
        return self

    def __exit__(self, error_type: object, *_: object) -> None:
        # A block that has failed may not have reached its requests.
        self.allows_unmatched_rules |= error_type is not None
        self.close()

    def __repr__(self) -> str:
        return f"<ControlPlane {self.server}>"

    def _open_forks(self) -> list[ControlPlane]:
        return [fork for fork in self._forks if not fork._closed]

    def _request(self, method: str, path: str, body: object = None, extra_seconds: float = 0) -> Any:
        return self._host.request(method, f"{self._path}/{path}", body, extra_seconds=extra_seconds)

    def _write(self, name: str, text: str) -> Path:
        file = self._directory / name
        file.touch(0o600)
        file.write_text(text, encoding="utf-8")
        return file


def manifests_at(paths: Iterable[str | os.PathLike[str]]) -> list[dict[str, str]]:
    """Returns the control API's items for paths. The host reads the files."""
    return [{"path": str(Path(path).absolute())} for path in paths]


def _present(**fields: object) -> dict[str, object]:
    return {name: value for name, value in fields.items() if value is not None}
