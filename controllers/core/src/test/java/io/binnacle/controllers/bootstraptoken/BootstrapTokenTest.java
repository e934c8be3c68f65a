package io.binnacle.controllers.bootstraptoken;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.ControllersPlugin;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.token.BootstrapTokenSecret;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BootstrapTokenTest {
  private static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");
  private static final ObjectKey CLUSTER_INFO = new ObjectKey("kube-public", "cluster-info");
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster =
        TestCluster.start(directory, "bootstrap-signer-controller", "token-cleaner-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void controllersAreDisabledByDefault() {
    assertThat(new ControllersPlugin().controllers())
        .filteredOn(
            factory -> factory.name().matches("(bootstrap-signer|token-cleaner)-controller"))
        .hasSize(2)
        .noneMatch(ControllerFactory::isOnByDefault);
  }

  /// The expected texts are those of upstream's tests.
  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      textBlock =
          """
          "Hello from the other side. I must have called a thousand times.", VShe2taLd-YTrmWuRkcL_8QTNDHYxQIEBsAYYiIj1_8
          "", 7Ui1ALizW4jXphVUB7xUqC9vLYLL9RZeOFfVLoB7Tgk
          """)
  void signaturesAreThoseOfUpstream(String content, String signature) throws Exception {
    assertThat(DetachedSignature.of(content, "joshua", "my voice is my passcode"))
        .isEqualTo("eyJhbGciOiJIUzI1NiIsImtpZCI6Impvc2h1YSJ9.." + signature);
  }

  @ParameterizedTest
  @CsvSource({
    "abcdef, abcdef, secret, true, , true",
    "abcdef, abcdef, secret, true, 2026-01-01T00:00:01Z, true",
    "abcdef, abcdef, secret, true, 2026-01-01T00:00:00Z, false",
    "abcdef, abcdef, secret, true, soon, false",
    "abcdef, abcdef, secret, false, , false",
    "abcdef, abcdef, '', true, , false",
    "abcdef, fedcba, secret, true, , false",
    "other, other, secret, true, , false",
  })
  void onlyValidTokensSign(
      String name, String id, String secret, String usage, String expiration, boolean signs) {
    BootstrapTokenSecret token =
        new BootstrapTokenSecret(
            TestCluster.parse(
                secretOf(name, id, secret, usage, Optional.ofNullable(expiration).orElse(""))));
    assertThat(token.isForSigning(NOW)).isEqualTo(signs);
  }

  private static String secretOf(
      String name, String id, String secret, String usage, String expiration) {
    return """
    metadata: {name: bootstrap-token-%s, namespace: kube-system}
    type: bootstrap.kubernetes.io/token
    data: {token-id: "%s", token-secret: "%s", usage-bootstrap-signing: "%s", expiration: "%s"}
    """
        .formatted(name, encode(id), encode(secret), encode(usage), encode(expiration));
  }

  private static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private static ObjectValue clusterInfo() {
    return TestCluster.call(
            () -> cluster.client().fetch(CONFIG_MAPS, CLUSTER_INFO, "").orElseThrow())
        .object("data")
        .orElseThrow();
  }

  private static boolean exists(String token) {
    ObjectKey key = new ObjectKey("kube-system", "bootstrap-token-" + token);
    return TestCluster.call(
        () -> cluster.client().fetch(BootstrapTokenSecret.SECRETS, key, "").isPresent());
  }

  @Test
  void theClusterInfoIsSignedWithEachToken() {
    cluster.create(
        CONFIG_MAPS,
        """
            metadata: {name: cluster-info, namespace: kube-public}
            data: {kubeconfig: first, jws-kubeconfig-gone00: old, other: kept}
            """);
    eventually("an old signature is removed", () -> !clusterInfo().has("jws-kubeconfig-gone00"));
    assertThat(clusterInfo().text("other")).contains("kept");

    cluster.create(
        BootstrapTokenSecret.SECRETS, secretOf("abcdef", "abcdef", "secret", "true", ""));
    eventually("it is signed", () -> clusterInfo().has("jws-kubeconfig-abcdef"));
    Optional<String> first = clusterInfo().text("jws-kubeconfig-abcdef");

    TestCluster.call(
        () ->
            cluster
                .client()
                .patch(
                    CONFIG_MAPS,
                    CLUSTER_INFO,
                    "",
                    Patch.merge(TestCluster.parse("data: {kubeconfig: second}"))));
    eventually(
        "it is signed again when it changes",
        () -> !clusterInfo().text("jws-kubeconfig-abcdef").equals(first));
  }

  @Test
  void expiredTokensAreDeleted() {
    String soon = cluster.now().plusMillis(600).toString();
    cluster.create(
        BootstrapTokenSecret.SECRETS, secretOf("forever", "lasts0", "secret", "true", ""));
    cluster.create(
        BootstrapTokenSecret.SECRETS, secretOf("expire", "expire", "secret", "true", soon));
    eventually("the token is deleted", () -> !exists("expire"));
    assertThat(cluster.now()).isAfter(Instant.parse(soon));
    cluster.remains("the other one stays", () -> exists("forever"));
  }
}
