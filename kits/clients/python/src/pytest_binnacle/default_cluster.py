"""Makes a control plane the default cluster of clients and subprocesses, in place of the user's real cluster."""

import os
import re
import sys
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path

import pytest

SERVICE_ACCOUNT_TOKEN = Path("/var/run/secrets/kubernetes.io/serviceaccount/token")

# The same variables as in `binnacle with-cluster`: those that clients prefer to a kubeconfig, and those that name one.
_OTHER_CLUSTER = re.compile(
    "KUBERNETES_(SERVICE_HOST|SERVICE_PORT|MASTER|AUTH_.*|CERTS_.*)|HELM_KUBE.*|K8S_AUTH_.*|BINNACLE_CONTEXT"
    "|KUBE_(CONFIG_PATHS|CTX|CTX_.*|HOST|USER|PASSWORD|TOKEN|INSECURE|PROXY_URL|TLS_SERVER_NAME|.*_DATA)"
)
_KUBECONFIG = ("KUBECONFIG", "KUBE_CONFIG_PATH", "K8S_AUTH_KUBECONFIG", "BINNACLE_KUBECONFIG")


def make_default(kubeconfig: Path, patch: pytest.MonkeyPatch) -> None:
    """Changes the environment and the imported clients until `patch` is undone."""
    _check_kopf()
    # A test may import the client later. Before KUBECONFIG changes, it reads the value to which `patch` returns.
    has_official_client = _import_client("kubernetes")
    _reset_kr8s(patch)
    for name in list(filter(_OTHER_CLUSTER.fullmatch, os.environ)):
        patch.delenv(name)
    for name in _KUBECONFIG:
        patch.setenv(name, str(kubeconfig))
    # kubectl would leave a directory in ~/.kube/cache for each port.
    patch.setenv("KUBECACHEDIR", str(kubeconfig.with_name("cache")))
    _bypass_proxies(patch)
    for package in ("kubernetes", "kubernetes.aio", "kubernetes_asyncio"):
        _reset_client(package, kubeconfig, patch)
    if has_official_client:
        sys.modules["kubernetes.config"].load_kube_config()


def _import_client(package: str) -> bool:
    """Returns whether the client is installed. A directory of manifests with its name does not count."""
    try:
        import_module(f"{package}.config.kube_config")
    except ImportError:
        return False
    return True


def _reset_kr8s(patch: pytest.MonkeyPatch) -> None:
    """kr8s reuses its first client for every call that specifies none, whatever KUBECONFIG is by then."""
    try:
        # A test may import it later, and its client must not outlive the test either.
        api = import_module("kr8s._api").Api
    except ImportError:
        return
    patch.setattr(api, "_instances", {}, raising=False)


def _check_kopf() -> None:
    """Without a client library, kopf prefers a Pod's service account whatever the environment says."""
    if (
        os.path.exists(SERVICE_ACCOUNT_TOKEN)
        and find_spec("kopf")
        and not any(map(_import_client, ("kubernetes", "kubernetes_asyncio")))
    ):
        pytest.fail(
            "kopf would ignore KUBECONFIG and use the service account of this Pod. "
            "Install the package `kubernetes`, through which kopf then logs in.",
            pytrace=False,
        )


def _bypass_proxies(patch: pytest.MonkeyPatch) -> None:
    """The official client sends even loopback requests to HTTPS_PROXY."""
    for name in ("no_proxy", "NO_PROXY"):
        hosts = os.environ.get(name) or os.environ.get(name.swapcase())
        if hosts != "*":
            patch.setenv(name, ",".join(filter(None, (hosts, "127.0.0.1", "localhost"))))


def _reset_client(package: str, kubeconfig: Path, patch: pytest.MonkeyPatch) -> None:
    """These clients read KUBECONFIG when they are imported, and keep the configuration that was loaded last."""
    if f"{package}.config.kube_config" not in sys.modules:
        return
    for module in (sys.modules[f"{package}.config"], sys.modules[f"{package}.config.kube_config"]):
        patch.setattr(module, "KUBE_CONFIG_DEFAULT_LOCATION", str(kubeconfig), raising=False)
    client = sys.modules[f"{package}.client"]
    for holder in (client.Configuration, client.ApiClient):
        patch.setattr(holder, "_default", None, raising=False)
