package io.binnacle.controllers.serviceaccount;

import static io.binnacle.controllers.cluster.TestCluster.call;
import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Secret;
import io.binnacle.views.core.v1.ServiceAccount;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceAccountControllersTest {
  private static final GroupVersionResource NAMESPACES = GroupVersionResource.core("namespaces");
  private static final GroupVersionResource ACCOUNTS = ServiceAccount.TYPE.resource();
  private static final GroupVersionResource SECRETS = Secret.TYPE.resource();

  @TempDir static Path directory;
  private static Path keys;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    keys = directory.resolve("pki");
    cluster =
        TestCluster.start(
            directory,
            Map.of(
                "serviceaccount-controller",
                ObjectValue.empty(),
                "serviceaccount-token-controller",
                ObjectValue.builder()
                    .put("root-ca-file", keys.resolve("ca.crt").toString())
                    .put("service-account-private-key-file", keys.resolve("sa.key").toString())
                    .build()));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static Optional<ObjectValue> defaultAccount(String namespace) {
    return call(() -> cluster.client().fetch(ACCOUNTS, new ObjectKey(namespace, "default"), ""));
  }

  private static void createSecret(String name, String account) {
    cluster.create(
        SECRETS,
        """
            metadata: {name: %s, annotations: {kubernetes.io/service-account.name: %s}}
            type: kubernetes.io/service-account-token
            """
            .formatted(name, account));
  }

  private static Optional<String> data(String secret, String name) {
    return cluster
        .find(SECRETS, secret)
        .flatMap(found -> found.text("data", name))
        .map(text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
  }

  @Test
  void givesEachNamespaceADefaultAccount() {
    cluster.create(NAMESPACES, "metadata: {name: team}");
    eventually("the account exists", () -> defaultAccount("team").isPresent());
    ObjectValue first = defaultAccount("team").orElseThrow();
    call(
        () -> {
          cluster.client().delete(ACCOUNTS, AnyObject.of(first).key(), ObjectValue.empty());
          return true;
        });
    eventually(
        "there is a new one",
        () ->
            defaultAccount("team")
                .filter(account -> !AnyObject.of(account).uid().equals(AnyObject.of(first).uid()))
                .isPresent());
  }

  @Test
  void fillsSecretsWithTokens() throws Exception {
    ObjectValue account = cluster.create(ACCOUNTS, "metadata: {name: builder}");
    createSecret("builder-token", "builder");
    eventually("the Secret has a token", () -> data("builder-token", "token").isPresent());

    ObjectValue secret = cluster.get(SECRETS, "builder-token");
    assertThat(AnyObject.of(secret).annotation(TokenSecret.ACCOUNT_UID))
        .contains(AnyObject.of(account).uid());
    assertThat(data("builder-token", "namespace")).contains("default");
    assertThat(data("builder-token", "ca.crt")).contains(Files.readString(keys.resolve("ca.crt")));

    String token = data("builder-token", "token").orElseThrow();
    int dot = token.lastIndexOf('.');
    Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
    signature.initVerify(publicKey());
    signature.update(token.substring(0, dot).getBytes(StandardCharsets.US_ASCII));
    assertThat(signature.verify(Base64.getUrlDecoder().decode(token.substring(dot + 1)))).isTrue();
    String claims =
        new String(
            Base64.getUrlDecoder().decode(token.substring(token.indexOf('.') + 1, dot)),
            StandardCharsets.UTF_8);
    assertThat(claims)
        .contains("\"iss\":\"https://here\"")
        .contains("\"sub\":\"system:serviceaccount:default:builder\"")
        .contains(
            "\"secret\":{\"name\":\"builder-token\",\"uid\":\""
                + AnyObject.of(secret).uid()
                + "\"}");
    cluster.remains("the token", () -> data("builder-token", "token").equals(Optional.of(token)));
  }

  private static PublicKey publicKey() throws Exception {
    String pem = Files.readString(keys.resolve("sa.pub")).replaceAll("-----[A-Z ]+-----", "");
    return KeyFactory.getInstance("EC")
        .generatePublic(new X509EncodedKeySpec(Base64.getMimeDecoder().decode(pem)));
  }

  @Test
  void deletesTokensWithTheirAccount() {
    cluster.create(ACCOUNTS, "metadata: {name: leaver}");
    createSecret("leaver-token", "leaver");
    eventually("the Secret has a token", () -> data("leaver-token", "token").isPresent());
    cluster.delete(ACCOUNTS, "leaver", "");
    eventually("the Secret is gone", () -> cluster.find(SECRETS, "leaver-token").isEmpty());

    createSecret("orphan-token", "nobody");
    eventually("so is one without an account", () -> data("orphan-token", "token").isEmpty());
    eventually("and it is deleted", () -> cluster.find(SECRETS, "orphan-token").isEmpty());
  }

  @Test
  void removesDeletedTokensFromTheirAccount() {
    cluster.create(
        ACCOUNTS, "{metadata: {name: old}, secrets: [{name: old-token}, {name: other}]}");
    cluster.create(ACCOUNTS, "{metadata: {name: guest}, secrets: [{name: old-token}]}");
    createSecret("old-token", "old");
    eventually("the Secret has a token", () -> data("old-token", "token").isPresent());
    cluster.delete(SECRETS, "old-token", "");
    eventually(
        "the account no longer names it",
        () ->
            cluster
                .get(ACCOUNTS, "old")
                .items("secrets")
                .equals(List.<Value>of(ObjectValue.of("name", Value.of("other")))));
    assertThat(cluster.get(ACCOUNTS, "guest").items("secrets")).hasSize(1);
  }
}
