package io.binnacle.admission.protection;

import static io.binnacle.admission.Requests.list;
import static io.binnacle.admission.Requests.named;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.admission.Requests;
import io.binnacle.admission.WorkloadFeatures;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.kinds.pod.PodGroup;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

class PodGroupProtectionTest {
  private static final GroupVersionResource GROUPS = PodGroup.TYPE.resource();

  private final PodGroupProtection plugin = new PodGroupProtection(WorkloadFeatures.served());

  @Test
  void addsTheFinalizerOnceAndOnlyToNewGroups() {
    ObjectValue held =
        named("x")
            .withAt(
                list(Value.of("scheduling.k8s.io/podgroup-protection")), "metadata", "finalizers");

    assertThat(plugin.mutate(Requests.create(GROUPS, named("x"))))
        .isEqualTo(new Mutation.Changed(held, List.of()));
    assertThat(plugin.mutate(Requests.create(GROUPS, held))).isEqualTo(new Mutation.Unchanged());
    assertThat(plugin.handles(Operation.CREATE, GROUPS, "")).isTrue();
    assertThat(plugin.handles(Operation.UPDATE, GROUPS, "")).isFalse();
  }

  @Test
  void ignoresACustomResourceOfTheSameName() {
    var withoutGroups = new PodGroupProtection(KubernetesRelease.of("1.36").defaults());

    assertThat(withoutGroups.handles(Operation.CREATE, GROUPS, "")).isFalse();
  }
}
