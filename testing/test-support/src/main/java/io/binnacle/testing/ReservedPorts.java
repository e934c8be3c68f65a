package io.binnacle.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Ports for servers that must be told theirs. A port that is merely free may be given to another
/// process before the server listens, or while it restarts. Thread-safe.
public final class ReservedPorts {
  /// Bound until the JVM ends, without listening.
  private static final Queue<Socket> HOLDERS = new ConcurrentLinkedQueue<>();

  private ReservedPorts() {}

  /// Returns a port of the loopback address that refuses connections until a server listens there.
  /// Linux gives it to nobody who asks for any port. Other systems do not let a server share a port
  /// with its holder, so there it is merely free.
  public static int next() throws IOException {
    Socket holder = new Socket();
    holder.setReuseAddress(true);
    holder.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    int port = holder.getLocalPort();
    if (System.getProperty("os.name").equals("Linux")) {
      HOLDERS.add(holder);
    } else {
      holder.close();
    }
    return port;
  }
}
