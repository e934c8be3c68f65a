package io.binnacle.apis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.kernel.engine.EngineClient.Answer;
import io.binnacle.spi.value.ObjectValue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Updates of DRA and storage objects on Kubernetes 1.34, which disables most of their features.
class DisabledDeviceFieldsTest {
  private final EngineFixture engine = new EngineFixture(KubernetesRelease.of("1.34").defaults());

  DisabledDeviceFieldsTest() throws Exception {}

  @AfterEach
  void stop() {
    engine.close();
  }

  @Test
  void droppedFieldsRaiseTheGenerationOfASlice() {
    ObjectValue slice =
        patched(
            "/apis/resource.k8s.io/v1/resourceslices",
            "{'driver':'d','nodeName':'n','pool':{'name':'p','resourceSliceCount':1},'devices':[{'name':'a'}]}",
            "",
            "{'spec':{'devices':[{'name':'a','bindsToNode':true}]}}");

    assertThat(slice.objects("spec", "devices").getFirst().names()).containsExactly("name");
    assertThat(slice.integer("metadata", "generation")).contains(2L);
  }

  @Test
  void theStatusOfAClaimLosesTheFieldsOfDisabledFeatures() {
    ObjectValue claim =
        patched(
            "/apis/resource.k8s.io/v1/namespaces/default/resourceclaims",
            "{'devices':{'requests':[{'name':'r','exactly':{'deviceClassName':'c'}}]}}",
            "/status",
            """
            {'status':{'allocation':{'allocationTimestamp':'2026-01-01T00:00:00Z','devices':{'results':[
            {'request':'r','driver':'d','pool':'p','device':'a','shareID':'s','consumedCapacity':{'a':'1'},
            'bindingConditions':['A'],'bindingFailureConditions':['B']}]}}}}
            """);

    ObjectValue allocation = claim.object("status", "allocation").orElseThrow();
    assertThat(allocation.names()).containsExactly("devices");
    assertThat(allocation.objects("devices", "results").getFirst().names())
        .containsExactly("request", "driver", "pool", "device");
  }

  @Test
  void theErrorsOfAnAttachmentHaveNoCode() {
    ObjectValue attachment =
        patched(
            "/apis/storage.k8s.io/v1/volumeattachments",
            "{'attacher':'a','nodeName':'n','source':{'persistentVolumeName':'v'}}",
            "/status",
            "{'status':{'attachError':{'errorCode':1},'detachError':{'errorCode':1}}}");

    assertThat(attachment.at("status", "attachError", "errorCode")).isEmpty();
    assertThat(attachment.at("status", "detachError", "errorCode")).isEmpty();
  }

  private ObjectValue patched(String collection, String spec, String subresource, String patch) {
    String object = "{'metadata':{'name':'x'},'spec':" + spec + "}";
    assertThat(engine.send("POST " + collection, object.replace('\'', '"')).code()).isEqualTo(201);
    Answer answer = engine.patch(collection + "/x" + subresource, patch.replace('\'', '"'));
    assertThat(answer.code()).isEqualTo(200);
    return answer.body();
  }
}
