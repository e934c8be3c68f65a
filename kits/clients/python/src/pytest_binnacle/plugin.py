"""The fixtures, options and hooks that pytest loads."""

import os
from collections.abc import Generator, Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from pytest_binnacle.analysis import analyze_if_wanted
from pytest_binnacle.control_plane import ControlPlane, manifests_at
from pytest_binnacle.default_cluster import make_default
from pytest_binnacle.guard import guard
from pytest_binnacle.host import BinnacleError, Host, HostProvider

_PROVIDER = pytest.StashKey[HostProvider]()
_CONTROL_PLANE = pytest.StashKey[tuple[ControlPlane, pytest.TempPathFactory]]()
_GUARD = pytest.StashKey[ExitStack]()
_CHANNEL = "binnacle_channel"
_PARENTS_KEPT = 8
_REPORT_LINES = 100


@dataclass(frozen=True)
class _Settings:
    flags: tuple[str, ...]
    manifests: tuple[Path, ...]

    @staticmethod
    def of(test: pytest.Item) -> _Settings:
        """Returns the flags of the closest marker that has any, and the manifests of the options and all markers."""
        flags = test.config.getini("binnacle_flags")
        manifests = list(test.config.getini("binnacle_manifests"))
        for marker in reversed(list(test.iter_markers("binnacle"))):
            lists = {name for name, value in marker.kwargs.items() if isinstance(value, list | tuple)}
            if marker.args or marker.kwargs.keys() != lists & {"flags", "manifests"}:
                raise BinnacleError("the marker `binnacle` takes only the lists flags=[...] and manifests=[...]")
            flags = marker.kwargs.get("flags", flags)
            manifests += marker.kwargs.get("manifests", ())
        return _Settings(tuple(flags), tuple(test.config.rootpath / path for path in manifests))


class _Parents:
    """The control planes that tests fork, one for each of the most recently used settings."""

    def __init__(self, host: Host, directory: Path) -> None:
        self._host = host
        self._directory = directory
        self._parents: dict[_Settings, ControlPlane] = {}

    def fork(self, settings: _Settings) -> ControlPlane:
        parent = self._parents.pop(settings) if settings in self._parents else self._create(settings)
        self._parents[settings] = parent
        if len(self._parents) > _PARENTS_KEPT:
            self._parents.pop(next(iter(self._parents))).close()
        return parent.fork(history=True)

    def close(self) -> None:
        while self._parents:
            self._parents.popitem()[1].close()

    def _create(self, settings: _Settings) -> ControlPlane:
        body = {"flags": settings.flags, "manifests": manifests_at(settings.manifests)}
        parent = ControlPlane(self._host, self._host.request("POST", "", body), self._directory)
        try:
            # Every test then starts with what the controllers make of the manifests.
            parent.await_quiescence()
        except BinnacleError:
            parent.close()
            raise
        return parent


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addini("binnacle_guard", "Hide the real kubeconfig for the whole run", type="bool", default=None)
    parser.addini("binnacle_allow_unmatched_rules", "Only warn of unmatched fault rules", type="bool", default=False)
    parser.addini("binnacle_flags", "Flags of `binnacle dev` for each control plane", type="args")
    parser.addini(
        "binnacle_manifests", "Files, directories or kustomizations to load into each control plane", type="paths"
    )


@pytest.hookimpl(tryfirst=True)
def pytest_load_initial_conftests(early_config: pytest.Config) -> None:
    """Runs before any conftest.py can create a client."""
    _start_guard(early_config)


def _wants_guard(config: pytest.Config) -> bool:
    if isinstance(chosen := config.getini("binnacle_guard"), bool):
        return chosen
    # `binnacle with-cluster` has hidden the real cluster, and the tests may use its own.
    kubeconfig = os.environ.get("KUBECONFIG")
    is_wrapped = bool(kubeconfig and os.environ.get("BINNACLE_CONTROL_URL"))
    return not (is_wrapped and kubeconfig == os.environ.get("BINNACLE_KUBECONFIG"))


def _start_guard(config: pytest.Config) -> None:
    if _wants_guard(config) and _GUARD not in config.stash:
        stack = config.stash[_GUARD] = ExitStack()
        config.add_cleanup(stack.close)
        try:
            stack.enter_context(guard())
        except pytest.fail.Exception as unsafe:
            raise pytest.UsageError(f"{unsafe}; to run without the guard, set binnacle_guard = false") from None


def pytest_configure(config: pytest.Config) -> None:
    # A plugin that a conftest.py loads misses the earlier hook.
    _start_guard(config)
    config.addinivalue_line("markers", "binnacle(flags=[], manifests=[]): replace the flags and add manifests")
    provider = config.stash[_PROVIDER] = HostProvider()
    config.add_cleanup(provider.close)


@pytest.hookimpl(optionalhook=True)
def pytest_configure_node(node: Any) -> None:
    """Lets a local pytest-xdist worker request the host from the main process, so that all workers share one."""
    if not node.gateway.spec.popen:
        return
    channel = node.workerinput[_CHANNEL] = node.gateway.newchannel()

    def respond(_request: None) -> None:
        host = node.config.stash[_PROVIDER].get()
        channel.send((host.url, host.token) if isinstance(host, Host) else host)

    channel.setcallback(respond)


@pytest.fixture(scope="session")
def binnacle_host(pytestconfig: pytest.Config) -> Host:
    """The control API of the surrounding `binnacle with-cluster`, or of a host that runs until pytest exits."""
    if channel := getattr(pytestconfig, "workerinput", {}).get(_CHANNEL):
        channel.send(None)
        response = channel.receive()
        host = response if isinstance(response, str) else Host(*response)
    else:
        host = pytestconfig.stash[_PROVIDER].get()
    if isinstance(host, str):
        pytest.fail(host, pytrace=False)
    return host


@pytest.fixture(scope="session")
def _binnacle_parents(binnacle_host: Host, tmp_path_factory: pytest.TempPathFactory) -> Iterator[_Parents]:
    parents = _Parents(binnacle_host, tmp_path_factory.getbasetemp())
    yield parents
    parents.close()


@pytest.fixture
def control_plane(
    request: pytest.FixtureRequest, _binnacle_parents: _Parents, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[ControlPlane]:
    """The test's own Kubernetes control plane, to which KUBECONFIG points during the test."""
    try:
        plane = _binnacle_parents.fork(_Settings.of(request.node))
    except BinnacleError as error:
        raise pytest.fail.Exception(f"cannot create the control plane: {error}", pytrace=False) from None
    plane.allows_unmatched_rules = request.config.getini("binnacle_allow_unmatched_rules")
    # Not the fixture `monkeypatch`, which the test could undo.
    with plane, analyze_if_wanted(plane), pytest.MonkeyPatch.context() as patch:
        make_default(plane.kubeconfig_path, patch)
        request.node.stash[_CONTROL_PLANE] = (plane, tmp_path_factory)
        yield plane
        del request.node.stash[_CONTROL_PLANE]


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    report = yield
    if not report.passed and _CONTROL_PLANE in item.stash:
        # A test that has failed or was skipped may not have reached its requests.
        item.stash[_CONTROL_PLANE][0].allows_unmatched_rules = True
    if report.failed and _CONTROL_PLANE in item.stash:
        report.sections.append(("Binnacle requests and events", _failure_report(*item.stash[_CONTROL_PLANE])))
        if os.environ.get("BINNACLE_KEEP_FAILED") in ("1", "true"):
            report.sections.append(("Binnacle cluster", _keep(item.stash[_CONTROL_PLANE][0], item.name)))
    return report


def _keep(plane: ControlPlane, name: str) -> str:
    try:
        return plane.keep(name)
    except (BinnacleError, OSError) as error:
        return f"cannot keep the cluster: {error}"


def _failure_report(plane: ControlPlane, directories: pytest.TempPathFactory) -> str:
    try:
        text = plane.report()
        lines = text.splitlines()
        if len(lines) <= _REPORT_LINES:
            return text
        file = directories.mktemp("binnacle-report") / "report.txt"
        file.write_text(text, encoding="utf-8")
        return "\n".join([f"The last {_REPORT_LINES} lines of {file}:", *lines[-_REPORT_LINES:]])
    except (BinnacleError, OSError) as error:
        return f"cannot get the report: {error}"
