package io.binnacle.benchmarks.sweep;

import io.binnacle.benchmarks.sweep.Task.Fixture;
import java.util.List;
import java.util.stream.Stream;

/// The dashboard's views. Upstream gets the requests from which a client would build the same view.
/// In a path, `#` stands for the namespace.
final class DashboardTasks {
  private static final String UI = "/binnacle/ui/api/";
  private static final String PODS = "/api/v1/namespaces/#/pods";
  private static final String APPS = "/apis/apps/v1/namespaces/#/";
  private static final String WEB = "?resource=deployments.apps&namespace=#&name=web";

  private static final Fixture WORKLOAD = new Fixture("workload", ControllerTasks::createService);

  static final List<Task> ALL =
      List.of(
          view("list of pods", PODS + "?binnacleView=list", PODS),
          view(
              "problems",
              UI + "problems?namespace=#",
              PODS,
              APPS + "deployments",
              "/api/v1/namespaces/#/events"),
          view("search", UI + "search?namespace=#&text=web", PODS, APPS + "deployments"),
          view("owner graph", UI + "graph" + WEB, PODS, APPS + "replicasets"),
          view("pods of a workload", UI + "pods" + WEB, PODS + "?labelSelector=app%3Dweb"),
          view(
              "one object",
              APPS + "deployments/web?binnacleView=details",
              APPS + "deployments/web"),
          view("history", APPS + "deployments/web?binnacleView=history", APPS + "replicasets"));

  private DashboardTasks() {}

  private static Task view(String name, String path, String... upstreamPaths) {
    return Task.reading(
        "Dashboard: " + name,
        20,
        WORKLOAD,
        t ->
            t.repeat(
                20,
                _ ->
                    (t.target().isUpstream() ? Stream.of(upstreamPaths) : Stream.of(path))
                        .forEach(
                            each -> t.api().gzipped().drain(each.replace("#", t.namespace())))));
  }
}
