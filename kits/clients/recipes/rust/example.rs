mod control_plane;

use control_plane::{ControlPlane, Result};
use k8s_openapi::api::batch::v1::{CronJob, Job};
use k8s_openapi::api::core::v1::Secret;
use kube::Api;
use serde_json::{from_value, json};

#[tokio::test]
async fn a_write_succeeds_after_a_conflict() -> Result<()> {
    let plane = ControlPlane::fork().await?;
    let effect = json!({"type": "Refuse", "status": 409});
    let rule = json!({"verb": "create", "resource": "secrets", "times": 1, "effect": effect});
    plane.control("POST", "faults", rule).await?;

    let secrets = Api::<Secret>::default_namespaced(plane.client.clone());
    let secret = from_value(json!({"metadata": {"name": "password"}}))?;
    let first = secrets.create(&Default::default(), &secret).await;
    assert!(matches!(first, Err(kube::Error::Api(status)) if status.code == 409));
    secrets.create(&Default::default(), &secret).await?;
    plane.delete().await
}

#[tokio::test]
async fn a_cron_job_starts_a_job_after_an_hour() -> Result<()> {
    let plane = ControlPlane::fork().await?;
    let pod = json!({"restartPolicy": "Never", "containers": [{"name": "backup", "image": "example.com/backup:1"}]});
    let spec = json!({"schedule": "@every 1h", "jobTemplate": {"spec": {"template": {"spec": pod}}}});
    let cron_job = from_value(json!({"metadata": {"name": "backup"}, "spec": spec}))?;
    Api::<CronJob>::default_namespaced(plane.client.clone()).create(&Default::default(), &cron_job).await?;

    plane.control("POST", "clock/advance", json!({"seconds": 3660})).await?;
    let jobs = Api::<Job>::default_namespaced(plane.client.clone()).list(&Default::default()).await?;
    assert_eq!(jobs.items.len(), 1);
    plane.delete().await
}
