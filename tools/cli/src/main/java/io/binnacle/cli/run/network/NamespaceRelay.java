package io.binnacle.cli.run.network;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/// The process that keeps a [NetworkNamespace], until its input ends. Unix sockets are the only way
/// in and out, since they belong to the file system and need no privileges.
///
/// A client of [#inbound] sends a port as four bytes, and gets one byte if the relay has connected
/// it to that port. Clients of the API server's port are sent to [#outbound].
final class NamespaceRelay {

  // From Linux's headers; the same on all architectures that Java supports.
  private static final int AF_INET = 2;
  private static final int SOCK_DGRAM = 2;
  private static final long SIOCSIFFLAGS = 0x8914;
  private static final short IFF_UP = 1;
  private static final int IFREQ_BYTES = 40;
  private static final int IFREQ_FLAGS_OFFSET = 16;

  private NamespaceRelay() {}

  /// @param arguments the directory of the sockets, and the API server's port
  static void main(String[] arguments) throws IOException {
    Path directory = Path.of(arguments[0]);
    enableLoopback();
    try (var _ = Forwarder.start(inbound(directory), NamespaceRelay::connectToRequestedPort);
        var _ =
            Forwarder.start(
                Forwarder.loopback(Integer.parseInt(arguments[1])),
                _ -> SocketChannel.open(outbound(directory)))) {
      System.out.println(NamespaceHolder.READY);
      System.in.transferTo(OutputStream.nullOutputStream());
    }
  }

  static UnixDomainSocketAddress inbound(Path directory) {
    return UnixDomainSocketAddress.of(directory.resolve("in"));
  }

  static UnixDomainSocketAddress outbound(Path directory) {
    return UnixDomainSocketAddress.of(directory.resolve("out"));
  }

  /// Connects to a port in the namespace from outside.
  static SocketChannel connect(Path directory, int port) throws IOException {
    SocketChannel channel = SocketChannel.open(inbound(directory));
    try {
      channel.write(ByteBuffer.allocate(Integer.BYTES).putInt(port).flip());
      read(channel, 1);
      return channel;
    } catch (IOException refused) {
      channel.close();
      throw refused;
    }
  }

  private static SocketChannel connectToRequestedPort(SocketChannel client) throws IOException {
    int port = read(client, Integer.BYTES).getInt();
    SocketChannel server = SocketChannel.open(Forwarder.loopback(port));
    try {
      client.write(ByteBuffer.allocate(1));
      return server;
    } catch (IOException gone) {
      server.close();
      throw gone;
    }
  }

  private static ByteBuffer read(SocketChannel channel, int bytes) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(bytes);
    while (buffer.hasRemaining()) {
      if (channel.read(buffer) < 0) {
        throw new EOFException("the connection has ended");
      }
    }
    return buffer.flip();
  }

  /// The interface is down in a new namespace, and many images lack the program `ip`.
  @SuppressWarnings("restricted")
  private static void enableLoopback() throws IOException {
    Linker linker = Linker.nativeLinker();
    ValueLayout number = ValueLayout.JAVA_INT;
    MethodHandle socket =
        linker.downcallHandle(
            linker.defaultLookup().findOrThrow("socket"),
            FunctionDescriptor.of(number, number, number, number));
    MethodHandle ioctl =
        linker.downcallHandle(
            linker.defaultLookup().findOrThrow("ioctl"),
            FunctionDescriptor.of(number, number, ValueLayout.JAVA_LONG, ValueLayout.ADDRESS),
            Linker.Option.firstVariadicArg(2));
    int result;
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment request = arena.allocate(IFREQ_BYTES, Long.BYTES);
      request.setString(0, "lo");
      request.set(ValueLayout.JAVA_SHORT, IFREQ_FLAGS_OFFSET, IFF_UP);
      int descriptor = (int) socket.invokeExact(AF_INET, SOCK_DGRAM, 0);
      result = (int) ioctl.invokeExact(descriptor, SIOCSIFFLAGS, request);
    } catch (Throwable e) {
      throw new IllegalStateException("ioctl", e);
    }
    if (result != 0) {
      throw new IOException("cannot enable the loopback interface");
    }
  }
}
