package io.binnacle.distribution.server;

import io.binnacle.cli.command.server.ServerStarter;
import io.binnacle.cli.commandline.CommandLineInterface;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.server.BinnacleServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// A process that runs `binnacle dev --store-only` for each connection to its port, until that
/// ends: hundreds of JVMs would take too long.
///
/// The client sends a line with the quota in bytes, 0 for the usual one, and the interval of
/// progress in milliseconds. The answer is a line with the store's host and port, and the folder of
/// its certificates.
public final class FreshStores {
  /// What the process prints when it listens.
  public static final String READY = "fresh stores are served";

  private FreshStores() {}

  /// What starts the process. The data lie in its working directory.
  public static List<String> command(int port, String store) throws URISyntaxException {
    return JarServer.command(FreshStores.class, Integer.toString(port), store);
  }

  public static void main(String[] arguments) throws IOException {
    int port = Integer.parseInt(arguments[0]);
    try (ServerSocket listener = new ServerSocket(port, 0, InetAddress.getLoopbackAddress())) {
      IO.println(READY);
      while (true) {
        Socket client = listener.accept();
        Thread.ofPlatform().start(() -> serve(client, arguments[1]));
      }
    }
  }

  private static void serve(Socket client, String store) {
    try (client) {
      BufferedReader requests =
          new BufferedReader(
              new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
      String[] wishes = Objects.requireNonNull(requests.readLine()).split(" ", -1);
      Path data = Files.createTempDirectory(Path.of("").toAbsolutePath(), "store");
      List<String> words = new ArrayList<>(List.of("dev", "--store-only", "--ephemeral"));
      words.addAll(List.of("--store=" + store, "--data-dir=" + data, "--log-level=warn"));
      words.addAll(List.of("--secure-port=0", "--etcd-port=0"));
      words.add("--etcd-progress-interval=" + wishes[1] + "ms");
      if (!wishes[0].equals("0")) {
        words.add("--etcd-quota=" + wishes[0]);
      }
      PrintStream unread = new PrintStream(OutputStream.nullOutputStream());
      new CommandLineInterface(
              new CommandEnvironment(unread, System.err, Map.of(), data),
              ServerStarter.of(
                  BinnacleServer::begin,
                  server -> Thread.ofPlatform().start(() -> lend(server, data, client))))
          .run(words.toArray(String[]::new));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void lend(BinnacleServer server, Path data, Socket client) {
    try (server) {
      URI address = Objects.requireNonNull(server.endpointAddresses().get("etcd"));
      String answer = address.getAuthority() + " " + data.resolve("pki/etcd") + "\n";
      client.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
      client.getInputStream().transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
