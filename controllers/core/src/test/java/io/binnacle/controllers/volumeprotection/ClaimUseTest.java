package io.binnacle.controllers.volumeprotection;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimUseTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ephemeral: {}                                | this  | 30 | true
          ephemeral: {}                                | this  | 0  | false
          ephemeral: {}                                | other | 30 | false
          persistentVolumeClaim: {claimName: pod-data} | this  | 0  | true
          """)
  void aPodHoldsOnlyClaimsThatItCanMount(String volume, String owner, int grace, boolean isUsed) {
    ObjectValue pod =
        TestCluster.parse(
            """
            metadata: {name: pod, uid: this, deletionTimestamp: '2026-01-01T00:00:00Z',
              deletionGracePeriodSeconds: %d}
            spec: {nodeName: node, volumes: [{name: data, %s}]}
            """
                .formatted(grace, volume));
    ObjectValue claim =
        TestCluster.parse(
            """
            metadata:
              name: pod-data
              ownerReferences: [{apiVersion: v1, kind: Pod, name: pod, uid: %s, controller: true}]
            """
                .formatted(owner));
    assertThat(PvcProtectionController.uses(Pod.of(pod), PersistentVolumeClaim.of(claim)))
        .isEqualTo(isUsed);
  }
}
