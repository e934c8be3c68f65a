package io.binnacle.server.storage;

import io.binnacle.cluster.join.JoinHandler;
import io.binnacle.cluster.maintenance.EtcdQuota;
import io.binnacle.cluster.maintenance.MembershipHandler;
import io.binnacle.cluster.release.ClusterFeatures;
import io.binnacle.encryption.Encryption;
import io.binnacle.kernel.audit.AuditTrail;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.server.context.ServerContext;
import io.binnacle.server.doctor.ClusterDefaults;
import io.binnacle.server.doctor.ServerDoctor;
import io.binnacle.server.lifecycle.StoreRetries;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What operators and joining servers need from the store: maintenance, membership and the doctor.
/// It answers before there is a quorum, so that they can find out why there is none. Thread-safe.
public final class StoreAdministration {
  private final StorageBackend storage;
  private final ServerContext server;
  private final Supplier<Encryption> encryption;
  private final ServerLeadership leadership;
  private final StartupErrors startupErrors;
  private volatile @Nullable StoreMaintenance maintenance;
  private volatile Optional<ServerDoctor> doctor = Optional.empty();
  private volatile List<PathHandler> operatorHandlers = List.of();
  private volatile @Nullable JoinHandler joinHandler;

  StoreAdministration(
      StorageBackend storage,
      ServerContext server,
      Supplier<Encryption> encryption,
      ServerLeadership leadership,
      StartupErrors startupErrors) {
    this.storage = storage;
    this.server = server;
    this.encryption = encryption;
    this.leadership = leadership;
    this.startupErrors = startupErrors;
  }

  /// Handles requests from now on. The store must be started.
  ///
  /// @param etcd the part of the store that belongs to etcd's clients; empty without the endpoint
  StoreMaintenance open(Optional<EtcdQuota> etcd) {
    joinHandler =
        new JoinHandler(
            storage.membership(),
            storage.leadership().map(Leadership::cluster),
            new ClusterFeatures(storage)::inUse,
            server.client(),
            server.options().dataDirectory().resolve("pki"),
            server.clock());
    StoreMaintenance current =
        new StoreMaintenance(
            storage,
            server.options(),
            etcd,
            encryption,
            leadership.identity(),
            server.clock(),
            server.random(),
            server.metrics());
    maintenance = current;
    ServerDoctor checks =
        new ServerDoctor(
            leadership.identity().node(),
            current.resourceChecks(server.options(), server.memoryShortage()),
            server.objects(),
            server.plugins(),
            encryption,
            server.metrics());
    doctor = Optional.of(checks);
    operatorHandlers =
        List.of(
            current.requestHandler(),
            current.reencryptionHandler(),
            checks.requestHandler(),
            new MembershipHandler(storage).routes());
    return current;
  }

  /// Answers the requests of joining nodes; returns empty for any other request.
  public Optional<Response> answerJoinRequest(RawRequest request, AuditTrail audit) {
    JoinHandler handler = joinHandler;
    if (handler != null) {
      return handler.answer(request, audit);
    }
    if (request.path().equals(JoinHandler.PATH)) {
      throw startupErrors.error();
    }
    return Optional.empty();
  }

  /// Answers requests to the paths for operators; returns empty for any other path.
  public Optional<Response> answerOperatorRequest(RawRequest request) {
    if (operatorHandlers.isEmpty() && request.path().startsWith("/binnacle/")) {
      throw startupErrors.error();
    }
    for (PathHandler handler : operatorHandlers) {
      Optional<Response> answer = handler.answer(request);
      if (answer.isPresent()) {
        return answer;
      }
    }
    return Optional.empty();
  }

  /// Starts the maintenance of the store; closing the result ends it. Waits for a quorum.
  public AutoCloseable startMaintenance() throws StorageException, InterruptedException {
    StoreMaintenance current = maintenance;
    if (current == null) {
      throw new IllegalStateException("the store is not open");
    }
    return StoreRetries.whileUnavailable(() -> current.start());
  }

  void startDoctor(ClusterDefaults defaults) {
    doctor.orElseThrow().start(defaults, server.background());
  }
}
