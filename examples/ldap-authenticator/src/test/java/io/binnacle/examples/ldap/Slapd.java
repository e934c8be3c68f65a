package io.binnacle.examples.ldap;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;

/// OpenLDAP with the entries of `demo/entries.ldif`, as a child process.
record Slapd(Process process, int ldapsPort, int startTlsPort) implements AutoCloseable {

  /// Returns when it listens.
  ///
  /// @param folder receives its data, `ca.crt` and `bind-password`
  static Slapd start(Path folder) throws IOException {
    int ldaps;
    int startTls;
    // slapd cannot tell which port it got for port 0.
    try (ServerSocket first = listen();
        ServerSocket second = listen()) {
      ldaps = first.getLocalPort();
      startTls = second.getLocalPort();
    }
    Process process =
        new ProcessBuilder("bash", "demo/directory", folder.toString(), "" + ldaps, "" + startTls)
            .redirectErrorStream(true)
            .start();
    StringBuilder printed = new StringBuilder();
    BufferedReader lines = process.inputReader();
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      if (line.endsWith("slapd starting")) {
        awaitListening(process, ldaps);
        awaitListening(process, startTls);
        return new Slapd(process, ldaps, startTls);
      }
      printed.append(line).append('\n');
    }
    throw new IOException("slapd did not start:\n" + printed);
  }

  /// slapd can print that it is starting before its ports accept connections.
  private static void awaitListening(Process process, int port) throws IOException {
    Instant deadline = Instant.now().plusSeconds(20);
    while (true) {
      try (Socket _ = new Socket("127.0.0.1", port)) {
        return;
      } catch (ConnectException e) {
        if (Instant.now().isAfter(deadline)) {
          process.destroyForcibly();
          throw e;
        }
        LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
      }
    }
  }

  static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
