package io.binnacle.examples.copier;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.binnacle.plugintest.PluginTestServer;
import io.binnacle.plugintest.TestClient;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Each test has its own control plane, in which the controller runs with its own permissions.
class ConfigMapCopierTest {
  private static final String ORIGINAL = "/api/v1/namespaces/default/configmaps/motd";
  private static final String COPY = "/api/v1/namespaces/shop/configmaps/motd";

  @AutoClose
  private final PluginTestServer server = PluginTestServer.start(ConfigMapCopierPlugin.class, "");

  private final TestClient admin = server.admin();

  @BeforeEach
  void createNamespace() {
    admin.create("/api/v1/namespaces", "metadata: {name: shop}").requireSuccess();
  }

  private void createOriginal() {
    server.apply(
        """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: motd, namespace: default, labels: {copy: "true"}}
        data: {text: hello}
        binaryData: {logo: AAEC}
        """);
  }

  private String textOf(String path) {
    return admin.get(path).object().text("data", "text").orElseThrow();
  }

  @Test
  void textAndBinaryDataAreCopiedInOneWrite() {
    createOriginal();
    assertEquals("hello", textOf(COPY));
    assertEquals("AAEC", admin.get(COPY).object().text("binaryData", "logo").orElseThrow());
    assertEquals(1, server.controlPlane().history(COPY).size());
  }

  @Test
  void aNewNamespaceGetsACopy() {
    createOriginal();
    admin.create("/api/v1/namespaces", "metadata: {name: blog}").requireSuccess();
    assertEquals("hello", textOf("/api/v1/namespaces/blog/configmaps/motd"));
  }

  @Test
  void aCopyFollowsTheOriginal() {
    createOriginal();
    admin.patch(ORIGINAL, "{data: {text: new}, binaryData: null}").requireSuccess();
    assertEquals("new", textOf(COPY));
    assertEquals(List.of(), admin.get(COPY).object().get("binaryData").stream().toList());

    admin.patch(COPY, "data: {text: edited}").requireSuccess();
    assertEquals("new", textOf(COPY));
  }

  @Test
  void aCopyIsDeletedWithTheOriginal() {
    createOriginal();
    admin.delete(ORIGINAL).requireSuccess();
    assertEquals(404, admin.get(COPY).status());
  }

  @Test
  void aCopyIsDeletedWhenTheOriginalLosesItsLabel() {
    createOriginal();
    admin.patch(ORIGINAL, "metadata: {labels: null}").requireSuccess();
    assertEquals(404, admin.get(COPY).status());
  }

  @Test
  void anUnrelatedConfigMapIsNeitherChangedNorDeleted() {
    admin
        .create("/api/v1/namespaces/shop/configmaps", "{metadata: {name: motd}, data: {text: own}}")
        .requireSuccess();
    createOriginal();
    admin.delete(ORIGINAL).requireSuccess();
    assertEquals("own", textOf(COPY));
  }

  @Test
  void nothingIsCopiedToATerminatingNamespace() {
    admin.patch("/api/v1/namespaces/shop", "metadata: {finalizers: [a.io/b]}").requireSuccess();
    admin.delete("/api/v1/namespaces/shop").requireSuccess();
    createOriginal();
    assertEquals(404, admin.get(COPY).status());
  }
}
