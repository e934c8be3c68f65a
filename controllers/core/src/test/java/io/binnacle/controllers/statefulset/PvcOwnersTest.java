package io.binnacle.controllers.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.spi.value.ObjectValue;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The StatefulSet `db` has the uid `S` and one pod; `db-0` and `db-1` have the uid `P`.
class PvcOwnersTest {
  private static final String SET = "{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: S%s}";
  private static final String OTHER = "{apiVersion: v1, kind: ConfigMap, name: other, uid: O%s}";

  @ParameterizedTest
  @CsvSource({
    // whenDeleted, whenScaled, ordinal, owners before, owners afterwards
    "Retain, Retain, 0, '',   ''",
    "Retain, Retain, 0, S,    ''",
    "Retain, Retain, 1, P,    ''",
    "Delete, Retain, 0, '',   S",
    "Delete, Retain, 1, P,    S",
    "Retain, Delete, 0, '',   ''",
    "Retain, Delete, 0, P,    ''",
    "Retain, Delete, 1, '',   P",
    "Delete, Delete, 0, P,    S",
    "Delete, Delete, 1, S,    P",
    // An owner that is not the controller stays; our own reference is corrected.
    "Delete, Delete, 0, o,    oS",
    "Delete, Delete, 0, s,    S",
    // Another controller decides.
    "Delete, Delete, 0, O,    O",
    "Delete, Delete, 0, OS,   O",
    "Retain, Retain, 0, O,    O",
    // An earlier object of the same name: garbage collection decides.
    "Delete, Delete, 0, X,    X",
  })
  void followThePolicy(
      String whenDeleted, String whenScaled, int ordinal, String before, String expected) {
    ObjectValue set =
        TestCluster.parse(
            """
            metadata: {name: db, uid: S}
            spec:
              replicas: 1
              persistentVolumeClaimRetentionPolicy: {whenDeleted: %s, whenScaled: %s}
            """
                .formatted(whenDeleted, whenScaled));
    ObjectValue pod = TestCluster.parse("metadata: {name: db-%d, uid: P}".formatted(ordinal));
    StringBuilder owners = new StringBuilder();
    before.chars().forEach(owner -> owners.append("  - ").append(reference(owner, ordinal)));
    ObjectValue claim = TestCluster.parse("metadata:\n  name: disk\n  ownerReferences:\n" + owners);

    StringBuilder result = new StringBuilder();
    for (OwnerReference owner :
        OwnerReference.of(new PvcOwners(new StatefulSetSpec(set), pod, ordinal).applyTo(claim))) {
      result.append(owner.isController() ? owner.uid() : owner.uid().toLowerCase(Locale.ROOT));
    }
    assertThat(result.toString()).isEqualTo(expected);
  }

  /// Returns an owner by a letter, which is small if it is not the controller.
  private static String reference(int letter, int ordinal) {
    String controller = ", controller: true, blockOwnerDeletion: true";
    return switch (letter) {
          case 'S' -> SET.formatted(controller);
          case 's' -> SET.formatted("");
          case 'P' ->
              "{apiVersion: v1, kind: Pod, name: db-%d, uid: P%s}".formatted(ordinal, controller);
          case 'X' -> SET.replace("uid: S", "uid: X").formatted(controller);
          case 'O' -> OTHER.formatted(controller);
          default -> OTHER.formatted("");
        }
        + "\n";
  }
}
