"""Fills the answers of the server of $KUBECONFIG into the tables about Pod Security Standards.

    record.py [FOLDER...]

Without a folder it fills in controls.txt, whose README.md explains it, otherwise requests.yaml in each folder.
"""

import json
import os
import re
import sys
import time
from pathlib import Path

import yaml

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "recording"))
from apiclient import Client, Json, JsonObject, at

ROOT = Path(__file__).resolve().parents[3]
CONTROLS = ROOT / "admission-plugins/src/test/resources/io/binnacle/admission/podsecurity/controls.txt"

# kube-apiserver learns of changed namespaces and pods by watches.
WATCH_SECONDS = 0.5

LEVELS = ("baseline", "restricted")
NEWEST = 37
VERSIONS = [f"v1.{minor}" for minor in range(NEWEST + 1)] + ["v1.99", "latest"]
SPEC = {
    "securityContext": {"runAsNonRoot": True, "seccompProfile": {"type": "RuntimeDefault"}},
    "containers": [{"name": "a"}],
}
CONTAINER = {
    "image": "i",
    "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}},
}


def merged(target: Json, patch: Json) -> Json:
    """Returns the target after a JSON merge patch."""
    if not isinstance(patch, dict):
        return patch
    result = dict(target) if isinstance(target, dict) else {}
    for name, value in patch.items():
        if value is None:
            result.pop(name, None)
        else:
            result[name] = merged(result.get(name), value)
    return result


def pod_of(row: JsonObject) -> JsonObject:
    changes = {name: value for name, value in row.items() if name not in ("annotations", "container")}
    spec = merged(SPEC, changes)
    container = merged(CONTAINER, row.get("container", {}))
    for field in ("initContainers", "containers"):
        if field in spec:
            spec[field] = [merged(container, own) for own in spec[field]]
    return {"metadata": {"name": "p", "annotations": row.get("annotations", {})}, "spec": spec}


def namespace(level: str, version: str) -> str:
    return f"{level}-{version.replace('.', '-')}"


def create_namespaces(client: Client) -> None:
    for level in LEVELS:
        for version in VERSIONS:
            label = "pod-security.kubernetes.io/enforce"
            labels = {label: level, label + "-version": version}
            body = {"metadata": {"name": namespace(level, version), "labels": labels}}
            client.prepare({"send": "POST /api/v1/namespaces", "body": body}, {})


def answer(client: Client, pod: JsonObject, level: str, version: str) -> str:
    path = f"/api/v1/namespaces/{namespace(level, version)}/pods?dryRun=All"
    status, _, body = client.send({"send": "POST " + path, "body": pod}, {})
    if status == 201:
        return "allowed"
    prefix = f'pods "p" is forbidden: violates PodSecurity "{level}:{version}": '
    message: str = body["message"]
    if not message.startswith(prefix):
        return "refused otherwise: " + message
    return message.removeprefix(prefix)


def changes_of_answer(client: Client, pod: JsonObject, level: str) -> list[str]:
    """Returns the answers that differ from that of the version before, each with its version."""
    changes, last = [], "allowed"
    for version in VERSIONS:
        found = answer(client, pod, level, version)
        if found != last:
            changes.append(f"{version} {found}")
            last = found
    return changes


def record_controls(client: Client) -> None:
    create_namespaces(client)
    lines = []
    for line in CONTROLS.read_text(encoding="utf-8").splitlines():
        if line.startswith("  "):
            continue
        lines.append(line)
        if line.startswith("{"):
            pod = pod_of(yaml.safe_load(line))
            baseline, restricted = (changes_of_answer(client, pod, level) for level in LEVELS)
            if baseline == restricted:
                lines += [f"  both {change}" for change in baseline]
            else:
                lines += [f"  baseline {change}" for change in baseline]
                lines += [f"  restricted {change}" for change in restricted]
    CONTROLS.write_text("\n".join(lines) + "\n", encoding="utf-8")


def metrics(text: str) -> list[str]:
    """Returns the lines of the plugin's counters, with their labels in order."""
    found = []
    for name, labels, value in re.findall(r"^(pod_security_\w+){(.*)} (\S+)$", text, re.MULTILINE):
        found.append(f"{name} {' '.join(sorted(labels.split(',')))} {int(float(value))}".replace('"', ""))
    return sorted(found)


def record_requests(client: Client, table: Path) -> None:
    parts = []
    for part in table.read_text(encoding="utf-8").split("\n\n"):
        lines = [line for line in part.splitlines() if not line.startswith("  answer:")]
        if any(line.startswith("- ") for line in lines):
            time.sleep(WATCH_SECONDS)
            request = yaml.safe_load(part)[0]
            status, warnings, body = client.send(request, {})
            found: JsonObject = {"code": status}
            if request["send"] == "GET /metrics":
                found["metrics"] = metrics(body["message"])
            if status >= 300:
                found["message"] = body["message"]
                found["details"] = body.get("details", {})
            elif "see" in request:
                found["values"] = {pointer: at(body, pointer) for pointer in request["see"]}
            if warnings:
                found["warnings"] = warnings
            # The end of a generated name is random.
            lines.append("  answer: " + re.sub(r"\ba-[a-z0-9]{5}\b", "a-xxxxx", json.dumps(found)))
        parts.append("\n".join(lines))
    table.write_text("\n\n".join(parts) + "\n", encoding="utf-8")


def main() -> None:
    client = Client(os.environ["KUBECONFIG"])
    for folder in sys.argv[1:]:
        record_requests(client, Path(folder) / "requests.yaml")
    if not sys.argv[1:]:
        record_controls(client)


if __name__ == "__main__":
    main()
