package io.binnacle.admission.imagepull;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.admission.Notation;
import io.binnacle.admission.Requests;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import org.junit.jupiter.api.Test;

class AlwaysPullImagesTest {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");

  private final AlwaysPullImages plugin = new AlwaysPullImages();

  private static ObjectValue pod(String spec) {
    return Notation.object("{metadata: {name: x}, spec: {" + spec + "}}");
  }

  /// Its policy is immutable, so that a pod from the time before the plugin can still be labelled.
  @Test
  void aPodWithoutANewImageStaysAsItIs() {
    ObjectValue old = pod("containers: [{image: a, imagePullPolicy: Never}, {image: b}]");
    ObjectValue updated = pod("containers: [{image: b, imagePullPolicy: Never}]");

    assertThat(plugin.mutate(Requests.update(PODS, updated, old)))
        .isEqualTo(new Mutation.Unchanged());
    assertThat(plugin.validate(Requests.update(PODS, updated, old))).isEqualTo(Verdict.allowed());
  }

  @Test
  void aLaterPluginMayNotChangeThePolicyAgain() {
    ObjectValue one = pod("containers: [{image: a, imagePullPolicy: Never}]");
    ObjectValue two =
        pod(
            "containers: [{image: a, imagePullPolicy: Always}], initContainers: [{image: a,"
                + " imagePullPolicy: Never}], volumes: [{name: a}, {image: {pullPolicy: Never}}]");

    assertThat(plugin.validate(Requests.create(PODS, one)))
        .isEqualTo(new Verdict.Denied(Status.failure(500, "", refused("containers[0].imagePull"))));
    assertThat(plugin.validate(Requests.create(PODS, two)))
        .isEqualTo(
            new Verdict.Denied(
                Status.failure(
                    500,
                    "",
                    "["
                        + refused("initContainers[0].imagePull")
                        + ", "
                        + refused("volumes[1].image.pull")
                        + "]")));
  }

  private static String refused(String field) {
    return "pods \"x\" is forbidden: spec."
        + field
        + "Policy: Unsupported value: \"Never\": supported values: \"Always\"";
  }
}
