"""Uses a server with the client's defaults until it is killed, for LoadBalancingIT.

Prints "ADDED name" for each ConfigMap that an informer learns of, and "ANSWERED" or "FAILED" for a request each second.
The server is that of the kubeconfig file named by the first argument.
"""

import os
import sys
import time

from kubernetes import client, config
from kubernetes.informer import ADDED, SharedInformer


def tell(line: str) -> None:
    """One write for each line, since two threads print."""
    os.write(sys.stdout.fileno(), f"{line}\n".encode())


def connect() -> client.CoreV1Api:
    return client.CoreV1Api(config.new_client_from_config(sys.argv[1]))


def main() -> None:
    informer = SharedInformer(list_func=connect().list_namespaced_config_map, namespace="default")
    informer.add_event_handler(ADDED, lambda added: tell(f"ADDED {added.metadata.name}"))
    informer.start()
    core = connect()
    while True:
        try:
            core.read_namespace("default")
            tell("ANSWERED")
        except Exception as failure:
            print(failure, file=sys.stderr)
            tell("FAILED")
        time.sleep(1)


if __name__ == "__main__":
    main()
