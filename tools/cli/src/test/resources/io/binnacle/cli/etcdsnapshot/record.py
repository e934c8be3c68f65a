"""Writes cluster.zip. The argument is a folder with etcd, kube-apiserver and kubectl."""

import base64
import json
import os
import socket
import subprocess
import sys
import tempfile
import time
import urllib.request
import zipfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

HERE, PROGRAMS = os.path.dirname(os.path.abspath(__file__)), os.path.abspath(sys.argv[1])
ENCRYPTION = """apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers:
  - aescbc: {keys: [{name: first, secret: %s}]}
  - identity: {}
"""


def run(*words: str) -> str:
    return subprocess.run(words, check=True, capture_output=True, text=True).stdout


def patiently(call: Callable[[], str]) -> str:
    for _ in range(300):
        try:
            return call()
        except OSError, subprocess.CalledProcessError:
            time.sleep(0.2)
    return call()


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return int(listener.getsockname()[1])


def certificate(name: str, subject: str, *extensions: str, issuer: str | None = None) -> None:
    run("openssl", "genrsa", "-traditional", "-out", name + ".key", "2048")
    signer = ["-CA", issuer + ".crt", "-CAkey", issuer + ".key"] if issuer else []
    # Not the SHA-1 of the key, as with Go 1.25 and later.
    own = ["basicConstraints=critical,CA:FALSE"] if issuer else ["subjectKeyIdentifier=" + os.urandom(20).hex()]
    run(
        "openssl",
        "req",
        "-x509",
        "-key",
        name + ".key",
        "-subj",
        subject,
        "-days",
        "36500",
        "-out",
        name + ".crt",
        *signer,
        *[word for extension in own + list(extensions) for word in ("-addext", extension)],
    )


def etcd(path: str, token: str = "", **body: object) -> list[Any]:
    request = urllib.request.Request(
        f"{etcd_url}/v3/{path}", json.dumps(body).encode(), {"Authorization": token} if token else {}
    )
    return [json.loads(line) for line in urllib.request.urlopen(request)]


def encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def kubectl(*words: str) -> str:
    return run(
        PROGRAMS + "/kubectl",
        "--kubeconfig",
        os.devnull,
        "--cache-dir",
        "cache",
        "--server",
        f"https://127.0.0.1:{port}",
        "--certificate-authority",
        "pki/ca.crt",
        "--client-certificate",
        "admin.crt",
        "--client-key",
        "admin.key",
        *words,
    )


with tempfile.TemporaryDirectory() as folder:
    os.chdir(folder)
    os.makedirs("pki/etcd")
    for name, subject in ("ca", "kubernetes"), ("front-proxy-ca", "front-proxy-ca"), ("etcd/ca", "etcd-ca"):
        certificate("pki/" + name, "/CN=" + subject, "keyUsage=critical,digitalSignature,keyEncipherment,keyCertSign")
    certificate(
        "pki/apiserver",
        "/CN=kube-apiserver",
        "subjectAltName=DNS:kubernetes,DNS:api.shop.example,IP:127.0.0.1",
        issuer="pki/ca",
    )
    certificate(
        "admin", "/O=kubeadm:cluster-admins/CN=kubernetes-admin", "extendedKeyUsage=clientAuth", issuer="pki/ca"
    )
    run("openssl", "genrsa", "-traditional", "-out", "pki/sa.key", "2048")
    run("openssl", "rsa", "-in", "pki/sa.key", "-pubout", "-out", "pki/sa.pub")
    Path("encryption.yaml").write_text(ENCRYPTION % base64.b64encode(os.urandom(32)).decode())
    Path("tokens.csv").write_text("first,first,first,system:masters\n")
    etcd_url, port = f"http://127.0.0.1:{free_port()}", free_port()
    quiet: dict[str, Any] = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
    store = subprocess.Popen(
        [
            PROGRAMS + "/etcd",
            "--listen-client-urls",
            etcd_url,
            "--advertise-client-urls",
            etcd_url,
            "--listen-peer-urls",
            "http://127.0.0.1:0",
            "--bcrypt-cost",
            "4",
        ],
        **quiet,
    )
    server = subprocess.Popen(
        [
            PROGRAMS + "/kube-apiserver",
            "--etcd-servers",
            etcd_url,
            "--bind-address",
            "127.0.0.1",
            "--secure-port",
            str(port),
            "--advertise-address",
            "192.0.2.1",
            "--tls-cert-file",
            "pki/apiserver.crt",
            "--tls-private-key-file",
            "pki/apiserver.key",
            "--client-ca-file",
            "pki/ca.crt",
            "--authorization-mode",
            "Node,RBAC",
            "--token-auth-file",
            "tokens.csv",
            "--service-cluster-ip-range",
            "10.96.0.0/12",
            "--encryption-provider-config",
            "encryption.yaml",
            "--service-account-issuer",
            "https://kubernetes.default.svc.shop.local",
            "--service-account-key-file",
            "pki/sa.pub",
            "--service-account-signing-key-file",
            "pki/sa.key",
            "--feature-gates",
            "CoordinatedLeaderElection=true",
            "--runtime-config",
            "coordination.k8s.io/v1beta1=true",
        ],
        **quiet,
    )
    try:
        patiently(lambda: kubectl("get", "--raw", "/readyz"))
        patiently(
            lambda: run(
                PROGRAMS + "/kubectl",
                "--kubeconfig",
                os.devnull,
                "--cache-dir",
                "cache",
                "--token",
                "first",
                "--server",
                f"https://127.0.0.1:{port}",
                "--certificate-authority",
                "pki/ca.crt",
                "apply",
                "--server-side",
                "-f",
                HERE + "/objects.yaml",
            )
        )
        Path("token").write_text(kubectl("create", "token", "robot", "-n", "shop", "--duration", "876000h").strip())
        Path("objects.json").write_text(
            kubectl("get", "-f", HERE + "/objects.yaml", "-o", "json", "--show-managed-fields")
        )
        kubectl("create", "configmap", "deleted", "-n", "shop")
        kubectl("delete", "configmap", "deleted", "-n", "shop")
        server.kill()
        for key, value in {
            "/registry/configmaps/shop/Not_Valid": (
                '{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"Not_Valid","namespace":"shop","uid":"1"}}'
            ),
            "/registry/example.com/widgets/shop/large": (
                '{"apiVersion":"example.com/v1","kind":"Widget",'
                '"metadata":{"name":"large","namespace":"shop","uid":"2"},"spec":{"size":11}}'
            ),
            "compact_rev_key": "1",
            "/app/large": "x" * 20000,
        }.items():
            etcd("kv/put", key=encoded(key), value=encoded(value))
        etcd("lease/grant", ID=77, TTL=3600)
        for value in "one", "two":
            etcd("kv/put", key=encoded("/app/leader"), value=encoded(value), lease=77)
        etcd("auth/role/add", name="root")
        etcd("auth/role/add", name="app")
        etcd(
            "auth/role/grant",
            name="app",
            perm={"permType": "READ", "key": encoded("/app/"), "range_end": encoded("/app0")},
        )
        for name in "root", "app":
            etcd("auth/user/add", name=name, password="secret")
            etcd("auth/user/grant", user=name, role=name)
        etcd("auth/enable")
        token = etcd("auth/authenticate", name="root", password="secret")[0]["token"]
        with open("snapshot.db", "wb") as file:
            for part in etcd("maintenance/snapshot", token):
                file.write(base64.b64decode(part["result"]["blob"]))
    finally:
        for process in server, store:
            process.kill()
            process.wait()
    os.remove("pki/apiserver.key")
    with zipfile.ZipFile(HERE + "/cluster.zip", "w", zipfile.ZIP_DEFLATED, compresslevel=9) as archive:
        for name in ["snapshot.db", "encryption.yaml", "admin.crt", "admin.key", "token", "objects.json"] + sorted(
            os.path.join(path, name) for path, _, names in os.walk("pki") for name in names
        ):
            archive.write(name)
