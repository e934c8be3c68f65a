package io.binnacle.cluster.rotation;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.binnacle.tls.RotationPhase;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// What a server has done about a phase of a rotation.
///
/// @param id the id of the rotation
/// @param unrelated whether the server's files have no part in the rotation, as after a backup was
///   restored beside other keys
/// @param derivedKeys the derived keys that exist on the server
/// @param oldClients when clients last showed a certificate of the old CA, by its subject
/// @param problem why the server is not in that phase; empty if it is
record RotationReport(
    @JsonProperty(required = true) String id,
    RotationPhase phase,
    boolean unrelated,
    @JsonSetter(contentNulls = Nulls.SKIP) Set<DerivedKey> derivedKeys,
    Map<String, Instant> oldClients,
    Optional<String> problem) {
  private static final int MAX_CLIENTS = 20;

  RotationReport {
    derivedKeys = Collections.unmodifiableSet(new TreeSet<>(derivedKeys));
    oldClients = Collections.unmodifiableMap(new TreeMap<>(oldClients));
  }

  static RotationReport entered(RotationRecord record, Set<DerivedKey> derivedKeys) {
    return new RotationReport(
        record.id(), record.phase(), false, derivedKeys, Map.of(), Optional.empty());
  }

  static RotationReport failed(RotationRecord record, String problem) {
    return new RotationReport(
        record.id(), record.phase(), false, Set.of(), Map.of(), Optional.of(problem));
  }

  static RotationReport unrelatedTo(RotationRecord record) {
    return new RotationReport(
        record.id(),
        record.phase(),
        true,
        Set.of(),
        Map.of(),
        Optional.of("its DATA/pki does not have the keys of this rotation"));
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
    return new RotationReport(id, phase, unrelated, derivedKeys, latest, problem);
  }
}
