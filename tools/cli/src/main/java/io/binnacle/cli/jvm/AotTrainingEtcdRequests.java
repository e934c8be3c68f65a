package io.binnacle.cli.jvm;

import io.binnacle.apimachinery.codec.ProtobufMessage;
import io.binnacle.clients.http.OutboundException;
import io.binnacle.clients.http.PersistentClient;
import io.binnacle.clients.http.TlsParameters;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.tls.ClientTls.Credentials;
import io.binnacle.tls.TlsClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The calls of a [TrainingRun] to the etcd API. They are plain HTTP/2 requests, so that the cache
/// does not get the classes of gRPC's client.
final class AotTrainingEtcdRequests {
  private static final String HOST = "127.0.0.1";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int MAX_RESPONSE_BYTES = 1 << 20;
  private static final List<Header> HEADERS =
      List.of(new Header("Content-Type", "application/grpc"));

  private final int port;

  AotTrainingEtcdRequests() throws IOException {
    port = AotTraining.freePort();
  }

  String serverFlag() {
    return "--etcd-port=" + port;
  }

  /// @param data the server's data directory
  void send(Path data, int rounds) throws SpiException, IOException {
    PersistentClient etcd = connect(data.resolve("pki/etcd"));
    for (int i = 0; i < rounds; i++) {
      String key = "key-" + i;
      ProtobufMessage.Builder put = ProtobufMessage.builder().put(1, key).put(2, "value");
      call(etcd, "KV/Put", put);
      call(etcd, "KV/Range", ProtobufMessage.builder().put(1, key));
      if (i % 10 == 0) {
        call(etcd, "KV/Txn", putIfExists(key, put));
        call(etcd, "Lease/LeaseGrant", ProtobufMessage.builder().put(1, 1));
        call(etcd, "KV/DeleteRange", ProtobufMessage.builder().put(1, "key-").put(2, "key."));
      }
    }
    etcd.closeIdle();
  }

  private PersistentClient connect(Path pki) throws SpiException, IOException {
    TlsClient tls =
        TlsClient.verifying(
            Optional.of(Files.readString(pki.resolve("ca.crt"))),
            Optional.of(
                new Credentials(
                    Files.readString(pki.resolve("client.crt")),
                    Files.readString(pki.resolve("client.key")))));
    return new PersistentClient(
        HOST + ":" + port,
        Optional.of(new TlsParameters(tls, HOST).withHttp2(true)),
        () -> InetSocketAddress.createUnresolved(HOST, port));
  }

  /// Returns a transaction on the condition that the key's version is greater than 0.
  private static ProtobufMessage.Builder putIfExists(String key, ProtobufMessage.Builder put) {
    return ProtobufMessage.builder()
        .put(1, ProtobufMessage.builder().put(1, 1).put(3, key))
        .put(2, ProtobufMessage.builder().put(2, put));
  }

  private static void call(PersistentClient etcd, String method, ProtobufMessage.Builder request)
      throws IOException, OutboundException {
    byte[] message = request.toBytes();
    byte[] uncompressed =
        ByteBuffer.allocate(1 + Integer.BYTES + message.length)
            .put((byte) 0)
            .putInt(message.length)
            .put(message)
            .array();
    byte[] response =
        etcd.post(
                "/etcdserverpb." + method,
                HEADERS,
                uncompressed,
                MAX_RESPONSE_BYTES,
                Deadline.after(TIMEOUT))
            .body();
    if (response.length == 0) {
      throw new IOException("etcd's " + method + " failed");
    }
  }
}
