package io.binnacle.benchmarks.sweep;

import static io.binnacle.benchmarks.sweep.Task.reading;
import static io.binnacle.benchmarks.sweep.Task.writing;

import io.binnacle.benchmarks.load.PodManifests;
import io.binnacle.benchmarks.sweep.Task.Fixture;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Reads, writes and watches of built-in kinds, in each format.
final class RequestTasks {
  static final String MAP =
      "{'metadata':{'name':'item-#'},'data':{'config':'" + "key: value ".repeat(90) + "'}}";

  static final Fixture ONE_MAP =
      new Fixture("map", t -> t.api().post(t.core("configmaps"), MAP.replace("#", "0")));

  private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
  private static final String TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io";
  private static final String METADATA =
      "application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io";
  private static final String DISCOVERY =
      "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
  private static final String STREAMING_LIST =
      "?watch=true&sendInitialEvents=true&allowWatchBookmarks=true&resourceVersionMatch=NotOlderThan";
  private static final PodManifests MANIFESTS = new PodManifests(20);

  /// kube-apiserver allows 100 streams.
  private static final int WATCHES_PER_CONNECTION = 50;

  private static final Fixture PODS = new Fixture("pods", RequestTasks::createPods);
  private static final Fixture RELEASES = new Fixture("releases", RequestTasks::createReleases);

  static final List<Task> ALL =
      List.of(
          reading(
              "Get, HTTP/2",
              200,
              ONE_MAP,
              t -> t.each(_ -> t.api().drain(t.core("configmaps/item-0")))),
          reading(
              "Get, HTTP/1.1",
              200,
              ONE_MAP,
              t -> t.each(_ -> t.http1().drain(t.core("configmaps/item-0")))),
          reading(
              "Get a missing object",
              200,
              ONE_MAP,
              t -> t.each(_ -> t.api().status("GET", t.core("configmaps/none"), ""))),
          listing("pods, JSON", api -> api, ""),
          listing("pods, JSON, gzip", Client::gzipped, ""),
          listing("pods, protobuf", api -> api.accepting(PROTOBUF), ""),
          listing("pods, protobuf, gzip", api -> api.accepting(PROTOBUF).gzipped(), ""),
          listing("pods, YAML", api -> api.accepting("application/yaml"), ""),
          listing("pods, indented JSON", api -> api, "?pretty=true"),
          listing("pods, table", api -> api.accepting(TABLE), ""),
          listing("pods, table, gzip", api -> api.accepting(TABLE).gzipped(), "?limit=500"),
          listing("pods, metadata", api -> api.accepting(METADATA), ""),
          listing("pods by label", api -> api, "?labelSelector=tier%3Drare"),
          reading("List pods in pages", 50, PODS, t -> t.repeat(8, _ -> listPages(t))),
          reading("List pods as a stream", 50, PODS, t -> t.repeat(8, _ -> listAsStream(t))),
          reading(
              "List Helm's Secrets, JSON",
              4,
              RELEASES,
              t -> t.repeat(4, _ -> t.api().drain(t.core("secrets")))),
          reading(
              "List Helm's Secrets, JSON, gzip",
              4,
              RELEASES,
              t -> t.repeat(4, _ -> t.api().gzipped().drain(t.core("secrets")))),
          reading(
              "List Helm's Secrets, protobuf, gzip",
              4,
              RELEASES,
              t ->
                  t.repeat(4, _ -> t.api().accepting(PROTOBUF).gzipped().drain(t.core("secrets")))),
          writing("Create Helm's Secrets", 3, RequestTasks::createReleases),
          writing("Create ConfigMaps", 50, RequestTasks::createMaps),
          writing(
              "Create ConfigMaps, audited",
              50,
              t ->
                  t.each(
                      i ->
                          t.api()
                              .withToken(Credentials.AUDITED_TOKEN)
                              .post(t.core("configmaps"), MAP.replace("#", "" + i)))),
          writing(
              "Create small Secrets",
              50,
              t -> t.createEach(t.core("secrets"), MAP.replace("'data'", "'stringData'"))),
          writing("Create pods", 20, RequestTasks::createPods),
          writing(
              "Create pods, dry run",
              30,
              t -> t.each(i -> t.api().post(t.core("pods?dryRun=All"), MANIFESTS.manifest(i)))),
          writing(
              "Create Services",
              10,
              t ->
                  t.createEach(
                      t.core("services"),
                      "{'metadata':{'name':'s#'},'spec':{'ports':[{'port':80}]}}")),
          writing(
              "Create Events",
              50,
              t ->
                  t.createEach(
                      t.core("events"),
                      "{'metadata':{'name':'e#'},'involvedObject':{'namespace':'"
                          + t.namespace()
                          + "'},'message':'pulled'}")),
          patching("merge patch", "merge-patch+json", "{'metadata':{'labels':{'n':'#'}}}"),
          patching(
              "JSON patch",
              "json-patch+json",
              "[{'op':'add','path':'/metadata/labels/n','value':'#'}]"),
          patching(
              "strategic merge patch",
              "strategic-merge-patch+json",
              "{'spec':{'containers':[{'name':'web','image':'web:#'}]}}"),
          writing("Apply pods on the server", 15, t -> t.each(i -> apply(t, i))),
          writing(
              "Apply unchanged pods on the server",
              15,
              t -> t.each(i -> apply(t, i)),
              t -> t.each(i -> apply(t, i))),
          writing(
              "Delete ConfigMaps",
              40,
              RequestTasks::createMaps,
              t -> t.each(i -> t.api().send("DELETE", t.core("configmaps/item-" + i), ""))),
          writing(
              "Delete a collection",
              40,
              RequestTasks::createMaps,
              t -> t.api().send("DELETE", t.core("configmaps"), "")),
          writing("Send 40 events to each watcher", 20, RequestTasks::fanOut),
          reading(
              "Open watches",
              100,
              ONE_MAP,
              t -> t.each(_ -> t.awaitObjects(t.core("configmaps"), 1, "item-0"))),
          getting("Discovery", 100, DISCOVERY, "/apis"),
          getting("Discovery of one group", 200, "application/json", "/api/v1"),
          getting("OpenAPI v3 of one group", 3, "application/json", "/openapi/v3/api/v1"),
          getting(
              "OpenAPI v2, protobuf",
              2,
              "application/com.github.proto-openapi.spec.v2@v1.0+protobuf",
              "/openapi/v2"),
          getting("Metrics", 2, "text/plain", "/metrics"),
          getting("Readiness", 100, "*/*", "/readyz"));

  private RequestTasks() {}

  private static Task listing(String what, UnaryOperator<Client> format, String query) {
    return reading(
        "List " + what,
        50,
        PODS,
        t -> t.repeat(4, _ -> format.apply(t.api()).drain(t.core("pods") + query)));
  }

  private static Task patching(String name, String type, String patch) {
    return writing(
        "Update a pod, " + name,
        20,
        t -> t.repeat(4, i -> t.api().post(t.core("pods"), MANIFESTS.manifest(i))),
        t ->
            t.each(
                i ->
                    t.api()
                        .patch(
                            t.core("pods/" + PodManifests.name(i % 4)),
                            type,
                            patch.replace("#", "" + i))));
  }

  private static Task getting(String name, int size, String mediaType, String path) {
    return reading(
        name, size, ONE_MAP, t -> t.each(_ -> t.api().accepting(mediaType).gzipped().drain(path)));
  }

  static void createMaps(Trial trial) throws InterruptedException {
    trial.createEach(trial.core("configmaps"), MAP);
  }

  private static void createPods(Trial trial) throws InterruptedException {
    trial.each(i -> trial.api().post(trial.core("pods"), MANIFESTS.manifest(i)));
  }

  private static void apply(Trial trial, int number) {
    trial
        .api()
        .patch(
            trial.core("pods/" + PodManifests.name(number) + "?fieldManager=sweep"),
            "apply-patch+yaml",
            MANIFESTS.manifest(number));
  }

  /// Helm stores compressed data in Base64, which the API encodes again.
  private static void createReleases(Trial trial) throws InterruptedException {
    trial.each(
        i -> {
          byte[] release = new byte[300_000];
          new Random(i).nextBytes(release);
          String data = Base64.getEncoder().encodeToString(Base64.getEncoder().encode(release));
          trial
              .api()
              .gzipped()
              .post(
                  trial.core("secrets"),
                  "{'metadata':{'name':'release-%d'},'data':{'release':'%s'}}".formatted(i, data));
        });
  }

  private static void listPages(Trial trial) {
    String page = trial.api().get(trial.core("pods?limit=20"));
    while (page.contains("\"continue\":\"")) {
      page = trial.api().get(trial.core("pods?limit=20&continue=") + Trial.field(page, "continue"));
    }
  }

  private static void listAsStream(Trial trial) {
    try (Stream<String> events = trial.api().watch(trial.core("pods") + STREAMING_LIST)) {
      if (events.noneMatch(event -> event.contains("initial-events-end"))) {
        throw new IllegalStateException("the stream ended before the list");
      }
    }
  }

  private static void fanOut(Trial trial) throws InterruptedException {
    List<Client> clients =
        Stream.generate(trial.api()::withNewConnection)
            .limit(Math.ceilDiv(trial.size(), WATCHES_PER_CONNECTION))
            .toList();
    String path = trial.core("configmaps?watch=true&timeoutSeconds=120");
    List<Stream<String>> watches =
        IntStream.range(0, trial.size())
            .mapToObj(i -> clients.get(i / WATCHES_PER_CONNECTION).watch(path))
            .toList();
    trial.repeat(40, i -> trial.api().post(trial.core("configmaps"), MAP.replace("#", "" + i)));
    for (Stream<String> events : watches) {
      try (events) {
        if (events.filter(event -> event.contains("item-")).limit(40).count() < 40) {
          throw new IllegalStateException("a watch ended early");
        }
      }
    }
    clients.forEach(client -> client.http().shutdownNow());
  }
}
