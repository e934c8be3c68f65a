package io.binnacle.embedded.process;

import io.binnacle.embedded.ControlPlaneProvider;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.MessageDigest;
import java.util.ServiceLoader;

/// The main class of the child process. It reads a secret from standard input, prints the port that
/// it listens on, and accepts connections that begin with the secret. It ends at the end of
/// standard input, that is, when the parent process has closed it or died.
public final class ControlPlaneProcess {
  /// The system property that is `true` in a JVM that runs only Binnacle, and no code of a test.
  public static final String DEDICATED_JVM = "io.binnacle.dedicatedJvm";

  static final int SECRET_LENGTH = 32;

  private final byte[] secret;
  private final ExportedObjects objects;

  private ControlPlaneProcess(byte[] secret, ControlPlaneProvider provider) {
    this.secret = secret;
    this.objects = new ExportedObjects(provider);
  }

  public static void main(String[] arguments) throws IOException {
    System.setProperty(DEDICATED_JVM, "true");
    PrintStream parent = System.out;
    // The parent process reads only the port from standard output, so further output would block
    // once the pipe is full.
    System.setOut(System.err);
    byte[] secret = System.in.readNBytes(SECRET_LENGTH);
    ControlPlaneProvider provider =
        ServiceLoader.load(ControlPlaneProvider.class).findFirst().orElseThrow();
    ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    ControlPlaneProcess process = new ControlPlaneProcess(secret, provider);
    startThread("calls", () -> process.accept(socket));
    parent.println(socket.getLocalPort());
    while (System.in.read() >= 0) {
      // Nothing else is ever written there.
    }
    // Control planes leave no files behind, so they need not be stopped first.
    Runtime.getRuntime().halt(0);
  }

  private void accept(ServerSocket socket) {
    while (true) {
      try {
        Socket connection = socket.accept();
        startThread("call", () -> answer(connection));
      } catch (IOException e) {
        System.err.println("binnacle: cannot accept a connection: " + e);
        // Exiting fails the calls of the parent process, which would otherwise wait.
        Runtime.getRuntime().halt(1);
      }
    }
  }

  private void answer(Socket connection) {
    try (connection) {
      connection.setTcpNoDelay(true);
      DataInputStream in = new DataInputStream(connection.getInputStream());
      byte[] given = new byte[SECRET_LENGTH];
      in.readFully(given);
      if (!MessageDigest.isEqual(given, secret)) {
        return;
      }
      Invocation invocation = (Invocation) new ObjectInputStream(in).readObject();
      try (ObjectOutputStream out =
          new ObjectOutputStream(new BufferedOutputStream(connection.getOutputStream()))) {
        objects.invoke(invocation, in, out);
      }
    } catch (IOException | ClassNotFoundException e) {
      // The parent process closed the connection, because it needs no more of the response.
    }
  }

  static void startThread(String name, Runnable action) {
    Thread thread = new Thread(action, name);
    thread.setDaemon(true);
    thread.start();
  }
}
