"""The methods of a control plane, observed through the official client."""

import base64
import json
import re
import ssl
import threading
from datetime import timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat
from kubernetes import client, config, watch

from pytest_binnacle import BinnacleError, BuiltInFaultWarning, ControlPlane

SETTINGS = "/api/v1/namespaces/default/configmaps/settings"


def config_map(name: str = "settings", **data: str) -> dict[str, object]:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": data}


def test_a_fork_is_independent(control_plane: ControlPlane) -> None:
    control_plane.apply(config_map(color="red"))
    with control_plane.fork() as fork:
        forked = client.CoreV1Api(config.new_client_from_config(str(fork.kubeconfig_path)))
        assert forked.read_namespaced_config_map("settings", "default").data == {"color": "red"}
        forked.delete_namespaced_config_map("settings", "default")
    assert client.CoreV1Api().read_namespaced_config_map("settings", "default").data == {"color": "red"}
    assert not fork.kubeconfig_path.exists()
    with pytest.raises(BinnacleError):
        fork.now()


def test_history_has_each_change_at_the_time_of_the_clock(control_plane: ControlPlane) -> None:
    control_plane.apply(config_map(color="red"))
    control_plane.advance(timedelta(minutes=1))
    control_plane.apply(config_map(color="\N{LARGE BLUE CIRCLE}"))
    first, second = control_plane.history(SETTINGS)
    assert [first.object["data"], second.object["data"]] == [{"color": "red"}, {"color": "\N{LARGE BLUE CIRCLE}"}]
    assert first.time + timedelta(minutes=1) <= second.time <= control_plane.now()


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_loads_the_manifests_of_a_directory(control_plane: ControlPlane, tmp_path: Path, encoding: str) -> None:
    (tmp_path / "a.json").write_text(json.dumps(config_map(color="grün"), ensure_ascii=False), encoding)
    (tmp_path / "README.md").write_text("not a manifest")
    (tmp_path / "._a.json").write_bytes(b"\xff")
    control_plane.load(tmp_path)
    assert control_plane.history(SETTINGS)[0].object["data"] == {"color": "grün"}


def test_a_kustomization_is_rendered(control_plane: ControlPlane, tmp_path: Path) -> None:
    for name in ("a", "unlisted"):
        (tmp_path / f"{name}.json").write_text(json.dumps(config_map(name)))
    (tmp_path / "kustomization.yaml").write_text("namePrefix: dev-\nresources: [a.json]")
    control_plane.load(tmp_path)
    names = {each.metadata.name for each in client.CoreV1Api().list_namespaced_config_map("default").items}
    assert names - {"kube-root-ca.crt"} == {"dev-a"}


def test_an_error_names_the_manifest(control_plane: ControlPlane, tmp_path: Path) -> None:
    with pytest.raises(BinnacleError, match="has no .yaml"):
        control_plane.load(tmp_path)
    file = tmp_path / "wrong.yaml"
    with pytest.raises(BinnacleError, match="wrong.yaml: cannot read the manifests"):
        control_plane.load(file)
    file.write_text("# grün", "latin-1")
    with pytest.raises(BinnacleError, match="wrong.yaml:1: is not UTF-8"):
        control_plane.load(file)
    file.write_text(json.dumps(config_map("Not A Name")))
    with pytest.raises(BinnacleError, match="wrong.yaml"):
        control_plane.load(file)


def test_the_kubeconfig_outlives_a_year_also_in_a_fork(control_plane: ControlPlane) -> None:
    control_plane.advance(timedelta(days=400))
    for plane in (control_plane, control_plane.fork()):
        core = client.CoreV1Api(config.new_client_from_config(str(plane.kubeconfig_path)))
        assert core.read_namespace("default").metadata.name == "default"


def test_another_certificate_expires_and_the_report_says_so(control_plane: ControlPlane, tmp_path: Path) -> None:
    key = ec.generate_private_key(ec.SECP256R1())
    subject = x509.Name.from_rfc4514_string("CN=operator")
    pem = x509.CertificateSigningRequestBuilder().subject_name(subject).sign(key, SHA256()).public_bytes(Encoding.PEM)
    spec = {
        "request": base64.b64encode(pem).decode(),
        "signerName": "kubernetes.io/kube-apiserver-client",
        "usages": ["client auth"],
        "expirationSeconds": 3600,
    }
    requests = client.CertificatesV1Api()
    csr = requests.create_certificate_signing_request({"metadata": {"name": "operator"}, "spec": spec})
    csr.status.conditions = [client.V1CertificateSigningRequestCondition(type="Approved", status="True")]
    requests.replace_certificate_signing_request_approval("operator", csr)
    control_plane.await_quiescence()
    file = tmp_path / "operator.pem"
    file.write_bytes(
        base64.b64decode(requests.read_certificate_signing_request("operator").status.certificate)
        + key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    )
    settings = client.Configuration.get_default_copy()
    settings.cert_file = settings.key_file = str(file)
    operator = client.CoreApi(client.ApiClient(settings))
    assert operator.get_api_versions().versions == ["v1"]

    control_plane.advance(timedelta(hours=2))

    with pytest.raises(client.ApiException, match="401"):
        operator.get_api_versions()
    assert re.search(r"(?s)Clock advanced by 2h0m0s.*401 get +/api.*CN=operator.*expired", control_plane.report())


def test_a_fault_applies_to_the_selected_requests_until_it_is_removed(control_plane: ControlPlane) -> None:
    core = client.CoreV1Api()
    with control_plane.when("create", "configmaps", namespace="default").fail_after_commit(500) as lost:
        core.create_namespaced_config_map("kube-public", config_map())
        with pytest.raises(client.ApiException, match="500"):
            core.create_namespaced_config_map("default", config_map())
    core.create_namespaced_config_map("default", config_map("other"))
    assert lost.matched() == 1
    slow = control_plane.when("get", "configmaps", name="settings").delay(timedelta(milliseconds=1))
    core.read_namespaced_config_map("settings", "default")
    assert slow.matched() == 1


def test_faults_end_and_delay_watches(control_plane: ControlPlane) -> None:
    def events() -> int:
        stream = watch.Watch().stream(client.CoreV1Api().list_namespaced_secret, "default", timeout_seconds=60)
        return len(list(stream))

    control_plane.apply(*({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}} for name in "ab"))
    watches = control_plane.when("watch", "secrets", namespace="default")
    with watches.drop_after_events(1):
        assert events() == 1
    with watches.expire_after_events(1), pytest.raises(client.ApiException, match="410"):
        events()
    with watches.delay_events(timedelta(milliseconds=1)) as slow:
        next(watch.Watch().stream(client.CoreV1Api().list_namespaced_secret, "default"))
        assert slow.matched() == 1


def test_manifests_use_up_no_rule(control_plane: ControlPlane) -> None:
    conflict = control_plane.when("patch", "configmaps", times=1).refuse(409)
    control_plane.apply(config_map(color="red"))
    assert conflict.matched() == 0
    with pytest.raises(client.ApiException, match="409"):
        client.CoreV1Api().patch_namespaced_config_map("settings", "default", config_map(color="blue"))
    assert "matched 1 request by kubernetes-admin" in control_plane.report()


def test_closing_warns_of_a_rule_that_only_a_built_in_controller_matched(control_plane: ControlPlane) -> None:
    conflict = control_plane.when("create", "pods", times=1).refuse(409)
    control_plane.apply("""
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web}]}}
""")
    control_plane.await_quiescence()
    assert conflict.matched() == 1
    with pytest.warns(
        BuiltInFaultWarning, match="1 request by system:serviceaccount:kube-system:replicaset-controller"
    ):
        control_plane.close()


def test_closing_fails_for_unmatched_rules_in_forks_too(control_plane: ControlPlane) -> None:
    control_plane.fork().when("delete", "secrets").refuse(409)
    with pytest.raises(BinnacleError, match=r"(?s)secrets.*binnacle_allow_unmatched_rules"):
        control_plane.close()


class DenyingWebhook(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        review["response"] = {"uid": review.pop("request")["uid"], "allowed": False, "status": {"message": "not today"}}
        body = json.dumps(review).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


def test_a_redirected_webhook_is_called(control_plane: ControlPlane) -> None:
    control_plane.apply("""
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: deny}
webhooks:
  - name: deny.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig: {service: {namespace: default, name: deny}}
    rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [secrets]}]
""")
    certificate = control_plane.webhook_certificate()
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate.certificate_file, certificate.key_file)
    with HTTPServer(("127.0.0.1", 0), DenyingWebhook) as server:
        server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.handle_request, daemon=True).start()
        control_plane.redirect_webhooks(server.server_port, service="default/deny")
        control_plane.await_quiescence()
        with pytest.raises(client.ApiException, match="not today"):
            client.CoreV1Api().create_namespaced_secret("default", {"metadata": {"name": "a"}})

        outage = control_plane.when("webhook", "deny.example.com").refuse(500)
        threading.Thread(target=server.handle_request, daemon=True).start()
        with pytest.raises(BinnacleError, match="not today"):
            control_plane.apply({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "a"}})
        assert outage.matched() == 0
