"""Runs pytest on small projects, whose `binnacle` is a script that reuses the running host."""

import os
import re
import shlex
import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from kubernetes import client, config

from pytest_binnacle import BinnacleError, ControlPlane, Host, default_cluster

pytest_plugins = ["pytester"]

PASSING = "def test_passes(control_plane): control_plane.now()"


@pytest.fixture
def launches(pytester: pytest.Pytester, binnacle_host: Host, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The file in which the script records when it starts and stops."""
    log = pytester.makefile(".log", launches="")
    script = pytester.makefile(
        "",
        binnacle=f"""
        #!/bin/sh
        echo started >> '{log}'
        echo a warning of the JVM
        shift 2
        BINNACLE_CONTROL_URL={binnacle_host.url} BINNACLE_CONTROL_TOKEN={binnacle_host.token} "$@"
        echo stopped >> '{log}'
        """,
    )
    script.chmod(0o700)
    monkeypatch.setenv("BINNACLE", str(script))
    monkeypatch.delenv("BINNACLE_CONTROL_URL", raising=False)
    return log


@pytest.fixture
def closed_port() -> Iterator[str]:
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        yield f"127.0.0.1:{reserved.getsockname()[1]}"


def test_workers_share_one_host_and_report_failures(pytester: pytest.Pytester, launches: Path) -> None:
    pytester.makepyfile("""
        def test_fails(control_plane):
            control_plane.apply({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "evidence"}})
            assert False

        def test_warns(control_plane):
            control_plane.allows_unmatched_rules = True
            control_plane.when("delete", "secrets").refuse(409)
    """)
    result = pytester.runpytest_subprocess("-n2", "--dist=each", "--tb=short")
    result.assert_outcomes(passed=2, failed=2)
    result.stdout.fnmatch_lines(["*Binnacle requests and events*", "*secrets*evidence*"])
    result.stdout.fnmatch_lines(["*UnmatchedFaultWarning: no request matched the fault rule*secrets*"])
    assert launches.read_text().split() == ["started", "stopped"]


@pytest.mark.parametrize(("mode", "errors"), [("warn", 0), ("fail", 1)])
def test_a_finding_of_the_analysis_fails_only_on_request(
    pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch, binnacle_host: Host, mode: str, errors: int
) -> None:
    monkeypatch.setenv("BINNACLE_CONTROL_URL", binnacle_host.url)
    monkeypatch.setenv("BINNACLE_CONTROL_TOKEN", binnacle_host.token)
    monkeypatch.setenv("BINNACLE_ANALYZE", mode)
    pytester.makepyfile(f"""
        {PASSING}

        def test_lists_as_an_informer(control_plane):
            from kubernetes import client, config

            client.CoreV1Api(config.new_client_from_config()).list_namespaced_endpoints("default", resource_version="0")
    """)
    result = pytester.runpytest()
    result.assert_outcomes(passed=2, errors=errors)
    result.stdout.fnmatch_lines(["*deprecated API: v1 Endpoints*"])


def test_keeps_the_cluster_of_a_failed_test_on_request(
    pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch, binnacle_host: Host
) -> None:
    monkeypatch.setenv("BINNACLE_CONTROL_URL", binnacle_host.url)
    monkeypatch.setenv("BINNACLE_CONTROL_TOKEN", binnacle_host.token)
    monkeypatch.delenv("BINNACLE_KEEP_FAILED", raising=False)
    temporary = pytester.mkdir("it's temporary")
    monkeypatch.setattr("tempfile.tempdir", str(temporary))
    service = "{apiVersion: v1, kind: Service, metadata: {name: evidence}, spec: {clusterIP: None}}"
    pytester.makepyfile(f"""
        {PASSING}

        def test_fails(control_plane):
            control_plane.apply({service!r})
            assert False
    """)
    pytester.runpytest().assert_outcomes(passed=1, failed=1)
    assert list(temporary.glob("binnacle-*")) == []

    monkeypatch.setenv("BINNACLE_KEEP_FAILED", "true")
    lines = pytester.runpytest().outlines
    assert len(list(temporary.glob("binnacle-*"))) == 1
    dev, kubectl, ui = (shlex.split(line) for line in lines if re.match("  .* --(manifests|kubeconfig) ", line))
    with ExitStack() as stack:

        def first_line(command: list[str]) -> str:
            process = stack.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE, text=True))
            stack.callback(process.terminate)
            assert process.stdout
            return process.stdout.readline()

        assert "https://127.0.0.1:" in first_line(dev)
        assert "service/evidence" in subprocess.check_output(kubectl, text=True)
        assert first_line(ui).startswith("http://127.0.0.1:")


def test_the_host_stops_when_pytest_is_killed(pytester: pytest.Pytester, launches: Path) -> None:
    pytester.makepyfile("import os\ndef test_dies(binnacle_host): os.kill(os.getpid(), 9)")
    assert pytester.runpytest_subprocess().ret == -9
    deadline = time.monotonic() + 60
    while launches.read_text().split() != ["started", "stopped"]:
        assert time.monotonic() < deadline, "the host is still running"
        time.sleep(0.02)


def test_no_host_starts_unless_a_test_needs_it(pytester: pytest.Pytester, launches: Path) -> None:
    pytester.makepyfile("def test_plain(): assert 1 + 1 == 2")
    pytester.runpytest().assert_outcomes(passed=1)
    assert launches.read_text() == ""


@pytest.mark.parametrize("versions", ["all", "1.35,1.36"])
def test_several_versions_need_with_cluster(
    pytester: pytest.Pytester, launches: Path, monkeypatch: pytest.MonkeyPatch, versions: str
) -> None:
    monkeypatch.setenv("BINNACLE_KUBERNETES_VERSION", versions)
    pytester.makepyfile(PASSING)
    result = pytester.runpytest()
    result.assert_outcomes(errors=1)
    result.stdout.fnmatch_lines(["*binnacle with-cluster -- pytest*"])
    assert launches.read_text() == ""


def test_uses_the_host_of_the_environment_without_a_proxy(
    pytester: pytest.Pytester, launches: Path, binnacle_host: Host, closed_port: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("BINNACLE_CONTROL_URL", binnacle_host.url)
    monkeypatch.setenv("BINNACLE_CONTROL_TOKEN", binnacle_host.token)
    monkeypatch.setenv("http_proxy", f"http://{closed_port}")
    monkeypatch.setenv("no_proxy", "example.com")
    pytester.makepyfile(PASSING)
    pytester.runpytest().assert_outcomes(passed=1)
    assert launches.read_text() == ""


def test_says_why_there_is_no_host(pytester: pytest.Pytester, launches: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    pytester.makepyfile(PASSING)
    pytester.makefile("", binnacle="#!/bin/sh\necho no heap\necho no Java >&2\nexit 3")
    pytester.runpytest().stdout.fnmatch_lines(["*did not start (exit code 3):", "no heap", "no Java"])
    monkeypatch.delenv("BINNACLE")
    monkeypatch.setenv("PATH", str(pytester.mkdir("empty")))
    pytester.runpytest().stdout.fnmatch_lines(["*binnacle is not on the PATH. Install it*"])


def test_the_host_can_print_more_than_a_pipe_holds(pytester: pytest.Pytester, launches: Path) -> None:
    pytester.makefile(
        "",
        binnacle=f"""
        #!/bin/sh
        shift 2
        BINNACLE_CONTROL_URL=http://unused.invalid BINNACLE_CONTROL_TOKEN=unused "$@" < /dev/null
        head -c 2000000 /dev/zero
        echo printed > '{launches}'
        read -r _
        """,
    )
    pytester.makepyfile(f"""
        import pathlib, time

        def test_waits(binnacle_host):
            deadline = time.monotonic() + 60
            while not pathlib.Path({str(launches)!r}).read_text():
                assert time.monotonic() < deadline, "the host is blocked"
                time.sleep(0.02)
    """)
    pytester.runpytest().assert_outcomes(passed=1)


def test_a_request_fails_if_the_host_does_not_respond(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("pytest_binnacle.host._RESPONSE_SECONDS", 0.02)
    with socket.create_server(("127.0.0.1", 0)) as silent, pytest.raises(BinnacleError, match="within 0.05 seconds"):
        Host(f"http://127.0.0.1:{silent.getsockname()[1]}", "unused").request("GET", "", extra_seconds=0.03)


def test_a_traceback_does_not_show_the_token(binnacle_host: Host, closed_port: str) -> None:
    for host in (binnacle_host, Host(f"http://{closed_port}", binnacle_host.token)):
        with pytest.raises(BinnacleError) as failure:
            host.request("GET", "/missing")
        assert host.token not in str(failure.getrepr(showlocals=True, funcargs=True, truncate_locals=False))


def test_a_marker_replaces_the_flags_and_adds_manifests(pytester: pytest.Pytester, launches: Path) -> None:
    pytester.makeini("[pytest]\nbinnacle_manifests = all.yaml\nbinnacle_flags = --kubernetes-version=1.35")
    for name in ("all", "one"):
        pytester.makefile(".yaml", **{name: f"apiVersion: v1\nkind: Secret\nmetadata: {{name: {name}}}"})
    pytester.makepyfile("""
        import pytest
        from kubernetes import client

        def take_secrets():
            names = [secret.metadata.name for secret in client.CoreV1Api().list_namespaced_secret("default").items]
            client.CoreV1Api().delete_collection_namespaced_secret("default")
            return names

        @pytest.mark.binnacle(manifests=["one.yaml"], flags=["--kubernetes-version=1.36"])
        def test_marked(control_plane):
            assert (take_secrets(), control_plane.kubernetes_version) == (["all", "one"], "1.36")

        @pytest.mark.parametrize("run", [1, 2])
        def test_unmarked(control_plane, run):
            assert (take_secrets(), control_plane.kubernetes_version) == (["all"], "1.35")
            changes = control_plane.history("/api/v1/namespaces/default/secrets/all")
            assert [change.verb for change in changes] == ["create", "delete"]

        @pytest.mark.binnacle(manifests="one.yaml")
        def test_wrong(control_plane): ...
    """)
    result = pytester.runpytest()
    result.assert_outcomes(passed=3, errors=1)
    result.stdout.fnmatch_lines(["*takes only the lists*"])


def test_replaces_the_default_cluster_during_the_test(
    request: pytest.FixtureRequest, closed_port: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(client.Configuration, "_default", client.Configuration(host=f"https://{closed_port}"))
    monkeypatch.setenv("KUBERNETES_SERVICE_HOST", "127.0.0.1")
    monkeypatch.setenv("https_proxy", f"http://{closed_port}")
    monkeypatch.setenv("no_proxy", "example.com")
    plane: ControlPlane = request.getfixturevalue("control_plane")
    assert client.ApiClient().configuration.host == plane.server
    assert config.new_client_from_config().configuration.host == plane.server
    assert client.CoreV1Api().read_namespace("default").metadata.name == "default"
    assert "KUBERNETES_SERVICE_HOST" not in os.environ
    assert subprocess.check_output(["sh", "-c", 'cat "$KUBECONFIG"'], text=True) == plane.kubeconfig


def test_configures_a_client_that_the_test_imports(pytester: pytest.Pytester, launches: Path) -> None:
    pytester.makepyfile("""
        def test_imports(control_plane):
            from kubernetes import client
            assert client.ApiClient().configuration.host == control_plane.server
    """)
    pytester.runpytest_subprocess().assert_outcomes(passed=1)


def test_restores_the_default_cluster(control_plane: ControlPlane) -> None:
    with pytest.MonkeyPatch.context() as patch:
        default_cluster.make_default(control_plane.fork().kubeconfig_path, patch)
        assert client.ApiClient().configuration.host != control_plane.server
    assert client.ApiClient().configuration.host == control_plane.server
    assert config.new_client_from_config().configuration.host == control_plane.server


def test_fails_if_kopf_would_use_the_service_account(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    token = tmp_path / "token"
    token.touch()
    monkeypatch.setattr(default_cluster, "SERVICE_ACCOUNT_TOKEN", token)
    monkeypatch.setitem(sys.modules, "kubernetes.config.kube_config", None)
    with pytest.raises(pytest.fail.Exception, match="service account of this Pod"):
        default_cluster.make_default(tmp_path / "kubeconfig", monkeypatch)
