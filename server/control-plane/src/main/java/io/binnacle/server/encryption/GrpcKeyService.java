package io.binnacle.server.encryption;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.ProtobufMessage;
import io.binnacle.clients.grpc.GrpcClient;
import io.binnacle.clients.grpc.GrpcConnection;
import io.binnacle.clients.grpc.GrpcException;
import io.binnacle.encryption.EncryptionMetrics;
import io.binnacle.encryption.EncryptionProvider;
import io.binnacle.encryption.KeyService;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import java.nio.file.Path;
import java.util.Set;
import java.util.UUID;

/// A plugin of Kubernetes' KMS v2, called by gRPC. Thread-safe.
final class GrpcKeyService implements KeyService {
  private static final String SERVICE = "/v2.KeyManagementService/";
  private static final Set<String> VERSIONS = Set.of("v2", "v2beta1");

  private final String name;
  private final GrpcClient client;
  private final EncryptionMetrics metrics;

  GrpcKeyService(EncryptionProvider.KeyService provider, EncryptionMetrics metrics) {
    this.name = provider.name();
    this.client = new GrpcClient(Path.of(provider.socket()), provider.timeout());
    this.metrics = metrics;
  }

  @Override
  public String currentKeyId() throws SpiException {
    ProtobufMessage status = call("Status", ProtobufMessage.builder());
    if (!status.text(2).equals("ok")) {
      throw failure("got unexpected healthz status: " + status.text(2));
    }
    if (!VERSIONS.contains(status.text(1))) {
      throw failure("expected KMSv2 API version v2, got " + status.text(1));
    }
    return status.text(3);
  }

  @Override
  public EncryptedKey wrap(Bytes dataKey) throws SpiException {
    ProtobufMessage response =
        call("Encrypt", ProtobufMessage.builder().put(1, dataKey).put(2, newId()));
    try {
      return new EncryptedKey(response.text(2), response.bytes(1), response.map(3));
    } catch (MalformedException e) {
      throw failure("the response has invalid annotations: " + e.getMessage());
    }
  }

  @Override
  public Bytes unwrap(EncryptedKey key) throws SpiException {
    return call(
            "Decrypt",
            ProtobufMessage.builder()
                .put(1, key.ciphertext())
                .put(2, newId())
                .put(3, key.keyId())
                .put(4, key.annotations()))
        .bytes(1);
  }

  /// By it a call is found in the plugin's log.
  private static String newId() {
    return UUID.randomUUID().toString();
  }

  private ProtobufMessage call(String method, ProtobufMessage.Builder request) throws SpiException {
    long start = System.nanoTime();
    String path = SERVICE + method;
    try {
      ProtobufMessage response = ProtobufMessage.read(send(path, request.toBytes()));
      metrics.recordProviderCall(name, path, "OK", start);
      return response;
    } catch (GrpcException e) {
      metrics.recordProviderCall(name, path, e.status(), start);
      throw e;
    } catch (MalformedException e) {
      throw failure("the response is not protobuf: " + e.getMessage());
    }
  }

  /// A request waits for a plugin that restarts. A health check reports it at once.
  private byte[] send(String path, byte[] request) throws GrpcException {
    if (path.equals(SERVICE + "Status")) {
      return client.call(path, request);
    }
    try (GrpcConnection connection = client.connect()) {
      return connection.callWhenReachable(path, request);
    }
  }

  private static SpiException failure(String message) {
    return new SpiException(ErrorKind.UNAVAILABLE, "KEY_SERVICE", message);
  }
}
