"""A kopf operator that runs each Backup as a CronJob."""

from typing import Any

import kopf
from kubernetes import client


@kopf.on.login()
def login(**arguments: Any) -> kopf.ConnectionInfo | None:
    return kopf.login_via_client(**arguments)


@kopf.on.create("example.com", "v1", "backups", backoff=0.2)
def create_cron_job(name: str, namespace: str, spec: kopf.Spec, **_: Any) -> None:
    pod = {"restartPolicy": "Never", "containers": [{"name": "backup", "image": "example.com/backup:1"}]}
    cron_job = {
        "metadata": {"name": name},
        "spec": {"schedule": spec["schedule"], "jobTemplate": {"spec": {"template": {"spec": pod}}}},
    }
    kopf.adopt(cron_job)
    client.BatchV1Api().create_namespaced_cron_job(namespace, cron_job)
