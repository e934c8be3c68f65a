package io.binnacle.cluster.formation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataVolumeTest {
  private static final String DATA = "/var/lib/my data/store/";

  /// @param mount the root and the mount point of one mount, beside that of `/`
  private static DataVolume with(String mount) {
    return DataVolume.of(
        DATA,
        "22 1 8:1 / / rw - ext4 /dev/sda1 rw\n"
            + "23 22 8:2 / /var/lib/my rw - ext4 /dev/sda2 rw\n"
            + "24 22 8:16 "
            + mount
            + " rw shared:1 - ext4 /dev/sdb rw\n");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          volume not mounted   | / /var/lib/my\\040data          | / /mnt                            | true
          bind not mounted     | /k8s /var/lib/my\\040data       | / /mnt                            | true
          store not mounted    | / /var/lib/my\\040data/store    | / /mnt                            | true
          missing on the host  | /pvc-1 /var/lib/my\\040data     | /mnt/d/pvc-1 /var/lib/my\\040data | true
          new disk             | / /var/lib/my\\040data          | / /var/lib/my\\040data            | false
          new claim            | /d/pvc-1 /var/lib/my\\040data   | /d/pvc-2 /var/lib/my\\040data     | false
          never had a volume   | / /mnt                          | / /mnt                            | false
          has got a volume     | / /mnt                          | / /var/lib/my\\040data            | false
          """)
  void tellsAMissingVolumeFromALostDisk(String name, String before, String now, boolean isMissing) {
    assertThat(with(before).isMissingAt(with(now))).isEqualTo(isMissing);
  }

  @Test
  void anotherSystemShowsNothing() {
    assertThat(with("/ /var").isMissingAt(DataVolume.UNKNOWN)).isFalse();
    assertThat(DataVolume.UNKNOWN.isMissingAt(with("/ /mnt"))).isFalse();
  }
}
