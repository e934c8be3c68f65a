package io.binnacle.cluster.maintenance;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.cluster.release.ClusterFeatures;
import io.binnacle.httpserver.Route;
import io.binnacle.httpserver.Router;
import io.binnacle.json.Json;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.StorageStatus;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles `/binnacle/status`, `/binnacle/backup`, `/binnacle/defragment` and `/binnacle/compact`.
/// Thread-safe.
public final class StoreMaintenanceHandler {
  private static final Logger LOG = LoggerFactory.getLogger(StoreMaintenanceHandler.class);

  private final StorageBackend storage;
  private final StorageQuota quota;
  private final StoreBackup backup;
  private final ServerIdentity identity;
  private final Supplier<ObjectValue> writeKeys;

  /// @param writeKeys describes the keys that this server encrypts with, by resource
  public StoreMaintenanceHandler(
      StorageBackend storage,
      StorageQuota quota,
      StoreBackup backup,
      ServerIdentity identity,
      Supplier<ObjectValue> writeKeys) {
    this.storage = storage;
    this.quota = quota;
    this.backup = backup;
    this.identity = identity;
    this.writeKeys = writeKeys;
  }

  record Compaction(@JsonProperty(required = true) long revision) {}

  public PathHandler routes() {
    return new Router(
        Route.get(ServerStatus.PATH, _ -> JsonResponses.of(status())),
        Route.get("/binnacle/backup", _ -> download()),
        Route.post("/binnacle/defragment", _ -> defragment()),
        Route.post("/binnacle/compact", call -> compact(call.request())));
  }

  /// Returns the status of the server and its store. Also works while the store is down, when
  /// operators need the status most.
  private ServerStatus status() {
    StorageHealth health = storage.health();
    String failure = health.message();
    Optional<ServerStatus.Usage> usage = Optional.empty();
    try {
      usage = Optional.of(usage(storage.maintenance().status()));
    } catch (StorageException e) {
      failure = failure.isEmpty() ? String.valueOf(e.getMessage()) : failure;
    }
    Optional<MemberList> members = Optional.empty();
    Optional<List<String>> features = Optional.empty();
    if (storage.membership().isPresent()) {
      try {
        members = Optional.of(MemberList.of(storage.membership().get()));
        features = Optional.of(new ClusterFeatures(storage).inUse());
      } catch (StorageException e) {
        LOG.atDebug().setCause(e).log("cannot read the members");
      }
    }
    Optional<Leadership> shared = storage.leadership().filter(_ -> storage.membership().isEmpty());
    return new ServerStatus(
        identity.name(),
        identity.version(),
        new ServerStatus.StoreStatus(identity.store(), usage),
        Optional.of(writeKeys.get()),
        new ServerStatus.Health(
            health.readable(), health.writable(), health.leader(), seconds(health.lag()), failure),
        members,
        features,
        shared.flatMap(Leadership::leader),
        shared.map(leadership -> leadership.servers().stream().sorted().toList()));
  }

  private ServerStatus.Usage usage(StorageStatus status) {
    Optional<EtcdQuota> etcd = quota.etcdQuota();
    return new ServerStatus.Usage(
        status.revision(),
        status.compactedRevision(),
        status.keys(),
        status.bytesOnDisk(),
        quota.usedBytes(status),
        quota.bytes(),
        quota.isReached(status),
        seconds(status.fsync()),
        seconds(status.commit()),
        etcd.map(EtcdQuota::bytesInUse),
        etcd.map(EtcdQuota::quotaBytes));
  }

  private static double seconds(Duration duration) {
    return duration.toNanos() / 1e9;
  }

  private Response download() throws StorageException {
    if (!storage.capabilities().contains(Capability.DURABLE)) {
      throw new StorageException(
          StorageException.Code.UNSUPPORTED,
          "the store " + identity.store() + " cannot write backups");
    }
    // Fails now if the store is unavailable: once the body has begun, no Status can be sent.
    storage.store().revision(Consistency.LINEARIZABLE);
    return new Response.LargeContent(
        200,
        "application/octet-stream",
        List.of(),
        out -> {
          try {
            backup.write(out);
          } catch (StorageException e) {
            LOG.atWarn().addKeyValue("cause", e.getMessage()).log("backup interrupted");
            throw new IOException("backup interrupted", e);
          }
        });
  }

  private Response defragment() throws StorageException {
    storage.maintenance().defragment();
    return JsonResponses.success();
  }

  private Response compact(RawRequest request) throws StorageException {
    Optional<Long> requested = requestedRevision(request.body().read());
    long newest = storage.store().revision(Consistency.LINEARIZABLE);
    long revision = requested.orElse(newest);
    if (revision < 1 || revision > newest) {
      throw ApiErrors.badRequest(
          "the revision " + revision + " does not exist; the latest is " + newest);
    }
    storage.maintenance().compact(revision);
    return JsonResponses.success();
  }

  /// Returns the revision in a body `{"revision": N}`; empty without a body.
  private static Optional<Long> requestedRevision(byte[] body) {
    Value json;
    try {
      json = body.length == 0 ? ObjectValue.empty() : JsonReader.read(body);
    } catch (MalformedException e) {
      throw ApiErrors.badRequest("the body is not JSON: " + e.getMessage());
    }
    try {
      return json.equals(ObjectValue.empty())
          ? Optional.empty()
          : Optional.of(Json.readStrictly(json, Compaction.class).revision());
    } catch (MalformedException e) {
      throw ApiErrors.badRequest("the body must be empty or {\"revision\": NUMBER}");
    }
  }
}
