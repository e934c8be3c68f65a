from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import kopf
import pytest
from kopf.testing import KopfRunner
from kubernetes import client, watch

from pytest_binnacle import ControlPlane

BACKUP = """
apiVersion: example.com/v1
kind: Backup
metadata: {name: database}
spec: {schedule: "@every 1h"}
"""


@pytest.fixture
def operator(control_plane: ControlPlane) -> Iterator[None]:
    source = Path(__file__).with_name("backup_operator.py")
    # Each run registers the handlers again, so it needs its own registry.
    with KopfRunner(["run", "--standalone", "--all-namespaces", str(source)], registry=kopf.OperatorRegistry()):
        yield


def await_cron_job() -> None:
    events = watch.Watch().stream(client.BatchV1Api().list_namespaced_cron_job, "default", timeout_seconds=60)
    assert next(events, None), "the operator created no CronJob"


def test_retries_after_a_conflict(control_plane: ControlPlane, operator: None) -> None:
    conflict = control_plane.when("create", "cronjobs.batch", times=1).refuse(409)
    control_plane.apply(BACKUP)
    await_cron_job()
    assert conflict.matched() == 1


def test_starts_a_job_after_an_hour(control_plane: ControlPlane, operator: None) -> None:
    control_plane.apply(BACKUP)
    await_cron_job()
    control_plane.advance(timedelta(minutes=61))
    assert len(client.BatchV1Api().list_namespaced_job("default").items) == 1


def test_the_cron_job_is_deleted_with_its_backup(control_plane: ControlPlane, operator: None) -> None:
    control_plane.apply(BACKUP)
    await_cron_job()
    client.CustomObjectsApi().delete_namespaced_custom_object("example.com", "v1", "default", "backups", "database")
    control_plane.await_quiescence()
    assert client.BatchV1Api().list_namespaced_cron_job("default").items == []


def test_a_backup_needs_a_schedule(control_plane: ControlPlane) -> None:
    backup = {"apiVersion": "example.com/v1", "kind": "Backup", "metadata": {"name": "database"}, "spec": {}}
    with pytest.raises(client.ApiException, match="spec.schedule: Required value"):
        client.CustomObjectsApi().create_namespaced_custom_object("example.com", "v1", "default", "backups", backup)
