package io.binnacle.cluster.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.json.Json;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import io.binnacle.tck.storage.ReferenceStore;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// What the checks leave in the store. Every later release reads these bytes, so the samples never
/// change.
class StoredReportsTest {
  private static final String REPORT =
      """
      {"request":7,"timeMillis":1777593600000,"settings":{"values":{"controllers":["a","b"]},\
      "digestKey":"0a","digests":{"oidc":"1b"}},"findings":[{"check":"of-a-later-release",\
      "severity":"critical","message":"it fails","remedy":"fix it","subject":"hook",\
      "object":{"apiVersion":"a/v1","kind":"Kind","name":"name"}}]}\
      """;
  private static final String RESULT =
      """
      {"request":7,"clocks":{"a":{"leastMillis":0,"mostMillis":0},\
      "b":{"leastMillis":-9000,"mostMillis":-8000}},"silent":["c"]}\
      """;

  @Test
  void reportsAndResultsAreWrittenAsTheyWereRead() throws Exception {
    try (ReferenceStore store = new ReferenceStore(System::nanoTime, Duration.ZERO)) {
      store.start();
      long request = put(store, "/binnacle/doctor/request", "a");
      put(store, "/binnacle/doctor/reports/b", REPORT);
      put(store, "/binnacle/doctor/result", RESULT);
      ReportStore reports = new ReportStore(store);

      assertThat(reports.lastRequest()).isEqualTo(request);
      assertThat(Json.text(reports.report("b").orElseThrow())).isEqualTo(REPORT);
      assertThat(Json.text(reports.result())).isEqualTo(RESULT);
      assertThat(reports.result().clocks().skew()).hasSeconds(8);
    }
  }

  private static long put(Store store, String key, String value) throws StorageException {
    return store.commit(Commit.create(Bytes.utf8(key), Bytes.utf8(value))).revision();
  }
}
