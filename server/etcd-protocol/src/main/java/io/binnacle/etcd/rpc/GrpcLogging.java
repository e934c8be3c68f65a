package io.binnacle.etcd.rpc;

import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings what gRPC logs into the server's log, in its format. Nearly all of it is about clients
/// that fail a handshake or go away, so only errors are above `debug`.
final class GrpcLogging extends Handler {
  private static final Logger LOG = LoggerFactory.getLogger(GrpcLogging.class);

  /// The JDK forgets the settings of a logger that nobody holds.
  private static final java.util.logging.Logger GRPC =
      java.util.logging.Logger.getLogger("io.grpc");

  private GrpcLogging() {}

  static synchronized void redirect() {
    if (GRPC.getUseParentHandlers()) {
      GRPC.setUseParentHandlers(false);
      GRPC.addHandler(new GrpcLogging());
    }
  }

  @Override
  public void publish(LogRecord record) {
    (record.getLevel().equals(Level.SEVERE) ? LOG.atError() : LOG.atDebug())
        .setCause(record.getThrown())
        .addKeyValue("reason", record.getMessage())
        .log("gRPC reports a problem with a connection to the etcd endpoint");
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
