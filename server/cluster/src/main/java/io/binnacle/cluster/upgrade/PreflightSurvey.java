package io.binnacle.cluster.upgrade;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cluster.release.ServerVersions;
import io.binnacle.cluster.release.ServerVersions.Server;
import io.binnacle.cluster.release.VersionRecord;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.Release;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Asks all servers for their [RestartPreflight]. A server requests it by writing to the store, and
/// each responds in its entry of the [ServerVersions]. A response covers every version that the
/// server can move to, so concurrent commands can share it. Thread-safe.
public final class PreflightSurvey {
  private static final Bytes REQUEST = Bytes.utf8("/binnacle/kubernetes-survey");
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final StorageBackend storage;
  private final ServerVersions servers;
  private final RestartPreview preview;
  private final Duration timeout;
  private volatile long answeredRequest;

  /// What is known about a server.
  ///
  /// @param readiness empty if it has not responded, or cannot serve the version next
  /// @param olderRelease the release of a member that does not support the version
  record Answer(
      Server server,
      boolean hasResponded,
      Optional<RestartPreflight> readiness,
      Optional<String> olderRelease) {}

  /// @param timeout how long to wait for servers that are running
  public PreflightSurvey(
      StorageBackend storage, ServerVersions servers, RestartPreview preview, Duration timeout) {
    this.storage = storage;
    this.servers = servers;
    this.preview = preview;
    this.timeout = timeout;
  }

  /// Needs a quorum. A server without others writes nothing.
  List<Answer> ask(KubernetesRelease target) throws StorageException, InterruptedException {
    Map<String, Optional<Release>> releases =
        storage.membership().map(Membership::releases).orElse(Map.of());
    long request = servers.all().size() > 1 ? writeRequest() : 0;
    Optional<RestartPreflight> own = Optional.of(preview.readiness(target));
    Deadline deadline = Deadline.after(timeout);
    while (true) {
      List<Answer> answers = new ArrayList<>();
      for (Server server : servers.all()) {
        boolean isSelf = server.name().equals(servers.self());
        boolean isFresh = request > 0 && server.notes().integer("request").orElse(0L) >= request;
        Optional<RestartPreflight> reported =
            server
                .notes()
                .object("versions", target.toString())
                .filter(_ -> isFresh)
                .map(RestartPreflight::of);
        Optional<String> older =
            releases
                .getOrDefault(server.name(), Optional.empty())
                .filter(release -> !VersionRecord.isSupported(target, release))
                .map(Release::version);
        answers.add(new Answer(server, isSelf || isFresh, isSelf ? own : reported, older));
      }
      if (deadline.passed() || answers.stream().noneMatch(PreflightSurvey::isAwaited)) {
        return answers;
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /// A server that has registered no version cannot respond either.
  private static boolean isAwaited(Answer answer) {
    return !answer.hasResponded()
        && answer.server().isRunning()
        && answer.server().version().isPresent()
        && answer.olderRelease().isEmpty();
  }

  private long writeRequest() throws StorageException {
    Change put = new Change.Put(REQUEST, Bytes.utf8(servers.self()), 0);
    return storage.store().commit(new Commit(List.of(), List.of(put), Deadline.usual())).revision();
  }

  private long lastRequest() throws StorageException {
    Optional<Entry> request = storage.store().read(REQUEST, ReadOptions.local()).entry();
    return request.map(Entry::modRevision).orElse(0L);
  }

  /// Ignores the requests so far. The last one stays in the store, and would otherwise make each
  /// starting server load the APIs of other versions.
  public void skipEarlierRequests() throws StorageException {
    answeredRequest = lastRequest();
  }

  void respondIfRequested() throws StorageException {
    long request = lastRequest();
    if (request <= answeredRequest) {
      return;
    }
    ObjectValue.Builder versions = ObjectValue.builder();
    for (KubernetesRelease release : KubernetesRelease.ALL) {
      if (Math.abs(release.minorsAfter(servers.served())) <= 1) {
        versions.put(release.toString(), preview.readiness(release).toJson());
      }
    }
    servers.annotate(
        ObjectValue.builder().put("request", request).put("versions", versions.build()).build());
    answeredRequest = request;
  }
}
