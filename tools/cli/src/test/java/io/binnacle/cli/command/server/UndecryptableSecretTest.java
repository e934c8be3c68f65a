package io.binnacle.cli.command.server;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.cli.ServerHere;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Tier;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A server with its controllers has lost the key of the Secrets `shop/lost` and `doomed/lost`.
@Tag(Tier.FULL)
class UndecryptableSecretTest {
  private static final String NAMESPACES = "/api/v1/namespaces";
  private static final String SHOP = NAMESPACES + "/shop/secrets";
  private static final String UNSAFE = "?ignoreStoreReadErrorWithClusterBreakingPotential=true";

  @SuppressWarnings("NullAway.Init")
  @TempDir
  private static Path folder;

  @SuppressWarnings("NullAway.Init")
  private static ServerHere server;

  @BeforeAll
  static void loseTheKey() throws Exception {
    Files.writeString(
        folder.resolve("audit.yaml"),
        "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata, verbs: [delete]}]}");
    server = start("old");
    for (String namespace : List.of("shop", "doomed")) {
      create(NAMESPACES, namespace);
      create(NAMESPACES + "/" + namespace + "/secrets", "lost");
    }
    server.close();
    server = start("new");
    for (String name : List.of("a", "b", "z")) {
      create(SHOP, name);
    }
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static ServerHere start(String key) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("encryption.yaml"),
            """
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources:
            - resources: [secrets]
              providers: [{aesgcm: {keys: [{name: %s, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}]
            """
                .formatted(key));
    return ServerHere.start(
        folder.resolve("data"),
        "--store=h2",
        "--nodes=0",
        "--authorization-mode=RBAC",
        "--encryption-provider-config=" + file,
        "--audit-policy-file=" + folder.resolve("audit.yaml"),
        "--audit-log-path=" + folder.resolve("audit.log"));
  }

  private static ApiResponse send(String method, String path, String body) throws Exception {
    return server.admin().send(method, path, "application/json", body);
  }

  private static ApiResponse get(String path) throws Exception {
    return server.admin().get(path);
  }

  private static void create(String collection, String name) throws Exception {
    post(collection, "{metadata: {name: " + name + "}}");
  }

  private static void post(String collection, String yaml) throws Exception {
    ApiResponse response = server.admin().send("POST", collection, "application/yaml", yaml);
    assertThat(response.status()).as(yaml).isEqualTo(201);
  }

  @ParameterizedTest
  @CsvSource({
    "namespaces/default/secrets?, false",
    "namespaces/shop/secrets?, true",
    "namespaces/shop/secrets?labelSelector=a, true",
    "namespaces/shop/secrets?fieldSelector=type%3DOpaque, true",
    "namespaces/shop/secrets?fieldSelector=metadata.name%3Da, false",
    "namespaces/shop/secrets?fieldSelector=metadata.name%3Dlost, true",
    "namespaces/shop/secrets?fieldSelector=metadata.name!%3Dlost, false",
    "secrets?, true",
    "secrets?fieldSelector=metadata.namespace%3Ddefault, false",
    "secrets?fieldSelector=metadata.name%3Da, false"
  })
  void aListOrWatchFailsOnlyIfItMayIncludeTheSecret(String query, boolean fails) throws Exception {
    assertThat(get("/api/v1/" + query).status()).isEqualTo(fails ? 500 : 200);
    try (InputStream events =
        server.admin().stream("/api/v1/" + query + "&watch=true&timeoutSeconds=1")) {
      String first =
          String.valueOf(
              new BufferedReader(new InputStreamReader(events, StandardCharsets.UTF_8)).readLine());
      assertThat(first.contains("unable to transform key")).as(first).isEqualTo(fails);
    }
  }

  @Test
  void thePagesBeforeTheSecretAreServed() throws Exception {
    ObjectValue page = get(SHOP + "?limit=2").object();
    assertThat(page.items("items")).hasSize(2);
    String next = page.text("metadata", "continue").orElseThrow();
    assertThat(get(SHOP + "?limit=2&continue=" + next).message()).contains("secrets/shop/lost");
    assertThat(get(SHOP + "?limit=3").status()).isEqualTo(500);
  }

  @Test
  void controllersKeepWorking() throws Exception {
    String other = NAMESPACES + "/other";
    create(NAMESPACES, "other");
    create(other + "/serviceaccounts", "robot");
    post(
        other + "/secrets",
        """
        metadata: {name: token, annotations: {kubernetes.io/service-account.name: robot}}
        type: kubernetes.io/service-account-token
        """);
    eventually(() -> get(other + "/secrets/token").object().text("data", "token").isPresent());

    post(
        other + "/secrets",
        """
        metadata:
          name: orphan
          ownerReferences: [{apiVersion: v1, kind: Secret, name: gone, uid: gone}]
        """);
    eventually(() -> get(other + "/secrets/orphan").status() == 404);

    post(other + "/resourcequotas", "{metadata: {name: quota}, spec: {hard: {secrets: 5}}}");
    eventually(() -> usedSecrets(other).equals("1"));
    assertThat(send("DELETE", other + "/secrets", "").status()).isEqualTo(200);
    eventually(() -> usedSecrets(other).equals("0"));

    assertThat(send("DELETE", other, "").status()).isEqualTo(200);
    eventually(() -> get(other).status() == 404);
  }

  private static String usedSecrets(String namespace) throws Exception {
    return get(namespace + "/resourcequotas/quota")
        .object()
        .text("status", "used", "secrets")
        .orElse("");
  }

  @Test
  void itsNamespaceIsDeletedAfterAnAuditedUnsafeDeletion() throws Exception {
    String doomed = NAMESPACES + "/doomed";
    create(doomed + "/secrets", "readable");
    assertThat(send("DELETE", doomed, "").status()).isEqualTo(200);
    eventually(() -> JsonWriter.text(get(doomed).object()).contains("secrets/doomed/lost"));
    assertThat(get(doomed + "/secrets/readable").status()).isEqualTo(404);
    assertThat(send("DELETE", doomed + "/secrets/lost", "").status()).isEqualTo(500);

    String options = "{\"ignoreStoreReadErrorWithClusterBreakingPotential\": true}";
    assertThat(send("DELETE", doomed + "/secrets/lost", options).object().text("status"))
        .hasValue("Success");

    eventually(() -> get(doomed).status() == 404);
    eventually(
        () ->
            Files.readAllLines(folder.resolve("audit.log")).stream()
                .anyMatch(
                    line ->
                        line.contains("doomed/secrets/lost")
                            && line.contains("apiserver.k8s.io/unsafe-delete-ignore-read-error")));
  }

  @Test
  void anUnsafeDeletionIsOnlyForOneUnreadableObject() throws Exception {
    assertThat(send("DELETE", SHOP + "/a" + UNSAFE, "").message())
        .contains("the object is decodable from storage");
    assertThat(send("DELETE", SHOP + UNSAFE, "").message())
        .contains("is not allowed with DELETECOLLECTION");
    assertThat(send("DELETE", SHOP + "/lost" + UNSAFE + "&dryRun=All", "").status()).isEqualTo(200);
    assertThat(get(SHOP + "/a").status()).isEqualTo(200);
    assertThat(get(SHOP + "/lost").status()).isEqualTo(500);
  }

  @Test
  void anUnsafeDeletionNeedsItsOwnVerb() throws Exception {
    String rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/shop";
    post(
        rbac + "/roles",
        """
        metadata: {name: delete}
        rules: [{apiGroups: [""], resources: [secrets], verbs: [delete]}]
        """);
    post(
        rbac + "/rolebindings",
        """
        metadata: {name: delete}
        subjects: [{kind: User, name: ann}]
        roleRef: {kind: Role, name: delete}
        """);
    Path kubeconfig = folder.resolve("ann.kubeconfig");
    ServerHere.run(
        "kubeconfig",
        "create",
        "--user=ann",
        "--output=" + kubeconfig,
        "--data-dir=" + folder.resolve("data"));

    try (ApiClient ann = ApiClient.of(kubeconfig)) {
      assertThat(ann.send("DELETE", SHOP + "/lost" + UNSAFE, "application/json", "").message())
          .contains("is forbidden: not permitted to do \"unsafe-delete-ignore-read-errors\"");
    }
    assertThat(get(SHOP + "/lost").status()).isEqualTo(500);
  }
}
