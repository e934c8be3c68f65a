"""Runs pytest on small projects, with a control plane in ~/.kube/config that stands for the user's real cluster."""

import pytest

from pytest_binnacle import ControlPlane, Host

pytest_plugins = ["pytester"]

KR8S_TESTS = """
    @pytest.mark.parametrize("run", [1, 2])
    def test_with_the_fixture(control_plane, run):
        created = ConfigMap({"metadata": {"name": "leaked"}})
        created.create()
        assert created.api.auth.server == control_plane.server
        assert asyncio.run(kr8s.asyncio.api()).auth.server == control_plane.server
"""
IMPORTS = """
    import asyncio, subprocess, kr8s, kr8s.asyncio, pytest
    from kr8s.objects import ConfigMap
"""


@pytest.fixture
def real_cluster(
    control_plane: ControlPlane, pytester: pytest.Pytester, binnacle_host: Host, monkeypatch: pytest.MonkeyPatch
) -> ControlPlane:
    monkeypatch.setenv("BINNACLE_CONTROL_URL", binnacle_host.url)
    monkeypatch.setenv("BINNACLE_CONTROL_TOKEN", binnacle_host.token)
    monkeypatch.setenv("HOME", str(pytester.path))
    monkeypatch.delenv("KUBECONFIG")
    (pytester.mkdir(".kube") / "config").write_text(control_plane.kubeconfig)
    return control_plane


def test_kr8s_uses_the_cluster_of_the_current_test(pytester: pytest.Pytester, real_cluster: ControlPlane) -> None:
    pytester.makeini("[pytest]\nbinnacle_guard = false")
    pytester.makepyfile(f"""{IMPORTS}
    def test_before():
        list(kr8s.get("namespaces"))
    {KR8S_TESTS}
    def test_after():
        assert kr8s.api().auth.server == {real_cluster.server!r}
    """)
    pytester.runpytest_subprocess().assert_outcomes(passed=4)
    assert "/api/v1/namespaces" in real_cluster.report()
    assert real_cluster.history("/api/v1/namespaces/default/configmaps/leaked") == []


@pytest.mark.parametrize("workers", ["-n0", "-n1"])
def test_the_guard_hides_the_real_cluster(pytester: pytest.Pytester, real_cluster: ControlPlane, workers: str) -> None:
    pytester.makeconftest("""
        import pytest
        from kubernetes import client, config

        config.load_kube_config()
        EARLY = client.CoreV1Api()

        @pytest.fixture
        def early_client(): return EARLY
    """)
    pytester.makepyfile(f"""{IMPORTS}
    from kubernetes import client

    def test_an_early_client(control_plane, early_client):
        with pytest.raises(client.ApiException, match="binnacle_guard blocked"):
            early_client.create_namespace({{"metadata": {{"name": "leaked"}}}})
        client.CoreV1Api().list_namespace()
    {KR8S_TESTS}
    def test_without_the_fixture():
        with pytest.raises(client.ApiException, match="binnacle_guard blocked"):
            client.CoreV1Api().list_namespace()
        with pytest.raises(kr8s.ServerError, match="binnacle_guard blocked"):
            list(kr8s.get("namespaces"))
        assert "binnacle_guard blocked" in subprocess.getoutput("kubectl get --raw /api")
    """)
    pytester.runpytest_subprocess(workers).assert_outcomes(passed=4)
    assert "kubernetes-admin" not in real_cluster.report()


def test_the_cluster_of_with_cluster_is_not_hidden(
    pytester: pytest.Pytester, real_cluster: ControlPlane, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("KUBECONFIG", str(real_cluster.kubeconfig_path))
    pytester.makepyfile(f"""{IMPORTS}
    def test_without_the_fixture():
        assert kr8s.api().auth.server == {real_cluster.server!r}
    """)
    pytester.runpytest_subprocess().assert_outcomes(passed=1)


@pytest.mark.usefixtures("real_cluster")
@pytest.mark.parametrize(("allowed", "errors"), [("false", 1), ("true", 0)])
def test_an_unmatched_rule_fails_a_test_that_would_pass(pytester: pytest.Pytester, allowed: str, errors: int) -> None:
    pytester.makeini(f"[pytest]\nbinnacle_allow_unmatched_rules = {allowed}")
    pytester.makepyfile("""
        import pytest

        @pytest.mark.parametrize("end", [str, pytest.skip, pytest.fail])
        def test_misses(control_plane, end):
            control_plane.when("delete", "secrets").refuse(409)
            end("early")
    """)
    pytester.runpytest_subprocess().assert_outcomes(passed=1, skipped=1, failed=1, errors=errors)
