package io.binnacle.cluster.rotation;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.CaHash;
import io.binnacle.tls.RotationPhase;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A rotation, and how far the nodes are with its current phase.
record RotationProgress(RotationRecord record, List<NodeProgress> nodes) {
  RotationProgress {
    nodes = List.copyOf(nodes);
  }

  /// @param report empty while the node has reported nothing about the phase
  record NodeProgress(RotationStore.Node node, Optional<RotationReport> report) {
    /// Returns why the node is not in the phase; empty if it is.
    Optional<String> obstacle() {
      if (report.isPresent()) {
        return report.get().problem();
      }
      return Optional.of(
          node.reachable()
              ? "it has not confirmed yet, or runs a release without CA rotation"
              : "it cannot be reached");
    }

    ObjectValue toJson() {
      ObjectValue.Builder json =
          ObjectValue.builder()
              .put("name", node.name())
              .put("ready", obstacle().isEmpty())
              .put("pending", report.isEmpty() && node.reachable())
              .put(
                  "oldClients",
                  report.map(RotationReport::oldClientsJson).orElse(ObjectValue.empty()));
      obstacle().ifPresent(reason -> json.put("reason", reason));
      return json.build();
    }
  }

  /// Reads the reports about a record.
  ///
  /// @return empty if there is no record, or if no node has the keys of its rotation
  static Optional<RotationProgress> read(RotationStore store, Optional<RotationRecord> record)
      throws StorageException {
    if (record.isEmpty()) {
      return Optional.empty();
    }
    List<NodeProgress> nodes = new ArrayList<>();
    for (RotationStore.Node node : store.nodes()) {
      nodes.add(new NodeProgress(node, store.report(node.name(), record.get())));
    }
    return nodes.stream()
            .allMatch(node -> node.report().filter(RotationReport::unrelated).isPresent())
        ? Optional.empty()
        : Optional.of(new RotationProgress(record.get(), nodes));
  }

  RotationPhase phase() {
    return record.phase();
  }

  /// Returns the nodes that are not in the phase, each with the reason.
  List<String> unreadyNodes() {
    return nodes.stream()
        .flatMap(each -> each.obstacle().map(why -> each.node().name() + " (" + why + ")").stream())
        .toList();
  }

  /// Returns the derived keys that any node has.
  Set<DerivedKey> derivedKeys() {
    return nodes.stream()
        .flatMap(node -> node.report().stream())
        .flatMap(report -> report.derivedKeys().stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /// Returns the subjects of the old authority's certificates that were shown since a time.
  List<String> oldClientsSince(Instant time) {
    return nodes.stream()
        .flatMap(node -> node.report().stream())
        .flatMap(report -> report.oldClients().entrySet().stream())
        .filter(client -> !client.getValue().isBefore(time))
        .map(client -> client.getKey())
        .distinct()
        .sorted()
        .toList();
  }

  ObjectValue toJson() throws SpiException {
    return ObjectValue.builder()
        .put("phase", record.phase().text())
        .put("since", record.since().truncatedTo(ChronoUnit.SECONDS).toString())
        .put("oldAuthority", CaHash.of(record.oldAuthority()))
        .put("newAuthority", CaHash.of(record.newAuthority()))
        .put("nodes", new ListValue(nodes.stream().<Value>map(NodeProgress::toJson).toList()))
        .build();
  }
}
