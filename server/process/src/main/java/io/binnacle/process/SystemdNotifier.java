package io.binnacle.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the notifications of sd_notify(3). They let systemd replace a process whose whole JVM has
/// stopped, which no thread inside could do. Java has no datagram sockets in the Unix domain, so
/// this class calls the C library of Linux.
public final class SystemdNotifier {
  private static final Logger LOG = LoggerFactory.getLogger(SystemdNotifier.class);
  private static final short AF_UNIX = 1;
  private static final int SOCK_DGRAM = 2;
  private static final int SOCK_CLOEXEC = 0x80000;
  private static final int KEEP_ALIVES_PER_TIMEOUT = 4;

  private final MethodHandle sendTo =
      function(
          "sendto",
          FunctionDescriptor.of(
              JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT));
  private final MemorySegment address;

  /// Stays open until the process ends, so that a lack of file descriptors stops no keep-alive.
  private final int socket;

  private SystemdNotifier(String path) throws Throwable {
    // A leading @ stands for the abstract namespace.
    byte[] name = path.replaceFirst("^@", "\0").getBytes(StandardCharsets.UTF_8);
    ByteBuffer sockaddr =
        ByteBuffer.allocateDirect(Short.BYTES + name.length).order(ByteOrder.nativeOrder());
    address = MemorySegment.ofBuffer(sockaddr.putShort(AF_UNIX).put(name).flip());
    socket =
        (int)
            function("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT))
                .invoke(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  }

  /// Reports that the server is ready, and then sends keep-alives, as far as the environment
  /// requests either.
  public static void reportReady(Map<String, String> environment) {
    String path = environment.get("NOTIFY_SOCKET");
    if (path != null) {
      String timeoutMicros = environment.getOrDefault("WATCHDOG_USEC", "0");
      Thread.ofPlatform().daemon().name("systemd-notify").start(() -> run(path, timeoutMicros));
    }
  }

  private static void run(String path, String timeoutMicros) {
    try {
      SystemdNotifier notifier = new SystemdNotifier(path);
      if (!notifier.send(Arena.global().allocateFrom("READY=1"))) {
        throw new IOException("cannot send to " + path);
      }
      Duration interval =
          Duration.of(Long.parseLong(timeoutMicros), ChronoUnit.MICROS)
              .dividedBy(KEEP_ALIVES_PER_TIMEOUT);
      MemorySegment keepAlive = Arena.global().allocateFrom("WATCHDOG=1");
      while (interval.isPositive()) {
        // A later one makes up for a failure.
        notifier.send(keepAlive);
        Thread.sleep(interval);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Throwable e) {
      LOG.atWarn()
          .addKeyValue("cause", e)
          .log("cannot notify systemd; check NOTIFY_SOCKET and WATCHDOG_USEC");
    }
  }

  /// @param message a C string
  private boolean send(MemorySegment message) throws Throwable {
    return (long)
            sendTo.invokeExact(
                socket, message, message.byteSize() - 1, 0, address, (int) address.byteSize())
        >= 0;
  }

  @SuppressWarnings("restricted")
  private static MethodHandle function(String name, FunctionDescriptor signature) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature);
  }
}
