package io.binnacle.clients.egress;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.ProtobufMessage;
import io.binnacle.clients.grpc.GrpcClient;
import io.binnacle.clients.grpc.GrpcException;
import io.binnacle.clients.grpc.GrpcStream;
import io.binnacle.clients.http.StreamSocket;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/// One connection in the gRPC protocol of Konnectivity: a call that carries its bytes in packets.
/// One thread may read while another writes.
final class GrpcTunnel {
  private static final String METHOD = "/ProxyService/Proxy";

  /// Far below the 4 MiB that gRPC servers accept.
  private static final int MAX_DATA_BYTES = 32 << 10;

  /// The field of a packet with its type. Its content is in the field that the type names.
  private static final int TYPE = 1;

  private enum PacketType {
    DIAL_REQUEST(0, 2),
    DIAL_RESPONSE(1, 3),
    CLOSE_REQUEST(2, 5),
    CLOSE_RESPONSE(3, 6),
    DATA(4, 4),
    CLOSE_DIAL(5, 7);

    final long number;
    final int field;

    PacketType(long number, int field) {
      this.number = number;
      this.field = field;
    }

    byte[] packet(ProtobufMessage.Builder content) {
      return ProtobufMessage.builder().put(TYPE, number).put(field, content).toBytes();
    }

    boolean isOf(ProtobufMessage packet) {
      return packet.number(TYPE) == number;
    }
  }

  private final GrpcStream stream;

  /// Tells this request for a connection from those of others. It is no secret.
  private final long dialId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);

  /// Chosen by the agent; empty until it has connected.
  private volatile OptionalLong connectionId = OptionalLong.empty();

  /// Used by the thread that reads.
  private ByteBuffer unread = ByteBuffer.allocate(0);

  private boolean hasEnded;

  private GrpcTunnel(GrpcStream stream) {
    this.stream = stream;
  }

  /// @param backend a host and a port, which the agent resolves
  static Socket open(Path server, String backend, Duration timeout, Consumer<Runnable> cancellation)
      throws IOException, GrpcException {
    GrpcTunnel tunnel = new GrpcTunnel(new GrpcClient(server, timeout).stream(METHOD));
    StreamSocket socket =
        new StreamSocket(tunnel.new Input(), tunnel.new Output(), tunnel::endOutput, tunnel::close);
    cancellation.accept(socket::close);
    try {
      socket.within(timeout, () -> tunnel.dial(backend));
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private long dial(String backend) throws IOException {
    stream.send(
        PacketType.DIAL_REQUEST.packet(
            ProtobufMessage.builder().put(1, "tcp").put(2, backend).put(3, dialId)));
    while (connectionId.isEmpty()) {
      Optional<ProtobufMessage> packet = receive();
      if (packet.isEmpty() || PacketType.CLOSE_DIAL.isOf(packet.get())) {
        throw new IOException("dial closed");
      }
      if (PacketType.DIAL_RESPONSE.isOf(packet.get())) {
        ProtobufMessage response = content(packet.get(), PacketType.DIAL_RESPONSE);
        if (!response.text(1).isEmpty()) {
          throw new IOException(response.text(1));
        }
        connectionId = OptionalLong.of(response.number(2));
      }
    }
    return connectionId.getAsLong();
  }

  private Optional<ProtobufMessage> receive() throws IOException {
    Optional<byte[]> packet = stream.receive();
    return packet.isPresent() ? Optional.of(parse(packet.get())) : Optional.empty();
  }

  private static ProtobufMessage content(ProtobufMessage packet, PacketType type)
      throws IOException {
    return parse(packet.bytes(type.field).unsafeArray());
  }

  private static ProtobufMessage parse(byte[] message) throws IOException {
    try {
      return ProtobufMessage.read(message);
    } catch (MalformedException e) {
      throw new IOException("the Konnectivity server has sent a malformed packet", e);
    }
  }

  private final class Input extends InputStream {
    @Override
    public int read() throws IOException {
      return awaitData() ? unread.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      if (length > 0 && !awaitData()) {
        return -1;
      }
      int count = Math.min(length, unread.remaining());
      unread.get(buffer, offset, count);
      return count;
    }

    /// Returns false at the end of the connection.
    private boolean awaitData() throws IOException {
      while (!unread.hasRemaining() && !hasEnded) {
        Optional<ProtobufMessage> packet = receive();
        hasEnded = packet.isEmpty() || PacketType.CLOSE_RESPONSE.isOf(packet.get());
        if (!hasEnded && PacketType.DATA.isOf(packet.get())) {
          unread = ByteBuffer.wrap(content(packet.get(), PacketType.DATA).bytes(3).unsafeArray());
        }
      }
      return unread.hasRemaining();
    }
  }

  private final class Output extends OutputStream {
    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] buffer, int offset, int length) throws IOException {
      for (int from = offset; from < offset + length; from += MAX_DATA_BYTES) {
        byte[] part =
            Arrays.copyOfRange(buffer, from, Math.min(from + MAX_DATA_BYTES, offset + length));
        stream.send(PacketType.DATA.packet(ofConnection().put(3, Bytes.wrap(part))));
      }
    }
  }

  private ProtobufMessage.Builder ofConnection() {
    return ProtobufMessage.builder().put(1, connectionId.orElseThrow());
  }

  /// The protocol cannot end one direction. The agent writes what it has, and closes both.
  private void endOutput() throws IOException {
    stream.send(PacketType.CLOSE_REQUEST.packet(ofConnection()));
  }

  private void close() {
    stream.closeAfter(
        connectionId.isPresent()
            ? PacketType.CLOSE_REQUEST.packet(ofConnection())
            : PacketType.CLOSE_DIAL.packet(ProtobufMessage.builder().put(1, dialId)));
  }
}
