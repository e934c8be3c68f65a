package io.binnacle.distribution.jar;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Tier;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Many users at once send small requests that need far more memory than a heap of 512 MiB has.
@Tag(Tier.FULL)
class MemoryBudgetIT {
  private static final int USERS = 8;
  private static final String SETS = "/apis/apps/v1/namespaces/default/replicasets";
  private static final String CORE = "/api/v1/namespaces/default/";
  private static final String PATCH = "application/merge-patch+json";
  private static final Pattern TOKEN = Pattern.compile("\"token\":\"([^\"]+)\"");

  @TempDir private Path folder;

  private static String create(AdminClient client, String path, String object) throws Exception {
    HttpResponse<String> response = client.post(path, object.replace('\'', '"'));
    assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    return response.body();
  }

  /// Returns a client that may edit the namespace `default`, and has its own share of the budget.
  private static AdminClient user(JarProcess server, AdminClient admin, String name)
      throws Exception {
    String metadata = "{'metadata':{'name':'" + name + "'}}";
    String accounts = "/api/v1/namespaces/" + name + "/serviceaccounts";
    create(admin, "/api/v1/namespaces", metadata);
    create(admin, accounts, metadata);
    create(
        admin,
        "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings",
        """
        {'metadata':{'name':'%1$s'},'roleRef':{'kind':'ClusterRole','name':'cluster-admin'},
         'subjects':[{'kind':'ServiceAccount','namespace':'%1$s','name':'%1$s'}]}
        """
            .formatted(name));
    Matcher token = TOKEN.matcher(create(admin, accounts + "/" + name + "/token", "{}"));
    assertThat(token.find()).isTrue();
    return AdminClient.withToken(server.kubeconfig(), token.group(1));
  }

  /// Returns a megabyte of JSON that takes twenty when it is parsed.
  private static String replicaSet(String name) {
    return """
    {"metadata":{"name":"%s"},"spec":{"replicas":0,"selector":{"matchLabels":{"a":"b"}},
     "template":{"metadata":{"labels":{"a":"b"}},
     "spec":{"containers":[{"name":"c","image":"x","args":[%s"a"]}]}}}}
    """
        .formatted(name, "\"a\",".repeat(250_000));
  }

  private static List<Callable<HttpResponse<String>>> requestsOf(AdminClient user) {
    String large = SETS + "/large";
    return List.of(
        () -> user.get(large + "?binnacleView=history"),
        () -> user.get(large + "?binnacleView=details"),
        () ->
            user.get(
                "/binnacle/ui/api/chain?resource=replicasets.apps&namespace=default&name=large"),
        () -> user.get(large + "?pretty=true"),
        () -> user.get(SETS + "?pretty=true"),
        () -> user.send("PATCH", large + "?dryRun=All", PATCH, "{\"spec\":{\"replicas\":1}}"),
        () -> user.post(SETS + "?dryRun=All", replicaSet("json")),
        () -> user.send("POST", SETS + "?dryRun=All", "application/yaml", replicaSet("yaml")));
  }

  @Test
  void eachRequestIsServedOrRejectedAndTheServerSurvives() throws Exception {
    List<AdminClient> users = new ArrayList<>();
    try (JarProcess server = JarProcess.ready(folder);
        AdminClient admin = server.admin();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      create(admin, SETS, replicaSet("large"));
      for (int i = 0; i < 8; i++) {
        String patch = "{\"metadata\":{\"annotations\":{\"n\":\"" + i + "\"}}}";
        assertThat(admin.send("PATCH", SETS + "/large", PATCH, patch).statusCode()).isEqualTo(200);
      }
      List<Callable<HttpResponse<String>>> burst = new ArrayList<>();
      for (int i = 0; i < USERS; i++) {
        users.add(user(server, admin, "user" + i));
        burst.addAll(requestsOf(users.getLast()));
      }

      List<Integer> statuses = new ArrayList<>();
      for (Future<HttpResponse<String>> response : threads.invokeAll(burst)) {
        statuses.add(response.get().statusCode());
      }

      assertThat(statuses).contains(429).isSubsetOf(200, 201, 429);
      for (Callable<HttpResponse<String>> alone : requestsOf(users.getFirst())) {
        assertThat(alone.call().statusCode()).isIn(200, 201);
      }
      eventually(
          () -> admin.get("/metrics").body().contains("binnacle_request_memory_reserved_bytes 0"));
      assertThat(server.complaints()).doesNotContain("OutOfMemoryError", "out of memory");
    } finally {
      users.forEach(AdminClient::close);
    }
  }

  @Test
  void workloadsWithHugeTemplatesDoNotStopTheControllers() throws Exception {
    String[] withNodes = {"--controllers=*", "--scheduler", "--nodes=1"};
    String unschedulable = "\"spec\":{\"nodeSelector\":{\"no\":\"node\"},\"containers\"";
    try (JarProcess server = JarProcess.ready(folder, withNodes);
        AdminClient admin = server.admin()) {
      eventually(() -> admin.get(CORE + "serviceaccounts/default").statusCode() == 200);
      create(
          admin,
          SETS,
          replicaSet("many")
              .replace("\"replicas\":0", "\"replicas\":500")
              .replace("\"spec\":{\"containers\"", unschedulable));
      eventually(() -> admin.get(CORE + "events").body().contains("no memory for this large pod"));
      eventually(() -> admin.get(CORE + "events").body().contains("FailedCreate"));

      create(
          admin,
          CORE + "pods",
          "{'metadata':{'name':'p'},'spec':{'containers':[{'name':'c','image':'x'}]}}");
      eventually(() -> admin.get(CORE + "pods/p").body().contains("\"phase\":\"Running\""));
      assertThat(server.complaints()).doesNotContain("OutOfMemoryError", "out of memory");
    }
  }

  private static String pod(String name, String prefix) {
    return """
    {'metadata':{'name':'%s'},'spec':{'containers':[{'name':'c','image':'x',
     'envFrom':[{'prefix':'%s','configMapRef':{'name':'keys'}}]}]}}
    """
        .formatted(name, prefix);
  }

  private static void assertThatOnlyTheLargePodFails(AdminClient admin, String small)
      throws Exception {
    create(admin, CORE + "pods", pod(small, "p"));
    eventually(() -> admin.get(CORE + "pods/" + small).body().contains("\"phase\":\"Running\""));
    eventually(() -> admin.get(CORE + "pods/large").body().contains("the limit of hollow nodes"));
  }

  @Test
  void aPodWithAHugeEnvironmentFailsAloneAlsoAfterARestart() throws Exception {
    String[] withNodes = {"--controllers=*", "--scheduler", "--nodes=1"};
    String keys =
        IntStream.range(0, 10_000).mapToObj("'k%d':''"::formatted).collect(Collectors.joining(","));
    try (JarProcess server = JarProcess.ready(folder, withNodes);
        AdminClient admin = server.admin()) {
      create(admin, CORE + "configmaps", "{'metadata':{'name':'keys'},'data':{" + keys + "}}");
      eventually(() -> admin.get(CORE + "serviceaccounts/default").statusCode() == 200);
      create(admin, CORE + "pods", pod("large", "p".repeat(100_000)));
      assertThatOnlyTheLargePodFails(admin, "before");
    }
    try (JarProcess server = JarProcess.ready(folder, withNodes);
        AdminClient admin = server.admin()) {
      assertThatOnlyTheLargePodFails(admin, "after");
    }
  }
}
