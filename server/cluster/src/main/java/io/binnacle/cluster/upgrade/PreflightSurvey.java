package io.binnacle.cluster.upgrade;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cluster.release.ServerVersions;
import io.binnacle.cluster.release.ServerVersions.Server;
import io.binnacle.cluster.release.VersionRecord;
import io.binnacle.cluster.store.InternalKeys;
import io.binnacle.json.Json;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.Release;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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

  /// A server's response to the request with this revision.
  record Notes(long request, Map<String, RestartPreflight> versions) {}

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
        Notes notes = Json.readStored(server.notes(), Notes.class);
        boolean isFresh = request > 0 && notes.request() >= request;
        Optional<RestartPreflight> reported =
            Optional.ofNullable(notes.versions().get(target.toString())).filter(_ -> isFresh);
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
    return InternalKeys.put(storage.store(), REQUEST, Bytes.utf8(servers.self()));
  }

  /// Ignores the requests so far. The last one stays in the store, and would otherwise make each
  /// starting server load the APIs of other versions.
  public void skipEarlierRequests() throws StorageException {
    answeredRequest = InternalKeys.localRevision(storage.store(), REQUEST);
  }

  void respondIfRequested() throws StorageException {
    long request = InternalKeys.localRevision(storage.store(), REQUEST);
    if (request <= answeredRequest) {
      return;
    }
    Map<String, RestartPreflight> versions = new TreeMap<>();
    for (KubernetesRelease release : KubernetesRelease.ALL) {
      if (Math.abs(release.minorsAfter(servers.served())) <= 1) {
        versions.put(release.toString(), preview.readiness(release));
      }
    }
    servers.annotate(Json.tree(new Notes(request, versions)));
    answeredRequest = request;
  }
}
