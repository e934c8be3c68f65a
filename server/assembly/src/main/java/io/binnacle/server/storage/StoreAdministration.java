package io.binnacle.server.storage;

import io.binnacle.cluster.join.JoinHandler;
import io.binnacle.cluster.maintenance.EtcdQuota;
import io.binnacle.cluster.maintenance.StoreRetries;
import io.binnacle.cluster.release.ClusterDefault;
import io.binnacle.cluster.release.ClusterFeatures;
import io.binnacle.encryption.Encryption;
import io.binnacle.kernel.audit.AuditTrail;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.server.context.ServerContext;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What operators and joining servers need from the store: maintenance, membership and the doctor.
/// It answers before there is a quorum, so that they can find out why there is none. Thread-safe.
public final class StoreAdministration {
  private final StorageBackend storage;
  private final ServerContext server;
  private final Supplier<Encryption> encryption;
  private final StartupErrors startupErrors;
  private volatile @Nullable Opened opened;

  private record Opened(
      StoreServices services, JoinHandler joinHandler, List<PathHandler> operatorHandlers) {}

  StoreAdministration(
      StorageBackend storage,
      ServerContext server,
      Supplier<Encryption> encryption,
      StartupErrors startupErrors) {
    this.storage = storage;
    this.server = server;
    this.encryption = encryption;
    this.startupErrors = startupErrors;
  }

  /// Handles requests from now on. The store must be started.
  ///
  /// @param etcd the part of the store that belongs to etcd's clients; empty without the endpoint
  StoreMaintenance open(Optional<EtcdQuota> etcd) {
    JoinHandler joinHandler =
        new JoinHandler(
            storage.membership(),
            storage.leadership().map(Leadership::cluster),
            new ClusterFeatures(storage)::inUse,
            server.client(),
            server.options().dataDirectory().resolve("pki"),
            server.clock());
    StoreServices services =
        StoreServices.create(
            storage,
            server.options(),
            etcd,
            encryption,
            server.objects(),
            server.plugins(),
            server.memoryShortage(),
            server.clock(),
            server.random(),
            server.metrics());
    List<PathHandler> handlers = new ArrayList<>(services.handlers());
    handlers.add(services.maintenance().reencryptionHandler());
    opened = new Opened(services, joinHandler, List.copyOf(handlers));
    return services.maintenance();
  }

  /// Answers the requests of joining nodes; returns empty for any other request.
  public Optional<Response> answerJoinRequest(RawRequest request, AuditTrail audit) {
    Opened current = opened;
    if (current != null) {
      return current.joinHandler().answer(request, audit);
    }
    if (request.path().equals(JoinHandler.PATH)) {
      throw startupErrors.error();
    }
    return Optional.empty();
  }

  /// Answers requests to the paths for operators; returns empty for any other path.
  public Optional<Response> answerOperatorRequest(RawRequest request) {
    Opened current = opened;
    if (current == null) {
      if (request.path().startsWith("/binnacle/")) {
        throw startupErrors.error();
      }
      return Optional.empty();
    }
    for (PathHandler handler : current.operatorHandlers()) {
      Optional<Response> answer = handler.answer(request);
      if (answer.isPresent()) {
        return answer;
      }
    }
    return Optional.empty();
  }

  /// Starts the maintenance of the store; closing the result ends it. Waits for a quorum.
  public AutoCloseable startMaintenance() throws StorageException, InterruptedException {
    return StoreRetries.whileUnavailable(services().maintenance()::start);
  }

  void startDoctor(Set<ClusterDefault> defaults) {
    services().doctor().start(defaults, server.background());
  }

  private StoreServices services() {
    Opened current = opened;
    if (current == null) {
      throw new IllegalStateException("the store is not open");
    }
    return current.services();
  }
}
