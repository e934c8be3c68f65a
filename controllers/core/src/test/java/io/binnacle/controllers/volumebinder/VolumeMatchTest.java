package io.binnacle.controllers.volumebinder;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeMatchTest {
  private static PersistentVolume volume(String name, String spec) {
    return PersistentVolume.of(
        TestCluster.parse(
            "{metadata: {name: %s, labels: {disk: %s}}, status: {phase: Available}, spec: {%s}}"
                .formatted(name, name, spec)));
  }

  private static PersistentVolumeClaim claim(String spec) {
    return PersistentVolumeClaim.of(
        TestCluster.parse(
            """
        metadata: {name: data, namespace: default, uid: "1"}
        spec: {resources: {requests: {storage: 5Gi}}, accessModes: [ReadWriteOnce], %s}
        """
                .formatted(spec)));
  }

  private static String size(String size) {
    return "capacity: {storage: %s}, accessModes: [ReadWriteOnce]".formatted(size);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "capacity: {storage: 5Gi}, accessModes: [ReadWriteOnce] | ''",
        "capacity: {storage: 6G}, accessModes: [ReadWriteOnce, ReadOnlyMany] | ''",
        "capacity: {storage: 5G}, accessModes: [ReadWriteOnce] | requested PV is too small",
        "capacity: {storage: 5Gi}, accessModes: [ReadWriteMany] | incompatible accessMode",
        "capacity: {storage: 5Gi}, accessModes: [ReadWriteOnce], volumeMode: Block"
            + " | incompatible volumeMode",
        "capacity: {storage: 5Gi}, accessModes: [ReadWriteOnce], storageClassName: fast"
            + " | storageClassName does not match",
        "capacity: {storage: 5Gi}, accessModes: [ReadWriteOnce], volumeAttributesClassName: gold"
            + " | volumeAttributesClassName does not match",
      })
  void reportsWhyARequestedVolumeDoesNotFit(String spec, String reason) {
    PersistentVolume volume = volume("pv", spec);
    assertThat(VolumeMatch.mismatch(volume, claim("")).orElse("")).isEqualTo(reason);
    assertThat(VolumeMatch.isAvailableTo(volume, claim(""))).isEqualTo(reason.isEmpty());
  }

  @Test
  void choosesTheVolumeWithTheLeastSurplus() {
    List<PersistentVolume> volumes =
        List.of(
            volume(
                "shared", "capacity: {storage: 5Gi}, accessModes: [ReadWriteOnce, ReadOnlyMany]"),
            volume("large", size("20Gi")),
            volume("medium", size("10Gi")),
            volume("small", size("1Gi")));
    assertThat(VolumeMatch.best(claim(""), volumes)).map(PersistentVolume::name).contains("medium");
    assertThat(VolumeMatch.best(claim("selector: {matchLabels: {disk: large}}"), volumes))
        .map(PersistentVolume::name)
        .contains("large");
    assertThat(VolumeMatch.best(claim("selector: {matchLabels: {disk: small}}"), volumes))
        .isEmpty();
  }

  @Test
  void takesAReservedVolumeWhateverItsClass() {
    String reserved = ", storageClassName: fast, claimRef: {namespace: default, name: data";
    PersistentVolume byName = volume("a", size("5Gi") + reserved + "}");
    PersistentVolume byUid = volume("b", size("5Gi") + reserved + ", uid: \"1\"}");
    PersistentVolume ofOther = volume("c", size("5Gi") + reserved + ", uid: \"2\"}");
    PersistentVolume tooSmall = volume("d", size("1Gi") + reserved + "}");
    assertThat(VolumeMatch.reserved(claim(""), List.of(byName))).contains(byName);
    assertThat(VolumeMatch.reserved(claim(""), List.of(byUid))).contains(byUid);
    assertThat(VolumeMatch.reserved(claim(""), List.of(ofOther, tooSmall))).isEmpty();
    assertThat(VolumeMatch.best(claim("storageClassName: fast"), List.of(byName))).isEmpty();
  }
}
