package io.binnacle.cluster.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.encryption.Encryption;
import io.binnacle.encryption.EncryptionConfiguration;
import io.binnacle.encryption.EncryptionFactory;
import io.binnacle.encryption.EncryptionMetrics;
import io.binnacle.encryption.StorageResources;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Polling;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Node `a` of three compares the keys; the others respond, or do not.
@Timeout(60)
class EncryptionKeyConsistencyCheckTest {
  private static final String KEY = "{name: one, secret: MDEyMzQ1Njc4OWFiY2RlZg==}";
  private static final String SAME_NAME = "{name: one, secret: ZmVkY2JhOTg3NjU0MzIxMA==}";
  private static final String OTHER_NAME = "{name: two, secret: MDEyMzQ1Njc4OWFiY2RlZg==}";
  private static final Duration LONG = Duration.ofMinutes(1);

  private final FakeBackend storage = new FakeBackend();

  @BeforeEach
  void formCluster() {
    storage.membership = Optional.of(new FakeMembership());
  }

  private EncryptionKeyConsistencyCheck node(String name, String keys, Duration timeout)
      throws Exception {
    String yaml =
        """
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources: [{resources: [secrets], providers: [{aesgcm: {keys: [%s]}}]}]
        """
            .formatted(keys);
    EncryptionMetrics metrics = new EncryptionMetrics(new MetricRegistry());
    Encryption encryption =
        new EncryptionFactory(
                new StorageResources(Map.of()),
                metrics,
                metrics.registerEnvelopes(name, Clock.systemUTC()),
                new SecureRandom(),
                provider -> {
                  throw new IllegalStateException(provider.name());
                })
            .create(
                EncryptionConfiguration.of(
                    (ObjectValue) YamlReader.parse(yaml).value(), Optional.empty()));
    return new EncryptionKeyConsistencyCheck(storage, name, () -> encryption, timeout);
  }

  private ObjectValue compareWith(String keysOfC) throws Exception {
    List<EncryptionKeyConsistencyCheck> others =
        List.of(node("b", KEY, LONG), node("c", keysOfC, LONG));
    FutureTask<ObjectValue> comparison = new FutureTask<>(node("a", KEY, LONG)::requireSame);
    Thread.startVirtualThread(comparison);
    Polling.eventually(
        () -> {
          for (EncryptionKeyConsistencyCheck other : others) {
            other.respondIfRequested();
          }
          return comparison.isDone();
        });
    return comparison.get();
  }

  /// Later releases must read this response, and describe the same key with the same words.
  @Test
  void onlyTheFirstKeyCounts() throws Exception {
    assertThat(compareWith(KEY + ", " + OTHER_NAME).names()).containsExactly("secrets");
    assertThat(
            storage
                .store()
                .read(Bytes.utf8("/binnacle/write-keys/c"), ReadOptions.latest())
                .entry()
                .orElseThrow()
                .value()
                .utf8())
        .isEqualTo(
            "{\"request\":2,\"keys\":"
                + "{\"secrets\":\"the aesgcm key \\\"one\\\" (fingerprint 63056a1c516f)\"}}");
  }

  @ParameterizedTest
  @ValueSource(strings = {SAME_NAME, OTHER_NAME + ", " + KEY})
  void aNodeWithAnotherKeyIsNamed(String keys) {
    assertThatThrownBy(() -> compareWith(keys))
        .hasMessageContaining("server c encrypts secrets with the aesgcm key");
  }

  @Test
  void anEarlierResponseDoesNotCount() throws Exception {
    compareWith(KEY);
    assertThatThrownBy(node("a", KEY, Duration.ZERO)::requireSame)
        .hasMessageContaining("server b does not report its encryption keys");
  }

  @Test
  void theServersOfASharedStoreMustReportToo() throws Exception {
    storage.membership = Optional.empty();
    EncryptionKeyConsistencyCheck a = node("a", KEY, Duration.ZERO);
    assertThat(a.requireSame().names()).containsExactly("secrets");

    storage.shared = Optional.of(new Leadership("db", "a", Optional.of("a"), List.of("a", "b")));
    assertThatThrownBy(a::requireSame).hasMessageContaining("server b does not report");
    storage.shared = Optional.of(new Leadership("db", "a", Optional.empty(), List.of()));
    assertThatThrownBy(a::requireSame).hasMessageContaining("cannot list its servers");
  }
}
