package io.binnacle.admission.featuregate;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugins that kube-apiserver has on by default, but that do nothing there
/// until their feature gates are on: `ClusterTrustBundle`, `GenericWorkload` and `WorkloadWithJob`.
/// This server has none of these features. It has the plugins so that flags can name them.
public final class FeatureGatePlugin implements Plugin {
  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        inactive("pod-group-protection", 1_250),
        inactive("cluster-trust-bundle-attest", 1_800),
        inactive("pod-group-workload-exists", 2_300),
        inactive("job-validation", 2_500));
  }

  private static AdmissionFactory<?> inactive(String name, int order) {
    return SimpleAdmissionFactory.of(name, order, _ -> new InactiveAdmission());
  }
}
