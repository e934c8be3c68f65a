package io.binnacle.examples.copier;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.binnacle.examples.copier.FakeClient.Create;
import io.binnacle.examples.copier.FakeClient.Delete;
import io.binnacle.examples.copier.FakeClient.Event;
import io.binnacle.examples.copier.FakeClient.Update;
import io.binnacle.examples.copier.FakeClient.Write;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Each test sets up a state, and looks at what one reconciliation writes.
class ConfigMapCopierTest {
  private static final ObjectKey COPY_KEY = new ObjectKey("shop", "motd");
  private static final ObjectValue ORIGINAL =
      object("default", "motd").withAt(Value.of("true"), "metadata", "labels", "copy");
  private static final ObjectValue COPY =
      object("shop", "motd")
          .withAt(
              Value.of("default"), "metadata", "annotations", "examples.binnacle.io/copied-from");

  private final FakeInformer configMaps = new FakeInformer();
  private final FakeInformer namespaces = new FakeInformer();
  private final ConfigMapCopier copier =
      new ConfigMapCopier(
          "default",
          resource -> resource.resource().equals("namespaces") ? namespaces : configMaps);

  @BeforeEach
  void createNamespaces() {
    namespaces.put(object("", "default"));
    namespaces.put(object("", "shop"));
  }

  private static ObjectValue object(String namespace, String name) {
    return ObjectValue.empty()
        .withAt(Value.of(namespace), "metadata", "namespace")
        .withAt(Value.of(name), "metadata", "name");
  }

  private static ObjectValue withText(ObjectValue configMap, String text) {
    return configMap.withAt(Value.of(text), "data", "text");
  }

  private static ObjectValue withLogo(ObjectValue configMap) {
    return configMap.withAt(Value.of("AAEC"), "binaryData", "logo");
  }

  private List<Write> reconcile(ObjectKey key, ObjectValue... existing) throws SpiException {
    List.of(existing).forEach(configMaps::put);
    List<Write> writes = new ArrayList<>();
    assertEquals(new Result.Done(), copier.reconcile(key, new FakeClient(writes)));
    return writes;
  }

  private List<ObjectKey> triggeredBy(String resource, ObjectValue changed) {
    return copier.triggers().stream()
        .filter(trigger -> trigger.resource().resource().equals(resource))
        .flatMap(trigger -> trigger.keys().apply(changed).stream())
        .toList();
  }

  @Test
  void aMissingCopyIsCreatedWithTextAndBinaryData() throws Exception {
    ObjectValue copy = withLogo(withText(COPY, "hello")).withoutAt("metadata", "namespace");
    assertEquals(
        List.of(new Create("shop", copy), new Event("Copied to namespace shop")),
        reconcile(COPY_KEY, withLogo(withText(ORIGINAL, "hello"))));
  }

  @Test
  void aCopyThatDiffersIsUpdated() throws Exception {
    assertEquals(
        List.of(new Update(withText(COPY, "new"))),
        reconcile(COPY_KEY, withText(ORIGINAL, "new"), withLogo(withText(COPY, "old"))));
  }

  @Test
  void aCopyThatIsRightIsNotWrittenEvenIfItIsEmpty() throws Exception {
    assertEquals(List.of(), reconcile(COPY_KEY, withText(ORIGINAL, "a"), withText(COPY, "a")));
    assertEquals(List.of(), reconcile(COPY_KEY, ORIGINAL, COPY));
  }

  @Test
  void aCopyIsDeletedWithoutAnOriginalOrItsLabel() throws Exception {
    assertEquals(List.of(new Delete(COPY_KEY)), reconcile(COPY_KEY, COPY));
    assertEquals(List.of(new Delete(COPY_KEY)), reconcile(COPY_KEY, object("default", "motd")));
  }

  @Test
  void somebodyElsesConfigMapIsNeitherDeletedNorChanged() throws Exception {
    assertEquals(List.of(), reconcile(COPY_KEY, object("shop", "motd")));
    assertEquals(List.of(), reconcile(COPY_KEY, withText(ORIGINAL, "hello")));
  }

  @Test
  void nothingIsCopiedToANamespaceThatIsDeleted() throws Exception {
    namespaces.put(
        object("", "shop")
            .withAt(Value.of("2026-01-01T00:00:00Z"), "metadata", "deletionTimestamp"));
    assertEquals(List.of(), reconcile(COPY_KEY, ORIGINAL));
    assertEquals(List.of(), reconcile(new ObjectKey("gone", "motd")));
  }

  @Test
  void changesOfOriginalsCopiesAndNamespacesLeadToTheCopy() {
    configMaps.put(ORIGINAL);
    assertEquals(
        List.of(new ObjectKey("default", "motd"), COPY_KEY), triggeredBy("configmaps", ORIGINAL));
    assertEquals(List.of(COPY_KEY), triggeredBy("configmaps", COPY));
    assertEquals(List.of(COPY_KEY), triggeredBy("namespaces", object("", "shop")));
  }
}
