"""Hides the user's real cluster for a whole run."""

import json
import tempfile
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from pytest_binnacle.default_cluster import make_default

_STATUS = {
    "apiVersion": "v1",
    "kind": "Status",
    "status": "Failure",
    "reason": "Forbidden",
    "code": 403,
    "message": "binnacle_guard blocked this request, which could have reached a real cluster. "
    "Create the client in a test or a fixture that requests control_plane, or set binnacle_guard = false.",
}


class _Forbidden(BaseHTTPRequestHandler):
    def _reject(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        body = json.dumps(_STATUS).encode()
        self.send_response(403)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST = do_PUT = do_PATCH = do_DELETE = _reject

    def log_message(self, *_: object) -> None:
        """The client reports the error."""


@contextmanager
def guard() -> Iterator[None]:
    """Makes a loopback server that rejects every request the default cluster.

    A kubeconfig without a cluster would break modules that load it when they are imported, and some clients would
    fall back on a Pod's service account.
    """
    with (
        ThreadingHTTPServer(("127.0.0.1", 0), _Forbidden) as server,
        tempfile.TemporaryDirectory(prefix="binnacle-guard-") as directory,
        pytest.MonkeyPatch.context() as patch,
    ):
        kubeconfig = Path(directory, "kubeconfig").absolute()
        kubeconfig.write_text(_kubeconfig(f"http://127.0.0.1:{server.server_port}"), encoding="utf-8")
        make_default(kubeconfig, patch)
        threading.Thread(target=server.serve_forever, args=(0.05,), name="binnacle-guard", daemon=True).start()
        try:
            yield
        finally:
            server.shutdown()


def _kubeconfig(server: str) -> str:
    name = "binnacle-guard"
    return json.dumps(
        {
            "apiVersion": "v1",
            "kind": "Config",
            "current-context": name,
            "contexts": [{"name": name, "context": {"cluster": name, "user": name}}],
            "clusters": [{"name": name, "cluster": {"server": server}}],
            "users": [{"name": name, "user": {"token": name}}],
        }
    )
