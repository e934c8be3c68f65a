package io.binnacle.cluster.doctor;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The keys of the store through which servers exchange their reports. All reads are local, so a
/// member needs no quorum for them. Thread-safe.
record ReportStore(Store store) {
  private static final Bytes REQUEST = Bytes.utf8("/binnacle/doctor/request");
  private static final Bytes RESULT = Bytes.utf8("/binnacle/doctor/result");
  private static final String REPORTS = "/binnacle/doctor/reports/";

  /// Requests new reports from all servers, and returns the revision of the request.
  long request(String requester) throws StorageException {
    return commit(List.of(), List.of(new Change.Put(REQUEST, Bytes.utf8(requester), 0))).revision();
  }

  /// Returns the revision of the last request; 0 if there was none.
  long lastRequest() throws StorageException {
    return read(REQUEST).map(Entry::modRevision).orElse(0L);
  }

  /// Returns the last report of each server, including former servers.
  Map<String, ServerReport> reports() throws StorageException {
    ListOptions all = new ListOptions(ReadOptions.local(), 0, /* keysOnly= */ false);
    Map<String, ServerReport> reports = new TreeMap<>();
    for (Entry entry : store.list(KeyRange.prefix(Bytes.utf8(REPORTS)), all).entries()) {
      reports.put(entry.key().utf8().substring(REPORTS.length()), ServerReport.of(json(entry)));
    }
    return reports;
  }

  Optional<ServerReport> report(String server) throws StorageException {
    return read(reportKey(server)).map(ReportStore::json).map(ServerReport::of);
  }

  void writeReport(String server, ServerReport report) throws StorageException {
    var _ = commit(List.of(), List.of(put(reportKey(server), report.toJson())));
  }

  void deleteReport(String server) throws StorageException {
    var _ = commit(List.of(), List.of(new Change.Delete(reportKey(server))));
  }

  SurveyResult result() throws StorageException {
    return read(RESULT).map(ReportStore::json).map(SurveyResult::of).orElse(SurveyResult.NONE);
  }

  /// Writes a result, unless a later survey has finished first.
  void writeResult(SurveyResult result) throws StorageException {
    while (true) {
      Optional<Entry> stored = store.read(RESULT, ReadOptions.latest()).entry();
      if (stored.isPresent() && SurveyResult.of(json(stored.get())).request() > result.request()) {
        return;
      }
      Condition unchanged = new Condition(RESULT, stored.map(Entry::modRevision).orElse(0L));
      if (commit(List.of(unchanged), List.of(put(RESULT, result.toJson())))
          instanceof CommitResult.Committed) {
        return;
      }
    }
  }

  private Optional<Entry> read(Bytes key) throws StorageException {
    return store.read(key, ReadOptions.local()).entry();
  }

  private CommitResult commit(List<Condition> conditions, List<Change> changes)
      throws StorageException {
    return store.commit(new Commit(conditions, changes, Deadline.usual()));
  }

  private static Bytes reportKey(String server) {
    return Bytes.utf8(REPORTS + server);
  }

  private static Change put(Bytes key, ObjectValue json) {
    return new Change.Put(key, Bytes.wrap(JsonWriter.write(json)), 0);
  }

  private static ObjectValue json(Entry entry) {
    return JsonReader.readStored(entry.value().unsafeArray());
  }
}
