package io.binnacle.embeddedserver.envtest;

import io.binnacle.embeddedserver.envtest.flags.EtcdFlags;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// The program `etcd` in the folder for envtest. It keeps the objects in memory and runs an API
/// server for each process `kube-apiserver`.
///
/// The servers run in this process, so that a restarted one finds the objects of its predecessor,
/// and so that this JVM can load their classes before the test starts the first.
public final class EtcdProgram {
  private EtcdProgram() {}

  /// Serves until the process ends.
  ///
  /// @param onStarted runs when the client port is open
  public static void run(List<String> arguments, Runnable onStarted) {
    try {
      EtcdFlags flags = EtcdFlags.parse(arguments);
      ServerOutput.install();
      ParentProcessMonitor.start();
      Path jar = Path.of(System.getProperty("java.class.path")).toAbsolutePath();
      try (ApiServerListener socket = ApiServerListener.open(flags.dataDirectory());
          ClientPort port =
              ClientPort.open(
                  flags.clientUrls(), ClientPort.SOCKET_PATH, socket.path().toString())) {
        Runtime.getRuntime().addShutdownHook(new Thread(socket::close, "shutdown"));
        port.start();
        onStarted.run();
        socket.serve(jar.resolveSibling(""));
      }
    } catch (SpiException e) {
      System.exit(ProgramErrors.ofEtcdFlags(e));
    } catch (IOException e) {
      System.exit(ProgramErrors.ofEtcd(e));
    }
  }
}
