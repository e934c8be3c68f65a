package io.binnacle.admission.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.admission.FakeObjects;
import io.binnacle.admission.Notation;
import io.binnacle.admission.Requests;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.views.client.TypedReader;
import org.junit.jupiter.api.Test;

class NamespaceExistsTest {
  private final NamespaceExists plugin =
      new NamespaceExists(
          new TypedReader(
              new FakeObjects()
                  .put(GroupVersionResource.core("namespaces"), "{metadata: {name: a}}")));

  private static AdmissionRequest in(String metadata) {
    return Requests.create(
        GroupVersionResource.core("pods"), Notation.object("{metadata: " + metadata + "}"));
  }

  @Test
  void deniesRequestsInAMissingNamespace() throws Exception {
    assertThat(plugin.validate(in("{namespace: a}"))).isEqualTo(Verdict.allowed());
    assertThat(plugin.validate(in("{name: a}"))).isEqualTo(Verdict.allowed());
    assertThat(plugin.validate(in("{namespace: b}")))
        .isEqualTo(new Verdict.Denied(AdmissionErrors.notFound("namespaces", "b")));
  }
}
