package io.binnacle.server.storage;

import io.binnacle.cluster.maintenance.StoreRetries;
import io.binnacle.encryption.Encryption;
import io.binnacle.server.formation.ServerFormation;
import io.binnacle.server.pki.ServerRotation;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The store of a server, and the parts that are created around it before it starts. Thread-safe.
///
/// @param observed the same store as the program that runs the server has wrapped it
/// @param existed whether the data directory had a store before this start
/// @param encryption returns the current encryption of stored objects
/// @param rotation empty if the server must not change its keys
/// @param formation empty without a cluster secret
public record StorageComponents(
    StorageBackend backend,
    StorageBackend observed,
    ServerLeadership leadership,
    boolean existed,
    Supplier<Encryption> encryption,
    Optional<ServerRotation> rotation,
    Optional<ServerFormation> formation,
    Optional<EtcdEndpointLifecycle> etcd) {

  /// Notes the verified client certificate of a request, for CA rotation.
  public void noteClient(List<X509Certificate> chain) {
    rotation.ifPresent(own -> own.noteClient(chain));
  }

  public void awaitQuorum() throws StorageException, InterruptedException {
    StoreRetries.whileUnavailable(() -> backend.store().revision(Consistency.LINEARIZABLE));
  }
}
