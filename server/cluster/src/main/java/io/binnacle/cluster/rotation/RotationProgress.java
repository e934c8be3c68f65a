package io.binnacle.cluster.rotation;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.tls.CaHash;
import io.binnacle.tls.RotationPhase;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A rotation, and how far the servers are with its current phase.
record RotationProgress(RotationRecord record, List<ServerProgress> servers) {
  RotationProgress {
    servers = List.copyOf(servers);
  }

  /// @param report empty while the server has reported nothing about the phase
  record ServerProgress(RotationStore.Server server, Optional<RotationReport> report) {
    /// Returns why the server is not in the phase; empty if it is.
    Optional<String> obstacle() {
      if (report.isPresent()) {
        return report.get().problem();
      }
      return Optional.of(
          server.reachable()
              ? "it has not confirmed yet, or runs a release without CA rotation"
              : "it cannot be reached");
    }

    RotationStatus.Server status() {
      return new RotationStatus.Server(
          server.name(),
          obstacle().isEmpty(),
          report.isEmpty() && server.reachable(),
          report.map(RotationReport::oldClients).orElse(Map.of()),
          obstacle());
    }
  }

  /// Reads the reports about a record.
  ///
  /// @return empty if there is no record, or if no server has the keys of its rotation
  static Optional<RotationProgress> read(RotationStore store, Optional<RotationRecord> record)
      throws StorageException {
    if (record.isEmpty()) {
      return Optional.empty();
    }
    List<ServerProgress> servers = new ArrayList<>();
    for (RotationStore.Server server : store.servers()) {
      servers.add(new ServerProgress(server, store.report(server.name(), record.get())));
    }
    return servers.stream()
            .allMatch(server -> server.report().filter(RotationReport::unrelated).isPresent())
        ? Optional.empty()
        : Optional.of(new RotationProgress(record.get(), servers));
  }

  RotationPhase phase() {
    return record.phase();
  }

  /// Returns the servers that are not in the phase, each with the reason.
  List<String> unreadyServers() {
    return servers.stream()
        .flatMap(
            each -> each.obstacle().map(why -> each.server().name() + " (" + why + ")").stream())
        .toList();
  }

  /// Returns the derived keys that any server has.
  Set<DerivedKey> derivedKeys() {
    return servers.stream()
        .flatMap(server -> server.report().stream())
        .flatMap(report -> report.derivedKeys().stream())
        .collect(HashTables.toSet());
  }

  /// Returns the subjects of the old CA's certificates that were shown since a time.
  List<String> oldClientsSince(Instant time) {
    return servers.stream()
        .flatMap(server -> server.report().stream())
        .flatMap(report -> report.oldClients().entrySet().stream())
        .filter(client -> !client.getValue().isBefore(time))
        .map(client -> client.getKey())
        .distinct()
        .sorted()
        .toList();
  }

  RotationStatus status() throws SpiException {
    return new RotationStatus(
        record.phase().text(),
        record.since().truncatedTo(ChronoUnit.SECONDS).toString(),
        CaHash.of(record.oldCa()),
        CaHash.of(record.newCa()),
        servers.stream().map(ServerProgress::status).toList());
  }
}
