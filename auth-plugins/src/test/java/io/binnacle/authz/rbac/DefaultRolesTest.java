package io.binnacle.authz.rbac;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.kinds.rbac.PolicyRule;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultRolesTest {
  @Test
  void everyDefaultRoleAndBindingIsRead() {
    List<ObjectValue> objects = DefaultRoles.objects(KubernetesRelease.DEFAULT.defaults());
    assertThat(objects).hasSizeGreaterThan(100);
    assertThat(objects)
        .allSatisfy(object -> assertThat(object.text("metadata", "name").orElse("")).isNotEmpty());
    ObjectValue admin =
        objects.stream()
            .filter(o -> o.text("metadata", "name").orElse("").equals("cluster-admin"))
            .findFirst()
            .orElseThrow();
    assertThat(PolicyRule.of(admin)).isNotEmpty();
  }

  @Test
  void reconcilingAddsWhatIsMissingAndKeepsWhatWasAdded() {
    ObjectValue wanted =
        DefaultRoles.objects(KubernetesRelease.DEFAULT.defaults()).stream()
            .filter(o -> o.text("metadata", "name").orElse("").equals("system:basic-user"))
            .findFirst()
            .orElseThrow();
    ObjectValue bare = wanted.without("rules");
    assertThat(DefaultRoles.reconcile(wanted, bare).items("rules"))
        .containsAll(wanted.items("rules"));
    assertThat(DefaultRoles.reconcile(wanted, wanted)).isSameAs(wanted);
    ObjectValue off =
        bare.withAt(
            Value.of("false"),
            "metadata",
            "annotations",
            "rbac.authorization.kubernetes.io/autoupdate");
    assertThat(DefaultRoles.reconcile(wanted, off)).isSameAs(off);
  }

  @ParameterizedTest
  @CsvSource({
    "ClusterTrustBundle, clustertrustbundle",
    "PodCertificateRequest, podcertificaterequest",
    "DRADeviceTaintRules, devicetaintrule",
    "StorageVersionMigrator, storageversionmigration",
    "DRADeviceTaints, device-taint-eviction-controller",
    "DRAResourceClaimGranularStatusAuthorization, resourceclaims/binding",
  })
  void aGateDecidesWhetherRolesMentionItsResource(String gate, String resource) {
    for (String version : List.of("1.36", "1.37")) {
      KubernetesFeatures defaults = KubernetesRelease.of(version).defaults();
      for (boolean isEnabled : List.of(true, false)) {
        Set<String> gates = new HashSet<>(defaults.enabledGates());
        var _ = isEnabled ? gates.add(gate) : gates.remove(gate);
        List<ObjectValue> objects =
            DefaultRoles.objects(
                KubernetesFeatures.of(defaults.version(), gates, defaults.resources()));

        assertThat(objects.stream().anyMatch(o -> JsonWriter.text(o).contains(resource)))
            .as("%s=%s in %s", gate, isEnabled, version)
            .isEqualTo(isEnabled);
        assertThat(objects.stream().flatMap(o -> o.text("roleRef", "name").stream()))
            .isSubsetOf(
                objects.stream()
                    .filter(o -> !o.has("roleRef"))
                    .flatMap(o -> o.text("metadata", "name").stream())
                    .toList());
      }
    }
  }
}
