//! Gives each test its own control plane. Run the tests with `binnacle with-cluster -- cargo test`.
//! Needs the crates `http`, `kube`, `serde_json` and `tokio`.

use kube::config::{KubeConfigOptions, Kubeconfig};
use kube::{Client, Config};
use serde_json::{Value, json};
use std::time::Duration;

pub type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

/// Raise this if a test waits longer for quiescence or for the clock.
const TIMEOUT: Duration = Duration::from_secs(120);

pub struct ControlPlane {
    /// The administrator's client.
    pub client: Client,
    id: String,
}

impl ControlPlane {
    /// Forks the cluster of `with-cluster`, with its `--manifests`.
    pub async fn fork() -> Result<Self> {
        let fork = call("POST", "default/forks", json!({})).await?;
        let kubeconfig = Kubeconfig::from_yaml(fork["kubeconfig"].as_str().ok_or("no kubeconfig")?)?;
        let mut config = Config::from_custom_kubeconfig(kubeconfig, &KubeConfigOptions::default()).await?;
        config.proxy_url = None;
        Ok(Self { client: config.try_into()?, id: fork["id"].as_str().ok_or("no id")?.into() })
    }

    /// Calls the control API for this control plane.
    pub async fn control(&self, method: &str, path: &str, body: Value) -> Result<Value> {
        call(method, &format!("{}/{path}", self.id), body).await
    }

    /// If a test fails before this call, its control plane runs until `with-cluster` exits.
    pub async fn delete(self) -> Result<()> {
        call("DELETE", &self.id, Value::Null).await.map(drop)
    }
}

async fn call(method: &str, path: &str, body: Value) -> Result<Value> {
    let variable = |name| std::env::var(name).map_err(|_| "run the tests with `binnacle with-cluster -- COMMAND`");
    // kube's client serves as an HTTP client. With this configuration, it uses no proxy, which would see the token.
    let mut config = Config::new(variable("BINNACLE_CONTROL_URL")?.parse()?);
    config.auth_info.token = Some(variable("BINNACLE_CONTROL_TOKEN")?.into());
    let request = http::Request::builder()
        .method(method)
        .uri(format!("/v1/control-planes/{path}"))
        .header("Content-Type", "application/json")
        .body(if body.is_null() { Vec::new() } else { serde_json::to_vec(&body)? })?;
    let client = Client::try_from(config)?;
    let text = tokio::time::timeout(TIMEOUT, client.request_text(request)).await??;
    Ok(if text.is_empty() { Value::Null } else { serde_json::from_str(&text)? })
}
