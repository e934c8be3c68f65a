package io.binnacle.cluster.rotation;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tls.RotationPhase;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// What a server has done about a phase of a rotation.
///
/// @param id the id of the rotation
/// @param problem why the server is not in that phase; empty if it is
/// @param unrelated whether the server's files have no part in the rotation, as after a backup was
///   restored beside other keys
/// @param derivedKeys the derived keys that exist on the server
/// @param oldClients when clients last showed a certificate of the old CA, by its subject
record RotationReport(
    String id,
    RotationPhase phase,
    Optional<String> problem,
    boolean unrelated,
    Set<DerivedKey> derivedKeys,
    Map<String, Instant> oldClients) {
  private static final int MAX_CLIENTS = 20;

  RotationReport {
    derivedKeys = HashTables.setOf(derivedKeys);
    oldClients = HashTables.copyOf(oldClients);
  }

  static RotationReport entered(RotationRecord record, Set<DerivedKey> derivedKeys) {
    return new RotationReport(
        record.id(), record.phase(), Optional.empty(), false, derivedKeys, Map.of());
  }

  static RotationReport failed(RotationRecord record, String problem) {
    return new RotationReport(
        record.id(), record.phase(), Optional.of(problem), false, Set.of(), Map.of());
  }

  static RotationReport unrelatedTo(RotationRecord record) {
    return new RotationReport(
        record.id(),
        record.phase(),
        Optional.of("its DATA/pki does not have the keys of this rotation"),
        true,
        Set.of(),
        Map.of());
  }

  /// Returns whether this is about the record's rotation and phase, and not an earlier one.
  boolean answers(RotationRecord record) {
    return id.equals(record.id()) && phase == record.phase();
  }

  /// Returns this report with further clients. Only those that were seen last are kept.
  RotationReport withOldClients(Map<String, Instant> more) {
    Map<String, Instant> all = new HashMap<>(oldClients);
    more.forEach((subject, seen) -> all.merge(subject, seen, (a, b) -> a.isAfter(b) ? a : b));
    Map<String, Instant> latest =
        all.entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .limit(MAX_CLIENTS)
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    return new RotationReport(id, phase, problem, unrelated, derivedKeys, latest);
  }

  static RotationReport of(ObjectValue json) {
    ObjectValue clients = json.object("oldClients").orElse(ObjectValue.empty());
    return new RotationReport(
        json.text("id").orElseThrow(),
        json.text("phase").flatMap(RotationPhase::parse).orElseThrow(),
        json.text("problem"),
        json.flag("unrelated"),
        DerivedKey.fromJson(json.items("derivedKeys")),
        clients.names().stream()
            .collect(
                Collectors.toMap(
                    subject -> subject,
                    subject -> Instant.parse(clients.text(subject).orElseThrow()))));
  }

  ObjectValue toJson() {
    ObjectValue.Builder json =
        ObjectValue.builder()
            .put("id", id)
            .put("phase", phase.text())
            .put("unrelated", unrelated)
            .put("derivedKeys", DerivedKey.toJson(derivedKeys))
            .put("oldClients", oldClientsJson());
    problem.ifPresent(text -> json.put("problem", text));
    return json.build();
  }

  ObjectValue oldClientsJson() {
    ObjectValue.Builder json = ObjectValue.builder();
    oldClients.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .forEach(client -> json.put(client.getKey(), client.getValue().toString()));
    return json.build();
  }
}
