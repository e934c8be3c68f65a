package io.binnacle.controllers.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.views.apps.v1.StatefulSet;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.OwnerReference;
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
    StatefulSet set =
        StatefulSet.of(
            TestCluster.parse(
                """
            metadata: {name: db, uid: S}
            spec:
              replicas: 1
              persistentVolumeClaimRetentionPolicy: {whenDeleted: %s, whenScaled: %s}
            """
                    .formatted(whenDeleted, whenScaled)));
    Pod pod = Pod.of(TestCluster.parse("metadata: {name: db-%d, uid: P}".formatted(ordinal)));
    StringBuilder owners = new StringBuilder();
    before.chars().forEach(owner -> owners.append("  - ").append(reference(owner, ordinal)));
    PersistentVolumeClaim claim =
        PersistentVolumeClaim.of(
            TestCluster.parse("metadata:\n  name: disk\n  ownerReferences:\n" + owners));

    StringBuilder result = new StringBuilder();
    for (OwnerReference owner :
        new PvcOwners(new StatefulSetRules(set), pod, ordinal)
            .applyTo(claim)
            .metadata()
            .ownerReferences()) {
      result.append(
          owner.controller().orElse(false) ? owner.uid() : owner.uid().toLowerCase(Locale.ROOT));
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
