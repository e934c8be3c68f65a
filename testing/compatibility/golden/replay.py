#!/usr/bin/env python3
"""Replays recorded requests against a server and compares its responses with kube-apiserver's.

Prints each failing case and then 'N passed, N failed'. Exits with status 1 if a case fails.
README.md in this directory describes the file format.
"""

import argparse
import http.client
import json
import re
import sys
import uuid
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "recording"))
from apiclient import Connection, Json, JsonObject, Response, at

COMPARED_FIELDS = ("status", "answer", "warning", "contentType")
SETUP_KEYS = {"gitTreeState", "serverAddress", "targetPort", "userInfo"}
SCHEME_NAME = re.compile(r"pkg/runtime/scheme\.go:\d+")
DIFFERENCES_SHOWN = 4
MAX_TEXT_LENGTH = 2000

# Placeholders, each with the JSON keys whose values it replaces because they vary between runs or builds.
VOLATILE_KEYS = {
    "<uid>": ["uid"],
    "<rv>": ["resourceVersion"],
    "<time>": [
        "creationTimestamp",
        "deletionTimestamp",
        "expirationTimestamp",
        "lastHeartbeatTime",
        "lastProbeTime",
        "lastTransitionTime",
        "lastUpdateTime",
        "startTime",
        "time",
    ],
    "<token>": ["continue", "token"],
    "<ip>": ["clusterIP"],
    "<port>": ["healthCheckNodePort", "nodePort"],
    "<hash>": ["storageVersionHash"],
    "<n>": ["remainingItemCount"],
    "<x>": [
        "buildDate",
        "compiler",
        "emulationMajor",
        "emulationMinor",
        "eviction",
        "gitCommit",
        "gitTreeState",
        "gitVersion",
        "goVersion",
        "minCompatibilityMajor",
        "minCompatibilityMinor",
        "platform",
        "responseKind",
    ],
}
PLACEHOLDERS = {key: placeholder for placeholder, keys in VOLATILE_KEYS.items() for key in keys}

# The requests use January 1 of 2020 and 2026 as fixed dates, which must come back unchanged.
TIMESTAMP = re.compile(r"(?!20(26|20)-01-01T)20\d\d-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z")
UID = re.compile(r"[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}")
# An age, a cluster IP or a node port in a Table.
VOLATILE_CELL = re.compile(r"<invalid>|\d+[smhd]|\d+m\d+s|10\.\d+\.\d+\.\d+|\d+:3\d{4}/TCP")


def normalize(value: Json, namespace: str | None, key: str = "") -> Json:
    """Replaces volatile values with placeholders. `key` is the JSON key that holds the value."""
    if isinstance(value, dict):
        return {name: normalize(item, namespace, name) for name, item in value.items()}
    if isinstance(value, list):
        return normalize_list(value, namespace, key)
    if key in PLACEHOLDERS and value not in (None, "", "None", 0):
        return PLACEHOLDERS[key]
    if isinstance(value, str):
        return normalize_text(value, namespace, key)
    return value


def normalize_list(items: list[Json], namespace: str | None, key: str) -> list[Json]:
    if key == "clusterIPs":
        return ["None" if address == "None" else "<ip>" for address in items]
    if key == "managedFields":
        # Entries written in the same second have no fixed order.
        items = sorted(items, key=lambda entry: [entry.get(k, "") for k in ("manager", "operation", "subresource")])
    return [normalize(item, namespace, key if key == "cells" else "") for item in items]


def normalize_text(text: str, namespace: str | None, key: str) -> str:
    text = mask_namespace(text, namespace)
    text = UID.sub("<uid>", text)
    text = TIMESTAMP.sub("<time>", text)
    text = re.sub(r"current: \d+", "current: <rv>", text)
    text = re.sub(r"(too old resource version: \S+ )\(\d+\)", r"\1(<rv>)", text)
    if key == "cells" and VOLATILE_CELL.fullmatch(text):
        return "<volatile>"
    text = re.sub(r"(resource ?version[^0-9]{0,24})\d+", r"\1<rv>", text, flags=re.IGNORECASE)
    if key == "message":
        text = re.sub(r"10\.\d+\.\d+\.\d+", "<ip>", text)
    return text


def mask_namespace(text: str, namespace: str | None) -> str:
    return text.replace(namespace, "{ns}") if namespace else text


def substitute(value: Json, variables: dict[str, str]) -> Json:
    """Replaces each `{name}` in string values with the variable's value."""
    if isinstance(value, dict):
        return {key: substitute(item, variables) for key, item in value.items()}
    if isinstance(value, list):
        return [substitute(item, variables) for item in value]
    if isinstance(value, str):
        for name, replacement in variables.items():
            value = value.replace("{" + name + "}", replacement)
    return value


def send(server: Connection, method: str, path: str, headers: dict[str, str], body: bytes | None = None) -> Response:
    """Sends a request and retries once, because the server may have closed the connection after the previous one."""
    try:
        return server.request(method, path, headers, body)
    except http.client.HTTPException, OSError:
        return server.request(method, path, headers, body)


def parse_body(body: bytes) -> Json:
    """Returns a JSON document, a list of watch events, or the beginning of any other text."""
    if not body:
        return None
    try:
        return json.loads(body)
    except ValueError:
        text = body.decode("utf-8", "replace")
    try:
        return [json.loads(line) for line in text.splitlines() if line]
    except ValueError:
        return text[:MAX_TEXT_LENGTH]


def send_step(server: Connection, step: JsonObject, variables: dict[str, str]) -> Response:
    method, path = substitute(step["do"], variables).split(" ", 1)
    headers = {"Accept": step.get("accept", "application/json")}
    body = None
    if "raw" in step:
        body = substitute(step["raw"], variables).encode()
    elif "body" in step:
        body = json.dumps(substitute(step["body"], variables)).encode()
    if body is not None:
        headers["Content-Type"] = step.get("type", "application/json")
    return send(server, method, path, headers, body)


def run_step(server: Connection, step: JsonObject, namespace: str | None, variables: dict[str, str]) -> JsonObject:
    """Returns the step with this server's response, and adds the values that the step saves to `variables`."""
    response = send_step(server, step, variables)
    body = parse_body(response.body)
    for name, pointer in step.get("save", {}).items():
        saved = at(body, pointer)
        variables[name] = "missing" if saved is None else str(saved)
    # The unique suffix also occurs in keys, so it is replaced in the serialized form.
    normalized = json.loads(json.dumps(normalize(body, namespace)).replace(variables["u"], "{u}"))
    result = {**step, "status": response.status, "answer": normalized}
    if warnings := response.headers.get_all("Warning"):
        result["warning"] = [mask_namespace(warning, namespace) for warning in warnings]
    else:
        result.pop("warning", None)
    result["contentType"] = response.headers.get("Content-Type", "").split(";")[0]
    return result


def run_case(server: Connection, case: JsonObject) -> JsonObject:
    """Returns the case with this server's responses in place of the recorded ones."""
    variables = {"u": uuid.uuid4().hex[:8]}
    namespace = None
    if case.get("namespace", True):
        namespace = variables["ns"] = "g" + uuid.uuid4().hex[:10]
        body = json.dumps({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
        send(server, "POST", "/api/v1/namespaces", {"Content-Type": "application/json"}, body.encode())
    steps = [run_step(server, step, namespace, variables) for step in case["steps"]]
    if namespace:
        send(server, "DELETE", f"/api/v1/namespaces/{namespace}", {})
    return {**case, "steps": steps}


def without(value: Json, keys: set[str]) -> Json:
    """Removes these keys at every depth."""
    if isinstance(value, dict):
        return {key: without(item, keys) for key, item in value.items() if key not in keys}
    if isinstance(value, list):
        return [without(item, keys) for item in value]
    return value


def differences(want: Json, got: Json, path: str = "") -> Iterator[str]:
    """Describes each path at which two JSON values differ."""
    if isinstance(want, dict) and isinstance(got, dict):
        for key in sorted(want.keys() | got.keys()):
            if key not in got:
                yield f"{path}/{key}: missing, want {json.dumps(want[key])[:120]}"
            elif key not in want:
                yield f"{path}/{key}: not wanted, got {json.dumps(got[key])[:120]}"
            else:
                yield from differences(want[key], got[key], f"{path}/{key}")
    elif isinstance(want, list) and isinstance(got, list) and len(want) == len(got):
        for index, (wanted_item, item) in enumerate(zip(want, got, strict=True)):
            yield from differences(wanted_item, item, f"{path}/{index}")
    elif want != got:
        yield f"{path}: want {json.dumps(want)[:200]} got {json.dumps(got)[:200]}"


@dataclass(frozen=True)
class Comparison:
    """Compares the responses in two recordings of a case."""

    ignored_keys: set[str]

    def compared_part(self, step: JsonObject) -> Json:
        return {field: without(step.get(field), self.ignored_keys) for field in COMPARED_FIELDS}

    def differences(self, want: JsonObject, got: JsonObject) -> list[str]:
        return [
            f"step {number} {recorded['do']}: {difference}"
            for number, (recorded, actual) in enumerate(zip(want["steps"], got["steps"], strict=True), start=1)
            for difference in differences(self.compared_part(recorded), self.compared_part(actual))
        ]


def check_case(server: Connection, case: JsonObject, comparison: Comparison) -> list[str]:
    """Returns the differences between this server's responses and the recorded ones."""
    try:
        replayed = run_case(server, case)
    except Exception as error:  # A broken connection or a malformed response fails this case only.
        return [f"no answer: {error!r}"]
    return comparison.differences(case, replayed)


def read_cases(file: Path) -> list[JsonObject]:
    with file.open(encoding="utf-8") as lines:
        return [json.loads(line) for line in lines if line.strip()]


def cases_of_version(file: Path, version: str) -> list[JsonObject]:
    """Returns a file's cases, with those of the same name in a version's directory in their place."""
    changed = file.parent / version / file.name
    cases = read_cases(file) + (read_cases(changed) if version and changed.exists() else [])
    return list({case["name"]: case for case in cases}.values())


def record(server: Connection, file: Path) -> None:
    for case in read_cases(file):
        print(as_line(run_case(server, case)), end="", flush=True)


def as_line(case: JsonObject) -> str:
    return json.dumps(case, separators=(",", ":")) + "\n"


def with_setup_of(original: object, recorded: object) -> object:
    """Returns a response with the original's values wherever they depend on how the server was built or started."""
    match original, recorded:
        case dict(), dict():
            return {
                key: original[key] if key in SETUP_KEYS and key in original else with_setup_of(original.get(key), value)
                for key, value in recorded.items()
            }
        case list(), list() if len(original) == len(recorded):
            return list(map(with_setup_of, original, recorded, strict=True))
        case str(), str() if scheme := SCHEME_NAME.search(original):
            return SCHEME_NAME.sub(scheme[0], recorded)
        case _:
            return recorded


def record_version(server: Connection, files: list[Path], version: str, comparison: Comparison) -> None:
    """Writes the cases whose responses differ to the version's directory."""
    # Discovery is first, because it lists objects of kinds that the other cases create.
    for file in sorted(files, key=lambda each: each.stem != "discovery"):
        lines = []
        for case in read_cases(file):
            recorded = json.loads(json.dumps(with_setup_of(case, run_case(server, case))))
            if comparison.differences(case, recorded):
                lines.append(as_line(recorded))
        target = file.parent / version / file.name
        target.parent.mkdir(exist_ok=True)
        target.unlink(missing_ok=True)
        if lines:
            target.write_text("".join(lines), encoding="utf-8")


def replay(
    server: Connection, files: dict[Path, list[JsonObject]], only: str, comparison: Comparison, verbose: bool
) -> bool:
    """Returns whether every selected case passed."""
    passed = failed = 0
    for file, cases in files.items():
        for case in cases:
            if not re.search(only, case["name"]):
                continue
            found = check_case(server, case, comparison)
            if not found:
                passed += 1
                continue
            failed += 1
            print(f"FAIL {file.name}: {case['name']}")
            for difference in found if verbose else found[:DIFFERENCES_SHOWN]:
                print(f"     {difference}")
    print(f"{passed} passed, {failed} failed")
    return failed == 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--kubeconfig", required=True, metavar="FILE", help="kubeconfig of the server to test")
    parser.add_argument("--only", default="", metavar="REGEXP", help="replay only cases whose name matches")
    parser.add_argument("--ignore", default="", metavar="KEY,...", help="do not compare these keys, at any depth")
    parser.add_argument("--verbose", action="store_true", help="print every difference of a failing case")
    parser.add_argument("--record", type=Path, metavar="FILE", help="print FILE's cases with this server's responses")
    parser.add_argument("--record-version", metavar="VERSION", help="write the differing cases to this directory")
    parser.add_argument("--kubernetes", default="", metavar="VERSION", help="expect the responses of this version")
    parser.add_argument("files", nargs="*", type=Path, help="case files (default: all in this script's directory)")
    options = parser.parse_args()

    server = Connection(options.kubeconfig)
    comparison = Comparison(set(options.ignore.split(",")) - {""})
    if options.record:
        record(server, options.record)
        return 0
    files = options.files or sorted(Path(__file__).resolve().parent.glob("*.jsonl"))
    if options.record_version:
        record_version(server, files, options.record_version, comparison)
        return 0
    cases = {file: cases_of_version(file, options.kubernetes) for file in files}
    return 0 if replay(server, cases, options.only, comparison, options.verbose) else 1


if __name__ == "__main__":
    sys.exit(main())
