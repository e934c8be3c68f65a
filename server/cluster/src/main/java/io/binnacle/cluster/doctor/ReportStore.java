package io.binnacle.cluster.doctor;

import io.binnacle.cluster.store.InternalKeys;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The keys of the store through which servers exchange their reports. All reads are local, so a
/// member needs no quorum for them. Thread-safe.
final class ReportStore {
  private static final Bytes REQUEST = Bytes.utf8("/binnacle/doctor/request");
  private static final Bytes RESULT = Bytes.utf8("/binnacle/doctor/result");
  private static final String REPORTS = "/binnacle/doctor/reports/";

  private final Store store;

  ReportStore(Store store) {
    this.store = store;
  }

  /// Requests new reports from all servers, and returns the revision of the request.
  long request(String requester) throws StorageException {
    return InternalKeys.put(store, REQUEST, Bytes.utf8(requester));
  }

  /// Returns the revision of the last request; 0 if there was none.
  long lastRequest() throws StorageException {
    return InternalKeys.localRevision(store, REQUEST);
  }

  /// Returns the last report of each server, including former servers.
  Map<String, ServerReport> reports() throws StorageException {
    ListOptions all = new ListOptions(ReadOptions.local(), 0, /* keysOnly= */ false);
    Map<String, ServerReport> reports = new TreeMap<>();
    for (Entry entry : store.list(KeyRange.prefix(Bytes.utf8(REPORTS)), all).entries()) {
      reports.put(
          entry.key().utf8().substring(REPORTS.length()),
          InternalKeys.decode(entry, ServerReport.class));
    }
    return reports;
  }

  Optional<ServerReport> report(String server) throws StorageException {
    return InternalKeys.read(store, reportKey(server), ReadOptions.local(), ServerReport.class);
  }

  void writeReport(String server, ServerReport report) throws StorageException {
    InternalKeys.put(store, reportKey(server), InternalKeys.encode(report));
  }

  void deleteReport(String server) throws StorageException {
    Change delete = new Change.Delete(reportKey(server));
    store.commit(new Commit(List.of(), List.of(delete), Deadline.usual()));
  }

  SurveyResult result() throws StorageException {
    return InternalKeys.read(store, RESULT, ReadOptions.local(), SurveyResult.class)
        .orElse(SurveyResult.NONE);
  }

  /// Writes a result, unless a later survey has finished first.
  void writeResult(SurveyResult result) throws StorageException {
    while (true) {
      Optional<Entry> stored = store.read(RESULT, ReadOptions.latest()).entry();
      if (stored.isPresent()
          && InternalKeys.decode(stored.get(), SurveyResult.class).request() > result.request()) {
        return;
      }
      long revision = stored.map(Entry::modRevision).orElse(0L);
      if (store.commit(Commit.replace(RESULT, revision, InternalKeys.encode(result)))
          instanceof CommitResult.Committed) {
        return;
      }
    }
  }

  private static Bytes reportKey(String server) {
    return Bytes.utf8(REPORTS + server);
  }
}
