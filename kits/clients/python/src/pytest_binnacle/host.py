"""The process that hosts the control planes: how to find it, start it and call its control API."""

import http.client
import json
import os
import re
import shutil
import signal
import subprocess
import tempfile
import threading
import time
from contextlib import suppress
from dataclasses import dataclass, field
from typing import IO, Any
from urllib.parse import urlsplit

_START_SECONDS = 120
_STOP_SECONDS = 30
_RESPONSE_SECONDS = 120
_READY = "binnacle-control-api"
# The host exits with this command, which reads from a pipe that closes even if pytest is killed.
_HOLDER = f'echo "{_READY} $BINNACLE_CONTROL_URL $BINNACLE_CONTROL_TOKEN"; read -r _; exit 0'


class BinnacleError(Exception):
    """The host cannot be started or reached, or has rejected a request."""


@dataclass(frozen=True)
class Host:
    """A client of the control API. Thread-safe."""

    url: str
    token: str = field(repr=False)

    def request(self, method: str, path: str, body: object = None, *, extra_seconds: float = 0) -> Any:
        """Sends a request to a path below `/v1/control-planes`, and returns the decoded response, if any.

        Fails if there is no response within two minutes and `extra_seconds`.
        """
        timeout = _RESPONSE_SECONDS + extra_seconds
        # Unlike urllib, http.client ignores proxy variables and redirects, so only the host sees the token.
        connection = http.client.HTTPConnection(urlsplit(self.url).netloc, timeout=timeout)
        try:
            connection.request(
                method,
                f"/v1/control-planes{path}",
                None if body is None else json.dumps(body),
                # Not in a variable, which `pytest --showlocals` would print.
                {"Authorization": f"Bearer {self.token}", "Content-Type": "application/json"},
            )
            response = connection.getresponse()
            content = response.read()
        except TimeoutError:
            raise BinnacleError(f"Binnacle at {self.url} did not respond within {timeout:g} seconds") from None
        except (OSError, http.client.HTTPException) as error:
            raise BinnacleError(f"cannot reach Binnacle at {self.url}: {error}. Is it still running?") from None
        finally:
            connection.close()
        try:
            decoded = json.loads(content) if content else None
            if response.status < 300:
                return decoded
            message = decoded["message"]  # type: ignore[index]
        except ValueError, LookupError, TypeError:
            message = f"unexpected response from {self.url}: {response.status} {content[:200]!r}"
        raise BinnacleError(message)


class HostProvider:
    """Returns the host of the environment, or starts one at the first call. Thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._result: Host | str | None = None
        self._process: subprocess.Popen[bytes] | None = None

    def get(self) -> Host | str:
        """Returns the host, or the reason why there is none."""
        with self._lock:
            if self._result is None:
                self._result = _from_environment() or self._start()
            return self._result

    def close(self) -> None:
        """Stops the host if this provider has started it."""
        if self._process is None:
            return
        try:
            # A line also works if a child that a test has forked keeps the pipe open.
            self._process.communicate(b"\n", _STOP_SECONDS)
        except subprocess.TimeoutExpired:
            _kill(self._process)
            self._process.wait()
        self._process = None

    def _start(self) -> Host | str:
        # The host would run its command once for each version, but the tests would see only the first.
        versions = os.environ.get("BINNACLE_KUBERNETES_VERSION", "")
        if "," in versions or versions.strip() == "all":
            return (
                f"BINNACLE_KUBERNETES_VERSION is {versions}. "
                "To test several versions, run `binnacle with-cluster -- pytest`."
            )
        configured = os.environ.get("BINNACLE")
        program = shutil.which(configured or "binnacle")
        if program is None and configured:
            return f"cannot start Binnacle: BINNACLE is {configured}, which is not an executable file"
        if program is None:
            return "cannot start Binnacle: binnacle is not on the PATH. Install it, or set BINNACLE to its path."
        # The JVM can log to standard output at any time, and would block on a pipe that nobody reads.
        with tempfile.TemporaryFile("a+b") as log:
            try:
                # In its own session, the host does not get Ctrl-C, after which fixtures still need it.
                process = self._process = subprocess.Popen(
                    [program, "with-cluster", "--", "sh", "-c", _HOLDER],
                    stdin=subprocess.PIPE,
                    stdout=log,
                    stderr=log,
                    start_new_session=True,
                )
            except OSError as error:
                return f"cannot start {program}: {error}"
            if host := _await_address(process, log):
                return host
            self.close()
            return f"`{program} with-cluster` did not start (exit code {process.returncode}):\n{_read(log)}"


def _from_environment() -> Host | str | None:
    url, token = os.environ.get("BINNACLE_CONTROL_URL"), os.environ.get("BINNACLE_CONTROL_TOKEN")
    if not url:
        return None
    if not url.startswith("http://") or not token:
        return "set BINNACLE_CONTROL_URL and BINNACLE_CONTROL_TOKEN as `binnacle with-cluster` does, or unset both"
    return Host(url, token)


def _await_address(process: subprocess.Popen[bytes], log: IO[bytes]) -> Host | None:
    deadline = time.monotonic() + _START_SECONDS
    while process.poll() is None:
        if ready := re.search(rf"{_READY} (http://\S+) (\S+)\n", _read(log)):
            return Host(ready[1], ready[2])
        if time.monotonic() > deadline:
            _kill(process)
            break
        time.sleep(0.01)
    return None


def _read(log: IO[bytes]) -> str:
    """Does not use the file's position, which the host moves."""
    return os.pread(log.fileno(), os.fstat(log.fileno()).st_size, 0).decode(errors="replace")


def _kill(process: subprocess.Popen[bytes]) -> None:
    """Also kills the JVM that the launcher may have started."""
    with suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)
