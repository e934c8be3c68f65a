package io.binnacle.cluster.maintenance;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.cluster.store.InternalKeys;
import io.binnacle.encryption.Encryption;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.threads.TimerCoalescing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks that all servers encrypt with the same keys. A server requests their keys by writing to
/// the store, and each responds by writing a key of its own. So a response is never older than the
/// request, and shared stores need no connections between their servers. Thread-safe.
public final class EncryptionKeyConsistencyCheck {
  private static final Logger LOG = LoggerFactory.getLogger(EncryptionKeyConsistencyCheck.class);
  private static final Bytes REQUEST = Bytes.utf8("/binnacle/write-keys");
  private static final Duration REQUEST_POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration RESPONSE_POLL_INTERVAL = Duration.ofMillis(100);

  private final StorageBackend storage;
  private final String self;
  private final Supplier<Encryption> encryption;
  private final Duration timeout;

  /// @param self the name of this server
  /// @param timeout how long to wait for the other servers
  public EncryptionKeyConsistencyCheck(
      StorageBackend storage, String self, Supplier<Encryption> encryption, Duration timeout) {
    this.storage = storage;
    this.self = self;
    this.encryption = encryption;
    this.timeout = timeout;
  }

  /// @param request the revision of the request
  /// @param outdated whether the server's configuration file has changes that it has not loaded
  record KeyReport(
      long request,
      @JsonProperty(required = true) ObjectValue keys,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean outdated) {}

  /// Returns the keys that all servers encrypt with, by resource.
  ///
  /// @throws ApiException 409 naming a server that has other keys or does not report its keys
  ObjectValue requireSame() throws StorageException, InterruptedException {
    if (!encryption.get().isCurrent()) {
      throw notLoaded(self);
    }
    ObjectValue own = freshKeys();
    List<String> others = servers().stream().filter(server -> !server.equals(self)).toList();
    if (others.isEmpty()) {
      return own;
    }
    long request = InternalKeys.put(storage.store(), REQUEST, Bytes.utf8(self));
    Deadline deadline = Deadline.after(timeout);
    for (String server : others) {
      ObjectValue keys = awaitKeys(server, request, deadline);
      if (!keys.equals(own)) {
        throw conflict(
            ("server %s encrypts %s, but server %s encrypts %s; put the same key first on all"
                    + " servers, then run the command again")
                .formatted(server, describe(keys), self, describe(own)));
      }
    }
    return own;
  }

  private List<String> servers() throws StorageException {
    if (storage.membership().isPresent()) {
      return storage.membership().get().members().stream().map(Member::id).toList();
    }
    List<String> servers = storage.leadership().map(Leadership::servers).orElse(List.of(self));
    if (servers.isEmpty()) {
      throw conflict(
          "the store cannot list its servers right now, so their encryption keys are unknown; try"
              + " again later");
    }
    return servers;
  }

  private ObjectValue awaitKeys(String server, long request, Deadline deadline)
      throws StorageException, InterruptedException {
    while (true) {
      Optional<KeyReport> response = responseTo(request, server);
      if (response.isPresent()) {
        if (response.get().outdated()) {
          throw notLoaded(server);
        }
        return response.get().keys();
      }
      if (deadline.passed()) {
        throw conflict(
            "server "
                + server
                + " does not report its encryption keys, so it may still write with an old"
                + " key: it is down or unreachable. Start or remove it, then run the command again");
      }
      Thread.sleep(RESPONSE_POLL_INTERVAL);
    }
  }

  /// Responds to the requests of other servers, until interrupted.
  public void run() throws InterruptedException {
    while (true) {
      TimerCoalescing.sleep(REQUEST_POLL_INTERVAL);
      try {
        respondIfRequested();
      } catch (StorageException | RuntimeException e) {
        LOG.atDebug().setCause(e).log("cannot report the encryption keys; retrying");
      }
    }
  }

  void respondIfRequested() throws StorageException {
    long request = InternalKeys.localRevision(storage.store(), REQUEST);
    if (request > 0 && responseTo(request, self).isEmpty()) {
      // In this order, a reload in between cannot pass the old keys off as current.
      boolean outdated = !encryption.get().isCurrent();
      Bytes report = InternalKeys.encode(new KeyReport(request, freshKeys(), outdated));
      InternalKeys.put(storage.store(), responseKey(self), report);
    }
  }

  /// Key services are otherwise checked only once a minute.
  private ObjectValue freshKeys() {
    Encryption current = encryption.get();
    current.checkKeyServices();
    return current.writeKeys();
  }

  private static String describe(ObjectValue keys) {
    return keys.isEmpty() ? "nothing" : String.join(" and ", Encryption.describe(keys));
  }

  /// Success would tell the administrator to remove a key that the server still writes with.
  private static ApiException notLoaded(String server) {
    return conflict(
        "server "
            + server
            + " has not loaded the changes to its EncryptionConfiguration; restart it, or see its"
            + " log if it reloads the file, then run the command again");
  }

  private static ApiException conflict(String message) {
    return new ApiException(Status.failure(409, "Conflict", message));
  }

  private static Bytes responseKey(String server) {
    return Bytes.utf8(REQUEST.utf8() + "/" + server);
  }

  /// Returns a server's response to this request or a later one.
  private Optional<KeyReport> responseTo(long request, String server) throws StorageException {
    return InternalKeys.read(
            storage.store(), responseKey(server), ReadOptions.local(), KeyReport.class)
        .filter(report -> report.request() >= request);
  }
}
