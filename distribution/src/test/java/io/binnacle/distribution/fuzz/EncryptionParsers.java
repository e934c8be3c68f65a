package io.binnacle.distribution.fuzz;

import static io.binnacle.distribution.fuzz.Internals.call;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.kernel.encryption.EncryptionConfiguration;
import io.binnacle.kernel.encryption.EncryptionFactory;
import io.binnacle.kernel.encryption.EncryptionMetrics;
import io.binnacle.kernel.encryption.KeyService;
import io.binnacle.kernel.encryption.StorageResources;
import io.binnacle.kernel.encryption.ValueEncryption;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.time.Clock;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/// The parsers of encrypted values in the store, and of the answers of a KMS plugin.
final class EncryptionParsers {
  private static final Bytes KEY = Bytes.utf8("/registry/secrets/default/a");
  private static final Bytes SECRET = Bytes.utf8("{\"kind\":\"Secret\",\"apiVersion\":\"v1\"}");
  private static final String KEYS = "{keys: [{name: a, secret: " + "A".repeat(43) + "=}]}";

  /// SETTINGS, WINDOW_UPDATE, PING, HEADERS with `:status`, padded DATA, and trailers with
  /// `grpc-status` in a CONTINUATION.
  private static final String RESPONSE =
      "000006040000000000000400010000"
          + "00000408000000000000000100"
          + "0000080600000000000102030405060708"
          + "00000101040000000188"
          + "0000090008000000010100000000020a0000"
          + "000000010100000001"
          + "00000f090400000001000b677270632d7374617475730130";

  private EncryptionParsers() {}

  static List<Parser> all() throws Throwable {
    return List.of(
        storedValue("aescbc", KEYS),
        storedValue("aesgcm", KEYS),
        storedValue("secretbox", KEYS),
        storedValue("kms", "{apiVersion: v2, name: a, endpoint: 'unix:///none'}"),
        Parser.ofBytes(
            "grpc-response",
            List.of(HexFormat.of().parseHex(RESPONSE)),
            input ->
                call(
                    "kernel.http.grpc.Http2Call.receive",
                    call("kernel.http.grpc.Http2Call.new", new Answer(ByteBuffer.wrap(input))))));
  }

  private static Parser storedValue(String provider, String settings) throws Throwable {
    String file =
        """
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources: [{resources: [secrets], providers: [{%s: %s}]}]
        """
            .formatted(provider, settings);
    ObjectValue configuration = FileParsers.object(file.getBytes(UTF_8));
    EncryptionMetrics metrics = new EncryptionMetrics(new MetricRegistry());
    EncryptionFactory factory =
        new EncryptionFactory(
            new StorageResources(Map.of("secrets", "secrets")),
            metrics,
            metrics.registerEnvelopes("", Clock.systemUTC()),
            new Random(1),
            _ -> new PlainKeyService());
    ValueEncryption values =
        new ValueEncryption(
            factory.create(EncryptionConfiguration.of(configuration, Optional.empty())));
    return Parser.ofBytes(
        "stored-" + provider,
        List.of(values.encrypt(KEY, SECRET).toArray()),
        input -> values.decrypt(new Entry(KEY, Bytes.wrap(input), 1, 1, 1, 0)));
  }

  /// Encrypts nothing, so that a damaged value also brings keys of any length.
  private record PlainKeyService() implements KeyService {
    @Override
    public String currentKeyId() {
      return "1";
    }

    @Override
    public EncryptedKey wrap(Bytes dataKey) {
      return new EncryptedKey(currentKeyId(), dataKey, Map.of("a.example.com", KEY));
    }

    @Override
    public Bytes unwrap(EncryptedKey key) {
      return key.ciphertext();
    }
  }

  /// A connection on which these bytes arrive, whatever is sent.
  private record Answer(ByteBuffer bytes) implements ByteChannel {
    @Override
    public int read(ByteBuffer target) {
      int count = Math.min(bytes.remaining(), target.remaining());
      target.put(bytes.slice(bytes.position(), count));
      bytes.position(bytes.position() + count);
      return count == 0 ? -1 : count;
    }

    @Override
    public int write(ByteBuffer source) {
      int count = source.remaining();
      source.position(source.limit());
      return count;
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void close() {}
  }
}
