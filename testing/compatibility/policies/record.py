"""Sends the requests in tables about admission policies to the server of $KUBECONFIG.

    record.py [--compare] [--only WORDS] TABLE...

Writes the answers into the tables. With --compare it prints the answers that differ from those in the tables instead.
README.md beside the tables explains their form.
"""

import argparse
import json
import os
import re
import sys
import time
from pathlib import Path

import yaml

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "recording"))
from apiclient import Client, JsonObject, Unprepared, at, fill

POLICIES = "/apis/admissionregistration.k8s.io/v1/"
DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
WITHIN_SECONDS = 60

# kube-apiserver looks for new kinds of parameters so often.
DISCOVERY_SECONDS = 35

# kube-apiserver looks for changed policies so often. One look may see only some of the changes, or no parameters yet.
REFRESH_SECONDS = 1.2


def policies(case: JsonObject, table: JsonObject, sort: str) -> list[JsonObject]:
    """Returns the requests that create the policies of a case, and then those for their bindings."""
    made, bindings = [], []
    for i, given in enumerate(case.get(sort, [])):
        spec = dict(given)
        name = f"$ns-{i}"
        spec.setdefault("matchConstraints", table["usual"]["matchConstraints"])
        usual = {"validationActions": ["Deny"]} if sort == "validating" else {}
        for j, binding in enumerate(spec.pop("bindings", [{}])):
            spec_of_binding = {**usual, "policyName": name, **binding}
            bindings.append(creation(sort + "admissionpolicybindings", f"{name}-{j}", spec_of_binding))
        if sort == "mutating":
            spec.setdefault("reinvocationPolicy", "Never")
        made.append(creation(sort + "admissionpolicies", name, spec))
    return made + bindings


def creation(resource: str, name: str, spec: JsonObject) -> JsonObject:
    return {"send": "POST " + POLICIES + resource, "body": {"metadata": {"name": name}, "spec": spec}}


def await_policies(client: Client, sentinel: JsonObject, names: dict[str, str], in_force: bool) -> None:
    """Waits until the policies of a case are in force, or no longer."""
    deadline = time.monotonic() + WITHIN_SECONDS
    while time.monotonic() < deadline:
        status, warnings, lease = client.send(sentinel["repeat"], names)
        if status >= 300:
            raise Unprepared(f"the policies refuse the sentinel: {lease.get('message')}")
        warned = any(warning.endswith(fill(sentinel["warning"], names)) for warning in warnings)
        labelled = "labels" in lease["metadata"]
        if (warned and labelled) if in_force else not (warned or labelled):
            return
        time.sleep(0.05)
    raise Unprepared(f"the policies did not come into force, or end, within {WITHIN_SECONDS} seconds")


def answer(
    client: Client, case: JsonObject, table: JsonObject, sentinel: JsonObject, names: dict[str, str], settle: float
) -> JsonObject:
    """Returns the answer to the request of a case."""
    client.prepare({"send": "POST /api/v1/namespaces", "body": {"metadata": {"name": "$ns"}}}, names)
    for given in case.get("given", []):
        client.prepare(given, names)
    # The sentinels are created last and deleted last, so that they tell what the others do.
    made = policies(case, table, "mutating") + policies(case, table, "validating") + sentinel["given"]
    try:
        for request in made:
            client.prepare(request, names)
        await_policies(client, sentinel, names, True)
        if any("paramKind" in request["body"]["spec"] for request in made):
            time.sleep(settle)
        status, warnings, body = client.send(case if "send" in case else {**table["usual"], **case}, names)
    finally:
        for request in made:
            line = request["send"].replace("POST", "DELETE") + "/" + request["body"]["metadata"]["name"]
            client.send({"send": line}, names)
    await_policies(client, sentinel, names, False)
    time.sleep(settle)
    client.prepare({"send": "DELETE /api/v1/namespaces/$ns"}, names)
    told: JsonObject = {"code": status}
    if status >= 300:
        told["reason"] = body.get("reason", "")
        told["message"] = body.get("message", "")
        causes = [cause.get("message", "") for cause in body.get("details", {}).get("causes", [])]
        if causes:
            told["causes"] = causes
    if warnings:
        told["warnings"] = sorted(warnings)
    values = {pointer: at(body, pointer) for pointer in case.get("see", [])}
    if values and status < 300:
        told["values"] = values
    text = json.dumps(told)
    return dict(json.loads(text.replace(names["ns"], "$ns")))


def with_answer(text: str, told: JsonObject) -> str:
    """Returns the text of a case with another answer."""
    kept = re.sub(r"(?m)^  answer:.*\n(?:    .*\n)*", "", text).rstrip("\n") + "\n"
    lines = yaml.safe_dump({"answer": told}, sort_keys=False, width=110, allow_unicode=True).splitlines()
    return kept + "".join("  " + line + "\n" for line in lines) + "\n"


def run(client: Client, path: str, only: str, compare: bool) -> bool:
    """Returns whether all answers are those in the table."""
    with open(path, encoding="utf-8") as file:
        text = file.read()
    table = yaml.safe_load(text)
    with open(os.path.join(os.path.dirname(path), "..", "sentinel.yaml"), encoding="utf-8") as file:
        sentinel = yaml.safe_load(file)
    for definition in table.get("definitions", []):
        client.prepare({"send": "POST " + DEFINITIONS, "body": definition}, {})
    if table.get("definitions") and not compare:
        time.sleep(DISCOVERY_SECONDS)
    parts = re.split(r"(?m)^(?=- what:)", text)
    same = True
    for i, case in enumerate(table["cases"]):
        if only not in case["what"]:
            continue
        names = {"ns": f"{os.path.basename(path)[:3]}{i:03d}"}
        try:
            told = answer(client, case, table, sentinel, names, 0 if compare else REFRESH_SECONDS)
        except Unprepared as why:
            same = False
            print(f"{os.path.basename(path)}: {case['what']}: {why}")
            continue
        if not compare:
            parts[i + 1] = with_answer(parts[i + 1], told)
        elif told != case.get("answer"):
            same = False
            print(f"{os.path.basename(path)}: {case['what']}")
            for key in sorted({*told, *case.get("answer", {})}):
                expected, found = case.get("answer", {}).get(key), told.get(key)
                if expected != found:
                    print(f"  {key}\n    expected {expected}\n    found    {found}")
    if not compare:
        with open(path, "w", encoding="utf-8") as file:
            file.write("".join(parts).rstrip("\n") + "\n")
    return same


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--compare", action="store_true")
    parser.add_argument("--only", default="")
    parser.add_argument("tables", nargs="+")
    options = parser.parse_args()
    client = Client(os.environ["KUBECONFIG"])
    same = [run(client, path, options.only, options.compare) for path in options.tables]
    sys.exit(0 if all(same) else 1)


if __name__ == "__main__":
    main()
