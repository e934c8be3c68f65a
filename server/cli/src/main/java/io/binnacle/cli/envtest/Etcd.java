package io.binnacle.cli.envtest;

import io.binnacle.cli.configuration.Setting;
import io.binnacle.cli.envtest.flags.EtcdFlags;
import io.binnacle.cli.jvm.CacheTraining;
import io.binnacle.cli.jvm.ServerPreload;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/// The main class of the program `etcd` in the folder for envtest. It keeps the objects in memory
/// and runs an API server for each process `kube-apiserver`.
///
/// The servers run in this process, so that a restarted one finds the objects of its predecessor,
/// and so that this JVM can load their classes before the test starts the first.
public final class Etcd {
  /// The exit status of Go's package `flag` after a wrong flag.
  private static final int USAGE_ERROR = 2;

  private Etcd() {}

  public static void main(String[] arguments) {
    PrintStream err = System.err;
    try {
      EtcdFlags flags = EtcdFlags.parse(List.of(arguments));
      ServerOutput output = new ServerOutput(err);
      System.setErr(new PrintStream(output, true, StandardCharsets.UTF_8));
      ParentProcessMonitor.start();
      Path jar = Path.of(System.getProperty("java.class.path")).toAbsolutePath();
      try (ApiServerListener socket = ApiServerListener.open(flags.dataDirectory());
          HealthPort port = HealthPort.open(flags.clientUrls(), socket.path())) {
        Runtime.getRuntime().addShutdownHook(new Thread(socket::close, "shutdown"));
        port.start();
        // A process `kube-apiserver` that connects meanwhile waits in the socket's queue.
        ServerPreload.start().await();
        CacheTraining.startIfNeeded(Clock.systemUTC(), Setting.EPHEMERAL.flag());
        socket.serve(output, jar.resolveSibling(""));
      }
    } catch (SpiException e) {
      err.println(e.getMessage());
      System.exit(USAGE_ERROR);
    } catch (IOException e) {
      err.println("etcd: " + e.getMessage());
      System.exit(1);
    }
  }
}
