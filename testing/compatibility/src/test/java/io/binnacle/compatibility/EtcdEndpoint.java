package io.binnacle.compatibility;

import java.nio.file.Path;

/// Where etcd's protocol is served on the loopback address, and with which certificates.
///
/// @param pki has `ca.crt`, and the certificate and the key of the server and of a client
record EtcdEndpoint(int port, Path pki) {
  String hostAndPort() {
    return "127.0.0.1:" + port;
  }

  String url() {
    return "https://" + hostAndPort();
  }

  String file(String name) {
    return pki.resolve(name).toString();
  }
}
