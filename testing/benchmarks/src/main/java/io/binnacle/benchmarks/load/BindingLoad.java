package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.load.ClosedLoop.Timing;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// Measures whether the requests of a user become slower when other users have many role bindings.
/// Two servers, one with few bindings and one with many, are measured in turns, so that both are
/// equally warm and the machine is equally busy.
final class BindingLoad {
  private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String READER = "reader";
  private static final int FEW = 10;
  private static final int MANY = 10_000;

  private final LoadOptions options;
  private final Report report;

  /// A server with its clients and the costs of its requests so far.
  record Side(ServerProcess server, List<ApiClient> clients, List<Double> costs) {
    Side(ServerProcess server, List<ApiClient> clients) {
      this(server, clients, new ArrayList<>());
    }
  }

  BindingLoad(LoadOptions options, Report report) {
    this.options = options;
    this.report = report;
  }

  void measure(Side few, Side many) throws InterruptedException {
    prepare(few.clients(), FEW);
    prepare(many.clients(), MANY);
    Timing warmUp = new Timing(options.warmUpSeconds(), 1, 1);
    var _ = get(few, warmUp);
    var _ = get(many, warmUp);
    Timing slice = new Timing(0, options.sliceSeconds(), 1);
    List<Double> ratios = new ArrayList<>();
    for (int i = 0; i < options.slices(); i++) {
      double before = get(few, slice);
      double cost = get(many, slice);
      double after = get(few, slice);
      few.costs().add((before + after) / 2);
      many.costs().add(cost);
      ratios.add(2 * cost / (before + after));
    }
    add("GET by a user, 10 role bindings of others", few.costs());
    add("GET by a user, 10,000 role bindings of others", many.costs());
    report.addValue(
        "ratio of the second to the first, measured in turns",
        Report.target("1.1"),
        Report.medianAndRange(ratios));
  }

  private void add(String work, List<Double> costs) {
    report.addValue(work, Report.target(""), Report.medianAndRange(costs));
  }

  private static double get(Side side, Timing timing) throws InterruptedException {
    List<ApiClient> clients = side.clients();
    return new ClosedLoop(side.server()::cpuMillis, timing)
        .runClients(
            clients.size(),
            client -> clients.get(client).drainAs(READER, CONFIG_MAPS + "/" + READER))
        .median();
  }

  /// Creates the object that the user reads, the user's binding, and the bindings of other users,
  /// half of them in the namespace of the requests.
  private static void prepare(List<ApiClient> clients, int others) throws InterruptedException {
    ApiClient first = clients.getFirst();
    first.send("POST", CONFIG_MAPS, "{\"metadata\": {\"name\": \"%s\"}}".formatted(READER));
    first.send("POST", RBAC + "clusterrolebindings", binding(READER));
    AtomicInteger next = new AtomicInteger();
    List<Thread> threads = new ArrayList<>();
    for (ApiClient client : clients) {
      threads.add(
          Thread.ofPlatform()
              .start(
                  () -> {
                    for (int n = next.getAndIncrement(); n < MANY; n = next.getAndIncrement()) {
                      createOther(client, n, n < others);
                    }
                  }));
    }
    for (Thread thread : threads) {
      thread.join();
    }
  }

  /// Creates a binding of another user, or a ConfigMap instead, so that both servers have handled
  /// as many requests.
  private static void createOther(ApiClient client, int number, boolean isBinding) {
    String name = "other-" + number;
    if (isBinding) {
      String bindings = number % 2 == 0 ? "namespaces/default/rolebindings" : "clusterrolebindings";
      client.send("POST", RBAC + bindings, binding(name));
    } else {
      client.send("POST", CONFIG_MAPS, "{\"metadata\": {\"name\": \"%s\"}}".formatted(name));
    }
  }

  private static String binding(String user) {
    return """
    {"metadata": {"name": "%1$s"},
     "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole",
                 "name": "system:aggregate-to-view"},
     "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "%1$s"}]}\
    """
        .formatted(user);
  }
}
