package io.binnacle.controllers.volumebinder;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.PersistentVolume;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeDeletionTest {
  private static final String NO_DELETER =
      "error getting deleter volume plugin for volume \"pv\": ";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "binnacle.io/simulated | hostPath: {path: /var/lib/simulated/pv} | OfObject",
        "csi.example.com | csi: {driver: csi.example.com} | ByProvisioner",
        "'' | csi: {driver: csi.example.com} | ByProvisioner",
        "'' | hostPath: {path: /tmp/data} | OfObject",
        "'' | hostPath: {path: /data}"
            + " | host_path deleter only supports /tmp/.+ but received provided /data",
        "'' | nfs: {path: /data} | " + NO_DELETER + "no deletable volume plugin matched",
        "'' | local: {path: /data} | " + NO_DELETER + "no volume plugin matched",
        "kubernetes.io/glusterfs | glusterfs: {path: x}"
            + " | no volume plugin matched name: kubernetes.io/glusterfs",
      })
  void isUpToTheProvisioner(String provisioner, String source, String expected) {
    ObjectValue volume =
        TestCluster.parse(
            """
            metadata: {name: pv, annotations: {pv.kubernetes.io/provisioned-by: "%s"}}
            spec: {%s}
            """
                .formatted(provisioner, source));
    assertThat(
            switch (VolumeDeletion.of(PersistentVolume.of(volume))) {
              case VolumeDeletion.Impossible(String why) -> why;
              case VolumeDeletion.OfObject _ -> "OfObject";
              case VolumeDeletion.ByProvisioner _ -> "ByProvisioner";
            })
        .isEqualTo(expected);
  }
}
