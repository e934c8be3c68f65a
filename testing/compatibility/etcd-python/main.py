"""Uses etcd's JSON gateway through etcd3gw, and prints a PASS line for each case.

Usage: main.py PORT PKI_DIRECTORY
"""

import sys

from etcd3gw.client import Etcd3Client


def expect_equal(actual: object, expected: object) -> None:
    if actual != expected:
        raise AssertionError(f"{actual!r}, expected {expected!r}")


def keys(client: Etcd3Client) -> None:
    expect_equal(client.create("/keys/a", "1"), True)
    expect_equal(client.create("/keys/a", "2"), False)
    expect_equal(client.replace("/keys/a", "1", "3"), True)
    client.put("/keys/b", "4")
    expect_equal([value for value, _ in client.get_prefix("/keys/", sort_order="descend")], [b"4", b"3"])
    expect_equal(client.delete_prefix("/keys/"), True)
    expect_equal(client.get("/keys/a"), [])


def leases(client: Etcd3Client) -> None:
    lease = client.lease(ttl=600)
    client.put("/leased", "1", lease=lease)
    expect_equal(lease.refresh(), 600)
    expect_equal(lease.keys(), [b"/leased"])
    lease.revoke()
    expect_equal(client.get("/leased"), [])


def locks(client: Etcd3Client) -> None:
    with client.lock("lock", ttl=600) as lock:
        expect_equal(lock.is_acquired(), True)
        expect_equal(client.lock("lock", ttl=600).acquire(), False)
    expect_equal(client.lock("lock", ttl=600).acquire(), True)


def watches(client: Etcd3Client) -> None:
    events, cancel = client.watch_prefix("/watched/")
    large = "v" * 100_000
    client.put("/watched/a", large)
    expect_equal(next(events)["kv"]["value"], large.encode())
    client.delete("/watched/a")
    expect_equal(next(events)["type"], "DELETE")
    cancel()


def members(client: Etcd3Client) -> None:
    expect_equal([member["ID"] for member in client.members()], [client.status()["leader"]])


def main(port: str, pki: str) -> None:
    client = Etcd3Client(
        host="127.0.0.1",
        port=int(port),
        protocol="https",
        ca_cert=f"{pki}/ca.crt",
        cert_cert=f"{pki}/client.crt",
        cert_key=f"{pki}/client.key",
    )
    client.session.trust_env = False
    for case in (keys, leases, locks, watches, members):
        case(client)
        print("PASS", case.__name__)


if __name__ == "__main__":
    main(*sys.argv[1:])
