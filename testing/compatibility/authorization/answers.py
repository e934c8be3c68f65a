"""Fills in who may do what, as the server of $KUBECONFIG answers.

    answers.py [--compare] TABLE...

TABLE.txt has the questions and TABLE.yaml the objects that they are about. With --compare it prints the rows whose
answers differ from those in the table instead. Also writes the default roles and bindings beside the table rbac.txt.
README.md beside the tables explains their form.
"""

import json
import os
import re
import sys
import time
from pathlib import Path

import yaml

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "recording"))
from apiclient import Client, JsonObject

REVIEWS = "/apis/authorization.k8s.io/v1/subjectaccessreviews"
RBAC = "/apis/rbac.authorization.k8s.io/v1/"
PLURALS = {"StorageClass": "storageclasses"}
WITHIN_SECONDS = 20
UID = re.compile(r"<uid ([^>]+)>")
ANY_UID = re.compile(r'(?<=")[0-9a-f-]{36}(?=")')


def collection(thing: JsonObject) -> str:
    """Returns the path to which an object is posted."""
    version: str = thing["apiVersion"]
    kind: str = thing["kind"]
    namespace = thing["metadata"].get("namespace")
    root = "/api/" if "/" not in version else "/apis/"
    within = f"/namespaces/{namespace}" if namespace else ""
    return root + version + within + "/" + PLURALS.get(kind, kind.lower() + "s")


def send(client: Client, method: str, path: str, body: object = None) -> JsonObject:
    request: JsonObject = {"send": f"{method} {path}"}
    if body is not None:
        request["body"] = body
    status, _, answer = client.send(request, {})
    if status >= 300 and not (method == "POST" and status == 409):
        raise SystemExit(f"{method} {path}: {status} {answer.get('message')}")
    return answer


def aggregate(client: Client) -> None:
    """Fills aggregated roles as kube-controller-manager does, which does not run here."""
    roles = {role["metadata"]["name"]: role for role in send(client, "GET", RBAC + "clusterroles")["items"]}
    # edit is a part of admin, and view of edit.
    for name in ["view", "edit", "admin"]:
        labels = [selector["matchLabels"] for selector in roles[name]["aggregationRule"]["clusterRoleSelectors"]]
        rules = []
        for other in sorted(roles):
            own = roles[other]["metadata"].get("labels", {})
            if other != name and any(own.items() >= wanted.items() for wanted in labels):
                rules += [rule for rule in roles[other].get("rules") or [] if rule not in rules]
        roles[name]["rules"] = rules
        send(client, "PUT", RBAC + "clusterroles/" + name, roles[name])


def review(row: list[str]) -> JsonObject:
    subject, verb, target, thing = row[:4]
    user, *groups = subject.split(" +")
    spec: JsonObject = {"user": user, "groups": groups}
    if target.startswith("/"):
        spec["nonResourceAttributes"] = {"verb": verb, "path": target}
        return {"spec": spec}
    target, _, selector = target.partition("?")
    resource, _, subresource = target.partition("/")
    resource, _, group = resource.partition(".")
    namespace, _, name = thing.partition("/")
    attributes: JsonObject = {"verb": verb, "group": group, "resource": resource, "subresource": subresource}
    attributes.update({"namespace": namespace, "name": name})
    if selector:
        attributes["fieldSelector"] = {"rawSelector": selector}
    spec["resourceAttributes"] = attributes
    return {"spec": spec}


def write(client: Client, row: list[str]) -> str:
    """Sends the request of a row as its user."""
    user, *groups = row[0].split(" +")
    request: JsonObject = {"send": row[1], "as": user, "with": {}}
    if groups:
        request["with"]["Impersonate-Group"] = groups[0]
    if row[1].startswith("PATCH"):
        request["with"]["Content-Type"] = "application/merge-patch+json"
    if row[2]:
        body = UID.sub(lambda found: send(client, "GET", found[1])["metadata"]["uid"], row[2])
        request["body"] = json.loads(body)
    status, _, answer = client.send(request, {})
    if status < 300:
        return str(status)
    return ANY_UID.sub("UID", f"{status} {answer.get('message')}").replace("\n", "\\n")


def ask(client: Client, row: list[str]) -> str:
    status = send(client, "POST", REVIEWS, review(row))["status"]
    answer = "yes" if status["allowed"] else "denied" if status.get("denied") else "no"
    # Which of several bindings allows a request is chance.
    reason = "" if status["allowed"] else status.get("reason", "")
    return answer + (": " + reason.replace("\n", "\\n") if reason else "")


def fill(client: Client, table: Path, compare: bool) -> None:
    given = table.with_suffix(".yaml")
    for thing in yaml.safe_load(given.read_text()) if given.exists() else []:
        send(client, "POST", collection(thing), thing)
    if table.stem == "rbac":
        if not compare:
            record_roles(client, table.parent / "default-roles.json")
        aggregate(client)
    lines = table.read_text().splitlines()
    rows = {i: line.split(" | ") for i, line in enumerate(lines) if line and not line.startswith("#")}
    if table.stem == "writes":
        for i, row in rows.items():
            answer = write(client, row)
            if compare and row[3] != answer:
                print(f"{' | '.join(row)}\n    answer here: {answer}")
            lines[i] = " | ".join([*row[:3], answer])
        if not compare:
            table.write_text("\n".join(lines) + "\n")
        return
    # The authorizers learn of the objects a little later.
    answers: dict[int, str] = {}
    deadline = time.monotonic() + WITHIN_SECONDS
    while time.monotonic() < deadline:
        before, answers = answers, {i: ask(client, row) for i, row in rows.items()}
        if answers == before:
            break
        time.sleep(2)
    for i, row in rows.items():
        if compare and row[4].strip() != answers[i]:
            print(f"{' | '.join(row)}\n    answer here: {answers[i]}")
        lines[i] = " | ".join([*row[:4], answers[i]])
    if not compare:
        table.write_text("\n".join(lines) + "\n")


def record_roles(client: Client, file: Path) -> None:
    roles = []
    for resource, kind in [
        ("clusterroles", "ClusterRole"),
        ("clusterrolebindings", "ClusterRoleBinding"),
        ("roles", "Role"),
        ("rolebindings", "RoleBinding"),
    ]:
        for role in send(client, "GET", RBAC + resource)["items"]:
            if "kubernetes.io/bootstrapping" not in role["metadata"].get("labels", {}):
                continue
            for server_made in ["uid", "resourceVersion", "creationTimestamp", "managedFields"]:
                role["metadata"].pop(server_made, None)
            roles.append({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": kind, **role})
    # The directory of a later version has only what differs.
    base = file.parent.parent / file.name
    if base.exists():
        known = json.loads(base.read_text())["items"]
        roles = [role for role in roles if role not in known]
    lines = ",\n".join(json.dumps(role, sort_keys=True) for role in roles)
    file.write_text('{"items": [\n' + lines + "\n]}\n")


def main() -> None:
    arguments = sys.argv[1:]
    compare = "--compare" in arguments
    client = Client(os.environ["KUBECONFIG"])
    for table in arguments:
        if not table.startswith("--"):
            fill(client, Path(table), compare)


if __name__ == "__main__":
    main()
