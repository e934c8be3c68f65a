"""A minimal Kubernetes API client for the scripts that record and replay kube-apiserver's responses."""

import base64
import http.client
import json
import ssl
import sys
import tempfile
import urllib.parse
from dataclasses import dataclass
from pathlib import Path
from typing import Any

try:
    import yaml
except ModuleNotFoundError:
    sys.exit(
        f"PyYAML is not installed for {sys.executable}. Run testing/build-tools/install-tools or 'pip install pyyaml'."
    )

Json = Any
JsonObject = dict[str, Json]

TIMEOUT_SECONDS = 60


@dataclass(frozen=True)
class Response:
    status: int
    headers: http.client.HTTPMessage
    body: bytes


class Connection:
    """A keep-alive connection to the server of a kubeconfig's current context."""

    def __init__(self, kubeconfig: str) -> None:
        path = Path(kubeconfig)
        config = yaml.safe_load(path.read_text(encoding="utf-8"))
        context = _entry(config, "context", config["current-context"])
        cluster = _entry(config, "cluster", context["cluster"])
        user = _entry(config, "user", context["user"])
        self._token = user.get("token")
        self._connection = http.client.HTTPSConnection(
            urllib.parse.urlparse(cluster["server"]).netloc,
            context=_tls_context(cluster, user, path.parent),
            timeout=TIMEOUT_SECONDS,
        )

    def request(self, method: str, path: str, headers: dict[str, str], body: bytes | None = None) -> Response:
        if self._token:
            headers = {**headers, "Authorization": f"Bearer {self._token}"}
        try:
            self._connection.request(method, path, body, headers)
            response = self._connection.getresponse()
            return Response(response.status, response.headers, response.read())
        except http.client.HTTPException, OSError:
            # After close(), http.client reconnects on the next request.
            self._connection.close()
            raise


def _entry(config: JsonObject, kind: str, name: str) -> Json:
    """Returns the context, cluster or user with this name."""
    return {entry["name"]: entry[kind] for entry in config[kind + "s"]}[name]


def _pem(entry: JsonObject, key: str, directory: Path) -> bytes:
    """Returns PEM data that a kubeconfig embeds or refers to by path. Empty if it does neither."""
    if f"{key}-data" in entry:
        return base64.b64decode(entry[f"{key}-data"])
    return Path(directory, entry[key]).read_bytes() if key in entry else b""


def _tls_context(cluster: JsonObject, user: JsonObject, directory: Path) -> ssl.SSLContext:
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    # A test server's certificate need not include its address. The chain is still verified.
    tls.check_hostname = False
    if cluster.get("insecure-skip-tls-verify"):
        tls.verify_mode = ssl.CERT_NONE
    elif ca := _pem(cluster, "certificate-authority", directory):
        tls.load_verify_locations(cadata=ca.decode())
    else:
        tls.load_default_certs()
    if certificate := _pem(user, "client-certificate", directory):
        # The ssl module loads client certificates only from files.
        with tempfile.NamedTemporaryFile() as file:
            file.write(certificate + b"\n" + _pem(user, "client-key", directory))
            file.flush()
            tls.load_cert_chain(file.name)
    return tls


class Unprepared(Exception):
    """A request that sets up a test case failed."""


class Client:
    """Sends requests in the format of the YAML test tables: `send`, `with`, `as` and `body`."""

    def __init__(self, kubeconfig: str) -> None:
        self._connection = Connection(kubeconfig)

    def send(self, request: JsonObject, names: dict[str, str]) -> tuple[int, list[str], JsonObject]:
        """Returns the status code, the warnings and the body."""
        method, path = fill(request["send"], names).split(" ", 1)
        headers = {"Content-Type": "application/json", "Accept": "application/json", **request.get("with", {})}
        if "as" in request:
            headers["Impersonate-User"] = fill(request["as"], names)
        body = None if request.get("body") is None else fill(json.dumps(request["body"]), names).encode()
        response = self._connection.request(method, path, headers, body)
        warnings = [text.split('"', 1)[1].rsplit('"', 1)[0] for text in response.headers.get_all("Warning", [])]
        try:
            return response.status, warnings, json.loads(response.body)
        except ValueError:
            return response.status, warnings, {"message": response.body.decode(errors="replace")}

    def prepare(self, request: JsonObject, names: dict[str, str]) -> None:
        """Sends a request that must succeed."""
        status, _, body = self.send(request, names)
        if status >= 300:
            raise Unprepared(f"{fill(request['send'], names)}: {status} {body.get('message')}")


def fill(text: str, names: dict[str, str]) -> str:
    """Replaces each `$name` with its value."""
    for name, value in names.items():
        text = text.replace("$" + name, value)
    return text


def at(value: Json, pointer: str) -> Json:
    """Returns the value at a JSON pointer, or None if there is none."""
    for step in pointer.strip("/").split("/"):
        step = step.replace("~1", "/").replace("~0", "~")
        if isinstance(value, list) and step.isdigit() and int(step) < len(value):
            value = value[int(step)]
        elif isinstance(value, dict):
            value = value.get(step)
        else:
            return None
    return value
