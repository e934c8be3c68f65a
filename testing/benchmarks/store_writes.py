#!/usr/bin/env python3
"""Compares the CPU time of writes to a plugin's store with that of h2. Needs Linux.

Usage: store_writes.py JAR PLUGINS_DIR STORE
"""

import base64
import http.client
import json
import os
import re
import ssl
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path

CONFIG_MAPS = "/api/v1/namespaces/default/configmaps"
# The bytes of a ConfigMap, the clients, and the updates in one slice.
LOADS = [(1_000, 16, 1600), (1_000, 1, 800), (100_000, 16, 320), (100_000, 1, 160)]
SLICES = 4


class Server:
    """A server without controllers, which compacts often so that the slices include that work."""

    def __init__(self, jar: str, plugins: str, store: str, cleanup: ExitStack) -> None:
        home = Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
        config = home / "config.yaml"
        config.write_text(f"storage: {{{store}: {{compaction-interval: 2s}}}}")
        flags = [f"--store={store}", f"--plugins-dir={plugins}", f"--config={config}"]
        flags += [f"--data-dir={home}/data", "--secure-port=0", "--controllers=-*"]
        flags += ["--scheduler=false", "--nodes=0"]
        self.process = cleanup.enter_context(
            subprocess.Popen(
                ["java", "-Xmx1g", "-jar", jar, "dev", *flags],
                stdout=subprocess.PIPE,
                env=os.environ | {"BINNACLE_FAST_START": "false"},
            )
        )
        cleanup.callback(self.process.terminate)
        if not self.process.stdout or not self.process.stdout.readline():
            sys.exit(f"the server with the store {store} did not start")
        kubeconfig = (home / "data/admin.kubeconfig").read_text()
        values = dict(re.findall(r'([\w-]+)"?: "?([^\s",]+)', kubeconfig))
        self.address = values["server"].removeprefix("https://")
        self.tls = ssl.create_default_context(cadata=base64.b64decode(values["certificate-authority-data"]).decode())
        pem = [base64.b64decode(values[f"client-{part}-data"]) for part in ("certificate", "key")]
        (home / "client.pem").write_bytes(b"\n".join(pem))
        self.tls.load_cert_chain(home / "client.pem")

    def cpu_seconds(self) -> float:
        fields = Path(f"/proc/{self.process.pid}/stat").read_text().rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

    def write(self, size: int, count: int) -> None:
        """Creates a ConfigMap, and updates it until it has been written count times."""
        name = os.urandom(8).hex()
        with closing(http.client.HTTPSConnection(self.address, context=self.tls)) as connection:
            for i in range(count):
                body = {"metadata": {"name": name}, "data": {"a": os.urandom(size // 2).hex()}}
                method, path = ("PUT", f"{CONFIG_MAPS}/{name}") if i else ("POST", CONFIG_MAPS)
                headers = {"Content-Type": "application/json"}
                connection.request(method, path, json.dumps(body), headers)
                response = connection.getresponse()
                text = response.read()
                if response.status >= http.HTTPStatus.MULTIPLE_CHOICES:
                    raise RuntimeError(text)


def measure(servers: list[Server], size: int, clients: int, writes: int) -> list[float]:
    """Returns each server's CPU time for one write, in microseconds."""
    before = [server.cpu_seconds() for server in servers]
    with ThreadPoolExecutor(clients) as threads:
        for server in servers * SLICES:
            list(threads.map(server.write, [size] * clients, [writes // clients] * clients))
    time.sleep(8)  # For the compaction, and for what a store writes in the background.
    return [
        (server.cpu_seconds() - start) * 1e6 / (writes * SLICES) for server, start in zip(servers, before, strict=True)
    ]


def main(jar: str, plugins: str, store: str) -> None:
    with ExitStack() as cleanup:
        servers = [Server(jar, plugins, name, cleanup) for name in ("h2", store)]
        measure(servers, 1_000, 16, 8000)  # For the JIT compiler.
        measure(servers, 100_000, 16, 320)
        for size, clients, writes in LOADS:
            h2, other = measure(servers, size, clients, writes)
            times = f"h2 {h2:.0f} µs, {store} {other:.0f} µs, ratio {other / h2:.2f}"
            print(f"{size} bytes, {clients} clients: {times}", flush=True)


if __name__ == "__main__":
    try:
        jar_file, plugins_directory, store_name = sys.argv[1:]
    except ValueError:
        sys.exit(__doc__)
    main(jar_file, plugins_directory, store_name)
