package io.binnacle.cluster.rotation;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.json.Json;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tck.storage.ReferenceStore;
import io.binnacle.tls.RotationPhase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a rotation leaves in the store and in `DATA/pki`. Every later release reads these bytes, so
/// the samples never change. Their keys were made for this test.
class StoredRotationTest {
  private static final Instant STARTED = Instant.parse("2026-05-01T00:00:00Z");

  private static String sample(String name) throws IOException {
    try (InputStream in =
        Objects.requireNonNull(StoredRotationTest.class.getResourceAsStream(name))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static ObjectValue json(String text) {
    return JsonReader.readStored(text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void serverDecryptsCasOfRotationRecordAndReports(@TempDir Path data) throws Exception {
    Path pki = Files.createDirectory(data.resolve("pki"));
    for (String file : List.of("ca.crt", "ca.key", "peer-ca.crt", "peer-ca.key")) {
      Files.writeString(pki.resolve(file), sample(file));
    }
    try (ReferenceStore store = new ReferenceStore(System::nanoTime, Duration.ZERO);
        Metrics metrics = new Metrics()) {
      store.start();
      store.commit(
          Commit.create(Bytes.utf8("/binnacle/rotation"), Bytes.utf8(sample("record.json"))));
      FakeMember member = new FakeMember("a", store, Map.of("a", true));
      new RotatingServer(data, member, Clock.fixed(STARTED, ZoneOffset.UTC), metrics.meters("file"))
          .catchUp();

      assertThat(Files.readString(pki.resolve("rotation.json"))).isEqualTo(sample("rotation.json"));
      assertThat(store.read(Bytes.utf8("/binnacle/rotation/a"), ReadOptions.latest()).entry())
          .map(entry -> entry.value().utf8())
          .contains(
              """
              {"id":"4270d4a76e19","phase":"started","unrelated":false,"derivedKeys":[],"oldClients":{}}\
              """);
    }
  }

  @Test
  void theRecordIsWrittenAsItWasRead() throws Exception {
    RotationRecord record = Json.readStored(json(sample("record.json")), RotationRecord.class);
    assertThat(record.since()).isEqualTo(STARTED);
    assertThat(Json.text(record)).isEqualTo(sample("record.json"));
  }

  @Test
  void aReportWithAllItsFields() {
    String stored =
        """
        {"id":"1f","phase":"switched","unrelated":true,\
        "derivedKeys":["etcd/ca.crt","secrets-encryption.yaml"],\
        "oldClients":{"CN=ann":"2026-05-01T00:00:00Z"},"problem":"no space"}\
        """;
    RotationReport report =
        new RotationReport(
            "1f",
            RotationPhase.SWITCHED,

            /* unrelated= */ true,
            Set.of(DerivedKey.ETCD_CA, DerivedKey.SECRETS),
            Map.of("CN=ann", STARTED),
            Optional.of("no space"));
    assertThat(Json.readStored(json(stored), RotationReport.class)).isEqualTo(report);
    String ofLaterRelease = stored.replace("[", "[\"later.key\",");
    assertThat(Json.readStored(json(ofLaterRelease), RotationReport.class)).isEqualTo(report);
    assertThat(Json.text(report)).isEqualTo(stored);
  }

  @Test
  void theNamesOfThePhases() {
    assertThat(RotationPhase.values())
        .extracting(RotationPhase::text)
        .contains("started", "switched", "finished", "canceled");
  }
}
