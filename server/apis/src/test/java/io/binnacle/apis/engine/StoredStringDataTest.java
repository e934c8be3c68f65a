package io.binnacle.apis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apis.Kinds;
import io.binnacle.kernel.engine.EngineClient.Answer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Secrets that 0.3.0 stored with `stringData`, because mutating admission had set it.
class StoredStringDataTest {
  private static final String SECRET = "/api/v1/namespaces/default/secrets/s";

  private final EngineFixture engine = new EngineFixture();

  StoredStringDataTest() throws Exception {}

  @AfterEach
  void stop() {
    engine.close();
  }

  private void store(boolean immutable) {
    String secret =
        """
        {"kind":"Secret","apiVersion":"v1","metadata":{"name":"s","namespace":"default","uid":"u",
         "creationTimestamp":"2026-01-01T00:00:00Z"},"immutable":%s,
         "data":{"password":"b2xk","user":"bWU="},"stringData":{"password":"new"},"type":"Opaque"}
        """
            .formatted(immutable);
    engine.store.create(
        Kinds.of("secrets").resource(),
        new ObjectKey("default", "s"),
        JsonReader.readStored(secret.getBytes(StandardCharsets.UTF_8)),
        Deadline.usual());
  }

  @Test
  void readsShowTheMergedData() {
    store(/* immutable= */ false);

    ObjectValue secret = engine.send("GET " + SECRET).body();

    assertThat(secret.has("stringData")).isFalse();
    assertThat(secret.text("data", "password")).contains("bmV3");
    assertThat(secret.text("data", "user")).contains("bWU=");
  }

  @Test
  void anUpdateOfTheSameKeyIsNotOverwritten() {
    store(/* immutable= */ false);

    assertThat(engine.patch(SECRET, "{\"data\":{\"password\":\"eA==\"}}").text("data", "password"))
        .isEqualTo("eA==");
  }

  @Test
  void theFirstWriteStoresTheMergedDataEvenOfAnImmutableSecret() {
    store(/* immutable= */ true);
    String before = engine.send("GET " + SECRET).text("metadata", "resourceVersion");

    Answer written = engine.patch(SECRET, "{}");

    assertThat(written.text("data", "password")).isEqualTo("bmV3");
    assertThat(written.text("metadata", "resourceVersion")).isNotEqualTo(before);
    assertThat(engine.patch(SECRET, "{}").body()).isEqualTo(written.body());
  }
}
