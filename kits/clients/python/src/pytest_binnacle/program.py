"""A local program in place of a container."""

import os
import subprocess
import time
from collections.abc import Sequence
from datetime import timedelta
from pathlib import Path

from pytest_binnacle.host import BinnacleError

_TIMEOUT = timedelta(minutes=5)
_STOP_SECONDS = 30
_REPORT_LINES = 200


class Program:
    """A program that `ControlPlane.run` has started. As a context manager, it stops at the end of the block."""

    def __init__(
        self, workload: str, flags: Sequence[str], command: Sequence[str | os.PathLike[str]], directory: Path
    ) -> None:
        self._workload = workload
        self._ready = directory / "ready"
        self._output = directory / "output"
        binnacle = os.environ.get("BINNACLE") or "binnacle"
        own_flags = [f"--ready-file={self._ready}", f"--owner-pid={os.getpid()}"]
        with self._output.open("wb") as output:
            try:
                self._process = subprocess.Popen(
                    [binnacle, "run", workload, *own_flags, *flags, "--", *command],
                    stdin=subprocess.DEVNULL,
                    stdout=output,
                    stderr=output,
                )
            except OSError as error:
                raise BinnacleError(f"cannot start Binnacle: {error}. Set BINNACLE to its path.") from None

    def await_ready(self, timeout: timedelta = _TIMEOUT) -> Program:
        """Waits until the pod is ready with this program, so that webhook calls reach it."""
        deadline = time.monotonic() + timeout.total_seconds()
        while not self._ready.exists() and self._process.poll() is None and time.monotonic() < deadline:
            time.sleep(0.02)
        if self._ready.exists():
            return self
        code = self._process.poll()
        problem = f"is not ready after {timeout}" if code is None else f"exited with {code} before it was ready"
        raise BinnacleError(f"the program {problem}{self.report()}")

    def await_exit(self, timeout: timedelta = _TIMEOUT) -> int:
        """Returns the program's exit code."""
        try:
            return self._process.wait(timeout.total_seconds())
        except subprocess.TimeoutExpired:
            raise BinnacleError(f"the program still runs after {timeout}{self.report()}") from None

    def output(self) -> str:
        """Returns what the program and `binnacle run` have printed so far."""
        return self._output.read_text(encoding="utf-8", errors="replace")

    def report(self) -> str:
        """Returns what a failed test shows: the end of the output."""
        last = "".join(self.output().splitlines(keepends=True)[-_REPORT_LINES:])
        return f"\nLast output for {self._workload}:\n{last}"

    def stop(self) -> None:
        """Sends SIGTERM, and waits up to 30 seconds for the program to exit. Can be called again."""
        self._process.terminate()
        try:
            self._process.wait(_STOP_SECONDS)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()

    def __enter__(self) -> Program:
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()
