#!/usr/bin/env python3
"""The program of local-programs.sh. It serves a directory, over HTTP and as an aggregated API."""

import argparse
import functools
import os
import ssl
import threading
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer

parser = argparse.ArgumentParser()
parser.add_argument("--port", type=int, default=8080)
parser.add_argument("--root", default="/site")
flags = parser.parse_args()
print(f"color={os.environ.get('COLOR')} preload={os.environ.get('LD_PRELOAD')}", flush=True)

handler = functools.partial(SimpleHTTPRequestHandler, directory=flags.root)
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain(f"{os.environ['BINNACLE_TLS_DIR']}/tls.crt", f"{os.environ['BINNACLE_TLS_DIR']}/tls.key")
secure = ThreadingHTTPServer(("127.0.0.1", 8443), handler)
secure.socket = tls.wrap_socket(secure.socket, server_side=True)
threading.Thread(target=secure.serve_forever, daemon=True).start()
ThreadingHTTPServer(("127.0.0.1", flags.port), handler).serve_forever()
