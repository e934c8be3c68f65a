package io.binnacle.cli.undelete;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RestoreOrderTest {
  private static Copy copy(String apiVersion, String kind, String name, String... owners) {
    List<Value> references =
        Stream.of(owners).<Value>map(owner -> ObjectValue.of("uid", Value.of(owner))).toList();
    ObjectValue metadata =
        ObjectValue.builder()
            .put("name", name)
            .put("uid", name)
            .put("ownerReferences", new ListValue(references))
            .build();
    return Copy.of(
        ObjectValue.builder()
            .put("apiVersion", apiVersion)
            .put("kind", kind)
            .put("metadata", metadata)
            .build(),
        "");
  }

  @Test
  void aControllerFindsAllThatItHadMadeForAnObject() {
    List<Copy> copies =
        List.of(
            copy("autoscaling/v2", "HorizontalPodAutoscaler", "hpa"),
            copy("apps/v1", "Deployment", "operator"),
            copy("example.com/v1", "Queue", "queue"),
            copy("apps/v1", "Deployment", "broker", "queue"),
            copy("apps/v1", "ReplicaSet", "broker-1", "broker"),
            copy("v1", "Secret", "token", "shop"),
            copy("v1", "ServiceAccount", "account"),
            copy("v1", "PersistentVolumeClaim", "claim"),
            copy("v1", "Namespace", "shop"),
            copy("v1", "ServiceAccount", "default"),
            copy("apiextensions.k8s.io/v1", "CustomResourceDefinition", "crd"));
    assertThat(RestoreOrder.of(copies))
        .map(Copy::uid)
        .containsExactly(
            "crd",
            "default",
            "shop",
            "claim",
            "account",
            "token",
            "broker-1",
            "broker",
            "queue",
            "operator",
            "hpa");
  }

  @Test
  void objectsThatOwnEachOtherReturnOnce() {
    assertThat(
            RestoreOrder.of(
                List.of(copy("v1", "ConfigMap", "a", "b"), copy("v1", "ConfigMap", "b", "a"))))
        .map(Copy::uid)
        .containsExactly("b", "a");
  }
}
