package io.binnacle.cli.envtest;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Replaces standard error in the process `etcd`. It passes all output, which is the log of the API
/// servers, to the connected processes `kube-apiserver`; without any, it writes to `etcd`'s own
/// standard error. Thread-safe.
final class ServerOutput extends OutputStream {
  private final OutputStream standardError;
  private final List<ServerConnection> connections = new CopyOnWriteArrayList<>();

  ServerOutput(OutputStream standardError) {
    this.standardError = standardError;
  }

  void add(ServerConnection connection) {
    connections.add(connection);
  }

  void remove(ServerConnection connection) {
    connections.remove(connection);
  }

  @Override
  public void write(int octet) throws IOException {
    write(new byte[] {(byte) octet}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    boolean sent = false;
    for (ServerConnection connection : connections) {
      sent |= connection.log(bytes, offset, length);
    }
    if (!sent) {
      standardError.write(bytes, offset, length);
      standardError.flush();
    }
  }
}
