package io.binnacle.kernel.server;

import io.binnacle.kernel.codec.MalformedException;
import io.binnacle.kernel.codec.ProtobufMessage;
import io.binnacle.kernel.http.grpc.GrpcFrames;
import io.binnacle.spi.encryption.WrappedKey;
import io.binnacle.spi.value.Bytes;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// A plugin of KMS v2 on a Unix socket. The numbers of the fields are those of Kubernetes'
/// `api.proto`.
final class FakeKmsPlugin implements AutoCloseable {
  private static final Map<String, Bytes> ANNOTATIONS = Map.of("a.example.com", Bytes.utf8("1"));

  private final FakeKeyProvider keys = new FakeKeyProvider();

  /// Not in the usual temporary directory of tests: the path of a socket must be short.
  private final Path socket = Files.createTempDirectory("kms").resolve("s");

  private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);

  FakeKmsPlugin() throws IOException {
    server.bind(UnixDomainSocketAddress.of(socket));
    Thread.ofVirtual().start(this::serve);
  }

  String endpoint() {
    return "unix://" + socket;
  }

  private void serve() {
    while (server.isOpen()) {
      try (SocketChannel client = server.accept()) {
        DataInputStream in = new DataInputStream(Channels.newInputStream(client));
        GrpcFrames.respond(
            Channels.newOutputStream(client), answer(GrpcFrames.readRequest(in)).toBytes());
        in.readAllBytes();
      } catch (IOException | MalformedException ended) {
        // The client gets an error, or the test is over.
      }
    }
  }

  private ProtobufMessage.Builder answer(GrpcFrames.Request call)
      throws IOException, MalformedException {
    ProtobufMessage request = ProtobufMessage.read(call.message().toArray());
    ProtobufMessage.Builder response = ProtobufMessage.builder();
    if (call.headers().contains("/v2.KeyManagementService/Status")) {
      return response.put(1, "v2").put(2, "ok").put(3, keys.currentKeyId());
    }
    if (call.headers().contains("/v2.KeyManagementService/Encrypt")) {
      WrappedKey wrapped = keys.wrap(request.bytes(1).toArray());
      return response.put(1, wrapped.wrapped()).put(2, wrapped.keyId()).put(3, ANNOTATIONS);
    }
    if (call.headers().contains("/v2.KeyManagementService/Decrypt")
        && request.text(3).equals(keys.currentKeyId())
        && request.map(4).equals(ANNOTATIONS)) {
      return response.put(
          1, Bytes.wrap(keys.unwrap(new WrappedKey(request.text(3), request.bytes(1)))));
    }
    throw new IOException("unknown method or key");
  }

  @Override
  public void close() throws IOException {
    server.close();
    Files.delete(socket);
    Files.delete(socket.getParent());
  }
}
