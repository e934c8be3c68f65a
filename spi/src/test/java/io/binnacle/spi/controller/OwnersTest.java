package io.binnacle.spi.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import org.junit.jupiter.api.Test;

class OwnersTest {
  private static final GroupVersionKind KIND = GroupVersionKind.of("example.com/v1", "Team");
  private static final ObjectValue OWNER = object("ns", "web", "1");
  private static final ObjectValue CHILD = object("ns", "quota", "");

  private static ObjectValue object(String namespace, String name, String uid) {
    return ObjectValue.of(
        "metadata",
        ObjectValue.builder()
            .put("namespace", namespace)
            .put("name", name)
            .put("uid", uid)
            .build());
  }

  @Test
  void aControllerIsKnownByItsUid() {
    ObjectValue owned = Owners.withController(CHILD, KIND, OWNER);
    assertThat(Owners.controllerOf(owned))
        .contains(
            ObjectValue.builder()
                .put("apiVersion", "example.com/v1")
                .put("kind", "Team")
                .put("name", "web")
                .put("uid", "1")
                .put("controller", true)
                .put("blockOwnerDeletion", true)
                .build());
    assertThat(Owners.isControlledBy(owned, OWNER)).isTrue();
    assertThat(Owners.isControlledBy(/* object= */ owned, /* owner= */ object("ns", "web", "2")))
        .isFalse();
    assertThat(Owners.withController(owned, KIND, OWNER)).isSameAs(owned);
  }

  @Test
  void anOwnerBecomesTheControllerAndTheOthersStay() {
    ObjectValue other = ObjectValue.of("uid", Value.of("9"));
    ObjectValue shared =
        CHILD.withAt(
            ListValue.of(ObjectValue.of("uid", Value.of("1")), other),
            "metadata",
            "ownerReferences");
    assertThat(Owners.isControlledBy(shared, OWNER)).isFalse();
    assertThat(Owners.withController(shared, KIND, OWNER).objects("metadata", "ownerReferences"))
        .containsExactly(other, Owners.controllerReference(KIND, OWNER));
  }

  @Test
  void aClusterScopedOwnerControlsObjectsOfAnyNamespace() {
    ObjectValue owner = object("", "web", "1");
    assertThat(Owners.isControlledBy(Owners.withController(CHILD, KIND, owner), owner)).isTrue();
  }

  @Test
  void referencesThatCannotWorkAreRejected() {
    assertThatThrownBy(() -> Owners.withController(CHILD, KIND, object("other", "web", "1")))
        .hasMessage(
            "Team \"web\" cannot control \"quota\": the object must have the owner's namespace, other");
    assertThatThrownBy(() -> Owners.withController(CHILD, KIND, object("ns", "web", "")))
        .hasMessageContaining("no UID");
    ObjectValue owned = Owners.withController(CHILD, KIND, OWNER);
    assertThatThrownBy(
            () ->
                Owners.withController(
                    /* object= */ owned, KIND, /* owner= */ object("ns", "db", "2")))
        .hasMessageContaining("already has a controller");
  }
}
