"""Records the answers of kube-apiserver about its admission plugins.

    record.py KUBE_APISERVER...

KUBE_APISERVER is the command that starts kube-apiserver and runs the command after it; see ../README.md.
Writes the responses into testing/server-tests/src/test/resources/io/binnacle/servertests/admission/requests.yaml.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import yaml

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "recording"))
from apiclient import Client, JsonObject, at

ROOT = Path(__file__).resolve().parents[3]
TABLE = ROOT / "testing/server-tests/src/test/resources/io/binnacle/servertests/admission"
PLUGINS = (
    "AlwaysAdmit,AlwaysPullImages,DenyServiceExternalIPs,EventRateLimit,ExtendedResourceToleration,ImagePolicyWebhook,"
    "LimitPodHardAntiAffinityTopology,NamespaceAutoProvision,NamespaceExists,OwnerReferencesPermissionEnforcement"
)

# kube-apiserver learns of changed nodes and roles by watches.
WATCH_SECONDS = 0.5


class ImagePolicy(BaseHTTPRequestHandler):
    """The webhook that judges images by their names."""

    def do_POST(self) -> None:
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        image = review["spec"]["containers"][0]["image"]
        images = [container["image"] for container in review["spec"]["containers"]]
        status: JsonObject = {"allowed": True}
        if any(name.startswith("denied") for name in images):
            status = {"allowed": False, "reason": "this image is denied"}
        elif image.startswith("silent"):
            status = {"allowed": False}
        elif image.startswith("echo"):
            annotations = [f"{name}={value}" for name, value in review["spec"].get("annotations", {}).items()]
            told = [review["apiVersion"], review["kind"], review["spec"]["namespace"], *images, *annotations]
            status = {"allowed": False, "reason": " ".join(told)}
        self.send_response(404 if image.startswith("missing") else 200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps({**review, "status": status}).encode())

    def log_message(self, *_: object) -> None:
        pass


def start(command: list[str]) -> None:
    """Starts the webhook, and kube-apiserver with a configuration that names it."""
    server = ThreadingHTTPServer(("127.0.0.1", 0), ImagePolicy)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    with tempfile.TemporaryDirectory() as folder:
        shutil.copy(TABLE / "admission.yaml", folder)
        kubeconfig = Path(folder, "webhook.yaml")
        cluster = {"server": f"http://127.0.0.1:{server.server_port}"}
        write(
            kubeconfig,
            {
                "clusters": [{"name": "a", "cluster": cluster}],
                "users": [{"name": "a", "user": {}}],
                "contexts": [{"name": "a", "context": {"cluster": "a", "user": "a"}}],
                "current-context": "a",
            },
        )
        write(Path(folder, "image-policy.yaml"), {"imagePolicy": {"kubeConfigFile": str(kubeconfig), "denyTTL": -1}})
        flags = f"--enable-admission-plugins={PLUGINS} --admission-control-config-file={folder}/admission.yaml"
        environment = {**os.environ, "APISERVER_FLAGS": flags}
        subprocess.run([*command, sys.executable, __file__], env=environment, check=True)


def write(file: Path, content: JsonObject) -> None:
    file.write_text(yaml.safe_dump(content), encoding="utf-8")


def answer(client: Client, request: JsonObject) -> JsonObject:
    status, warnings, body = client.send(request, {})
    found: JsonObject = {"code": status}
    if status >= 300:
        found.update({name: body[name] for name in ("reason", "message", "details") if name in body})
    if warnings:
        found["warnings"] = warnings
    if status < 300 and "see" in request:
        found["values"] = {pointer: at(body, pointer) for pointer in request["see"]}
    # The end of a generated name is random.
    return dict(json.loads(re.sub(r"\ba-[a-z0-9]{5}\b", "a-xxxxx", json.dumps(found))))


def record() -> None:
    client = Client(os.environ["KUBECONFIG"])
    file = TABLE / "requests.yaml"
    parts = []
    for part in file.read_text(encoding="utf-8").split("\n\n"):
        lines = [line for line in part.splitlines() if not line.startswith("  answer:")]
        if lines[0].startswith("- "):
            request = yaml.safe_load(part)[0]
            if "event" not in request["what"]:
                time.sleep(WATCH_SECONDS)
            lines.append("  answer: " + json.dumps(answer(client, request)))
        parts.append("\n".join(lines))
    file.write_text("\n\n".join(parts) + "\n", encoding="utf-8")


if __name__ == "__main__":
    start(sys.argv[1:]) if len(sys.argv) > 1 else record()
