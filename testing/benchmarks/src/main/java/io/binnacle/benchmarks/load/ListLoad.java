package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.load.ComparisonTable.Column;

/// Measures lists of all pods in formats other than plain JSON, and streaming lists.
record ListLoad(LoadOptions options, ClosedLoop loop, Column costs, ApiClient client) {
  private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
  private static final String TABLE =
      "application/json;as=Table;v=v1;g=meta.k8s.io,application/json";
  private static final String METADATA =
      "application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io,application/json";

  void measureAll(String path) throws InterruptedException {
    list("list-protobuf", "protobuf", path, PROTOBUF);
    list("list-table", "Table", path, TABLE);
    list("list-metadata", "metadata only", path, METADATA);
    stream("stream", "JSON", path, "application/json");
    stream("stream-protobuf", "protobuf", path, PROTOBUF + ";stream=watch");
  }

  private void list(String part, String format, String path, String accept)
      throws InterruptedException {
    if (options.includes(part)) {
      costs.addCost(
          Numbers.format("List %,d pods, %s", options.pods(), format),
          loop.runClients(1, _ -> client.drain(path, accept)));
    }
  }

  private void stream(String part, String format, String path, String accept)
      throws InterruptedException {
    if (options.includes(part)) {
      String watch =
          path
              + "?watch=true&sendInitialEvents=true&allowWatchBookmarks=true"
              + "&resourceVersionMatch=NotOlderThan";
      costs.addCost(
          Numbers.format("Streaming list of %,d pods, %s", options.pods(), format),
          loop.runClients(1, _ -> client.drainUntil(watch, accept, "k8s.io/initial-events-end")));
    }
  }
}
