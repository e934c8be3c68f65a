package io.binnacle.cluster.rotation;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tls.CaRotation;
import io.binnacle.tls.KeyPairFiles;
import io.binnacle.tls.PkiRotation;
import io.binnacle.tls.RotationPhase;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/// The cluster's latest rotation, as the store has it.
///
/// @param phase the phase that all servers are to enter
/// @param since when that phase was ordered
/// @param oldCa the certificate of the old `ca`, as PEM
/// @param newCa that of the new one
/// @param sealed the new CAs with their keys, encrypted; only until the switch, by when all servers
///   have them
/// @param derivedKeys the keys that must survive the switch
record RotationRecord(
    String id,
    RotationPhase phase,
    Instant since,
    String oldCa,
    String newCa,
    Optional<String> sealed,
    Set<DerivedKey> derivedKeys) {
  RotationRecord {
    derivedKeys = HashTables.setOf(derivedKeys);
  }

  static RotationRecord of(CaRotation rotation, PkiRotation pki, Instant now) throws SpiException {
    return new RotationRecord(
        rotation.id(),
        rotation.phase(),
        now,
        KeyPairFiles.pem(rotation.oldCa()),
        KeyPairFiles.pem(rotation.newCa()),
        rotation.phase() == RotationPhase.STARTED
            ? Optional.of(pki.seal(rotation))
            : Optional.empty(),
        Set.of());
  }

  /// Returns the record of a later phase.
  RotationRecord next(RotationPhase later, Instant now, Set<DerivedKey> keysToKeep) {
    return new RotationRecord(id, later, now, oldCa, newCa, Optional.empty(), keysToKeep);
  }

  /// Returns whether a server that is in a rotation can go on to this phase, or is in it.
  boolean isReachableFrom(CaRotation rotation) {
    return id.equals(rotation.id()) && rotation.phase().leadsTo(phase);
  }

  /// Returns the `ca` that signs in this phase, as PEM.
  String signingCa() {
    return phase.signsWithNew() ? newCa : oldCa;
  }

  /// Returns the `ca` that this phase no longer trusts, as PEM.
  Optional<String> droppedCa() {
    return switch (phase) {
      case STARTED, SWITCHED -> Optional.empty();
      case FINISHED -> Optional.of(oldCa);
      case CANCELED -> Optional.of(newCa);
    };
  }

  static RotationRecord of(ObjectValue json) {
    return new RotationRecord(
        json.text("id").orElseThrow(),
        json.text("phase").flatMap(RotationPhase::parse).orElseThrow(),
        Instant.parse(json.text("since").orElseThrow()),
        json.text("oldAuthority").orElseThrow(),
        json.text("newAuthority").orElseThrow(),
        json.text("sealed"),
        DerivedKey.fromJson(json.items("derivedKeys")));
  }

  ObjectValue toJson() {
    ObjectValue.Builder json =
        ObjectValue.builder()
            .put("id", id)
            .put("phase", phase.text())
            .put("since", since.toString())
            .put("oldAuthority", oldCa)
            .put("newAuthority", newCa)
            .put("derivedKeys", DerivedKey.toJson(derivedKeys));
    sealed.ifPresent(text -> json.put("sealed", text));
    return json.build();
  }
}
