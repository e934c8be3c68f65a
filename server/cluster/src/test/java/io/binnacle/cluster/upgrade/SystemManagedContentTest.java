package io.binnacle.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.cluster.upgrade.CompatibilityFindings.Cause;
import io.binnacle.cluster.upgrade.CompatibilityFindings.Effect;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class SystemManagedContentTest {
  private static boolean explains(Effect effect, String resource, String field, String json) {
    return SystemManagedContent.explains(
        new Cause(effect, resource, field, ""),
        JsonReader.readStored(json.getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void aStatusFieldNeedsActionIfAClientWroteItOrItPreventsUpdates() {
    String pod =
        """
        {"metadata": {"managedFields": [
          {"manager": "kubelet", "fieldsV1": {"f:status": {"f:own": {}, "f:shared": {}}}},
          {"manager": "operator", "fieldsV1": {"f:status": {"f:shared": {}}}}]}}
        """;

    assertThat(explains(Effect.FIELD_UNKNOWN, "pods", "status.own[*].a", pod)).isTrue();
    assertThat(explains(Effect.FIELD_UNKNOWN, "pods", "status.shared[*].a", pod)).isFalse();
    assertThat(explains(Effect.FIELD_UNKNOWN, "pods", "spec.own", pod)).isFalse();
    assertThat(explains(Effect.UPDATE_REJECTED, "pods", "status.own", pod)).isFalse();
  }

  @Test
  void onlyTheTrustBundleOfTheServersNeedsNoAction() {
    String bundles = "clustertrustbundles.certificates.k8s.io";
    String own = "{\"spec\": {\"signerName\": \"kubernetes.io/kube-apiserver-serving\"}}";

    assertThat(explains(Effect.NOT_SERVED, bundles, "", own)).isTrue();
    assertThat(explains(Effect.NOT_SERVED, bundles, "", "{\"spec\": {}}")).isFalse();
  }
}
