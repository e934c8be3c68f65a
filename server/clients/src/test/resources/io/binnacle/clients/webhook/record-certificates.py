"""Records in certificates.json how kube-apiserver treats webhooks with various certificates.

Needs the package `cryptography`, kubectl, and KUBECONFIG for a kube-apiserver on this machine.
"""

from __future__ import annotations

import base64
import http.server
import ipaddress
import itertools
import json
import os
import pathlib
import re
import ssl
import subprocess
import tempfile
import threading
import time
from collections.abc import Iterator, Sequence
from typing import Any

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, padding, rsa

DER = serialization.Encoding.DER
KEYS = {
    "EC": ec.generate_private_key(ec.SECP256R1()),
    "RSA": rsa.generate_private_key(65537, 2048),
    "Ed25519": ed25519.Ed25519PrivateKey.generate(),
}
# The contents of the AlgorithmIdentifiers.
ALGORITHMS = {
    "EC": "06082a8648ce3d040302",
    "EC-SHA1": "06072a8648ce3d0401",
    "RSA": "06092a864886f70d01010b0500",
    "RSA-SHA1": "06092a864886f70d0101050500",
    "RSA-PSS": "06092a864886f70d01010a3034a00f300d06096086480165030402010500"
    "a11c301a06092a864886f70d010108300d06096086480165030402010500a203020120",
    "Ed25519": "06032b6570",
}
SERIALS = itertools.count(1)


def der(tag: int, *parts: bytes) -> bytes:
    body = b"".join(parts)
    size = len(body).to_bytes(2, "big").lstrip(b"\0") or b"\0"
    return bytes([tag]) + (size if len(body) < 128 else bytes([128 + len(size)]) + size) + body


def extension(number: int, value: bytes | x509.ExtensionType, critical: bool = False) -> bytes:
    """An extension with the identifier 2.5.29.number."""
    content = value if isinstance(value, bytes) else value.public_bytes()
    return der(0x30, der(6, bytes([85, 29, number])), b"\1\1\xff" if critical else b"", der(4, content))


def general_name(text: str) -> x509.GeneralName:
    if text[0].isdigit():
        return x509.IPAddress(ipaddress.ip_network(text) if "/" in text else ipaddress.ip_address(text))
    if "://" in text:
        return x509.UniformResourceIdentifier(text)
    return x509.RFC822Name(text) if "@" in text else x509.DNSName(text)


def san(*names: str, critical: bool = False) -> bytes:
    return extension(17, x509.SubjectAlternativeName([general_name(n) for n in names]), critical)


def constraints(permitted: Sequence[str | x509.GeneralName] = (), excluded: Sequence[str] = ()) -> bytes:
    lists = [[general_name(n) if isinstance(n, str) else n for n in names] or None for names in (permitted, excluded)]
    return extension(30, x509.NameConstraints(*lists), True)


def key_usage(bits: int) -> bytes:
    return extension(15, der(3, bytes([0, bits])), True)


def extended_usage(*ids: str) -> bytes:
    return extension(37, x509.ExtendedKeyUsage([x509.ObjectIdentifier(i) for i in ids]))


def is_ca(path_length: int | None = None) -> bytes:
    return extension(19, x509.BasicConstraints(True, path_length), True)


def policy(number: int) -> bytes:
    return extension(32, der(0x30, der(0x30, der(6, bytes([42, number])))))


def sign(key: Any, algorithm: str, data: bytes) -> bytes:
    digest = hashes.SHA1() if algorithm.endswith("SHA1") else hashes.SHA256()
    if algorithm.startswith("EC"):
        return bytes(key.sign(data, ec.ECDSA(digest)))
    if algorithm.startswith("RSA"):
        pss = padding.PSS(padding.MGF1(digest), 32)
        return bytes(key.sign(data, pss if algorithm == "RSA-PSS" else padding.PKCS1v15(), digest))
    return bytes(key.sign(data))


class Certificate:
    """Encoded by hand, because libraries refuse to create many of the cases."""

    def __init__(
        self,
        name: str,
        extensions: Sequence[bytes],
        issuer: Certificate | None = None,
        kind: str = "EC",
        key: Any = None,
        variant: str = "",
        years: tuple[int, int] = (2020, 2120),
        serial: bytes | None = None,
    ) -> None:
        self.kind, self.key = kind, key or KEYS[kind]
        attribute = der(0x31, der(0x30, der(6, b"\x55\4\3"), der(0x0C, name.encode())))
        self.name = der(0x30, attribute if name else b"")
        issuer = issuer or self
        algorithm = der(0x30, bytes.fromhex(ALGORITHMS[issuer.kind + variant]))
        times = [
            der(0x17, b"%02d0101000000Z" % (y % 100)) if y < 2050 else der(0x18, b"%d0101000000Z" % y) for y in years
        ]
        fields = der(
            0x30,
            der(0xA0, der(2, b"\2")) if extensions else b"",
            der(2, serial or (0x100 + next(SERIALS)).to_bytes(2, "big")),
            algorithm,
            issuer.name,
            der(0x30, *times),
            self.name,
            self.key.public_key().public_bytes(DER, serialization.PublicFormat.SubjectPublicKeyInfo),
            der(0xA3, der(0x30, *extensions)) if extensions else b"",
        )
        self.der = der(0x30, fields, algorithm, der(3, b"\0", sign(issuer.key, issuer.kind + variant, fields)))
        self.pem = ssl.DER_cert_to_PEM_cert(self.der)


Case = tuple[str, list[Certificate], list[Certificate], str]


def authority(name: str, extensions: Sequence[bytes], issuer: Certificate | None = None, **more: Any) -> Certificate:
    return Certificate(name, extensions, issuer, key=ec.generate_private_key(ec.SECP256R1()), **more)


def cases() -> Iterator[Case]:
    """Yields the name, the certificates that the server sends, the CA bundle, and the URL's host."""
    ca, local = authority("ca", [is_ca()]), san("localhost", "127.0.0.1")
    rsa_ca = Certificate("rsa", [is_ca()], kind="RSA", key=rsa.generate_private_key(65537, 2048))
    not_ca, unknown = extension(19, x509.BasicConstraints(False, None), True), extension(99, b"\5\0", True)
    server, client = "1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2"
    explicit_policy = extension(36, x509.PolicyConstraints(0, None), True)

    def leaf(
        case: str,
        extensions: Sequence[bytes] = (local,),
        issuer: Certificate | None = ca,
        name: str = "hook",
        host: str = "localhost",
        bundle: list[Certificate] | None = None,
        **more: Any,
    ) -> Case:
        return case, [Certificate(name, extensions, issuer, **more)], bundle or [issuer or ca], host

    def below(
        case: str, extensions: Sequence[bytes], root: Certificate = ca, own: Sequence[bytes] = (local,), **more: Any
    ) -> Case:
        middle = authority("intermediate", extensions, root, **more)
        return case, [Certificate("hook", own, middle), middle], [root], "localhost"

    def pinned(case: str, name: str, extensions: Sequence[bytes], host: str = "localhost", **more: Any) -> Case:
        own = Certificate(name, extensions, **more)
        return case, [own], [own], host

    yield leaf("control")
    yield leaf("address", host="127.0.0.1")
    for kind in KEYS:
        yield pinned(f"cert-manager-{kind}", "", [key_usage(0xA0), not_ca, san("localhost", critical=True)], kind=kind)
    yield pinned("no-subject-address", "", [local], "127.0.0.1")
    yield pinned("no-subject-wrong-name", "", [san("other")])
    yield pinned("no-subject-expired", "", [local], years=(2020, 2021))
    yield pinned("no-subject-no-signature-usage", "", [key_usage(0x30), local], kind="RSA")
    yield leaf("no-subject-untrusted", issuer=None, name="", bundle=[ca])
    yield leaf("no-subject-other-in-bundle", issuer=None, name="", bundle=[authority("", [not_ca, local])])
    yield leaf("no-subject-plain-san", name="")
    yield leaf("ca-without-subject", issuer=authority("", [is_ca()]))
    yield leaf("ca-without-subject-forged", issuer=authority("", [is_ca()]), bundle=[authority("", [is_ca()])])
    yield pinned("self-signed", "hook", [not_ca, local])
    yield pinned("self-signed-sha1", "hook", [local], variant="-SHA1")
    yield pinned("leaf-as-bundle", "hook", [local], issuer=ca)
    yield pinned("leaf-as-bundle-for-clients", "hook", [local, extended_usage(client)], issuer=ca)
    yield leaf("unknown-ca", bundle=[rsa_ca])
    yield leaf("forged-ec", bundle=[authority("ca", [is_ca()])])
    yield leaf("forged-rsa", issuer=Certificate("rsa", [is_ca()], kind="RSA"), bundle=[rsa_ca])
    yield leaf("second-ca-of-same-name", bundle=[authority("ca", [is_ca()]), ca])
    yield leaf("usage-without-signature", [key_usage(0x30), local], kind="RSA")
    yield leaf("extended-usage-server", [extended_usage(client, server), local])
    yield leaf("extended-usage-any", [extended_usage("2.5.29.37.0"), local])
    yield leaf("extended-usage-client", [extended_usage(client), local])
    yield leaf("extended-usage-of-ca", issuer=authority("ca", [is_ca(), extended_usage(client)]))
    yield leaf("expired", years=(2020, 2021))
    yield leaf("not-yet-valid", years=(2119, 2120))
    yield leaf("expired-ca", issuer=authority("ca", [is_ca()], years=(2020, 2021)))
    yield leaf("renewed-ca", bundle=[Certificate("ca", [is_ca()], key=ca.key, years=(2020, 2021)), ca])
    yield leaf("ca-flag-false", issuer=authority("ca", [not_ca]))
    yield leaf("ca-flag-missing", issuer=authority("ca", [local]))
    yield leaf("ca-version-1", issuer=authority("ca", []))
    yield leaf("ca-without-cert-sign", issuer=authority("ca", [is_ca(), key_usage(0x80)]))
    yield leaf("intermediate-missing", issuer=authority("intermediate", [is_ca()], ca), bundle=[ca])
    yield leaf("intermediate-as-bundle", issuer=authority("intermediate", [is_ca()], ca))
    yield below("intermediate", [is_ca(0)], authority("ca", [is_ca(1)]))
    yield below("intermediate-expired", [is_ca()], years=(2020, 2021))
    yield below("intermediate-not-ca", [not_ca])
    yield below("intermediate-version-1", [])
    yield below("intermediate-sha1", [is_ca()], variant="-SHA1")
    yield below("path-too-long", [is_ca()], authority("ca", [is_ca(0)]))
    yield below("policy-present", [is_ca(), policy(1), explicit_policy], own=[local, policy(1)])
    yield below("policy-different", [is_ca(), policy(1), explicit_policy], own=[local, policy(2)])
    yield "own-root-sent", [Certificate("hook", [local], ca), ca], [rsa_ca], "localhost"
    yield leaf("critical-extension", [local, unknown])
    yield leaf("critical-extension-of-ca", issuer=authority("ca", [is_ca(), unknown]))
    yield leaf("negative-serial", serial=b"\x80")
    yield leaf("negative-serial-of-ca", issuer=authority("ca", [is_ca()], serial=b"\x80"))
    for variant in ("-SHA1", "-PSS"):
        yield leaf("rsa" + variant, issuer=rsa_ca, variant=variant)
    yield leaf("ed25519-ca", issuer=Certificate("ca", [is_ca()], kind="Ed25519"))
    yield leaf("common-name-only", [not_ca], name="localhost")
    yield leaf("common-name-ignored", [san("a", "b")], name="localhost")
    yield leaf("upper-case", [san("LocalHost")])
    yield leaf("bare-wildcard", [san("*", "*.localhost")])
    yield leaf("no-addresses", [san("localhost")], host="127.0.0.1")
    yield leaf("other-address", [san("127.0.0.2")], host="127.0.0.1")
    directory = x509.DirectoryName(x509.Name.from_rfc4514_string("CN=hook"))
    for case, limits, more_names in [
        ("permitted", constraints(["localhost", "127.0.0.0/8"]), ["a.localhost"]),
        ("suffix", constraints(["host"]), []),
        ("subdomains", constraints([".localhost"]), []),
        ("second-name", constraints(["localhost"]), ["example.com"]),
        ("excluded", constraints([], ["LOCALHOST"]), []),
        ("excluded-wildcard", constraints([], ["a.example.com"]), ["*.example.com"]),
        ("address", constraints(["10.0.0.0/8"]), []),
        ("address-excluded", constraints([], ["127.0.0.0/24"]), []),
        ("email", constraints(["a@example.com"]), ["b@example.com"]),
        ("uri", constraints([x509.UniformResourceIdentifier("example.com")]), ["spiffe://example.org/a"]),
        ("directory", constraints([directory]), []),
    ]:
        yield leaf("names-" + case, [san("localhost", "127.0.0.1", *more_names)], authority("ca", [is_ca(), limits]))
    yield below("names-of-intermediate", [is_ca(), constraints(["example.com"])])


class Allow(http.server.BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        review["response"] = {"uid": review.pop("request")["uid"], "allowed": True}
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(review).encode())

    def log_message(self, *_: object) -> None:
        pass


def private_bytes(key: Any, encoding: serialization.Encoding) -> bytes:
    return bytes(key.private_bytes(encoding, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()))


def serve(chain: list[Certificate], row: dict[str, Any]) -> int:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.set_ciphers("DEFAULT:@SECLEVEL=0")
    with tempfile.NamedTemporaryFile() as file:
        file.write("".join(c.pem for c in chain).encode() + private_bytes(chain[0].key, serialization.Encoding.PEM))
        file.flush()
        context.load_cert_chain(file.name)
    context.sni_callback = lambda _socket, name, _context: row.update(sni=name or "")
    server = http.server.HTTPServer(("127.0.0.1", 0), Allow)
    server.socket = context.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.server_address[1]


def create(document: dict[str, Any], *flags: str) -> str:
    """Returns the error; an empty string for none."""
    command = [os.environ.get("KUBECTL", "kubectl"), "create", "--raw", *flags, "-f", "-"]
    return subprocess.run(
        command, input=json.dumps(document), capture_output=True, text=True, check=False
    ).stderr.strip()


def encode(data: bytes) -> str:
    return base64.b64encode(data).decode()


def main() -> None:
    rows, webhooks = [], []
    for name, chain, bundle, host in cases():
        row: dict[str, Any] = {"name": name.lower(), "error": "", "host": host, "sni": "", "key": chain[0].kind}
        row.update(chain=[encode(c.der) for c in chain], bundle=[encode(c.der) for c in bundle])
        rows.append(row)
        ca_bundle = encode("".join(c.pem for c in bundle).encode())
        webhooks.append(
            {
                "name": row["name"] + ".example.com",
                "admissionReviewVersions": ["v1"],
                "sideEffects": "None",
                "objectSelector": {"matchLabels": {"case": row["name"]}},
                "rules": [
                    {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps"]}
                ],
                "clientConfig": {"url": f"https://{host}:{serve(chain, row)}/", "caBundle": ca_bundle},
            }
        )
    group = "admissionregistration.k8s.io/v1"
    configuration = {"apiVersion": group, "kind": "ValidatingWebhookConfiguration", "webhooks": webhooks}
    error = create(
        {**configuration, "metadata": {"name": "certificates"}}, f"/apis/{group}/validatingwebhookconfigurations"
    )
    assert not error, error
    time.sleep(3)
    for row in rows:
        config_map = {
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "metadata": {"name": "x", "labels": {"case": row["name"]}},
        }
        error = create(config_map, "/api/v1/namespaces/default/configmaps?dryRun=All")
        error = re.sub(r'^.*(timeout=\d+s": |could not get REST client: )', "", error)
        row["error"] = re.sub(r"current time \S+", "current time NOW", error)
    keys = {kind: encode(private_bytes(key, DER)) for kind, key in KEYS.items()}
    table = json.dumps({"keys": keys, "cases": rows}, indent=1) + "\n"
    pathlib.Path(__file__).with_name("certificates.json").write_text(table)


main()
