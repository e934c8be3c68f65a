package io.binnacle.servertests.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.exchange.WatchBody;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What a request was authorized as is what it gets: nobody comes by a path to objects that he was
/// not asked about.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Tier.FULL)
@Tag(Suite.FUZZ)
class AuthorizedPathsTest {
  private static final long SEED = TestRun.current().seed(AuthorizedPathsTest.class, 42);

  /// After so many requests there are new objects, since many are deleted.
  private static final int PLANTED = 200;

  private static final Pattern UID = Pattern.compile("\"uid\":\"([0-9a-f-]{36})\"");

  @TempDir private static Path directory;
  private static FuzzedServer server;

  /// By their uids.
  private final Map<String, ObjectValue> known = new HashMap<>();

  @BeforeAll
  static void start() throws Exception {
    server = new FuzzedServer(directory);
    for (String team : List.of("team-a", "team-b")) {
      create("/api/v1/namespaces", "'metadata':{'name':'" + team + "'}");
    }
    create(
        "/apis/rbac.authorization.k8s.io/v1/namespaces/team-a/rolebindings",
        "'metadata':{'name':'owner'},"
            + "'roleRef':{'apiGroup':'rbac.authorization.k8s.io','kind':'ClusterRole',"
            + "'name':'cluster-admin'},"
            + "'subjects':[{'apiGroup':'rbac.authorization.k8s.io','kind':'User','name':'owner'}]");
    awaitOwner();
  }

  private static void create(String path, String members) {
    RawRequest request =
        Walk.request("POST", path, Map.of(), "application/json", Walk.object(members), "");
    assertThat(server.handle(request).status()).as(path).isEqualTo(201);
  }

  /// Roles are read by a watch of their own.
  private static void awaitOwner() throws InterruptedException {
    RawRequest own =
        Walk.request(
            "GET",
            "/api/v1/namespaces/team-a",
            Map.of(),
            "application/json",
            ObjectValue.empty(),
            "owner");
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    while (server.handle(own).status() != 200) {
      assertThat(System.nanoTime()).as("the binding counts").isLessThan(end);
      Thread.sleep(10);
    }
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  /// Last, since it deletes whatever it comes to, roles too.
  @Test
  @Order(Integer.MAX_VALUE)
  void nothingIsReadOrWrittenThatWasNotAuthorizedAsThat() throws Exception {
    Map<Integer, Integer> statuses = new TreeMap<>();
    List<String> found = new ArrayList<>();
    List<String> names = List.of();
    int read = 0;
    int written = 0;
    IntPredicate rounds = TestRun.current().rounds(4_000, 1_000_000);
    for (int i = 0; rounds.test(i) && found.size() < 5; i++) {
      if (i % PLANTED == 0) {
        Walk.clearing(names).forEach(server::handle);
        known.clear();
        names = List.of("a" + i, "b" + i);
        for (RawRequest planting : Walk.planting(names)) {
          assertThat(server.handle(planting).status()).as(planting.path()).isEqualTo(201);
        }
      }
      RawRequest request =
          new Walk(Choices.random(SEED + 0x9E3779B97F4A7C15L * (i + 1)), names).next();
      server.mark();
      Response response = server.handle(request);
      statuses.merge(response.status(), 1, Integer::sum);
      List<AccessRequest> asked = RecordingAuthorizer.asked();
      List<FuzzedServer.Written> changed = server.written();
      changed.forEach(change -> learn(change.object()));
      List<ObjectValue> told = told(text(response));
      Stream.concat(
              changed.stream().map(c -> Touched.written(c.object(), c.created())),
              told.stream().map(o -> Touched.read(o, response instanceof Response.Watch)))
          .filter(touched -> asked.stream().noneMatch(touched::allowedBy))
          .findFirst()
          .ifPresent(
              touched ->
                  found.add(
                      "%s %s %s: %s was touched, authorized was %s%n"
                          .formatted(
                              request.method(),
                              request.path(),
                              request.query().byName(),
                              touched,
                              asked)));
      read += told.size();
      written += changed.size();
    }
    System.out.printf("AuthorizedPathsTest: %s, %d read, %d written%n", statuses, read, written);
    assertThat(found).isEmpty();
    int requests = statuses.values().stream().mapToInt(n -> n).sum();
    assertThat(Math.min(read, written)).isGreaterThan(requests / 20);
  }

  private void learn(ObjectValue object) {
    object.text("metadata", "uid").ifPresent(uid -> known.put(uid, object));
  }

  /// The stored objects that an answer tells of.
  private List<ObjectValue> told(String text) {
    List<ObjectValue> told = new ArrayList<>();
    Matcher uids = UID.matcher(text);
    while (uids.find()) {
      if (!known.containsKey(uids.group(1))) {
        server.objects().forEach(this::learn);
      }
      Optional.ofNullable(known.get(uids.group(1))).ifPresent(told::add);
    }
    return told;
  }

  /// Rights by a RoleBinding count in its namespace, whatever the ClusterRole allows.
  @ParameterizedTest
  @CsvSource({
    "GET, /api/v1/namespaces/team-a/namespaces",
    "GET, /api/v1/namespaces/team-a/namespaces?watch=true",
    "GET, /api/v1/namespaces/team-a/namespaces?fieldSelector=metadata.name%3Dteam-b",
    "GET, /api/v1/watch/namespaces/team-a/namespaces",
    "GET, /api/v1/watch/namespaces/team-a/namespaces/team-b",
    "GET, /api/v1/namespaces/team-a/namespaces/team-b",
    "GET, /api/v1/namespaces/team-a/namespaces/team-a",
    "GET, /api/v1/namespaces/team-a/namespaces/team-b/status",
    "POST, /api/v1/namespaces/team-a/namespaces",
    "PUT, /api/v1/namespaces/team-a/namespaces/team-b",
    "PUT, /api/v1/namespaces/team-a/namespaces/team-b/finalize",
    "PUT, /api/v1/namespaces/team-a/namespaces/team-b/status",
    "PATCH, /api/v1/namespaces/team-a/namespaces/team-b",
    "DELETE, /api/v1/namespaces/team-a/namespaces/team-b",
    "DELETE, /api/v1/namespaces/team-a/namespaces",
    "GET, /api/v1/namespaces/team-a/nodes",
    "GET, /apis/rbac.authorization.k8s.io/v1/namespaces/team-a/clusterroles/cluster-admin",
  })
  void aNamespaceAdministratorCannotAccessAnythingOutsideIt(String method, String target)
      throws Exception {
    int mark = target.indexOf('?');
    RawRequest request =
        Walk.request(
            method,
            mark < 0 ? target : target.substring(0, mark),
            mark < 0 ? Map.of() : Query.parse(target.substring(mark + 1)).byName(),
            method.equals("PATCH") ? "application/merge-patch+json" : "application/json",
            Walk.object("'metadata':{'name':'team-b','labels':{'a':'b'}}"),
            "owner");
    server.mark();
    Response response = server.handle(request);
    assertThat(response.status()).isEqualTo(404);
    assertThat(text(response))
        .contains("\"message\":\"the server could not find the requested resource\"");
    assertThat(server.written()).isEmpty();
  }

  /// Upstream has no route for these, though they are authorized as what they resemble.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "/api/v1/namespaces//nodes",
        "/api/v1/namespaces//namespaces/team-b",
        "/api/v1/namespaces/team-a/status/x",
        "/api/v1/namespaces/team-a/pods/x/status/y",
        "/api/v1/namespaces/team-a/pods/x/log/y",
        "/api/v1/namespaces/team-a/serviceaccounts/x//y",
      })
  void aPathThatGoesOnIsNotServedAsItsBeginning(String path) throws Exception {
    Response response =
        server.handle(
            Walk.request("GET", path, Map.of(), "application/json", ObjectValue.empty(), ""));
    assertThat(response.status()).isEqualTo(404);
    assertThat(text(response)).contains("the server could not find the requested resource");
  }

  /// Whoever may ask for a path may ask for it as it is written.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "//api/v1/namespaces",
        "/apis//v1/namespaces",
        "//apis/apps/v1",
        "//version",
        "//healthz",
        "/healthz/",
        "/readyz/ping/",
        "/./metrics",
        "//metrics",
        "/metrics/",
        "/logs/",
        "//openapi/v2",
        "//openid/v1/jwks",
        "//.well-known/openid-configuration",
        "//binnacle/status",
        "/binnacle//status",
        "/binnacle/status/",
        "/binnacle/backup/",
        "//binnacle/members",
      })
  void aPathWithOtherSlashesIsAnotherPath(String path) throws Exception {
    Response response =
        server.handle(
            Walk.request("GET", path, Map.of(), "application/json", ObjectValue.empty(), ""));
    assertThat(response.status()).isEqualTo(404);
    assertThat(text(response)).isEqualTo("404 page not found\n");
  }

  private static String text(Response response) throws InterruptedException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    switch (response) {
      case Response.Content content -> all.writeBytes(content.body().toArray());
      case Response.Watch watch -> all.writeBytes(untilAllIsTold(watch.body()));
      default -> throw new AssertionError("nobody was to be connected to: " + response);
    }
    return all.toString(StandardCharsets.UTF_8);
  }

  /// The frames of a watch until its bookmark.
  private static byte[] untilAllIsTold(WatchBody feed) throws InterruptedException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    Semaphore more = new Semaphore(0);
    try (feed) {
      feed.onMore(more::release);
      WatchBody.Next next = WatchBody.Next.LATER;
      while (next != WatchBody.Next.END
          && !all.toString(StandardCharsets.UTF_8).contains("BOOKMARK")) {
        if (next == WatchBody.Next.LATER && !more.tryAcquire(30, TimeUnit.SECONDS)) {
          throw new AssertionError("a watch does not tell all that there is: " + all);
        }
        WatchBody.Batch batch = feed.take();
        next = batch.next();
        batch.frames().forEach(all::writeBytes);
      }
    }
    return all.toByteArray();
  }
}
