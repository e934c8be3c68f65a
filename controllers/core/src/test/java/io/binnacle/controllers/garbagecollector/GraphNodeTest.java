package io.binnacle.controllers.garbagecollector;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GraphNodeTest {
  private static final Kind PODS =
      new Kind(
          "Pod",
          new GroupVersionKind("", "v1", "Pod"),
          GroupVersionResource.core("pods"),
          true,
          false);
  private static final String UID = "f81d4fae-7dec-41d0-a765-00a0c91e6bf6";

  private static GraphNode node(String uid, String resourceVersion) {
    ObjectValue metadata =
        ObjectValue.builder().put("uid", uid).put("resourceVersion", resourceVersion).build();
    return GraphNode.of(
        PODS, new ObjectKey("default", "web"), ObjectValue.of("metadata", metadata));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        UID,
        "00000000-0000-0000-0000-000000000000",
        "F81D4FAE-7DEC-41D0-A765-00A0C91E6BF6",
        "1-2-3-4-5",
        "other",
        ""
      })
  void aUidIsKeptAsItWasWritten(String uid) {
    assertThat(node(uid, "1").uid()).isEqualTo(uid);
  }

  @Test
  void onlyTheSameObjectUpdatesTheVersion() {
    GraphNode node = node(UID, "7");
    assertThat(node.updateVersion(node(UID.replace('6', '7'), "8"))).isFalse();
    assertThat(node.resourceVersion()).isEqualTo("7");
    assertThat(node.updateVersion(node(UID, "9000000000"))).isTrue();
    assertThat(node.resourceVersion()).isEqualTo("9000000000");
  }
}
