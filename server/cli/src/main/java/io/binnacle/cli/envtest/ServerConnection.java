package io.binnacle.cli.envtest;

import io.binnacle.cli.embedded.EmbeddedSettings;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.options.ServerEnvironment;
import io.binnacle.spi.SpiException;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/// Runs an API server in the process `etcd` for one process `kube-apiserver`, over the connection
/// to that process. The server stops when `kube-apiserver` asks for it or has ended.
final class ServerConnection {
  private final SocketChannel channel;
  private final DataInputStream in;
  private final DataOutputStream out;
  private final Path jarFolder;
  private final Path data;
  private final AtomicBoolean broken = new AtomicBoolean();

  /// @param data an empty directory for the server's certificates
  ServerConnection(SocketChannel channel, Path jarFolder, Path data) {
    this.channel = channel;
    this.in = new DataInputStream(Channels.newInputStream(channel));
    this.out = new DataOutputStream(Channels.newOutputStream(channel));
    this.jarFolder = jarFolder;
    this.data = data;
  }

  /// Runs the server and returns when it has stopped.
  void run(SharedMemoryStore objects) throws IOException {
    try (channel) {
      int status = serve(ConnectionProtocol.readFlags(in), objects);
      synchronized (out) {
        out.writeByte(ConnectionProtocol.EXIT);
        out.writeInt(status);
        out.flush();
      }
    }
  }

  private int serve(List<String> flags, SharedMemoryStore objects) {
    try (EmbeddedSettings settings = EmbeddedSettings.of(flags, jarFolder, data)) {
      PluginRegistry plugins = settings.plugins().withStorage(objects);
      try (BinnacleServer server =
          BinnacleServer.begin(settings.options(), plugins, environment(settings))) {
        // Ends when the channel is closed. An interrupt would close it before the status is sent.
        Thread.ofVirtual().name("kube-apiserver").start(() -> awaitEnd(server));
        boolean _ = server.awaitReady();
        return server.awaitStop() ? 0 : 1;
      }
    } catch (SpiException e) {
      logError(String.valueOf(e.getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return 1;
  }

  /// Leaves out the namespace controller unless controllers were asked for: envtest has none, so
  /// its tests finalize namespaces themselves.
  private static ServerEnvironment environment(EmbeddedSettings settings) {
    ServerEnvironment usual = ServerEnvironment.ofProcess();
    return settings.options().controllers().enabled().isEmpty()
        ? usual.withoutNamespaceController()
        : usual;
  }

  /// Waits for [ConnectionProtocol#STOP] or the end of the process.
  private void awaitEnd(BinnacleServer server) {
    try {
      int _ = in.read();
    } catch (IOException gone) {
      broken.set(true);
    }
    server.close();
  }

  private void logError(String message) {
    byte[] line = ("kube-apiserver: " + message + "\n").getBytes(StandardCharsets.UTF_8);
    boolean _ = log(line, 0, line.length);
  }

  /// Sends log output to the process.
  ///
  /// @return false when the process has ended
  boolean log(byte[] bytes, int offset, int length) {
    if (broken.get()) {
      return false;
    }
    try {
      synchronized (out) {
        out.writeByte(ConnectionProtocol.LOG);
        out.writeInt(length);
        out.write(bytes, offset, length);
        out.flush();
      }
      return true;
    } catch (IOException gone) {
      broken.set(true);
      return false;
    }
  }
}
