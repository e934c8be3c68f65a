from collections.abc import AsyncIterator, Iterator
from contextlib import contextmanager
from pathlib import Path
from queue import Queue
from urllib.parse import urlsplit

import kopf
import pytest
from kopf.testing import KopfRunner

from pytest_binnacle import BinnacleError, ControlPlane

HERE = Path(__file__).parent
FREQUENT_BACKUP = """
apiVersion: example.com/v1
kind: Backup
metadata: {name: database}
spec: {schedule: "* * * * *"}
"""


@contextmanager
def serve(server: kopf.WebhookServer) -> Iterator[int]:
    """Runs the operator with its webhook, and yields the server's port once it listens."""
    urls: Queue[str] = Queue()

    async def listen(fn: kopf.WebhookFn) -> AsyncIterator[kopf.WebhookClientConfig]:
        async for config in server(fn):
            urls.put(str(config["url"]))
            yield config

    settings = kopf.OperatorSettings()
    settings.admission.server = listen
    sources = [str(HERE / "backup_operator.py"), str(HERE / "backup_webhook.py")]
    arguments = ["run", "--standalone", "--all-namespaces", *sources]
    with KopfRunner(arguments, registry=kopf.OperatorRegistry(), settings=settings):
        port = urlsplit(urls.get(timeout=60)).port
        assert port
        yield port


def test_the_webhook_rejects_frequent_backups(control_plane: ControlPlane) -> None:
    control_plane.load(HERE / "webhook.yaml")
    tls = control_plane.webhook_certificate()
    server = kopf.WebhookServer(addr="127.0.0.1", certfile=tls.certificate_file, pkeyfile=tls.key_file)
    with serve(server) as port:
        control_plane.redirect_webhooks(port)
        with pytest.raises(BinnacleError, match="too frequent"):
            control_plane.apply(FREQUENT_BACKUP)
