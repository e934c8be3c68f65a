"""Local programs and ServiceAccounts."""

from datetime import timedelta

import pytest
from kubernetes import client, config

from pytest_binnacle import BinnacleError, ControlPlane

POD = """
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers: [{name: web, image: web}]
"""


def test_a_program_stops_with_its_control_plane(control_plane: ControlPlane) -> None:
    with control_plane.fork() as fork:
        fork.apply(POD)
        program = fork.run("pod/web", ["sleep", "600"]).await_ready()
        assert "pod web is ready" in fork.report()
    assert program.await_exit() == 143


def test_a_program_that_cannot_start_shows_the_reason(control_plane: ControlPlane) -> None:
    with pytest.raises(BinnacleError, match="pod/web does not exist in namespace shop"):
        control_plane.run("pod/web", ["true"], "--namespace=shop").await_ready()


def test_a_service_account_kubeconfig_has_only_its_permissions(control_plane: ControlPlane) -> None:
    kubeconfig = control_plane.service_account_kubeconfig("default", "default")
    control_plane.advance(timedelta(days=2))
    with (
        config.new_client_from_config(str(kubeconfig)) as api,
        pytest.raises(client.ApiException, match=r"system:serviceaccount:default:default.* cannot list"),
    ):
        client.CoreV1Api(api).list_namespaced_secret("default")
