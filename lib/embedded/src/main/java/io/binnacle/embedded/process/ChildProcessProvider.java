package io.binnacle.embedded.process;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.ControlPlaneProvider;
import io.binnacle.embedded.EmbeddedControlPlane;
import io.binnacle.embedded.HttpCall;
import io.binnacle.embedded.HttpReply;
import io.binnacle.embedded.Manifest;
import io.binnacle.embedded.process.Invocation.Request;
import io.binnacle.embedded.process.Outcome.Failed;
import io.binnacle.embedded.process.Outcome.Referred;
import io.binnacle.embedded.process.Outcome.Replied;
import io.binnacle.embedded.process.Outcome.Returned;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Starts control planes in a child process, which runs `binnacle.jar` on a newer Java. The child
/// process ends when this one does, even if this one is killed.
public final class ChildProcessProvider implements ControlPlaneProvider {
  private final Process process;
  private final byte[] secret = new byte[ControlPlaneProcess.SECRET_LENGTH];
  private final int port;
  private final ControlPlaneProvider provider;

  /// Starts the process and returns when it is ready.
  ///
  /// @param java the `java` command of the newer Java
  /// @param options for its JVM
  public ChildProcessProvider(Path java, List<String> options, Path jar) {
    new SecureRandom().nextBytes(secret);
    List<String> command = new ArrayList<>();
    command.add(java.toString());
    // The JVM's own messages go to standard output otherwise, where the port is expected.
    command.addAll(List.of("-Xlog:disable", "-Xlog:all=warning:stderr"));
    command.addAll(options);
    command.addAll(List.of("-cp", jar.toString(), ControlPlaneProcess.class.getName()));
    try {
      process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
      // The child's standard input stays open: the child ends when this process closes it or dies.
      OutputStream input = process.getOutputStream();
      input.write(secret);
      input.flush();
      String line =
          new BufferedReader(
                  new InputStreamReader(process.getInputStream(), StandardCharsets.US_ASCII))
              .readLine();
      if (line == null) {
        throw new ControlPlaneException(
            "the control plane process exited during startup: " + String.join(" ", command));
      }
      port = port(line);
    } catch (IOException e) {
      throw new ControlPlaneException("cannot run " + String.join(" ", command), e);
    }
    provider = proxy(ControlPlaneProvider.class, Invocation.PROVIDER);
  }

  /// @param line the first line of the process's standard output
  private int port(String line) {
    try {
      return Integer.parseInt(line);
    } catch (NumberFormatException e) {
      process.destroyForcibly();
      throw new ControlPlaneException(
          "expected a port from the control plane process, but it printed \"" + line + "\"", e);
    }
  }

  @Override
  public EmbeddedControlPlane start(List<String> arguments) {
    return provider.start(arguments);
  }

  @Override
  public List<Manifest> readManifests(String path) {
    return provider.readManifests(path);
  }

  @SuppressWarnings("ReferenceEquality") // The proxy has no other equality.
  private <T> T proxy(Class<T> type, long number) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) ->
                switch (method.getName()) {
                  case "equals" -> self == arguments[0];
                  case "hashCode" -> Long.hashCode(number);
                  case "toString" -> type.getSimpleName() + " " + number + " of " + process;
                  default -> call(number, method.getName(), arguments);
                }));
  }

  private @Nullable Object call(long number, String method, Object @Nullable [] arguments) {
    List<Serializable> sent = new ArrayList<>();
    for (Object argument : arguments == null ? new Object[0] : arguments) {
      sent.add(argument instanceof HttpCall call ? Request.of(call) : (Serializable) argument);
    }
    try {
      Socket connection = new Socket(InetAddress.getLoopbackAddress(), port);
      boolean isOpen = false;
      try {
        connection.setTcpNoDelay(true);
        OutputStream out = new BufferedOutputStream(connection.getOutputStream());
        out.write(secret);
        ObjectOutputStream objects = new ObjectOutputStream(out);
        objects.writeObject(new Invocation(number, method, sent));
        objects.flush();
        ObjectInputStream in =
            new ObjectInputStream(new BufferedInputStream(connection.getInputStream()));
        Outcome outcome = (Outcome) in.readObject();
        if (outcome instanceof Replied reply) {
          isOpen = true;
          return new HttpReply(reply.status(), reply.headers(), new Body(in, connection));
        }
        return result(outcome);
      } finally {
        if (!isOpen) {
          connection.close();
        }
      }
    } catch (IOException | ClassNotFoundException e) {
      throw new ControlPlaneException(
          process.isAlive()
              ? "lost the connection to the control plane process: " + e
              : "the control plane process exited with status " + process.exitValue(),
          e);
    }
  }

  private @Nullable Object result(Outcome outcome) {
    if (outcome instanceof Referred object) {
      return proxy(object.type(), object.number());
    }
    if (outcome instanceof Failed failure) {
      throw failure.isArgument()
          ? new IllegalArgumentException(failure.message())
          : new ControlPlaneException(failure.message());
    }
    return ((Returned) outcome).value();
  }

  /// The body of a response, read from the rest of the connection. Closing it ends the response.
  private static final class Body extends FilterInputStream {
    private final Socket connection;

    Body(InputStream in, Socket connection) {
      super(in);
      this.connection = connection;
    }

    @Override
    public void close() throws IOException {
      connection.close();
    }
  }
}
