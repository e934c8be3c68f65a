package io.binnacle.apimachinery.features;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// Fails after a new Kubernetes release is added, until each of its gates has been looked at.
class GateSupportTest {
  private static final String TABLE = "gate-support.txt";
  static final List<KubernetesRelease> RELEASES = KubernetesRelease.ALL;

  @ParameterizedTest
  @FieldSource("RELEASES")
  void everyGateIsClassifiedOnce(KubernetesRelease release) {
    List<String> classified = classified(release);

    assertThat(classified).as("gates in FeatureGate and " + TABLE).doesNotHaveDuplicates();
    assertThat(release.gates().keySet())
        .as("gates to add to FeatureGate or " + TABLE)
        .filteredOn(gate -> !classified.contains(gate))
        .isEmpty();
  }

  @Test
  void everyClassifiedGateExists() {
    assertThat(RELEASES.stream().flatMap(release -> classified(release).stream()).distinct())
        .as("gates that no release has")
        .filteredOn(gate -> RELEASES.stream().noneMatch(each -> each.gates().containsKey(gate)))
        .isEmpty();
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  void onlyTheEnumListsImplementedGates(KubernetesRelease release) {
    assertThat(release.rows(TABLE))
        .extracting(row -> row.get(1))
        .containsOnly("IRRELEVANT", "FIXED");
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  void aFixedGateHasTheValueOfTheRelease(KubernetesRelease release) {
    assertThat(release.rows(TABLE))
        .as("fixed gates whose feature is enabled in one release and disabled in another")
        .filteredOn(row -> row.get(1).equals("FIXED"))
        .filteredOn(row -> !row.get(2).equals(Boolean.toString(hasFeature(release, row.get(0)))))
        .isEmpty();
  }

  /// Before a gate exists, its feature is absent. After it is removed, its last default remains.
  private static boolean hasFeature(KubernetesRelease release, String gate) {
    return RELEASES.subList(0, RELEASES.indexOf(release) + 1).reversed().stream()
        .filter(each -> each.gates().containsKey(gate))
        .findFirst()
        .filter(each -> each.defaults().isEnabled(gate))
        .isPresent();
  }

  private static List<String> classified(KubernetesRelease release) {
    List<String> names = new ArrayList<>();
    release.rows(TABLE).forEach(row -> names.add(row.getFirst()));
    Stream.of(FeatureGate.values())
        .map(FeatureGate::gateName)
        .filter(gate -> !isImplementedLater(release, gate))
        .forEach(names::add);
    return names;
  }

  private static boolean isImplementedLater(KubernetesRelease release, String gate) {
    return release.support(gate) == GateSupport.FIXED
        && KubernetesRelease.LATEST.support(gate) == GateSupport.IMPLEMENTED;
  }
}
