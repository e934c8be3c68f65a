#!/usr/bin/env python3
"""Sends requests to kube-apiserver and records each with its audit events, for Binnacle's tests to compare.

KUBECONFIG names the server, AUDIT_LOG its log file; the argument is the file to write. The README beside the recorded
file has the whole command.
"""

import gzip
import http.client
import json
import os
import re
import ssl
import sys
import time
from collections.abc import Iterator
from typing import Any

JsonObject = dict[str, Any]

KINDS = os.path.join(os.path.dirname(os.path.abspath(__file__)), "objects.txt")
HIDDEN = {
    "uid",
    "resourceVersion",
    "creationTimestamp",
    "requestReceivedTimestamp",
    "stageTimestamp",
    "managedFields",
    "clusterIP",
    "clusterIPs",
    "nodePort",
    "auditID",
    "continue",
    "deletionTimestamp",
}
VOLATILE = re.compile(
    r"[0-9a-f]{8}-[0-9a-f-]{27}|\b(127\.0\.0\.1|192\.0\.2\.\d+):\d+"
    r"|(?<=\bgenerated-)[a-z0-9]{5}\b|^\d+[smh]$|\b10\.96\.\d+\.\d+\b"
)
MERGE, JSON_PATCH = "application/merge-patch+json", "application/json-patch+json"
STRATEGIC, APPLY = "application/strategic-merge-patch+json", "application/apply-patch+yaml"


def normal(value: Any, key: str = "") -> Any:
    """Replaces what differs from server to server."""
    if key in HIDDEN and value is not None:
        return "*"
    if isinstance(value, dict):
        return {k: normal(v, k) for k, v in value.items() if not k.startswith("apiserver.latency.k8s.io/")}
    if isinstance(value, list):
        return [normal(v) for v in value]
    return VOLATILE.sub("*", value) if isinstance(value, str) else value


def request(do: str, body: object = None, **headers: Any) -> JsonObject:
    """A request by the administrator; type is the body's media type, user a bearer token or None."""
    sent = {"Accept": "application/json", "User-Agent": "requests/1"}
    user = headers.pop("user", "administrator")
    if user:
        sent["Authorization"] = "Bearer " + user
    if body is not None:
        sent["Content-Type"] = headers.pop("type", "application/json")
    sent.update({name.replace("_", "-"): value for name, value in headers.items()})
    text = body if body is None or isinstance(body, str) else json.dumps(body, separators=(",", ":"))
    return {"do": do, "headers": sent, **({} if text is None else {"body": text})}


def special() -> Iterator[JsonObject]:
    """One or more requests of every sort."""
    for name in ("half", "whole", "quiet", "plain"):
        yield request("POST /api/v1/namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
    config = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "one"}, "data": {"a": "<b> & \u00fc"}}
    pod = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"generateName": "generated-"},
        "spec": {"containers": [{"name": "c", "image": "i"}]},
    }
    for name in ("half", "whole", "quiet", "plain"):
        at = f"/api/v1/namespaces/{name}/"
        one = at + "configmaps/one"
        yield request(f"POST {at}configmaps", config)
        yield request(f"POST {at}configmaps", config)
        yield request(f"POST {at}configmaps", "{nonsense")
        yield request(f"GET {one}")
        yield request(f"PATCH {one}", {"data": {"b": "1"}}, type=MERGE)
        yield request(f"PATCH {one}", '[ {"op": "add", "path": "/data/c", "value": "2"} ]', type=JSON_PATCH)
        yield request(f"PATCH {one}", {"data": {"b": None}}, type=STRATEGIC)
        yield request(
            f"PATCH {one}?fieldManager=m&force=true",
            {"apiVersion": "v1", "kind": "ConfigMap", "data": {"d": "4"}},
            type=APPLY,
        )
        yield request(f"PUT {one}", config)
        yield request(f"POST {at}pods", pod)
        yield request(f"GET {at}pods", Accept="application/json;as=Table;v=v1;g=meta.k8s.io")
        yield request(f"DELETE {one}", {"kind": "DeleteOptions", "apiVersion": "v1", "gracePeriodSeconds": 0})
    at = "/api/v1/namespaces/whole/"
    yield request(f"GET {at}configmaps?watch=1&timeoutSeconds=1")
    yield request(f"GET {at}pods/none/log")
    yield request(f"POST {at}pods/none/exec?command=a")
    yield request(f"GET {at}pods/none/proxy/a/b")
    yield request(
        f"GET {at}%70ods?labelSelector=a%3Db", X_Forwarded_For="192.0.2.9, nobody, 2001:DB8::1", X_Real_Ip="192.0.2.10"
    )
    yield request(f"GET {at}configmaps?fieldSelector=metadata.name%3Dzero")
    yield request(f"GET {at}pods", Accept="application/vnd.kubernetes.protobuf")
    yield request(f"GET {at}pods", Accept="application/yaml")
    yield request(f"GET {at}pods", Accept="text/html")
    yield request(f"GET {at}pods?timeout=soon")
    yield request(f"GET {at}unknown")
    yield request(f"OPTIONS {at}pods")
    yield request(f"GET {at}pods", user=None)
    yield request(f"GET {at}pods", user="unknown")
    yield request(f"GET {at}pods", Impersonate_User="jane", Impersonate_Group="dev")
    yield request(
        f"GET {at}pods", Impersonate_User="jane", Impersonate_Group="system:masters", Impersonate_Extra_Scope="all"
    )
    yield request(f"GET {at}pods", Impersonate_Group="dev")
    yield request(
        f"POST {at}secrets", {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}, "stringData": {"a": "b"}}
    )
    yield request(
        f"POST {at}serviceaccounts", {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "robot"}}
    )
    yield request(
        f"POST {at}serviceaccounts/robot/token",
        {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": {"expirationSeconds": 600}},
    )
    yield request(f"DELETE {at}secrets")
    yield request(f"GET {at}endpoints")
    review = {
        "apiVersion": "authorization.k8s.io/v1",
        "kind": "SelfSubjectAccessReview",
        "spec": {"nonResourceAttributes": {"path": "/x", "verb": "get"}},
    }
    yield request("POST /apis/authorization.k8s.io/v1/selfsubjectaccessreviews", review)
    for path in ("/version", "/healthz", "/livez", "/api", "/apis/batch/v1", "/unknown"):
        yield request("GET " + path)
        yield request("GET " + path, user=None)
    yield request("HEAD /healthz")


def of_every_kind() -> Iterator[JsonObject]:
    with open(KINDS) as lines:
        kinds = [line.split(" ", 1) for line in lines]
    for namespace in ("half", "whole", "quiet", "plain"):
        for path, text in kinds:
            body = json.loads(text)
            at = path.replace("NS", namespace)
            one = at + "/" + body["metadata"]["name"]
            jane = {"Impersonate_User": "jane"}
            yield request("GET " + one)
            yield request(f"POST {at}?dryRun=All", body)
            yield request("POST " + at, body)
            yield request("POST " + at, body)
            yield request("POST " + at, body, **jane)
            yield request("GET " + one)
            yield request(f"GET {at}?limit=1")
            yield request("GET " + at, Accept="application/json;as=Table;v=v1;g=meta.k8s.io")
            yield request("GET " + one, Accept="application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io")
            yield request("GET " + one, **jane)
            yield request("PATCH " + one, {"metadata": {"labels": {"a": "b"}}}, type=MERGE)
            yield request("PATCH " + one, {"metadata": {"labels": {"a": "c"}}}, type=STRATEGIC)
            yield request("PATCH " + one, [{"op": "test", "path": "/metadata/labels/a", "value": "x"}], type=JSON_PATCH)
            yield request(
                f"PATCH {one}?fieldManager=m",
                {"apiVersion": body["apiVersion"], "kind": body["kind"], "metadata": {"annotations": {"a": "b"}}},
                type=APPLY,
            )
            yield request("PUT " + one, body)
            yield request("PUT " + one, {**body, "metadata": {"name": "other"}})
            yield request(f"GET {one}/status")
            yield request(f"GET {one}/unknown")
            yield request(f"GET {one}?resourceVersion=0")
            yield request("DELETE " + one, {"propagationPolicy": "Background"})
            yield request("DELETE " + one)
            yield request("DELETE " + at + "?labelSelector=a%3Db")


def send(server: str, requests: list[JsonObject]) -> None:
    context = ssl._create_unverified_context()
    connection = http.client.HTTPSConnection(server, context=context, timeout=30)
    for number, each in enumerate(requests):
        method, path = each["do"].split(" ", 1)
        connection.request(
            method, path, each.get("body", "").encode() or None, {**each["headers"], "Audit-ID": f"request-{number}"}
        )
        connection.getresponse().read()


def events(log: str) -> dict[int, list[JsonObject]]:
    found: dict[int, list[JsonObject]] = {}
    with open(log) as lines:
        for line in lines:
            event = json.loads(line)
            if event["auditID"].startswith("request-"):
                number = int(event["auditID"].removeprefix("request-"))
                found.setdefault(number, []).append(normal(event))
    return found


def main(file: str) -> None:
    with open(os.environ["KUBECONFIG"]) as kubeconfig:
        server = re.findall(r"server: https://(\S+)", kubeconfig.read())[0]
    requests = [*special(), *of_every_kind()]
    send(server, requests)
    time.sleep(1)
    found = events(os.environ["AUDIT_LOG"])
    with gzip.GzipFile(file, "wb", mtime=0) as out:
        for number, each in enumerate(requests):
            line = {**each, "events": found.get(number, [])}
            out.write((json.dumps(line, separators=(",", ":"), ensure_ascii=False) + "\n").encode())
    print(len(requests), "requests,", sum(len(e) for e in found.values()), "events")


if __name__ == "__main__":
    main(sys.argv[1])
