package io.binnacle.cluster.rotation;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.CaRotation;
import io.binnacle.tls.KeyPairFiles;
import io.binnacle.tls.PkiRotation;
import io.binnacle.tls.RotationPhase;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The cluster's latest rotation, as the store has it.
///
/// @param phase the phase that all servers are to enter
/// @param since when that phase was ordered
/// @param oldCa the certificate of the old `ca`, as PEM
/// @param newCa that of the new one
/// @param derivedKeys the keys that must survive the switch
/// @param sealed the new CAs with their keys, encrypted; only until the switch, by when all servers
///   have them
record RotationRecord(
    @JsonProperty(required = true) String id,
    RotationPhase phase,
    Instant since,
    @JsonProperty(value = "oldAuthority", required = true) String oldCa,
    @JsonProperty(value = "newAuthority", required = true) String newCa,
    @JsonSetter(contentNulls = Nulls.SKIP) Set<DerivedKey> derivedKeys,
    Optional<String> sealed) {
  RotationRecord {
    derivedKeys = Collections.unmodifiableSet(new TreeSet<>(derivedKeys));
  }

  static RotationRecord of(CaRotation rotation, PkiRotation pki, Instant now) throws SpiException {
    return new RotationRecord(
        rotation.id(),
        rotation.phase(),
        now,
        KeyPairFiles.pem(rotation.oldCa()),
        KeyPairFiles.pem(rotation.newCa()),
        Set.of(),
        rotation.phase() == RotationPhase.STARTED
            ? Optional.of(pki.seal(rotation))
            : Optional.empty());
  }

  /// Returns the record of a later phase.
  RotationRecord next(RotationPhase later, Instant now, Set<DerivedKey> keysToKeep) {
    return new RotationRecord(id, later, now, oldCa, newCa, keysToKeep, Optional.empty());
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
}
