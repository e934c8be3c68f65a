package io.binnacle.benchmarks.load;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Starts the built jar with all controllers, and measures how long a client waits for `/metrics`.
public final class ScrapeBenchmark {
  private static final String METRICS = "/metrics";
  private static final int SETTLING_SECONDS = 10;
  private static final int WARM_UP_SCRAPES = 400;
  private static final int SCRAPES = 51;
  private static final long PAUSE_MILLIS = 20;

  private final ApiClient client;
  private final Report report = new Report();

  private ScrapeBenchmark(ApiClient client) {
    this.client = client;
  }

  public static void main(String[] arguments) throws Exception {
    boolean namesJar = arguments.length == 2 && arguments[0].equals("--jar");
    if (arguments.length > 0 && !namesJar) {
      System.err.println("scrape [--jar FILE]");
      System.exit(2);
    }
    Path jar = namesJar ? Path.of(arguments[1]) : Path.of("distribution", "target", "binnacle.jar");
    List<String> everything = List.of("--nodes", "3", "--controllers", "*", "--scheduler=true");
    try (ServerProcess server = ServerProcess.start(jar, "raft-mapdb", List.of(), everything);
        ExecutorService threads = Executors.newCachedThreadPool();
        ApiClient client =
            new ApiClient(AdminTlsContext.of(server.kubeconfig()), server.address(), threads)) {
      System.out.print(new ScrapeBenchmark(client).run());
    }
  }

  private String run() throws InterruptedException {
    TimeUnit.SECONDS.sleep(SETTLING_SECONDS);
    measure("with all controllers");
    collections().forEach(this::use);
    measure("after six verbs on every resource");
    return report.table();
  }

  /// Returns the paths of the collections of all resources.
  private List<String> collections() {
    List<String> versions = new ArrayList<>(List.of("/api/v1"));
    for (ObjectValue group : items("/apis", "groups")) {
      versions.add("/apis/" + group.text("preferredVersion", "groupVersion").orElseThrow());
    }
    List<String> collections = new ArrayList<>();
    for (String version : versions) {
      for (ObjectValue resource : items(version, "resources")) {
        String name = resource.text("name").orElseThrow();
        if (!name.contains("/")) {
          collections.add(
              version + (resource.flag("namespaced") ? "/namespaces/default/" : "/") + name);
        }
      }
    }
    return collections;
  }

  private List<ObjectValue> items(String path, String field) {
    byte[] json = client.send("GET", path, "").getBytes(StandardCharsets.UTF_8);
    List<Value> items = JsonReader.readStored(json).items(field);
    return items.stream().map(ObjectValue.class::cast).toList();
  }

  /// Makes time series for a resource. Requests that fail have as many as others.
  private void use(String collection) {
    String object = collection + "/absent";
    var _ = client.status("GET", collection, "");
    var _ = client.watch(collection + "?watch=true&timeoutSeconds=1", () -> {}, _ -> {});
    var _ = client.status("GET", object, "");
    var _ = client.status("POST", collection, "{}");
    var _ = client.status("PUT", object, "{}");
    var _ = client.status("DELETE", object, "");
  }

  private void measure(String state) throws InterruptedException {
    for (int i = 0; i < WARM_UP_SCRAPES / 2; i++) {
      var _ = client.drain(METRICS, "*/*");
      var _ = client.drainCompressed(METRICS);
    }
    long series =
        client.send("GET", METRICS, "").lines().filter(line -> !line.startsWith("#")).count();
    addRow(
        "scrape of %,d time series, %s".formatted(series, state),
        () -> client.drain(METRICS, "*/*"));
    addRow("the same with gzip", () -> client.drainCompressed(METRICS));
  }

  /// @param scrape returns the number of bytes received
  private void addRow(String work, LongSupplier scrape) throws InterruptedException {
    List<Double> millis = new ArrayList<>();
    long bytes = 0;
    for (int i = 0; i < SCRAPES; i++) {
      long began = System.nanoTime();
      bytes = scrape.getAsLong();
      millis.add((System.nanoTime() - began) / 1e6);
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
    report.addValue(
        "%s (%,d KB), ms".formatted(work, bytes / 1000),
        Report.target("20"),
        Report.medianAndRange(millis));
  }
}
