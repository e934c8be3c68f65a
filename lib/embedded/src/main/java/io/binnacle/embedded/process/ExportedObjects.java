package io.binnacle.embedded.process;

import io.binnacle.embedded.ControlPlaneProvider;
import io.binnacle.embedded.EmbeddedControlPlane;
import io.binnacle.embedded.FaultHandle;
import io.binnacle.embedded.HttpReply;
import io.binnacle.embedded.process.Outcome.Failed;
import io.binnacle.embedded.process.Outcome.Referred;
import io.binnacle.embedded.process.Outcome.Replied;
import io.binnacle.embedded.process.Outcome.Returned;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The objects in the child process whose methods the parent process can call, by their numbers.
final class ExportedObjects {
  private static final int CHUNK = 16 * 1024;

  private final Map<Long, Remote> objects = new ConcurrentHashMap<>();
  private final AtomicLong numbers = new AtomicLong(Invocation.PROVIDER);

  private record Remote(Class<?> type, Object object) {}

  ExportedObjects(ControlPlaneProvider provider) {
    objects.put(Invocation.PROVIDER, new Remote(ControlPlaneProvider.class, provider));
  }

  /// Calls a method and writes the outcome.
  ///
  /// @param in reaches its end when the parent process closes the response
  void invoke(Invocation invocation, InputStream in, ObjectOutputStream out) throws IOException {
    @Nullable Object result;
    try {
      result = call(invocation);
    } catch (InvocationTargetException e) {
      Throwable cause = Objects.requireNonNull(e.getCause());
      boolean isArgument = cause instanceof IllegalArgumentException;
      String message = cause.getMessage();
      out.writeObject(new Failed(message == null ? cause.toString() : message, isArgument));
      return;
    }
    if (result instanceof EmbeddedControlPlane) {
      out.writeObject(refer(EmbeddedControlPlane.class, result));
    } else if (result instanceof FaultHandle) {
      out.writeObject(refer(FaultHandle.class, result));
    } else if (result instanceof HttpReply reply) {
      write(reply, in, out);
    } else {
      out.writeObject(new Returned((Serializable) result));
    }
  }

  private @Nullable Object call(Invocation invocation) throws InvocationTargetException {
    Remote target = objects.get(invocation.target());
    boolean closes = invocation.method().equals("close");
    if (target == null) {
      // Closing an object again has no effect.
      if (closes) {
        return null;
      }
      throw new InvocationTargetException(new IllegalStateException("the control plane is closed"));
    }
    // A closed [FaultHandle] stays, since its number of requests can still be read.
    if (closes && target.type() == EmbeddedControlPlane.class) {
      objects.remove(invocation.target());
    }
    Object[] arguments =
        invocation.arguments().stream()
            .map(value -> value instanceof Invocation.Request request ? request.call() : value)
            .toArray();
    for (Method method : target.type().getMethods()) {
      if (method.getName().equals(invocation.method())
          && method.getParameterCount() == arguments.length) {
        try {
          return method.invoke(target.object(), arguments);
        } catch (IllegalAccessException e) {
          throw new InvocationTargetException(e);
        }
      }
    }
    throw new InvocationTargetException(
        new IllegalStateException(
            "this version of binnacle.jar has no method " + invocation.method()));
  }

  private Referred refer(Class<?> type, Object object) {
    long number = numbers.incrementAndGet();
    objects.put(number, new Remote(type, object));
    return new Referred(number, type);
  }

  private static void write(HttpReply reply, InputStream in, ObjectOutputStream out)
      throws IOException {
    try (reply) {
      ControlPlaneProcess.startThread("end-of-response", () -> closeAtEnd(in, reply));
      out.writeObject(new Replied(reply.status(), reply.headers()));
      out.flush();
      byte[] chunk = new byte[CHUNK];
      for (int read = reply.body().read(chunk); read >= 0; read = reply.body().read(chunk)) {
        out.write(chunk, 0, read);
        out.flush();
      }
    }
  }

  private static void closeAtEnd(InputStream in, HttpReply reply) {
    try (reply) {
      in.read();
    } catch (IOException e) {
      // The connection is closed, or the body is: both end the response.
    }
  }
}
